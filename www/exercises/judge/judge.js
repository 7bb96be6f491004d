// Checks whether a run meets the expectations of a check.

import { capital } from "../../lib/format.js";

/** @typedef {import("./format.js").Expect} Expect */
/** @typedef {RunReport["history"][number]} Operation */

/**
 * Why a check has failed.
 * @typedef {object} Failure
 * @property {"rule" | Symptom["kind"]} [kind] "rule" if a step has broken a rule of the protocol's monitor
 * @property {string} text all that follows, in sentences
 * @property {string} [rule] what should have held; only a check that could not finish has none
 * @property {string} [detail] what happened instead, and who waits for what
 * @property {number} at_ms the time of the failure in the run
 * @property {number | null} line in the learner's code
 * @property {number} [line_ms] what the node's clock showed in the step of that line
 * @property {boolean} [isNoticed] the check has only noticed the failure at that line, which may be correct
 * @property {import("./rules/places.js").Place[]} [places] the steps of its run. They are found after the verdict
 * @property {number} [node] the node that ran that line
 * @property {import("./rules/index.js").BrokenStep} [step] the step that has broken a monitor's rule
 * @property {{ node: number, at_ms: number, text?: string }[]} [earlier] earlier steps that matter
 * @property {{ text: string, at_ms: number }} [harm] how the broken rule harms a client, if the run shows that
 * @property {boolean} [unfinished] the check could not finish, so it says nothing about the protocol
 */
/** @typedef {Pick<Operation, "client" | "op" | "call_ms" | "return_ms">} Asked */
/**
 * What is wrong with a run, as seen from outside the nodes.
 * @typedef {object} Symptom
 * @property {"answer" | "progress" | "error" | "limit"} kind
 * @property {string} [rule] by default, what the check demands
 * @property {string} text
 * @property {number} at_ms
 * @property {Asked} [operation] the request that has got a wrong answer, or none
 * @property {import("./rules/monitor.js").Clue} [clue]
 */

/** How long the stage shows a request that gets no answer, in virtual milliseconds. */
const SILENCE_MS = 300;

export const RULES = {
  error: "The code runs without errors.",
  consensus: "All clients are told the same value, which a client has proposed.",
  key_value: "A read returns the latest write, in one order of all requests.",
  prefixes: "All nodes execute the requests in the same order.",
  answered: "Every request gets an answer.",
  served: "Once the faults have ended, a request gets an answer.",
};

/** @type {Omit<Symptom, "at_ms">} */
export const FLOOD = {
  kind: "limit",
  rule: "The nodes do not flood the network.",
  text: "The nodes send messages without end: the run had to be stopped.",
};

