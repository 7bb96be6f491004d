// The kinds of tests: what each needs, how it is run, and how many passed.
import { cpSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { once } from "../www/lib/once.js";
import { build } from "./build.js";
import { lint, lintFailure } from "./lint.js";
import {
  needChromium,
  needFirefox,
  needNginx,
  needNodeLanguages,
  needPostgres,
  needRust,
  needWasmTests,
  needWebKit,
} from "./needs.js";
import { CRATES, buildProgram } from "./program.js";
import { missingPublicData } from "./public-data.js";
import { Failure, Steps, say } from "./run.js";

/** @typedef {import("./run.js").Step} Step */

/** Runs of each protocol in the long tests. At least 20,000 of them change members or have a liar, and must recover. */
const LONG_RUNS = "32000";

/** These native tests are marked `#[ignore]`, and count as skipped except in the long tests. */
const LONG_ONLY = "runtimes::long_";

/** Unit tests and wasm tests each need their own compilation of the library. Optimising it takes longer than they run without. */
const UNOPTIMISED = ["--config", "profile.dev.package.synod.opt-level=0"];

/** The kinds with tests that start the program (tests/js/relay-program.js). */
const WITH_PROGRAM = ["js", "page", "nginx"];

/**
 * @typedef {object} Plan
 * @property {string[]} kinds the kinds of tests to run
 * @property {Record<string, string | undefined>} env for the native tests and those in Node
 * @property {string[]} pageFilter Playwright's arguments that choose among the page's tests
 */

/**
 * What to run for the kinds that the user has named. Some tests repeat one check for many cases. They run a sample,
 * except in the long tests.
 * @param {string[]} named
 * @returns {Plan}
 */
export function planFor(named) {
  if (!named.includes("long")) {
    const kinds = named.length > 0 ? named : ["native", "js", "page", "wasm"];
    return { kinds: [...new Set(kinds)], env: {}, pageFilter: ["--grep-invert", "@long"] };
  }
  return {
    kinds: [...new Set([...named, "native", "js", "page", "packages", "library", "postgres", "nginx"])],
    // SYNOD_RUNS is meant for the optimised random runs only.
    env: { SYNOD_LONG: "1", SYNOD_RUNS: undefined },
    pageFilter: named.includes("page") ? [] : ["--grep", "@long"],
  };
}

/**
 * Rust's tests cannot skip themselves while they run, so those that need public data are marked `#[ignore]`.
 * Returns cargo's arguments that include them if the data is there. In CI they always run, and fail without the data.
 * @param {string[]} missing the paths of the missing files
 * @param {boolean} isCi
 */
export function publicDataArguments(missing, isCi) {
  if (missing.length > 0) {
    const files = missing.length > 1 ? `${missing[0]} and ${missing.length - 1} more files` : missing[0];
    const effect = isCi ? "fail, because CI is set" : "are skipped";
    say(`Public test data is missing: ${files}. The tests that need it ${effect}.`);
    say("To download it, run: node tools/public-data.js");
  }
  return missing.length === 0 || isCi ? ["--", "--include-ignored"] : [];
}

/**
 * @typedef {object} Kind
 * @property {string} what
 * @property {(step: Step, plan: Plan, onCompiled: () => void) => Promise<{ code: number | null, output: string }>} run
 *   may call `onCompiled` as soon as it has nothing left to compile
 */

/** @type {Record<string, Kind>} */
const KINDS = {
  native: {
    what: "Native tests",
    async run(step, { env }, onCompiled) {
      const test = (/** @type {string[]} */ ...args) =>
        step.output("cargo", ["test", "--no-fail-fast", ...CRATES, ...args], { env });
      const ignored = publicDataArguments(missingPublicData(), Boolean(process.env.CI));
      // An error here shows again in the next command.
      await test("--test", "*", "--examples", "--no-run");
      // Many tests use one core only, so the other kinds compile while they run.
      const integration = test("--test", "*", "--examples", "--", ...ignored.slice(1), "--skip", LONG_ONLY);
      const others = [await test("--lib", ...UNOPTIMISED), await test("--doc")];
      onCompiled();
      const ifLong = env.SYNOD_LONG ? ["--include-ignored"] : [];
      others.push(await test("--test", "supervisor", "--", LONG_ONLY, ...ifLong));
      const parts = [await integration, ...others];
      const failed = parts.some(({ code }) => code !== 0);
      return { code: Number(failed), output: parts.map(({ output }) => output).join("") };
    },
  },
  js: {
    what: "Tests in Node",
    run: (step, { env }) =>
      step.output("node", ["--test", "--test-reporter=spec", ...filesIn("tests/js", ".test.js")], { env }),
  },
  page: {
    what: "Tests of the page",
    run: async (step, { pageFilter }) => {
      await needChromium(step);
      await needFirefox(step);
      await needWebKit(step);
      return step.output("playwright", ["test", "--config", "tests", ...pageFilter]);
    },
  },
  wasm: {
    what: "Tests of the wasm exports in Chrome",
    run: async (step) => {
      await needChromium(step);
      await needWasmTests(step);
      const args = ["--log-level", "error", "test", "--mode", "no-install", "--headless", "--chrome"];
      // These tests run for seconds, so optimising gains nothing. Node and the page test the optimised modules.
      const env = {
        WASM_BINDGEN_TEST_TIMEOUT: "120",
        CARGO_PROFILE_DEV_OPT_LEVEL: "0",
        CARGO_PROFILE_DEV_DEBUG: "0",
      };
      // The only file with such tests.
      const only = ["--chromedriver", `${process.env.CHROMEDRIVER}`, "--", "--test", "web", ...UNOPTIMISED];
      return step.output("wasm-pack", [...args, ...only], { env });
    },
  },
  packages: {
    what: "Packages, installed into empty folders",
    run: (step) => step.output("node", ["--test", "--test-reporter=spec", "tests/packages/install.test.js"]),
  },
  library: {
    what: "Each cargo feature alone, and the released Rust API",
    run: (step) =>
      step.output("node", ["--test", "--test-reporter=spec", ...filesIn("tests/library", ".test.js")]),
  },
  postgres: {
    what: "Histories from a real PostgreSQL",
    run: async (step) => {
      await needPostgres(step);
      return step.output("node", ["--test", "--test-reporter=spec", "tests/postgres/levels.test.js"]);
    },
  },
  nginx: {
    what: "Relays behind a real nginx",
    run: async (step) => {
      await needChromium(step);
      await needNginx(step);
      return step.output("node", ["--test", "--test-reporter=spec", "tests/nginx/examples.test.js"]);
    },
  },
  long: {
    what: `Random runs, ${process.env.SYNOD_RUNS ?? LONG_RUNS} for each protocol`,
    run: (step) => {
      const tests = ["--test", "protocols", "--", ...randomRunModules()];
      const env = { SYNOD_RUNS: process.env.SYNOD_RUNS ?? LONG_RUNS };
      return step.output("cargo", ["test", "--profile", "long", "--no-fail-fast", ...tests], { env });
    },
  },
};

/**
 * Runs the named kinds of tests, or all but the long ones. The kind `lint` adds the checks of `./build.sh lint`.
 * @param {string[]} kinds
 */
export async function test(kinds) {
  const known = [...Object.keys(KINDS), "lint"];
  for (const kind of kinds)
    if (!known.includes(kind))
      throw new Failure(`There are no tests of kind “${kind}”. There are: ${known.join(", ")}.`);
  const lints = kinds.includes("lint");
  const plan = planFor(kinds.filter((kind) => kind !== "lint"));
  const wanted = plan.kinds;
  const needsBuild = lints || wanted.some((kind) => ["js", "page", "nginx"].includes(kind));
  await needRust({ wasm: needsBuild || wanted.includes("wasm") || wanted.includes("library") });
  if (wanted.includes("native")) await needNodeLanguages({ long: wanted.includes("long") });
  const steps = new Steps(wanted.length);
  const total = { passed: 0, failed: 0, skipped: 0 };
  const needProgram = once(provideProgram);
  const take = async (/** @type {string} */ kind, onCompiled = () => {}) => {
    if (!wanted.includes(kind)) return;
    const { what, run } = KINDS[kind];
    const { code, output } = await steps.take(what, async (step) => {
      if (WITH_PROGRAM.includes(kind)) await needProgram();
      return run(step, plan, onCompiled);
    });
    if (code !== 0 || process.env.CI) process.stdout.write(output);
    const counts = countTests(output);
    if (code !== 0) counts.failed ||= 1;
    for (const key of /** @type {const} */ (["passed", "failed", "skipped"])) total[key] += counts[key];
    if (code !== 0) say(`${what}: failed`);
  };
  // The page's tests have time limits, so they wait until nothing compiles. The other kinds run side by side.
  const built = needsBuild ? build() : Promise.resolve();
  const linted = lints ? lint(built) : Promise.resolve([]);
  // The lints and these tests may both install with apt, which allows only one at a time.
  const inChrome = Promise.all([built, linted]).then(() => take("wasm"));
  let onCompiled = () => {};
  const compiled = new Promise((resolve) => (onCompiled = () => resolve(null)));
  const native = take("native", onCompiled);
  const onPage = Promise.all([Promise.race([compiled, native]), inChrome]).then(() => take("page"));
  await Promise.all([native, built.then(() => take("js")), onPage]);
  // Both may install with apt.
  const withServers = take("postgres").then(() => take("nginx"));
  await Promise.all([take("packages"), take("library"), withServers, take("long")]);
  say(`${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`);
  const failedLints = await linted;
  if (failedLints.length > 0) throw new Failure(lintFailure(failedLints));
  if (total.failed > 0) throw new Failure("Some tests have failed.");
}

/** Builds the program before the tests start, so that no test waits for cargo. */
async function provideProgram() {
  if (process.env.SYNOD_PROGRAM) return;
  const built = await buildProgram();
  // Another run of cargo may replace its own file while a test starts it.
  const copy = join(dirname(built), "for-tests", basename(built));
  rmSync(copy, { force: true });
  cpSync(built, copy);
  process.env.SYNOD_PROGRAM = copy;
}

/** @param {string} folder @param {string} ending */
const filesIn = (folder, ending) =>
  readdirSync(folder)
    .filter((file) => file.endsWith(ending))
    .map((file) => join(folder, file));

/** Returns a test filter for each module of `tests/protocols` that takes its number of runs from `SYNOD_RUNS`. */
export function randomRunModules() {
  return readdirSync("tests/protocols", { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".rs"))
    .filter((file) => readFileSync(join("tests/protocols", file), "utf8").includes("seeds::seeds"))
    .map((file) => file.replaceAll(/[\\/]|\.rs$/g, "::"));
}

/** How each runner says what it ran: cargo and wasm-bindgen in one line, Playwright and Node in a line each. */
const CARGO = /^test result: .*?(\d+) passed; (\d+) failed; (\d+) ignored/gm;
const LINES = {
  passed: /^(?: +(\d+) passed(?: \(.*)?|\S+ pass (\d+))$/gm,
  failed: /^(?: +(\d+) failed|\S+ fail (\d+))$/gm,
  skipped: /^(?: +(\d+) skipped|\S+ skipped (\d+))$/gm,
};

/** Adds up what test runners print. @param {string} output */
export function countTests(output) {
  const plain = output.replaceAll(/\x1b\[[0-9;]*m/g, "");
  const sum = (/** @type {RegExp} */ lines) =>
    [...plain.matchAll(lines)].reduce((all, [, a, b]) => all + Number(a ?? b), 0);
  const counts = { passed: sum(LINES.passed), failed: sum(LINES.failed), skipped: sum(LINES.skipped) };
  for (const [, passed, failed, skipped] of plain.matchAll(CARGO)) {
    counts.passed += Number(passed);
    counts.failed += Number(failed);
    counts.skipped += Number(skipped);
  }
  return counts;
}
