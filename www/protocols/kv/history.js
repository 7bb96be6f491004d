// The reader of a run for the store's pictures, headlines and tables: its writes, reads and requests, by key.

import { firstWhere } from "../../lib/search.js";
import { parseDot } from "./clocks.js";
import { operationOf, originOf } from "./events.js";

/** @import { RequestId } from "../../types" */
/** @typedef {import("./clocks.js").Vector} Vector */
/** @typedef {import("./events.js").Item} Item */
/** @typedef {import("./events.js").Facts} Facts */
/** @typedef {import("./events.js").Value} Value */

/**
 * @typedef {object} Write
 * @property {number} event
 * @property {number} at in virtual milliseconds
 * @property {string} id
 * @property {string} key
 * @property {RequestId} request
 * @property {number} node its coordinator
 * @property {boolean} isCovered whether the context in its response covers it
 * @property {number} number counts the writes to its key from 1
 * @property {number} place where the pictures put it among its siblings, from 0. It takes over that of a version that it replaces
 * @property {Value} value
 * @property {string[]} read the versions that its client had read
 * @property {string[]} replaces those of them that it replaces
 * @property {Vector} context the vector that its client had read
 * @property {{ actor: string, counter: number }} dot
 * @property {Vector} vector the context with the dot
 * @property {boolean} needsDots whether this or an earlier write to the key skipped a write of its own actor
 * @property {Item | null} before what its node had last stored for the key
 */

/**
 * A request that its coordinator has answered, or has given up.
 * @typedef {object} Call
 * @property {number} event
 * @property {number} coordinator
 * @property {RequestId} request
 * @property {number} began the event of the client's request
 * @property {"read" | "write"} kind
 * @property {boolean} failed
 * @property {number[]} responders the nodes that had responded by then
 * @property {Write} [write]
 */

/**
 * An event that concerns a key, at a node or a client.
 * @typedef {object} PointBase
 * @property {number} event
 * @property {number} at in virtual milliseconds
 * @property {string} place such as "n0" or "c3"
 * @property {string} key "" for a request that changes the ring
 * @property {number} input the event that the node or client was handling
 * @property {string} text the event's sentence
 */
/** @typedef {{ [Kind in keyof Facts]: { kind: Kind, fact: Facts[Kind] } }["wrote" | "took" | "answered"]} Reported */
/** @typedef {PointBase & (Reported | { kind: "asked" | "heard", fact: null })} Point */

/**
 * The notes that src/protocol/kv attaches to events.
 * @typedef {object} Notes
 * @property {{ replaces: string[], removed: string[], is_covered: boolean }} wrote `removed`: the versions that its node has dropped
 * @property {{ added: string[], removed: string[] }} took
 * @property {{ was_read: boolean }} overtaken whether the winner's client knew of the dropped write
 * @property {{ responders: number[] }} acknowledged
 * @property {{ responders: number[] }} answered
 * @property {{ responders: number[] }} quorum_missed
 * @property {{ write: string, is_overtaken: boolean }} missed a confirmed write that a read has not found
 */

/** @typedef {{ event: number, at: number, node: number, item: Item, way: string, from: number }} Change a node stores other versions */
/** @typedef {{ event: number, at: number, node: number, write: Write }} Drop a node drops a write because of its timestamp */
/** @typedef {{ writes: Write[], standing: Write[], calls: Call[], changes: Change[], drops: Drop[] }} KeyRecord `standing`: the latest writes that no other has replaced */
/** @typedef {{ event: number, request: TraceEvent, write?: Write, end?: TraceEvent }} Request */

/** With timestamps, writes that no other has replaced pile up. */
const STANDING_MAX = 12;

/** The number of entries before a position. @param {{ event: number }[]} list @param {number} position */
const countBefore = (list, position) => firstWhere(list.length, (k) => list[k].event >= position);

