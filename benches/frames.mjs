// The cost of one frame of playback, for each picture, at 1280×720. Needs a built dist/.
// `node benches/frames.mjs [own] [protocol ...]`; "own" leaves out the ready scenarios.
// With SYNOD_RELEASED=THERE/www/pkg, it also compares with THERE/dist in the same run.
import { join } from "node:path";
import { withBrowser } from "../tools/browser.js";
import { STEADY } from "../www/run/player/pace.js";
import { serveFolder } from "../www/system/serve.js";

/** @import { Browser } from "@playwright/test" */

const ROUTES = [
  "raft",
  "paxos",
  "pbft?lesson=silent-primary",
  "kv?lesson=quorums-overlap",
  "locks?lesson=sleeper",
  "sequence?lesson=five-typists",
  "commit",
  ...["raft", "paxos", "pbft", "kv", "locks", "sequence"].map((protocol) => `${protocol}?cluster=own`),
];
/** The builds take turns, so that other work on the machine disturbs them alike. */
const TURNS = 5;
const FRAMES_PER_TURN = 60;
/** An hour on screen, in virtual milliseconds. */
const HOUR_MS = 3_600_000 * STEADY;
/** A slow phone needs so many times as long. */
const SLOWDOWN = 4;
/** The clusters that are also played at that speed, with their numbers of nodes. @type {Record<string, number>} */
const SLOWED = { raft: 5, pbft: 4 };

/**
 * Plays on, and returns the script time of each frame. Where playback ends, a ready scenario starts again.
 * This function runs in the page.
 * @param {number} count
 */
async function frameTimes(count) {
  const { page: run, player } = window.synod;
  const { draw } = run;
  /** @type {number[]} */
  const times = [];
  run.draw = (/** @type {number} */ now) => {
    const start = performance.now();
    draw(now);
    times.push(performance.now() - start);
  };
  player.play();
  while (times.length < count) {
    await new Promise(requestAnimationFrame);
    if (player.playing) continue;
    run.session.goToStep(0);
    player.play();
  }
  run.draw = draw;
  player.pause();
  return times;
}

/** Opens a route of one build. @param {Browser} browser @param {string} address */
async function openRun(browser, address) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await page.goto(address, { waitUntil: "networkidle" });
  await page.evaluate(() => {
    window.synod.player.pause();
    window.synod.player.isOwn && window.synod.page.session.setSwitch("traffic", true);
  });
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const cpuMs = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return 1000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? NaN);
  };
  // A wide page hides this menu in a ready scenario.
  const menu = page.locator("#faces > button");
  await menu.dispatchEvent("click");
  const pictures = (await page.getByRole("menuitem").allInnerTexts()).slice(0, -1);
  await page.keyboard.press("Escape");
  return {
    pictures,
    shown: async () => (await menu.innerText()).trim(),
    /** Shows a picture, at the first step of a ready scenario. @param {string} name */
    async show(name) {
      await menu.dispatchEvent("click");
      await page.getByRole("menuitem", { name }).first().click();
      await page.evaluate(() => window.synod.player.isOwn || window.synod.page.session.goToStep(0));
    },
    /** Lets an hour pass, and returns how long a reload takes before and after it. */
    async age() {
      const reload = async () => {
        const start = performance.now();
        await page.reload();
        await page.locator("#stage [data-node]").first().waitFor({ state: "attached" });
        return (performance.now() - start).toFixed(0);
      };
      const before = await reload();
      await page.evaluate((ms) => window.synod.player.seek(window.synod.player.now + ms), HOUR_MS);
      return `a reload takes ${before} ms, and ${await reload()} ms after an hour`;
    },
    /** Goes on with so many nodes, on a slow device. @param {number} nodes */
    async slowDown(nodes) {
      await page.evaluate((count) => window.synod.player.replayWith({ nodes: count }), nodes);
      await session.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
    },
    async playTurn() {
      const [before, start] = [await cpuMs(), performance.now()];
      const times = await page.evaluate(frameTimes, FRAMES_PER_TURN);
      return { times, realMs: performance.now() - start, cpuMs: (await cpuMs()) - before };
    },
    close: () => page.close(),
  };
}

