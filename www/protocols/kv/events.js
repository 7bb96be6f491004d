// What happened to keys, read from the trace: the points of a space-time diagram, what led to what,
// and the versions of a key. Pure: no document.

import { shortened } from "../../lib/format.js";
import { conesOf } from "../../run/cones.js";
import { Follower } from "../common/follow.js";

/** A node of the store in full. @typedef {NodeDetail<KvView>} KvNode */
/** What a fact tells of a key. @typedef {import("../../pkg/types.js").StoredItem} Item */
/** @typedef {import("../../pkg/types.js").StoredValue | null} Value null where it is a deletion */

/**
 * Something that happened to a key, at a node or a client.
 * @typedef {object} PointBase
 * @property {number} id its event
 * @property {number} at
 * @property {string} place `n0`, `c3`
 * @property {string} key "" where a client asks for something else
 * @property {number} input the event in which the node or client learnt of it
 * @property {string} text
 */
/** @typedef {import("../common/facts.js").KvFacts} Facts */
/** @typedef {{ [Kind in keyof Facts]: { kind: Kind, fact: Facts[Kind] } }["wrote" | "took" | "answered"]} Reported */
/** @typedef {PointBase & (Reported | { kind: "asked" | "heard", fact: null })} Point */

/**
 * A version of a key, with the versions that its writer had read.
 * @typedef {{ id: string, value: Value, dot: string | null, read: string[] }} Version
 */

/** How a point can stand to another: as in www/run/cones.js. */
const SIDES = ["concurrent", "past", "here", "future"];

/** How far back a diagram looks, in events. */
const LOOK_BACK = 6000;
/** More than so many events at once are not caught up with. */
const AT_ONCE = 3000;

/** What of a run concerns its keys, kept between two drawings. */
export class KeyEvents extends Follower {
  constructor() {
    super(LOOK_BACK, AT_ONCE);
    /** @type {Point[]} in order */
    this.points = [];
    /** The event in which each message that arrived was sent. @type {Map<number, number>} */
    this.causes = new Map();
    /** Where each event happened. @type {Map<number, string>} */
    this.places = new Map();
  }

  isFull() {
    return this.upTo - this.from > 4 * LOOK_BACK;
  }

  forget() {
    this.points = [];
    this.causes.clear();
    this.places.clear();
  }

  /** @param {TraceEvent} event */
  take(event) {
    const { id, kind, cause, node, client } = event;
    const place = node != null ? `n${node}` : client != null ? `c${client}` : "";
    if (place) this.places.set(id, place);
    if (kind === "deliver") this.causes.set(id, cause ?? -1);
    const point = pointOf(event, place);
    if (point) this.points.push(point);
  }

  /** What happened to a key up to an event, or to all. @param {string | null} key null for all @param {number} position */
  of(key, position) {
    return this.points.filter((point) => point.id < position && (key === null || point.key === key));
  }

  /**
   * For each of some points, in order, the one at the other end of the message that was heard there; -1 for none.
   * @param {Point[]} points
   */
  sources(points) {
    /** The points of each place so far. @type {Map<string, number[]>} */
    const met = new Map();
    return points.map(({ place, input }, k) => {
      met.set(place, met.get(place) ?? []);
      met.get(place)?.push(k);
      const sent = this.causes.get(input) ?? -1;
      const sender = this.places.get(sent) ?? place;
      // Where nothing happened to the key as the message was sent, the sender's last point before tells what it knew.
      return sender === place
        ? -1
        : (met.get(sender)?.findLast((other) => points[other].input <= sent) ?? -1);
    });
  }

  /** How each of some points stands to one of them: its cone. @param {Point[]} points in order @param {Point} here */
  cone(points, here) {
    const places = [...new Set(points.map(({ place }) => place))];
    const lines = points.map(({ place }) => places.indexOf(place));
    const cones = conesOf({ first: 0, lines, causes: this.sources(points) }, points.indexOf(here));
    return new Map(points.map((point, k) => [point, SIDES[cones[k]]]));
  }
}

/** @param {TraceEvent} event a request or its response */
export const operationOf = ({ data }) =>
  /** @type {OneOf<import("../../pkg/types.js").KvStoreOp>} */ (data?.op);

/** @param {TraceEvent} event @param {string} place @returns {Point | null} */
function pointOf(event, place) {
  const { id, at_ms: at, kind, cause, text } = event;
  const point = { id, at, place, text, fact: null, input: cause ?? id };
  const { wrote, took, answered } = /** @type {Partial<Facts>} */ (event.fact ?? {});
  if (wrote) return { ...point, kind: "wrote", key: wrote.item.key, fact: wrote };
  if (took) return { ...point, kind: "took", key: took.item.key, fact: took };
  if (answered) return { ...point, kind: "answered", key: answered.key, fact: answered };
  if (kind !== "request" && kind !== "answer") return null;
  const { get, put, delete: deleted } = operationOf(event);
  const key = get ?? put?.[0] ?? deleted?.[0] ?? "";
  return kind === "request" ? { ...point, kind: "asked", key, input: id } : { ...point, kind: "heard", key };
}

