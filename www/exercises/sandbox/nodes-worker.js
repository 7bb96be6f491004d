// The worker that runs the learner's code, with its own simulator. It cannot fetch anything, so it is bundled into one
// file, and sandbox.js sends it the wasm modules. A second such worker only examines records.

import "../descriptors.js";
import { runCheck } from "../judge/checks.js";
import { examine } from "../judge/examiner.js";
import { record } from "../judge/recorder.js";
import { placesOf } from "../judge/rules/places.js";
import { runnerOf } from "../judge/runner.js";
import { shrinkFailure } from "../judge/shrink.js";
import { runByHand } from "../runtime/by-hand.js";
import { LANGUAGES, Program } from "../runtime/program.js";
import { loadPython } from "../runtime/python.js";
import { launchFrom, setGlobal } from "./python-launch.js";
import { walkStep } from "../runtime/walk/index.js";
import { Simulation, initSync, setProgram } from "../../wasm/nodes.js";

/** The worker removes these network and storage APIs. The frame's policy blocks them too. */
const BLOCKED_GLOBALS = `fetch XMLHttpRequest WebSocket WebTransport EventSource indexedDB caches
  BroadcastChannel`.split(/\s+/);

let beatAt = 0;
let current = 0;
const post = (/** @type {Partial<import("./tasks").WorkerMessage>} */ message) => {
  beatAt = performance.now();
  postMessage({ id: current, ...message });
};
const onBeat = () => {
  if (performance.now() - beatAt > 100) post({});
};

const plain = new Program({ onBeat });
const traced = new Program({ traced: true, onBeat });

const run = runnerOf(plain);

/** @type {ReturnType<typeof loadPython> | undefined} */
let python;

/** @type {import("./tasks").Tasks} */
const tasks = {
  start: (bytes) => {
    initSync({ module: bytes });
    for (const name of BLOCKED_GLOBALS) setGlobal(name, undefined);
    return true;
  },
  load: async (given) => {
    python ??= loadPython(launchFrom(given)); // one interpreter is enough
    LANGUAGES.python = await python;
    return true;
  },
  check: ({ exercise, check, language, code, seeds }) =>
    runCheck(run, exercise, check, language, code, seeds),
  record: (question) => record(question, plain),
  examine: (given) => examine(given, plain),
  shrink: ({ exercise, check, verdict }) => shrinkFailure(run, exercise, check, verdict),
  places: (failed) => placesOf(run, failed, onBeat),
  skippedLines: async (code) => (await python)?.skippedLines(code) ?? [],
  runByHand: (code) => runByHand(code, onBeat),
  walk: (past) => walkStep(past, onBeat),
  /** Runs a scenario up to `to_ms`. Returns the states of its nodes from index `known` on. */
  learn: ({ scenario, to_ms, known }) => {
    const simulation = new Simulation(scenario);
    try {
      simulation.advance_ms(to_ms);
    } catch (error) {
      if (/** @type {Error} */ (error).name !== "BudgetError") throw error;
    } finally {
      simulation.free();
    }
    return { states: traced.states.slice(known).map(({ next: _, ...state }) => state) };
  },
};

onmessage = async ({ data: { id, name, given } }) => {
  current = id;
  // While one task waits, another one may begin.
  try {
    if (name !== "start") setProgram(name === "learn" ? traced : plain);
    post({ id, result: await Reflect.get(tasks, name)(given) });
  } catch (error) {
    const { name: kind = "Error", message = String(error) } = /** @type {Error} */ (error ?? {});
    post({ id, error: `${kind}: ${message}` });
  }
};
