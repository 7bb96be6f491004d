// Which tests in Node and in a browser the default suite runs, and which CI adds. CI also runs all tests in Rust.
// The patterns match paths below `tests`, without `slow/`.

/** The parts that the default suite tests: the six systems and their playground. It builds nothing that only the others need. */
export const CORE_PARTS = ["paxos", "raft", "pbft", "kv", "locks", "sequence", "editor", "playground"];

/** The files of those parts that take long, or need a side tool, although they are not below a folder `slow`. */
const LEFT_TO_CI = [
  /^editor\/(laws|line-marks|restore|text-preview|text-rescue|undo-\w+)\./,
  /^playground\/(laws|long-work|pages|views)\./,
];

/** The slow files that CI runs: as many as fit into its time, those of safety and stored data first. */
const IN_CI = [
  // Stored data
  /^(released|work)\//,
  /^editor\/(files|kept|offline|persistence)\./,
  /^playground\/(stored|older-runs|journey|rust-tab)\./,
  // Safety: the systems and their sentences, merges, verdicts, and shared texts
  /^(paxos|raft|pbft|kv|locks|sequence|commit|simulator)\//,
  /^editor\/merges\./,
  /^relay\/editor-safety\./,
  /^(editor|checker|positions|relay|harness)\/.*\.test\.js$/,
  /^exercises\/(quick-checks|raft-search|rule-changes|values)\./,
  /^hunt\/(hunt|explore-module|every-run)\.test/,
  // The first steps of a new user
  /^course\/(door\.|lecture.*\.test)/,
  // What each state of the page shows. Using each of its controls would take too long.
  /^site\/stills\./,
  // These four files would add a quarter of an hour on one core.
  /^playground\/(?!(living|lesson|steps|placeholders)\.).*\.test\.js$/,
  /^(project|tools)\/.*\.test\.js$/,
  /^grader\/archives\./,
  /^runtime\/python-(asyncio|classes|files)\./,
];

/**
 * @param {string} file
 * @param {RegExp[]} paths
 */
const isAmong = (file, paths) => paths.some((path) => path.test(file.replaceAll(/^tests\/|slow\//g, "")));

/** Returns the smallest suite that runs a file. @param {string} file */
export function suiteOf(file) {
  if (file.includes("/slow/")) return isAmong(file, IN_CI) ? "ci" : "rest";
  return CORE_PARTS.includes(file.split("/")[1]) && !isAmong(file, LEFT_TO_CI) ? "default" : "ci";
}
