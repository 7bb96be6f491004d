// What this part's tests of the page share.
import { readFileSync } from "node:fs";
import { textOf } from "../../www/exercises/judge/format.js";

export const source = readFileSync("www/content/exercises/paxos/solution.js", "utf8");
export const solution = textOf(source, "solution");
