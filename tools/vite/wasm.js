// Vite plugins for the wasm modules. They are not bundled: the page fetches each from `pkg/` when it first needs it.
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { minifySync } from "vite";
import { Failure } from "../../www/system/script.js";
import { moduleNames } from "../modules.js";
import { serveFiles } from "./respond.js";

/** Returns the folder that holds a module's files, once they are written. @typedef {(name: string) => Promise<string>} FolderOf */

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
 * Serves the modules, or copies them into the page.
 * @param {FolderOf} folderOf
 * @param {string[]} [copied] by default all
 * @returns {import("vite").Plugin}
 */
export function wasmModules(folderOf, copied = moduleNames) {
  const read = async (/** @type {string} */ path, /** @type {string} */ name) => {
    const file = join(await folderOf(name), basename(path));
    if (!existsSync(file)) throw new Failure(`${file} is missing. Run ./build.sh build first.`);
    return readFileSync(file);
  };
  return {
    name: "synod:wasm-modules",
    configureServer: (server) =>
      serveFiles(server, async (path) => {
        const name = MODULE_OF.get(path);
        return name && read(path, name);
      }),
    async buildStart() {
      if (this.environment.mode !== "build") return;
      for (const [fileName, name] of MODULE_OF) {
        if (!copied.includes(name)) continue;
        const bytes = await read(fileName, name);
        const source = fileName.endsWith(".js")
          ? minifySync(fileName, `${bytes}`, { module: true }).code
          : bytes;
        this.emitFile({ type: "asset", fileName, source });
      }
    },
  };
}
