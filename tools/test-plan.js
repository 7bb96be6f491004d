// Which tests each suite of `./build.sh test` runs. Each part has a folder in `tests`. The default suite runs the core's parts
// (tools/ci-tests.js), without what is below a folder `slow` and without the Rust tests that are marked `#[ignore]`.
import { existsSync, readdirSync } from "node:fs";
import { filesBelow } from "../www/system/files.js";
import { CORE_PARTS, suiteOf } from "./ci-tests.js";
import { HANG_MS } from "./time-limit.js";

/**
 * What belongs to a part beside its folder.
 * @typedef {object} Part
 * @property {string[]} [modules] those of the library whose unit tests it runs
 * @property {string[]} [crates] the folders in `crates` whose tests it runs
 * @property {boolean} [hasProgram] whether its tests in Node or in a browser start the program `synod`
 */

/** @type {Record<string, Part>} */
export const PARTS = {
  paxos: { modules: ["protocol::paxos"] },
  raft: { modules: ["protocol::raft", "protocol::machine"] },
  pbft: { modules: ["protocol::pbft"] },
  kv: { modules: ["protocol::kv"] },
  locks: { modules: ["protocol::locks", "protocol::machine"] },
  editor: { modules: ["text"], hasProgram: true },
  sequence: { modules: ["protocol::sequence"] },
  commit: { modules: ["protocol::commit", "protocol::crdt"] },
  simulator: { modules: ["base", "sim", "scenario"], crates: ["types", "oracles"] },
  playground: {},
  course: { hasProgram: true },
  exercises: {},
  runtime: { modules: ["protocol::custom"] },
  workbench: {},
  grader: {},
  hunt: { modules: ["hunt"], crates: ["oracles"] },
  positions: { modules: ["position"], hasProgram: true },
  checker: { crates: ["check"], hasProgram: true },
  harness: { crates: ["harness", "supervisor"], hasProgram: true },
  relay: { crates: ["relay"], hasProgram: true },
  cli: { hasProgram: true },
  work: { hasProgram: true },
  site: { hasProgram: true },
  released: { hasProgram: true },
  tools: {},
  project: { hasProgram: true },
};

/** The crates with native tests: all but the wasm modules and the build's own tool. */
const CRATES = ["--workspace", "--exclude=synod-wasm-*", "--exclude=synod-bindgen"];

/** The library without the CLI, whose servers and libraries take as long to compile as the six systems. */
const CORE_FEATURES = ["--no-default-features", "--features=paxos,raft,pbft,kv,locks,sequence,text"];

/**
 * Unit tests need their own compilation of each library. Optimising it takes longer than they run without.
 * The oracles have none, and would turn on features of shared crates, which Cargo would then compile again.
 */
const WITH_UNIT_TESTS = [...CRATES, "--exclude=synod-oracles"];

/**
 * With this flag V8 optimises a wasm function a hundred times later than usual. Most tests end before optimising pays, and it takes
 * a quarter of their processor time.
 */
export const LATE_OPTIMISER = "--wasm-tiering-budget=200000000";

/** The words that choose a suite, and not a kind of test. `long` is both. */
export const SUITES = ["all", "rest", "ci"];

/** The kinds of tests that the parts' folders hold. */
const OF_PARTS = ["native", "js", "page"];

/**
 * @typedef {object} Plan
 * @property {string[]} kinds the kinds of tests to run
 * @property {boolean} isDefault whether it is the default suite
 * @property {boolean} isWhole whether it is a suite that the user has not narrowed to some parts or kinds
 * @property {number} [limitMs] after this time a file of tests counts as hanging. Slow files have no limit
 * @property {Record<string, string | undefined>} env for the native tests and those in Node
 * @property {string[]} rustBuild cargo's arguments that choose the build of the test programs and of the program
 * @property {string[]} rustPrograms the names of Cargo's test programs
 * @property {string[][]} unitRuns cargo's arguments for each run of unit tests, doc tests or examples
 * @property {string[]} nodeFiles the files of the kind `js`
 * @property {string[]} pageFiles the files of the kind `page`
 * @property {string[]} pageFilter Playwright's arguments that choose among their tests
 * @property {boolean} hasOtherBrowsers whether some of those tests need Firefox or WebKit
 * @property {boolean} hasProgram
 * @property {import("./modules.js").Profile} profile how the wasm modules are compiled
 */

/**
 * @param {string} folder
 * @param {string} ending of the files' names
 */
export const filesIn = (folder, ending) =>
  (existsSync(folder) ? filesBelow(folder) : []).flatMap((file) =>
    file.endsWith(ending) ? [`${folder}/${file}`] : [],
  );

