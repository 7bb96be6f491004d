// What the page, the grader and the terminal say about verdicts: about failures, and about what passing checks do not show.

import { counted } from "../../lib/format.js";
import { isExtra, summaryOf } from "../engine.js";

/** @import { Exercise, Failure, Verdict } from "../engine.js" */

/** @typedef {{ name: string, failure?: Failure }} Failed a check with its failure, if it has one */

/** A node's number differs from check to check. @param {Failure} failure */
const textOf = ({ text }) => text.replace(/node \d+/, "");

/** What two failures have in common, in words, or "". @param {Failure} a @param {Failure} b */
function likenessOf(a, b) {
  if (textOf(a) === textOf(b)) return a.kind === "error" ? "the same error" : "the same failure";
  const isSamePlace = a.kind === "rule" && b.kind === "rule" && a.line !== null && a.line === b.line;
  return isSamePlace && a.rule === b.rule ? "the same broken rule, on the same line," : "";
}

/**
 * One bug fails many checks. It is described at the first of them, and the others refer to that.
 * Returns words such as "the same error as in “Echo”", or "" if no earlier check has failed in the same way.
 * @param {Failure} failure
 * @param {Failed[]} earlier
 */
export function repetitionOf(failure, earlier) {
  for (const { name, failure: other } of earlier) {
    const likeness = other && likenessOf(other, failure);
    if (likeness) return `${likeness} as in “${name}”`;
  }
  return "";
}

/** What went wrong, without the node that ran into it. @param {Failure} failure */
const errorOf = ({ text }) => text.replace(/^The code of node \d+ has failed: /, "");

/**
 * The words for code that cannot be loaded because of its syntax, or "". No node and no run are to blame for that.
 * @param {Failure} [failure]
 */
export function syntaxErrorOf(failure) {
  // Code that runs can raise such an error too, as JSON.parse does.
  const isSyntax = failure?.at_ms === 0 && /\b(Syntax|Indentation|Tab)Error/.test(failure.text);
  return isSyntax ? errorOf(failure) : "";
}

/** The words for a method that is missing or empty, or "". @param {Failure} failure */
export const unwrittenIn = (failure) =>
  /this method is still empty| needs a method /.test(failure.text) ? errorOf(failure) : "";

export const MISSES_TITLE = "What the checks can miss";

/** What holds for all exercises. */
export const MISSES = [
  "A search tries a fixed number of runs. A mistake that needs a rarer order of events passes. Look at the coverage goals that were not reached, and at the lines that never ran.",
  "A mistake passes if it needs more nodes, requests or time than the largest run has.",
  "The adversary knows a fixed set of moves. A real network, disk, client or liar can do other things.",
  "All nodes share one interpreter. Real Python processes differ in `hash()`, and so in the order of a set of strings.",
  "Synod's manual lists the known gaps of each exercise, in `docs/reference/exercises.md`.",
];

/**
 * What is known of code that passes. The runs of extra checks are left out, because these may have failed.
 * @param {Exercise} exercise
 * @param {Verdict[]} verdicts
 */
export function noMistakeIn(exercise, verdicts) {
  const names = exercise.checks.filter((check) => !isExtra(exercise, check)).map(({ name }) => name);
  const { runs } = summaryOf(
    exercise,
    verdicts.filter(({ name }) => names.includes(name)),
  );
  return `No mistake was found in ${counted(runs, "run")}. That is no proof.`;
}

/**
 * Says why some checks have no result, or returns "".
 * @param {Verdict[]} verdicts
 * @param {string} [noun]
 */
export function undecidedWords(verdicts, noun = "check") {
  const open = verdicts.filter((it) => it.undecided);
  if (open.length === 0) return "";
  return `${open[0].undecided} So ${counted(open.length, noun)} ${open.length === 1 ? "has" : "have"} no result.`;
}

/** @param {number} depth below 1 */
export const depthWords = (depth) => `SYNOD_DEPTH has cut the deep search to ${depth} of its usual length.`;
