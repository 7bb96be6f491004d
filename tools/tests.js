// The kinds of tests: what each needs, and how it is run.
import { cpSync, rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, delimiter, dirname, isAbsolute, join } from "node:path";
import { once } from "../www/lib/once.js";
import { Failure } from "../www/system/script.js";
import { build } from "./build.js";
import { LONG_REASON, leftOut } from "./left-out.js";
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
import { FOR_TESTS, buildProgram } from "./program.js";
import { missingPublicData } from "./public-data.js";
import { Steps, say, seconds } from "./run.js";
import { countTests, fileTimes, skipLine } from "./test-output.js";
import { LATE_OPTIMISER, PARTS, SUITES, filesIn, planFor } from "./test-plan.js";
import { announceTests } from "./tests-first.js";
import { cargoLimit, nodeLimit } from "./time-limit.js";

/** @typedef {import("./run.js").Step} Step */
/** @typedef {import("./test-plan.js").Plan} Plan */

/** Runs of each protocol in the long tests. At least 20,000 of them change members or have a liar, and must recover. */
const LONG_RUNS = "32000";

/**
 * Rust's tests cannot skip themselves. Those that have one of these `names` in theirs are marked `#[ignore]` with a reason, and count
 * as skipped unless their condition holds.
 * @type {{ names: string[], holds: (env: Plan["env"]) => boolean }[]}
 */
const CONDITIONAL = [
  { names: ["runtimes::long_", "hunts::long_"], holds: (env) => Boolean(env.SYNOD_LONG) },
  {
    names: ["public::", "traces::", "the_histories_of_elle"],
    holds: () => usesPublicData(missingPublicData(), Boolean(process.env.CI)),
  },
];

/** The parts whose random runs take their number from `SYNOD_RUNS` (tests/common/seeds.rs). */
export const RANDOM_PARTS = [
  "paxos",
  "raft",
  "pbft",
  "kv",
  "locks",
  "sequence",
  "commit",
  "simulator",
  "cli",
];

/** The kinds with tests that start the program (tests/relay/program.js). */
const WITH_PROGRAM = ["js", "page", "postgres", "nginx"];

/** How many of the slowest files are listed at the end. */
const SLOWEST_COUNT = 20;

/** The first reporter prints the tests, and the second one the time of each file and the reasons for skipping. */
const REPORTERS = ["spec", "./tools/test-output.js"].flatMap((reporter) => [
  `--test-reporter=${reporter}`,
  "--test-reporter-destination=stdout",
]);

/**
 * @param {Step} step
 * @param {string[]} files
 * @param {Partial<Pick<Plan, "env" | "limitMs">>} [plan]
 */
function inNode(step, files, { env, limitMs } = {}) {
  // Node would leave one core free, and so run one file at a time on two cores.
  const flags = [LATE_OPTIMISER, "--test", `--test-concurrency=${availableParallelism()}`, ...REPORTERS];
  if (limitMs) flags.push(...nodeLimit(limitMs));
  return step.output("node", [...flags, ...files], { env });
}

/** @type {Kind["run"]} */
async function runPage(step, { pageFiles, pageFilter, profile, limitMs }) {
  const playwright = (/** @type {string[]} */ ...args) =>
    step.output("playwright", ["test", "--config", "tests", ...pageFiles, ...args], {
      env: { SYNOD_PROFILE: profile, SYNOD_HANG_MS: limitMs?.toString() },
    });
  const { code, output } = await playwright(...pageFilter, "--reporter=list,./tools/page-reporter.js");
  // Playwright does not mention the tests that a filter leaves out. Only slow files have long tests.
  if (!pageFilter.includes("--grep-invert") || profile === "draft") return { code, output };
  const [, count = 0] = /^Total: (\d+)/m.exec((await playwright("--grep", "@long", "--list")).output) ?? [];
  return { code, output: output + skipLine(LONG_REASON).repeat(Number(count)) };
}

/**
 * Whether to run the native tests that need public data. In CI they always run, and fail without the data.
 * @param {string[]} missing the paths of the missing files
 * @param {boolean} isCi
 */
export function usesPublicData(missing, isCi) {
  if (missing.length > 0) {
    const files = missing.length > 1 ? `${missing[0]} and ${missing.length - 1} more files` : missing[0];
    const effect = isCi ? "fail, because CI is set" : "are skipped";
    say(`Public test data is missing: ${files}. The tests that need it ${effect}.`);
    say("To download it, run: node tools/public-data.js");
  }
  return missing.length === 0 || isCi;
}

/** @param {string[]} names of test programs */
const programsNamed = (names) => names.map((name) => `--test=${name}`);

