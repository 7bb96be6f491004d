// Lists the steps of a failing run, with the calls of the learner's code in each. It guesses nothing about the mistake.
//
// The cause can lie long before the failure. For example, `get` returns a wrong context, and only a later `put` breaks a
// rule. So the list covers all nodes and the whole run, and folds what is long. These steps stay unfolded: the clients' last
// calls, the step of the failure's line, the last step, and the last step in which each method ran.

import { splitLibrary } from "../../code/library.js";
import { programsOf } from "../../code/options.js";
import { CallList } from "../../runtime/walk/calls.js";
import { handleFollowed, startFollowed, styleOf } from "../../runtime/walk/index.js";
import { commandEffect, inputWords } from "../../runtime/walk/words.js";
import { stepsOf } from "./steps.js";

/** @import { State } from "./steps.js" */
/** @import { Call } from "../../runtime/walk/calls.js" */
/** @import { CodeScenario } from "../format.js" */
/** @import { Failure } from "../judge.js" */
/** @typedef {Pick<import("./steps.js").Step, "place" | "node" | "at_ms" | "replies">} Step */
/**
 * A step in the list.
 * @typedef {object} Place
 * @property {number} node
 * @property {number} at_ms
 * @property {number} line the first one that ran, or 0
 * @property {{ method: string, line: number, text: string }[]} methods in the order of their calls. `text` has arguments
 *   and results, such as "(index=2) → 1". For an inner call it is empty, except in the last step and that of the failure's line
 * @property {string} words what a client has asked or got, unless the calls show that
 * @property {boolean} hasLine whether this is the step of the failure's line
 * @property {boolean} isFolded
 * @property {number} skipped how many steps before this one were not traced
 */

/** So many steps are traced at the start of a run, and as many at its end. */
const STEPS_MAX = 200;
/** So many steps with a client's request or answer stay unfolded, and so many different calls of one method are shown. */
const [CLIENT_STEPS_MAX, CALLS_MAX] = [10, 3];
/** A longer value is printed only once in a step. */
const SHORT_MAX = 12;

/** Whether a failure can have places. A run that had to be stopped is too long. @param {Failure} failure */
export const hasPlaces = ({ line, kind, at_ms }) =>
  Boolean(line) && kind !== "limit" && (kind !== "error" || at_ms > 0);

/**
 * @param {import("../runner.js").Run} run
 * @param {{ scenario: CodeScenario, failure: Failure }} failed
 * @param {() => void} [onBeat]
 * @returns {Place[]}
 */
export function placesOf(run, { scenario, failure }, onBeat = () => {}) {
  const { states } = run(scenario);
  const steps = stepsUpTo(failure, states, scenario);
  const isThen = (/** @type {Step} */ { place }) => states[place].input.now === failure.line_ms;
  const wanted = steps.filter((it, at) => at < STEPS_MAX || at >= steps.length - STEPS_MAX || isThen(it));
  const traced = trace(steps, new Set(wanted), states, onBeat);
  const line = Number(failure.line);
  const withLine = traced.filter(({ list }) => [...list.statements].some(([a, b]) => a <= line && line <= b));
  const noticed =
    withLine.findLast(isThen) ??
    withLine.at(-1) ??
    traced.findLast((it) => it.node === failure.node && isThen(it));
  const ownLines = splitLibrary(String(programsOf(scenario)[0].code)).own.split("\n").length;
  const seen = new Set();
  let clientSteps = 0;
  /** @type {Place[]} */
  const places = [];
  for (const step of traced.reverse()) {
    const { node, at_ms, replies, list, skipped, style } = step;
    const { input } = states[step.place];
    const isDetailed = step === noticed || places.length === 0;
    const calls = list.calls.filter(
      (it) => it.line > 0 && it.line <= ownLines && (isDetailed || !it.isReading),
    );
    const isClients = input.kind === "request" || replies.length > 0;
    if (calls.length === 0 && !isClients && step !== noticed && skipped === 0) continue;
    const isNew = calls.some(({ method }) => !seen.has(method));
    const isFolded = !((isClients && clientSteps++ < CLIENT_STEPS_MAX) || isDetailed || isNew);
    for (const { method } of calls) seen.add(method);
    const hasResult = style === "class" && calls.some((it) => it.result && !it.isInner && !it.isReading);
    const answers = (hasResult ? [] : replies.slice(0, CALLS_MAX))
      .map(({ client, result }) => commandEffect("reply", client, JSON.stringify(result), style))
      .map(({ verb, text }) => `${verb}: ${text}`);
    const words = [...(calls.length === 0 ? [inputWords(input, style)] : []), ...answers].join(". ");
    const methods = methodsOf(calls, isDetailed);
    const hasLine = step === noticed;
    places.unshift({ node, at_ms, line: calls[0]?.line ?? 0, methods, words, hasLine, isFolded, skipped });
  }
  return places;
}

