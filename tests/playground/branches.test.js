import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { freeName, divergedAt, without } from "../../www/run/player/branches.js";
import { resultsOf } from "../../www/features/compare/details.js";
import { faultBands } from "../../www/run/stage/bands.js";
import { directorOf } from "../common/lessons.js";

/** A first run, one that left it at 560, one that left that at 700, and a run of its own. */
const forks = [
  { id: 0, parent: null, fork_ms: 0 },
  { id: 1, parent: 0, fork_ms: 560 },
  { id: 2, parent: 1, fork_ms: 700 },
  { id: 3, parent: null, fork_ms: 0 },
];

test("branches part where the first of them left", () => {
  assert.equal(divergedAt(forks, 1, 0), 560);
  assert.equal(divergedAt(forks, 2, 0), 560);
  assert.equal(divergedAt(forks, 0, 2), 560);
  assert.equal(divergedAt(forks, 2, 1), 700);
  assert.equal(divergedAt(forks, 3, 0), null);
  assert.equal(divergedAt(forks, 2, 2), Infinity);
});

test("a branch between two may go, and so may the first", () => {
  const middle = without(forks, 1);
  assert.deepEqual(
    middle.find((fork) => fork.id === 2),
    { id: 2, parent: 0, fork_ms: 560 },
  );
  const rest = without([...forks, { id: 4, parent: 0, fork_ms: 300 }], 0);
  assert.deepEqual(
    rest.find((fork) => fork.id === 1),
    { id: 1, parent: null, fork_ms: 0 },
  );
  assert.equal(divergedAt(rest, 4, 2), 300);
});

test("names are numbered where they are taken", () => {
  const named = [{ name: "A" }, { name: "A (2)" }];
  assert.equal(freeName(named, "A"), "A (3)");
  assert.equal(freeName(named, "B"), "B");
});

test("a band ends when all is mended, however often it was cut before", () => {
  const bands = faultBands(
    [
      { at_ms: 10, do: "partition", groups: [[0], [1, 2]] },
      { at_ms: 20, do: "partition", groups: [[0, 1], [2]] },
      { at_ms: 25, do: "crash", node: 1 },
      { at_ms: 30, do: "heal" },
      { at_ms: 40, do: "restart", node: 1 },
      { at_ms: 50, do: "isolate", node: 0 },
      { at_ms: 60, do: "mend", from: 0, to: 1 },
      { at_ms: 70, do: "mend", from: 0, to: 2 },
      { at_ms: 80, do: "cut", from: 1, to: 2, one_way: true },
    ],
    3,
  );
  assert.deepEqual(bands, [
    [10, 40],
    [50, 70],
    [80, Infinity],
  ]);
});

test("branches are compared by what their protocol has", async () => {
  for (const [protocol, lesson, names] of /** @type {[string, string, string[]][]} */ ([
    ["raft", "leader-crash", ["Leader in the end", "Terms", "Committed"]],
    ["pbft", "silent-primary", ["Primary in the end", "Views", "Executed"]],
    ["paxos", "duel", ["Learned by running nodes"]],
    ["kv", "two-themes", []],
    ["sequence", "undo", []],
  ])) {
    const scenario = JSON.parse(readFileSync(`www/content/scenarios/${protocol}/${lesson}.json`, "utf8"));
    const director = await directorOf(scenario);
    director.player.seek(scenario.until_ms);
    const outcome = resultsOf(director);
    assert.deepEqual(
      outcome.map(([name]) => name),
      [...names, "Violations"],
    );
    for (const [name, words] of outcome) assert.doesNotMatch(words, /undefined|NaN|Infinity/, name);
  }
});

const CRASH = { do: "crash", node: 1 };

/** The user has watched a run up to 300 ms, and has then crashed a node at 100 ms. */
async function changedPast() {
  const { player } = await directorOf({ protocol: "raft", nodes: 3 });
  const first = player.branch.id;
  player.seek(300);
  player.seek(100);
  player.act(CRASH);
  return { player, first };
}

test("an action in the past keeps the old future as a branch, and one in the present makes none", async () => {
  const { player, first } = await changedPast();
  assert.deepEqual([player.branch.parent, player.branch.fork_ms], [first, 100]);
  player.seek(150);
  player.act({ do: "restart", node: 1 });
  assert.equal(player.branches.length, 2);
});

test("another branch opens at the same time, or at its end if that is earlier", async () => {
  const { player, first } = await changedPast();
  const second = player.branch.id;
  const shown = () => [player.now, player.simulation.node(1).status];
  player.seek(150);
  player.show(first);
  assert.deepEqual(shown(), [150, "up"]);
  player.seek(250);
  player.show(second);
  assert.deepEqual(shown(), [150, "crashed"]);
});

test("undo removes the branch that the action has begun", async () => {
  const { player, first } = await changedPast();
  player.undo();
  assert.deepEqual(
    player.branches.map(({ id }) => id),
    [first],
  );
});

test("after a new action, nothing is left to redo", async () => {
  const { player } = await changedPast();
  player.undo();
  assert.deepEqual(player.redoChange, { actions: [CRASH] });
  player.act({ do: "pause", node: 2 });
  assert.equal(player.canRedo, false);
});
