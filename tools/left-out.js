// The end of the summary of `./build.sh test`: what was not run, why, and which command runs it.
//
// A runner reports the tests that it has skipped. It knows nothing of those that were never compiled or loaded, so their files
// are counted.
import { skipReasons } from "./test-output.js";
import { planFor } from "./test-plan.js";

/** @typedef {import("./test-plan.js").Plan} Plan */
/** @typedef {{ count: number, what: string, command: string }} Omission */

const [ALL, LONG] = ["./build.sh test all", "./build.sh test long"];

/** The reason of a test with the tag `@long`, and of one with `LONG` from tests/common/sample.js. */
export const LONG_REASON = "a long test";

/** The usual reasons of skipped tests. Any other names something that this machine lacks. */
const REASONS = [
  { pattern: /^slow$/, what: "slow tests in Rust", command: ALL },
  { pattern: /long test|test long/, what: "long tests", command: LONG },
  {
    pattern: /needs the public/,
    what: "tests with public data",
    command: `node tools/public-data.js && ${ALL}`,
  },
  { pattern: /^SYNOD_DATA/, what: "tests with other outside data", command: `SYNOD_DATA=FOLDER ${LONG}` },
];

/**
 * What a suite of all parts leaves out without asking a runner.
 * @param {Plan} plan
 * @returns {Omission[]}
 */
function neverLoaded(plan) {
  const [usual, all, long] = [[], ["all"], ["long"]].map(planFor);
  const others = (/** @type {"rustPrograms" | "nodeFiles" | "pageFiles"} */ field) =>
    all[field].filter((file) => !usual[field].includes(file) && !plan[field].includes(file)).length;
  const otherKinds = (/** @type {string[]} */ offered, /** @type {string} */ command) => {
    const missing = offered.filter((kind) => !plan.kinds.includes(kind) && !usual.kinds.includes(kind));
    return {
      count: missing.length,
      what: `${missing.length === 1 ? "kind" : "kinds"} of tests: ${missing.join(", ")}`,
      command,
    };
  };
  return [
    { count: others("rustPrograms"), what: "other test programs in Rust, and the unit tests", command: ALL },
    { count: others("nodeFiles"), what: "files of other tests in Node", command: ALL },
    { count: others("pageFiles"), what: "files of other tests of the page", command: ALL },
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
