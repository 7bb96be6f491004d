// Runs commands and prints progress. Each step has a number, and a long step reports every few seconds.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { constants, setPriority } from "node:os";
import { normalize } from "node:path";
import { Failure } from "../www/system/script.js";

const BEAT_MS = 8000;
/** Cargo writes a status line in pieces. Its start can be this many characters before the latest output. */
const SPLIT = 20;

/** The commands that run. @type {Set<import("node:child_process").ChildProcess>} */
const running = new Set();

/** @param {import("node:child_process").ChildProcess} child */
function watch(child) {
  running.add(child);
  child.on("close", () => running.delete(child));
}

/** @param {number} pid */
export function lowerPriority(pid) {
  try {
    setPriority(pid, constants.priority.PRIORITY_LOW);
  } catch {
    // The command has ended already, or it keeps the usual priority.
  }
}

/** Ends the commands that still run, so that none continues after a failure. */
export function endCommands() {
  for (const child of running) child.kill();
}

const COLOURS = process.stdout.isTTY;

/** The first error of the Rust compiler with its file and line, or else the error's message. @param {unknown} error */
export function causeOf(error) {
  if (!(error instanceof Error)) return String(error);
  const [, message, place] = /\berror(?:\[\w+\])?: (.*)\n +--> (.*)/.exec(String(error.cause)) ?? [];
  return place ? `${normalize(place)}: ${message}` : error.message;
}

/** @typedef {{ env?: Record<string, string | undefined> }} Options */

/** The steps of one call, numbered as they begin. */
export class Steps {
  /** @param {number} count @param {{ isBackground?: boolean }} [how] as for `Step` */
  constructor(count, { isBackground = false } = {}) {
    this.count = count;
    this.isBackground = isBackground;
    this.begun = 0;
  }

  /**
   * Announces a step and runs it. Prints its duration if it took more than two seconds.
   * @template T
   * @param {string} what
   * @param {(step: Step) => Promise<T>} work
   */
  async take(what, work) {
    const step = new Step(`[${++this.begun}/${this.count}]`, what, this.isBackground);
    let outcome = "failed after";
    try {
      const result = await work(step);
      outcome = "done in";
      return result;
    } finally {
      step.end(outcome);
    }
  }
}

/** Labels for crates that take much longer than the others. @type {Record<string, string>} */
const LONGEST = { synod: "synod itself, which takes longest" };

/** One step, which prints its progress while it runs. */
export class Step {
  /** Its commands that run. @type {Set<import("node:child_process").ChildProcess>} */
  #commands = new Set();
  #isInterrupted = false;

  /**
   * @param {string} place
   * @param {string} what
   * @param {boolean} [isBackground] its commands have the lowest priority, and their output is not shown when they fail
   */
  constructor(place, what, isBackground = false) {
    this.isBackground = isBackground;
    /** Whether its commands use only the time that others leave. */
    this.isLowPriority = isBackground;
    this.place = place;
    this.what = what;
    this.started = performance.now();
    /** How far it is, in a few words. */
    this.progress = "";
    say(`${place} ${what}`);
    this.beat = setInterval(() => {
      const { progress } = this;
      say(`${place} ${what}: ${progress && `${progress}, `}${this.elapsed()}`);
    }, BEAT_MS);
  }

  elapsed() {
    return seconds(performance.now() - this.started);
  }

  /** @param {string} outcome the words before the duration */
  end(outcome) {
    clearInterval(this.beat);
    if (performance.now() - this.started > 2000)
      say(`${this.place} ${this.what}: ${this.#isInterrupted ? "stopped after" : outcome} ${this.elapsed()}`);
  }

  /** Ends its commands and their children: Cargo's compilers would outlive it. Without `pkill`, they finish their crates. */
  interrupt() {
    this.#isInterrupted = true;
    for (const command of this.#commands) {
      // A stopped command starts no further child.
      if (command.kill("SIGSTOP")) spawnSync("pkill", ["-P", `${command.pid}`]);
      command.kill("SIGKILL");
    }
  }

