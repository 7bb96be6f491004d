// Reads the start of a file, which tells its kind.

import { visit } from "jsonc-parser";
import { isGzip } from "../../lib/bytes.js";
import { lossyText } from "../../lib/encoding.js";

/** A log can begin with much other output. */
const START_BYTES = 2 ** 21;
/** JSON Lines: a whole object on the first line, and more after it. */
const RECORDS = /^\s*\{.*\}[ \t\r]*\n\s*\S/;

/**
 * @param {File} file
 * @returns {Promise<import("../../lib/files").Sample>}
 */
export async function sampleOf(file) {
  const bytes = new Uint8Array(
    await (file.size > START_BYTES ? file.slice(0, START_BYTES) : file).arrayBuffer(),
  );
  const start = lossyText(isGzip(bytes) ? await unpackedStart(file) : bytes);
  return {
    ending: /\.(\w+)$/.exec(file.name)?.[1].toLowerCase() ?? "",
    start,
    keys: keysOf(start),
    isText: !isGzip(bytes) && !start.includes("\0"),
  };
}

/** Of a damaged file, it returns what comes before the damage. @param {File} file */
async function unpackedStart(file) {
  const reader = file.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  const chunks = [];
  for (let size = 0; size < START_BYTES; size += chunks[chunks.length - 1].length) {
    const { value } = await reader.read().catch(() => ({ value: undefined }));
    if (!value) break;
    chunks.push(value);
  }
  reader.cancel().catch(() => {});
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/** This parser goes on after a mistake. So a damaged lesson is still a lesson, whose reader names the line. @param {string} text */
function keysOf(text) {
  /** @type {Set<string>} */
  const keys = new Set();
  if (!/^\s*\{/.test(text) || RECORDS.test(text)) return keys;
  let depth = 0;
  try {
    visit(text, {
      onObjectBegin: () => void depth++,
      onObjectEnd: () => void depth--,
      onObjectProperty: (key) => void (depth === 1 && keys.add(key)),
    });
  } catch {
    // Very deep nesting overflows the stack.
  }
  return keys;
}
