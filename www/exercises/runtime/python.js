// Nodes written in Python, which CPython runs. All nodes share one interpreter; each has variables of its own.

import { CLASSES, classIn } from "../code/classes.js";
import { Commands, DIGEST_SIGNER, toJson, withinLimit } from "./commands.js";
import { cached } from "./guard.js";
import { splitLibrary } from "../code/library.js";
import { withAdvice, withoutAddresses } from "./python-errors.js";
import { launchInstalled, startRuntime } from "./python-interpreter.js";
import { LoopTimer } from "./time-limit.js";
import { bridgeTo } from "./walk/python-tracer.js";

/** @typedef {import("./coverage.js").Coverage} Coverage */

/** The last guard against loops whose rounds are very slow, in milliseconds for one input. */
const LOOPS_MS = 10_000;
/** The maximum number of messages that a node may send to itself after one input. */
const SELF_MESSAGES_MAX = 1000;
const ENDLESS_MESSAGES = JSON.stringify([
  "Error: a node goes on sending messages to itself without end",
  null,
]);
/** Only such JSON can differ from JavaScript's: by escapes, numbers, the order of keys, or addresses. */
const UNUSUAL = /^$|\\u|\.0\b|\de[+-]|\d{16}|"(?:-?[\d.]+|true|false|null)":|NaN|Infinity| at 0x/;

const partsOf = cached((code) => {
  const parts = splitLibrary(code);
  return { ...parts, driver: CLASSES[classIn(parts.own) ?? ""] ?? "" };
});

/**
 * @param {import("./python-interpreter.js").Launch} [launch]
 * @param {{ heap_mb?: number }} [limits] the size to which the interpreter's memory may grow
 * @returns {Promise<import("./program.js").StartNode & { skippedLines: (code: string) => [number, number][] }>} a function
 *   that starts a node. `skippedLines` lists the statements of a class's file that its driver leaves out
 */
export async function loadPython(launch = launchInstalled, { heap_mb = 512 } = {}) {
  const runtime = await startRuntime(launch, heap_mb);
  const { start, handle, save, take_reached, memory, holds_more_than, end } = runtime;
  let keys = 0;
  /** @param {string} code */
  const skippedLines = (code) => {
    const { own, driver } = partsOf(code, false);
    return driver ? JSON.parse(runtime.skipped_lines(own, driver)) : [];
  };
  /** @type {import("./program.js").StartNode} */
  const startNode = (given, traced, onBeat = () => {}, coverage = undefined) => {
    const key = ++keys;
    const commands = new Commands(given, traced);
    const { own, library, exports, driver } = partsOf(given.code, false);
    const driverName = given.isByHand ? `${driver} by hand` : driver;
    const timer = new LoopTimer(LOOPS_MS, onBeat);
    const identity = [bridgeOf(commands, timer, coverage), given.node, given.nodes, traced];
    /** @type {number[]} */
    let reached = [];
    return {
      handle: ({ now, kind, who, text }) => {
        timer.reset();
        let error =
          kind === "start"
            ? start(key, now, ...identity, own, library, exports.join(" "), driverName, given.saved)
            : handle(key, now, kind, who, text);
        for (let count = 0; !error && commands.own.length > 0; count++)
          error =
            count < SELF_MESSAGES_MAX
              ? handle(key, now, "message", given.node, commands.own.shift())
              : ENDLESS_MESSAGES;
        if (traced) reached = JSON.parse(take_reached());
        return commands.outcome(error ? withAdvice(JSON.parse(error), own) : null);
      },
      saved: () => {
        const error = driver && save(key);
        return error ? withAdvice(JSON.parse(error), own) : commands.disk;
      },
      memory: () => JSON.parse(withoutAddresses(memory(key))),
      holdsMoreThan: (limit) => holds_more_than(key, limit),
      reached: () => reached,
      follow: (walker) =>
        runtime.follow(key, own, walker ? bridgeTo(walker, runtime.read_variables) : undefined),
      end: () => end(key),
    };
  };
  return Object.assign(startNode, { skippedLines });
}

/**
 * Builds the object through which python/api.py calls JavaScript.
 * @param {Commands} commands
 * @param {LoopTimer} timer
 * @param {Coverage} [coverage]
 */
function bridgeOf(commands, timer, coverage) {
  /** @type {Record<string, (first: string, second: string) => void>} */
  const calls = {
    log: (text) => commands.log(withoutAddresses(text)),
    send: (to, text) => commands.send(to, normalized(text, "send")),
    broadcast: (text) => commands.broadcast(normalized(text, "broadcast")),
    set_timer: (name, ms) => commands.setTimer(name, ms),
    save: (text) => commands.save(normalized(text, "save")),
    defer: () => (commands.defersSave = true),
    reply: (client, text) => commands.reply(client, normalized(text, "reply")),
  };
  let line = 0;
  commands.currentLine = () => line || null;
  return {
    random: () => commands.random(),
    note: (/** @type {string} */ text) => void commands.notes.push(text),
    mayDefer: commands.codeLines === null,
    run: coverage?.key ?? 0,
    reach: (/** @type {string} */ text) => {
      const [found, runnable] = JSON.parse(text);
      for (const [branch, line] of found) coverage?.reach(branch, line);
      coverage?.addRunnable(runnable);
    },
    isLate: () => timer.isOver(),
    issue: safe((call, at, first, second) => {
      line = Number(at);
      calls[call](first, second);
    }),
    // Unlike a signature, an error begins with the name of the call.
    signature: safe((call, node, text) =>
      commands.sign(normalized(text, call, true), Number(node ?? DIGEST_SIGNER)),
    ),
  };
}

/** Makes a function return the message of its error instead of throwing. @param {(...args: string[]) => string | void} act */
function safe(act) {
  return (/** @type {string[]} */ ...args) => {
    try {
      return act(...args);
    } catch (error) {
      return /** @type {Error} */ (error).message;
    }
  };
}

/**
 * Rewrites Python's JSON in JavaScript's format, or throws if it is invalid.
 * @param {string} text
 * @param {string} callName
 * @param {boolean} [sorted]
 */
function normalized(text, callName, sorted) {
  if (!sorted && !UNUSUAL.test(text)) return withinLimit(text, callName);
  /** @type {unknown} */
  let value;
  try {
    value = JSON.parse(withoutAddresses(text));
  } catch {
    throw new TypeError(
      `${callName} needs a value that can be written as JSON: numbers, strings, lists and dicts. ` +
        "Convert a set with sorted(), a dataclass with asdict() and an enum with .value",
    );
  }
  return toJson(value, callName, sorted);
}
