// The ready scenarios with sites say what their runs do. Each figure in their steps is computed here from the run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { without } from "../../../www/run/story/rules.js";
import { lessonsOf } from "../../common/lessons.js";
import { started } from "../../common/modules.js";

const { Simulation, run } = await started("raft");
const lessonOf = (name) => lessonsOf("raft").find((lesson) => lesson.name === name);

function played(scenario) {
  const sim = new Simulation(scenario);
  sim.advance_ms(scenario.until_ms);
  const report = sim.report();
  const events = sim.trace(0, sim.length);
  sim.free();
  assert.deepEqual(report.violations, []);
  const named = (name) => events.filter((event) => event.name === name);
  return { ...report, events, named, elections: named("elected").map(({ text }) => text) };
}

/** Checks that a step's headline or sentence has these words. */
function assertSays({ steps }, id, words) {
  const { headline, why } = steps.find((step) => step.id === id);
  assert.ok(`${headline} ${why}`.includes(words), `“${id}” should say “${words}”`);
}

const nodesOf = ({ sites }) => sites.map(({ nodes }) => nodes);
const crashedIn = ({ script }) => script.flatMap((entry) => (entry.do === "crash" ? entry.node : []));
const tookOf = ({ call_ms, return_ms }) => return_ms - call_ms;

/** The sentence of the acknowledgement with which node 0 commits the write of the first step. */
function lastAcknowledgement({ events }) {
  const asked = events.findIndex(({ kind, data }) => kind === "request" && data.op.put?.[1] === 4000);
  const commit = events.findIndex(({ name, node }, k) => k > asked && name === "committed" && node === 0);
  return events.slice(asked, commit).findLast(({ kind }) => kind === "deliver").text;
}

test("two sites: East commits alone, and after its loss West never elects a leader", () => {
  const { scenario } = lessonOf("two-sites");
  const outcome = played(scenario);
  assert.deepEqual(nodesOf(scenario), [
    [0, 1, 2],
    [3, 4],
  ]);
  assert.deepEqual(crashedIn(scenario), [0, 1, 2]);
  assert.match(lastAcknowledgement(outcome), /from node [12]$/);
  assert.equal(outcome.elections.length, 1);
  const votes = outcome.named("RequestVoteReply").filter(({ at_ms }) => at_ms > 600);
  assert.match(votes[0].text, /^Node 4 receives .* from node 3$/);
  assert.match(votes[0].line, / granted$/);
  assert.equal(outcome.history.at(-1).return_ms, null);
  assert.equal(outcome.availability.outage.to_ms, scenario.until_ms);
});

test("two sites: one node of East that returns ends the outage", () => {
  const { scenario } = lessonOf("two-sites");
  const script = [...scenario.script, { at_ms: scenario.until_ms, do: "restart", node: 2 }];
  const { history } = run({ ...scenario, script, until_ms: 8000 });
  assert.ok(history.some(({ return_ms }) => return_ms > scenario.until_ms));
});

test("three sites: each commit waits for a second site, and the cluster goes on without East", () => {
  const { scenario, rules } = lessonOf("two-sites");
  const fixed = without(scenario, rules[0]);
  const outcome = played(fixed);
  assert.deepEqual(nodesOf(fixed), [[0, 1], [2, 3], [4]]);
  assert.deepEqual(crashedIn(fixed), [0, 1]);
  assert.match(lastAcknowledgement(outcome), /from node [23]$/);
  assert.match(outcome.elections[1], /^Node 2 .* votes from 2, 3 and 4$/);
  const late = outcome.events.filter(({ at_ms }) => at_ms > 600);
  const waiting = late.slice(
    0,
    late.findIndex(({ kind, at_ms }) => kind === "answer" && at_ms > outcome.named("elected")[1].at_ms),
  );
  const lost = waiting.filter(({ kind, name }) => kind === "lose" && name === "Request");
  assert.deepEqual(
    lost.map(({ node }) => node),
    [0],
  );
  const retry = waiting.find(({ kind }) => kind === "retry");
  const { call_ms } = outcome.history.findLast((it) => it.call_ms < retry.at_ms);
  assertSays(rules[0], "answers-again", `waited ${Math.round(retry.at_ms - call_ms)} ms`);
});

test("three sites survive the loss of any one", () => {
  const { scenario, rules } = lessonOf("two-sites");
  const fixed = without(scenario, rules[0]);
  for (const nodes of nodesOf(fixed)) {
    const script = nodes.map((node) => ({ at_ms: 600, do: "crash", node }));
    const { history } = run({ ...fixed, script, until_ms: 5000 });
    assert.ok(
      history.some(({ call_ms, return_ms }) => call_ms > 3000 && return_ms),
      String(nodes),
    );
  }
});

test("a write costs a round trip to the leader, and one to its nearest majority", () => {
  const { scenario, guide, answer } = lessonOf("far-leader");
  const { history, events, elections, named } = played(scenario);
  const [fast, slow, ...later] = history;
  assert.deepEqual(fast.op, slow.op);
  assert.match(elections[1], /^Node 4 /);
  assert.deepEqual(
    named("campaigned").map(({ node }) => node),
    [0, 4],
  );
  const [near, far] = [fast, slow].map(({ call_ms }) => {
    const since = events.filter(({ at_ms }) => at_ms >= call_ms);
    const arrival = since.find(({ kind, name }) => kind === "deliver" && name === "Request");
    const commit = since.find(({ name, node }) => name === "committed" && node === arrival.node);
    return { there: arrival.at_ms - call_ms, majority: commit.at_ms - arrival.at_ms };
  });
  // Each message takes 1 ms and the distance: East to Central 5, Central to West 35, East to West 40.
  assert.deepEqual(near, { there: 1, majority: 2 * (1 + 5) });
  assert.deepEqual(far, { there: 1 + 40, majority: 2 * (1 + 35) });
  assert.equal(tookOf(fast), 2 * near.there + near.majority);
  for (const write of [slow, ...later]) assert.equal(tookOf(write), 2 * far.there + far.majority);
  assertSays(guide, "fast-write", `takes ${tookOf(fast)} ms`);
  assertSays(guide, "fast-write", `waits ${near.majority} ms`);
  assertSays(guide, "far-from-client", `needs ${far.there} ms`);
  assertSays(guide, "far-from-majority", `waits ${far.majority} ms`);
  assertSays(guide, "far-from-majority", `Each way takes ${far.majority / 2} ms`);
  assertSays(guide, "slow-write", `takes ${tookOf(slow)} ms`);
  assert.deepEqual(answer.match(/\d+(?= ms)/g).map(Number), [fast, slow].map(tookOf));
});

test("a transfer to East makes the writes as fast as before", () => {
  const { scenario, rules } = lessonOf("far-leader");
  const { history, elections, named } = played(without(scenario, rules[0]));
  const [fast, slow, transfer, ...later] = history;
  assert.deepEqual(transfer.op, { transfer: 0 });
  assert.match(elections[2], /^Node 0 .* votes from 0, 1 and [23]$/);
  assert.ok(named("stepped_down").at(-1).at_ms > named("elected")[2].at_ms);
  assert.deepEqual([...new Set(later.map(tookOf))], [tookOf(fast)]);
  assertSays(rules[0], "fast-again", `takes ${tookOf(fast)} ms`);
  assert.ok(rules[0].then.includes(`${tookOf(fast)} ms instead of ${tookOf(slow)}`));
});
