// Computes a walk through the lines of one step. It starts another copy of the node and replays its inputs, and traces only
// the last one. So ordinary runs pay nothing, and a walk cannot change a run.

import { classIn } from "../../code/classes.js";
import { splitLibrary } from "../../code/library.js";
import { LANGUAGES } from "../program.js";
import { startInstrumented } from "./javascript-tracer.js";
import { Walker } from "./walker.js";
import { inputWords } from "./words.js";

/** @param {import("../commands.js").Start} start */
export const styleOf = ({ language, code }) =>
  language !== "python" ? "javascript" : classIn(splitLibrary(code).own) ? "class" : "python";

/**
 * Starts a node whose steps can be followed.
 * @param {import("../commands.js").Start} start
 * @param {() => void} onBeat
 */
export const startFollowed = (start, onBeat) =>
  start.language === "python" ? LANGUAGES.python(start, false, onBeat) : startInstrumented(start, onBeat);

/** @param {import("./types").NodePast} past @param {() => void} [onBeat] @returns {import("./types").Walk} */
export function walkStep({ inputs, commands }, onBeat = () => {}) {
  const { start } = inputs[0];
  if (!start) throw new Error("A walk needs the inputs of a node from its start.");
  const style = styleOf(start);
  const node = startFollowed(start, onBeat);
  const walker = new Walker(style, onBeat);
  const last = inputs[inputs.length - 1];
  try {
    for (const input of inputs.slice(0, -1)) {
      onBeat();
      node.handle(input);
    }
    const outcome = handleFollowed(node, last, walker);
    const { lines, isCut } = walker;
    const failed = /^failed (.*)$/m.exec(commands)?.[1];
    if (failed)
      lines.at(-1)?.effects.push({ verb: "The node fails:", text: JSON.parse(failed), isError: true });
    const differs = outputOf(outcome.commands) !== outputOf(commands);
    return { node: start.node, input: inputWords(last, style), lines, isCut, differs };
  } finally {
    node.end?.();
  }
}

/**
 * @param {import("../program.js").NodeCode} node
 * @param {import("../tree.js").Input} input
 * @param {import("./walker.js").Follower} walker
 */
export function handleFollowed(node, input, walker) {
  try {
    node.follow?.(walker);
    return node.handle(input);
  } finally {
    node.follow?.(null);
  }
}

/** The commands that do not depend on the program around the node. @param {string} commands */
const outputOf = (commands) =>
  commands
    .split("\n")
    .filter((command) => command && !/^(save|failed) /.test(command))
    .join("\n");
