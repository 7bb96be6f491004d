// "Your own cluster": its start, traffic and random faults, and how the browser keeps it.

import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { forgetWork } from "../../../www/lib/work/store.js";
import { clusters } from "../../../www/run/play/stored-runs.js";
import { OwnCluster } from "../../../www/run/play/own-cluster.js";
import { withSimulation } from "../../../www/wasm/simulator.js";
import { PROTOCOLS, directorOf } from "../../common/lessons.js";
import { viewFor } from "../../common/modules.js";

const KEY = "synod-own-raft";
const PLAY = {
  cluster: { nodes: 3, open_ms: 500 },
  traffic: (random, { client }) => [{ do: "request", client, op: { put: ["x", random(99)] } }],
};
const put = (value) => ({ do: "request", client: 0, op: { put: ["x", value] } });

class Storage extends Map {
  isFull = false;
  getItem = (key) => this.get(key) ?? null;
  removeItem = (key) => this.delete(key);
  setItem(key, value) {
    if (this.isFull) throw new Error("full");
    this.set(key, value);
  }
}

/** Opens the page in a tab. The same storage means a reload. */
async function visit(session = new Storage(), protocol = "raft", play = PLAY) {
  const { player } = await directorOf({ protocol });
  globalThis.sessionStorage = session;
  const own = new OwnCluster(player, { play });
  const notice = own.open();
  const save = () => {
    globalThis.sessionStorage = session;
    own.kept.flush();
  };
  return { player, own, notice, session, save };
}

/** The actions so far, as `[origin, name, time]`. */
const actionsOf = (player) =>
  player.simulation
    .trace_without_traffic(0, player.position)
    .filter(({ kind }) => kind === "action")
    .map((event) => [player.originOf(event), event.name, event.at_ms]);

// Two changes must not have the same time.
let clock = Date.now();
Date.now = () => clock++;

beforeEach(() => {
  globalThis.localStorage = new Storage();
  forgetWork();
});

test("each system's cluster is quiet and endless, and its traffic is valid", async () => {
  for (const protocol of PROTOCOLS) {
    const { play } = await viewFor(protocol);
    if (!play) continue;
    const { player, own } = await visit(new Storage(), protocol, play);
    const before = actionsOf(player);
    player.seek(player.now + 20_000);
    assert.deepEqual(
      [actionsOf(player), player.isOver, player.nextEntry],
      [before, false, undefined],
      protocol,
    );
    assert.equal(player.clients.filter(({ is_own }) => is_own).length, play.clients ?? 1, protocol);
    own.setSwitch("traffic", true);
    own.setSwitch("faults", true);
    player.seek(player.now + 10_000);
    player.judgeNow();
    assert.equal(
      actionsOf(player).some(([origin]) => origin === "traffic"),
      Boolean(play.traffic),
      protocol,
    );
    assert.deepEqual(player.violations, [], protocol);
    own.kept.flush();
  }
});

test("traffic and faults do not depend on how time has passed, and each fault is repaired", async () => {
  const tabs = [await visit(), await visit()];
  for (const { own } of tabs) for (const name of ["traffic", "faults"]) own.setSwitch(name, true);
  const [{ player: jumps }, { player: walks }] = tabs;
  jumps.seek(100_000);
  jumps.seek(40_000);
  while (walks.now < 40_000) walks.seek(Math.min(40_000, walks.now + 7000));
  for (const player of [jumps, walks]) {
    player.act(put(1));
    player.seek(150_000 - 1);
  }
  assert.equal(jumps.simulation.trace_hash(), walks.simulation.trace_hash());
  const stored = withSimulation("raft", walks.scenario, (sim) => (sim.seek_ms(walks.now), sim.trace_hash()));
  assert.equal(stored, walks.simulation.trace_hash());
  const by = (wanted) => actionsOf(walks).filter(([origin]) => origin === wanted);
  assert.deepEqual([by("user").length, by("traffic").length, by("faults").length], [1, 1494, 2 * 372]);
  assert.deepEqual(
    [
      walks.frame().cuts,
      walks
        .frame()
        .everyNode()
        .map(({ status }) => status),
    ],
    [0, ["up", "up", "up"]],
  );
  assert.equal(walks.requestsOf(0).length, 1);
  for (const name of ["traffic", "faults"]) tabs[1].own.setSwitch(name, false);
  assert.equal(walks.nextEntry, undefined);
  walks.undo();
  assert.deepEqual(walks.switches, { traffic: false, faults: true });
});