/** @typedef {Awaited<ReturnType<typeof openRun>>} OpenRun */

/** Plays a picture in each of the runs, and returns the figures of each. @param {OpenRun[]} runs @param {string} picture */
async function measure(runs, picture) {
  const sides = runs.map((run) => ({ run, times: /** @type {number[]} */ ([]), cpuMs: 0, realMs: 0 }));
  for (const run of runs) await run.show(picture);
  for (let turn = 0; turn < TURNS; turn++)
    for (const side of sides) {
      const { times, cpuMs, realMs } = await side.run.playTurn();
      side.times.push(...times);
      side.cpuMs += cpuMs;
      side.realMs += realMs;
    }
  return sides.map(({ times, cpuMs, realMs }) => {
    times.sort((a, b) => a - b);
    const at = (/** @type {number} */ share) => times[Math.floor(share * times.length)];
    return {
      median: at(0.5),
      high: at(0.99),
      cpu: cpuMs / times.length,
      rate: (1000 * times.length) / realMs,
    };
  });
}

const { SYNOD_RELEASED } = process.env;
const server = new AbortController();
const earlier = SYNOD_RELEASED && (await serveFolder(join(SYNOD_RELEASED, "../../dist"), server));
const named = process.argv.slice(2).filter((word) => word !== "own");
const routes = ROUTES.filter((route) => !process.argv.includes("own") || route.endsWith("=own"));

/**
 * Prints the figures of a picture.
 * @param {string} name
 * @param {OpenRun[]} runs of this build, and perhaps of the earlier one
 * @param {string} picture
 */
async function report(name, [run, ...old], picture, isSlowed = false) {
  const peers = old.filter(({ pictures }) => pictures.includes(picture));
  const [now, then] = await measure([run, ...peers], picture);
  const figure = (/** @type {keyof typeof now} */ key) =>
    now[key].toFixed(1) + (then ? ` (${(now[key] / then[key]).toFixed(2)} x)` : "");
  const figures = isSlowed
    ? `${figure("rate")} frames a second`
    : `median ${figure("median")}, 99th ${figure("high")}, CPU ${figure("cpu")}`;
  console.log(`${name.padEnd(20)}${picture.padEnd(10)} ${figures}`);
}

await withBrowser(async (browser, address) => {
  console.log("The script time of a frame, in ms. One's own cluster has traffic, and a budget of 4 and 16.");
  console.log("CPU is the mean time of the page's thread, with layout and paint.");
  /** @param {string} route @param {(runs: OpenRun[]) => Promise<void>} work */
  const withRuns = async (route, work) => {
    const runs = [];
    for (const base of earlier ? [address, earlier] : [address])
      runs.push(await openRun(browser, `${base}#/${route}`));
    await work(runs);
    for (const run of runs) await run.close();
  };
  for (const route of routes) {
    const [protocol] = route.split("?");
    if (named.length > 0 && !named.includes(protocol)) continue;
    if (!route.endsWith("=own")) {
      await withRuns(route, async (runs) => {
        for (const picture of runs[0].pictures) await report(protocol, runs, picture);
      });
      continue;
    }
    await withRuns(route, async (runs) => {
      const usual = await runs[0].shown();
      await report(`${protocol}, own`, runs, usual);
      const reloads = [];
      for (const run of runs) reloads.push(await run.age());
      await report("  after an hour", runs, usual);
      console.log(`  ${reloads[0]}`);
    });
    if (!(protocol in SLOWED)) continue;
    await withRuns(route, async (runs) => {
      for (const run of runs) await run.slowDown(SLOWED[protocol]);
      await report(`  ${SLOWDOWN} times slower`, runs, await runs[0].shown(), true);
    });
  }
}).finally(() => server.abort());
