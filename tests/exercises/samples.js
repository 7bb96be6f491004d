// Sample solutions, right and wrong. Those with code of the exercise sheet are outside data, as the sheet is.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { OUTSIDE } from "../../tools/public-data.js";

const outside = existsSync(OUTSIDE) ? readdirSync(OUTSIDE, { recursive: true }).sort() : [];

/** The path of a file, which may be missing. */
export function pathOf(name) {
  const [own, other] = [
    `tests/data/judged-solutions/${name}`,
    outside.find((path) => basename(path) === name),
  ];
  return other && !existsSync(own) ? join(OUTSIDE, other) : own;
}

/** The options of a test that needs an outside file. `options` hold if it is there. */
export const needs = (name, options = {}) =>
  existsSync(pathOf(name)) ? options : { skip: `SYNOD_DATA has no ${name}` };

export const caseOf = (name) => readFileSync(pathOf(`${name}.py`), "utf8");
