// `./build.sh serve`: builds the page quickly, serves it, and rebuilds it when a source file is saved. The server
// notifies open pages of each new build, and www/panels/new-build.js handles the notification.
import { existsSync, mkdirSync, readFileSync, watch, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Chunks } from "./chunks.js";
import { compileBindgen, hasPackages, installPackages, bindgenPath, needRust, target } from "./needs.js";
import { compileModules, packageOf, wrapModules } from "./modules.js";
import { Pages } from "./open-pages.js";
import { Rebuilds } from "./rebuilds.js";
import { Steps, say, seconds } from "./run.js";
import { occupant, serveFolder } from "./serve.js";
import { watchTree } from "./watch.js";

const PAGE = join(target, "serve", "page");
/** Holds the port of the last server of this checkout. */
const PORT_FILE = join(target, "serve", "port");
/** Chunks of earlier builds. */
const CHUNKS = join(target, "serve", "chunks");
/** Without optimisation, a change of a widely used type leaves much more of the compiler's earlier work valid. */
const UNOPTIMISED = ["--config", "profile.quick.package.synod.opt-level=0"];
/** After a rebuild that takes longer, the server suggests `serve unoptimised`. */
const SLOW_MS = 30_000;
/** An editor writes a file in several steps; they are one change. */
const SETTLE_MS = 60;

/** @typedef {{ isOptimised: boolean }} Options */

/** @param {Options} options */
export async function serve(options) {
  const last = existsSync(PORT_FILE) ? Number(readFileSync(PORT_FILE, "utf8")) : undefined;
  const there = await occupant(last);
  if (there?.ours) return sayServed(there.address);
  // The server listens before the first build, so that a second `serve` finds it and does not build into the same folder.
  const pages = new Pages();
  const chunks = new Chunks(CHUNKS);
  const ending = new AbortController();
  const address = await serveFolder(PAGE, {
    head: () => pages.head(),
    first: (request, response) => pages.respond(request, response) || chunks.respond(request, response),
    signal: ending.signal,
  });
  const rival = await occupant();
  if (rival?.ours && rival.address !== address) {
    ending.abort();
    return sayServed(rival.address);
  }
  const { port } = new URL(address);
  mkdirSync(dirname(PORT_FILE), { recursive: true });
  writeFileSync(PORT_FILE, port);
  const publish = async () => {
    const { makePage } = await import("./page.js");
    pages.built(await makePage(PAGE, packageOf("quick"), { fresh: true }));
    chunks.keep(PAGE);
  };
  const rebuilds = new Rebuilds((paths) =>
    rebuild(paths, publish, options).then(
      () => true,
      (error) => {
        say(`${causeOf(error)}\nThe server keeps serving the last good build.`);
        pages.failed(causeOf(error));
        return false;
      },
    ),
  );
  const stopWatching = watchSources(rebuilds);
  try {
    await needRust({ wasm: true });
    await buildAll(publish, options);
  } catch (error) {
    stopWatching();
    ending.abort();
    throw error;
  }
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
const sayServed = (address) =>
  say(
    `Another "./build.sh serve" already runs for this checkout, at ${address}\n` +
      "It rebuilds as you save. To use another port or other options, stop it first.",
  );

/** @param {import("./run.js").Step} step @param {Options} options */
const compile = (step, { isOptimised }) => compileModules(step, "quick", isOptimised ? [] : UNOPTIMISED);

/**
 * Builds everything that is missing or out of date. Independent steps run in parallel.
 * @param {() => Promise<void>} publish makes the page and notifies the open ones
 * @param {Options} options
 */
async function buildAll(publish, options) {
  const packages = hasPackages();
  const bindgen = existsSync(bindgenPath());
  const steps = new Steps(2 + (packages ? 0 : 1) + (bindgen ? 0 : 1));
  await Promise.all([
    packages || steps.take("Installing the npm packages", installPackages),
    bindgen || steps.take("Compiling wasm-bindgen (once)", compileBindgen),
    steps.take("Compiling the protocols", (step) => compile(step, options)),
  ]);
  await steps.take("Making the page", async (step) => {
    await wrapModules(step, "quick");
    await publish();
  });
}

/**
 * Builds after these files were saved.
 * @param {string[]} paths
 * @param {() => Promise<void>} publish
 * @param {Options} options
 */
async function rebuild(paths, publish, options) {
  const started = performance.now();
  if (paths.some(isRust))
    await new Steps(1).take("Compiling the protocols", async (step) => {
      await compile(step, options);
      await wrapModules(step, "quick");
    });
  await publish();
  const ms = performance.now() - started;
  say(`${paths.join(", ")}: built in ${seconds(ms)}`);
  if (ms > SLOW_MS && options.isOptimised)
    say('"./build.sh serve unoptimised" compiles such changes faster. Simulations are slower there.');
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

const isRust = (/** @type {string} */ path) => /\.rs$|(^|[\\/])Cargo\.(toml|lock)$/.test(path);
/** Whether a path is a source file. Editors' backup and swap files are not, and neither are names without an extension. */
const concerns = (/** @type {string} */ path) =>
  !/(^|[\\/])(pkg[\\/]|\.)|~$|\.sw.$|\.tmp$/.test(path) &&
  (isRust(path) || /^(www|exercises|tests)[\\/].*\.\w+$/.test(path));
