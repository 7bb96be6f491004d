// Starts a process of the grader (worker.js) with limited permissions, and stops it if it hangs. Nothing that the process
// writes can make the grader fail.
import { spawn } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { ENDLESS, silenceLimit } from "../runtime/time-limit.js";
import { ROOT } from "../../system/files.js";
import { compiledLibrary } from "./python-library.js";
import { Watchdog } from "./watchdog.js";

/** The time limit for starting, and for the examiner's silence, in milliseconds. */
const START_MS = 120_000;
const ANSWER_LENGTH_MAX = 100_000_000;
const HEAP_MB = 1024;
const ENDED = "The code has ended the process that ran it.";
/** A crash of the process has other signals, such as SIGABRT when its heap is full. */
const FROM_OUTSIDE = ["SIGHUP", "SIGINT", "SIGTERM", "SIGKILL"];

/** The error of a task whose process has ended because of the learner's code. */
export class Stopped extends Error {}
/** The error of a task that has ended for a reason that says nothing about the learner's code. */
export class Interrupted extends Error {}

/** @type {Set<Subprocess>} */
const running = new Set();
process.on("exit", () => running.forEach((each) => each.stop()));
// A process in an endless loop would not notice that the grader has gone.
for (const [signal, number] of Object.entries({ SIGHUP: 1, SIGINT: 2, SIGTERM: 15 }))
  process.on(signal, () => process.exit(128 + number));

export class Subprocess {
  /** @type {{ done: (result: unknown) => void, failed: (error: Error) => void } | null} */
  #task = null;
  /** The part of an answer that has arrived. */
  #text = "";
  #stderr = "";
  #isReady = false;
  /** Why the process has ended. @type {Error | null} */
  #end = null;
  #child;
  #channel;
  #watchdog;
  #silent_ms;

  /** @param {"examiner" | "recorder"} role @param {boolean} [hasPython] @param {number} [heap_mb] */
  constructor(role, hasPython = false, heap_mb) {
    this.hasPython = hasPython;
    this.#silent_ms = role === "examiner" ? START_MS : silenceLimit(hasPython);
    const python = hasPython ? pythonPaths() : [];
    const script = join(ROOT, "www/exercises/grader/worker.js");
    this.#child = spawn(
      process.execPath,
      [...nodeFlags(python, heap_mb), script, role, String(heap_mb ?? ""), ...python],
      {
        cwd: ROOT,
        // Other variables may hold secrets.
        env: { LD_LIBRARY_PATH: process.env.LD_LIBRARY_PATH },
        stdio: ["ignore", "ignore", "pipe", "pipe"],
      },
    );
    running.add(this);
    const silence =
      role === "examiner" ? new Interrupted("The examiner has stopped responding.") : new Stopped(ENDLESS);
    this.#watchdog = new Watchdog(this.pid, () => this.stop(silence));
    this.#channel = /** @type {import("node:net").Socket} */ (this.#child.stdio[3]);
    this.#channel.setEncoding("utf8").on("data", (text) => this.#hear(String(text)));
    this.#channel.on("error", () => {}); // the event "close" follows
    this.#child.stderr?.on("data", (text) => (this.#stderr = `${this.#stderr}${text}`.slice(0, 1000)));
    this.#child.on("error", () => this.stop());
    this.#child.on("close", (_, signal) => this.stop(endOf(role, signal)));
    /** Resolves when the process can take tasks. */
    this.ready = this.#answer();
    this.ready.catch(() => {}); // `ask` reports the error
  }

  get pid() {
    return this.#child.pid;
  }

  get isRunning() {
    return running.has(this);
  }

  /** Runs one task at a time. @param {object} given */
  async ask(given) {
    await this.ready;
    if (this.#end) throw this.#end;
    this.#channel.write(`${JSON.stringify(given)}\n`);
    return this.#answer();
  }

  /** @param {Error} [why] the error of the task in progress */
  stop(why = new Stopped(ENDED)) {
    if (!running.delete(this)) return;
    this.#watchdog.stop();
    this.#child.kill("SIGKILL");
    this.#channel.destroy();
    this.#end = this.#isReady
      ? why
      : new Interrupted(`The grader could not start a process. ${this.#stderr}`);
    this.#task?.failed(this.#end);
  }

  /** @returns {Promise<unknown>} */
  #answer() {
    this.#watch();
    return new Promise((done, failed) => (this.#task = { done, failed }));
  }

  #watch() {
    this.#watchdog.start(this.#isReady ? this.#silent_ms : START_MS);
  }

  /** @param {string} text */
  #hear(text) {
    const parts = text.split("\n");
    for (const [place, part] of parts.entries()) {
      this.#text += part;
      if (this.#text.length > ANSWER_LENGTH_MAX)
        return this.stop(new Stopped("The nodes have sent too much data."));
      if (place === parts.length - 1) break;
      if (this.#text) this.#take(this.#text);
      this.#text = "";
    }
    if (this.#task && this.isRunning) this.#watch();
  }

  /** @param {string} line */
  #take(line) {
    const task = this.#task;
    this.#task = null;
    this.#isReady = true;
    this.#watchdog.stop();
    try {
      const { result, error } = JSON.parse(line);
      if (error !== undefined) throw new Error(String(error));
      task?.done(result);
    } catch (error) {
      task?.failed(/** @type {Error} */ (error));
    }
  }
}

/** Why a process has ended by itself. @param {"examiner" | "recorder"} role @param {string | null} signal */
function endOf(role, signal) {
  if (signal && FROM_OUTSIDE.includes(signal))
    return new Interrupted(`A process of the grader was killed (${signal}), perhaps for lack of memory.`);
  return role === "examiner" ? new Interrupted("The examiner has crashed.") : new Stopped(ENDED);
}

/** Pyodide's folder, and its standard library. A checkout has the npm package, and the installed package has the page's copy. */
export function pythonPaths() {
  const installed = join(ROOT, "node_modules/pyodide");
  if (!existsSync(installed)) return [join(ROOT, "dist/python")];
  return [realpathSync(installed), compiledLibrary()];
}

/**
 * The process can read only Synod's own code. It can write no file, start no program and open no socket.
 * @param {string[]} python
 */
function nodeFlags(python, heap_mb = HEAP_MB) {
  const own = ["package.json", "www/exercises", "www/lib", "www/pkg", "www/wasm"];
  const paths = [...own.map((path) => join(ROOT, path)), ...python, ...libraryFolders()];
  const reads = paths.map((path) => `--allow-fs-read=${path}`);
  return ["--permission", ...reads, `--max-old-space-size=${heap_mb}`, "--no-warnings"];
}

/** The folders of the JavaScript parser and of its dependencies, with the links that lead to them. */
function libraryFolders() {
  const folders = new Set();
  const visit = (/** @type {string} */ from, /** @type {string} */ name) => {
    const { resolve } = createRequire(from);
    const entry = resolve(name);
    const link = resolve.paths(name)?.find((folder) => existsSync(join(folder, name)));
    folders.add(join(entry, "../../..")).add(dirname(join(link ?? "", name)));
    return entry;
  };
  const parser = visit(import.meta.url, "@lezer/javascript");
  for (const name of ["@lezer/lr", "@lezer/highlight"]) visit(visit(parser, name), "@lezer/common");
  return [...folders];
}
