// Checks the arguments of the text's wasm classes. Their generated bindings check nothing: they read a string as zeros, and an
// `ArrayBuffer` as no bytes. The Rust methods cannot tell afterwards.

import { bytesOf, typeOf } from "./bytes.js";

/** `read` returns null for a wrong value. @typedef {{ wants: string, read: (value: any) => unknown }} Kind */

const encoder = new TextEncoder();

/** @type {Kind} */
const BYTES = { wants: "bytes, such as a Uint8Array", read: bytesOf };
/** @type {Kind} */
const TEXT = {
  wants: "a string",
  read: (it) => (typeof it === "string" || it instanceof String ? it : null),
};
/** @type {Kind} */
const UTF8 = {
  wants: "a string or UTF-8",
  read: (it) => (typeof it === "string" ? encoder.encode(it) : bytesOf(it)),
};
/** The bindings would read anything else as 0, or wrap it around. @type {Kind} */
const COUNT = { wants: "an index or a length", read: (it) => (Number(it) < 2 ** 32 ? Number(it) : null) };
/** @type {Kind} */
const CODE = { wants: "a code point", read: (it) => (Number.isInteger(it) ? it : null) };
/** @type {Kind} */
const ANCHORS = {
  wants: "a list of anchors",
  read: (it) => (Array.isArray(it) && it.every(bytesOf) ? it.map(bytesOf) : null),
};
/** @type {Kind} */
const INDEXES = { wants: "a list of indexes", read: (it) => (it?.every?.(Number.isInteger) ? it : null) };

/** The kinds of each method's arguments. Null leaves an argument as it is. */
const OF_REPLICA = {
  insert: [COUNT, TEXT],
  delete: [COUNT, COUNT],
  replace: [COUNT, COUNT, TEXT],
  settleRange: [COUNT, COUNT, TEXT],
  replaceWithScalar: [COUNT, COUNT, CODE],
  replaceWithUtf8: [COUNT, COUNT, UTF8],
  replaceByLines: [COUNT, COUNT, UTF8],
  anchor: [COUNT],
  apply: [BYTES],
  applyQuietly: [BYTES],
  changesSince: [BYTES],
  behind: [BYTES],
  ahead: [BYTES],
  at: [BYTES],
  lastEdits: [BYTES],
  resolve: [BYTES],
  followCursor: [BYTES],
  inside: [BYTES],
  follow: [ANCHORS],
  revert: [BYTES, BYTES],
  revertDeletions: [BYTES],
  revertSparing: [BYTES, BYTES, INDEXES],
  readJournal: [TEXT, null, BYTES],
};

/**
 * Adds argument checks to the classes in place. A subclass would not do: `decode` returns an instance of the base class.
 * @param {Function} Replica
 * @param {Function} Sync
 */
export function guardText(Replica, Sync) {
  guard(Replica, { decode: [BYTES] });
  guard(Replica.prototype, OF_REPLICA);
  guard(Sync.prototype, { share: [BYTES] });
}

/**
 * @param {any} owner
 * @param {Record<string, (Kind | null)[]>} methods
 */
function guard(owner, methods) {
  for (const [name, kinds] of Object.entries(methods)) {
    const unchecked = owner[name];
    owner[name] = function (/** @type {unknown[]} */ ...given) {
      for (let k = 0; k < kinds.length; k++) {
        const value = kinds[k]?.read(given[k]);
        if (value === null)
          throw new TypeError(
            `${name}: argument ${k + 1} must be ${kinds[k]?.wants}, not ${typeOf(given[k])}`,
          );
        given[k] = value ?? given[k];
      }
      return unchecked.apply(this, given);
    };
  }
}
