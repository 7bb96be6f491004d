// Limits that span several handlers of a node: floods, and variables that keep growing. docs/reference/custom-nodes.md lists all limits.

import { formatCount } from "../../lib/format.js";
import { TimeLimit, UNFINISHED } from "./time-limit.js";

/** @typedef {import("./tree.js").Input} Input */
/** @typedef {import("./tree.js").State} State */
/**
 * A node's traffic within one second of its run.
 * @typedef {object} Traffic
 * @property {number} age the inputs since the node started
 * @property {number} inputs
 * @property {number} characters the total length of the received messages and the issued commands
 */

const INPUTS_MAX = 2000;
const CHARACTERS_MAX = 20_000_000;
/** How many values a node's variables may hold. Eight characters of a string count as one value. */
const VALUES_MAX = 4_000_000;
/** A node's variables are measured after this many inputs, and then each time that this number has doubled. */
const MEASURED_AFTER = 128;
/** Nothing else limits the memory of JavaScript. So it is measured earlier, and then after each `MEASURED_AFTER` inputs. */
const JAVASCRIPT_MEASURED_AFTER = 16;
/** A node may save its whole state in each step, so a saved character counts less than a sent one. */
const SAVED_WEIGHT = 0.1;

/** The real time that all handlers may take in one run, and the part of each call that does not count, in milliseconds. */
const WORK_MS = 1000;
const FREE_MS = 0.02;
/** A run is large if its requests have more characters than this. Each further one gives the handlers more time. */
const SMALL_RUN_CHARACTERS = 500;
const MS_PER_CHARACTER = 2;

const secondOf = (/** @type {Input} */ { now }) => Math.floor(now / 1000);

/** A node's traffic, including the input that follows a state. @param {State} last @param {Input} input @returns {Traffic} */
export function trafficAfter(last, input) {
  const { traffic, commands } = last;
  const age = (traffic?.age ?? 0) + 1;
  if (!traffic || secondOf(last.input) !== secondOf(input))
    return { age, inputs: 1, characters: input.text.length };
  // `save` is the last command of a step.
  const at = commands.startsWith("save ") ? 0 : commands.indexOf("\nsave ");
  const issued = at < 0 ? commands.length : at + (commands.length - at) * SAVED_WEIGHT;
  return { age, inputs: traffic.inputs + 1, characters: traffic.characters + issued + input.text.length };
}

/** The error for too much traffic, or null. @param {Traffic} traffic */
export function floodError({ inputs, characters }) {
  if (inputs > INPUTS_MAX)
    return `more than ${formatCount(INPUTS_MAX)} messages and timers came within one second; do the nodes answer each other without end?`;
  if (characters > CHARACTERS_MAX)
    return `it received, sent and saved more than ${formatCount(CHARACTERS_MAX)} characters within one second`;
  return null;
}

/**
 * The error for a node that uses too much memory, or null.
 * @param {import("./program.js").NodeCode} code
 * @param {Traffic} traffic
 * @returns {import("./program.js").CodeError | null}
 */
export function memoryError(code, { age }) {
  const hasDoubled =
    age >= (code.sharesHeap ? JAVASCRIPT_MEASURED_AFTER : MEASURED_AFTER) && (age & (age - 1)) === 0;
  const isDue = hasDoubled || (code.sharesHeap && age % MEASURED_AFTER === 0);
  if (!isDue || !code.holdsMoreThan(VALUES_MAX)) return null;
  const text = `it uses too much memory: its variables hold more than ${formatCount(VALUES_MAX)} values; does a list grow without end?`;
  return { text, line: null };
}

/**
 * Limits the real time that JavaScript handlers take in one run. This also limits memory that no API can measure, as in
 * closures and private fields. A browser kills the whole tab if a worker runs out of memory, but filling that much
 * memory takes longer than this limit.
 */
export class WorkGuard {
  limit = new TimeLimit(WORK_MS);
  /** The characters of the run's requests, and the time that they have earned and the handlers have not used yet. */
  requested = -SMALL_RUN_CHARACTERS;
  spare_ms = 0;

  /**
   * Adds a handler's duration. Returns the error for too much work, or null.
   * @param {Input} input
   * @param {number} took_ms
   * @returns {import("./program.js").CodeError | null}
   */
  error({ kind, text }, took_ms) {
    if (kind === "request" && (this.requested += text.length) > 0)
      this.spare_ms += Math.min(text.length, this.requested) * MS_PER_CHARACTER;
    const spared_ms = Math.min(this.spare_ms, took_ms);
    this.spare_ms -= spared_ms;
    if (!this.limit.spend(took_ms - spared_ms - FREE_MS)) return null;
    const advice = "does a list grow without end?";
    return {
      text: `the handlers computed for too long, ${UNFINISHED}; ${advice}`,
      line: null,
      unfinished: true,
    };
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
