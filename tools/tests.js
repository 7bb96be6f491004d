// The kinds of tests: what each needs, and how it is run.
import { cpSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, dirname, join } from "node:path";
import { once } from "../www/lib/once.js";
import { Failure } from "../www/system/script.js";
import { build } from "./build.js";
import { lint, lintFailure } from "./lint.js";
import {
  needChromeDriver,
  needChromium,
  needFirefox,
  needNginx,
  needNodeLanguages,
  needPackages,
  needPostgres,
  needPython,
  needRust,
  needWasmPack,
  needWebKit,
} from "./needs.js";
import { CRATES, buildProgram } from "./program.js";
import { missingPublicData } from "./public-data.js";
import { Steps, say, seconds } from "./run.js";
import { countTests, fileTimes } from "./test-output.js";
import { LATE_OPTIMISER, SUITES, planFor, testFilesIn } from "./test-plan.js";

/** @typedef {import("./run.js").Step} Step */
/** @typedef {import("./test-plan.js").Plan} Plan */

/** Runs of each protocol in the long tests. At least 20,000 of them change members or have a liar, and must recover. */
const LONG_RUNS = "32000";

/** These native tests are marked `#[ignore]`, and count as skipped except in the long tests. */
const LONG_ONLY = ["runtimes::long_", "hunts::long_"];

/** Unit tests and wasm tests each need their own compilation of the library. Optimising it takes longer than they run without. */
const UNOPTIMISED = ["--config", "profile.dev.package.synod.opt-level=0"];

/** The kinds with tests that start the program (tests/relay/program.js). */
const WITH_PROGRAM = ["js", "page", "nginx"];

const API_TEST = "tests/library/api.test.js";

/** How many of the slowest files are listed at the end. */
const SLOWEST_COUNT = 20;

/** The first reporter prints the tests, and the second one the time of each file. */
const REPORTERS = ["spec", "./tools/test-output.js"].flatMap((reporter) => [
  `--test-reporter=${reporter}`,
  "--test-reporter-destination=stdout",
]);

/** Node would leave one core free, and so run one file at a time on two cores. @param {Step} step @param {string[]} files @param {Plan["env"]} [env] */
const inNode = (step, files, env) =>
  step.output(
    "node",
    [LATE_OPTIMISER, "--test", `--test-concurrency=${availableParallelism()}`, ...REPORTERS, ...files],
    { env },
  );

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
 * @property {(step: Step, plan: Plan) => Promise<unknown>} [prepare] finds or installs the system packages that it needs
 * @property {(step: Step, plan: Plan, onCompiled: () => void) => Promise<{ code: number | null, output: string }>} run
 *   may call `onCompiled` as soon as it has nothing left to compile
 */

