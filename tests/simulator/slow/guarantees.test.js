// A view asks the protocol which rules hold in a run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { started } from "../../common/modules.js";

for (const protocol of ["raft", "paxos", "pbft", "kv", "locks", "sequence"])
  test(`each guarantee of ${protocol} holds without a mutant, and some mutant ends it`, async () => {
    const { Simulation, describe } = await started(protocol);
    const under = (mutant) => {
      const sim = new Simulation({ protocol, nodes: 4, options: { mutant } });
      if (protocol === "locks") return sim.cluster_facts().machine.guarantees;
      return sim.cluster_facts({ guarantees: true });
    };
    const broken = describe(protocol).mutants.map(under);
    for (const [rule, holds] of Object.entries(under(null))) {
      assert.equal(holds, true, rule);
      assert.ok(
        broken.some((guarantees) => guarantees[rule] === false),
        rule,
      );
    }
  });
