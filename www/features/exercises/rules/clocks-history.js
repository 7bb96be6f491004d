// Follows the reads and writes of a VectorClockStore without clocks: which ones each node knows, and what they replace.

import { entryOf, isEqual } from "./monitor.js";

/** @typedef {import("./steps.js").Step} Step */
/** @typedef {import("./steps.js").Json} Json */
/** @typedef {import("./clocks-class.js").View} View */
/**
 * A write or a read of one key. A read that resolves a conflict may store its answer as a version.
 * @typedef {object} Access
 * @property {boolean} isWrite
 * @property {number} node
 * @property {number} place the state after its step
 * @property {Json} value null for a read that resolves nothing
 * @property {string[]} words those of the value
 * @property {Json} clock that of its version, if the store shows one
 * @property {Set<Access>} mustReplace for a write, all that its client has read
 * @property {Set<Access>} mayReplace also the earlier accesses of its node, their past, and itself. A counter for each
 *   node cannot separate those, but a dot can, so both designs pass.
 */
/** The accesses that have reached a node, by key. @typedef {Map<string, Set<Access>>} Knowledge */

/** The words and numbers in a value, without the names of its fields. @param {Json} value @returns {string[]} */
export function wordsOf(value) {
  if (value === null || typeof value === "boolean") return [];
  return typeof value === "object"
    ? Object.values(value).flatMap(wordsOf)
    : (String(value).match(/\w+/g) ?? []);
}

/** @param {(Access | undefined)[]} accesses */
const pastOf = (accesses) => new Set(accesses.flatMap((it) => [...(it?.mayReplace ?? [])]));

/** A client's latest read of a key, and all that its node knew then. @typedef {{ read: Access, seen: Set<Access> }} Context */

export class History {
  /** @type {Map<number, Knowledge>} */
  known = new Map();
  /** @type {Map<string, Context>} by node, key and client's name */
  contexts = new Map();
  /** @type {Map<string, { known: Knowledge, context?: Context }>} by a message's sender, type and serial number */
  sent = new Map();
  /** @type {Set<string>} by node and client: a node executes a repeated request once */
  done = new Set();

  /** @param {number} node */
  knownAt(node) {
    return entryOf(this.known, node, () => new Map());
  }

  /** @param {number} node @param {string} key */
  accessesAt(node, key) {
    return entryOf(this.knownAt(node), key, () => new Set());
  }

  /** @param {Step} step @param {Record<string, View>} [views] the node's keys after the step */
  take(step, views = {}) {
    const { node, op, client } = step;
    if (step.kind === "message") this.receive(step);
    if (step.kind === "request" && !this.done.has(`${node} ${client}`)) {
      this.done.add(`${node} ${client}`);
      if (op.put) this.write(step, views[op.put[0]]);
      if (op.get) this.read(step, views[op.get]);
    }
    for (const { message } of step.sent) {
      const known = new Map([...this.knownAt(node)].map(([key, accesses]) => [key, new Set(accesses)]));
      const context = this.contexts.get(`${node} ${message.key} ${message.by}`);
      this.sent.set(`${node} ${message.type} ${message.serial}`, { known, context });
    }
  }

  /** @param {Step} step */
  receive({ node, from, message }) {
    const { known = [], context } = this.sent.get(`${from} ${message.type} ${message.serial}`) ?? {};
    if (context) this.contexts.set(`${node} ${message.key} ${message.by}`, context);
    else for (const [key, accesses] of known) for (const one of accesses) this.accessesAt(node, key).add(one);
  }

  /** @param {Step} step @param {View | undefined} view */
  write(step, view) {
    const [key, value] = step.op.put;
    const context = this.contexts.get(`${step.node} ${key} ${step.op.by}`);
    const own = [...this.accessesAt(step.node, key)].filter((it) => it.node === step.node);
    const past = pastOf([...own, context?.read]);
    this.add(step, key, view, {
      isWrite: true,
      value,
      mustReplace: context?.seen ?? new Set(),
      mayReplace: past,
    });
  }

  /** @param {Step} step @param {View | undefined} view */
  read(step, view) {
    const { get: key, by } = step.op;
    const known = [...this.accessesAt(step.node, key)];
    const current = known.filter((one) => one.value !== null && !known.some((it) => it.mustReplace.has(one)));
    const value = current.length > 1 ? (step.replies[0]?.result ?? null) : null;
    const fields = { isWrite: false, value, mustReplace: new Set(), mayReplace: pastOf(known) };
    const read = this.add(step, key, view, fields);
    if (by) this.contexts.set(`${step.node} ${key} ${by}`, { read, seen: new Set([...known, read]) });
  }

  /**
   * @param {Step} step @param {string} key @param {View | undefined} view
   * @param {Pick<Access, "isWrite" | "value" | "mustReplace" | "mayReplace">} fields
   */
  add({ node, place }, key, view, fields) {
    const version = view?.versions.findLast((it) => isEqual(it.value, fields.value));
    const access = { ...fields, node, place, words: wordsOf(fields.value), clock: version?.clock ?? null };
    access.mayReplace.add(access);
    this.accessesAt(node, key).add(access);
    return access;
  }
}
