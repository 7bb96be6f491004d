// Files that are not in the repository, but in the optional folder `shared` beside the checkout.

import { existsSync, readFileSync } from "node:fs";

/** Solutions that people have reported, right and wrong. */
export const CASES = "../shared/reports/turn4/exercises";

/** The options of a test that needs a file or a folder. `options` hold if it is there. */
export const needs = (path, options = {}) => (existsSync(path) ? options : { skip: `${path} is missing` });

export const caseOf = (name) => readFileSync(`${CASES}/${name}.py`, "utf8");
