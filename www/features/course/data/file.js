// Reads a JSON file that a teacher wrote. An error names the file, the line, the column and the path of the mistake.

import { SyntaxMistake, placesIn } from "./places.js";
import { Mistake } from "./shapes.js";

/** @typedef {import("./shapes.js").Path} Path */

/** Decodes UTF-8 or UTF-16, with or without a byte order mark, or else Windows-1252. @param {Uint8Array} bytes */
function decode(bytes) {
  const [first, second] = bytes;
  // JSON begins with an ASCII character, so one of its two bytes in UTF-16 is zero.
  if ((first === 0xff && second === 0xfe) || second === 0) return new TextDecoder("utf-16le").decode(bytes);
  if ((first === 0xfe && second === 0xff) || first === 0) return new TextDecoder("utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** Such as "steps[2].goal". @param {Path} path */
const pathWords = (path) =>
  path.map((part, k) => (typeof part === "number" ? `[${part}]` : `${k > 0 ? "." : ""}${part}`)).join("");

export class DataFile {
  /** Throws if the content is not JSON. @param {string} name @param {Uint8Array | string} content */
  constructor(name, content) {
    this.name = name;
    const text = typeof content === "string" ? content : decode(content);
    this.text = text.replace(/^\ufeff/, "").replaceAll(/\r\n?/g, "\n");
    try {
      this.places = placesIn(this.text);
    } catch (error) {
      throw error instanceof SyntaxMistake ? this.errorAt(error.offset, [], error.message) : error;
    }
    /** @type {any} */
    this.value = JSON.parse(this.text);
  }

  /** Returns the value, or throws if it does not fit. @param {import("./shapes.js").Shape} shape */
  read(shape) {
    try {
      shape(this.value, []);
    } catch (error) {
      throw this.explain(error);
    }
    return this.value;
  }

  /** Adds its place to a `Mistake`. Returns any other error unchanged. @param {unknown} error */
  explain(error) {
    if (!(error instanceof Mistake)) return error;
    const { path, message } = error;
    // A value that is missing has the place of the nearest value around it.
    const offsets = path.map((_, k) => this.places.get(JSON.stringify(path.slice(0, k + 1))));
    return this.errorAt(offsets.findLast((offset) => offset !== undefined) ?? 0, path, message);
  }

  /** @param {number} offset @param {Path} path @param {string} words */
  errorAt(offset, path, words) {
    const lines = this.text.slice(0, offset).split("\n");
    const place = `${this.name}, line ${lines.length}, column ${lines[lines.length - 1].length + 1}`;
    return new Error(`${place}${path.length > 0 ? `, at ${pathWords(path)}` : ""}: ${words}`);
  }
}

/** Fetches a file of the course. @param {string} path below learn/, without ".json" */
export async function fetchData(path) {
  const response = await fetch(new URL(`learn/${path}.json`, document.baseURI)).catch(() => null);
  if (!response?.ok) throw new Error(`The course's file “${path}” cannot be fetched.`);
  return new DataFile(`${path}.json`, new Uint8Array(await response.arrayBuffer()));
}
