// Asks a worker about positions, one call at a time. A newer call supersedes an older call of the same method.

import { loadAdvice } from "../lib/single-file.js";

/** @import { Call, Method, Reply } from "./position.js" */
/** @import { Analysis, Answers, Capture, Question, Reading, Source } from "./position-types" */
/** @typedef {Call & { resolve: (result: any) => void, reject: (error: Error) => void }} Pending */
/** @typedef {Pick<Worker, "postMessage" | "terminate" | "onmessage" | "onerror">} Helper */

/** These errors leave the wasm module intact. After any other, the next call gets a new worker. */
const REFUSALS = ["PositionError", "NoRun"];

const startWorker = () => new Worker(new URL("./position-worker.js", import.meta.url), { type: "module" });

/** Each method resolves to null if it is superseded, or if the engine ends first. */
export class PositionEngine {
  /** @type {Helper | null} */
  #worker = null;
  /** The call that the worker is busy with. @type {Pending | null} */
  #running = null;
  /** @type {Pending[]} */
  #waiting = [];
  #makeWorker;

  /** @param {() => Helper} [makeWorker] is called when a worker is first needed */
  constructor(makeWorker = startWorker) {
    this.#makeWorker = makeWorker;
  }

  /** @param {Source} source @returns {Promise<Reading | null>} */
  read(source) {
    return this.#ask("read", source);
  }

  /** Reads a position, and says what can happen next. @param {Source} source @returns {Promise<Omit<Analysis, "decided"> | null>} */
  future(source) {
    return this.#ask("future", source);
  }

  /** Says whether a position could happen. @param {Source} source @returns {Promise<Answers | null>} */
  past(source) {
    return this.#ask("past", source);
  }

  /**
   * Builds the run that shows an answer. www/common/lesson/built.js opens it.
   * @param {Source} source
   * @param {Question} question
   */
  run(source, question) {
    return this.#ask("run", source, question);
  }

  /**
   * Takes the position after some events of a run.
   * @param {Partial<Scenario>} scenario
   * @param {number} events
   * @param {string} [key] of the key-value store
   * @returns {Promise<Capture | null>}
   */
  ofRun(scenario, events, key) {
    return this.#ask("ofRun", scenario, events, key);
  }

  /** Makes a quiz. @param {object} order */
  quiz(order) {
    return this.#ask("quiz", order);
  }

  /** Judges an answer in a quiz. @param {object} attempt */
  judge(attempt) {
    return this.#ask("judge", attempt);
  }

  /** Ends the worker. A later call starts another. */
  end() {
    for (const call of [this.#running, ...this.#waiting]) call?.resolve(null);
    [this.#running, this.#waiting] = [null, []];
    this.#endWorker();
  }

  /** @param {Method} method @param {unknown[]} args @returns {Promise<any>} */
  #ask(method, ...args) {
    for (const call of [this.#running, ...this.#waiting]) if (call?.method === method) call.resolve(null);
    this.#waiting = this.#waiting.filter((call) => call.method !== method);
    return new Promise((resolve, reject) => {
      this.#waiting.push({ method, args, resolve, reject });
      this.#sendNext();
    });
  }

  #sendNext() {
    if (this.#running) return;
    this.#running = this.#waiting.shift() ?? null;
    if (!this.#running) return;
    const { method, args } = this.#running;
    try {
      (this.#worker ??= this.#start()).postMessage({ method, args });
    } catch (error) {
      this.#finish({ error: { name: "Error", message: String(error) } });
    }
  }

  #start() {
    const worker = this.#makeWorker();
    const message = `The analysis could not be started. ${loadAdvice("try again")}`;
    worker.onmessage = ({ data }) => this.#finish(data);
    worker.onerror = () => this.#finish({ error: { name: "Error", message } });
    return worker;
  }

  /** @param {Reply} reply */
  #finish(reply) {
    const call = this.#running;
    this.#running = null;
    if ("result" in reply) call?.resolve(reply.result);
    else {
      if (!REFUSALS.includes(reply.error.name)) this.#endWorker();
      call?.reject(Object.assign(new Error(), reply.error));
    }
    this.#sendNext();
  }

  #endWorker() {
    if (!this.#worker) return;
    this.#worker.onmessage = this.#worker.onerror = null;
    this.#worker.terminate();
    this.#worker = null;
  }
}
