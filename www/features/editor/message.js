// The messages that tabs exchange about a text. A message is a plain object. Invalid messages and those
// of another protocol version are filtered out before use.

import { cleanPerson, isReplicaName } from "./people.js";
import { fieldsOf } from "../../lib/unchecked.js";

/** The version of the messages. The page reports tabs with another version, and ignores their messages. */
const PROTOCOL = 1;
const MARK = "synod-text";
const NAME_MAX = 200;
const CURSORS_MAX = 100;

/**
 * A person's ID, name and colour. Earlier releases have no ID. A person uses a new replica after each page load.
 * @typedef {{ id?: string, name: string, tone: number }} Person
 */

/**
 * A person's cursors, each as a pair of the replica's anchors.
 * @typedef {{ anchor: Uint8Array, head: Uint8Array }[]} Cursors
 */

/**
 * - `hello`: announces the sender's version, and asks the other tabs for their presence and for missing operations
 * - `here`: a heartbeat with the sender's version
 * - `ping`: asks the tab `to` for a heartbeat
 * - `changes`: the sender's latest edits
 * - `missing`: the operations that `to` lacks, up to `version`; other tabs may apply them too
 * - `cursors`: the sender's cursor positions
 * - `bye`: the sender is leaving
 * @typedef {object} Message
 * @property {"hello" | "here" | "ping" | "changes" | "missing" | "cursors" | "bye"} kind
 * @property {string} from the replica that sends it
 * @property {string} [to]
 * @property {Uint8Array} [version]
 * @property {Uint8Array} [changes]
 * @property {Person} [person]
 * @property {Cursors} [cursors]
 * @property {number} [reverted] how many operations the sender had made when it last restored a
 *   version
 * @property {number} [digest] of the sender's annotations
 * @property {import("./annotations.js").Entry[]} [entries] annotations that others may lack
 */

/** @type {Record<Message["kind"], (keyof Message)[]>} the required fields of each kind */
const REQUIRED_FIELDS = {
  hello: ["version", "person", "cursors"],
  here: ["version", "person", "cursors"],
  ping: ["to"],
  changes: ["changes"],
  missing: ["to", "changes", "version"],
  cursors: ["cursors"],
  bye: [],
};

/** @param {Message} message */
export const packMessage = (message) => ({ mark: MARK, protocol: PROTOCOL, ...message });

/**
 * Validates data from the channel.
 * @param {unknown} received
 * @returns {Message | "foreign" | "garbage"} `foreign`: from another version of Synod
 */
export function readMessage(received) {
  const data = fieldsOf(received);
  if (data.mark !== MARK) return "garbage";
  if (data.protocol !== PROTOCOL) return Number.isInteger(data.protocol) ? "foreign" : "garbage";
  const needs =
    typeof data.kind === "string" && Object.hasOwn(REQUIRED_FIELDS, data.kind)
      ? REQUIRED_FIELDS[/** @type {Message["kind"]} */ (data.kind)]
      : null;
  // Optional fields must be valid too, if they are present.
  const isValid = Object.entries(CHECKS).every(
    ([part, check]) => data[part] === undefined || check(data[part]),
  );
  if (!isValid || !isReplicaName(data.from) || !needs?.every((part) => data[part] !== undefined))
    return "garbage";
  const message = /** @type {Message} */ (data);
  return message.person ? { ...message, person: cleanPerson(message.person) } : message;
}

/** @type {Partial<Record<keyof Message, (value: unknown) => boolean>>} */
const CHECKS = {
  to: isReplicaName,
  version: isBytes,
  changes: isBytes,
  reverted: Number.isSafeInteger,
  digest: Number.isSafeInteger,
  entries: Array.isArray,
  person: (value) => {
    const { name, tone } = fieldsOf(value);
    return typeof name === "string" && name.length <= NAME_MAX && Number.isSafeInteger(tone);
  },
  cursors: (value) =>
    Array.isArray(value) &&
    value.length <= CURSORS_MAX &&
    value.every((cursor) => isBytes(cursor?.anchor) && isBytes(cursor?.head)),
};

/** @param {unknown} value */
function isBytes(value) {
  return value instanceof Uint8Array;
}
