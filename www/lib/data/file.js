// Reads a JSON file that an author wrote. An error names the file, the line, the column and the path of the mistake.

import { decodeText, withUnixLines } from "../encoding.js";
import { SyntaxMistake, placesIn } from "./places.js";
import { Mistake, asWritten } from "./shapes.js";

/** @typedef {import("./shapes.js").Path} Path */

/** Such as "steps[2].goal". @param {Path} path */
const pathWords = (path) =>
  path.map((part, k) => (typeof part === "number" ? `[${part}]` : `${k > 0 ? "." : ""}${part}`)).join("");

/** Such as "a.json, line 3, column 7". @param {string} name @param {string} text @param {number} offset */
export function placeWords(name, text, offset) {
  const lines = text.slice(0, offset).split("\n");
  return `${name}, line ${lines.length}, column ${lines[lines.length - 1].length + 1}`;
}

export class DataFile {
  /** @type {ReturnType<typeof placesIn>} */
  #found;

  /** Throws if the content is not JSON. @param {string} name @param {Uint8Array | string} content */
  constructor(name, content) {
    this.name = name;
    this.text = withUnixLines(typeof content === "string" ? content : decodeText(content, { name }));
    try {
      this.#found = placesIn(this.text);
    } catch (error) {
      throw this.explain(error);
    }
    /** @type {any} */
    this.value = JSON.parse(this.text);
  }

  /** Returns the value. Throws if it does not fit, or has a field twice. @param {import("./shapes.js").Shape} shape */
  read(shape = () => {}) {
    try {
      if (this.#found.repeat) throw this.#found.repeat;
      shape(this.value, []);
    } catch (error) {
      throw this.explain(error);
    }
    return this.value;
  }

  /** Adds its place to a mistake. Returns any other error unchanged. @param {unknown} error */
  explain(error) {
    if (error instanceof SyntaxMistake)
      return new Error(`${placeWords(this.name, this.text, error.offset)}: ${error.message}`);
    return error instanceof Mistake ? new Error(`${this.placeOf(error.path)}: ${error.message}`) : error;
  }

  /** Such as "a.json, line 3, column 7, at steps[2].goal". @param {Path} inValue */
  placeOf(inValue) {
    const path = asWritten(this.value, inValue);
    // A value that is missing has the place of the nearest value around it.
    const offsets = path.map((_, k) => this.#found.places.get(JSON.stringify(path.slice(0, k + 1))));
    const place = placeWords(this.name, this.text, offsets.findLast((offset) => offset !== undefined) ?? 0);
    return path.length > 0 ? `${place}, at ${pathWords(path)}` : place;
  }
}
