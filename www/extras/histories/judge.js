// Runs the checker in a worker that can be cancelled.

import { loadAdvice } from "../../lib/single-file.js";

/** @typedef {import("./answer.js").Question} Question */

/**
 * Why a history could not be checked.
 * @typedef {{ message: string, path?: string, found?: string, expected?: string, formats?: string, missing?: boolean }} CheckError `missing`: the
 *   checker itself could not be fetched
 */

/** @type {CheckError} */
export const NOT_LOADED = {
  message: `The checker could not be loaded. ${loadAdvice("try again")}`,
  missing: true,
};

export class Judge {
  /** The part of the running check that is done, from 0 to 1. */
  done = 0;

  /** @param {() => void} onProgress */
  constructor(onProgress) {
    this.onProgress = onProgress;
  }

  /** Cancels the running check. */
  stop = () => {};

  /**
   * Resolves to null if the check is cancelled or replaced. For a scenario, the result includes it and its history as text.
   * @param {Question} question
   * @returns {Promise<{ judgement?: Judgement, scenario?: Scenario, text?: string, error?: CheckError } | null>}
   */
  ask(question) {
    this.stop();
    const worker = new Worker(new URL("./check-worker.js", import.meta.url), { type: "module" });
    this.done = 0;
    return new Promise((resolve) => {
      const end = (/** @type {Parameters<typeof resolve>[0]} */ answer) => {
        worker.terminate();
        resolve(answer);
      };
      this.stop = () => end(null);
      /** @type {Judgement["operations"]} */
      const operations = [];
      worker.onmessage = ({ data }) => {
        if (data?.part) return void operations.push(...data.part);
        if (data && "done" in data) {
          this.done = data.done;
          return this.onProgress();
        }
        if (data?.judgement) data.judgement.operations = operations;
        end(data ?? { error: NOT_LOADED });
      };
      worker.onerror = ({ message }) => end({ error: message ? { message } : NOT_LOADED });
      worker.postMessage(question);
    });
  }
}
