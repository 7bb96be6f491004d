// The stages of an exercise's checks: quick ones, deep ones, and those of extra parts. Also what their verdicts add up to.

/** @import { Check, Exercise } from "./format.js" */
/** @import { Verdict } from "./checks.js" */

/** Whether a check changes neither the marks nor whether the exercise is done. @param {Exercise} exercise @param {Check} check */
export const isExtra = ({ tasks = [] }, { extra, part = 0 }) => Boolean(extra ?? tasks[part - 1]?.extra);

/** Sorts checks: the quick ones come first, and in each stage the extra ones come last. @param {Exercise} exercise */
export function inStages(exercise) {
  const rankOf = (/** @type {Check} */ check) => (check.deep ? 2 : 0) + Number(isExtra(exercise, check));
  return [...exercise.checks].sort((a, b) => rankOf(a) - rankOf(b));
}

/**
 * A deep check runs only after all quick checks have passed. Of the extra ones, only those of its own part count.
 * @param {Exercise} exercise @param {Check} check @param {Verdict[]} verdicts
 */
export function mayRun(exercise, check, verdicts) {
  if (!check.deep) return true;
  const isNeeded = (/** @type {Check} */ other) =>
    !other.deep && (!isExtra(exercise, other) || (isExtra(exercise, check) && other.part === check.part));
  return exercise.checks.filter(isNeeded).every((other) => hasPassed(other, verdicts));
}

/** @param {Check} check @param {Verdict[]} verdicts */
const hasPassed = (check, verdicts) => verdicts.some(({ name, passed }) => passed && name === check.name);

/** The verdict of a deep check that may not run. @param {Check} check @returns {Verdict} */
export const skipped = ({ name }) => ({ name, passed: false, skipped: true });

/** The verdict of a check that has neither passed nor failed. @param {Check} check @param {string} why @returns {Verdict} */
export const undecided = ({ name }, why) => ({ name, passed: false, undecided: why });

/**
 * The verdict of a deep check that may not run. If it waits only for undecided checks, it is undecided too.
 * @param {Exercise} exercise @param {Check} check @param {Verdict[]} verdicts
 */
export function notRun(exercise, check, verdicts) {
  const why = verdicts.find((it) => it.undecided)?.undecided;
  const atBest = verdicts.map((it) => ({ ...it, passed: !it.failure }));
  return why && mayRun(exercise, check, atBest) ? undecided(check, why) : skipped(check);
}

/** Scales the budgets of an exercise's searches. @param {Exercise} exercise @param {number} depth 1 leaves them as they are @returns {Exercise} */
export function withDepth(exercise, depth) {
  if (depth === 1) return exercise;
  if (!(depth > 0 && depth < Infinity)) throw new Error("The depth of a search must be a number above 0.");
  const scaled = (/** @type {Check} */ check) => ({
    ...check,
    ...(check.steps && { steps: Math.ceil(check.steps * depth) }),
    ...(check.runs && { runs: Math.ceil(check.runs * depth) }),
  });
  return {
    ...exercise,
    checks: exercise.checks.map((check) => (check.deep ? scaled(check) : check)),
    ...(exercise.classes && { classes: withDepth(exercise.classes, depth) }),
  };
}

/** The lines of the learner's code that no check has run. @param {Verdict[]} verdicts */
export function linesNotRun(verdicts) {
  const ran = new Set(verdicts.flatMap(({ coverage }) => coverage?.lines ?? []));
  const runnable = new Set(verdicts.flatMap(({ coverage }) => coverage?.runnable ?? []));
  return [...runnable].filter((line) => !ran.has(line)).sort((a, b) => a - b);
}

/** @param {Exercise} exercise @param {Verdict[]} verdicts those so far */
export function summaryOf(exercise, verdicts) {
  const countOf = (/** @type {boolean} */ extra) => {
    const checks = exercise.checks.filter((check) => isExtra(exercise, check) === extra);
    return { passed: checks.filter((check) => hasPassed(check, verdicts)).length, total: checks.length };
  };
  const coverages = verdicts.flatMap(({ coverage }) => coverage ?? []);
  const reached = new Set(coverages.flatMap((it) => it.reached ?? []));
  const missed = new Set(coverages.flatMap((it) => it.missed ?? []).filter((name) => !reached.has(name)));
  const { passed, total } = countOf(false);
  const hasFailed = (/** @type {Check} */ check) =>
    !isExtra(exercise, check) && verdicts.some(({ name, failure }) => failure && name === check.name);
  return {
    isDone: passed === total,
    /** Whether the open checks can no longer change `isDone`. */
    isDecided: passed === total || exercise.checks.some(hasFailed),
    passed,
    total,
    extra: countOf(true),
    runs: coverages.reduce((sum, { runs }) => sum + runs, 0),
    steps: coverages.reduce((sum, { steps }) => sum + steps, 0),
    reached: [...reached],
    missed: [...missed],
    linesNotRun: linesNotRun(verdicts),
  };
}

/**
 * The exercise's requirements, each with the state of its checks. One is extra if all of its checks are.
 * @param {Exercise} exercise @param {Verdict[]} verdicts
 * @returns {{ text: string, checks: string[], isExtra: boolean, state: "passes" | "fails" | "open" }[]}
 */
export function requirementsOf(exercise, verdicts) {
  return (exercise.requirements ?? []).map(({ text, checks: names }) => {
    const all = exercise.checks.filter(({ name }) => names.includes(name));
    const required = all.filter((check) => !isExtra(exercise, check));
    const counted = required.length > 0 ? required : all;
    const fails = verdicts.some(
      ({ name, failure }) => failure && counted.some((check) => check.name === name),
    );
    const passes = counted.every((check) => hasPassed(check, verdicts));
    return {
      text,
      checks: names,
      isExtra: required.length === 0,
      state: fails ? "fails" : passes ? "passes" : "open",
    };
  });
}
