// Encrypts and signs what goes through the relay. docs/reference/encryption.md describes the format.

import { decode, encode } from "@msgpack/msgpack";
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { SIGNATURE_BYTES, isSigned, sign } from "./keys.js";

/** @typedef {import("./keys.js").Keys} Keys */
/** Records and snapshots are signed. Signals are not. @typedef {"record" | "snapshot" | "signal"} Kind */

const FORMAT = 1;
const NONCE_BYTES = 24;
const CHECKED_MAX = 10_000;

/** Signatures that were valid. Each connection loads the whole log, and a check takes milliseconds. @type {Set<string>} */
const checked = new Set();

/** A writer has signed the payload, but its format is unknown. */
export class NewerFormatError extends Error {
  message = "A newer version of Synod has written this. Reload the page.";
}

/** Binds a payload to its room and its kind. @param {Keys} keys @param {Kind} kind */
const contextOf = ({ room }, kind) => utf8ToBytes(`synod/payload/${kind}/${room}`);

/** @param {Keys} keys @param {Kind} kind @param {unknown} value anything that MessagePack can encode */
export function seal(keys, kind, value) {
  const [context, nonce] = [contextOf(keys, kind), randomBytes(NONCE_BYTES)];
  const plain = encode(value, { ignoreUndefined: true });
  const encrypted = xchacha20poly1305(keys.content, nonce, context).encrypt(plain);
  const body = concatBytes(Uint8Array.of(FORMAT), nonce, encrypted);
  if (kind === "signal") return body;
  return concatBytes(body, sign(keys, "edit", concatBytes(context, sha256(body))));
}

/**
 * Returns the value in a payload. Throws if the payload is damaged, forged, or made for another room or kind.
 * @param {Keys} keys @param {Kind} kind @param {Uint8Array} payload
 */
export function unseal(keys, kind, payload) {
  const context = contextOf(keys, kind);
  const body = kind === "signal" ? payload : payload.subarray(0, -SIGNATURE_BYTES);
  if (kind !== "signal") {
    checkSignature(payload.subarray(body.length), concatBytes(context, sha256(body)), keys.writerKey);
    if (body[0] > FORMAT) throw new NewerFormatError();
  }
  if (body[0] !== FORMAT) throw new Error("unknown format");
  const nonce = body.subarray(1, 1 + NONCE_BYTES);
  return decode(xchacha20poly1305(keys.content, nonce, context).decrypt(body.subarray(1 + NONCE_BYTES)));
}

/** Throws if a signature is invalid. @param {Uint8Array} signature @param {Uint8Array} message @param {Uint8Array} publicKey */
function checkSignature(signature, message, publicKey) {
  const id = bytesToHex(sha256(concatBytes(publicKey, sha256(message), signature)));
  if (checked.has(id)) return;
  if (!isSigned(signature, message, publicKey)) throw new Error("invalid signature");
  if (checked.size >= CHECKED_MAX) checked.clear();
  checked.add(id);
}
