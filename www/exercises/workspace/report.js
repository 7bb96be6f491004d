// The lines that tell a learner about checks, failures and success.
import { MISSES, MISSES_TITLE, noMistakeIn } from "../common/words.js";
import { depthWords, syntaxErrorOf, undecidedWords } from "../common/words.js";
import { isExtra, requirementsOf, summaryOf } from "../engine.js";
import { counted, inMs, listed } from "../../lib/format.js";

/** @import { Check, Exercise, Verdict } from "../engine.js" */
/** @typedef {import("./terminal.js").Line} Line */
/** @typedef {import("./source.js").Source} Source */
/** @typedef {import("./failures.js").Details} Details */
/** @typedef {import("../common/prints.js").Print} Print */

/** A failure shows so many of its prints. */
export const PRINTS_MAX = 20;

/** @param {Source} source @returns {Line} */
export function headingOf({ exercise, language }) {
  const style = exercise.isClass
    ? "a Python class"
    : language === "python"
      ? "handlers in Python"
      : "JavaScript";
  return [["strong", exercise.title], `, as ${style}`];
}

/** @param {Exercise} exercise @param {Check} check */
const nameOf = (exercise, check) =>
  [check.name, check.deep && "(deep)", isExtra(exercise, check) && "(extra)"].filter(Boolean).join(" ");

/** The result as `--for-tests` names it. There, code that hangs fails. @param {Verdict} verdict */
export const resultOf = ({ passed, failure }) => (passed ? "passes" : failure ? "fails" : "not run");

/** @param {Exercise} exercise @param {Check} check @param {Verdict} verdict @returns {Line} */
export function verdictLine(exercise, check, verdict) {
  const isUnfinished = verdict.failure?.unfinished;
  const result = isUnfinished ? "not finished" : verdict.undecided ? "undecided" : resultOf(verdict);
  const style = verdict.passed
    ? "good"
    : verdict.skipped
      ? "soft"
      : isUnfinished || verdict.undecided || isExtra(exercise, check)
        ? "warning"
        : "bad";
  return [
    "  ",
    [style, `${result} `.padEnd(8)],
    nameOf(exercise, check),
    ["soft", verdict.figures ? `: ${verdict.figures}` : ""],
  ];
}

/** @param {Print} print */
export const printLine = ({ at_ms, node, text }) =>
  `${at_ms.toFixed(1).padStart(8)} ms  node ${node}  ${text}`;

/**
 * A step of the failing run. Methods without arguments to show share a line.
 * @param {Source} source
 * @param {NonNullable<Details["places"]>[number]} place
 * @param {number} number by which a link names it
 */
function placeTexts(source, { node, at_ms, methods, words, hasLine, skipped, link }, number) {
  const named = (/** @type {typeof methods[number]} */ it) =>
    `${source.place(it.line)} ${it.method}${it.text}`;
  const inner = methods.filter(({ text }) => !text).map(named);
  const texts = [link, ...methods.filter(({ text }) => text).map(named), inner.join(", "), words].filter(
    Boolean,
  );
  return [
    ...(skipped > 0 ? [`… ${counted(skipped, "more step")}`] : []),
    `${number}. node ${node}, ${inMs(at_ms)}${hasLine ? ", with the line above" : ""}: ${texts[0] ?? ""}`,
    ...texts.slice(1).map((text) => `   ${text}`),
  ];
}

/** @param {Source} source @param {Check} check @param {Details} details @returns {Line[]} */
export function failureLines(
  source,
  check,
  { text, line, places = [], prints, printsFile, link, replay, problem },
) {
  const row = (/** @type {string} */ label, /** @type {string | undefined} */ value) =>
    /** @type {Line[]} */ (value ? [["    ", ["soft", label.padEnd(8)], value]] : []);
  const shown = prints.slice(-PRINTS_MAX);
  const all = printsFile ? `; ${printsFile} has all` : "";
  return [
    [["strong", `${source.place(line)}:`], ` ${text}`],
    ...row("code", line ? source.textAt(line) : undefined),
    ...row("check", check.demands),
    ...places.flatMap((place, at) =>
      placeTexts(source, place, at + 1).flatMap((text, k) => row(at + k === 0 ? "ran" : "", text)),
    ),
    ...row(
      "prints",
      shown.length < prints.length ? `the last ${shown.length} of ${prints.length}${all}` : undefined,
    ),
    ...shown.flatMap((print, place) =>
      row(place === 0 && shown.length === prints.length ? "prints" : "", printLine(print)),
    ),
    ...row("debug", replay),
    ...row("watch", link),
    ...row(
      "",
      places.some((it) => !it.link) ? "Add &look=1 to this link to open step 1, and so on." : undefined,
    ),
    ...row("note", problem),
  ];
}

