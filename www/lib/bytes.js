// Bytes as Base64, as arguments, and as streams.

/** How many bytes are converted in one call. */
const CHUNK_BYTES = 0x8000;

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  let letters = "";
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    letters += String.fromCharCode(...bytes.subarray(at, at + CHUNK_BYTES));
  return btoa(letters);
}

/** @param {string} base64 */
export const fromBase64 = (base64) => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));

/** @param {unknown} value */
export const typeOf = (value) => Object.prototype.toString.call(value).slice("[object ".length, -1);

/**
 * Returns the bytes of a buffer, a view or a list of bytes, and otherwise null.
 * @param {any} value a buffer may come from another frame, where `instanceof` fails
 * @returns {Uint8Array | null}
 */
export function bytesOf(value) {
  if (value instanceof Uint8Array) return value;
  const type = typeOf(value);
  if (type.endsWith("ArrayBuffer")) return new Uint8Array(value);
  if (type === "DataView") return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  if (!Array.isArray(value) && !ArrayBuffer.isView(value)) return null;
  const list = /** @type {number[]} */ (value);
  const bytes = Uint8Array.from(list);
  return bytes.every((byte, k) => byte === list[k] || byte - 256 === list[k]) ? bytes : null;
}

/** Whether the bytes start like a gzip file. @param {Uint8Array} bytes */
export const isGzip = (bytes) => bytes[0] === 0x1f && bytes[1] === 0x8b;

/**
 * Reads a stream to its end. Returns null as soon as it exceeds the limit, because a small compressed file can unpack to
 * gigabytes.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 * @param {number} bytesMax
 */
export async function streamBytes(stream, bytesMax) {
  const reader = stream.getReader();
  const chunks = [];
  for (let size = 0; size <= bytesMax;) {
    const { value, done } = await reader.read();
    if (done) return new Uint8Array(await new Blob(chunks).arrayBuffer());
    chunks.push(value);
    size += value.length;
  }
  reader.cancel().catch(() => {});
  return null;
}
