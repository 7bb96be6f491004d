// Writes and reads the frames of docs/reference/relay-protocol.md.

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { fieldsOf, isInteger } from "../unchecked.js";
import { sign } from "./keys.js";
import { ROLES } from "./token-layout.js";

/**
 * Sizes in bytes. `tags` is how many entries a client may offer; 0 if the relay is too old for this client.
 * @typedef {{ payload: number, room: number, signal: number, readerSignal: number, tags: number }} Limits
 */
/** @typedef {{ type: "record" | "snapshot", seq: number, payload: Uint8Array }} EntryFrame */
/** @typedef {{ type: "refused", id: number, code: string, why: string }} Refusal */
/**
 * @typedef {EntryFrame | Refusal
 *   | { type: "hello", challenge: Uint8Array, limits: Limits }
 *   | { type: "outline", bytes: number, reused: string[] }
 *   | { type: "loaded", last: number }
 *   | { type: "ack", id: number, seq: number }
 *   | { type: "signal", from: number, isWriter: boolean, payload: Uint8Array }
 *   | { type: "left", from: number }
 *   | { type: "members", readers: number, writers: number }
 *   | { type: "pong" }} Frame
 */

const PROTOCOL = 1;
const [PART, LAST_PART, JOIN, APPEND, SNAPSHOT, RETIRE, SIGNAL, PING, HAVE] = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const RELAY_TYPE_MIN = 16;
const RELAY_TYPES = /** @type {const} */ ([
  "hello", "record", "snapshot", "loaded", "ack", "signal", "left", "members", "pong", "refused", "outline",
]); // prettier-ignore
const CODES = [
  "unknown", "invalid", "forbidden", "deleted", "replaced", "too-large", "room-full", "relay-full", "too-fast",
  "storage", "conflict", "origin",
]; // prettier-ignore
const REASONS = { deleted: 1, replaced: 2 };
export const PART_BYTES = 32_768;
/** A frame from the relay has at most 256 MiB. */
const PARTS_MAX = 8192;
const CHECK_BYTES = 8;
const TAG_BYTES = 8;
const decoder = new TextDecoder();

/** Writes a big-endian number. @param {number} value */
const uint = (value, length = 1) =>
  Uint8Array.from({ length }, (_, k) => Math.floor(value / 256 ** (length - 1 - k)) % 256);

export const pingFrame = () => uint(PING);
export const signalFrame = (/** @type {Uint8Array} */ payload) => concatBytes(uint(SIGNAL), payload);
export const haveFrame = (/** @type {string[]} */ tags) => concatBytes(uint(HAVE), hexToBytes(tags.join("")));

/** Returns the start of the hash of an entry's frame, in hexadecimal digits. @param {EntryFrame} entry */
export function tagOf({ type, seq, payload }) {
  const header = concatBytes(uint(RELAY_TYPE_MIN + RELAY_TYPES.indexOf(type)), uint(seq, 8));
  return bytesToHex(sha256.create().update(header).update(payload).digest().subarray(0, TAG_BYTES));
}

/** Writes the frames that are valid on one connection only. */
export class Requests {
  /** @param {import("./keys.js").Keys} keys @param {Uint8Array} challenge */
  constructor(keys, challenge) {
    this.keys = keys;
    this.challenge = challenge;
  }

  /** @param {number} lifetime */
  join(lifetime) {
    const { role, ownerKey, writerKey } = this.keys;
    const start = Uint8Array.of(JOIN, ROLES.indexOf(role));
    return role === "read" ? start : this.signed(role, start, ownerKey, writerKey, uint(lifetime, 4));
  }

  /** @param {number} id @param {Uint8Array} payload */
  append(id, payload) {
    const frame = concatBytes(uint(APPEND), uint(id, 4), payload);
    return concatBytes(frame, this.digest(frame).subarray(0, CHECK_BYTES));
  }

