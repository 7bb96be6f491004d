// Runs a node written in JavaScript. Each node evaluates the code in its own function, so nodes share no variables.

import { formatCount } from "../../lib/format.js";
import { RealFunction, areFrozen, hostGlobalsIn, useAdditions } from "./built-ins.js";
import { Commands, DIGEST_SIGNER, collectionsAsArrays, toJson } from "./commands.js";
import { REACHED, ROUND, cached, endsEarly, syntaxErrorLine, prepare } from "./guard.js";
import { splitLibrary } from "../code/library.js";
import { holdsMoreThan } from "./limits.js";
import { withMarks } from "./marks.js";
import { LoopTimer, UNFINISHED } from "./time-limit.js";

/** @typedef {import("./commands.js").Start} Start */
/** @typedef {import("./program.js").NodeCode} NodeCode */

const HANDLERS = ["on_start", "on_message", "on_timer", "on_request"];
/** The limits for one input: the rounds of one loop, and those of all loops together, with room for quadratic work. */
const LOOP_MAX = 1_000_000;
const TOTAL_MAX = 30_000_000;
/**
 * The last guard against loops whose rounds are very slow, in milliseconds. A loop that fills memory must end before the
 * browser kills the tab. A long input gives more time.
 */
const LOOPS_MS = 1000;
const MS_PER_CHARACTER = 0.02;
/** The number of iterations between two readings of the clock. */
const CLOCK_ROUNDS = 16;
const NO_WAITING = "a node cannot wait in a handler; use set_timer and on_timer instead of async";
/** How the three engines refuse a change to a frozen object. */
const FROZEN = /not extensible|read.?only|redefine/;
const FROZEN_ADVICE = "In a check, built-in objects are frozen, because all nodes share them";
const FILE = "node.code";
const FRAME = /node\.code:(\d+)/g;
/** The number of lines that `new Function` puts before the function's body. */
const LINES_BEFORE = 2;

/** Globals that are hidden from the code, because they are not deterministic or reach outside the node. */
const HIDDEN_GLOBALS =
  `globalThis self window fetch XMLHttpRequest WebSocket WebTransport EventSource indexedDB
  caches BroadcastChannel postMessage importScripts setTimeout setInterval queueMicrotask
  requestAnimationFrame performance crypto process require Worker SharedWorker navigator location WeakRef
  FinalizationRegistry`.split(/\s+/);

const prepareOnce = cached(prepare);
const hostGlobalsOnce = cached(hostGlobalsIn);
const HANDLER_FIELDS = HANDLERS.map(
  (name) => `${name}: typeof ${name} === "function" ? ${name} : undefined`,
).join(", ");

/**
 * @param {Start} start
 * @param {boolean} traced whether to record which lines ran
 * @param {() => void} [onBeat] sends a heartbeat
 * @param {import("./coverage.js").Coverage} [coverage]
 * @param {(commands: Commands) => object} [extend] returns further globals
 * @returns {NodeCode}
 */
