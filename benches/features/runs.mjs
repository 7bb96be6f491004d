// Simulated runs: links, reloads, frames and fuzzing.
import { run } from "../../www/package/node.js";
import { packRun } from "../../www/run/links/share.js";
import { STEADY } from "../../www/run/player/pace.js";
import { press, showClocks } from "./actions.mjs";

/** @import { Page } from "@playwright/test" */
/** @import { Feature } from "./list.mjs" */

/**
 * Does something, and waits for the frame that shows its result. After long work, that is not the next one. Each use of
 * `window.synod.player` draws a frame within the caller's task, so this takes the player only once.
 * @param {Page} page
 * @param {() => Promise<unknown>} act
 * @param {{ from_ms?: number, nodes?: number }} wanted what the new run has
 */
async function untilDrawn(page, act, wanted) {
  const player = await page.evaluateHandle(() => window.synod.player);
  await act();
  await page.waitForFunction(
    ({ player: { now, scenario, findings, position }, from_ms = 0, nodes = scenario.nodes }) =>
      now >= from_ms && scenario.nodes === nodes && findings.judgedTo >= position,
    { player, ...wanted },
  );
}

/** Opens a link to the end of a run of the shown protocol. @param {Page} page @param {string} link */
const openEnd = (page, link) => untilDrawn(page, () => page.goto(link), { from_ms: 9000 });

/**
 * A run with two clients. The web app opens a link to its end.
 * @param {string} protocol
 * @param {number} size
 * @param {number} [nodes] if they are given, the size is the time in seconds
 * @returns {Feature}
 */
function runOf(protocol, size, nodes) {
  let link = "";
  return {
    name: nodes ? `${protocol}, ${nodes} nodes for # s` : `${protocol}, # nodes for 10 s`,
    size,
    ending: "json",
    make(count, seed = 11) {
      const sizes = nodes ? { nodes, until_ms: 1000 * count } : { nodes: count, until_ms: 10_000 };
      return JSON.stringify({ version: 4, protocol, seed, clients: { count: 2 }, ...sizes });
    },
    events: async (text) => (await run(JSON.parse(text))).counts.events,
    web: {
      route: `#/${protocol}?cluster=new`,
      async prepare(_, { text }) {
        const scenario = JSON.parse(text);
        const { events } = (await run(scenario)).counts;
        link = `#/${protocol}?run=${await packRun({ scenario, position: events, now_ms: scenario.until_ms })}`;
      },
      act: (page) => openEnd(page, link),
    },
    args: ({ file }) => ["run", file],
    call: ({ text }) => run(JSON.parse(text)),
  };
}

/** Lets time pass in the user's own cluster, with traffic. @param {Page} page @param {number} minutes on screen */
const age = (page, minutes) =>
  page.evaluate(
    (ms) => {
      const { page: playground, player } = window.synod;
      playground.session.setSwitch("traffic", true);
      player.seek(player.now + ms);
    },
    minutes * 60_000 * STEADY,
  );

/**
 * @param {Page} page
 * @param {import("../../www/run/session/session.js").Settings} setup
 */
const changeSetup = (page, setup) => page.evaluate((it) => window.synod.page.session.changeSetup(it), setup);

/** @param {string} protocol @returns {Feature} */
const reloadOf = (protocol) => ({
  name: `${protocol}, a reload after # minutes`,
  size: 6,
  web: {
    route: `#/${protocol}?cluster=own`,
    prepare: (page, { count }) => age(page, count),
    async act(page) {
      await page.reload();
      await page.locator("#stage [data-node]").first().waitFor({ state: "attached" });
    },
  },
});

/** @param {string} protocol @param {number} nodes @returns {Feature} */
const resizeOf = (protocol, nodes) => ({
  name: `${protocol}, a change to ${nodes} nodes after # minutes`,
  size: 1,
  web: {
    route: `#/${protocol}?cluster=own`,
    prepare: (page, { count }) => age(page, count),
    act: (page) => untilDrawn(page, () => changeSetup(page, { nodes }), { nodes }),
  },
});