/** @param {string[]} parts */
const cratesOf = (parts) => [...new Set(parts.flatMap((part) => PARTS[part].crates ?? []))];

/** The test programs of a folder in `crates`. @param {string} crate */
function programsOf(crate) {
  const folder = `crates/${crate}/tests`;
  return (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith(".rs") || existsSync(`${folder}/${name}/main.rs`))
    .map((name) => name.replace(/\.rs$/, ""));
}

/** @param {string} part */
const hasRust = (part) => ["main.rs", "slow/main.rs"].some((file) => existsSync(`tests/${part}/${file}`));

/** @param {string[]} parts @returns {Plan["unitRuns"]} */
function unitRunsOf(parts) {
  const modules = parts.flatMap((part) => PARTS[part].modules ?? []).map((name) => `${name}::`);
  const crates = cratesOf(parts)
    .filter((name) => existsSync(`crates/${name}/src/lib.rs`))
    .map((name) => `--package=synod-${name}`);
  return [
    ...(modules.length > 0 ? [["--lib", "--", "--include-ignored", ...modules]] : []),
    ...(crates.length > 0 ? [[...crates, "--lib"]] : []),
  ];
}

const ALL_UNIT_RUNS = [["--lib", "--examples", "--", "--include-ignored"], ["--doc"]].map((args) => [
  ...WITH_UNIT_TESTS,
  ...args,
]);

/**
 * Returns what to run for the words that the user has given. No word means the default suite, and `rest` means what `all` adds
 * to it, and all tests in Rust. `ci` is a part of `rest`. The names of parts and of kinds narrow `all`.
 * @param {string[]} words
 * @returns {Plan}
 */
export function planFor(words) {
  const has = (/** @type {string} */ word) => words.includes(word);
  const namedParts = words.filter((word) => Object.hasOwn(PARTS, word));
  const namedKinds = words.filter((word) => !SUITES.includes(word) && !namedParts.includes(word));
  const isWhole = namedParts.length === 0;
  const isDefault = words.length === 0;
  const parts = isDefault ? CORE_PARTS : isWhole ? Object.keys(PARTS) : namedParts;
  const isRest = (has("rest") || has("ci")) && !has("all") && !has("long");
  const isCi = isRest && !has("rest");
  const suites = isDefault ? ["default"] : isCi ? ["ci"] : ["ci", "rest", ...(isRest ? [] : ["default"])];
  const filesOf = (/** @type {string} */ ending) =>
    parts.flatMap((part) => filesIn(`tests/${part}`, ending)).filter((it) => suites.includes(suiteOf(it)));
  const [nodeFiles, pageFiles] = [".test.js", ".spec.js"].map(filesOf);
  const rustPrograms = [...parts.filter(hasRust), ...cratesOf(parts).flatMap(programsOf)];
  const unitRuns = isDefault ? [] : isWhole ? ALL_UNIT_RUNS : unitRunsOf(parts);
  const isSuite = SUITES.some(has);
  const kinds = new Set([
    ...namedKinds,
    ...(isSuite || has("long") || namedKinds.length === 0 ? OF_PARTS : []),
    ...(isWhole && isSuite ? ["wasm"] : []),
    ...(isWhole && has("long") ? ["packages", "library", "postgres", "nginx"] : []),
  ]);
  if (nodeFiles.length === 0) kinds.delete("js");
  if (pageFiles.length === 0) kinds.delete("page");
  if (rustPrograms.length + unitRuns.length === 0) kinds.delete("native");
  const longPages = has("all") || has("page") ? [] : ["--grep", String.raw`@long|^(?!.*\bslow[\\/])`];
  return {
    kinds: [...kinds],
    isDefault,
    isWhole: isWhole && (isSuite || has("long") || namedKinds.length === 0),
    limitMs: isDefault ? HANG_MS : undefined,
    // SYNOD_RUNS is meant for the optimised random runs only.
    env: has("long") ? { SYNOD_LONG: "1", SYNOD_RUNS: undefined } : {},
    rustBuild: isDefault ? CORE_FEATURES : ["--profile=slow", ...CRATES],
    rustPrograms,
    unitRuns,
    nodeFiles,
    pageFiles,
    pageFilter: has("long") ? longPages : ["--grep-invert", "@long"],
    hasOtherBrowsers: pageFiles.some((file) => /firefox|webkit/.test(file)),
    hasProgram: !isDefault && parts.some((part) => PARTS[part].hasProgram),
    profile: isDefault ? "draft" : has("long") ? "published" : isWhole && !isCi ? "release" : "quick",
  };
}
