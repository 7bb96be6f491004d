// The end of the summary of `./build.sh test`: what was not run, why, and which command runs it.
//
// A runner reports the tests that it has skipped. It knows nothing of those that were never compiled or loaded, so they are
// counted in the source. A file of JavaScript makes its tests when it is loaded, so there the files are counted.
import { existsSync, readFileSync } from "node:fs";
import { skipReasons } from "./test-output.js";
import { filesIn, planFor } from "./test-plan.js";

/** @typedef {import("./test-plan.js").Plan} Plan */
/** @typedef {{ count: number, what: string, command: string }} Omission */

const [ALL, LONG] = ["./build.sh test all", "./build.sh test long"];
const OTHER_RUST = "other tests in Rust";

/** The reason of a test with the tag `@long`, and of one with `LONG` from tests/common/sample.js. */
export const LONG_REASON = "a long test";

/** The usual reasons of skipped tests. Any other names something that this machine lacks. */
const REASONS = [
  { pattern: /^slow$/, what: OTHER_RUST, command: ALL },
  { pattern: /long test|test long/, what: "long tests", command: LONG },
  {
    pattern: /needs the public/,
    what: "tests with public data",
    command: `node tools/public-data.js && ${ALL}`,
  },
  { pattern: /^SYNOD_DATA/, what: "tests with other outside data", command: `SYNOD_DATA=FOLDER ${LONG}` },
];

/** @param {string[]} folders */
const rustTestsIn = (folders) =>
  folders
    .flatMap((folder) => filesIn(folder, ".rs"))
    .flatMap((file) => readFileSync(file, "utf8").match(/^ *#\[(tokio::)?test\b/gm) ?? []).length;

/**
 * What a suite of all parts leaves out without asking a runner.
 * @param {Plan} plan
 * @returns {Omission[]}
 */
function neverLoaded(plan) {
  const { kinds, isDefault } = plan;
  const [usual, all, long] = [[], ["all"], ["long"]].map(planFor);
  const otherPrograms = all.rustPrograms.filter((name) => !usual.rustPrograms.includes(name));
  const otherFiles = (/** @type {"nodeFiles" | "pageFiles"} */ field) =>
    all[field].filter((file) => !usual[field].includes(file) && !plan[field].includes(file)).length;
  const otherKinds = (/** @type {string[]} */ offered, /** @type {string} */ command) => {
    const missing = offered.filter((kind) => !kinds.includes(kind) && !usual.kinds.includes(kind));
    return {
      count: missing.length,
      what: `${missing.length === 1 ? "kind" : "kinds"} of tests: ${missing.join(", ")}`,
      command,
    };
  };
  const otherRust = ["src", "crates", ...otherPrograms.map((name) => `tests/${name}`)];
  return [
    { count: isDefault ? rustTestsIn(otherRust) : 0, what: OTHER_RUST, command: ALL },
    { count: otherFiles("nodeFiles"), what: "files of other tests in Node", command: ALL },
    { count: otherFiles("pageFiles"), what: "files of other tests of the page", command: ALL },
    otherKinds(all.kinds, ALL),
    otherKinds(long.kinds, LONG),
  ];
}

/**
 * Returns one entry for each reason. If the user has named parts or kinds, the others do not count as left out.
 * @param {Plan} plan
 * @param {string} output of all runners
 * @returns {Omission[]}
 */
export function leftOut(plan, output) {
  const skipped = skipReasons(output).map((reason) => {
    const { what = `skipped: ${reason}`, command = `${ALL}, on a machine that has it` } =
      REASONS.find(({ pattern }) => pattern.test(reason)) ?? {};
    return { count: 1, what, command };
  });
  /** @type {Map<string, Omission>} */
  const sums = new Map();
  for (const { count, what, command } of [...(plan.isWhole ? neverLoaded(plan) : []), ...skipped])
    if (count > 0) sums.set(what, { count: count + (sums.get(what)?.count ?? 0), what, command });
  return [...sums.values()].sort((a, b) => a.command.localeCompare(b.command) || b.count - a.count);
}
