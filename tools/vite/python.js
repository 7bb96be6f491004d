// Python's files in the page. They are not bundled, so that only those who run Python download them.
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { compiledLibrary } from "../../www/exercises/grader/python-library.js";
import { readJson } from "../../www/system/files.js";

export const PYODIDE = "node_modules/pyodide";
const FILES = ["pyodide.mjs", "pyodide.asm.mjs", "pyodide.asm.wasm", "python_stdlib.zip"];

/** @param {string} name */
const pathOf = (name) => (name.endsWith(".zip") ? compiledLibrary() : join(PYODIDE, name));

/** Returns a function that reads each file, by its address. @returns {[string, () => string | Buffer][]} */
export function pythonFiles() {
  return [
    ["python/index.json", index],
    ...FILES.map(
      (name) => /** @type {[string, () => Buffer]} */ ([`python/${name}`, () => readFileSync(pathOf(name))]),
    ),
  ];
}

/** The sizes let the page show progress. The list of packages is empty, because nodes can install none. */
function index() {
  const sizes = Object.fromEntries(FILES.map((name) => [name, statSync(pathOf(name)).size]));
  const { info } = readJson(join(PYODIDE, "pyodide-lock.json"));
  return JSON.stringify({ sizes, lock: { info, packages: {} } });
}

/** @returns {import("rolldown").Plugin} a plugin that puts the runtime's .py files into a bundle */
export const pythonSources = () => ({
  name: "synod:python-sources",
  load: {
    filter: { id: /python-sources\.js$/ },
    // The query makes Node read the files again after a change.
    handler: async (id) =>
      `export default ${JSON.stringify((await import(`${pathToFileURL(id)}?${Date.now()}`)).default)};`,
  },
});
