// What the page says of two-phase commit and of counters and sets, held against their runs.
import { holdClaims, milestones } from "../../common/claims.js";
import { numbersIn } from "../../common/reading.js";

/** @typedef {import("../../../www/types.js").StageState} StageState */

/** @param {StageState} state @param {number} id */
const diskOf = ({ detail }, id) => /** @type {any} */ (detail(id)).view.disk;

/** The nodes that are up and have voted Yes without a decision. @param {StageState} state */
const inDoubt = (state) =>
  state.nodes
    .filter(({ id, status }) => status === "up" && Object.keys(diskOf(state, id).prepared).length > 0)
    .map(({ id }) => id);

holdClaims("commit", [
  {
    says: /^Node (\d+) (commit|abort)s trip (\d+) of client (\d+)$/,
    holds: ({ state }, id, decision, trip, client) =>
      diskOf(state, id).decided[`c${client}#${trip}`] === decision,
  },
  {
    says: /Nodes? ([\d, and]+) (?:is|are) in doubt\./,
    holds: ({ state, id }, ids) =>
      id < 0 ? inDoubt(state).join() === numbersIn(String(ids)).join() : inDoubt(state).includes(id),
  },
  { says: /Node (\d+) is down\./, holds: ({ state }, id) => state.nodes[id].status === "crashed" },
  // What the scenarios tell of their own runs.
  {
    lesson: true,
    says: /All participants have voted Yes when node 0 crashes\./,
    holds: ({ run }) => {
      const crash = run.scenario.script.find((/** @type {any} */ entry) => entry.do === "crash");
      const votes = milestones(run, "voted", -1, crash.at_ms).filter(({ text }) => text.includes("Yes"));
      return votes.length === run.scenario.nodes - 1;
    },
  },
  {
    lesson: true,
    says: /[Nn]ode 0 (?:decides|has decided) to (commit|abort)/,
    holds: ({ run }, decision) => milestones(run, "decided")[0].text.startsWith(`Node 0 ${decision}s `),
  },
]);

/** @param {any} copy @param {string} name of a counter */
function valueOf(copy, name) {
  const sum = (/** @type {Record<string, number>} */ side) => Object.values(side).reduce((a, b) => a + b, 0);
  const { added, taken } = copy.counters[name];
  return sum(added) - sum(taken);
}

/** @param {import("../../common/claims.js").Run} run @returns {any[]} */
const lastCopies = ({ report }) => report.final.map((/** @type {any} */ { view }) => view.disk.copy);

holdClaims("crdt", [
  {
    says: /^Node (\d+) .* now has (\w+) (-?\d+)$/,
    holds: ({ state }, id, name, value) => valueOf(diskOf(state, id).copy, name) === Number(value),
  },
  {
    says: /^Node (\d+) .* now has (\w+) \{(.*)\}$/,
    holds: ({ state }, id, name, elements) =>
      Object.keys(diskOf(state, id).copy.sets[name].tags).join(", ") === elements,
  },
  // What the scenarios tell of their own runs.
  {
    lesson: true,
    says: /Then the replicas merge, and the balance is below zero\./,
    holds: ({ run }) => lastCopies(run).every((copy) => valueOf(copy, "account") < 0),
  },
  {
    lesson: true,
    says: /milk is on the list everywhere\./,
    holds: ({ run }) => lastCopies(run).every(({ sets }) => "milk" in Object.values(sets)[0].tags),
  },
]);
