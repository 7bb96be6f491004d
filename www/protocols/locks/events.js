// What clients know of locks, and what happened to locks, read from the trace. Pure: no document.

import { clientClock } from "../../run/clients.js";
import { Follower } from "../common/follow.js";

/** @typedef {import("../../pkg/types.js").LockTableView} Table */
/** @typedef {import("../../pkg/types.js").LockDials} Dials */
/** @typedef {import("../../types.js").Variants<import("../../pkg/types.js").LockFact>} Facts */
/** A Raft node with a table of locks. @typedef {Omit<import("../../pkg/types.js").RaftView, "machine">} RaftView */
/** @typedef {NodeDetail<RaftView & { machine: Table, dials?: Dials | null }>} LocksNode */

/**
 * Something that happened: a fact of the table of locks, or something that a client asked or heard.
 * @typedef {object} LockPoint
 * @property {number} id its event
 * @property {number} at
 * @property {string} kind "fact", "asked", "heard", "pause" or "resume"
 * @property {number} client
 * @property {string} name the fact's kind, or what was asked
 * @property {unknown} fact what it says; of what a client asks the operation, of what it hears the result
 */

/**
 * What a client believes.
 * @typedef {object} Belief
 * @property {Map<string, number>} holds locks, with the tokens under which they were granted
 * @property {number | null} from when it began to count its lease
 * @property {string} gives the lock that it has asked to give back, while it has no answer
 * @property {boolean} paused
 */

/** What the diagrams are drawn from. @typedef {{ data: DiagramData, events: LockEvents, node: LocksNode, beliefs: Map<number, Belief> }} Of */

/** How far back is looked, in events. */
const LOOK_BACK = 12_000;

/** The fact of the table of locks that an event states. @param {TraceEvent} event */
export function lockFact({ kind, fact }) {
  if (kind !== "milestone" || !fact?.machine) return null;
  const { fact: reported, index } = /** @type {{ fact: Facts, index: number }} */ (fact.machine);
  const [name] = /** @type {(keyof Facts)[]} */ (Object.keys(reported));
  return { name, fact: reported[name], index };
}

/** What of a run concerns locks and clients, kept between two drawings. */
export class LockEvents extends Follower {
  constructor() {
    super(LOOK_BACK);
    /** @type {LockPoint[]} in order */
    this.points = [];
  }

  forget() {
    this.points = [];
  }

  /** @param {TraceEvent} event */
  take(event) {
    const point = pointOf(event);
    if (point) this.points.push(point);
  }

  /**
   * The last fact of a kind before an event.
   * @template {keyof Facts} Name
   * @param {Name} name
   * @param {number} position
   * @param {(fact: Facts[Name]) => boolean} [which]
   */
  last(name, position, which = () => true) {
    const points = /** @type {(LockPoint & { fact: Facts[Name] })[]} */ (this.points);
    return points.findLast(
      (point) => point.id < position && point.kind === "fact" && point.name === name && which(point.fact),
    );
  }
}

/**
 * What each client believes after so many events.
 * @param {LockPoint[]} points
 * @param {number} position
 * @param {boolean} fromAnswer whether it counts from the answer, as one mutant does
 */
export function beliefsOf(points, position, fromAnswer = false) {
  /** @type {Map<number, Belief & { asked: number }>} */
  const all = new Map();
  for (const { id, at, kind, client, fact } of points) {
    if (id >= position) break;
    if (kind === "fact") continue;
    const of = all.get(client) ?? { holds: new Map(), from: null, gives: "", paused: false, asked: at };
    all.set(client, of);
    if (kind === "asked") {
      of.asked = at;
      of.gives = /** @type {OneOf<import("../../pkg/types.js").LockOp>} */ (fact).release?.[0] ?? "";
    } else if (kind === "heard") {
      of.gives = "";
      hear(of, /** @type {Result} */ (fact ?? {}), fromAnswer ? at : of.asked);
    } else of.paused = kind === "pause";
  }
  return all;
}

/** After these refusals a client knows that it holds nothing. */
const HOLDS_NOTHING = ["expired", "no_session", "not_held"];

/** @typedef {OneOf<import("../../pkg/types.js").LockOutput>} Result */