/** @param {Expect} expect @param {RunReport} report @returns {Symptom | null} */
export function failureOf(expect, report) {
  const [violation] = report.violations;
  if (violation)
    return { kind: "error", rule: RULES.error, text: capital(violation.text), at_ms: violation.at_ms };
  const { history, end_ms } = report;
  /** @param {string} text @param {Operation} [operation] @param {string} [rule] @returns {Symptom} */
  const wrong = (text, operation, rule) => ({
    kind: "answer",
    rule,
    text,
    at_ms: operation?.return_ms ?? end_ms,
    operation,
  });
  /** @param {Operation} operation @param {string} [more] @returns {Symptom} */
  const unanswered = (operation, more = "") => ({
    ...wrong(`${withoutAnswer(operation)}${more}`, operation),
    kind: operation?.return_ms ? "answer" : "progress",
  });
  for (const [place, expected] of (expect.results ?? []).entries()) {
    const operation = history[place];
    const result = expect.extra_fields ? withFieldsOf(expected, operation?.result) : operation?.result;
    if (matchesExpected(result, expected)) continue;
    const wanted = ` Expected: ${formatValue(expected)}.`;
    if (!isAnswered(operation)) return unanswered(operation, wanted);
    const actual = formatValue(inOrderOf(expected, operation.result));
    return wrong(`The answer to ${formatValue(operation.op)} was ${actual}.${wanted}`, operation);
  }
  for (const group of expect.same ?? []) {
    const [first, ...others] = group.map((place) => history[place]);
    const silent = [first, ...others].findIndex((it) => !isAnswered(it));
    if (silent >= 0) return unanswered(history[group[silent]]);
    const other = others.find(({ result }) => !matchesExpected(result, first.result));
    if (other)
      return wrong(
        `Two answers should be the same: ${formatValue(first.result)} to ${formatValue(first.op)}, and ${formatValue(other.result)} to ${formatValue(other.op)}.`,
        other,
      );
  }
  const long = history.find((it) => String(it.result ?? "").length > (expect.longest ?? Infinity));
  if (long)
    return wrong(
      `The answer to ${formatValue(long.op)} was ${formatValue(long.result)}. It is longer than ${expect.longest} letters. Was a request executed twice?`,
      long,
    );
  if (expect.linearizable && report.linearizable === false)
    return wrong(
      describeDisagreement(report) ?? `${capital(report.blame ?? "")}.`,
      history[report.blamed ?? -1],
      report.model === "consensus" ? RULES.consensus : RULES.key_value,
    );
  if (report.counts.sent > (expect.messages ?? Infinity))
    return wrong(
      `${report.counts.sent} messages were sent. Expected: at most ${expect.messages}. Do the nodes answer each other without end?`,
    );
  const answered = history.filter(isAnswered);
  const fork = expect.prefixes && findFork(answered);
  if (fork)
    return wrong(
      `The nodes disagree on the order: one answer was ${formatValue(fork[0].result)}, and another was ${formatValue(fork[1].result)}.`,
      fork[1],
      RULES.prefixes,
    );
  const silent = history.find((it) => !isAnswered(it));
  if (answered.length < (expect.busy ?? 0)) {
    const text = `Only ${answered.length} requests were answered. Expected: at least ${expect.busy}.`;
    return { kind: "progress", text, at_ms: end_ms, operation: silent };
  }
  if (expect.answered && silent)
    return {
      ...unanswered(silent),
      rule: RULES.answered,
      at_ms: Math.min(end_ms, silent.call_ms + SILENCE_MS),
    };
  return null;
}

/** Judges the answers to `{ propose: value }`. @type {NonNullable<import("./rules/monitor.js").Watcher["told"]>} */
export function toldOneValue(history) {
  const proposals = history.filter(({ op }) => isObject(op) && "propose" in op);
  const answered = proposals.filter(isAnswered).sort((a, b) => Number(a.return_ms) - Number(b.return_ms));
  const isProposed = (/** @type {Operation} */ { result }) =>
    proposals.some(({ op }) => matchesExpected(result, Reflect.get(Object(op), "propose")));
  const operation = answered.find((it) => !isProposed(it) || !matchesExpected(it.result, answered[0].result));
  if (!operation) return null;
  const textOf = (/** @type {Operation} */ { result }) => (result === null ? "null" : formatValue(result));
  const other = isProposed(operation)
    ? `an earlier request was answered with ${textOf(answered[0])}`
    : "no client has proposed that";
  const text = `Client ${operation.client} was told that ${textOf(operation)} is chosen, but ${other}.`;
  return { rule: RULES.consensus, text, operation };
}

/** Finds the first two answers of which neither is a prefix of the other. @param {Operation[]} answered */
function findFork(answered) {
  let [longest, ...later] = [...answered].sort((a, b) => Number(a.return_ms) - Number(b.return_ms));
  for (const operation of later) {
    const [known, text] = [String(longest.result), String(operation.result)];
    if (text.startsWith(known)) longest = operation;
    else if (!known.startsWith(text)) return [longest, operation];
  }
  return null;
}

/** @param {Operation} operation */
const isAnswered = (operation) => operation && operation.return_ms !== null && operation.error === null;

/** Describes a request that was refused or got no answer. @param {Operation} operation */
const withoutAnswer = (operation) =>
  operation?.error && operation.return_ms !== null
    ? `The request ${formatValue(operation.op)} was refused: ${operation.error.replace(/^error /, "")}.`
    : `There was no answer to ${formatValue(operation?.op)}.`;

