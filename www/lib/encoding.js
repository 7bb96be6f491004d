// Turns the bytes of a file into text. A file is in UTF-8, unless a byte order mark says UTF-16.

import { legacyHookDecode } from "@exodus/bytes/encoding-browser.js";

/** Gives U+FFFD for each bad byte. Use it only to tell what a file is. @param {Uint8Array} bytes */
export const lossyText = (bytes) => legacyHookDecode(bytes);

/**
 * Says where a bad byte spoils the text. Returns undefined if none does.
 *
 * A valid file may have a U+FFFD of its own. To hide it, we lower the bytes 0xBD and 0xFD by one, which changes some letters,
 * but makes no bad byte good and no good byte bad. Each U+FFFD that is left then gets the number of its line, so `usedPart`
 * is free to drop and to move text.
 * @param {Uint8Array} bytes
 * @param {(text: string) => string} [usedPart] removes what the reader skips, such as comments
 */
export function encodingProblem(bytes, usedPart = (text) => text) {
  const text = lossyText(bytes);
  if (text.includes("\0")) return "This is not a text file in UTF-8. If it holds text, save it as UTF-8.";
  if (!text.includes("\ufffd")) return undefined;
  const numbered = withUnixLines(
    lossyText(bytes.map((byte) => ([0xbd, 0xfd].includes(byte) ? byte - 1 : byte))),
  )
    .split("\n")
    .map((line, k) => line.replaceAll(/\ufffd+/g, `\ufffd${k + 1}\ufffd`));
  const line = /\ufffd(\d+)\ufffd/.exec(usedPart(numbered.join("\n")))?.[1];
  return (
    line &&
    `The file has a byte in line ${line} that is not UTF-8. Open it in an editor, and save it as UTF-8.`
  );
}

/**
 * Throws a sentence if a bad byte spoils the text.
 * @param {Uint8Array} bytes
 * @param {{ name?: string, usedPart?: (text: string) => string }} [options] the sentence begins with the file's `name`
 */
export function decodeText(bytes, { name, usedPart } = {}) {
  const problem = encodingProblem(bytes, usedPart);
  if (problem) throw new Error(name ? `${name}: ${problem}` : problem);
  return lossyText(bytes);
}

/** Like `file.text()`, which hides bad bytes. @param {Blob | Response} file */
export const fileText = async (file) => decodeText(new Uint8Array(await file.arrayBuffer()));

/** Removes a byte order mark, and ends each line with "\n". @param {string} text */
export const withUnixLines = (text) => text.replace(/^\ufeff/, "").replaceAll(/\r\n?/g, "\n");