/** @type {Kind["run"]} */
async function runNative(step, { env, isDefault, rustBuild, rustPrograms, unitRuns, limitMs }, onCompiled) {
  const limit = limitMs ? cargoLimit(limitMs) : [];
  /** @param {string[][]} runs cargo's arguments for each */
  const testEach = async (runs) => {
    const ended = [];
    for (const args of runs)
      ended.push(await step.output("cargo", ["test", "--no-fail-fast", ...limit, ...args], { env }));
    return ended;
  };
  const programs = rustPrograms.length > 0 ? [[...rustBuild, ...programsNamed(rustPrograms)]] : [];
  const testPrograms = (/** @type {string[]} */ ...more) => testEach(programs.map((it) => [...it, ...more]));
  // The default suite runs no ignored test.
  const conditional = isDefault ? [] : CONDITIONAL;
  const skipped = conditional.flatMap(({ names }) => names).flatMap((name) => ["--skip", name]);
  // An error here shows again in the next command.
  await testPrograms("--no-run");
  // Many tests use one core only, so the unit tests and the other kinds compile while they run.
  const running = testPrograms("--", ...skipped, ...(isDefault ? [] : ["--include-ignored"]));
  const others = await testEach(unitRuns);
  onCompiled();
  for (const { names, holds } of conditional)
    others.push(...(await testPrograms("--", ...names, ...(holds(env) ? ["--include-ignored"] : []))));
  const ended = [...(await running), ...others];
  const failed = ended.some(({ code }) => code !== 0);
  return { code: Number(failed), output: ended.map(({ output }) => output).join("") };
}

/**
 * @typedef {object} Kind
 * @property {string} what
 * @property {(step: Step, plan: Plan) => Promise<unknown>} [prepare] finds or installs the system packages that it needs
 * @property {(step: Step, plan: Plan, onCompiled: () => void) => Promise<{ code: number | null, output: string }>} run
 *   may call `onCompiled` as soon as it has nothing left to compile
 */

/** @type {Record<string, Kind>} */
export const KINDS = {
  native: {
    what: "Native tests",
    prepare: async (step, { isDefault, kinds }) =>
      isDefault || needNodeLanguages(step, { long: kinds.includes("long") }),
    run: runNative,
  },
  js: {
    what: "Tests in Node",
    prepare: async (step, plan) => plan.isDefault || needPython(step, { long: plan.kinds.includes("long") }),
    run: (step, plan) => inNode(step, plan.nodeFiles, plan),
  },
  page: {
    what: "Tests of the page",
    async prepare(step, { hasOtherBrowsers }) {
      await needChromium(step);
      if (!hasOtherBrowsers) return;
      await needFirefox(step);
      await needWebKit(step);
    },
    run: runPage,
  },
  wasm: {
    what: "Tests of the wasm exports in Chrome",
    prepare: needChromeDriver,
    run: async (step) => {
      await needWasmPack(step);
      // The README's command, as it is typed. wasm-pack looks for ChromeDriver on PATH before it downloads one.
      const driver = `${process.env.CHROMEDRIVER}`;
      const PATH = [...(isAbsolute(driver) ? [dirname(driver)] : []), process.env.PATH].join(delimiter);
      return step.output("wasm-pack", ["test", "--headless", "--chrome"], { env: { PATH } });
    },
  },
  packages: {
    what: "Packages, installed into empty folders",
    run: (step) => inNode(step, ["tests/packages/install.test.js"]),
  },
  library: {
    what: "Each cargo feature alone",
    run: (step) => inNode(step, filesIn("tests/library", ".test.js")),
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
    run: async (step, { rustPrograms }) => {
      const names = rustPrograms.filter((name) => RANDOM_PARTS.includes(name));
      if (names.length === 0) return { code: 0, output: "" };
      const tests = programsNamed(names);
      const env = { SYNOD_RUNS: process.env.SYNOD_RUNS ?? LONG_RUNS, SYNOD_PAGE: "none" };
      return step.output(
        "cargo",
        ["test", "--release", "--no-fail-fast", ...tests, "--", "--include-ignored"],
        { env },
      );
    },
  },
};

/** @typedef {{ what: string, ms: number, code: number | null, output: string }} Result */

/**
 * Runs the suites, parts and kinds of tests that the words name (tools/test-plan.js). `lint` adds the checks of `./build.sh lint`.
 * @param {string[]} words
 */
