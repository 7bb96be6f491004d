// The playground's own menus and dialogs do what docs/guides/play.md says. The tests reach them by their buttons.
import { Tab } from "./tab.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { unpackRun } from "../../../www/run/links/share.js";
import { assertSame, futureIn, momentIn } from "./seen.js";

const OWN = "#/paxos?cluster=own";
/** A limit for what hangs, not for what is slow. */
const HANG_MS = 30_000;
const PROPOSAL = { do: "request", node: 0, op: { propose: "Q" } };

function promise(name, address, check) {
  test(name, async () => {
    const tab = await Tab.open(address);
    try {
      await check(tab, () => tab.panel("dialog"));
    } finally {
      tab.close();
    }
  });
}

const fieldsIn = (link) => new URLSearchParams(link.slice(link.indexOf("?")));

/** Waits for what the page does after it has packed a link. */
async function until(isDone) {
  const deadline = Date.now() + HANG_MS;
  while (!isDone()) {
    assert.ok(Date.now() < deadline, `Still waiting for ${isDone}`);
    await new Promise(setImmediate);
  }
}

function set(tab, id, label, value) {
  tab.panel(id).field(label).set(value);
  tab.draw();
}

promise("Links: the ticks are the simulator's cuts, after each change", OWN, (tab, dialog) => {
  const { player, page } = tab;
  const cuts = () =>
    player
      .frame()
      .everyCut()
      .map((ends) => ends.join(" → "))
      .sort();
  const check = (...expected) => {
    const ticks = dialog().fields.filter(({ label }) => label.includes("→"));
    assert.deepEqual([cuts(), ticks.length], [expected, 4]);
    for (const { label, value } of ticks) assert.equal(value, expected.includes(label), label);
  };
  page.callbacks.perform({ show: "links", id: 1 });
  set(tab, "dialog", "1 → 2", true);
  set(tab, "dialog", "0 → 1", true);
  check("0 → 1", "1 → 2");
  set(tab, "dialog", "1 → 2", false);
  tab.click("dialog", /^Cut between 1 and 0/);
  check("0 → 1", "1 → 0");
  tab.click("dialog", /^Heal all/);
  set(tab, "dialog", "2", true);
  tab.click("dialog", /^Cut 2 from 0 and 1/);
  check("0 → 2", "1 → 2", "2 → 0", "2 → 1");
  tab.click("dialog", /^Heal all/);
  for (const [node, isCut, expected] of [
    [0, true, [0]],
    [2, true, [0, 2]],
    [0, false, [2]],
    [2, false, []],
  ]) {
    set(tab, "dialog", `node ${node}`, isCut);
    const ticked = [0, 1, 2].filter((id) => dialog().field(`node ${id}`).value);
    assert.deepEqual([player.simulation.clients()[0].cut_from, ticked], [expected, expected]);
  }
});

promise("the menus of size and of rules replay the user's actions", OWN, (tab, dialog) => {
  const { player, page, view } = tab;
  page.callbacks.act(PROPOSAL);
  const { options, entries } = futureIn(tab);
  for (const nodes of [5, 3]) {
    tab.choose("crumbs", /^size$/, new RegExp(`^${nodes} nodes`));
    assert.deepEqual([player.frame().nodes, futureIn(tab).entries], [nodes, entries]);
    assert.match(tab.panel("crumbs").words, new RegExp(`${nodes} nodes`));
  }
  const { name, label } = view.options.find((option) => option.name === "mutant").choices[1];
  for (const [button, mutant] of [
    [label, name],
    ["Put the rule back", null],
  ]) {
    tab.click("openers", /^Break a rule/);
    tab.click("dialog", new RegExp(`^${button}`, "i"));
    assert.deepEqual([futureIn(tab).options, futureIn(tab).entries], [{ ...options, mutant }, entries]);
    tab.click("openers", /^Break a rule/);
    assert.equal(dialog().all(({ attributes }) => attributes["aria-pressed"]).length, mutant ? 1 : 0);
  }
});

promise(
  "each switch under More turns on what it names, and Start again gives a new cluster",
  "#/raft?cluster=own",
  (tab) => {
    for (const label of ["Traffic", "Random faults", "Hold all messages"])
      for (const words of [`${label} ✕`, ""]) {
        tab.choose("openers", /^More/, new RegExp(`^${label}`));
        assert.equal(tab.panel("switches").words, words);
      }
    tab.choose("openers", /^More/, /^Start again/);
    assert.deepEqual(
      futureIn(tab).entries.filter((entry) => entry.includes("manual")),
      [],
    );
  },
);