/** @param {Belief} of @param {Result} result what the client receives @param {number} from when it counts its lease */
function hear(of, { granted, renewed, released, refused }, from) {
  const { not_holder, old_token } = /** @type {OneOf<typeof refused>} */ (refused ?? {});
  if (granted) of.holds.set(granted.lock, granted.token);
  if (granted || renewed) of.from = from;
  if (released?.left === 0) of.holds.delete(released.lock);
  if (HOLDS_NOTHING.some((why) => why === refused) || not_holder) of.holds.clear();
  const newest = old_token?.newest ?? 0;
  for (const [lock, token] of of.holds) if (token < newest) of.holds.delete(lock);
}

/** @param {TraceEvent} event @returns {LockPoint | null} */
export function pointOf(event) {
  const { id, at_ms: at, kind, name, data } = event;
  const client = event.client ?? -1;
  const reported = lockFact(event);
  if (reported) return { id, at, kind: "fact", client: -1, name: reported.name, fact: reported.fact };
  if (kind === "request") return { id, at, kind: "asked", client, name, fact: data?.op };
  if (kind === "answer") return { id, at, kind: "heard", client, name, fact: data?.result };
  if (kind !== "action" || !/^(pause|resume)_client$/.test(name)) return null;
  return { id, at, kind: name.replace("_client", ""), client, name, fact: null };
}

/**
 * The node that speaks for the service: its leader, or the one that has applied most.
 * @param {LocksNode[]} nodes
 * @returns {LocksNode | undefined}
 */
export function speaker(nodes) {
  const up = nodes.filter(({ status }) => status === "up").sort((a, b) => b.view.applied - a.view.applied);
  const leaders = up.filter(({ view }) => view.role === "leader").sort((a, b) => b.view.term - a.view.term);
  return leaders[0] ?? up[0];
}

/** @typedef {ReturnType<typeof leaseOf>} Left */

/**
 * What is left of a lease, in milliseconds, as the service counts and as the client does. null where one
 * of them does not count.
 * @param {LocksNode} node the speaker
 * @param {number} client
 * @param {Belief | undefined} belief
 * @param {number} now
 * @param {ProtocolOptions} options
 * @param {ScriptEntry[]} [script] what clocks were set to
 */
export function leaseOf(node, client, belief, now, options, script = []) {
  const session = node.view.machine.sessions.find((each) => each.client === client);
  const ttl = session?.ttl_ms ?? options.machine?.ttl_ms ?? 1000;
  const lease = node.view.dials?.leases.find((each) => each.client === client);
  // Leader and client count by their own clocks; shown is what that comes to in true time.
  const pace = 1 + node.drift_ppm / 1_000_000;
  const ppm = Math.min(options.lease_drift_ppm ?? 0, 999_999);
  const span = (ttl * (1_000_000 - ppm)) / (1_000_000 + ppm);
  const clock = clientClock(script, client, now);
  const counted = (/** @type {number} */ from) => clock.shows - clientClock(script, client, from).shows;
  return {
    ttl,
    truth: lease ? Math.max(0, lease.until_ms - node.clock_ms) / pace : null,
    believed: belief?.from == null ? null : Math.max(0, span - counted(belief.from)) / clock.pace,
  };
}

/**
 * Where a client's belief and the service's table part, in words; "" where they do not.
 * @param {string} lock
 * @param {number} client
 * @param {boolean} holds whether the service has it as a holder under the token it knows
 * @param {Belief | undefined} belief
 * @param {Left} left
 * @param {boolean} careful whether clients check their leases
 */
export function parting(lock, client, holds, belief, left, careful) {
  const believes = belief?.holds.has(lock) ?? false;
  if (holds && !believes) return `client ${client} does not know yet that it holds ${lock}`;
  if (!believes) return "";
  const trusts = belief?.paused || !careful || left.believed === null || left.believed > 0;
  if (holds)
    return trusts
      ? ""
      : `client ${client} no longer trusts its lease; the service still counts it as the holder of ${lock}`;
  if (belief?.gives === lock) return `client ${client} has released ${lock}, and waits for the response`;
  return trusts
    ? `client ${client} still thinks it holds ${lock}`
    : `client ${client} held ${lock} and no longer trusts its lease`;
}
