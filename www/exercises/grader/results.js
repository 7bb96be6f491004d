// What the verdicts of a row come to. All reports take their words and figures from here.
import { depthWords, syntaxErrorOf, undecidedWords } from "../common/words.js";
import { isExtra, summaryOf, undecided } from "../engine.js";
import { counted } from "../../lib/format.js";
import { escapeControls } from "../../lib/text.js";
import { withPlaces } from "../code/bundle.js";

/** @import { Exercise } from "../engine.js" */
/** @typedef {import("./submissions.js").Row} Row */

export const WAITS = "This check runs once the quick checks pass.";
const IN_PROGRESS = "The grader has not finished this submission.";

/** @param {string} text @param {number} length */
const cut = (text, length) => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

/** Also escapes the marks that reverse or break a line. @param {string} text @param {number} length */
export const printable = (text, length) =>
  cut(escapeControls(cut(text, length)).replaceAll(/[\t\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, " "), length);

/**
 * Gives a row its verdicts. If they only show that the code cannot be loaded, the row gets that as its problem.
 * @param {Row} row @param {import("../engine.js").Verdict[]} verdicts
 */
export function takeVerdicts(row, verdicts) {
  const [problem] = checksOf({ ...row, verdicts }).flatMap(({ verdict, failure, isExtra }) => {
    const cause = failure && !isExtra && causeOf(failure, Boolean(syntaxErrorOf(verdict?.failure)), row);
    return cause ? `${cause}: ${failure.replace(/^.*?(?=line \d)/i, "").replace("SyntaxError: ", "")}` : [];
  });
  row.verdicts = problem ? undefined : verdicts;
  if (problem) row.problem = problem;
}

/**
 * Why a failure says nothing about the protocol, if so.
 * @param {string} text
 * @param {boolean} isSyntax
 * @param {Row} row
 */
function causeOf(text, isSyntax, { isPasted }) {
  if (text.includes("a node has no module named"))
    return "The code needs a module that was not handed in, and that Synod lacks";
  if (!isSyntax) return undefined;
  return isPasted
    ? "The code was pasted as text, and may have lost its layout"
    : "The code has a syntax error";
}

/** The checks of a row's exercise, each with what is known of it. @param {Row} row */
export function checksOf({ exercise, verdicts = [], code = "" }) {
  return (exercise?.checks ?? []).map((check) => {
    const verdict = verdicts.find(({ name }) => name === check.name);
    const failure = verdict?.failure && withPlaces(verdict.failure.text, code);
    return { check, verdict, failure, isExtra: isExtra(/** @type {Exercise} */ (exercise), check) };
  });
}

/** Returns null for a row without a mark. A mark needs all checks that count to pass, or one to fail. @param {Row} row */
export function markOf({ exercise, verdicts, problem }) {
  const summary = exercise && verdicts && !problem ? summaryOf(exercise, verdicts) : null;
  return summary?.isDecided ? summary : null;
}

/** Why a row has no mark, or why some checks that count have no result. Otherwise "". @param {Row} row */
export function gapOf(row) {
  if (row.problem) return row.problem;
  const counting = checksOf(row).filter(({ isExtra }) => !isExtra);
  return undecidedWords(counting.map(({ check, verdict }) => verdict ?? undecided(check, IN_PROGRESS)));
}

/** @param {Row} row */
export function resultOf(row) {
  const mark = markOf(row);
  if (!mark) return row.isMinor ? "skipped" : "not graded";
  return mark.isDone ? "passes" : "fails";
}

/** The performance figures of a row's checks, such as locks per second. @param {Row} row */
export const figuresOf = ({ verdicts = [] }) => verdicts.flatMap(({ figures }) => figures ?? []);

/** The problem or the first failure, and then what does not count for the mark. @param {Row} row */
export function noteOf(row) {
  const mark = markOf(row);
  const failed = checksOf(row).find(({ failure, isExtra }) => failure && !isExtra);
  const extras = checksOf(row).flatMap(({ verdict, isExtra }) => (isExtra && verdict) || []);
  const skipped = checksOf(row).filter(({ verdict, isExtra }) => verdict?.skipped && !isExtra).length;
  const parts = [
    row.isLate && !row.isMinor && "Handed in late.",
    gapOf(row),
    mark && failed && `${failed.check.name}: ${failed.failure}`,
    mark?.isDone && row.depth && depthWords(row.depth),
    row.remark,
    mark &&
      failed &&
      skipped > 0 &&
      `${counted(skipped, "deep check")} did not run, since a quick one fails.`,
    mark && mark.extra.total > 0 && `Extra: ${mark.extra.passed} of ${counted(mark.extra.total, "check")}.`,
    mark?.isDone && undecidedWords(extras, "extra check"),
    mark?.isDone && coverageWords(mark),
    ...(mark ? figuresOf(row).map((text) => text.replace(/\.?$/, ".")) : []),
  ];
  // An error of Python ends without a full stop.
  const texts = parts.filter(Boolean).map(String);
  return texts
    .map((text, at) => (at < texts.length - 1 ? text.replace(/(?<![.!?…])$/, ".") : text))
    .join(" ");
}

/** @param {ReturnType<typeof summaryOf>} summary */
export function coverageWords({ runs, reached, missed, linesNotRun }) {
  const all = reached.length + missed.length;
  if (all === 0) return "";
  const lines = linesNotRun.length > 0 ? `; ${counted(linesNotRun.length, "line")} never ran` : "";
  return `${counted(runs, "run")} reached ${reached.length} of ${counted(all, "coverage goal")}${lines}.`;
}
