// Adds advice to a Python error where the interpreter's own words would not help a learner.

import { UNFINISHED } from "./time-limit.js";

/** @type {[error: RegExp, advice: string][]} */
const ADVICE = [
  [/^NameError: name '(null|true|false)'/, "Python writes None, True and False"],
  [/'dict' object has no attribute/, 'To read a field of a dict, write message["field"]'],
  [/unhashable type/, "A key must never change. Use a tuple for a list, and frozen=True for a dataclass"],
  [/^UnboundLocalError/, "To assign to a variable of the node, declare it with “global” in this function"],
  [
    /^RecursionError: Stack overflow/,
    "Does a function call itself without end, or a value contain itself? Calls through built-in code, such as sum(), nest only about 90 deep",
  ],
  [/^RecursionError/, "Does a function call itself without end, or a value contain itself?"],
  [/^MemoryError/, "The code used too much memory, and was stopped"],
  [/'coroutine' object/, "Is “await” missing before a call of an async function?"],
  [/'threading \(of a node\)'/, "A node has no threads; use set_timer or asyncio"],
];

/** Addresses differ from run to run, so they must not get into a trace. @param {string} text */
export const withoutAddresses = (text) => text.replaceAll(/ at 0x[0-9a-f]{4,}(?=[>,;])/g, "");

/**
 * @param {[text: string, line: number | null]} error as python/errors.py describes it
 * @param {string} code the learner's
 * @returns {import("./program.js").CodeError}
 */
export function withAdvice([text, line], code) {
  const advice = ADVICE.find(([kind]) => kind.test(text))?.[1];
  // The size of the stack is no help to a learner.
  const sentence = withoutAddresses(text)
    .replace(/ \(used \d+ kB\)/, "")
    .slice(0, 500);
  return {
    text: advice ? `${sentence}${/[.?]$/.test(sentence) ? "" : "."} ${advice}` : sentence,
    line: line ?? definitionLine(text, code),
    ...(text.startsWith("Endless loop") && text.includes(UNFINISHED) && { unfinished: true }),
  };
}

/** A function with the wrong parameters fails before any of its lines runs. @param {string} text @param {string} code */
function definitionLine(text, code) {
  const name = /^TypeError: (\w+)\(\)/.exec(text)?.[1];
  const definition = new RegExp(`^(async )?def ${name}\\(`);
  return code.split("\n").findIndex((line) => definition.test(line)) + 1 || null;
}
