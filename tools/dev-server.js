// `./build.sh serve`: compiles the wasm modules quickly, and serves the page with Vite's development server.
// The npm packages may not be installed yet, so this file imports Vite late.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { listen, occupant } from "../www/system/listen.js";
import { LiveModules } from "./live-modules.js";
import { needBuildTools, needRust, target } from "./needs.js";
import { endCommands, say } from "./run.js";

/** Holds the port of the last server of this checkout. */
const PORT_FILE = join(target, "serve", "port");
/** The page until the first build has ended. The header `Refresh` does not reload an address that has a fragment. */
const WAIT =
  "<!doctype html><title>Synod</title><p>Synod is being built. The terminal shows the progress.</p>" +
  "<script>setTimeout(() => location.reload(), 2000)</script>";

export async function serve() {
  const last = existsSync(PORT_FILE) ? Number(readFileSync(PORT_FILE, "utf8")) : undefined;
  const there = await occupant(last);
  if (there?.ours) return sayServed(there.address);
  // The server listens before the first build, so that a second `serve` finds it and does not build into the same folder.
  /** @type {import("node:http").RequestListener} */
  let respond = (_, response) => response.writeHead(503, { "content-type": "text/html" }).end(WAIT);
  const ending = new AbortController();
  const { server, address } = await listen((request, response) => respond(request, response), ending.signal);
  const rival = await occupant();
  if (rival?.ours && rival.address !== address) {
    ending.abort();
    return sayServed(rival.address);
  }
  // Ctrl-C reaches the commands too, but `kill` does not.
  process.once("SIGTERM", () => {
    endCommands();
    process.exit(143);
  });
  const { port } = new URL(address);
  mkdirSync(dirname(PORT_FILE), { recursive: true });
  writeFileSync(PORT_FILE, port);
  const modules = new LiveModules();
  try {
    await needRust({ wasm: true });
    await needBuildTools("Compiling Raft and the editor", (step) => modules.compileFirst(step));
    respond = (await startVite(server, modules)).middlewares;
  } catch (error) {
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
  modules.on("optimised", () =>
    say(`The optimised build is ready. Reload ${address} to run simulations faster.`),
  );
  modules.complete();
}

/** @param {string} address */
const sayServed = (address) =>
  say(
    `Another "./build.sh serve" already runs for this checkout, at ${address}\n` +
      "It rebuilds as you save. To use another port, stop it first.",
  );

/** @param {import("node:http").Server} server which also carries Vite's WebSocket @param {LiveModules} modules */
async function startVite(server, modules) {
  const { createServer, mergeConfig } = await import("vite");
  const { pageConfig } = await import("../www/vite.config.js");
  const { rust } = await import("./vite/rust.js");
  const { offlineCopy } = await import("./vite/service-worker.js");
  return createServer(
    mergeConfig(
      pageConfig("development", (name) => modules.folderOf(name)),
      {
        configFile: false,
        clearScreen: false,
        plugins: [rust(modules), offlineCopy(modules)],
        server: { middlewareMode: true, ws: { server } },
      },
    ),
  );
}
