// The keys of a room, and the tokens that carry them in links. docs/reference/encryption.md describes both.

import { equalBytes } from "@noble/ciphers/utils.js";
import { ed25519 } from "@noble/curves/ed25519.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { base64urlnopad } from "@scure/base";
import {
  CHECK_BYTES,
  FORMAT,
  KEY_BYTES,
  PUBLIC_KEYS,
  ROLES,
  SECRET_BYTES,
  announcedRole,
  markOf,
  tokenLength,
} from "./token-layout.js";

/** @typedef {"read" | "edit" | "owner"} Role */
/**
 * @typedef {object} Keys
 * @property {Role} role
 * @property {string} room the room's name on the relay
 * @property {Partial<Record<Role, Uint8Array>>} secrets of this role and the roles below it
 * @property {Uint8Array} content the key that encrypts
 * @property {Uint8Array} ownerKey public
 * @property {Uint8Array} writerKey public
 */

export const SIGNATURE_BYTES = 64;
const DAMAGED = "This link is incomplete or mistyped. Copy the whole link again.";
const CUT =
  "This link is incomplete: it was cut off before its end. Copy the whole link, with all its lines.";

/** @param {Uint8Array} secret @param {string} purpose */
const derive = (secret, purpose, length = KEY_BYTES) =>
  hkdf(sha256, secret, undefined, utf8ToBytes(`synod/${purpose}`), length);
const publicKeyOf = (/** @type {Uint8Array} */ secret) => ed25519.getPublicKey(derive(secret, "sign"));
const checkOf = (/** @type {Uint8Array} */ body) => sha256(body).subarray(0, CHECK_BYTES);

/** Makes the owner's keys of a new room. */
export const newKeys = () => expand("owner", randomBytes(SECRET_BYTES), new Uint8Array());

/**
 * Derives all keys from a role's secret.
 * @param {Role} role @param {Uint8Array} secret @param {Uint8Array} publicKeys those of the roles above it
 * @returns {Keys}
 */
function expand(role, secret, publicKeys) {
  if (role === "read")
    return {
      role,
      room: bytesToHex(sha256(concatBytes(utf8ToBytes("synod/room"), publicKeys))),
      secrets: { read: secret },
      content: derive(secret, "content"),
      ownerKey: publicKeys.slice(0, KEY_BYTES),
      writerKey: publicKeys.slice(KEY_BYTES),
    };
  const below = role === "owner" ? "edit" : "read";
  const keys = expand(
    below,
    derive(secret, below, SECRET_BYTES),
    concatBytes(publicKeys, publicKeyOf(secret)),
  );
  return { ...keys, role, secrets: { ...keys.secrets, [role]: secret } };
}

/** @param {Keys} keys @param {Role} role */
function secretOf({ secrets }, role) {
  const secret = secrets[role];
  if (!secret)
    throw new Error(role === "owner" ? "Only the owner can do this." : "This link is only for reading.");
  return secret;
}

/** Returns the token of a link. Throws if the keys have fewer rights than `role`. @param {Keys} keys */
export function tokenOf(keys, role = keys.role) {
  const publicKeys = [keys.ownerKey, keys.writerKey].slice(0, PUBLIC_KEYS[role]);
  const body = concatBytes(Uint8Array.of(markOf(role)), secretOf(keys, role), ...publicKeys);
  return base64urlnopad.encode(concatBytes(body, checkOf(body)));
}

/** Returns the keys in a token. Throws an error for the user if it is invalid. @param {string} token */
export function readToken(token) {
  const bytes = bytesOf(token);
  const body = bytes.subarray(0, -CHECK_BYTES);
  if (!hasChecksum(bytes)) throw new Error(isCut(token) ? CUT : DAMAGED);
  const [format, role] = [body[0] >> 4, ROLES[body[0] & 0xf]];
  if (format > FORMAT) throw new Error("A newer version of Synod has made this link. Reload the page.");
  if (format < FORMAT || body.length !== 1 + SECRET_BYTES + PUBLIC_KEYS[role] * KEY_BYTES)
    throw new Error(DAMAGED);
  return expand(role, body.slice(1, 1 + SECRET_BYTES), body.slice(1 + SECRET_BYTES));
}

/** What can stand between the parts of a token that a mail has wrapped and quoted. In JSON, a line break is `\n`. */
const GAP = String.raw`(?:\\[nrt]|[^\w-])`;
const GAP_MAX = 200;
/** A shorter part tells little of the secret, and may be an ordinary word elsewhere. */
const PART_MIN = 8;

/** Each token in a text, or its parts if it is spread over lines. The longest come first. @param {string} text */
export function tokenPartsIn(text) {
  const gaps = new RegExp(GAP, "g");
  const parts = tokensIn(text.replaceAll(gaps, ""))
    .flatMap((token) => text.match(new RegExp([...token].join(`${GAP}{0,${GAP_MAX}}`), "g")) ?? [])
    .flatMap((found) => found.split(gaps));
  return parts.filter(({ length }) => length >= PART_MIN).sort((a, b) => b.length - a.length);
}

/** The whole tokens in any text. Their checksums tell them from the letters around them. @param {string} text */
function tokensIn(text) {
  const starts = [...text.matchAll(new RegExp(`(?=E[\\w-]{${tokenLength("owner") - 1}})`, "g"))];
  const candidates = starts.flatMap(({ index }) => {
    const role = announcedRole(text.slice(index, index + 2));
    return role ? [text.slice(index, index + tokenLength(role))] : [];
  });
  return [...new Set(candidates)].filter((token) => hasChecksum(bytesOf(token)));
}

/** @param {Uint8Array} bytes of a token */
const hasChecksum = (bytes) =>
  equalBytes(checkOf(bytes.subarray(0, -CHECK_BYTES)), bytes.subarray(-CHECK_BYTES));

/** @param {string} token */
function isCut(token) {
  const role = announcedRole(token);
  return role ? token.length < tokenLength(role) : token.length < 2;
}

/** Returns no bytes if the value is not base64url. @param {unknown} value */
function bytesOf(value) {
  try {
    return base64urlnopad.decode(String(value));
  } catch {
    return new Uint8Array();
  }
}

/** @param {Keys} keys @param {"edit" | "owner"} role @param {Uint8Array} message */
export const sign = (keys, role, message) => ed25519.sign(message, derive(secretOf(keys, role), "sign"));

/** @param {Uint8Array} signature @param {Uint8Array} message @param {Uint8Array} publicKey */
export const isSigned = (signature, message, publicKey) =>
  signature.length === SIGNATURE_BYTES && ed25519.verify(signature, message, publicKey, { zip215: false });

/** @param {Keys} old @param {string} room */
const succession = (old, room) => utf8ToBytes(`synod/successor/${old.room}/${room}`);

/** Returns the owner's proof that `room` continues an old room. @param {Keys} old @param {string} room */
export const signSuccessor = (old, room) => base64urlnopad.encode(sign(old, "owner", succession(old, room)));

/** Checks a proof from `signSuccessor`. @param {Keys} old of any role @param {string} room @param {unknown} proof */
export const isSuccessor = (old, room, proof) =>
  isSigned(bytesOf(proof), succession(old, room), old.ownerKey);
