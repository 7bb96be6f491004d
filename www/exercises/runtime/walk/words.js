// Puts a node's inputs and commands into words, with the values as the learner's language writes them.

import { isRecord } from "../../../lib/unchecked.js";
import { copyOf } from "./javascript-values.js";
import { textOf } from "./shown.js";

/** @import { Compound, Effect, Shown } from "./types" */
/** A class has the messages of its driver. @typedef {"javascript" | "python" | "class"} Style */
/** @typedef {ReturnType<typeof JSON.parse>} Json */

const STRING_MAX = 200;
const DEPTH_MAX = 8;
const IN_PYTHON = new Map([
  [null, "None"],
  [true, "True"],
  [false, "False"],
]);
/** How python/classes/wire.py marks collections, and how Python writes them. @type {Map<string, [string, string]>} */
const BRACKETS = new Map([
  ["tuple", ["(", ")"]],
  ["set", ["{", "}"]],
]);
const MAPPINGS = ["dict", "defaultdict", "Counter", "OrderedDict"];

/** @param {import("../tree.js").Input} input @param {Style} style */
export function inputWords({ kind, who, text }, style) {
  if (kind === "start") return text === "null" ? "It starts" : "It restarts with what it has saved";
  if (kind === "timer")
    return who === "asyncio" && style !== "javascript" ? "A wait has ended" : `Timer “${who}” fires`;
  const value = parsed(text);
  if (kind === "request") return `Client ${clientOf(who)} requests ${valueWords(value, style)}`;
  if (style === "class" && isCall(value)) return `Node ${who} calls ${callWords(value.call)}`;
  if (style === "class" && isAnswer(value))
    return `Node ${who} replies ${valueWords(value.answer.result, style)}`;
  return `Node ${who} sends ${valueWords(value, style)}`;
}

/**
 * @param {string} command the name of a call in docs/reference/custom-nodes.md
 * @param {unknown} first its first argument; values are JSON
 * @param {unknown} second
 * @param {Style} style
 * @returns {Effect}
 */
export function commandEffect(command, first, second, style) {
  if (command === "log") return { verb: "Prints", text: String(first).slice(0, 500) };
  if (command === "set_timer" && second == null) return { verb: "Stops the timer", text: String(first) };
  if (command === "set_timer")
    return { verb: "Sets the timer", text: `${first}, ${Number(Number(second).toFixed(1))} ms` };
  const value = parsed(String(second ?? first));
  const text = valueWords(value, style);
  if (command === "save") return { verb: "Saves", text };
  if (command === "reply") return { verb: `Answers client ${clientOf(first)}`, text };
  const to = command === "send" ? `node ${first}` : "all nodes";
  if (style === "class" && isCall(value)) return { verb: `Calls ${to}`, text: callWords(value.call) };
  if (style === "class" && isAnswer(value))
    return { verb: `Replies to ${to}`, text: valueWords(value.answer.result, style) };
  return { verb: `Sends to ${to}`, text };
}

/** A value that is no JSON fails the node later. @param {string} text @returns {Json} */
function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

const clientOf = (/** @type {unknown} */ request) => /\d+/.exec(String(request))?.[0];
const isCall = (/** @type {Json} */ value) => Array.isArray(value?.call?.args);
const isAnswer = (/** @type {Json} */ value) => isRecord(value?.answer);

/** @param {Json} call */
function callWords({ method, args, keywords = {} }) {
  const named = Object.entries(keywords).map(([name, value]) => `${name}=${valueWords(value, "class")}`);
  const items = [...args.map((/** @type {Json} */ arg) => inPython(arg, true, 0)), ...named];
  return textOf({ kind: "list", open: `${method}(`, close: ")", items });
}

/** @param {Json} value @param {Style} style */
const valueWords = (value, style) =>
  textOf(style === "javascript" ? copyOf(value).copy : inPython(value, style === "class", 0));

/** @param {Json} value @param {boolean} hasTypes whether the field `$` names a type @param {number} depth @returns {Shown} */
function inPython(value, hasTypes, depth) {
  if (typeof value === "string") return quoted(value);
  if (typeof value !== "object" || value === null) return IN_PYTHON.get(value) ?? String(value);
  if (depth > DEPTH_MAX) return "…";
  const inner = (/** @type {Json} */ item) => inPython(item, hasTypes, depth + 1);
  if (Array.isArray(value)) return { kind: "list", open: "[", close: "]", items: value.map(inner) };
  /** @param {Json[]} pairs @returns {Compound} */
  const dict = (pairs) => ({
    ...{ kind: "dict", open: "{", close: "}" },
    ...{ keys: pairs.map((pair) => inner(pair?.[0])), items: pairs.map((pair) => inner(pair?.[1])) },
  });
  const { $: type, ...fields } = value;
  if (!hasTypes || typeof type !== "string") return dict(Object.entries(value));
  const keys = Object.keys(fields);
  if (Array.isArray(fields.items) && MAPPINGS.includes(type)) return dict(fields.items);
  if (Array.isArray(fields.items) && keys.length === 1) {
    const [open, close] = (fields.items.length > 1 && BRACKETS.get(type)) || [`${type}(`, ")"];
    return { kind: "list", open, close, items: fields.items.map(inner) };
  }
  if (/^(int|float)$/.test(type)) return String(fields.text);
  // A member of an enum has only its name.
  if (keys.join() === "name" && typeof fields.name === "string") return `${type}.${fields.name}`;
  const items = Object.values(fields).map(inner);
  return { kind: "object", open: `${type}(`, close: ")", colon: "=", keys, items };
}

/** @param {string} text */
function quoted(text) {
  const json = JSON.stringify(text.length > STRING_MAX ? `${text.slice(0, STRING_MAX)}…` : text);
  return text.includes("'") ? json : `'${json.slice(1, -1).replaceAll('\\"', '"')}'`;
}
