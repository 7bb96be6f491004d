// Data as a compressed string, for links.

import { fromBase64, streamBytes, toBase64 } from "./bytes.js";
import { decodeText } from "./encoding.js";

/** The maximum unpacked size of a link. A short link can unpack to a very large text. */
const BYTES_MAX = 16 * 2 ** 20;

/** Compresses data to a string that can be part of an address. @param {unknown} data @returns {Promise<string>} */
export async function pack(data) {
  const stream = new Blob([JSON.stringify(data)]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  if (bytes.length > BYTES_MAX) throw tooLong();
  return toBase64Url(bytes);
}

/**
 * @param {string} packed
 * @param {string} field the name of the address field, for the error message
 * @returns {Promise<unknown>}
 */
export async function unpack(packed, field) {
  try {
    const bytes = new Blob([fromBase64Url(packed)]).stream();
    const json = await streamBytes(bytes.pipeThrough(new DecompressionStream("deflate-raw")), BYTES_MAX);
    if (json === null) throw tooLong();
    return JSON.parse(decodeText(json));
  } catch (error) {
    if (error instanceof RangeError) throw error;
    throw new Error(`The link is damaged: what follows “${field}=” cannot be unpacked. It may be cut off.`, {
      cause: error,
    });
  }
}

const tooLong = () => new RangeError(`The link is too long: it holds more than ${BYTES_MAX / 2 ** 20} MiB.`);

/** @param {Uint8Array} bytes */
const toBase64Url = (bytes) => toBase64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");

/** @param {string} text */
const fromBase64Url = (text) => fromBase64(text.replaceAll("-", "+").replaceAll("_", "/"));