/**
 * The steps of the learner's nodes, up to the one that fails.
 * @param {Failure} failure
 * @param {State[]} states
 * @param {CodeScenario} scenario
 * @returns {Step[]}
 */
function stepsUpTo({ kind, node = 0, at_ms, step, line_ms }, states, scenario) {
  // The report of a run starts each crashed node once more, to show it. That is no step of the run.
  const all = [...stepsOf(states, scenario)].filter(
    (it) => it.kind !== "start" || it.at_ms < scenario.until_ms,
  );
  // A wait can count as failed before the step of its line.
  const noticed = all.findLast((it) => it.node === node && it.clock_ms === line_ms);
  const steps = all.filter((it) => it.at_ms <= Math.max(at_ms, noticed?.at_ms ?? 0));
  const dead = states.findIndex((state, place) => place > 0 && state.dead);
  if (kind === "error" && dead > 0) return [...steps, { place: dead, node, at_ms, replies: [] }];
  // Further steps can follow at the same time, or while a wrong answer is on its way.
  const failing = steps.findLastIndex((it) => {
    const { who, text } = states[it.place].input;
    if (kind === "answer") return it.replies.length > 0 || it === noticed;
    return it.node === node && it.at_ms === at_ms && who === step?.input.who && text === step.input.text;
  });
  return failing < 0 ? steps : steps.slice(0, failing + 1);
}

/**
 * Replays the nodes, and returns the wanted steps with their calls.
 * @param {Step[]} steps
 * @param {Set<Step>} wanted
 * @param {State[]} states
 * @param {() => void} onBeat
 */
function trace(steps, wanted, states, onBeat) {
  /** @type {Map<number, import("../../runtime/program.js").NodeCode>} */
  const nodes = new Map();
  const traced = [];
  let style = /** @type {import("../../runtime/walk/words.js").Style} */ ("javascript");
  let skipped = 0;
  try {
    for (const step of steps) {
      onBeat();
      const { input } = states[step.place];
      if (input.start) {
        nodes.get(step.node)?.end?.();
        nodes.set(step.node, startFollowed(input.start, onBeat));
        style = styleOf(input.start);
      }
      const code = nodes.get(step.node);
      if (code && wanted.has(step)) {
        const list = new CallList();
        handleFollowed(code, input, list);
        traced.push({ ...step, list, skipped, style });
        skipped = 0;
      } else {
        code?.handle(input);
        skipped++;
      }
    }
  } finally {
    for (const code of nodes.values()) code.end?.();
  }
  return traced;
}

/**
 * Groups a step's calls by method. An argument whose value stands earlier in the step keeps only its name.
 * @param {Call[]} calls
 * @param {boolean} isDetailed whether inner calls get a text too
 * @returns {Place["methods"]}
 */
function methodsOf(calls, isDetailed) {
  const printed = new Set();
  /** @param {Call} call */
  const textOf = ({ args, result, isReading, isInner }) => {
    const shown = args?.map(([name, value]) => {
      if (printed.has(value)) return name;
      if (value.length > SHORT_MAX) printed.add(value);
      return `${name}=${value}`;
    });
    if (result && result.length > SHORT_MAX) printed.add(result);
    return `(${shown?.join(", ") ?? "…"})${result ? ` → ${result}` : ""}${isReading && !isInner ? ", called by the check" : ""}`;
  };
  return [...new Set(calls.map(({ method }) => method))].map((method) => {
    const same = calls.filter((it) => it.method === method);
    const own = same.filter(({ isReading }) => !isReading);
    const told = (own.length > 0 ? own : same).filter(({ isInner }) => isDetailed || !isInner);
    const distinct = new Map(told.map((it) => [JSON.stringify([it.args, it.result]), it]));
    const texts = new Set([...distinct.values()].slice(-CALLS_MAX).map(textOf));
    return { method, line: same[0].line, text: [...texts].join("; ") };
  });
}
