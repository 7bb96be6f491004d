// `./build.sh serve`: builds the page quickly, serves it, and rebuilds it when a source file is saved. The server
// notifies open pages of each new build, and www/panels/new-build.js handles the notification.
import { existsSync, readFileSync, watch, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compileBindgen, hasPackages, installPackages, bindgenPath, needRust, target } from "./needs.js";
import { compileModules, packageOf, wrapModules } from "./modules.js";
import { Steps, say, seconds } from "./run.js";
import { occupant, serveFolder } from "./serve.js";
import { watchTree } from "./watch.js";

const PAGE = join(target, "serve", "page");
/** Holds the port of the last server of this checkout. */
const PORT_FILE = join(target, "serve", "port");
export const EVENTS = "/.synod-builds";
/** What the server adds to the head of the page. */
export const HEAD =
  `<meta name="synod-builds" content="${EVENTS.slice(1)}" />` +
  `<script type="module" src="panels/new-build.js"></script>`;
/** An editor writes a file in several steps; they are one change. */
const SETTLE_MS = 60;

/** @typedef {import("node:http").ServerResponse} Response */

export async function serve() {
  const last = existsSync(PORT_FILE) ? Number(readFileSync(PORT_FILE, "utf8")) : undefined;
  const there = await occupant(last);
  if (there?.ours) {
    say(`This checkout is served already, and rebuilt as you save: ${there.address}`);
    return;
  }
  await needRust({ wasm: true });
  await buildAll();
  /** @type {Set<Response>} */
  const open = new Set();
  const address = await serveFolder(PAGE, {
    head: HEAD,
    first: (request, response) => request.url === EVENTS && hold(open, response),
  });
  const { port } = new URL(address);
  writeFileSync(PORT_FILE, port);
  if (!there && last && last !== Number(port))
    say(
      `Synod was last served at port ${last}. Browsers keep saved texts for each address: those saved there stay there.`,
    );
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

/** Builds everything that is missing or out of date. Independent steps run in parallel. */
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
 * Rebuilds whenever a source file is saved, and reports the result.
 * @param {(kind: "page" | "style" | "failed", words: string) => void} notify
 */
function follow(notify) {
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
      notify(paths.every((path) => path.endsWith(".css")) ? "style" : "page", paths.join(", "));
      say(`${paths.join(", ")}: built in ${seconds(performance.now() - started)}`);
    } catch (error) {
      const words = error instanceof Error ? error.message : String(error);
      say(`${words}\nThe server keeps serving the last good build.`);
      notify("failed", words);
    }
    building = false;
    await rebuild();
  };
  /** @type {NodeJS.Timeout | undefined} */
  let settling;
  const onSave = (/** @type {string} */ path) => {
    if (!concerns(path)) return;
    saved.add(path);
    clearTimeout(settling);
    settling = setTimeout(rebuild, SETTLE_MS);
  };
  for (const folder of ["www", "exercises", "src", "macros", "modules", join("tests", "scenarios")])
    watchTree(folder, onSave);
  watch(".", (_event, name) => onSave(name ?? ""));
}

async function compileAgain() {
  const steps = new Steps(1);
  await steps.take("Compiling the protocols", async (step) => {
    await compileModules(step, "quick");
    await wrapModules(step, "quick");
  });
}

const isRust = (/** @type {string} */ path) => /\.rs$|(^|[\\/])Cargo\.(toml|lock)$/.test(path);
/** Whether a path is a source file. Editors' backup and swap files are not, and neither are names without an extension. */
const concerns = (/** @type {string} */ path) =>
  !/(^|[\\/])(pkg[\\/]|\.)|~$|\.sw.$|\.tmp$/.test(path) &&
  (isRust(path) || /^(www|exercises|tests)[\\/].*\.\w+$/.test(path));
