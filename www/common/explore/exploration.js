// One search of every run within bounds, in a worker of its own. It draws nothing.

import { counted } from "../../lib/format.js";
import { makeWorker } from "../../wasm/start-hunt-worker.js";

/** @import { ExploreOutcome, ExploreProgress } from "../../pkg/hunt" */
/** @import { ExploreOrder, Presets, WorkerMessage } from "../../wasm/start-hunt-worker.js" */

/** The default limit of memory. A phone ends a tab that takes much more. */
export const MEMORY_MB = 500;

export class Exploration {
  /** Null until the worker has loaded. @type {ExploreProgress | null} */
  progress = null;
  /** The bounds in sentences. @type {string[]} */
  within = [];
  /** The time that the worker has computed for. */
  spent_ms = 0;
  /** @type {ExploreOutcome | null} */
  outcome = null;
  /** Why the search could not begin. */
  errorText = "";
  isRunning = true;
  #worker;
  #onChange;

  /** @param {ExploreOrder} order @param {() => void} onChange @param {typeof makeWorker} [startWorker] */
  constructor(order, onChange, startWorker = makeWorker) {
    this.#onChange = onChange;
    this.#worker = startWorker((message) => this.#onMessage(message));
    this.#worker.send({ task: "explore", memory_mb: MEMORY_MB, ...order });
  }

  /** Asks for the outcome so far. */
  stop() {
    if (!this.isRunning) return;
    if (this.progress) this.#worker.send({ task: "stop" });
    else this.#onMessage({ kind: "failed", words: "It was stopped while it was loading." });
  }

  /** Ends the worker, which is the only way to get its memory back. */
  end() {
    this.isRunning = false;
    this.#worker.end();
  }

  /** @param {WorkerMessage} message */
  #onMessage(message) {
    if (!this.isRunning) return;
    if (message.kind === "exploring") {
      const { progress, within, spent_ms } = message;
      // The search for a shorter run counts other states. Those that led to the violation stay in sight.
      const shown = (progress.stage === "shortening" && this.progress) || progress;
      Object.assign(this, { progress: { ...shown, stage: progress.stage }, within, spent_ms });
    } else if (message.kind === "explored") {
      const { outcome, spent_ms } = message;
      Object.assign(this, { outcome, progress: outcome.progress, spent_ms });
      this.end();
    } else if (message.kind === "failed") {
      if (this.progress) this.outcome = brokenOff(this.progress, this.within, message.words);
      else this.errorText = message.words;
      this.end();
    }
    this.#onChange();
  }
}

/**
 * The outcome of a search whose worker has failed. That happens if the browser refuses memory below the search's limit.
 * @param {ExploreProgress} progress
 * @param {string[]} within
 * @param {string} words
 * @returns {ExploreOutcome}
 */
const brokenOff = (progress, within, words) => ({
  ...{ verdict: "unfinished", cause: null, headline: "Unfinished", within, progress },
  summary: `The search failed after ${counted(progress.states, "state")}. The browser may have run out of memory.`,
  ...{ notes: [`The browser reports: ${words}`], properties: [], counterexample: null, witness: null },
});

/**
 * Fetches a protocol's presets, and the suggested bounds of each mutant. The mutant "" stands for none.
 * @param {string} protocol
 * @param {string[]} mutants
 * @param {typeof makeWorker} [startWorker]
 * @returns {Promise<Presets>}
 */
export function fetchPresets(protocol, mutants, startWorker = makeWorker) {
  return new Promise((resolve, reject) => {
    const worker = startWorker((message) => {
      worker.end();
      if (message.kind === "presets") resolve(message);
      if (message.kind === "failed") reject(new Error(message.words));
    });
    worker.send({ task: "presets", protocol, mutants });
  });
}
