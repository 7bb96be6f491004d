// Reads the files that students hand in, whatever editor has saved them.
import { readFileSync, statSync } from "node:fs";
import { extname } from "node:path";

/** @type {Record<string, Language>} */
const LANGUAGES = { ".py": "python", ".js": "javascript" };

/** @param {string} path @returns {Language | undefined} */
export const languageOf = (path) => LANGUAGES[extname(path).toLowerCase()];

/** @param {string} text */
export const withUnixLines = (text) => text.replace(/^\uFEFF/, "").replaceAll(/\r\n?/g, "\n");

/** Returns a file's text, or throws a sentence. @param {string} path */
export function readText(path) {
  try {
    return withUnixLines(decode(readFileSync(path)));
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    throw new Error(
      code === "ENOENT" ? `There is no file “${path}”.` : `“${path}” cannot be read as a file.`,
    );
  }
}

/** Like `readText`, but refuses a large file, and a pipe, which could block. @param {string} path @param {number} megabytes */
export function readLimited(path, megabytes) {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats && !stats.isFile()) throw new Error("This is not a regular file.");
  if (stats && stats.size > megabytes * 1e6) throw new Error(`The file is larger than ${megabytes} MB.`);
  return readText(path);
}

/** Decodes UTF-16, UTF-8, or else Latin-1. Without a byte order mark, code and JSON begin with an ASCII character. @param {Buffer} bytes */
function decode(bytes) {
  const [first, second] = bytes;
  if (bytes.length % 2 === 0) {
    if ((first === 0xff && second === 0xfe) || second === 0) return bytes.toString("utf16le");
    if ((first === 0xfe && second === 0xff) || first === 0) return bytes.swap16().toString("utf16le");
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return bytes.toString("latin1");
  }
}