/** The last entries before a position, oldest first. @template {{ event: number }} T @param {T[]} list @param {number} position @param {number} max */
export function latest(list, position, max) {
  const end = countBefore(list, position);
  return list.slice(Math.max(0, end - max), end);
}

/** @param {ReturnType<typeof operationOf> | undefined} op */
export const keyOf = (op) => op?.get ?? op?.put?.[0] ?? op?.delete?.[0];

/** @param {TraceEvent} event */
export const notesOf = ({ notes }) => /** @type {Partial<Notes>} */ (notes ?? {});

/** @param {TraceEvent} event */
export const placeOf = ({ node, client }) => (node != null ? `n${node}` : client != null ? `c${client}` : "");

/** @param {TraceEvent} event @returns {Point | null} */
function pointOf(event) {
  const { id, at_ms: at, kind, cause, text } = event;
  const point = { event: id, at, place: placeOf(event), text, fact: null, input: cause ?? id };
  const { wrote, took, answered } = /** @type {Partial<Facts>} */ (event.fact ?? {});
  if (wrote) return { ...point, kind: "wrote", key: wrote.item.key, fact: wrote };
  if (took) return { ...point, kind: "took", key: took.item.key, fact: took };
  if (answered) return { ...point, kind: "answered", key: answered.key, fact: answered };
  if (kind !== "request" && kind !== "answer") return null;
  const key = keyOf(operationOf(event)) ?? "";
  return kind === "request" ? { ...point, kind: "asked", key, input: id } : { ...point, kind: "heard", key };
}

export class History {
  /** @type {Point[]} */
  points = [];
  /** The notes on stale reads, by their events. @type {Map<number, Notes["missed"]>} */
  misses = new Map();
  /** @type {Map<string, KeyRecord>} */
  keys = new Map();
  /** By id, and by request: "c0#1". @type {Map<string, Write>} */
  writes = new Map();
  /** By client. @type {Map<number, Request[]>} */
  requests = new Map();
  /** The keys that the script or the user has asked for. @type {{ event: number, key: string, client?: number }[]} */
  scripted = [];
  /** A timestamp can drop a write before the write is reported. @type {TraceEvent[]} */
  overtaken = [];

  /** @param {string} key */
  recordOf(key) {
    const record = this.keys.get(key) ?? { writes: [], standing: [], calls: [], changes: [], drops: [] };
    this.keys.set(key, record);
    return record;
  }

  /** @param {TraceEvent} event */
  take(event) {
    const { wrote, took, overtaken, acknowledged, answered, quorum_missed } = /** @type {Partial<Facts>} */ (
      event.fact ?? {}
    );
    const ended = acknowledged ?? answered ?? quorum_missed;
    const [point, { missed }] = [pointOf(event), notesOf(event)];
    if (point) this.points.push(point);
    if (missed) this.misses.set(event.id, missed);
    if (event.kind !== "milestone") this.takeRequest(event);
    else if (overtaken) this.overtaken.push(event);
    else if (wrote) this.takeWrite(event, wrote);
    else if (took) this.takeChange(event, took);
    else if (ended) this.takeCall(event, ended);
  }

  /** @param {TraceEvent} event */
  takeRequest(event) {
    const { id, kind, name, data } = event;
    if (kind === "action" && name === "request") {
      const { op, client } = /** @type {{ op?: ReturnType<typeof operationOf>, client?: number }} */ (
        data?.request ?? {}
      );
      const key = keyOf(op);
      if (key) this.scripted.push({ event: id, key, client });
    }
    if (event.client == null) return;
    const requests = this.requests.get(event.client) ?? [];
    this.requests.set(event.client, requests);
    const last = requests.at(-1);
    if (kind === "request") requests.push({ event: id, request: event });
    else if (last && (kind === "answer" || kind === "refused")) last.end = event;
  }