  /** @param {number} id @param {number} through @param {Uint8Array} payload */
  snapshot(id, through, payload) {
    return this.signed("edit", uint(SNAPSHOT), uint(id, 4), uint(through, 8), payload);
  }

  /** @param {number} id @param {keyof typeof REASONS} reason @param {number} last */
  retire(id, reason, last) {
    return this.signed("owner", uint(RETIRE), uint(id, 4), uint(REASONS[reason]), uint(last, 8));
  }

  /** @param {"edit" | "owner"} role @param {Uint8Array[]} fields */
  signed(role, ...fields) {
    const frame = concatBytes(...fields);
    return concatBytes(frame, sign(this.keys, role, this.digest(frame)));
  }

  /** @param {Uint8Array} frame */
  digest(frame) {
    return sha256.create().update(utf8ToBytes("synod/frame")).update(this.challenge).update(frame).digest();
  }
}

/** Cuts a frame into WebSocket messages. @param {Uint8Array} frame */
export function* messagesOf(frame) {
  if (frame.length <= PART_BYTES) yield frame;
  else
    for (let at = 0; at < frame.length; at += PART_BYTES)
      yield concatBytes(
        uint(at + PART_BYTES < frame.length ? PART : LAST_PART),
        frame.subarray(at, at + PART_BYTES),
      );
}

/** Joins the messages of one connection into frames. */
export class FrameReader {
  /** @type {Uint8Array[]} */
  parts = [];

  /** Returns null until a frame is complete. Throws if it is invalid. @param {Uint8Array} message */
  read(message) {
    if (message[0] !== PART && message[0] !== LAST_PART) return readFrame(message);
    if (this.parts.push(message.subarray(1)) > PARTS_MAX) throw new RangeError("the frame is too long");
    return message[0] === PART ? null : readFrame(concatBytes(...this.parts.splice(0)));
  }
}

/** @param {Uint8Array} bytes @returns {Frame} */
function readFrame(bytes) {
  let at = 0;
  const take = (length = bytes.length - at) => {
    if (at + length > bytes.length) throw new RangeError("the frame is too short");
    return bytes.subarray(at, (at += length));
  };
  const number = (/** @type {number} */ length) => take(length).reduce((sum, byte) => sum * 256 + byte, 0);
  const type = RELAY_TYPES[number(1) - RELAY_TYPE_MIN];
  switch (type) {
    case "hello": {
      const why = "The relay and this page have different versions. Reload the page.";
      if (number(1) !== PROTOCOL) return { type: "refused", id: 0, code: "version", why };
      const [challenge, , limits] = [take(32), take(4), take()];
      return { type, challenge, limits: readLimits(limits) };
    }
    case "record":
    case "snapshot":
      return { type, seq: number(8), payload: take() };
    case "outline": {
      const [size, count, reused] = [number(8), number(4), /** @type {string[]} */ ([])];
      while (reused.length < count) reused.push(bytesToHex(take(TAG_BYTES)));
      return { type, bytes: size, reused };
    }
    case "loaded":
      return { type, last: number(8) };
    case "ack":
      return { type, id: number(4), seq: number(8) };
    case "signal":
      return { type, from: number(4), isWriter: number(1) > 0, payload: take() };
    case "left":
      return { type, from: number(4) };
    case "members":
      return { type, readers: number(4), writers: number(4) };
    case "pong":
      return { type };
    case "refused":
      return { type, id: number(4), code: CODES[number(1)] ?? CODES[0], why: decoder.decode(take()) };
    default:
      throw new TypeError("unknown frame");
  }
}

/** @param {Uint8Array} json */
function readLimits(json) {
  const { payload, room, signal, readerSignal, tags } = fieldsOf(JSON.parse(decoder.decode(json)));
  if (!isInteger(payload) || !isInteger(room) || !isInteger(signal) || !isInteger(readerSignal))
    throw new TypeError("invalid limits");
  return { payload, room, signal, readerSignal, tags: isInteger(tags) ? tags : 0 };
}