export async function test(words) {
  const [kinds, parts] = [[...SUITES, ...Object.keys(KINDS), "lint"], Object.keys(PARTS)];
  for (const word of words)
    if (![...kinds, ...parts].includes(word))
      throw new Failure(
        `There are no tests of kind “${word}”. There are: ${kinds.join(", ")}.\nThe parts are: ${parts.join(", ")}.`,
      );
  const lints = words.includes("lint");
  const plan = planFor(words.filter((word) => word !== "lint"));
  const wants = (/** @type {string[]} */ ...kinds) => kinds.some((kind) => plan.kinds.includes(kind));
  const needsBuild = lints || wants("js", "page", "nginx");
  announceTests();
  await needRust({ wasm: needsBuild || wants("wasm", "library") });
  // The search for Chromium asks Playwright, and some kinds import packages without a build.
  if (wants("page", "nginx", "packages", "postgres")) await needPackages();
  // This comes before the builds, so that no progress line hides sudo's question for a password.
  await new Steps(1).take("Looking for the programs that the tests need", async (step) => {
    for (const kind of plan.kinds) await KINDS[kind].prepare?.(step, plan);
  });
  const built = needsBuild ? build(plan.profile, { isCore: plan.isDefault && !lints }) : Promise.resolve();
  const linted = lints ? lint(built) : Promise.resolve([]);
  const total = summarise(plan, await runKinds(plan, built, linted));
  const failedLints = await linted;
  if (failedLints.length > 0) throw new Failure(lintFailure(failedLints));
  if (total.failed > 0) throw new Failure("Some tests have failed.");
}

/** @param {Plan} plan @param {Promise<unknown>} built the build of the page @param {Promise<unknown>} linted */
async function runKinds(plan, built, linted) {
  const steps = new Steps(plan.kinds.length);
  /** @type {Result[]} */
  const results = [];
  const needProgram = once(() => provideProgram(plan));
  const take = async (/** @type {string} */ kind, onCompiled = () => {}) => {
    if (!plan.kinds.includes(kind)) return;
    const { what, run } = KINDS[kind];
    if (plan.hasProgram && WITH_PROGRAM.includes(kind)) await needProgram();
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
  const quiet = Promise.all([Promise.race([compiled, native]), inChrome, linted]);
  const inJs = built.then(() => take("js"));
  // The slow tests in Node use both cores for a quarter of an hour.
  const calm = ["draft", "quick"].includes(plan.profile) ? quiet : Promise.all([quiet, inJs]);
  await Promise.all([native, inJs, calm.then(() => take("page"))]);
  const withServers = take("postgres").then(() => take("nginx"));
  await Promise.all([take("packages"), take("library"), withServers, take("long")]);
  return results;
}

/**
 * Prints the slowest files, the time of each kind, what was left out, and the counts. Returns the counts.
 * @param {Plan} plan
 * @param {Result[]} results
 */
function summarise(plan, results) {
  const row = (/** @type {string} */ what, /** @type {number} */ ms) =>
    say(`${seconds(ms).padStart(13)}  ${what}`);
  const printed = results.map(({ output }) => output).join("\n");
  const files = fileTimes(printed);
  say("The slowest files:");
  for (const [file, ms] of files.slice(0, SLOWEST_COUNT)) row(file, ms);
  say("The kinds of tests, which run side by side:");
  const total = { passed: 0, failed: 0 };
  for (const { what, ms, code, output } of results) {
    const counts = countTests(output);
    if (code !== 0) counts.failed ||= 1;
    for (const key of /** @type {const} */ (["passed", "failed"])) total[key] += counts[key];
    row(`${what} (${counts.passed + counts.failed})`, ms);
  }
  row("in all, with the builds", performance.now());
  const omissions = leftOut(plan, printed);
  const width = Math.max(...omissions.map(({ what }) => what.length));
  if (omissions.length > 0) say("Not run, and the commands that run them:");
  for (const { count, what, command } of omissions)
    say(`${String(count).padStart(13)}  ${what.padEnd(width)}  ${command}`);
  if (!plan.env.SYNOD_LONG) say("Tests with many cases ran a sample. ./build.sh test long runs all cases.");
  say(`${total.passed} passed, ${total.failed} failed`);
  return total;
}

/** Builds the program before the tests start, so that no test waits for cargo. @param {Plan} plan */
async function provideProgram({ rustBuild }) {
  if (process.env.SYNOD_PROGRAM) return;
  const built = await buildProgram([...FOR_TESTS, ...rustBuild]);
  // Another run of cargo may replace its own file while a test starts it.
  const copy = join(dirname(built), "for-tests", basename(built));
  rmSync(copy, { force: true });
  cpSync(built, copy);
  process.env.SYNOD_PROGRAM = copy;
}