  /** @param {TraceEvent} event @param {Facts["wrote"]} fact */
  takeWrite(event, { version: { id, value, read }, item, ...fact }) {
    const { writes, changes } = this.recordOf(item.key);
    const [dot, context] = [parseDot(fact.dot), fact.context?.clock ?? {}];
    const previous = writes.findLast((each) => each.dot.actor === dot.actor)?.dot.counter ?? 0;
    const skips = previous > (context[dot.actor] ?? 0) && previous < dot.counter;
    const { client, serial, node } = originOf(id);
    const replaces = notesOf(event).wrote?.replaces ?? [];
    const record = this.recordOf(item.key);
    record.standing = record.standing.filter((each) => !replaces.includes(each.id));
    let place = 0;
    while (record.standing.some((each) => each.place === place)) place++;
    /** @type {Write} */
    const write = {
      ...{ node, request: { client, serial }, isCovered: notesOf(event).wrote?.is_covered ?? false },
      ...{ event: event.id, at: event.at_ms, id, key: item.key, number: writes.length + 1 },
      ...{ value, read, context, dot, replaces, place },
      vector: item.versions.find((each) => each.id === id)?.clock ?? { ...context, [dot.actor]: dot.counter },
      needsDots: skips || Boolean(writes.at(-1)?.needsDots),
      before: changes.findLast(({ node }) => node === event.node)?.item ?? null,
    };
    writes.push(write);
    record.standing = [...record.standing.slice(-STANDING_MAX), write];
    this.writes.set(id, write).set(id.split("@")[0], write);
    const request = this.requests.get(client)?.at(-1);
    if (request && !request.end && keyOf(operationOf(request.request)) === item.key) request.write ??= write;
    this.takeChange(event, { item, way: "write", from: Number(event.node) });
  }

  /** @param {TraceEvent} event @param {{ item: Item, way: string, from: number }} change */
  takeChange({ id: event, at_ms: at, node }, { item, way, from }) {
    this.recordOf(item.key).changes.push({ event, at, node: Number(node), item, way, from });
    for (const drop of this.overtaken.splice(0)) {
      const { key, lost } = /** @type {Facts["overtaken"]} */ (drop.fact.overtaken);
      const write = this.writes.get(lost);
      if (write && !notesOf(drop).overtaken?.was_read)
        this.recordOf(key).drops.push({ event: drop.id, at: drop.at_ms, node: Number(drop.node), write });
    }
  }

  /** @param {TraceEvent} end @param {Facts["acknowledged" | "answered" | "quorum_missed"]} fact */
  takeCall(end, fact) {
    const request = this.requests.get(fact.request.client)?.at(-1);
    const failed = "have" in fact;
    const own = this.writes.get(
      "write" in fact ? fact.write : `c${fact.request.client}#${fact.request.serial}`,
    );
    const { acknowledged, answered, quorum_missed } = notesOf(end);
    /** @type {Call} */
    const call = {
      ...{ event: end.id, coordinator: Number(end.node), failed, write: own, kind: own ? "write" : "read" },
      request: fact.request,
      began: Math.min(request?.event ?? end.id, own?.event ?? end.id),
      responders: (acknowledged ?? answered ?? quorum_missed)?.responders ?? [],
    };
    this.recordOf(fact.key).calls.push(call);
  }
}

const HISTORY = {
  readsAhead: true,
  start: () => new History(),
  take: (/** @type {History} */ history, /** @type {TraceEvent} */ event) => history.take(event),
};

/** Returns the run's history. It may reach beyond the moment, so read it with `latest`. @param {Moment} moment @returns {History} */
export const historyOf = (moment) => moment.fold(HISTORY);

/** The tables show at most this many of the latest points. */
const POINTS_MAX = 2000;

/** Returns the latest points, of one key or of all. @param {Moment} moment @param {string} [key] */
export const pointsOf = (moment, key) =>
  latest(historyOf(moment).points, moment.position, POINTS_MAX).filter(
    (point) => key === undefined || point.key === key,
  );