/** @type {Record<string, Kind>} */
const KINDS = {
  native: {
    what: "Native tests",
    prepare: (step, { kinds }) => needNodeLanguages(step, { long: kinds.includes("long") }),
    async run(step, { env }, onCompiled) {
      const test = (/** @type {string[]} */ ...args) =>
        step.output("cargo", ["test", "--no-fail-fast", ...CRATES, ...args], { env });
      const ignored = publicDataArguments(missingPublicData(), Boolean(process.env.CI));
      // An error here shows again in the next command.
      await test("--test", "*", "--examples", "--no-run");
      // Many tests use one core only, so the other kinds compile while they run.
      const skipped = LONG_ONLY.flatMap((name) => ["--skip", name]);
      const integration = test("--test", "*", "--examples", "--", ...ignored.slice(1), ...skipped);
      const others = [await test("--lib", ...UNOPTIMISED), await test("--doc")];
      onCompiled();
      const ifLong = env.SYNOD_LONG ? ["--include-ignored"] : [];
      others.push(await test("--test", "supervisor", "--test", "harness", "--", ...LONG_ONLY, ...ifLong));
      const parts = [await integration, ...others];
      const failed = parts.some(({ code }) => code !== 0);
      return { code: Number(failed), output: parts.map(({ output }) => output).join("") };
    },
  },
  js: {
    what: "Tests in Node",
    prepare: (step, { kinds }) => needPython(step, { long: kinds.includes("long") }),
    run: (step, { nodeFiles, env }) => inNode(step, nodeFiles, env),
  },
  page: {
    what: "Tests of the page",
    async prepare(step, { hasOtherBrowsers }) {
      await needChromium(step);
      if (!hasOtherBrowsers) return;
      await needFirefox(step);
      await needWebKit(step);
    },
    run: (step, { pageFilter, profile }) =>
      step.output("playwright", ["test", "--config", "tests", ...pageFilter], {
        env: { SYNOD_PROFILE: profile },
      }),
  },
  wasm: {
    what: "Tests of the wasm exports in Chrome",
    prepare: needChromeDriver,
    run: async (step) => {
      await needWasmPack(step);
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
  api: {
    what: "The released Rust API",
    run: (step) => inNode(step, [API_TEST]),
  },
  packages: {
    what: "Packages, installed into empty folders",
    run: (step) => inNode(step, ["tests/packages/install.test.js"]),
  },
  library: {
    what: "Each cargo feature alone, and the released Rust API",
    run: (step) => inNode(step, testFilesIn("tests/library")),
  },
  postgres: {
    what: "Histories from a real PostgreSQL",
    prepare: needPostgres,
    run: (step) => inNode(step, ["tests/postgres/levels.test.js"]),
  },
  nginx: {
    what: "Relays behind a real nginx",
    prepare: (step) => needChromium(step).then(() => needNginx(step)),
    run: (step) => inNode(step, ["tests/nginx/examples.test.js"]),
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

/** @typedef {{ what: string, ms: number, code: number | null, output: string }} Result */

/**
 * Runs the suites and kinds of tests that the words name (tools/test-plan.js). `lint` adds the checks of `./build.sh lint`.
 * @param {string[]} words
 */
export async function test(words) {
  const known = [...SUITES, ...Object.keys(KINDS), "lint"];
  for (const word of words)
    if (!known.includes(word))
      throw new Failure(`There are no tests of kind “${word}”. There are: ${known.join(", ")}.`);
  const lints = words.includes("lint");
  const plan = planFor(words.filter((word) => word !== "lint"));
  const wants = (/** @type {string[]} */ ...kinds) => kinds.some((kind) => plan.kinds.includes(kind));
  const needsBuild = lints || wants("js", "page", "nginx");
  await needRust({ wasm: needsBuild || wants("wasm", "library", "api") });
  // The search for Chromium asks Playwright, and some kinds import packages without a build.
  if (wants("page", "nginx", "packages", "postgres")) await needPackages();
  // This comes before the builds, so that no progress line hides sudo's question for a password.
  await new Steps(1).take("Looking for the programs that the tests need", async (step) => {
    for (const kind of plan.kinds) await KINDS[kind].prepare?.(step, plan);
  });
  const built = needsBuild ? build(plan.profile) : Promise.resolve();
  const linted = lints ? lint(built) : Promise.resolve([]);
  const total = summarise(await runKinds(plan, built, linted));
  const failedLints = await linted;
  if (failedLints.length > 0) throw new Failure(lintFailure(failedLints));
  if (total.failed > 0) throw new Failure("Some tests have failed.");
}

/** @param {Plan} plan @param {Promise<unknown>} built the build of the page @param {Promise<unknown>} linted */
async function runKinds(plan, built, linted) {
  const steps = new Steps(plan.kinds.length);
  /** @type {Result[]} */
  const results = [];
  const needProgram = once(provideProgram);
  const take = async (/** @type {string} */ kind, onCompiled = () => {}) => {
    if (!plan.kinds.includes(kind)) return;
    const { what, run } = KINDS[kind];
    if (WITH_PROGRAM.includes(kind)) await needProgram();
    const started = performance.now();
    const { code, output } = await steps.take(what, (step) => run(step, plan, onCompiled));
    results.push({ what, ms: performance.now() - started, code, output });
    if (code !== 0 || process.env.CI) process.stdout.write(output);
    if (code !== 0) say(`${what}: failed`);
  };
  const inChrome = built.then(() => take("wasm"));
  let onCompiled = () => {};
  const compiled = new Promise((resolve) => (onCompiled = () => resolve(null)));
  const native = take("native", onCompiled);
  // The page's tests have time limits, so they wait until nothing compiles. The other kinds run side by side.
  const quiet = Promise.all([Promise.race([compiled, native]), inChrome, take("api"), linted]);
  await Promise.all([native, built.then(() => take("js")), quiet.then(() => take("page"))]);
  const withServers = take("postgres").then(() => take("nginx"));
  await Promise.all([take("packages"), take("library"), withServers, take("long")]);
  return results;
}

/** Prints the slowest files, the time of each kind, and the counts. Returns the counts. @param {Result[]} results */
function summarise(results) {
  const row = (/** @type {string} */ what, /** @type {number} */ ms) =>
    say(`${seconds(ms).padStart(13)}  ${what}`);
  const files = fileTimes(results.map(({ output }) => output).join("\n"));
  say("The slowest files:");
  for (const [file, ms] of files.slice(0, SLOWEST_COUNT)) row(file, ms);
  say("The kinds of tests, which run side by side:");
  const total = { passed: 0, failed: 0, skipped: 0 };
  for (const { what, ms, code, output } of results) {
    const counts = countTests(output);
    if (code !== 0) counts.failed ||= 1;
    for (const key of /** @type {const} */ (["passed", "failed", "skipped"])) total[key] += counts[key];
    row(`${what} (${counts.passed + counts.failed})`, ms);
  }
  row("in all, with the builds", performance.now());
  say(`${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`);
  return total;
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

/** Returns a test filter for each module of `tests/protocols` that takes its number of runs from `SYNOD_RUNS`. */
export function randomRunModules() {
  return readdirSync("tests/protocols", { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".rs"))
    .filter((file) => readFileSync(join("tests/protocols", file), "utf8").includes("seeds::seeds"))
    .map((file) => file.replaceAll(/[\\/]|\.rs$/g, "::"));
}
