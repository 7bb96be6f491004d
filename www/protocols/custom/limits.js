// Limits that span several handlers of a node: floods, and variables that keep growing. docs/reference/custom-nodes.md lists all limits.

import { TimeLimit } from "./time-limit.js";

/** @typedef {import("./tree.js").Input} Input */
/** @typedef {import("./tree.js").State} State */
/**
 * A node's traffic within one second of its run.
 * @typedef {object} Traffic
 * @property {number} inputs
 * @property {number} characters the total length of the received messages and the issued commands
 */

const INPUTS_MAX = 2000;
const CHARACTERS_MAX = 20_000_000;
/** How many values a node's variables may hold. Eight characters of a string count as one value. */
const VALUES_MAX = 1_000_000;
/** The shortest pause between two measurements of memory, in real milliseconds. */
const PAUSE_MS = 50;

/**
 * The real time that all handlers may take in one run, and the part of each call that does not count, in milliseconds.
 */
const WORK_MS = 1000;
const FREE_MS = 0.02;

const formatCount = (/** @type {number} */ count) => count.toLocaleString("en");
const secondOf = (/** @type {Input} */ { now }) => Math.floor(now / 1000);

/** A node's traffic, including the input that follows a state. @param {State} last @param {Input} input @returns {Traffic} */
export function trafficAfter(last, input) {
  const { traffic } = last;
  if (!traffic || secondOf(last.input) !== secondOf(input))
    return { inputs: 1, characters: input.text.length };
  return {
    inputs: traffic.inputs + 1,
    characters: traffic.characters + last.commands.length + input.text.length,
  };
}

/** The error for too much traffic, or null. @param {Traffic} traffic */
export function floodError({ inputs, characters }) {
  if (inputs > INPUTS_MAX)
    return `more than ${formatCount(INPUTS_MAX)} messages and timers came within one second; do the nodes answer each other without end?`;
  if (characters > CHARACTERS_MAX)
    return `it received, sent and saved more than ${formatCount(CHARACTERS_MAX)} characters within one second`;
  return null;
}

/** Measures the variables of nodes at intervals of real time, because filling memory takes real time. */
export class MemoryGuard {
  next_ms = 0;

  /** The error for a node that uses too much memory, or null. @param {import("./program.js").NodeCode} code */
  error(code) {
    const start = Date.now();
    if (start < this.next_ms) return null;
    const isTooLarge = code.holdsMoreThan(VALUES_MAX);
    const end = Date.now();
    if (!isTooLarge) {
      this.next_ms = end + Math.max(PAUSE_MS, 4 * (end - start));
      return null;
    }
    return `it uses too much memory: its variables hold more than ${formatCount(VALUES_MAX)} values; does a list grow without end?`;
  }
}

/**
 * Limits the real time that JavaScript handlers take in one run. This also limits memory that no API can measure, as in
 * closures and private fields. A browser kills the whole tab if a worker runs out of memory, but filling that much
 * memory takes longer than this limit.
 */
export class WorkGuard {
  limit = new TimeLimit(WORK_MS);

  /** Adds a handler's duration. Returns the error for too much work, or null. @param {number} took_ms */
  error(took_ms) {
    if (!this.limit.spend(took_ms - FREE_MS)) return null;
    return "the handlers computed for more than one second in this run, and were stopped; does a list grow without end?";
  }
}

/** Whether more than `limit` values can be reached from a JavaScript object. @param {object} root @param {number} limit */
export function holdsMoreThan(root, limit) {
  const found = new Set([root]);
  let count = 0;
  for (const object of found) {
    const isBinary = ArrayBuffer.isView(object) || object instanceof ArrayBuffer;
    const items = isBinary ? [] : itemsOf(object);
    count += isBinary ? object.byteLength / 8 : items.length;
    if (count > limit) return true;
    for (const item of items)
      if (typeof item === "string") count += item.length >> 3;
      else if (typeof item === "object" && item !== null) found.add(item);
  }
  return count > limit;
}

/**
 * Lists an object's values. It calls no getter, so that measuring cannot change a run.
 * @param {object} object
 * @returns {unknown[]}
 */
function itemsOf(object) {
  if (Array.isArray(object)) return object;
  if (object instanceof Map || object instanceof Set) return [...object.values()];
  return Object.keys(object).map((name) => Object.getOwnPropertyDescriptor(object, name)?.value);
}
