// How many steps of nodes run in a second of CPU time, with coverage. That decides how far the deep search of an exercise
// gets. It needs no browser: `node benches/exercise-steps.mjs 3 raft` measures Raft's solutions with three seeds.
import { existsSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { compiledLibrary } from "../www/exercises/grader/python-library.js";
import { exerciseFor, readExercise, scenarioOf, textOf } from "../www/exercises/engine.js";
import { runnerOf } from "../www/exercises/judge/runner.js";
import { LANGUAGES, Program } from "../www/exercises/runtime/program.js";
import { loadPython } from "../www/exercises/runtime/python.js";
import { launchInstalled } from "../www/exercises/runtime/python-interpreter.js";
import { initSync, setProgram } from "../www/wasm/nodes.js";

const SEEDS = Number(process.argv[2] ?? 1);
const ONLY = process.argv.slice(3);
const FOLDER = "www/content/exercises";
const STYLES = /** @type {const} */ ([
  { name: "JavaScript", language: "javascript", file: "solution.js" },
  { name: "Python", language: "python", file: "solution.py" },
  { name: "a Python class", language: "python", file: "classes.py" },
]);

initSync({ module: readFileSync("www/pkg/custom_bg.wasm") });
LANGUAGES.python = await loadPython((options) =>
  launchInstalled({ ...options, stdLibURL: compiledLibrary() }),
);
const program = new Program();
setProgram(program);
const run = runnerOf(program);

/** Plays the runs twice, and measures the second time, when the engine has compiled its hot code. @param {import("../www/exercises/engine.js").CodeScenario[]} scenarios */
function stepsPerSecond(scenarios) {
  for (const scenario of scenarios) run(scenario);
  const start = process.cpuUsage();
  let steps = 0;
  for (const scenario of scenarios) {
    run(scenario);
    steps += program.states.length - 1;
  }
  const { user, system } = process.cpuUsage(start);
  return Math.round((steps * 1e6) / (user + system));
}

for (const { id } of JSON.parse(readFileSync(`${FOLDER}/index.json`, "utf8"))) {
  if (!existsSync(`${FOLDER}/${id}/classes.py`) || (ONLY.length > 0 && !ONLY.includes(id))) continue;
  const whole = await readExercise(id, (path) => readFile(`${FOLDER}/${path}`, "utf8"));
  const figures = STYLES.map(({ name, language, file }) => {
    const code = textOf(readFileSync(`${FOLDER}/${id}/${file}`, "utf8"), "solution");
    const exercise = exerciseFor(whole, language, code);
    const scenarios = exercise.checks
      .filter(({ deep }) => !deep)
      .flatMap((check) =>
        Array.from({ length: SEEDS }, (_, at) => scenarioOf(exercise, check, language, code, at + 1)),
      );
    return `${name} ${stepsPerSecond(scenarios)}`;
  });
  console.log(`${id}, steps per second in the runs of the quick checks: ${figures.join(", ")}`);
}
