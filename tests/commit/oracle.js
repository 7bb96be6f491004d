// Judges what the default view says of two-phase commit, and of counters and sets, by the nodes' disks.

import { numbersIn } from "../common/reading.js";

/** The nodes that are up and have voted Yes without a decision. */
const inDoubt = (t) =>
  t.nodes.flatMap(({ id, status }) =>
    status === "up" && Object.keys(t.view(id).disk.prepared).length > 0 ? id : [],
  );

export const commit = {
  sentences: [
    [
      /^Node (\d+) (commit|abort)s trip (\d+) of client (\d+)$/,
      (t, id, decision, trip, client) => t.view(id).disk.decided[`c${client}#${trip}`] === decision,
    ],
    [/Node (\d+) is down\./, (t, id) => t.nodes[id].status === "crashed"],
    [
      /Nodes? ([\d, and]+) (?:is|are) in doubt\./,
      (t, ids) =>
        t.said.id === undefined
          ? inDoubt(t).join() === numbersIn(`${ids}`).join()
          : inDoubt(t).includes(t.said.id),
    ],
  ],
  lessons: [
    [
      /All participants have voted Yes when node 0 crashes\./,
      (t) => {
        const crash = t.scenario.script.find((entry) => entry.do === "crash");
        const votes = t.milestones("voted", -1, crash.at_ms).filter(({ text }) => text.includes("Yes"));
        return votes.length === t.scenario.nodes - 1;
      },
    ],
    [
      /[Nn]ode 0 (?:decides|has decided) to (commit|abort)/,
      (t, decision) => t.milestones("decided")[0].text.startsWith(`Node 0 ${decision}s `),
    ],
  ],
};

function valueOf(copy, counter) {
  const sum = (side) => Object.values(side).reduce((a, b) => a + b, 0);
  const { added, taken } = copy.counters[counter];
  return sum(added) - sum(taken);
}

const lastCopies = ({ report }) => report.final.map(({ view }) => view.disk.copy);

export const crdt = {
  sentences: [
    [
      /^Node (\d+) .* now has (\w+) (-?\d+)$/,
      (t, id, name, value) => valueOf(t.view(id).disk.copy, name) === value,
    ],
    [
      /^Node (\d+) .* now has (\w+) \{(.*)\}$/,
      (t, id, name, elements) =>
        Object.keys(t.view(id).disk.copy.sets[name].tags).join(", ") === `${elements}`,
    ],
  ],
  lessons: [
    [
      /Then the replicas merge, and the balance is below zero\./,
      (t) => lastCopies(t).every((copy) => valueOf(copy, "account") < 0),
    ],
    [
      /milk is on the list everywhere\./,
      (t) => lastCopies(t).every(({ sets }) => "milk" in Object.values(sets)[0].tags),
    ],
  ],
};