test("random faults repair nothing that the user has broken", async () => {
  const { player, own } = await visit();
  own.setSwitch("faults", true);
  player.act([
    { do: "crash", node: 0 },
    { do: "cut", from: 1, to: 2 },
  ]);
  player.seek(90_000);
  assert.deepEqual([player.frame().node(0).status, player.frame().cuts], ["crashed", 2]);
});

test("a reload keeps the run, its place, its switches and its undo", async () => {
  const first = await visit();
  first.own.setSwitch("traffic", true);
  first.player.seek(2000);
  const { place } = first.player;
  first.player.act([put(1), { do: "crash", node: 1 }]);
  first.player.seek(3000);
  first.save();
  const { player, own, notice } = await visit(first.session);
  assert.deepEqual([notice, own.isShown, player.until], ["", true, Infinity]);
  assert.deepEqual([player.place, own.switches], [first.player.place, first.own.switches]);
  for (const each of [player, first.player]) each.seek(70_000);
  assert.deepEqual(actionsOf(player), actionsOf(first.player));
  player.undo();
  assert.deepEqual([player.place, player.canUndo], [place, false]);
  player.seek(3000);
  assert.equal(player.frame().node(1).status, "up");
});

test("two tabs keep their own runs, and a new tab gets the latest change", async () => {
  const [a, b] = [await visit(), await visit()];
  const valueOf = ({ player }) => player.requestsOf(0).at(-1).op.put[1];
  for (const [value, tab] of [a, b].entries()) {
    tab.player.act(put(value));
    tab.save();
  }
  a.player.seek(900);
  a.save();
  assert.deepEqual([await visit(a.session), await visit(b.session), await visit()].map(valueOf), [0, 1, 1]);
});

/** The values that each branch writes, with the index of its parent. */
const treeOf = ({ player: { branches } }) =>
  branches.map(({ scenario, parent }) => [
    scenario.script.flatMap(({ op }) => op?.put[1] ?? []).join(),
    branches.findIndex(({ id }) => id === parent),
  ]);

/** Writes a value, and plays a second. */
function write({ player, save }, value) {
  player.act(put(value));
  player.seek(player.now + 1000);
  save();
}

test("branches survive reloads, “Start again”, another scenario and a new tab", async () => {
  const tab = await visit();
  write(tab, 1);
  write(tab, 2);
  tab.player.seek(1200);
  write(tab, 3);
  tab.own.startFresh();
  write(tab, 4);
  tab.player.show(tab.player.branches[0].id);
  tab.player.load({ protocol: "raft" });
  tab.own.open();
  tab.save();
  const expected = [
    ["1,2", -1],
    ["1,3", 0],
    ["4", -1],
  ];
  assert.deepEqual(treeOf(tab), expected);
  for (const session of [tab.session, tab.session, undefined]) {
    const next = await visit(session);
    next.save();
    assert.deepEqual(treeOf(next), expected);
  }
  assert.equal((await visit(tab.session)).player.requestsOf(0).at(-1).op.put[1], 2);
  assert.equal(clusters.list().length, 1);
});

test("a new tab goes on in the same item, until the first tab changes its cluster again", async () => {
  const stored = () =>
    clusters.list().map(({ value }) => value.branches[0].scenario.script.filter(({ op }) => op).length);
  const a = await visit();
  write(a, 1);
  const b = await visit();
  write(b, 2);
  write(b, 3);
  assert.deepEqual([stored(), treeOf(await visit(a.session))], [[3], [["1", -1]]]);
  write(a, 4);
  assert.deepEqual(stored().sort(), [2, 3]);
});

test("after a crash, a tab takes the changes that only the store has", async () => {
  const tab = await visit();
  write(tab, 1);
  const [[key, copy], ...rest] = tab.session;
  write(tab, 2);
  const stale = new Storage([[key, JSON.stringify({ ...JSON.parse(copy), time: 1 })], ...rest]);
  assert.deepEqual(treeOf(await visit(stale)), [["1,2", -1]]);
});

test("a tab follows when the user opens or deletes a cluster, or restores a backup", async () => {
  const [a, b, blank] = [await visit(), await visit(), await visit()];
  write(a, 1);
  write(b, 2);
  const { id } = a.own.kept.item;
  const value = clusters.get(id);
  clusters.kind.open(id);
  b.own.open();
  assert.deepEqual([treeOf(b), clusters.list().length], [[["1", -1]], 2]);
  for (const each of clusters.list()) clusters.remove(each.id);
  b.own.open();
  for (const tab of [b, await visit(a.session)]) assert.deepEqual(treeOf(tab), [["", -1]]);
  clusters.mergeIn("elsewhere", value, "a backup", 1);
  blank.own.open();
  assert.deepEqual(treeOf(blank), [["1", -1]]);
});

