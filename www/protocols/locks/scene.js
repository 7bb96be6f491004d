// What the lock manager's pictures, headlines and tables read from a moment: the committed lock table, its history, and
// what the clients believe.

import { HISTORY } from "./history.js";

/** @typedef {import("./history.js").LockPoint} LockPoint */
/** @typedef {import("./history.js").Facts} Facts */
/** @typedef {import("../../pkg/types.js").LockTableView} Table */
/** @typedef {Omit<RaftView, "machine" | "dials"> & { machine: Table, dials?: import("../../pkg/types.js").LockDials | null }} LocksView */
/** @typedef {Moment<LocksView>} LocksMoment */
/** @typedef {ReturnType<typeof readScene>} Scene */

/**
 * What a client believes, if it believes that it holds a lock.
 * @typedef {object} Belief
 * @property {number} client
 * @property {{ lock: string, token: number }[]} holds
 * @property {number} left_ms until its clock shows the end of its lease
 * @property {boolean} trusts whether it would still use its locks
 * @property {boolean} is_paused
 */

/**
 * The answer of `LockWatch::cluster_facts`. `committed` is null if the node that was named has the newest table, or if
 * the replicas disagree.
 * @typedef {{ committed: Table | null, beliefs: Belief[], is_fenced: boolean }} ServiceFacts
 */

/** How long the clients of a violation stay red, in virtual milliseconds. */
const BLAMED_MS = 400;
/** @type {Table} */
const NO_TABLE = {
  deadlock: null,
  lock_count: 0,
  locks: [],
  resources: [],
  sessions: [],
  token: 0,
  waits: [],
};

/** The node whose timers and clock are drawn: the newest leader, or else the node that has committed most. @param {LocksMoment} moment */
function speakerOf({ nodes, detail }) {
  const rank = (/** @type {NodeSummary} */ { role, epoch }) => (role === "leader" ? epoch : 0);
  const [best] = nodes
    .filter(({ status }) => status !== "crashed")
    .sort((a, b) => rank(b) - rank(a) || b.glance.commit - a.glance.commit);
  return best ? detail(best.id) : null;
}

/** @param {LocksMoment} moment @param {number} applied @returns {{ committed: number[], machine: ServiceFacts }} */
const clusterAfter = (moment, applied) => moment.cluster({ applied });

/** @param {LocksMoment} moment */
function readScene(moment) {
  const node = speakerOf(moment);
  const { committed, machine: service } = clusterAfter(moment, node?.view.applied ?? 0);
  // A table that is newer than every log was lost with the disks.
  const isKept = service.committed && !clusterAfter(moment, Math.max(...committed)).machine.committed;
  const violation = moment.violations.findLast(({ at_ms }) => moment.now - at_ms < BLAMED_MS);
  // The script's clients count from the start, so that the picture does not move when one appears.
  const scripted = (moment.scenario.script ?? []).flatMap((entry) =>
    "client" in entry ? (entry.client ?? []) : [],
  );
  const count = Math.max(moment.clients, ...scripted.map((id) => id + 1));
  return {
    ...moment.fold(HISTORY),
    moment,
    node,
    table: (isKept ? service.committed : null) ?? node?.view.machine ?? NO_TABLE,
    beliefs: new Map(service.beliefs.map((belief) => [belief.client, belief])),
    isFenced: service.is_fenced,
    /** @type {Set<number>} */
    blamed: new Set(violation?.subject.clients),
    clients: [...Array(count).keys()],
  };
}

/** @param {LocksMoment} moment @returns {Scene} */
export const sceneOf = (moment) => moment.memo(readScene);

/**
 * Returns the facts of one kind, oldest first.
 * @template {keyof Facts} Name
 * @param {Pick<Scene, "points">} scene
 * @param {Name} name
 */
export const factsOf = ({ points }, name) =>
  /** @type {(LockPoint & { fact: Facts[Name] })[]} */ (
    points.filter((point) => point.kind === "fact" && point.name === name)
  );

/** The names of the locks in use, and of the latest free ones. @param {Scene} scene @param {number} max */
export function lockNames(scene, max) {
  const held = [...scene.table.locks].sort((a, b) => b.waiting - a.waiting).map(({ name }) => name);
  const earlier = factsOf(scene, "granted").map(({ fact }) => fact.lock);
  return [...new Set([...held, ...earlier.reverse()])].slice(0, max).sort();
}

/** A chapter hides leases and fencing with `focus.leases`, until it has explained them. @param {Scene} scene */
export const showsLeases = ({ moment }) => moment.mark.focus?.leases !== false;

/** What is left of a lease as the leader counts it, in true time, or null without a leader. @param {Scene} scene @param {number} client */
export function leaseLeft({ node, table, moment, renewals }, client) {
  if (!node?.view.dials) return null;
  const pace = 1 + node.drift_ppm / 1_000_000;
  const session = table.sessions.find((each) => each.client === client);
  const whole = (session?.ttl_ms ?? moment.options.machine?.ttl_ms ?? 0) / pace;
  const timer = node.view.dials.leases.find((each) => each.client === client);
  // The leader's timer shows a new or renewed lease only from its next tick on.
  const counted = timer ? Math.max(0, timer.until_ms - node.clock_ms) / pace : whole;
  const renewed = (renewals.get(client) ?? -Infinity) + whole - moment.now;
  return { left: Math.max(counted, renewed), whole };
}

/** The operation for whose response a client waits, if it waits. @param {Scene} scene @param {number} client */
export const pendingOf = ({ pending }, client) =>
  /** @type {import("./history.js").Operation | undefined} */ (pending.get(client)?.fact);

/** The token under which a client believes that it holds a lock. @param {Belief | undefined} belief @param {string} name */
export const believedToken = (belief, name) => belief?.holds.find(({ lock }) => lock === name)?.token;

/** Whether a client has asked to release a lock, and waits for the response. @param {Scene} scene @param {number} client @param {string} name */
export const isReleasing = (scene, client, name) => pendingOf(scene, client)?.release?.[0] === name;
