// The worker that runs the learner's code, with its own simulator. It cannot fetch anything, so it is bundled into one
// file, and www/protocols/custom/sandbox.js sends it the wasm modules. A second such worker only examines records.

import { runCheck } from "./checks.js";
import { examine } from "./examiner.js";
import { hunt } from "./hunt.js";
import { record } from "./recorder.js";
import { shrinkFailure } from "./shrink.js";
import { LANGUAGES, Program } from "../../protocols/custom/program.js";
import { loadPython } from "../../protocols/custom/python.js";
import { launchFrom, setGlobal } from "../../protocols/custom/python-launch.js";
import * as simulator from "../../wasm/nodes.js";

/** The worker removes these network and storage APIs. The frame's policy blocks them too. */
const BLOCKED_GLOBALS = `fetch XMLHttpRequest WebSocket WebTransport EventSource indexedDB caches
  BroadcastChannel`.split(/\s+/);

let beatAt = 0;
let current = 0;
const post = (/** @type {Partial<import("../../protocols/custom/tasks").WorkerMessage>} */ message) => {
  beatAt = performance.now();
  postMessage({ id: current, ...message });
};
const onBeat = () => {
  if (performance.now() - beatAt > 100) post({});
};

const plain = new Program({ onBeat });
const traced = new Program({ traced: true, onBeat });

/** The time limit for shrinking a run that fails a check, in milliseconds. */
const SHRINK_MS = 5000;
/** The time limits for shrinking a run that a hunt has found, and for the hunt itself. */
const HUNT_SHRINK_MS = 6000;
const HUNT_MS = 20_000;
/** The interval between a hunt's progress reports. */
const PROGRESS_MS = 100;

const { initSync, setProgram, Simulation } = simulator;
const run = (/** @type {Scenario} */ scenario) => {
  onBeat();
  return plain.withLine(simulator.run(scenario));
};

/** @type {ReturnType<typeof loadPython> | undefined} */
let python;

/** @type {import("../../protocols/custom/tasks").Tasks} */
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
  check: ({ exercise, check, language, code, seeds }) => {
    setProgram(plain);
    return runCheck(run, exercise, check, language, code, seeds);
  },
  record: (question) => {
    setProgram(plain);
    return record(question, plain, simulator.run);
  },
  examine: (given) => {
    setProgram(plain);
    return examine(given, plain, simulator.run);
  },
  shrink: ({ exercise, check, verdict }) => {
    setProgram(plain);
    const end = performance.now() + SHRINK_MS;
    return shrinkFailure(run, exercise, check, verdict, () => performance.now() < end);
  },
  hunt: (target) => {
    setProgram(plain);
    let [end, postedAt, wasFound] = [performance.now() + HUNT_MS, 0, false];
    return hunt({ ...simulator, run }, plain, target, (runs, found) => {
      const now = performance.now();
      if (found && !wasFound) end = now + HUNT_SHRINK_MS;
      if (now - postedAt > PROGRESS_MS || found !== wasFound) post({ news: { runs, found } });
      if (now - postedAt > PROGRESS_MS) postedAt = now;
      wasFound = found;
      return now < end;
    });
  },
  /** Runs a scenario up to `to_ms`. Returns the states of its nodes from index `known` on. */
  learn: ({ scenario, to_ms, known }) => {
    setProgram(traced);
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
    post({ id, result: await Reflect.get(tasks, name)(given) });
  } catch (error) {
    const { name: kind = "Error", message = String(error) } = /** @type {Error} */ (error ?? {});
    post({ id, error: `${kind}: ${message}` });
  }
};
