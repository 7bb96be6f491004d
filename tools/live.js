// `./build.sh serve`: builds the page quickly, serves it, and builds it again when something of it is saved. Pages that are
// open hear of each new build; www/panels/new-build.js says what they do then.
import { existsSync, watch } from "node:fs";
import { join } from "node:path";
import { compileBindgen, hasPackages, installPackages, bindgenPath, needRust, target } from "./needs.js";
import { compileModules, packageOf, wrapModules } from "./modules.js";
import { Failure, Steps, say, seconds } from "./run.js";
import { occupant, serveFolder } from "./serve.js";
import { watchTree } from "./watch.js";

const PAGE = join(target, "serve", "page");
const EVENTS = "/.synod-builds";
/** An editor writes a file in several steps; they are one change. */
const SETTLE_MS = 60;

/** @typedef {import("node:http").ServerResponse} Response */

export async function serve() {
  const there = await occupant();
  if (there?.ours) {
    say(`This checkout is served already, and rebuilt as you save: ${there.address}`);
    return;
  }
  await needRust({ wasm: true });
  await buildAll();
  /** @type {Set<Response>} */
  const open = new Set();
  const address = await serveFolder(PAGE, {
    head: `<meta name="synod-builds" content="${EVENTS.slice(1)}" />`,
    first: (request, response) => request.url === EVENTS && hold(open, response),
  });
  if (there)
    say(
      `${there.address} is taken by another program, so Synod is at another address.\n` +
        `Browsers keep saved texts for each address: those saved at ${there.address} stay there.`,
    );
  say(`Synod is at ${address}`);
  follow((kind, words) => {
    for (const response of open) response.write(`data: ${JSON.stringify({ kind, words })}\n\n`);
  });
}

/** Keeps a page's request open, to write events into it. @param {Set<Response>} open @param {Response} response */
function hold(open, response) {
  response.writeHead(200, { "content-type": "text/event-stream", "cache-control": "no-store" });
  response.write(":\n\n");
  open.add(response);
  response.on("close", () => open.delete(response));
  return true;
}

/** All that is missing or out of date. What does not wait for each other goes on at the same time. */
async function buildAll() {
  const packages = hasPackages();
  const bindgen = existsSync(bindgenPath());
  const steps = new Steps(2 + (packages ? 0 : 1) + (bindgen ? 0 : 1));
  await Promise.all([
    packages || steps.take("Installing the npm packages", installPackages),
    bindgen || steps.take("Compiling wasm-bindgen (once)", compileBindgen),
    steps.take("Compiling the protocols", (step) => compileModules(step, "quick")),
  ]);
  await steps.take("Making the page", async (step) => {
    await wrapModules(step, "quick");
    await makeThePage();
  });
}

async function makeThePage() {
  const { makePage } = await import("./page.js");
  await makePage(PAGE, packageOf("quick"), { fresh: true });
}

/**
 * Builds again whenever something is saved, and tells of it.
 * @param {(kind: "page" | "style" | "failed", words: string) => void} tell
 */
function follow(tell) {
  /** What has been saved since the last build began. @type {Set<string>} */
  let saved = new Set();
  let building = false;
  const rebuild = async () => {
    if (building || saved.size === 0) return;
    building = true;
    const paths = [...saved];
    saved = new Set();
    const started = performance.now();
    try {
      if (paths.some(isRust)) await compileAgain();
      await makeThePage();
      tell(paths.every((path) => path.endsWith(".css")) ? "style" : "page", paths.join(", "));
      say(`${paths.join(", ")}: built in ${seconds(performance.now() - started)}`);
    } catch (error) {
      const words = error instanceof Failure ? error.message : String(error);
      say(`${words}\nThe page is still that of the last build.`);
      tell("failed", words);
    }
    building = false;
    await rebuild();
  };
  /** @type {NodeJS.Timeout | undefined} */
  let settling;
  const heed = (/** @type {string} */ path) => {
    if (!concerns(path)) return;
    saved.add(path);
    clearTimeout(settling);
    settling = setTimeout(rebuild, SETTLE_MS);
  };
  for (const folder of ["www", "exercises", "src", "macros", "modules", join("tests", "scenarios")])
    watchTree(folder, heed);
  watch(".", (_event, name) => heed(name ?? ""));
}

async function compileAgain() {
  const steps = new Steps(1);
  await steps.take("Compiling the protocols", async (step) => {
    await compileModules(step, "quick");
    await wrapModules(step, "quick");
  });
}

const isRust = (/** @type {string} */ path) => /\.rs$|(^|[\\/])Cargo\.(toml|lock)$/.test(path);
/** What editors leave beside a file that they save is not part of the page. Their other files and folders have no ending. */
const concerns = (/** @type {string} */ path) =>
  !/(^|[\\/])(pkg[\\/]|\.)|~$|\.sw.$|\.tmp$/.test(path) &&
  (isRust(path) || /^(www|exercises|tests)[\\/].*\.\w+$/.test(path));
