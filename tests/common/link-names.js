// The names that released links carry.

import { readFileSync } from "node:fs";

export const names = JSON.parse(readFileSync("tests/data/released/d60f3611/link-names.json", "utf8"));
