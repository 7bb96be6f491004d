// What the page says of the lock manager, held against its runs.
import { holdClaims } from "../../common/claims.js";

/** @typedef {import("../../common/claims.js").Run} Run */
/** @typedef {import("../../../www/types.js").StageState} StageState */

/** @param {Run} run @param {string} name of an invariant */
const broken = ({ report }, name) =>
  report.violations.some((/** @type {any} */ { invariant }) => invariant === name);

/** @param {Run} run @param {string} kind @param {RegExp} [says] @returns {any[]} */
const facts = ({ report }, kind, says = /./) =>
  report.milestones.filter((/** @type {any} */ each) => each.kind === kind && says.test(each.text));

/** @param {StageState} state the leader's table */
const tableOf = ({ nodes, detail }) => {
  const leader = nodes.find(({ status, role }) => status === "up" && role === "leader");
  return leader && detail(leader.id)?.view.machine;
};

/** @param {StageState} state @param {unknown} name */
const lockOf = (state, name) =>
  tableOf(state)?.locks.find((/** @type {any} */ each) => each.name === String(name));

/** @param {any} lock @param {unknown} client */
const holds = (lock, client) => lock?.holders.some((/** @type {any} */ each) => each.client === client);

/**
 * Whether a client that is next in a queue gets its lock before all others, unless it stops waiting.
 * @param {import("../../common/claims.js").Moment} moment
 * @param {number} client
 */
function comesNext({ state, run }, client) {
  const queues =
    tableOf(state)?.locks.filter((/** @type {any} */ each) => each.queue[0]?.client === client) ?? [];
  const after = (/** @type {any} */ { at_ms: at }) => at > state.now;
  return (
    queues.length > 0 &&
    (run.scenario.options?.mutant === "readers_overtake" ||
      queues.every((/** @type {any} */ { name }) => {
        const next = facts(run, "granted", new RegExp(`^Lock ${name} `)).find(after);
        const gone = [
          ...facts(run, "wait_ended", new RegExp(`^Client ${client} no longer waits for lock ${name}:`)),
          ...facts(run, "expired", new RegExp(`client ${client} has`)),
        ].find(after);
        return !next || next.text.includes(`to client ${client}`) || (gone && gone.at_ms <= next.at_ms);
      }))
  );
}

holdClaims("locks", [
  { says: /^Client (\d+) is first in the queue\./, holds: (moment, client) => comesNext(moment, client) },
  {
    says: /, and client (\d+) is first in the queue\./,
    holds: (moment, client) => comesNext(moment, client),
  },
  {
    says: /^Client (\d+) holds lock (\w+)(?:, and|$)/,
    holds: ({ state }, client, name) => holds(lockOf(state, name), client),
  },
  // What the scenarios tell of their own runs.
  {
    lesson: true,
    says: /^(\d+) clients are waiting almost at once\./,
    holds: ({ run }, count) => {
      const [first] = facts(run, "granted");
      const soon = facts(run, "queued").filter(({ at_ms: at }) => at < first.at_ms + 60);
      return new Set(soon.map(({ text }) => /^Client \d+/.exec(text)?.[0])).size >= count;
    },
  },
  {
    lesson: true,
    says: /so neither lease ends\./,
    holds: ({ run }) =>
      facts(run, "expired").length === 0 && broken(run, "no deadlock outlives its detection"),
  },
  {
    lesson: true,
    says: /^Client 0 gets the lock once\./,
    holds: ({ run }) => facts(run, "granted", /to client 0/).length === 1,
  },
  {
    lesson: true,
    says: /overwrites what client 1 wrote while it alone held the lock\./,
    holds: ({ run }) => broken(run, "mutual exclusion at the resource"),
  },
  {
    lesson: true,
    says: /the leader ends the lease while the client still trusts it\./,
    holds: ({ run }) => broken(run, "a lease lasts while its holder trusts it"),
  },
  {
    lesson: true,
    says: /Every victim releases what it holds and starts again\./,
    holds: ({ run }) => facts(run, "deadlock").length > 3 && run.report.availability.answered_share > 0.9,
  },
  {
    lesson: true,
    says: /^Client 0 dies at (\d+) ms\. When does its lease end/,
    holds: ({ run }, at) => facts(run, "expired", /client 0/)[0].at_ms > at,
  },
]);
