// Which tests each suite of `./build.sh test` runs.
import { readFileSync, readdirSync } from "node:fs";

/** The default suite runs the browser tests with this tag (tests/common/long.js). */
const JOURNEY = "@journey";

/**
 * The default suite leaves out these files of tests/js. They test the build's tools, or repeat one check for many programs or
 * moments. Quicker files cover the same routes, commands and formats.
 */
export const SLOW_FILES = `page-build serve-rust docs-scenario
  claims claims-kv claims-locks claims-pbft claims-sequence comparison consensus-truth experiments-causes experiments-hunts
  class-clocks class-locks class-pbft class-text grade-guard
  exercise-class-parts exercise-pictures exercise-rules exercise-target exercise-verdicts lesson
  workspace-grade workspace-replay`
  .split(/\s+/)
  .map((name) => `tests/js/${name}.test.js`);

/**
 * With this flag V8 optimises a wasm function a hundred times later than usual. Most tests end before optimising pays, and it takes
 * a quarter of their processor time.
 */
export const LATE_OPTIMISER = "--wasm-tiering-budget=200000000";

/** The words that choose a suite, and not a kind of test. `long` is both. */
export const SUITES = ["all", "rest"];

/**
 * @typedef {object} Plan
 * @property {string[]} kinds the kinds of tests to run
 * @property {Record<string, string | undefined>} env for the native tests and those in Node
 * @property {string[]} nodeFiles the files of the kind `js`
 * @property {string[]} pageFilter Playwright's arguments that choose among the page's tests
 * @property {boolean} hasOtherBrowsers whether some of those tests need Firefox or WebKit
 * @property {"tested" | "module"} profile how the wasm modules are compiled
 */

/** @param {string} folder */
export const testFilesIn = (folder) =>
  readdirSync(folder)
    .filter((file) => file.endsWith(".test.js"))
    .map((file) => `${folder}/${file}`);

/** Whether the default suite leaves out a file or some of its cases (tests/common/sample.js). @param {string} file */
const isLeftOver = (file) =>
  SLOW_FILES.includes(file) || /import \{[^}]*\bisAll\b/.test(readFileSync(file, "utf8"));

/**
 * Returns what to run for the words that the user has given. No word means the default suite, and `rest` means what `all` adds
 * to it. A kind that is named runs as in `all`.
 * @param {string[]} words
 * @returns {Plan}
 */
export function planFor(words) {
  const named = words.filter((word) => !SUITES.includes(word));
  const withNamed = (/** @type {string[]} */ ...kinds) => [...new Set([...named, ...kinds])];
  /** @type {Plan} */
  const all = {
    kinds: words.includes("all") ? withNamed("native", "js", "page", "wasm", "api") : withNamed(),
    env: { SYNOD_QUICK: undefined },
    nodeFiles: testFilesIn("tests/js"),
    pageFilter: ["--grep-invert", "@long"],
    hasOtherBrowsers: true,
    profile: "tested",
  };
  if (words.includes("long"))
    return {
      ...all,
      kinds: withNamed(...all.kinds, "native", "js", "page", "packages", "library", "postgres", "nginx"),
      // SYNOD_RUNS is meant for the optimised random runs only.
      env: { ...all.env, SYNOD_LONG: "1", SYNOD_RUNS: undefined },
      pageFilter: all.kinds.includes("page") ? [] : ["--grep", `@long|${JOURNEY}`],
      profile: "module",
    };
  if (words.includes("rest") && !words.includes("all"))
    return {
      ...all,
      kinds: withNamed("js", "page", "wasm", "api"),
      nodeFiles: all.nodeFiles.filter(isLeftOver),
      pageFilter: ["--grep-invert", `@long|${JOURNEY}`],
    };
  if (words.length > 0) return all;
  return {
    ...all,
    kinds: ["native", "js", "page"],
    env: { SYNOD_QUICK: "1" },
    nodeFiles: all.nodeFiles.filter((file) => !SLOW_FILES.includes(file)),
    pageFilter: ["--grep", JOURNEY],
    hasOtherBrowsers: false,
  };
}