test("a full list names the branch that goes next, and that one stays in the store", async () => {
  const tab = await visit();
  const heard = [];
  const onFull = () => heard.push(`next ${tab.player.nextToGo.name}`);
  tab.player.listener = { ...tab.player.listener, onFull, onForgotten: (name) => heard.push(`gone ${name}`) };
  for (let value = 0; value < 25; value++) {
    if (value > 0) tab.own.startFresh();
    tab.player.act(put(value));
  }
  tab.save();
  assert.deepEqual(heard, ["next Your own cluster", "gone Your own cluster", "next Your own cluster (2)"]);
  const again = await visit(tab.session);
  assert.deepEqual(treeOf(again), treeOf(tab));
  const [{ id }, ...more] = clusters.versions.list();
  clusters.versions.kind.open(id);
  again.own.open();
  assert.deepEqual([treeOf(again), more], [[["0", -1]], []]);
});

test("a deleted branch comes back with its relatives, and is an earlier version too", async () => {
  const tab = await visit();
  write(tab, 1);
  write(tab, 2);
  for (const value of [3, 4]) {
    tab.player.seek(1100 + 100 * (4 - value));
    write(tab, value);
  }
  const tree = treeOf(tab);
  assert.deepEqual(tree, [
    ["1,2", -1],
    ["1,3", 0],
    ["1,4", 1],
  ]);
  const undos = [0, 1].map(() => tab.player.forget(tab.player.branches[0].id));
  assert.deepEqual(treeOf(tab), [["1,4", -1]]);
  for (const undo of undos.toReversed()) undo();
  tab.save();
  assert.deepEqual([treeOf(tab), treeOf(await visit(tab.session))], [tree, tree]);

  tab.player.forget(tab.player.branches[1].id);
  tab.save();
  const later = await visit();
  const earlier = clusters.versions.list().map(({ id }) => {
    clusters.versions.kind.open(id);
    later.own.open();
    return treeOf(later)[0][0];
  });
  assert.deepEqual([...new Set(earlier)].sort(), ["1,2", "1,3"]);
});

test("the cluster that a tab of an earlier release has changed moves in", async () => {
  const tab = await visit();
  write(tab, 1);
  forgetWork();
  localStorage.clear();
  (await visit(new Storage([[KEY, tab.session.get(KEY)]]))).save();
  assert.deepEqual(treeOf(await visit()), [["1", -1]]);
});

test("the run survives a visit to another scenario, also without storage", async () => {
  const { player, own, session, save } = await visit();
  session.isFull = localStorage.isFull = true;
  player.act(put(1));
  save();
  const { scenario, place } = player;
  player.load({ protocol: "raft" });
  assert.deepEqual([own.isShown, own.warning], [false, null]);
  own.open();
  assert.deepEqual([player.scenario, player.place, player.branches.length], [scenario, place, 1]);
  own.startFresh();
  assert.deepEqual([player.touched, player.requestsOf(0), player.branches.length], [false, [], 2]);
});

test("damaged data gives a new cluster and a sentence", async () => {
  const first = await visit();
  first.own.setSwitch("faults", true);
  first.save();
  const good = JSON.parse(first.session.get(KEY));
  const damages = [
    { format: 2 },
    { scenario: null },
    { scenario: { ...good.scenario, protocol: "paxos" } },
    { scenario: { ...good.scenario, nodes: 0 } },
    { now: "soon" },
    { origins: ["user"] },
    { plan: { ...good.plan, targets: [9] } },
    { stopped: { since_ms: 0, entries: [{ at_ms: 1, do: "explode" }] } },
  ];
  for (const damaged of [7, [], ...damages.map((damage) => ({ ...good, ...damage }))]) {
    forgetWork();
    const { notice, own, player } = await visit(new Storage([[KEY, JSON.stringify(damaged)]]));
    assert.match(notice, /could not read/, JSON.stringify(damaged).slice(-80));
    assert.deepEqual([own.isShown, player.touched], [true, false]);
  }
});

test("a run that grows too long for a link warns, and is still stored", async () => {
  const { player, own, save } = await visit();
  player.act(Array.from({ length: 10 }, () => ({ do: "heal" })));
  save();
  assert.equal(own.warning, null);
  player.act(Array.from({ length: 30_000 }, () => ({ do: "heal" })));
  save();
  const [{ value }] = clusters.list();
  assert.deepEqual([own.warning.kind, value.branches[0].scenario.script], ["link", player.scenario.script]);
});
