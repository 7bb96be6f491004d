// `synod grade FILE`: checks one learner's file, and prints each failure whole. www/exercises/grader/command.js grades a class.
import { existsSync, statSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { gradeCommand, limitsOf, readCourse } from "../grader/command.js";
import { Grader } from "../grader/pool.js";
import { ROOT } from "../../system/files.js";
import { parseOptions } from "../../system/script.js";
import { serverOf, servePage } from "./links.js";
import { PYTHON, quoted } from "./options.js";
import { listLines } from "./report.js";
import { chosenChecks, describeCheck, gradeRound } from "./round.js";
import { readSources, shownPath } from "./source.js";
import { readStored, storeIn, writeStored } from "./store.js";
import { Terminal } from "./terminal.js";
import { Watcher } from "./watch.js";

const USAGE = `With one .py, .ipynb or .js file in place of FOLDER, it prints each failure whole, and also takes:
  --watch               checks the file on each save, and serves the links to failing runs
  --port PORT           with --watch, serves at this port; by default, 8080 or the next free one
  --check NAME          runs only the check that has this in its name; can be given several times
  --list                lists the task, its checks and its requirements, and runs nothing
  --page ADDRESS        lets links name the page at this address, such as that of your course
  --for-tests           prints each check with its whole failure as JSON, for a test runner such as pytest`;

const OWN_OPTIONS = /** @type {const} */ ({
  watch: { type: "boolean" },
  port: { type: "string" },
  check: { type: "string", multiple: true },
  list: { type: "boolean" },
  page: { type: "string" },
  "for-tests": { type: "boolean" },
});
const OPTIONS = /** @type {const} */ ({
  ...OWN_OPTIONS,
  exercise: { type: "string", multiple: true },
  exercises: { type: "string" },
  jobs: { type: "string" },
  timeout: { type: "string" },
});

/** Grades a learner's file, or passes the arguments on to the grader of a class. Returns the exit status. @param {string[]} args */
export async function gradeFileOrFolder(args) {
  const { values, positionals } = parseArgs({
    args,
    options: OPTIONS,
    allowPositionals: true,
    strict: false,
  });
  const given = Object.keys(values);
  if (given.includes("help") || given.includes("h")) {
    await gradeCommand(["--help"]);
    console.log(USAGE);
    return 0;
  }
  const [path = ""] = positionals;
  const isCode = positionals.length === 1 && /\.(py|ipynb|js)$/i.test(path) && !isFolder(path);
  const own = given.find((name) => Object.hasOwn(OWN_OPTIONS, name));
  if (isCode && given.every((name) => Object.hasOwn(OPTIONS, name))) return gradeFile(args);
  if (!own) return gradeCommand(args);
  const other = given.find((name) => !Object.hasOwn(OPTIONS, name));
  throw new Error(
    other ? `--${own} does not go with --${other}.` : `--${own} needs one file, as in: synod grade raft.py`,
  );
}

/** @param {string} path */
const isFolder = (path) => existsSync(path) && statSync(path).isDirectory();

/** @param {string[]} args */
async function gradeFile(args) {
  const { values, positionals } = parseOptions(args, OPTIONS, USAGE);
  const { watch, list, "for-tests": json, check: checks = [] } = values;
  const [path] = positionals;
  if (watch && (list || json)) throw new Error(`--watch does not go with --${list ? "list" : "for-tests"}.`);
  if (values.port !== undefined) {
    if (!watch || values.page !== undefined)
      throw new Error("--port needs --watch, and does not go with --page.");
    if (!/^\d+$/.test(values.port) || Number(values.port) > 65535)
      throw new Error(`--port needs a whole number from 0 to 65535, not “${values.port}”.`);
    process.env.PORT = values.port;
  }
  const { seconds, jobs = availableParallelism() } = limitsOf(values);
  const page = values.page === undefined ? undefined : pageAddress(values.page);
  const course = await readCourse(values.exercises, values.exercise ?? []);
  const sources = readSources(path, course);
  chosenChecks(sources, checks);
  // A reader such as `head` may go early. The exit status still tells the result, but a watch would go on unseen.
  process.stdout.on("error", () => watch && process.exit(0));
  const terminal = new Terminal(json ? { write: () => true } : process.stdout);
  if (list) {
    terminal.print(...sources.flatMap((source, place) => [...(place > 0 ? [[]] : []), ...listLines(source)]));
    const works = sources.map(({ exercise }) => ({
      exercise: exercise.id,
      checks: exercise.checks.map((it) => describeCheck(exercise, it)),
    }));
    if (json) console.log(JSON.stringify(works));
    return 0;
  }
  const folder = dirname(resolve(path));
  const server = page
    ? { address: page, isRunning: true }
    : watch
      ? await serve(folder, terminal)
      : serverOf(storeIn(folder));
  const site = { address: server.address, isShort: !page && Boolean(terminal.isLive || json) };
  const settings = { checks, site, terminal };
  const newGrader = () => new Grader({ seconds, cores: jobs });
  if (watch) await new Watcher(path, course, settings, newGrader).run();
  const grader = newGrader();
  const works = await gradeRound(grader, sources, settings).finally(() => grader.stop());
  const hasLink = (/** @type {{ report?: string }} */ { report }) => report?.includes(site.address);
  const linked = server.isRunning ? [] : works.flatMap((work) => work.checks).filter(hasLink);
  const advice = `Links play while this runs: ${serveCommand(folder, site.address)}`;
  if (linked.length > 0) terminal.print([advice]);
  for (const check of linked) check.report += `\n${advice}`;
  const undecided = works.find((work) => work.undecided)?.undecided;
  // A test runner would skip the open checks, and end with success. It reports an error of the grader.
  if (undecided && json) throw new Error(`There is no verdict. ${undecided}`);
  if (json) console.log(JSON.stringify(works));
  if (undecided) return 2;
  return works.every(({ passed }) => passed) ? 0 : 1;
}

/** @param {string} text */
function pageAddress(text) {
  const address = URL.canParse(text) ? new URL(text) : null;
  if (!address || !["http:", "https:", "file:"].includes(address.protocol))
    throw new Error(
      `--page needs the address of Synod's page, such as https://example.org/synod/, not “${text}”.`,
    );
  return address.href.split("#")[0];
}

/** @param {string} folder @param {Terminal} terminal */
async function serve(folder, terminal) {
  const store = storeIn(folder);
  try {
    writeStored(store, "server.json", "{}");
  } catch {
    // Each failure says that the folder cannot be written.
  }
  const address = await servePage(join(ROOT, "dist"), store);
  const isBuilt = existsSync(join(ROOT, "dist/index.html"));
  terminal.print([
    isBuilt ? `Synod is at ${address}` : "Links need the page. Build it with ./build.sh build.",
  ]);
  return { address, isRunning: true };
}

/** Names this very program, because `npx synod` may run somebody else's package. @param {string} folder @param {string} address */
function serveCommand(folder, address) {
  const hasModule = readStored(folder, "synod/__main__.py") !== null;
  const program = hasModule ? `${PYTHON} -m synod` : `node ${quoted(join(ROOT, "www/package/synod.js"))}`;
  const there = shownPath(folder) === "." ? "" : `cd ${quoted(shownPath(folder))} && `;
  return `${there}${program} serve --port ${new URL(address).port || 80}`;
}
