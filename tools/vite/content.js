// A Vite plugin for the files that the page fetches as they are. Released addresses stay, so some differ from the folders in www.
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { TEACHERS_FOLDER, exerciseFile, exercisePaths, listExercises } from "../exercises.js";
import { filesBelow, readJson } from "../files.js";
import { serveFiles } from "./respond.js";
import { checkSyntax } from "./syntax.js";

const CONTENT = "www/content";
/** The interpreter for nodes that are written in Python. */
const PYTHON = "node_modules/@micropython/micropython-webassembly-pyscript/micropython.wasm";
/** Ready scenarios whose nodes have code of their own, in a folder among the exercises. */
const FREE_RUNS = "free/";

/** Scripts that are not bundled: they run before the modules, and also in old browsers. */
const PLAIN_SCRIPTS = { "theme.js": "www/app/theme.js", "old-browser.js": "www/app/old-browser.js" };

/** The page uses these files, but Vite does not see them imported. They include the sources of the worker for learners' code. */
const FETCHED = /^(www|exercises)[\\/](?!.*[\\/]\.).*\.(js|json|py|svg|html)$/;

/** @returns {import("vite").Plugin} */
export function content() {
  /** @type {ReturnType<typeof staticFiles> | undefined} */
  let served;
  return {
    name: "synod:content",
    buildStart() {
      if (this.environment.mode !== "build") return;
      for (const [fileName, read] of staticFiles())
        this.emitFile({ type: "asset", fileName, source: read() });
    },
    configureServer(server) {
      server.watcher.add(resolve(TEACHERS_FOLDER));
      serveFiles(server, async (path) => (served ??= staticFiles()).get(path)?.());
    },
    hotUpdate({ file, modules }) {
      if (this.environment.name !== "client" || modules.length > 0 || !FETCHED.test(relative(".", file)))
        return;
      served = undefined;
      this.environment.hot.send({ type: "full-reload" });
      this.environment.logger.info(`page reload ${relative(".", file)}`, { timestamp: true });
    },
  };
}

/** Returns a function that reads each file, by its address. @returns {Map<string, () => string | Buffer>} */
function staticFiles() {
  const sources = sourcesByAddress();
  /** @type {Map<string, () => string | Buffer>} */
  const files = new Map(
    Object.entries(sources).map(([address, path]) => [address, () => readFileSync(path)]),
  );
  for (const [address, path] of Object.entries(PLAIN_SCRIPTS))
    files.set(address, () => {
      const code = readFileSync(path, "utf8");
      checkSyntax(path, code);
      return code;
    });
  files.set("exercises/index.json", () => JSON.stringify(listExercises(".")));
  // One request fetches all ready scenarios of a protocol.
  for (const protocol of [...readdirSync(join(CONTENT, "scenarios")), "custom"]) {
    const folder = `lessons/${protocol}`;
    if (!sources[`${folder}/index.json`]) continue;
    const read = (/** @type {string} */ name) =>
      readJson(
        sources[`${folder}/${name}.json`] ?? join(dirname(sources[`${folder}/index.json`]), `${name}.json`),
      );
    const lessonOf = (/** @type {string} */ name) => {
      const steps = join(CONTENT, "steps", protocol, `${name}.json`);
      return { name, scenario: read(name), guide: existsSync(steps) ? readJson(steps) : undefined };
    };
    files.set(`${folder}/all.json`, () => JSON.stringify(read("index").map(lessonOf)));
  }
  return files;
}

function sourcesByAddress() {
  /** @type {Record<string, string>} */
  const sources = {
    "icon.svg": "www/app/icon.svg",
    "sandbox.html": "www/lib/sandbox.html",
    "micropython.wasm": PYTHON,
    "points/custom.json": exerciseFile(".", `${FREE_RUNS}points.json`),
  };
  const add = (/** @type {string} */ folder, /** @type {(path: string) => string} */ addressOf) => {
    for (const path of filesBelow(join(CONTENT, folder)))
      sources[addressOf(path)] = join(CONTENT, folder, path);
  };
  add("scenarios", (path) => `lessons/${path}`);
  add("points", (path) => `points/${path}`);
  add("course", (path) => `learn/${path}`);
  // The page fetches a counterexample by the name of its mutant.
  add("counterexamples", (path) => `counterexamples/${path.replace("/mutant-", "/").replaceAll("-", "_")}`);
  for (const path of exercisePaths(".")) {
    sources[`exercises/${path}`] = exerciseFile(".", path);
    if (path.startsWith(FREE_RUNS))
      sources[`lessons/custom/${path.slice(FREE_RUNS.length)}`] = exerciseFile(".", path);
  }
  return sources;
}