/**
 * @param {Source} source @param {Verdict[]} verdicts
 * @param {{ isChoice: boolean, depth: number }} how whether only some checks have run, and the share of the deep search
 * @returns {Line[]}
 */
export function summaryLines(source, verdicts, { isChoice, depth }) {
  const { exercise } = source;
  const counts = (/** @type {Verdict} */ { name }) =>
    isChoice || exercise.checks.some((check) => check.name === name && !isExtra(exercise, check));
  const main = verdicts.filter(counts);
  const passed = main.filter((verdict) => verdict.passed).length;
  const partOf = (/** @type {Verdict} */ { name }) =>
    exercise.checks.find((it) => it.name === name)?.part ?? 0;
  const unfinished = main.filter(({ failure }) => failure?.unfinished).length;
  const [first] = main.filter(({ failure }) => failure).sort((a, b) => partOf(a) - partOf(b));
  const { runs, steps, reached, missed, linesNotRun, extra } = summaryOf(exercise, verdicts);
  const tally = `${passed} of ${main.length} ${isChoice ? "chosen " : ""}checks pass`;
  const sentence = (/** @type {unknown} */ isWanted, /** @type {string} */ text) =>
    isWanted ? [[text]] : [];
  if (syntaxErrorOf(first?.failure)) return [[["bad", `${exercise.title}: ${tally}.`]]];
  const gap = undecidedWords(main);
  if (gap && !first) return [[["warning", `${exercise.title}: no verdict.`], ` ${gap}`]];
  if (passed < main.length)
    return [
      [["bad", `${exercise.title}: ${tally}.`]],
      ...sentence(gap, gap),
      ...sentence(
        main.some(({ skipped }) => skipped),
        "The deep checks run once the quick ones pass.",
      ),
      ...sentence(
        unfinished > 0,
        `${counted(unfinished, "check")} did not finish. Look for an endless loop, or for slow code.`,
      ),
      ...sentence(first, `Begin with “${first?.name}”, at ${source.place(first?.failure?.line)}`),
    ];
  const extraGap = undecidedWords(verdicts, "extra check");
  return [
    isChoice
      ? [["good", `${exercise.title}: ${tally}.`], " The others have not run."]
      : [["success", ` PASSED  ${exercise.title}: ${tally} `]],
    ...sentence(!isChoice, `${noMistakeIn(exercise, verdicts)} --list says what the checks can miss.`),
    ...sentence(
      !isChoice && extra.total > 0,
      `Extra parts: ${extra.passed} of ${counted(extra.total, "check")} passed.`,
    ),
    ...sentence(extraGap, extraGap),
    ...sentence(
      isChoice,
      `The checks have played ${counted(runs, "run")}, with ${counted(steps, "step")} of your nodes.`,
    ),
    ...sentence(depth < 1 && reached.length + missed.length > 0, depthWords(depth)),
    ...section("Coverage goals reached:", reached),
    ...section("Coverage goals not reached:", missed),
    ...(isChoice ? [] : sentence(linesNotRun.length === 0, "Every line of your code has run.")),
    ...(isChoice
      ? []
      : section(
          "These lines never ran, so no check has tested them:",
          linesNotRun.map((line) => `${source.place(line)}: ${source.textAt(line)}`),
        )),
  ];
}

/** @param {string} title @param {string[]} items @returns {Line[]} */
const section = (title, items) =>
  items.length > 0 ? [[["strong", title]], ...items.map((item) => [`  ${item}`])] : [];

/** The task, its parts with their checks, its requirements, and what can be missed. @param {Source} source @returns {Line[]} */
export function listLines(source) {
  const { exercise } = source;
  const { tasks = [], checks } = exercise;
  const checkLines = (/** @type {Check[]} */ some) =>
    some.map(
      (check) => /** @type {Line} */ (["  ", ["strong", nameOf(exercise, check)], `: ${check.demands}`]),
    );
  const parts = tasks.flatMap(
    ({ title, what }, place) =>
      /** @type {Line[]} */ ([
        [],
        [["strong", `Part ${place + 1}: ${title}`]],
        [what],
        ...checkLines(checks.filter(({ part }) => part === place + 1)),
      ]),
  );
  const others = checkLines(checks.filter(({ part = 0 }) => !tasks[part - 1]));
  const requirements = requirementsOf(exercise, []).map(
    ({ text, checks: names, isExtra }) =>
      `${text}${isExtra ? " (extra)" : ""} Checked by ${listed(names.map((name) => `“${name}”`))}.`,
  );
  return [
    headingOf(source),
    ...exercise.text.flatMap((paragraph) => [[], [paragraph]]),
    ...parts,
    ...(others.length > 0 ? /** @type {Line[]} */ ([[], [["strong", "Checks"]], ...others]) : []),
    ...(requirements.length > 0 ? [[], ...section("Requirements", requirements)] : []),
    [],
    ...section(MISSES_TITLE, MISSES),
  ];
}
