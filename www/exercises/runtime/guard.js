// Instruments a learner's JavaScript. Loops count their iterations, so that an endless loop fails with an error on its
// line. In a traced run, each statement also reports that it ran. Line numbers do not change.

import { parser } from "@lezer/javascript";
import { firstWhere } from "../../lib/search.js";

/** The names of the inserted calls. */
export const ROUND = "$round";
export const REACHED = "$reached";

const LOOPS = new Set(["ForStatement", "WhileStatement", "DoStatement"]);

/** @typedef {import("@lezer/common").SyntaxNode} SyntaxNode */
/**
 * @typedef {object} Prepared
 * @property {string} code
 * @property {string[]} variables its top-level variables
 * @property {string[]} names those, and its top-level functions and classes
 */

/** @param {string} code @param {boolean} traced @returns {Prepared} */
export function prepare(code, traced) {
  /** @type {[at: number, text: string][]} */
  const added = [];
  /** @type {string[]} */
  const variables = [];
  /** @type {string[]} */
  const functions = [];
  const lineAt = lineFinder(code);
  parser.parse(code).iterate({
    enter({ name, from, node }) {
      const parent = node.parent?.name;
      if (name === "VariableDefinition" && isOutermost(node)) variables.push(code.slice(from, node.to));
      const isDeclared =
        /^(Function|Class)Declaration$/.test(parent ?? "") && node.parent?.parent?.name === "Script";
      if (name === "VariableDefinition" && isDeclared) functions.push(code.slice(from, node.to));
      const isStatement = /Statement$|^VariableDeclaration$/.test(name);
      if (traced && isStatement && parent === "Block") added.push([from, `${REACHED}(${lineAt(from)});`]);
      const body = LOOPS.has(name) ? bodyOf(node) : null;
      if (!body) return;
      // A block around the loop and its labels declares the loop's counter.
      let whole = node;
      while (whole.parent?.name === "LabeledStatement") whole = whole.parent;
      added.push([whole.from, "{let $rounds=0;"], [whole.to, "}"]);
      const call = `${ROUND}(${lineAt(from)},++$rounds);`;
      if (body.name === "Block") added.push([body.from + 1, call]);
      else added.push([body.from, `{${call}`], [body.to, "}"]);
    },
  });
  return { code: insertAll(code, added), variables, names: [...variables, ...functions] };
}

/**
 * Caches prepared code: all nodes and all runs of a check share it.
 * @template T
 * @param {(code: string, traced: boolean) => T} prepare
 * @returns {(code: string, traced: boolean) => T}
 */
export function cached(prepare) {
  /** @type {Map<string, T>} */
  const cache = new Map();
  return (code, traced) => {
    const key = `${traced} ${code}`;
    const prepared = cache.get(key) ?? prepare(code, traced);
    if (cache.size > 50) cache.clear();
    cache.set(key, prepared);
    return prepared;
  };
}

/**
 * Inserts each text into the code at its offset.
 * @param {string} code
 * @param {[at: number, text: string][]} added
 */
export function insertAll(code, added) {
  let result = "";
  let done = 0;
  for (const [at, text] of added.sort(([a], [b]) => a - b)) {
    result += code.slice(done, at) + text;
    done = at;
  }
  return result + code.slice(done);
}

/**
 * Finds the first syntax error in the code. Returns null if the parser finds none.
 * @param {string} code
 * @returns {number | null} a line, from 1
 */
export function syntaxErrorLine(code) {
  const found = syntaxErrorIn(code);
  return found === null ? null : lineFinder(code)(Math.min(found, code.trimEnd().length));
}

/** Whether the code's first syntax error is its end. @param {string} code */
export const endsEarly = (code) => (syntaxErrorIn(code) ?? -1) >= code.trimEnd().length;

/** Returns the offset of the first syntax error, or null. @param {string} code */
function syntaxErrorIn(code) {
  /** @type {number | null} */
  let found = null;
  parser.parse(code).iterate({
    enter(node) {
      if (node.type.isError) found ??= node.from;
    },
  });
  return found;
}

/** @param {SyntaxNode} loop */
function bodyOf(loop) {
  if (loop.name !== "DoStatement") return loop.lastChild;
  return loop.firstChild?.nextSibling ?? null;
}

/** Whether a variable is declared outside of all functions and blocks. @param {SyntaxNode} definition */
function isOutermost(definition) {
  let node = definition.parent;
  while (node && /Pattern|^VariableDeclaration$/.test(node.name)) node = node.parent;
  return node?.name === "Script" && definition.parent?.name !== "FunctionDeclaration";
}

/** Returns a function that gives the line of an offset, from 1. @param {string} code */
export function lineFinder(code) {
  /** @type {number[]} */
  const ends = [];
  for (let at = code.indexOf("\n"); at >= 0; at = code.indexOf("\n", at + 1)) ends.push(at);
  return (/** @type {number} */ at) => firstWhere(ends.length, (line) => ends[line] >= at) + 1;
}
