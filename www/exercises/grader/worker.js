// A process of the grader. It is either the examiner, or the recorder that runs the code of one file: see
// www/exercises/judge/examiner.js. Tasks and answers are lines of JSON on file descriptor 3. An empty line is a heartbeat.
import { existsSync, readFileSync, readSync, writeSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import "../descriptors.js";
import { examine } from "../judge/examiner.js";
import { harmAfter } from "../judge/harm.js";
import { record } from "../judge/recorder.js";
import { placesOf } from "../judge/rules/places.js";
import { runnerOf } from "../judge/runner.js";
import { LANGUAGES, Program } from "../runtime/program.js";
import { initSync, setProgram } from "../../wasm/nodes.js";

const CHANNEL = 3;
const NEWLINE = 10;
const HEARTBEAT_MS = 200;
const CLOCK_STEP_MS = 1;
/** The learner's code could otherwise reach these through the global object. */
const BLOCKED_GLOBALS = ["process", "fetch", "WebSocket", "EventSource", "BroadcastChannel"];

const [role, heap_mb, pythonFolder, pythonLibrary] = process.argv.slice(2);
const own = process;
const chunk = Buffer.alloc(2 ** 16);

// The limits on the learner's code read this clock. It leaves out the time in which the process waits for a core.
const clock = { now_ms: Date.now(), real_ms: 0, cpu_ms: 0 };
Date.now = () => {
  const real_ms = performance.now();
  // Reading the CPU time is slow, so the clock advances in steps.
  if (real_ms - clock.real_ms < CLOCK_STEP_MS) return clock.now_ms;
  const { user, system } = own.cpuUsage();
  const cpu_ms = (user + system) / 1000;
  clock.now_ms += Math.min(real_ms - clock.real_ms, cpu_ms - clock.cpu_ms);
  Object.assign(clock, { real_ms, cpu_ms });
  return clock.now_ms;
};

let beatAt = 0;
const program = new Program({
  onBeat: () => void (performance.now() - beatAt > HEARTBEAT_MS && writeLine("")),
});
initSync({ module: readFileSync(new URL("../../pkg/custom_bg.wasm", import.meta.url)) });
setProgram(program);

/** @type {Record<string, (given: any) => unknown>} */
const tasks =
  role === "examiner"
    ? { examine: (given) => examine(given, program) }
    : {
        record: (question) => record(question, program),
        harm: ({ scenario, check, failure, code }) =>
          harmAfter(runnerOf(program), [scenario], check, failure, code),
        places: (failed) => placesOf(runnerOf(program), failed, program.onBeat),
        states: (scenario) =>
          record({ scenario }, program) &&
          program.states.map(({ before, input, commands, dead }) => ({ before, input, commands, dead })),
      };
if (pythonFolder) await startPython(pythonFolder, pythonLibrary);
for (const name of BLOCKED_GLOBALS) Reflect.deleteProperty(globalThis, name);
writeLine("{}");

// This loop never returns to the event loop. So the learner's promises never continue, and `import()` gives it nothing.
for (;;) {
  const { task, given } = JSON.parse(readLine());
  try {
    writeLine(JSON.stringify({ result: tasks[task](given) }));
  } catch (error) {
    writeLine(JSON.stringify({ error: String(error) }));
  }
}

/** @param {string} folder Pyodide's npm package, or the page's copy of its files @param {string} [library] if it is elsewhere */
async function startPython(folder, library = join(folder, "python_stdlib.zip")) {
  const { loadPython } = await import("../runtime/python.js");
  const { launchInNode } = await import("../runtime/python-interpreter.js");
  const pyodide = await import(pathToFileURL(join(folder, "pyodide.mjs")).href);
  const index = join(folder, "index.json");
  const lock = existsSync(index) && JSON.stringify(JSON.parse(readFileSync(index, "utf8")).lock);
  const files = { indexURL: folder, stdLibURL: library, ...(lock && { lockFileContents: lock }) };
  LANGUAGES.python = await loadPython(
    (options) => launchInNode(pyodide, { ...options, ...files }),
    heap_mb ? { heap_mb: Number(heap_mb) } : {},
  );
}

/** Ends the process when the grader has gone. The grader sends a task only after the answer to the last one. */
function readLine() {
  const parts = [];
  do {
    const count = readSync(CHANNEL, chunk);
    if (count === 0) own.exit();
    parts.push(Buffer.from(chunk.subarray(0, count)));
  } while (parts[parts.length - 1].at(-1) !== NEWLINE);
  return Buffer.concat(parts).toString();
}

/** @param {string} text */
function writeLine(text) {
  const bytes = Buffer.from(`${text}\n`);
  for (let done = 0; done < bytes.length;) done += writeSync(CHANNEL, bytes, done);
  beatAt = performance.now();
}