/** @param {string} protocol @returns {Feature} */
const framesOf = (protocol) => ({
  name: `${protocol}, 120 frames with # nodes`,
  size: 3,
  web: {
    route: `#/${protocol}?cluster=own`,
    async prepare(page, { count }) {
      await page.evaluate((nodes) => window.synod.player.replayWith({ nodes }), count);
      await age(page, 1);
    },
    act: (page) =>
      page.evaluate(async () => {
        window.synod.player.play();
        for (let frame = 0; frame < 120; frame++) await new Promise(requestAnimationFrame);
        window.synod.player.pause();
      }),
  },
});

/** A run of Raft with two clients, packed for a link to its end. @param {number} nodes @param {number} seed */
async function packedRaft(nodes, seed) {
  const scenario = { version: 4, protocol: "raft", nodes, seed, clients: { count: 2 }, until_ms: 10_000 };
  const { events } = (await run(scenario)).counts;
  return packRun({ scenario, position: events, now_ms: scenario.until_ms });
}

/** @type {Feature} */
const timeline = {
  name: "the whole timeline with vector clocks, # nodes",
  size: 5,
  web: {
    route: "#/raft?cluster=new",
    prepare: async (page, { count }) => openEnd(page, `#/raft?run=${await packedRaft(count, 11)}`),
    act: showClocks,
  },
};

/** @returns {Feature} */
function comparison() {
  let link = "";
  return {
    name: "two runs side by side, # nodes",
    size: 5,
    web: {
      route: "#/compare?protocol=raft&mutant=half_quorum",
      async prepare(_, { count }) {
        link = `#/compare?left=${await packedRaft(count, 11)}&right=${await packedRaft(count, 12)}&at=10000`;
      },
      async act(page) {
        await page.goto(link);
        await page.waitForFunction(() => window.synod.compare?.clock?.now >= 9000);
      },
    },
  };
}

/** @type {Feature} */
const beforeAndAfter = {
  name: "before and after a change, # minutes of traffic",
  size: 6,
  web: {
    route: "#/raft?cluster=own",
    async prepare(page, { count }) {
      await age(page, count);
      await untilDrawn(page, () => changeSetup(page, { nodes: 5 }), { nodes: 5 });
    },
    async act(page) {
      await press(page, "Compare before and after");
      await page.locator(".comparison-figures table").waitFor();
    },
  },
};

/** @type {Feature} */
const rustTab = {
  name: "the Rust of a step, # nodes",
  size: 5,
  web: {
    route: "#/raft?cluster=new",
    prepare: async (page, { count }) => openEnd(page, `#/raft?run=${await packedRaft(count, 11)}`),
    async act(page) {
      await page.locator("#side-button button").click();
      await page.getByRole("tab", { name: "Rust" }).click();
      await page.locator(".rust-code").waitFor();
    },
  },
};

/** @type {Feature} */
const acrossSites = {
  ...runOf("raft", 5),
  name: "raft in three sites, # nodes for 10 s",
  make(nodes, seed = 11) {
    const names = ["East", "Central", "West"];
    const sites = names.map((name, k) => ({
      name,
      nodes: Array.from({ length: nodes }, (_, node) => node).filter((node) => node % 3 === k),
      distance_ms: Object.fromEntries(names.slice(0, k).map((other) => [other, 10])),
    }));
    const scenario = { version: 4, protocol: "raft", seed, nodes, sites, clients: { count: 2 } };
    return JSON.stringify({ ...scenario, until_ms: 10_000 });
  },
};

/** @type {Feature[]} */
export const RUNS = [
  ...["raft", "paxos", "kv", "locks", "sequence"].map((protocol) => runOf(protocol, 5)),
  runOf("pbft", 3),
  runOf("sequence", 10, 5),
  runOf("pbft", 10, 4),
  resizeOf("pbft", 31),
  ...["raft", "pbft"].map(reloadOf),
  ...["raft", "sequence"].map(framesOf),
  timeline,
  comparison(),
  beforeAndAfter,
  rustTab,
  acrossSites,
  {
    name: "fuzzing Raft for # events",
    size: 100_000,
    web: {
      route: "#/hunt?protocol=raft",
      async act(page, { count }) {
        await page.locator("#hunt-start").click();
        await page.waitForFunction((events) => window.synod.hunt.pool?.total.events >= events, count);
        await page.locator("#hunt-stop").click();
      },
    },
    args: ({ count }) => ["hunt", "raft", "--seeds", "2", "--events", String(count)],
  },
];
