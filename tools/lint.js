// `./build.sh lint`: formatting, clippy, docs, ESLint, the types of the page, Python, and shell scripts.
import { join } from "node:path";
import { PACKAGES } from "./crates.js";
import { needShellcheck, target } from "./needs.js";
import { Steps, say } from "./run.js";

/** @typedef {[what: string, command: string, args: string[], env?: Record<string, string>]} Check */

/** Warnings fail only here, so that a new compiler's warning cannot break a user's build. @param {string[]} args */
const clippy = (...args) => ["clippy", "--quiet", ...args, "--", "--deny", "warnings"];
/** Prettier skips the files whose content it has accepted before. */
const PRETTIER_CACHE = [
  "--cache",
  "--cache-strategy=content",
  `--cache-location=${join(target, "prettier")}`,
];
/** eslint.config.js explains the suppressions. Mending an old finding must not fail the check. */
const ESLINT_FLAGS = [
  "--suppressions-location=tools/eslint-suppressions.json",
  "--pass-on-unpruned-suppressions",
  "--cache",
  "--cache-strategy=content",
  `--cache-location=${join(target, "eslint")}`,
];
const SHELL_SCRIPTS = [
  "build.sh",
  ".ci/run",
  "www/exercises/grader/autograder/setup.sh",
  "www/exercises/grader/autograder/run_autograder",
];
/** @type {Check[]} */
const OF_RUST = [
  ["Formatting of Rust", "cargo", ["fmt", "--all", "--check"]],
  ["Clippy", "cargo", clippy(...PACKAGES, "--package", "synod-oracles", "--all-targets", "--all-features")],
  ["Clippy, for wasm", "cargo", clippy("--lib", "--test", "web", "--target", "wasm32-unknown-unknown")],
  ["Docs", "cargo", ["doc", "--quiet", "--no-deps", ...PACKAGES], { RUSTDOCFLAGS: "-D warnings" }],
];
/** @type {Check[]} */
const OF_PAGE = [
  ["Formatting of the rest", "prettier", ["--log-level", "warn", "--check", ...PRETTIER_CACHE, "."]],
  ["ESLint", "eslint", [...ESLINT_FLAGS, "."]],
  ["Types of the page", "tsc", ["--project", "www"]],
  ["Python", "node", ["tools/ruff.js"]],
];

/**
 * Runs every check, also after one has failed, and returns the names of those that failed.
 * @param {Promise<void>} built the build of the page, which writes the types of the wasm modules
 */
export async function lint(built) {
  const steps = new Steps(OF_RUST.length + OF_PAGE.length + 2);
  /** @type {string[]} */
  const failed = [];
  const take = async (/** @type {Check[]} */ checks) => {
    for (const [what, command, args, env] of checks) {
      const { code, output } = await steps.take(what, (step) => step.output(command, args, { env }));
      if (code === 0) continue;
      process.stderr.write(output);
      failed.push(what);
    }
  };
  await Promise.all([take(OF_RUST), built.then(() => take(OF_PAGE))]);
  if (await steps.take("Looking for shellcheck", needShellcheck))
    await take([["Shell scripts", "shellcheck", SHELL_SCRIPTS]]);
  else say("shellcheck is missing, so the shell scripts were not checked");
  return failed;
}

/** @param {string[]} failed */
export const lintFailure = (failed) => `These checks have failed: ${failed.join("; ")}.`;
