// A program written against the first release: it calls each export of the wasm modules as that release documented it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { started } from "../common/modules.js";

for (const protocol of ["paxos", "raft", "pbft", "kv", "locks", "sequence"])
  test(`a program runs ${protocol}, goes back in time and crashes a node`, async () => {
    const { Simulation, describe, protocols, run, version } = await started(protocol);
    assert.match(version(), /^\d+\.\d+\.\d+/);
    assert.deepEqual(protocols(), [protocol]);
    const info = describe(protocol);
    for (const list of ["glance", "roles", "kinds", "workloads", "invariants", "mutants"])
      assert.equal(typeof info[list][0], "string", list);

    const scenario = { protocol, nodes: 4, seed: 3, clients: { count: 1 }, until_ms: 600 };
    const sim = new Simulation(scenario);
    sim.advance_ms(600);
    assert.deepEqual([sim.now_ms, sim.end_ms, sim.position], [600, 600, sim.length]);
    assert.equal(sim.trace_hash(), run(scenario).trace_hash);
    assert.deepEqual(sim.scenario().options, info.options);
    assert.deepEqual(sim.violations(), []);
    assert.ok(Array.isArray(sim.tallies()) && sim.report().history.length > 0 && sim.memory_bytes() > 0);
    const arrays = [
      sim.frame(),
      sim.marks(0),
      sim.window(0, 600, 99),
      sim.bins(0, 6, 100, false),
      sim.lives(0),
    ];
    assert.ok(arrays.every((numbers) => numbers instanceof Float64Array && numbers.length > 0));

    const arrival = sim.trace(0, sim.length).find((/** @type {TraceEvent} */ { kind }) => kind === "deliver");
    sim.seek_event(arrival.id);
    assert.equal(sim.message(arrival.message).event, arrival.id);
    const { position } = sim;
    assert.ok(sim.step() && sim.step_back());
    assert.equal(sim.position, position);
    sim.seek_ms(300);
    assert.equal(sim.apply({ do: "crash", node: 1 }), true);
    assert.equal(sim.node(1).status, "crashed");
    sim.free();
  });

test("a program hunts a mutant, shrinks the counterexample and asks how likely the violation was", async () => {
  const { Hunt, Simulation, noReturn, shrink } = await started("hunt");
  const hunt = new Hunt({ protocol: "raft", mutant: "half_quorum", strategy: "swarm", seed: 1 });
  const { scenario, breach, patience_ms } = hunt.run(() => true);
  assert.equal(hunt.figures().strategies.find((/** @type {any} */ { runs }) => runs > 0).found, 1);
  hunt.free();
  const shrunk = shrink(scenario, breach, patience_ms, null, 30, () => true);
  assert.ok(shrunk.tried > 0 && shrunk.scenario.script.length <= scenario.script.length);
  const sim = new Simulation(shrunk.scenario);
  sim.advance_ms(shrunk.scenario.until_ms);
  const [{ event, invariant }] = sim.violations();
  sim.free();
  assert.deepEqual(breach, { invariant });
  const { tried, violated } = noReturn(shrunk.scenario, breach, event, 2, 1);
  assert.deepEqual([tried, violated], [2, 2]);
});

test("a program checks a history", async () => {
  const { check } = await started("check");
  const operations = [
    { process: "a", op: "write", value: 1, call: 0, return: 10 },
    { process: "b", op: "read", result: null, call: 20, return: 30 },
  ];
  const text = JSON.stringify({ version: 1, model: "register", operations });
  assert.equal(check(text).linearizable, "no");
  assert.equal(check(text, { steps: 1000, sequential_steps: 1000, megabytes: 8 }).sequential.verdict, "yes");
});

test("a program edits a text on two replicas", async () => {
  const { TextReplica } = await started("text");
  const [ada, bo] = [new TextReplica("00000000000000a1"), new TextReplica("00000000000000b2")];
  ada.insert(0, "cat!");
  ada.delete(3, 1);
  ada.sealStep();
  const first = ada.version();
  assert.deepEqual([bo.behind(first), ada.ahead(bo.version()), ada.historyLength], [5, 5, 5]);
  assert.equal(bo.apply(ada.takeChanges()).length > 0, true);
  const cursor = bo.anchor(3, false);

  ada.replace(0, 1, "b");
  ada.replaceWithScalar(0, 0, 0x20);
  ada.joinStep();
  ada.replaceWithUtf8(0, 0, new TextEncoder().encode("a"));
  bo.applyQuietly(ada.changesSince(first));
  assert.deepEqual([bo.text(), bo.length, bo.heldBack, bo.resolve(cursor)], ["a bat", 5, 0, 5]);
  assert.equal(ada.at(ada.versionAfter(4)).text, "cat!");

  assert.ok(ada.canUndo && ada.undo().length > 0 && ada.canRedo && ada.redo().length > 0);
  const copy = TextReplica.decode(bo.encode(), "00000000000000c3");
  copy.merge(ada);
  assert.deepEqual([copy.name, copy.text()], ["00000000000000c3", "a bat"]);
  assert.deepEqual(copy.attribution(), ada.attribution());
  for (const replica of [ada, bo, copy]) replica.free();
});

test("a program compares the algorithms of the lab", async () => {
  const { TextLab, labAlgorithms } = await started("text");
  assert.deepEqual([...labAlgorithms()].sort(), ["FugueMax", "LSEQ", "Logoot", "RGA"]);
  for (const algorithm of labAlgorithms()) {
    const lab = new TextLab(algorithm, 2);
    const changes = lab.replace(0, 0, 0, "hi");
    for (const change of changes) lab.deliver(1, change);
    assert.deepEqual([lab.replica(1).text, TextLab.siteName(lab.change(changes[0]).site)], ["hi", "A"]);
    lab.free();
  }
});