export function startJavascript(start, traced, onBeat = () => {}, coverage = undefined, extend = undefined) {
  const commands = new Commands(start, traced);
  const { own, library, exports } = splitLibrary(start.code);
  commands.currentLine = () => ownLine(new Error().stack ?? "", own);
  let rounds = 0;
  /** Stops all loops for this input, even if the code catches it. @type {EndlessLoopError | null} */
  let stopped = null;
  const timer = new LoopTimer(LOOPS_MS, onBeat);
  /** @type {Set<number>} */
  const reached = new Set();
  /** What this node has added to built-in objects. */
  const additions = new Map();
  const marked = coverage && withMarks(own, coverage);
  const globals = {
    ...marked?.globals,
    ...extend?.(commands),
    ...apiOf(commands),
    ...Object.fromEntries(HIDDEN_GLOBALS.map((name) => [name, undefined])),
    [ROUND]: (/** @type {number | null} */ line, /** @type {number} */ ownRounds) => {
      // The loop of a generator can span many inputs.
      if (++rounds > LOOP_MAX && ownRounds > LOOP_MAX && (ownRounds - 1) % LOOP_MAX === 0)
        stopped ??= new EndlessLoopError(line, `${formatCount(LOOP_MAX)} rounds`);
      if (rounds > TOTAL_MAX)
        stopped ??= new EndlessLoopError(line, `${formatCount(TOTAL_MAX)} rounds together with others`);
      if (rounds % CLOCK_ROUNDS === 0 && timer.isOver()) stopped ??= new EndlessLoopError(line, null);
      if (stopped) throw stopped;
    },
    [REACHED]: (/** @type {number} */ line) => reached.add(line),
  };
  /** @type {Record<string, ((...args: unknown[]) => object | undefined) | undefined>} */
  let handlers = {};
  const call = (/** @type {string} */ name, /** @type {unknown[]} */ ...of) => {
    if (handlers[name]?.(...of) instanceof Promise) throw new TypeError(NO_WAITING);
  };
  const begin = () => {
    const prepared = prepareOnce(marked?.code ?? own, traced);
    const body = bodyOf(prepared, library ? prepareOnce(library, false) : null, exports, globals);
    const names = new Set([
      ...Object.keys(globals),
      ...(areFrozen() ? hostGlobalsOnce(start.code, false) : []),
    ]);
    const make = new RealFunction(...names, `"use strict"; ${body}\n//# sourceURL=${FILE}`);
    handlers = make(...Object.values(globals));
    call("on_start", JSON.parse(start.saved));
  };
  /** @param {() => void} act */
  const run = (act) => {
    rounds = 0;
    stopped = null;
    reached.clear();
    useAdditions(additions);
    try {
      act();
      commands.deliverOwn((text) => call("on_message", start.node, JSON.parse(text)));
    } catch (error) {
      return commands.outcome(describeError(error, own));
    } finally {
      useAdditions(null);
    }
    return commands.outcome(null);
  };
  return {
    handle: ({ now, kind, who, text }) => {
      commands.now = now;
      timer.reset(LOOPS_MS + text.length * MS_PER_CHARACTER);
      return run(() => {
        if (kind === "start") begin();
        else if (kind === "message") call("on_message", who, JSON.parse(text));
        else if (kind === "timer") call("on_timer", who);
        else call("on_request", who, JSON.parse(text));
      });
    },
    saved: () => commands.disk,
    memory: () => handlers.$memory?.() ?? {},
    holdsMoreThan: (limit) => holdsMoreThan(handlers.$memory?.() ?? {}, limit),
    sharesHeap: true,
    reached: () => [...reached],
  };
}

/**
 * Returns the body of a function that runs the code and returns its handlers. The learner's code and the library each
 * have a block, so they can declare the same names, and also a name such as `log` or `time`.
 * @param {import("./guard.js").Prepared} own
 * @param {import("./guard.js").Prepared | null} library
 * @param {string[]} exports
 * @param {object} globals
 */
function bodyOf(own, library, exports, globals) {
  const variables = `{ ${own.variables.join(", ")} }`;
  if (!library) return `{ ${own.code}\nreturn { ${HANDLER_FIELDS}, $memory: () => (${variables}) }; }`;
  const onlyIn = (/** @type {string[]} */ names, /** @type {string[]} */ others) =>
    [...new Set(names)].filter((name) => !others.includes(name) && !(name in globals || name in globalThis));
  const taken = onlyIn(own.names, library.names);
  const given = onlyIn(exports.length > 0 ? exports : library.names, own.names);
  return `let $given${given.map((name) => `, ${name}`).join("")}; const $own = (() => { ${own.code}
    return { taken: { ${taken} }, memory: () => (${variables}) }; })();
    const $handlers = (({ ${taken} }, $count) => { const ${ROUND} = (_, rounds) => $count(null, rounds); ${library.code}
      $given = { ${given} };
      return { ${HANDLER_FIELDS}, $memory: () => ({ ${[...library.variables, "...$own.memory()"]} }) };
    })($own.taken, ${ROUND});
    ({ ${given} } = $given);
    return $handlers;`;
}

