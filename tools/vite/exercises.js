// The files that the page of the exercises fetches: their content, Python, and the worker for students' code.
import { readFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import { loadExercise } from "../../www/exercises/grader/exercises.js";
import { exerciseFile, exercisePaths, listExercises } from "../../www/system/exercise-files.js";
import { bundle } from "../bundle.js";
import { pythonFiles, pythonSources } from "./python.js";

export { PYODIDE } from "./python.js";

const NODES_WORKER = "nodes-worker.js";

/**
 * Returns a function that reads each file, by its address.
 * @param {import("./wasm.js").FolderOf} folderOf
 * @param {import("rolldown").Plugin} collector records the packages in the worker
 * @returns {[string, import("./content.js").Reader][]}
 */
export const exerciseFiles = (folderOf, collector) => [
  ...exercisePaths(".").map(
    (path) => /** @type {[string, () => Promise<Buffer>]} */ ([`exercises/${path}`, () => readChecked(path)]),
  ),
  ["exercises/index.json", () => JSON.stringify(listExercises("."))],
  ...pythonFiles(),
  [NODES_WORKER, async () => bundleNodesWorker(await folderOf("custom"), collector)],
];

/** A folder that no list names may hold an unfinished exercise. @param {string} path */
async function readChecked(path) {
  const id = /^(.+)\/exercise\.json$/.exec(path)?.[1];
  if (id && listExercises(".").some((entry) => entry.id === id)) await loadExercise(".", id);
  return readFileSync(exerciseFile(".", path));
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
  return bundle(`www/exercises/sandbox/${NODES_WORKER}`, "esm", {
    // Only Node starts Python with these. The worker gets Pyodide from the page.
    external: ["node:fs", "pyodide"],
    plugins: [simulator, pythonSources(), collector],
  });
}
