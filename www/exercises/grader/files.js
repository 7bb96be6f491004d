// Reads the files that students hand in, whatever editor has saved them.
import { readFileSync } from "node:fs";
import { extname } from "node:path";
import { decodeText, withUnixLines } from "../../lib/encoding.js";

/** @import { Language } from "../engine.js" */

/** @type {Record<string, Language>} */
const LANGUAGES = { ".py": "python", ".js": "javascript" };

/** @param {string} path @returns {Language | undefined} */
export const languageOf = (path) => LANGUAGES[extname(path).toLowerCase()];

/** Returns a file's text, or throws a sentence. @param {string} path */
export const readText = (path) => withUnixLines(decodeText(readBytes(path)));

/** Throws a sentence if the file cannot be read. @param {string} path */
export function readBytes(path) {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    throw new Error(
      code === "ENOENT" ? `There is no file “${path}”.` : `“${path}” cannot be read as a file.`,
    );
  }
}
