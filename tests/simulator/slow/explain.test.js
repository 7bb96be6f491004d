// A run explains its events and its cluster. That depends only on the moment, and changes nothing in the run.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { started } from "../../common/modules.js";

const END_MS = 600;
const CRASH = { do: "crash", node: 0 };

const scenarioOf = (protocol) => ({ version: 2, protocol, nodes: 4, seed: 3, clients: { count: 2 } });

/** Plays a scenario up to a time, and explains it from the start unless `explains` is false. */
async function played(scenario, ms, explains = true) {
  const sim = new (await started(scenario.protocol)).Simulation(scenario);
  if (explains) sim.explain();
  sim.seek_ms(ms);
  return sim;
}

const knownOf = (sim) => ({
  now: sim.now_ms,
  hash: sim.trace_hash(),
  events: sim.trace(0, sim.position),
  cluster: sim.cluster_facts(),
});

for (const protocol of ["raft", "paxos", "pbft", "kv", "locks", "sequence"]) {
  const scenario = scenarioOf(protocol);

  test(`${protocol}: a run that is explained later, or rewound, says the same as a new one`, async () => {
    const sim = await played(scenario, END_MS, false);
    sim.seek_ms(END_MS / 2);
    const hash = sim.trace_hash();
    sim.explain();
    assert.equal(sim.trace_hash(), hash);
    const fresh = await played(scenario, END_MS / 2);
    assert.deepEqual(knownOf(sim), knownOf(fresh));
    for (const each of [sim, fresh]) each.seek_ms(END_MS);
    assert.deepEqual(knownOf(sim), knownOf(fresh));
  });

  test(`${protocol}: a branch says nothing of the future that it has replaced`, async () => {
    const sim = await played(scenario, END_MS);
    sim.seek_ms(END_MS / 3);
    sim.apply(CRASH);
    sim.seek_ms(END_MS);
    assert.deepEqual(knownOf(sim), knownOf(await played(sim.scenario(), END_MS)));
  });
}

test("a client's events and messages name their request", async () => {
  const script = [{ at_ms: 400, do: "request", client: 1, op: { put: ["x", 7] } }];
  const sim = await played({ ...scenarioOf("raft"), clients: { count: 0 }, script }, END_MS);
  const events = sim.trace(0, sim.position);
  const answer = events.find(({ kind }) => kind === "answer");
  const request = { client: 1, serial: 1 };
  assert.deepEqual(events.find(({ kind }) => kind === "request").request, request);
  assert.deepEqual([answer.request, answer.response], [request, "ok"]);
  const reply = sim.message(events[answer.cause].message);
  assert.deepEqual(reply.request, { ...request, op: script[0].op, words: "ok" });
});

test("a milestone has the rules of its input, and a note goes to the milestone of its name", async () => {
  const raft = (await played(scenarioOf("raft"), END_MS)).trace(0, 2000);
  const milestones = raft.filter(({ kind, rules }) => kind === "milestone" && rules);
  assert.ok(milestones.length > 0);
  for (const { rules, cause } of milestones) assert.deepEqual(rules, raft[cause].rules);
  const kv = (await played(scenarioOf("kv"), END_MS)).trace(0, 2000);
  const acknowledged = kv.filter(({ name }) => name === "acknowledged");
  assert.ok(acknowledged.length > 0 && acknowledged.every(({ notes }) => notes.acknowledged));
});

test("a violation has its subject, and a run without invariants has the facts but no violation", async () => {
  const file = "www/content/counterexamples/raft/mutant-half-quorum.json";
  const scenario = JSON.parse(readFileSync(file, "utf8"));
  const watched = await played(scenario, scenario.until_ms);
  const [{ subject, event }] = watched.violations();
  assert.notDeepEqual(subject, {});
  assert.deepEqual(watched.trace(event, event + 1)[0].subject, subject);
  const unwatched = await played({ ...scenario, invariants: false, expect: undefined }, scenario.until_ms);
  assert.deepEqual(unwatched.violations(), []);
  assert.deepEqual(unwatched.cluster_facts(), watched.cluster_facts());
});

test("a run that was not asked to explain itself has only the fields of the trace", async () => {
  const sim = await played(scenarioOf("raft"), END_MS, false);
  const fields = new Set(sim.trace(0, sim.position).flatMap(Object.keys));
  assert.deepEqual(
    ["rules", "notes", "request", "response"].filter((field) => fields.has(field)),
    [],
  );
});
