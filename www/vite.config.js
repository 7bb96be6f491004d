// Vite's configuration. `npx vite build www` makes dist from www and the wasm modules in www/pkg, without Rust.
// Run it at the top of the checkout. `./build.sh serve` uses this configuration too (tools/dev-server.js).
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { defineConfig } from "vite";
import { TARGET } from "../tools/bundle.js";
import { CORE_MODULES, packageOf } from "../tools/modules.js";
import { target } from "../tools/needs.js";
import { content } from "../tools/vite/content.js";
import { Notices } from "../tools/vite/notices.js";
import { reportPlayer } from "../tools/vite/report-player.js";
import { OFFLINE_COPY, serviceWorker } from "../tools/vite/service-worker.js";
import { syntax } from "../tools/vite/syntax.js";
import { moduleImports, wasmModules } from "../tools/vite/wasm.js";
import { readRequirements } from "./system/requirements.js";
import { rustFiles } from "./system/rust-files.js";

/**
 * Without www/extras or www/exercises, the core is built alone. The address is computed, because Vite bundles this file with
 * all imports that it can see.
 * @type {typeof import("../tools/vite/exercises.js") | undefined}
 */
const exercises =
  existsSync("www/extras") && existsSync("www/exercises")
    ? await import(pathToFileURL("tools/vite/exercises.js").href)
    : undefined;

/** @type {import("vite").Plugin} */
const coreAlone = {
  name: "synod:core-alone",
  load: { filter: { id: /\/www\/app\/extras\.js$/ }, handler: () => "" },
};

/**
 * @param {string} mode
 * @param {import("../tools/vite/wasm.js").FolderOf} [folderOf] by default, the modules have been built already
 * @returns {import("vite").UserConfig}
 */
export function pageConfig(mode, folderOf) {
  const isOfflineCopy = mode === OFFLINE_COPY.mode;
  // The default suite builds no side tool's module. The exercises' files and the report's player each include one.
  const sideFiles = mode === "core" ? undefined : exercises;
  const folder = packageOf(isOfflineCopy ? "quick" : "published");
  const cacheDir = resolve(target, "serve", "vite");
  const notices = new Notices(exercises && [exercises.PYODIDE]);
  folderOf ??= async () => folder;
  return {
    root: resolve("www"),
    // The page works in any folder of a web server.
    base: "./",
    // An unknown address gets status 404, not the start page.
    appType: "mpa",
    publicDir: false,
    // A build would list hundreds of files.
    logLevel: mode === "development" ? "info" : "warn",
    cacheDir,
    plugins: [
      content(() => [
        ...rustFiles(),
        ["requirements.json", () => JSON.stringify(readRequirements())],
        ...(sideFiles?.exerciseFiles(folderOf, notices.collector()) ?? []),
      ]),
      syntax(),
      moduleImports(),
      wasmModules(folderOf, mode === "core" ? CORE_MODULES : undefined),
      notices.writer(),
      exercises ? sideFiles && !isOfflineCopy && reportPlayer(folderOf) : coreAlone,
      serviceWorker({ fresh: isOfflineCopy }),
    ],
    build: {
      outDir: resolve(isOfflineCopy ? OFFLINE_COPY.folder : "dist"),
      emptyOutDir: true,
      target: TARGET,
      sourcemap: !isOfflineCopy,
      cssCodeSplit: false,
      // The single file has no address from which a chunk could be preloaded.
      modulePreload: false,
      reportCompressedSize: false,
      // The editors and the charts are large, and only their own pages fetch them.
      chunkSizeWarningLimit: 1000,
      rolldownOptions: {
        output: fileNames("main.js"),
        checks: { bundlerTimings: false },
        // Loading the judge has no effect. So a page that only reads an exercise through engine.js does not get the search.
        treeshake: { moduleSideEffects: [{ test: /www.exercises.judge./, sideEffects: false }] },
      },
    },
    worker: {
      format: "es",
      plugins: () => [moduleImports(), notices.collector()],
      // tools/single.js needs each worker in one file.
      rolldownOptions: { output: { ...fileNames("[name].js"), codeSplitting: false } },
    },
    // Vite looks for all packages at the start. If it found one later, it would reload the page.
    optimizeDeps: {
      entries: ["index.html", "**/*-worker.js", "!**/nodes-worker.js"],
      rolldownOptions: { external: [/^\.\.\/pkg\//] },
    },
    server: {
      host: "127.0.0.1",
      cors: false,
      fs: { allow: [resolve("www"), resolve("node_modules"), cacheDir] },
      watch: { ignored: [join(resolve("www"), "pkg", "**")] },
    },
  };
}

/**
 * All scripts are at the top of dist, beside `pkg`. Only chunks have a hash in their names.
 * @param {string} entryFileNames
 * @returns {import("rolldown").OutputOptions}
 */
const fileNames = (entryFileNames) => ({
  entryFileNames,
  assetFileNames: "[name][extname]",
  hashCharacters: "base36",
  // Each feature has a page.js and each protocol a view.js, so their chunks take the name of the folder.
  chunkFileNames: ({ name, facadeModuleId }) =>
    `${facadeModuleId && /^(page|view)$/.test(name) ? basename(dirname(facadeModuleId)) : name}-[hash].js`,
});

export default defineConfig(({ mode }) => pageConfig(mode));
