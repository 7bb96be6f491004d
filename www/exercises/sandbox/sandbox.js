// Runs custom code in a worker inside a frame without an origin.
//
// That code can come from a stranger's link, and it can hang. A plain worker would share the page's origin, and so could read the
// user's stored texts. The frame's policy (www/lib/sandbox.html) allows no connections, and the code can reach neither the storage
// nor the page. Custom code must never run in the page itself.
//
// The sandbox stops a worker that sends no heartbeat for some seconds. For example, a handler hangs in a regular expression.
// `watch` then removes the frame, each pending task fails with `Stopped`, and the next task starts a new worker.
//
// The worker has a simulator of its own, because a run has too many messages to cross between threads for each. It sends the page the
// states of the nodes (../runtime/tree.js), from which the page plays the run. When a user acts, time stands still until the worker has answered.

import { NOT_STARTED, openWithoutOrigin } from "../../lib/sandbox-frame.js";
import { loadAdvice } from "../../lib/single-file.js";
import { fetched, keepPythonOffline, pythonFiles } from "./python-files.js";
import { ENDLESS, TICK_MS, TimeLimit, silenceLimit } from "../runtime/time-limit.js";

/** @typedef {import("./tasks").Tasks} Tasks */

/** The time limit for Synod's own work: starting the worker or Python, and examining a record. */
const OWN_WORK_MS = 120_000;
/** The page measures its speed only after this many silent ticks, because a measurement blocks it. */
const FREE_TICKS = 4;
const STOPPED = "The work was stopped.";

/**
 * A frame without an origin cannot start a module worker, so this script imports the module. The script queues
 * messages until the module has loaded.
 */
const STARTER = `
const early = [];
onmessage = (event) => early.push(event);
import("SOURCE").then(
  () => early.forEach((event) => onmessage(event)),
  (error) => postMessage({ trouble: String(error) }),
);`;

/** The error with which pending tasks fail when the sandbox stops. */
export class Stopped extends Error {}

/**
 * A pending task.
 * @typedef {object} Task
 * @property {keyof Tasks} name
 * @property {(result: unknown) => void} done
 * @property {(error: Error) => void} failed
 */

export class Sandbox {
  constructor() {
    /** @type {Map<number, Task>} */
    this.tasks = new Map();
    this.count = 0;
    /** @type {Promise<MessagePort> | null} */
    this.port = null;
    /** @type {HTMLIFrameElement | null} */
    this.frame = null;
    /** @type {ReturnType<typeof setInterval> | undefined} */
    this.timer = undefined;
    /** How many times the sandbox has started. */
    this.lives = 0;
    /** How many times it has been stopped. */
    this.stops = 0;
    /** The value of `lives` when Python was loaded. */
    this.pythonSince = 0;
  }

  /**
   * Runs a task in the worker. The worker runs tasks one after the other.
   * @template {keyof Tasks} Name
   * @param {Name} name
   * @param {Parameters<Tasks[Name]>[0]} given
   * @returns {Promise<ReturnType<Tasks[Name]>>}
   */
  async ask(name, given) {
    const opening = (this.port ??= this.open());
    const port = await opening.catch((error) => {
      if (this.port === opening) this.port = null; // the next task tries again
      throw error;
    });
    const result = await new Promise((done, failed) => {
      const id = ++this.count;
      this.tasks.set(id, { name, done, failed });
      port.postMessage({ id, name, given });
      this.watch();
    });
    return result;
  }

  /** Restarts the watchdog. It counts ticks, so the time in which the page is blocked or asleep does not count. */
  watch() {
    clearInterval(this.timer);
    if (this.tasks.size === 0) return;
    const isStarting = this.isDoing("start") || this.isDoing("load");
    const why = isStarting ? `${NOT_STARTED} ${loadAdvice("reload the page")}` : ENDLESS;
    const limit = new TimeLimit(this.isDoing("examine") ? OWN_WORK_MS : silenceLimit(this.hasPython));
    let ticks = 0;
    this.timer = setInterval(() => {
      ticks++;
      if (isStarting ? ticks * TICK_MS > OWN_WORK_MS : ticks > FREE_TICKS && limit.spend(TICK_MS))
        this.stop(why);
    }, TICK_MS);
  }

  /** Whether such a task is pending. @param {keyof Tasks} name */
  isDoing(name) {
    return [...this.tasks.values()].some((task) => task.name === name);
  }

  /** Ends the worker, whatever it is doing. @param {string} [why] */
  stop(why = STOPPED) {
    this.stops++;
    clearInterval(this.timer);
    this.frame?.remove();
    this.frame = this.port = null;
    const tasks = [...this.tasks.values()];
    this.tasks.clear();
    for (const { failed } of tasks) failed(new Stopped(why));
  }

  /** @returns {Promise<MessagePort>} */
  async open() {
    this.lives++;
    const [source, simulator] = await Promise.all([
      fetched("nodes-worker.js").then((it) => it.text()),
      fetched("pkg/custom_bg.wasm").then((it) => it.arrayBuffer()),
    ]);
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => this.hear(data);
    const frame = document.createElement("iframe");
    this.frame = frame;
    await openWithoutOrigin(frame);
    const started = new Promise((done, failed) => this.tasks.set(0, { name: "start", done, failed }));
    this.watch();
    frame.contentWindow?.postMessage({ source, starter: STARTER }, "*", [port2]);
    port1.postMessage({ id: 0, name: "start", given: simulator }, [simulator]);
    await started;
    return port1;
  }

  /** @param {import("./tasks").WorkerMessage} message */
  hear({ id, result, error, trouble }) {
    if (trouble) return this.stop(trouble);
    this.watch();
    const task = this.tasks.get(id);
    if (!task) return;
    if (result === undefined && error === undefined) return;
    this.tasks.delete(id);
    this.watch();
    if (error === undefined) task.done(result);
    else task.failed(new Error(error));
  }

  /**
   * Loads the interpreter for a language, unless it is loaded already or none is needed.
   * @param {string} language
   * @param {import("./python-files.js").OnProgress} [onProgress] gets 0 first, and 1 when Python begins to start
   */
  async load(language, onProgress = () => {}) {
    if (language !== "python" || this.hasPython) return;
    const stops = this.stops;
    onProgress(0);
    const given = await pythonFiles(onProgress);
    if (stops !== this.stops) throw new Stopped(STOPPED);
    if (this.hasPython) return;
    onProgress(1);
    await this.ask("load", given);
    this.pythonSince = this.lives;
    keepPythonOffline();
  }

  get hasPython() {
    return this.port !== null && this.pythonSince === this.lives;
  }
}
