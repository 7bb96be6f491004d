// Checks that wait for a condition, and what a failure says when it does not come.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../www/exercises/judge/checks.js";
import { scenarioOf } from "../../www/exercises/judge/format.js";
import { MONITORS } from "../../www/exercises/judge/rules/index.js";
import { solvedUpTo } from "./class-variants.js";
import { exerciseOf, run } from "./run.js";

const echo = await exerciseOf("echo");
const checkOf = (script, expect = {}) => ({
  name: "Waits",
  demands: "A read follows a write.",
  scenario: { nodes: 3, script, until_ms: 100 },
  expect,
});
const verdictOf = (check, code) => runCheck(run, echo, check, "javascript", code);

const WRITE_THEN_READ = checkOf(
  [
    { at_ms: 10, node: 0, op: "write" },
    { at_ms: 11, do: "wait", for: "answers", within_ms: 2000 },
    { at_ms: 12, node: 0, op: "read" },
  ],
  { results: ["ok", 1] },
);
const slowStore = (ms) => `let value = 0, writer;
function on_request(client, op) {
  if (op === "read") return reply(client, value);
  if (!writer) set_timer("write", ${ms});
  writer = client;
}
function on_timer() { value = 1; reply(writer, "ok"); }`;

test("a wait takes as long as a design needs, and gives a plain scenario", () => {
  for (const ms of [5, 1500]) {
    const { failure, example } = verdictOf(WRITE_THEN_READ, slowStore(ms));
    assert.equal(failure, undefined);
    const [write, read] = run(example).history;
    assert.ok(read.call_ms > write.return_ms && read.call_ms < ms + 30, JSON.stringify(example.script));
  }
  assert.equal(run(scenarioOf(echo, WRITE_THEN_READ, "javascript", slowStore(5))).history.length, 2);
});

test("a wait ends at its bound, and says who waits for what", () => {
  const code = `function on_request() {
  broadcast({ type: "ask" });
}
function on_message(sender, { type }) {
  if (type === "ask" && me === 1) send(sender, { type: "yes" });
}`;
  const check = structuredClone(WRITE_THEN_READ);
  check.scenario.clients = { timeout_ms: 60_000 };
  const { failure } = verdictOf(check, code);
  assert.equal(
    failure.text,
    "The check waited 2.0 s for an answer, in vain. Client 0 waits for node 0, which last sent " +
      '"ask", and has since received "yes" from node 1 and nothing from node 2. ' +
      "Broken rule: Every request gets an answer within 2.0 s. Noticed at line 5.",
  );
});

test("a missing answer names the empty handler, if the message's type has one", () => {
  const lineFor = (type) => {
    const code = `function on_request() { broadcast({ type: "ask" }); }
function on_message(sender, { type }) {
  if (type === "ask" && me === 1) send(sender, { type: "${type}" });
  if (type === "yes") handle_yes();
}
function handle_yes() {
}`;
    const check = structuredClone(WRITE_THEN_READ);
    check.scenario.clients = { timeout_ms: 60_000 };
    return verdictOf(check, code).failure.line;
  };
  assert.deepEqual(["yes", "no ("].map(lineFor), [6, 4]);
});

test("a wrong answer names the check's demand, and the line of the reply", () => {
  const { failure } = verdictOf(WRITE_THEN_READ, slowStore(5).replace("value = 1", "value = 2"));
  assert.equal(
    failure.text,
    'The answer to "read" was 2. Expected: 1. Broken rule: A read follows a write. Noticed at line 3.',
  );
});

test("a monitor's condition can name a node", (t) => {
  MONITORS.crier = () => {
    let crier = null;
    return {
      take: ({ node, sent }) => void (sent.length > 0 && (crier ??= node)),
      conditions: { "a crier": () => crier },
    };
  };
  t.after(() => delete MONITORS.crier);
  const code = (node) => `
    function on_start() { if (me === ${node}) set_timer("cry", 700); }
    function on_timer() { broadcast("here"); }
    function on_request(client) { reply(client, me); }`;
  const asking = (node, result) =>
    checkOf([{ at_ms: 1, node, op: 0 }], { monitor: "crier", results: [result] });
  for (const node of [0, 2]) assert.equal(verdictOf(asking("a crier", node), code(node)).failure, undefined);
  assert.match(
    verdictOf(asking("a crier", 0), code(9)).failure.text,
    /waited 5.0 s for a crier.*No node has sent/,
  );
  assert.match(verdictOf(asking("a king", 0), code(0)).failure.text, /invalid: .* no condition “a king”/);
});

test("a node that repeats its message is not said to have heard replies to the last one", () => {
  const code = `function on_request() { on_timer(); }
function on_timer() { broadcast({ type: "ask" }); set_timer("again", 100); }
function on_message() {}`;
  const check = structuredClone(WRITE_THEN_READ);
  check.scenario.clients = { timeout_ms: 60_000 };
  assert.match(verdictOf(check, code).failure.text, /has sent "ask" several times/);
});

for (const [id, part, name, words] of [
  [
    "paxos",
    3,
    "handle_promise",
    /A majority has promised ballot \d+ to node \d, but that node has sent no "accept"/,
  ],
  ["raft", 1, "handle_vote", /waits for the reply of node 2/],
  ["raft", 2, "handle_append", /waits for the reply of node 0/],
  ["raft", 4, "advance", /waits to commit entry \d.*Its commit index is 0/],
])
  test(`${id}: while part ${part} is not written, its failure points at ${name}`, async () => {
    const exercise = await exerciseOf(id);
    const code = solvedUpTo(exercise.source.javascript, part - 1);
    const check = exercise.checks.find((it) => it.part === part);
    const { text, line } = runCheck(run, exercise, check, "javascript", code).failure;
    assert.match(text, words);
    const head = code
      .split("\n")
      .slice(0, line)
      .findLast((it) => it.startsWith("function "));
    assert.ok(head.startsWith(`function ${name}(`), head);
  });