/** Builds the globals that a node's code can use. @param {Commands} commands */
function apiOf(commands) {
  const now = () => commands.now;
  /** @type {Record<string, (...given: unknown[]) => unknown>} */
  const calls = {
    send: (to, message) => commands.send(to, toJson(message, "send")),
    broadcast: (message) => commands.broadcast(toJson(message, "broadcast")),
    set_timer: (name, ms) => commands.setTimer(name, ms),
    save: (value) => commands.save(toJson(value, "save")),
    reply: (client, result = null) => commands.reply(client, toJson(result, "reply")),
    log: (...values) =>
      commands.log(
        values
          .map((value) =>
            typeof value !== "object" ? String(value) : JSON.stringify(value, collectionsAsArrays),
          )
          .join(" "),
      ),
    time: now,
    random: () => commands.random(),
    sign: (value) => commands.sign(toJson(value, "sign", true)),
    verify: (node, value, signature) =>
      signature === commands.sign(toJson(value, "verify", true), Number(node)),
    digest: (value) => commands.sign(toJson(value, "digest", true), DIGEST_SIGNER),
  };
  return {
    ...calls,
    me: commands.me,
    nodes: Object.freeze(commands.nodes.slice()),
    console: Object.fromEntries(["log", "info", "debug", "warn", "error"].map((name) => [name, calls.log])),
    Math: Object.create(Math, { random: { value: calls.random } }),
    Date: class extends Date {
      constructor(/** @type {unknown[]} */ ...of) {
        super(.../** @type {[number]} */ (of.length > 0 ? of : [commands.now]));
      }
      static now = now;
    },
  };
}

class EndlessLoopError extends Error {
  /** @param {number | null} line @param {string | null} rounds null if it has taken too long */
  constructor(line, rounds) {
    super(
      `this loop went on for ${rounds ? `${rounds}, and was stopped` : `more than a second, ${UNFINISHED}`}`,
    );
    this.unfinished = !rounds;
    this.name = "Endless loop";
    this.line = line;
  }
}

// Code can catch such an error, and all nodes share its class.
Object.freeze(Object.freeze(EndlessLoopError).prototype);

/** Returns the innermost line of the learner's code in a stack trace. @param {string} stack @param {string} code */
function ownLine(stack, code) {
  const last = code.split("\n").length;
  const lines = [...stack.matchAll(FRAME)].map((frame) => Number(frame[1]) - LINES_BEFORE);
  return lines.find((line) => line <= last) ?? null;
}

/** Describes an error, with its line if that is known. @param {unknown} error @param {string} code */
function describeError(error, code) {
  const { name = "Error", message = String(error), stack = "" } = /** @type {Partial<Error>} */ (error ?? {});
  const line =
    error instanceof EndlessLoopError
      ? error.line
      : (ownLine(stack, code) ?? (name === "SyntaxError" ? syntaxErrorLine(code) : null));
  const tooDeep = /^(Range|Internal)Error$/.test(name) && /call stack|recursion/i.test(message);
  // The engine would name a token of the text that Synod has put after the code.
  const isCut = name === "SyntaxError" && ownLine(stack, code) === null && endsEarly(code);
  const text = tooDeep
    ? "functions call each other too deeply; does one of them call itself without end?"
    : isCut
      ? "the code ends too early; is a closing bracket missing?"
      : message;
  const advice = areFrozen() && name === "TypeError" && FROZEN.test(text) ? `. ${FROZEN_ADVICE}` : "";
  const unfinished = error instanceof EndlessLoopError && error.unfinished;
  return { text: `${name}: ${text}${advice}`, line, ...(unfinished && { unfinished }) };
}