/** Names the clients that received different values, though only one can be chosen. @param {RunReport} report */
function describeDisagreement({ model, history, blamed }) {
  if (model !== "consensus" || blamed === null) return null;
  const { client, result, return_ms } = history[blamed];
  const differing = history.filter(
    (it) => isAnswered(it) && Number(it.return_ms) < Number(return_ms) && !matchesExpected(it.result, result),
  );
  const other = differing.find((it) => it.client !== client) ?? differing[0];
  if (!other) return null;
  const [before, now] = [other.result, result].map((it) => (typeof it === "string" ? it : formatValue(it)));
  return other.client === client
    ? `Client ${client} received ${before}, and later ${now}.`
    : `Client ${client} received ${now}, but client ${other.client} received ${before}.`;
}

/**
 * The performance figures of a lock manager's run, as text.
 * @param {RunReport} report
 * @param {{ script: ScriptEntry[] }} scenario
 */
export function lockFigures({ history }, { script }) {
  const grants = history.filter((it) => it.result?.granted);
  if (grants.length === 0) return "";
  const waits = grants.map((it) => Number(it.return_ms) - it.call_ms);
  const first = Math.min(...grants.map((it) => it.call_ms));
  const last = Math.max(...grants.map((it) => Number(it.return_ms)));
  const inTurn = grants.every(
    (it, place) => place === 0 || Number(it.result.granted) > Number(grants[place - 1].result.granted),
  );
  const crashes = script.filter((entry) => entry.do === "crash").length;
  const rate = (grants.length * 1000) / (last - first);
  return [
    `${rate.toFixed(rate < 10 ? 1 : 0)} locks per second`,
    `longest wait ${Math.round(Math.max(...waits))} ms`,
    inTurn ? "fair: granted in the order of the requests" : "unfair: some requests were overtaken",
    ...(crashes ? [`${crashes} crashes survived`] : []),
  ].join(", ");
}

/** @param {unknown} value @returns {value is Record<string, unknown>} */
const isObject = (value) => typeof value === "object" && value !== null;

/** Whether a value is the expected one, whatever the order of fields. @param {unknown} value @param {unknown} expected @returns {boolean} */
export function matchesExpected(value, expected) {
  if (!isObject(expected)) return Object.is(value, expected);
  if (expected.any === true) return true;
  if (Array.isArray(expected.one_of)) return expected.one_of.some((one) => matchesExpected(value, one));
  if (!isObject(value)) return false;
  if (Array.isArray(value) !== Array.isArray(expected)) return false;
  const names = Object.keys(expected);
  return (
    names.length === Object.keys(value).length &&
    names.every((name) => matchesExpected(value[name], expected[name]))
  );
}

/** A message without the fields that the expected one lacks. @param {unknown} expected @param {unknown} value */
function withFieldsOf(expected, value) {
  if (!isObject(expected) || !expected.type || !isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).filter(([name]) => Object.hasOwn(expected, name)));
}

/** A value with its fields in the order of the expected one, so that the two are easy to compare. @param {unknown} expected @param {unknown} value */
function inOrderOf(expected, value) {
  if (!isObject(expected) || !isObject(value) || Array.isArray(value)) return value;
  const shared = Object.keys(expected).filter((name) => Object.hasOwn(value, name));
  return { ...Object.fromEntries(shared.map((name) => [name, null])), ...value };
}

/**
 * Formats a value for a sentence. For a request that makes a test node send a message, it formats that message.
 * @param {unknown} value
 * @returns {string}
 */
export function formatValue(value) {
  if (value === undefined || value === null) return "nothing";
  if (isObject(value) && Array.isArray(value.one_of)) return value.one_of.map(formatValue).join(" or ");
  const shown = (isObject(value) && value.send) || value;
  return (
    JSON.stringify(isObject(shown) && shown.type ? { type: shown.type, ...shown } : shown)
      // Leave commas inside strings unchanged.
      .replaceAll(/"(\w+)":|"(?:[^"\\]|\\.)*"|,/g, (part, name) =>
        name ? `${name}: ` : part === "," ? ", " : part,
      )
  );
}