promise(
  "time passes at a seventieth of real time, and stands still while a menu is open",
  "#/raft?cluster=own",
  (tab) => {
    const { player, page } = tab;
    const passed = () => {
      const { now } = player;
      tab.watch(7);
      return player.now - now;
    };
    page.callbacks.act({ do: "request", client: 0, node: 0, op: { get: "x" } });
    assert.ok(!player.playing, "An action does not end a pause");
    tab.press("Space");
    assert.equal(passed().toFixed(1), ((7 * 40) / 70).toFixed(1));
    tab.click("openers", /^More/);
    assert.equal(passed(), 0);
    tab.window.menu.click(/^Details/);
    assert.ok(passed() > 0);
    tab.choose("openers", /^More/, /^Details/);
  },
);

promise(
  "Share gives a link and a frame of this moment with the typed words, and its JSON runs",
  OWN,
  async (tab, dialog) => {
    const { player, page } = tab;
    page.callbacks.act(PROPOSAL);
    player.seek(player.now + 15);
    await tab.panel("tools").click(/^Share/);
    const words = { title: "Week 3 & 4", note: "Who wins?" };
    set(tab, "dialog", "Title (optional)", words.title);
    set(tab, "dialog", "Note (optional)", words.note);
    let copied;
    const clipboard = { writeText: async (text) => (copied = text) };
    Object.defineProperty(globalThis, "navigator", { value: { clipboard }, configurable: true });
    await dialog().click(/^Copy the link/);
    const link = copied;
    await dialog().click(/^Copy as iframe/);
    const frame = copied.match(/src="(.*?)"/)[1].replaceAll("&amp;", "&");
    assert.match(frame, /#\/embed\?/);
    for (const name of ["run", "title", "note"])
      for (const address of [link, frame])
        assert.equal(fieldsIn(address).get(name), words[name] ?? fieldsIn(link).get(name));
    const other = await Tab.open(link);
    assertSame(momentIn(other), momentIn(tab), "The link");
    other.close();
    tab.draw();
    set(tab, "dialog", "Scenario as JSON", '{ "protocol": "paxos", "nodes": 7 }');
    dialog().all("form")[0].fire("submit");
    await until(() => player.playing);
    assert.equal(player.frame().nodes, 7);
  },
);

promise(
  "Branches shows and deletes the chosen future, and Side by side opens both",
  OWN,
  async (tab, dialog) => {
    const { player, page, window } = tab;
    const futures = [1, 2].map((node) => {
      player.seek(5 - node);
      page.callbacks.act({ do: "crash", node });
      page.callbacks.act(PROPOSAL);
      player.seek(30);
      tab.draw();
      player.seek(1);
      return futureIn(tab);
    });
    tab.choose("openers", /^More/, /^Branches/);
    tab.click("dialog", /side by side/);
    await until(() => window.location.hash.startsWith("#/compare"));
    const runs = await Promise.all(
      ["left", "right"].map((side) => unpackRun(fieldsIn(window.location.hash).get(side))),
    );
    const crashed = ({ script }) => script.flatMap((entry) => (entry.do === "crash" ? entry.node : []));
    assert.deepEqual(
      runs.map(({ scenario }) => crashed(scenario)),
      [[1], [2]],
    );
    tab.click("dialog", /^Show$/);
    assertSame(futureIn(tab), futures[0], "Show");
    tab.choose("openers", /^More/, /^Branches/);
    tab.click("dialog", /^Delete/);
    assert.deepEqual(
      player.branches.map(({ scenario }) => crashed(scenario)),
      [[1]],
    );
  },
);

promise("Run the clients pauses and resumes all automatic clients", "#/kv?cluster=own", async (tab) => {
  const { player, page } = tab;
  assert.equal(page.open({ protocol: "kv", nodes: 3, clients: { count: 2 }, until_ms: 50 }), "");
  page.callbacks.act({ do: "pause", node: 1 });
  tab.draw();
  for (const isOn of [false, true]) {
    assert.equal(tab.panel("switches").field("Run the clients").value, !isOn);
    set(tab, "switches", "Run the clients", isOn);
    const automatic = player.simulation.clients().filter(({ is_automatic }) => is_automatic);
    assert.deepEqual(
      automatic.map(({ is_paused }) => is_paused),
      [!isOn, !isOn],
    );
  }
});
