// Reads a file: a text, or a .synod file.

import { isGzip } from "../../../../lib/bytes.js";
import { encodingProblem, lossyText } from "../../../../lib/encoding.js";
import { megabytes } from "../../../../lib/format.js";
import { unpackText } from "./synod-file.js";

const TEXT_BYTES_MAX = 16 * 1024 * 1024;
/** Texts with their whole history may be larger. */
const SYNOD_BYTES_MAX = 64 * 1024 * 1024;

/**
 * The contents of a file, or the reason why it cannot be read.
 * @typedef {{ kind: "text", text: string, lineEnd: string }
 *   | { kind: "synod", file: import("./synod-file.js").TextFile }
 *   | { kind: "refused", why: string }} ReadResult
 */

/** @param {File} file @returns {Promise<ReadResult>} */
export async function readFile(file) {
  const refused = (/** @type {string} */ why) =>
    /** @type {const} */ ({ kind: "refused", why: `${file.name} ${why}` });
  const tooLarge = (/** @type {number} */ limit) =>
    refused(`is too large: ${megabytes(file.size)}. The limit is ${megabytes(limit)}.`);
  try {
    const packed = isGzip(new Uint8Array(await file.slice(0, 2).arrayBuffer()));
    if (packed) {
      if (file.size > SYNOD_BYTES_MAX) return tooLarge(SYNOD_BYTES_MAX);
      try {
        return { kind: "synod", file: await unpackText(new Uint8Array(await file.arrayBuffer())) };
      } catch (error) {
        return refused(`was not opened. ${/** @type {Error} */ (error).message}`);
      }
    }
    // A failed download may have saved a web page under this name.
    if (/\.synod$/i.test(file.name))
      return refused("was not opened. It is damaged, or was not saved by Synod.");
    if (file.size > TEXT_BYTES_MAX) return tooLarge(TEXT_BYTES_MAX);
    const bytes = new Uint8Array(await file.arrayBuffer());
    const problem = encodingProblem(bytes);
    if (problem) return refused(`was not opened. ${problem}`);
    const text = lossyText(bytes);
    if (text === "") return refused("is empty. Nothing was opened.");
    return { kind: "text", ...withLineEnd(text) };
  } catch {
    return refused("could not be read.");
  }
}

export const LINE_ENDS = ["\n", "\r\n", "\r"];
/** The annotation that holds the line end of the imported file. */
export const LINE_END = "line-end";

/** Converts all line ends to "\n". Also returns the line end that the text used most. @param {string} text */
function withLineEnd(text) {
  const found = text.match(/\r\n?|\n/g) ?? [];
  const counts = LINE_ENDS.map((end) => found.filter((each) => each === end).length);
  const lineEnd = LINE_ENDS[counts.indexOf(Math.max(...counts))];
  return { text: text.replace(/\r\n?/g, "\n"), lineEnd };
}
