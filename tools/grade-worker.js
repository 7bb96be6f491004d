// The process in which tools/grade.js runs a learner's code.
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { runCheck } from "../www/features/exercises/checks.js";
import { exerciseFor, readExercise } from "../www/features/exercises/format.js";
import { LANGUAGES, Program } from "../www/protocols/custom/program.js";
import { loadPython } from "../www/protocols/custom/python.js";
import { initSync, run as runScenario, setProgram } from "../www/wasm/nodes.js";
import { exerciseFile } from "./exercises.js";

initSync({ module: readFileSync("www/pkg/custom_bg.wasm") });
// Python takes seconds to start.
if (process.argv.includes("python")) LANGUAGES.python = await loadPython();

const own = process;
// What the code could otherwise reach through the global object.
for (const name of ["process", "fetch", "WebSocket", "EventSource", "BroadcastChannel"])
  Reflect.deleteProperty(globalThis, name);

let beatAt = 0;
const beat = () => {
  if (performance.now() - beatAt < 200) return;
  beatAt = performance.now();
  own.send?.({ beat: true });
};
const program = new Program({ onBeat: beat });
setProgram(program);
const run = (/** @type {Scenario} */ scenario) => {
  beat();
  return program.withLine(runScenario(scenario));
};

own.on("message", async (/** @type {import("./grade.js").Task} */ { id, language, code, name }) => {
  const whole = await readExercise(id, (path) => readFile(exerciseFile(".", path), "utf8"));
  const exercise = exerciseFor(whole, language, code);
  const check = exercise.checks.find((each) => each.name === name);
  if (check) own.send?.({ verdict: runCheck(run, exercise, check, language, code) });
});
