// The view of protocols that have none of their own: pure functions, and what it says of a run of two-phase commit.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { describe, initSync, Simulation } from "../../www/pkg/commit.js";
import { requestKinds } from "../../www/protocols/default/requests.js";
import { fieldsOf, valueWords } from "../../www/protocols/default/state.js";
import { loadView, viewOf } from "../../www/app/views.js";
import { momentOf } from "../common/moments.js";

initSync({ module: readFileSync("www/pkg/commit_bg.wasm") });
const info = describe("commit");
await loadView(info);
const view = viewOf(info);

test("values are said in words, long ones by their end", () => {
  for (const [value, words] of /** @type {[any, string][]} */ ([
    [null, ""],
    [false, ""],
    [0, "0"],
    ["in_doubt", "in doubt"],
    [[1, 2], "1, 2"],
    [{ "c0#1": "commit" }, "c0#1 commit"],
    [[1, 2, 3, 4, 5], "… 3, 4, 5"],
    [{}, ""],
  ]))
    assert.equal(valueWords(value), words);
});

test("a form makes an operation like its example", () => {
  for (const [example, typed, op] of /** @type {[any, Record<string, string>, any][]} */ ([
    [{ book: 2 }, { book: "5" }, { book: 5 }],
    [{ book: 2 }, { book: "" }, { book: 2 }],
    [{ put: ["x", 1] }, { 0: "y", 1: "7" }, { put: ["y", 7] }],
    [{ move: { from: 1, on: true } }, { from: "3", on: "no" }, { move: { from: 3, on: false } }],
    [{ cut: [[1, 2]] }, { 0: "3, 4" }, { cut: [[3, 4]] }],
    ["renew", {}, "renew"],
  ])) {
    const [kind] = requestKinds([example]);
    assert.deepEqual(kind.op(typed), op);
  }
});

/** @param {string} lesson @param {number} ms */
function seen(lesson, ms) {
  const sim = new Simulation(JSON.parse(readFileSync(`www/content/scenarios/commit/${lesson}.json`, "utf8")));
  sim.seek_ms(ms);
  const state = momentOf(info, sim);
  return { ...view.headline(state), nodes: state.nodes, sim };
}

test("the headline is the latest fact that matters, and the roles stand below", () => {
  const before = seen("all-agree", 10);
  assert.equal(before.headline, "Nothing has happened yet");
  assert.equal(seen("all-agree", 60).headline, "Node 3 commits trip 1 of client 0");
  assert.equal(
    view.headline({ ...momentOf(info, seen("all-agree", 38).sim), inFlight: () => ["Yes"] }).watch,
    "Node 3 has reserved the places. Nodes 1, 2 and 3 are in doubt. Node 0 is the coordinator.",
  );
  const blocked = seen("coordinator-crashes", 500);
  assert.match(blocked.headline, /^Node \d is in doubt about trip 1 of client 0/);
  assert.equal(
    blocked.watch,
    "Its decision timer has run out. A participant that has voted Yes asks for the decision. Nodes 1, 2 and 3 are in doubt. Node 0 is down.",
  );
});

test("an action without effect is no headline", () => {
  const scenario = JSON.parse(readFileSync("www/content/scenarios/commit/all-agree.json", "utf8"));
  const sim = new Simulation({
    ...scenario,
    script: [...scenario.script, { at_ms: 59, do: "restart", node: 1 }],
  });
  sim.seek_ms(60);
  const state = momentOf(info, sim);
  assert.ok(state.recent.some(({ name }) => name === "restart"));
  assert.equal(view.headline(state).headline, seen("all-agree", 60).headline);
});

test("a screen reader hears each node's role and epoch", () => {
  const { nodes } = seen("all-agree", 60);
  assert.equal(view.node(nodes[1]).spoken, "Node 1, participant, decisions 1");
  assert.match(view.node(nodes[0]).spoken, /^Node 0, coordinator/);
});

test("of a node that is down only its disk is shown", () => {
  const { sim } = seen("coordinator-crashes", 500);
  const names = (/** @type {number} */ id) =>
    fieldsOf(/** @type {any} */ (sim.node(id))).map(({ name }) => name);
  assert.deepEqual(names(0), ["decided", "free", "prepared"]);
  assert.ok(names(1).includes("voting on"));
});

test("nodes that report nothing and name no role are described by what they receive", () => {
  const { headline, sim } = seen("all-agree", 25);
  assert.equal(headline, "Node 0 receives Request from client 0");
  const node = { ...sim.node(1), view: { role: "node" } };
  assert.deepEqual(view.explain(/** @type {NodeDetail} */ (node)), ["Node 1 is up."]);
});
