// The writes, reads and requests of a run, by key. The pictures read them at every frame, so each event is folded once.

import { firstWhere } from "../../lib/search.js";
import { parseDot } from "./clocks.js";
import { operationOf } from "./events.js";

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
 * @property {number} number counts the writes to its key from 1
 * @property {Value} value
 * @property {string[]} read the versions that its client had read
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
 * @property {TraceEvent} end the coordinator's fact
 * @property {number} began the event of the client's request
 * @property {"read" | "write"} kind
 * @property {boolean} failed
 * @property {number} responses
 * @property {Write} [write]
 * @property {Item | null} [found]
 */

/** @typedef {{ event: number, at: number, node: number, item: Item, way: string, from: number }} Change a node stores other versions */
/** @typedef {{ event: number, at: number, node: number, write: Write }} Drop a node drops a write because of its timestamp */
/** @typedef {{ writes: Write[], calls: Call[], changes: Change[], drops: Drop[] }} KeyRecord */
/** @typedef {{ event: number, request: TraceEvent, write?: Write, call?: Call, end?: TraceEvent }} Request */

/** The number of entries before a position. @param {{ event: number }[]} list @param {number} position */
const countBefore = (list, position) => firstWhere(list.length, (k) => list[k].event >= position);

/** The last entries before a position, oldest first. @template {{ event: number }} T @param {T[]} list @param {number} position @param {number} max */
export function latest(list, position, max) {
  const end = countBefore(list, position);
  return list.slice(Math.max(0, end - max), end);
}

/** @param {ReturnType<typeof operationOf> | undefined} op */
export const keyOf = (op) => op?.get ?? op?.put?.[0] ?? op?.delete?.[0];

export class History {
  /** How many facts were read. */
  count = 0;
  /** @type {Map<string, KeyRecord>} */
  keys = new Map();
  /** By id, and by request: "c0#1". @type {Map<string, Write>} */
  writes = new Map();
  /** By client. @type {Map<number, Request[]>} */
  requests = new Map();
  /** The keys that the script or the user has asked for. @type {{ event: number, key: string }[]} */
  scripted = [];
  /** A timestamp can drop a write before the write is reported. @type {TraceEvent[]} */
  overtaken = [];

  /** @param {string} key */
  recordOf(key) {
    const record = this.keys.get(key) ?? { writes: [], calls: [], changes: [], drops: [] };
    this.keys.set(key, record);
    return record;
  }

  /** Whether a version is a write, or has replaced it, directly or through others. @param {string} id @param {Write} write */
  descends(id, write) {
    const ids = new Set([id]);
    for (const each of ids) {
      const later = this.writes.get(each);
      if (later === write) return true;
      if (later && later.event > write.event) for (const parent of later.read) ids.add(parent);
    }
    return false;
  }

  /** @param {TraceEvent} event */
  take(event) {
    const { wrote, took, overtaken, acknowledged, answered, quorum_missed } = /** @type {Partial<Facts>} */ (
      event.fact ?? {}
    );
    const ended = acknowledged ?? answered ?? quorum_missed;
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
      const key = keyOf(/** @type {{ op?: ReturnType<typeof operationOf> }} */ (data?.request)?.op);
      if (key) this.scripted.push({ event: id, key });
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
    /** @type {Write} */
    const write = {
      ...{ event: event.id, at: event.at_ms, id, key: item.key, number: writes.length + 1 },
      ...{ value, read, context, dot },
      vector: item.versions.find((each) => each.id === id)?.clock ?? { ...context, [dot.actor]: dot.counter },
      needsDots: skips || Boolean(writes.at(-1)?.needsDots),
      before: changes.findLast(({ node }) => node === event.node)?.item ?? null,
    };
    writes.push(write);
    this.writes.set(id, write).set(id.split("@")[0], write);
    const request = this.requests.get(Number.parseInt(id.slice(1), 10))?.at(-1);
    if (request && !request.end && keyOf(operationOf(request.request)) === item.key) request.write ??= write;
    this.takeChange(event, { item, way: "write", from: Number(event.node) });
  }

  /** @param {TraceEvent} event @param {{ item: Item, way: string, from: number }} change */
  takeChange({ id: event, at_ms: at, node }, { item, way, from }) {
    this.recordOf(item.key).changes.push({ event, at, node: Number(node), item, way, from });
    for (const drop of this.overtaken.splice(0)) {
      const { key, lost, winner } = /** @type {Facts["overtaken"]} */ (drop.fact.overtaken);
      const write = this.writes.get(lost);
      if (write && !this.descends(winner, write))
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
    /** @type {Call} */
    const call = {
      ...{ event: end.id, end, failed, write: own, kind: own ? "write" : "read" },
      began: Math.min(request?.event ?? end.id, own?.event ?? end.id),
      responses: failed ? fact.have : fact.copies,
      found: "item" in fact ? fact.item : null,
    };
    this.recordOf(fact.key).calls.push(call);
    if (request && !request.end && !failed) request.call = call;
  }
}

/** By the first event of a run. @type {WeakMap<TraceEvent, History>} */
const histories = new WeakMap();

/** Returns the run's history. It may reach beyond the moment, so read it with `latest`. @param {Moment} moment */
export function historyOf({ facts }) {
  const events = facts();
  const history = histories.get(events[0]) ?? new History();
  if (events.length > 0) histories.set(events[0], history);
  while (history.count < events.length) history.take(events[history.count++]);
  return history;
}