  /**
   * Runs a command whose output is shown only when it fails. Cargo's progress becomes this step's.
   * @param {string} command
   * @param {string[]} args
   * @param {Options} [options]
   */
  async run(command, args, options) {
    const { code, output } = await this.output(command, args, options);
    if (code === 0) return;
    if (!this.isBackground) process.stderr.write(output);
    throw new Failure(`${command} ${args[0] ?? ""} failed (status ${code})`, { cause: output });
  }

  /**
   * Runs a command that may fail: its exit status, and what it printed.
   * @param {string} command
   * @param {string[]} args
   * @param {Options} [options]
   * @returns {Promise<{ code: number | null, output: string }>}
   */
  output(command, args, { env = {} } = {}) {
    const bar = { CARGO_TERM_PROGRESS_WHEN: "always", CARGO_TERM_PROGRESS_WIDTH: "100" };
    const child = spawn(command, args, {
      env: { ...process.env, ...bar, ...env },
      stdio: ["ignore", "pipe", "pipe"],
    });
    watch(child);
    this.#commands.add(child);
    child.on("exit", () => this.#commands.delete(child));
    if (this.isLowPriority && child.pid) lowerPriority(child.pid);
    let output = "";
    const collect = (/** @type {Buffer} */ chunk) => {
      const text = chunk.toString();
      output += text;
      this.progress = progressIn(text, output) ?? this.progress;
    };
    child.stdout.on("data", collect);
    child.stderr.on("data", collect);
    return new Promise((resolve) => {
      child.on("error", (error) => resolve({ code: null, output: `${output}${error.message}\n` }));
      child.on("close", (code) => resolve({ code, output: output.replaceAll(CARGO_BAR, "") }));
    });
  }
}

/**
 * How far cargo, Playwright or Node's tests are, if their latest output shows it.
 * @param {string} latest
 * @param {string} all the output so far
 */
export function progressIn(latest, all) {
  const suite = [...all.slice(-latest.length - SPLIT).matchAll(/Running (?:unittests )?(\S+\.rs)/g)].at(-1);
  if (suite) return suite[1];
  if (/[✓✘✔✖]/.test(latest)) {
    const total = /Running (\d+) tests/.exec(all);
    return `${all.match(/[✓✘✔✖]/g)?.length}${total ? ` of ${total[1]}` : ""} done`;
  }
  const crates = [...latest.matchAll(/(\d+)\/(\d+): ([\w-]+)/g)].at(-1);
  return crates && `${crates[1]} of ${crates[2]} crates (${LONGEST[crates[3]] ?? crates[3]})`;
}

/** Cargo's progress bar, as it draws it into a pipe. */
const CARGO_BAR = /[^\n]*Building \[[^\n\r]*\r?/g;

/**
 * Runs a command whose output goes to the terminal as it comes, and fails if the command does.
 * @param {string} command
 * @param {string[]} args
 * @param {Options["env"]} [env]
 */
export async function must(command, args, env) {
  const child = spawn(command, args, { env: { ...process.env, ...env }, stdio: ["ignore", 1, 2] });
  watch(child);
  const [code] = await once(child, "close").catch((error) => [error.message]);
  if (code !== 0) throw new Failure(`${command} ${args[0] ?? ""} failed (${code})`);
}

/**
 * The output of a command; null if it cannot start or fails.
 * @param {string} command
 * @param {...string} args
 * @returns {Promise<string | null>}
 */
export function ask(command, ...args) {
  const child = spawn(command, args, { stdio: ["ignore", "pipe", "ignore"] });
  let output = "";
  child.stdout.on("data", (chunk) => (output += chunk));
  return new Promise((resolve) => {
    child.on("error", () => resolve(null));
    child.on("close", (code) => resolve(code === 0 ? output.trim() : null));
  });
}

/** @param {string} line */
export function say(line) {
  const numbered = /^(\[\d+\/\d+\])(.*)$/s.exec(line);
  console.log(COLOURS && numbered ? `\x1b[1m${numbered[1]}\x1b[0m${numbered[2]}` : line);
}

/** @param {number} ms */
export function seconds(ms) {
  const whole = Math.round(ms / 1000);
  return whole < 60 ? `${whole} s` : `${Math.floor(whole / 60)} min ${whole % 60} s`;
}
