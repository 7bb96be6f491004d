// Takes from a failing run what the learner needs: their prints, and the inputs that python/synod/plain/replay.py replays.
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { StepReader } from "../engine.js";
import { loggedIn, printsOf } from "../common/prints.js";
import { splitFiles } from "../code/bundle.js";
import { CLASSES, classIn } from "../code/classes.js";
import { splitLibrary } from "../code/library.js";
import { programsOf } from "../code/options.js";

/** @import { CodeScenario, Failure } from "../engine.js" */

/** @typedef {Pick<import("../engine.js").State, "before" | "input" | "commands" | "dead">} State */
/** @typedef {State & { node: number, at_ms: number }} Step `at_ms` is the time of the run, and `input.now` that of the node's clock */
/** @typedef {import("./source.js").Source} Source */

const FORMAT = 1;
/** Times that differ by less than this count as equal, in virtual milliseconds. */
const SAME_MS = 0.002;

/** The script that starts a replay. It takes the runtime from the package that has made the recordings. */
export const REPLAY_SCRIPT = `"""Replays a node of a failing run. Run this file with --help, or in a debugger. Synod writes it again."""

import os
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, ${JSON.stringify(fileURLToPath(new URL("python", import.meta.url)))})

from synod.plain.replay import main

main(os.path.dirname(os.path.abspath(__file__)))
`;

/**
 * The steps of the learner's nodes up to the failure, and the step in which a debugger stops. `isExact` tells whether that
 * step has caused the failure.
 * @param {State[]} states @param {CodeScenario} scenario @param {Failure} failure
 * @returns {{ steps: Step[], focus: Step | undefined, isExact: boolean }}
 */
export function stepsUpTo(states, scenario, failure) {
  const testNodes = programsOf(scenario).map(({ node }) => node);
  /** @type {number[]} */
  const nodes = [];
  const reader = new StepReader(scenario);
  const all = states.flatMap((state, place) => {
    const node = (nodes[place] = state.before === 0 ? Number(state.input.who) : nodes[state.before]);
    if (place === 0 || testNodes.includes(node)) return [];
    return [{ ...state, node, at_ms: reader.timeOf(node, state.input.now) }];
  });
  const cause = causeOf(all, failure);
  const last = cause ? all.indexOf(cause) : -1;
  if (cause && (cause.dead || failure.kind === "rule"))
    return { steps: all.slice(0, last + 1), focus: cause, isExact: true };
  const end = all.findLastIndex(({ at_ms }) => at_ms <= failure.at_ms + SAME_MS);
  const steps = all.slice(0, Math.max(end, last) + 1);
  // An answer is wrong or missing. So the step that matters is the last one in which a node has dealt with a client.
  const ofNode = steps.filter(({ node }) => node === (failure.node ?? node));
  const served = ofNode.findLast(
    ({ input, commands }) => input.kind === "request" || /^reply /m.test(commands),
  );
  return { steps, focus: cause ?? served ?? ofNode.at(-1) ?? steps.at(-1), isExact: false };
}

/** @param {Step[]} steps @param {Failure} failure */
function causeOf(steps, { step, at_ms }) {
  if (!step) return steps.find(({ dead }) => dead);
  const { kind, who, text } = step.input;
  const distance = (/** @type {Step} */ it) => Math.abs(it.at_ms - at_ms);
  return steps
    .filter(
      ({ node, input }) =>
        node === step.node && input.kind === kind && input.who === who && input.text === text,
    )
    .sort((a, b) => distance(a) - distance(b))[0];
}

/** What the steps have printed, in their order. @param {Step[]} steps @param {CodeScenario} scenario */
export const printsIn = (steps, scenario) => printsOf(scenario, steps.flatMap(loggedIn));

/**
 * @param {ReturnType<typeof stepsUpTo>} run
 * @param {{ source: Source, folder: string, scenario: CodeScenario, check: string, text: string, line: number | null }} about
 *   the recording names files by their paths from `folder`
 */
export function recordingOf({ steps, focus, isExact }, { source, folder, scenario, check, text, line }) {
  const { own, library, exports } = splitLibrary(programsOf(scenario)[0].code ?? "");
  const driver = CLASSES[classIn(own) ?? ""] ?? "";
  /** @type {Record<number, object[]>} */
  const byNode = {};
  for (const step of steps) (byNode[step.node] ??= []).push(recordedStep(step));
  const work = { pieces: piecesOf(own, source, folder), library, exports: exports.join(" "), driver };
  const node = focus?.node;
  const step = steps.filter((it) => it.node === node).findIndex((it) => it === focus) + 1;
  return JSON.stringify({
    format: FORMAT,
    check,
    failure: text,
    line,
    node,
    step,
    is_exact: isExact,
    work,
    steps: byNode,
  });
}

/** The last command of a dead node is its error. @param {Step} step */
function recordedStep({ input: { start, ...input }, commands: text, dead }) {
  const commands = text ? text.split("\n") : [];
  const error = dead ? JSON.parse(String(commands.pop()).slice("failed ".length)) : undefined;
  return {
    ...input,
    start: start && { node: start.node, nodes: start.nodes, seed: start.seed },
    commands,
    error,
  };
}

/** Cuts the text of a work into its files, and the marks between them. @param {string} code @param {Source} source @param {string} folder */
function piecesOf(code, source, folder) {
  const lines = code.split("\n");
  const pieces = [];
  let next = 0;
  for (const { firstLine, code: text } of splitFiles(code).files) {
    if (firstLine - 1 > next) pieces.push({ text: lines.slice(next, firstLine - 1).join("\n") });
    const { path, isFile } = source.fileAt(firstLine);
    pieces.push({ text, path: relative(folder, path), is_file: isFile });
    next = firstLine - 1 + text.split("\n").length;
  }
  return next < lines.length ? [...pieces, { text: lines.slice(next).join("\n") }] : pieces;
}
