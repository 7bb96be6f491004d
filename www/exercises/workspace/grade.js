// `synod grade FILE`: checks one learner's file, and prints each failure whole. www/exercises/grader/command.js grades a class.
import { existsSync, statSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname, join, resolve } from "node:path";
import { gradeCommand, readCourse } from "../grader/command.js";
import { Grader } from "../grader/pool.js";
import { ROOT } from "../../system/files.js";
import { serverOf, servePage } from "./links.js";
import { PYTHON, quoted } from "./options.js";
import { listLines } from "./report.js";
import { chosenChecks, describeCheck, gradeRound } from "./round.js";
import { readSources, shownPath } from "./source.js";
import { readStored, storeIn, writeStored } from "./store.js";
import { Terminal } from "./terminal.js";
import { Watcher } from "./watch.js";

/**
 * @typedef {import("../grader/command.js").Options
 *   & Partial<Record<"watch" | "list" | "forTests", boolean> & { port: number, check: string[], page: string }>} Options
 */

const FOR_FILES = ["--watch", "--port", "--check", "--list", "--page", "--for-tests"];
const FOR_BOTH = ["--exercise", "--exercises", "--jobs", "--timeout"];

/**
 * Grades a learner's file, or passes the options on to the grader of a class. Returns the exit status.
 * @param {string | undefined} path @param {Options} values
 */
export async function gradeFileOrFolder(path, values) {
  const given = Object.keys(values).map((name) => `--${name.replace("forTests", "for-tests")}`);
  const own = given.find((name) => FOR_FILES.includes(name));
  const other = given.find((name) => ![...FOR_FILES, ...FOR_BOTH].includes(name));
  if (path && /\.(py|ipynb|js)$/i.test(path) && !isFolder(path) && !other) return gradeFile(path, values);
  if (!own) return gradeCommand(path, values);
  throw new Error(
    other ? `${own} does not go with ${other}.` : `${own} needs one file, as in: synod grade raft.py`,
  );
}

/** @param {string} path */
const isFolder = (path) => existsSync(path) && statSync(path).isDirectory();

/** @param {string} path @param {Options} values */
async function gradeFile(path, values) {
  const { watch, list, forTests: json, check: checks = [] } = values;
  if (watch && (list || json)) throw new Error(`--watch does not go with --${list ? "list" : "for-tests"}.`);
  if (values.port !== undefined) {
    if (!watch || values.page !== undefined)
      throw new Error("--port needs --watch, and does not go with --page.");
    process.env.PORT = String(values.port);
  }
  const { timeout: seconds, jobs = availableParallelism() } = values;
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