/**
 * The versions of a key that are known, in order of time: from what was written, and from what nodes hold; and who
 * holds those that stand.
 * @param {Point[]} points of that key
 * @param {KvNode[]} nodes
 * @param {string} key
 */
export function versionsOf(points, nodes, key) {
  /** @type {Map<string, Version>} */
  const known = new Map();
  for (const { kind, fact } of points)
    if (kind === "wrote") known.set(fact.version.id, { ...fact.version, dot: fact.dot });
  /** @type {Map<string, number[]>} */
  const heads = new Map();
  for (const node of nodes)
    for (const version of versionsAt(node, key)) {
      if (!known.has(version.id)) known.set(version.id, version);
      heads.set(version.id, [...(heads.get(version.id) ?? []), node.id]);
    }
  const versions = [...known.values()].sort((a, b) => originOf(a.id).at_ms - originOf(b.id).at_ms);
  return { versions, heads };
}

/** What a node holds of a key. @param {KvNode} node @param {string} key */
export function keptAt({ view }, key) {
  return view.keys.find((each) => each.key === key);
}

/** The versions of a key that stand at a node. @param {KvNode} node @param {string} key */
export function versionsAt(node, key) {
  return keptAt(node, key)?.versions ?? [];
}

/** Whose write made a version, by way of which node, and when: `c0#1@2/12.345`. @param {string} id */
export function originOf(id) {
  const [client, , node, at_ms] = id.slice(1).split(/[#@/]/).map(Number);
  return { client, node, at_ms };
}

/**
 * Which of some versions nobody who wrote another of them had read: directly or by way of others.
 * @param {Version[]} versions
 */
export function unread(versions) {
  const read = new Set(versions.flatMap((version) => version.read));
  return new Set(versions.filter(({ id }) => !read.has(id)).map(({ id }) => id));
}

/** Compares names as people order them: `item 9` before `item 10`. */
export const byName = new Intl.Collator("en", { numeric: true }).compare;

/** A value as one says it. @param {unknown} value @returns {string} */
export function valueWords(value) {
  if (value === null || value === undefined) return "deleted";
  if (Array.isArray(value)) return value.length ? value.join(", ") : "empty";
  if (typeof value !== "object") return String(value);
  const fields = Object.entries(value).map(([name, inner]) => `${name} ${inner}`);
  return fields.join(", ");
}

/** A value as a sentence names it: in quotes, unless it is a number or a deletion; a long one in part. @param {unknown} value */
export function quoted(value) {
  if (value === null || value === undefined) return "a deletion";
  return typeof value === "number" ? String(value) : `“${shortened(valueWords(value), 40)}”`;
}

/** A vector as one writes it: `0:3 2:1`. @param {Record<string, number>} clock */
export function clockWords(clock) {
  const entries = Object.entries(clock).map(([actor, counter]) => `${shortName(actor)}:${counter}`);
  return entries.join(" ");
}

/** The name of an actor or a dot, short: a node after the loss of its disk gets a prime. @param {string} name */
export function shortName(name) {
  return name.replace(/@[^:]*/, "′");
}

/** An actor in words. A node gets a new replica ID when it loses its count of writes. @param {string} actor `0`, `1@700.000`, `c3` */
export function actorWords(actor) {
  if (actor.startsWith("c")) return `client ${actor.slice(1)}`;
  const [node, since] = actor.split("@");
  return since ? `node ${node} (new ID since ${Math.round(Number(since))} ms)` : `node ${node}`;
}

/** A dot in words: `write 3 of node 0`. @param {string} dot */
export function dotWords(dot, name = actorWords) {
  const [actor, counter] = dot.split(":");
  return `write ${counter} of ${name(actor)}`;
}

/** A vector in words: `node 0: 3, node 2: 1`. @param {Record<string, number>} clock */
export const vectorWords = (clock) =>
  Object.entries(clock)
    .map(([actor, counter]) => `${actorWords(actor)}: ${counter}`)
    .join(", ") || "empty";

/** How two vectors are related. @param {Record<string, number>} a @param {Record<string, number>} b */
export function compare(a, b) {
  const less = Object.keys(b).some((actor) => (a[actor] ?? 0) < b[actor]);
  const more = Object.keys(a).some((actor) => a[actor] > (b[actor] ?? 0));
  if (less && more) return "concurrent";
  return less ? "before" : more ? "after" : "equal";
}
