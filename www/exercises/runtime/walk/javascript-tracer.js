// Passes what instrumented JavaScript reports (instrument.js) to a walker.

import { startJavascript } from "../javascript.js";
import { splitLibrary } from "../../code/library.js";
import { WALK, instrument } from "./instrument.js";
import { copyOf } from "./javascript-values.js";

/** @import { Shown } from "./types" */
/** @import { Follower } from "./walker.js" */
/** Lists the variables in scope. @typedef {() => [name: string, read: () => unknown][]} Scope */
/** @typedef {{ name: string, scope: Scope, lines?: [number, number], result?: Shown }} Frame */

/** The methods of `Commands`, with the calls that they stand for. */
const COMMANDS = /** @type {const} */ ({
  ...{ send: "send", broadcast: "broadcast", setTimer: "set_timer" },
  ...{ reply: "reply", save: "save", log: "log" },
});

/**
 * Starts a node whose steps can be walked.
 * @param {import("../commands.js").Start} start
 * @param {() => void} onBeat
 * @returns {import("../program.js").NodeCode}
 */
export function startInstrumented(start, onBeat) {
  const { own } = splitLibrary(start.code);
  const tracer = new Tracer();
  const code = instrument(own) + start.code.slice(own.length);
  const node = startJavascript({ ...start, code }, false, onBeat, undefined, (commands) => {
    for (const [method, command] of Object.entries(COMMANDS)) {
      const issue = Reflect.get(commands, method).bind(commands);
      Reflect.set(commands, method, (/** @type {unknown} */ first, /** @type {unknown} */ second) => {
        issue(first, second);
        tracer.issue(command, first, second);
      });
    }
    return { [WALK]: tracer };
  });
  return { ...node, follow: (walker) => tracer.follow(walker) };
}

class Tracer {
  /** @type {Follower | null} */
  #walker = null;
  /** @type {Frame[]} */
  #frames = [];
  /** @type {Scope} */
  #top = () => [];

  /** @param {Follower | null} walker */
  follow(walker) {
    this.#walker?.end();
    this.#walker = walker;
    walker?.begin((frame) => this.#read(/** @type {Frame | undefined} */ (frame)));
  }

  /** Hidden code issues commands of its own between the learner's calls. @param {string} command @param {unknown} first @param {unknown} second */
  issue(command, first, second) {
    if (this.#frames.length > 0 || command === "reply") this.#walker?.issue(command, first, second);
  }

  // What the instrumented code calls.

  /** @param {Scope} scope */
  top(scope) {
    this.#top = scope;
  }

  /** @param {string} name @param {Scope} scope @returns {Frame} */
  enter(name, scope) {
    const frame = { name, scope };
    this.#reach(frame);
    return frame;
  }

  /** @param {Frame} frame @param {number} line @param {number} last @param {Scope} scope */
  line(frame, line, last, scope) {
    // The statement that ends here is read in its own scope.
    if (this.#reach(frame)?.line(line, last) === false) this.#cut();
    frame.scope = scope;
    frame.lines = [line, last];
  }

  /** @param {Frame} frame @param {unknown} value */
  give(frame, value) {
    if (this.#walker && value !== undefined) frame.result = copyOf(value).copy;
    return value;
  }

  /** @param {Frame} frame @param {unknown} error */
  raise(frame, error) {
    frame.result = undefined;
    this.#reach(frame)?.raise(copyOf(error).copy);
  }

  /** @param {Frame} frame */
  leave(frame) {
    this.#reach(frame)?.leave(frame.result === undefined ? "" : "Returns", frame.result);
    this.#frames.pop();
  }

  /** Makes a frame the innermost one, and returns the walker. A generator does not report that it yields or goes on. @param {Frame} frame */
  #reach(frame) {
    const walker = this.#walker;
    const frames = this.#frames;
    if (!walker || frames.at(-1) === frame) return walker;
    if (frames.includes(frame)) for (; frames.at(-1) !== frame; frames.pop()) walker.leave("");
    else {
      frames.push(frame);
      const [line, last] = frame.lines ?? [0, 0];
      if (!walker.enter(frame, frame.name, line, last, frame.lines ? "iterated" : "called")) this.#cut();
    }
    return this.#walker;
  }

  #cut() {
    this.#walker?.end(true);
    this.#walker = null;
  }

  /** @param {Frame | undefined} frame @returns {import("./types").Reading} */
  #read(frame) {
    let cost = 0;
    const copies = (/** @type {Scope | undefined} */ scope) =>
      new Map(
        valuesOf(scope).map(([name, value]) => {
          const { copy, count } = copyOf(value);
          cost += count / SPEEDUP;
          return [name, copy];
        }),
      );
    const [locals, fields] = [copies(frame?.scope), copies(this.#top)];
    return { locals, fields, cost };
  }
}

/** JavaScript copies values about this much faster than Python does. */
const SPEEDUP = 5;

/** The variables that have a value, except functions. @param {Scope} [scope] @returns {[string, unknown][]} */
function valuesOf(scope) {
  return (scope?.() ?? []).flatMap(([name, read]) => {
    try {
      const value = read();
      return typeof value === "function" ? [] : [[name, value]];
    } catch {
      return [];
    }
  });
}
