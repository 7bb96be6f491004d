// `./build.sh serve`: builds the page quickly, serves it, and rebuilds it when a source file is saved. The server
// notifies open pages of each new build, and www/panels/new-build.js handles the notification.
import { existsSync, mkdirSync, readFileSync, watch, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { compileBindgen, hasPackages, installPackages, bindgenPath, needRust, target } from "./needs.js";
import { compileModules, packageOf, wrapModules } from "./modules.js";
import { Rebuilds } from "./rebuilds.js";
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
/** The page until the first build has ended. The header `Refresh` does not reload an address that has a fragment. */
const WAIT =
  "<!doctype html><title>Synod</title><p>Synod is being built. The terminal shows the progress.</p>" +
  "<script>setTimeout(() => location.reload(), 2000)</script>";
/** An editor writes a file in several steps; they are one change. */
const SETTLE_MS = 60;

/** @typedef {import("node:http").ServerResponse} Response */
/** @typedef {{ kind: "page" | "style" | "failed", words: string }} Build */

export async function serve() {
  const last = existsSync(PORT_FILE) ? Number(readFileSync(PORT_FILE, "utf8")) : undefined;
  const there = await occupant(last);
  if (there?.ours) return sayServed(there.address);
  // The server listens before the first build, so that a second `serve` finds it and does not build into the same folder.
  const pages = new Pages();
  const ending = new AbortController();
  const first = pages.respond.bind(pages);
  const address = await serveFolder(PAGE, { head: HEAD, first, signal: ending.signal });
  const rival = await occupant();
  if (rival?.ours && rival.address !== address) {
    ending.abort();
    return sayServed(rival.address);
  }
  const { port } = new URL(address);
  mkdirSync(dirname(PORT_FILE), { recursive: true });
  writeFileSync(PORT_FILE, port);
  const rebuilds = new Rebuilds((paths) => rebuild(paths, pages));
  const stopWatching = watchSources(rebuilds);
  try {
    await needRust({ wasm: true });
    await buildAll();
  } catch (error) {
    stopWatching();
    ending.abort();
    throw error;
  }
  pages.isBuilt = true;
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
  await rebuilds.start();
}

/** @param {string} address */
const sayServed = (address) => say(`This checkout is served already, and rebuilt as you save: ${address}`);

/** The open pages, and the state of the build that they need to know. */
export class Pages {
  isBuilt = false;
  /** @type {Set<Response>} */
  #streams = new Set();
  /** The event of the last build, if that failed. */
  #failure = "";

  /**
   * Responds to a request for the events, and to every request before the first build has ended.
   * @param {import("node:http").IncomingMessage} request @param {Response} response
   */
  respond(request, response) {
    if (request.url === EVENTS) {
      response.writeHead(200, { "content-type": "text/event-stream", "cache-control": "no-store" });
      response.write(`:\n\n${this.#failure}`);
      this.#streams.add(response);
      response.on("close", () => this.#streams.delete(response));
      return true;
    }
    if (this.isBuilt) return false;
    response.writeHead(503, { "content-type": "text/html", connection: "close" }).end(WAIT);
    return true;
  }

  /** @param {Build} build */
  notify(build) {
    const event = `data: ${JSON.stringify(build)}\n\n`;
    this.#failure = build.kind === "failed" ? event : "";
    for (const response of this.#streams) response.write(event);
  }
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

/** Builds after these files were saved, and reports the result. @param {string[]} paths @param {Pages} pages */
async function rebuild(paths, pages) {
  const started = performance.now();
  try {
    if (paths.some(isRust)) await compileAgain();
    await makeThePage();
    const kind = paths.every((path) => path.endsWith(".css")) ? "style" : "page";
    pages.notify({ kind, words: paths.join(", ") });
    say(`${paths.join(", ")}: built in ${seconds(performance.now() - started)}`);
    return true;
  } catch (error) {
    const words = causeOf(error);
    say(`${words}\nThe server keeps serving the last good build.`);
    pages.notify({ kind: "failed", words });
    return false;
  }
}

/** The first error of the Rust compiler with its file and line, or else the error's message. @param {unknown} error */
export function causeOf(error) {
  if (!(error instanceof Error)) return String(error);
  const [, message, place] = /\berror(?:\[\w+\])?: (.*)\n +--> (.*)/.exec(String(error.cause)) ?? [];
  return place ? `${place}: ${message}` : error.message;
}

/** Reports each saved source file. Returns a function that stops it. @param {Rebuilds} rebuilds */
function watchSources(rebuilds) {
  /** @type {NodeJS.Timeout | undefined} */
  let settling;
  const onSave = (/** @type {string} */ path) => {
    if (!concerns(path)) return;
    rebuilds.add(path);
    clearTimeout(settling);
    settling = setTimeout(() => rebuilds.run(), SETTLE_MS);
  };
  const folders = ["www", "exercises", "src", "macros", "modules", join("tests", "scenarios")];
  const stops = folders.map((folder) => watchTree(folder, onSave));
  const root = watch(".", (_event, name) => onSave(name ?? ""));
  return () => {
    root.close();
    for (const stop of stops) stop();
  };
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
