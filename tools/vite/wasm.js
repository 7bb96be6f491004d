// Vite plugins for the wasm modules. They are not bundled: the page fetches each from `pkg/` when it first needs it.
import { existsSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { minifySync } from "vite";
import { Failure } from "../../www/system/script.js";
import { bundle } from "../bundle.js";
import { moduleNames } from "../modules.js";
import { pythonSources } from "./python.js";
import { serveFiles } from "./respond.js";

/** Returns the folder that holds a module's files, once they are written. @typedef {(name: string) => Promise<string>} FolderOf */

const NODES_WORKER = "nodes-worker.js";
/** The name of each module, by the addresses of its two files. */
const MODULE_OF = new Map(
  moduleNames.flatMap((name) => [`pkg/${name}.js`, `pkg/${name}_bg.wasm`].map((path) => [path, name])),
);

/** Keeps imports from `pkg` out of the bundle. @returns {import("vite").Plugin} */
export function moduleImports() {
  const isBuild = (/** @type {{ environment: { mode: string } }} */ context) =>
    context.environment.mode === "build";
  return {
    name: "synod:module-imports",
    enforce: "pre",
    transform: {
      filter: { id: /\/www\/wasm\/[\w-]+\.js$/ },
      handler(code) {
        // In dist, `pkg` is beside the scripts. Both paths have the same length, so the source map stays valid.
        return isBuild(this) ? { code: code.replaceAll(/(["`])\.\.\/pkg\//g, " $1./pkg/"), map: null } : null;
      },
    },
    resolveId: {
      filter: { id: /^\.{0,2}\/pkg\/\w+\.js$/ },
      handler(id) {
        return isBuild(this) ? { id, external: true } : `/pkg/${basename(id)}`;
      },
    },
    // The development server reads ahead along imports. The browser gets the real file from `wasmModules`.
    load: { filter: { id: /^\/pkg\// }, handler: () => "" },
  };
}

/**
 * Copies or serves the modules, and the worker for learners' code, which includes one of them.
 * @param {FolderOf} folderOf
 * @param {import("rolldown").Plugin} collector records the packages in that worker
 * @returns {import("vite").Plugin}
 */
export function wasmModules(folderOf, collector) {
  const read = async (/** @type {string} */ path, /** @type {string} */ name) => {
    const file = join(await folderOf(name), basename(path));
    if (!existsSync(file)) throw new Failure(`${file} is missing. Run ./build.sh build first.`);
    return readFileSync(file);
  };
  const nodesWorker = async () => bundleNodesWorker(await folderOf("custom"), collector);
  return {
    name: "synod:wasm-modules",
    configureServer: (server) =>
      serveFiles(server, async (path) => {
        if (path === NODES_WORKER) return nodesWorker();
        const name = MODULE_OF.get(path);
        return name && read(path, name);
      }),
    async buildStart() {
      if (this.environment.mode !== "build") return;
      for (const [fileName, name] of MODULE_OF) {
        const bytes = await read(fileName, name);
        const source = fileName.endsWith(".js")
          ? minifySync(fileName, `${bytes}`, { module: true }).code
          : bytes;
        this.emitFile({ type: "asset", fileName, source });
      }
      this.emitFile({ type: "asset", fileName: NODES_WORKER, source: await nodesWorker() });
    },
  };
}

/**
 * The worker is one file that includes the simulator's JavaScript, because its sandbox cannot fetch.
 * @param {string} folder of the module `custom`
 * @param {import("rolldown").Plugin} collector
 */
function bundleNodesWorker(folder, collector) {
  /** @type {import("rolldown").Plugin} */
  const simulator = {
    name: "synod:simulator",
    resolveId: { filter: { id: /^\.\.\/pkg\// }, handler: (id) => resolve(folder, basename(id)) },
  };
  return bundle(`www/exercises/judge/${NODES_WORKER}`, "esm", {
    // Only Node starts Python with these. The worker gets Pyodide from the page.
    external: ["node:fs", "pyodide"],
    plugins: [simulator, pythonSources(), collector],
  });
}
