// Grades one work once, and prints each verdict as it comes.
import { repetitionOf, syntaxErrorOf, undecidedWords, unwrittenIn } from "../common/words.js";
import { isExtra, skipped } from "../engine.js";
import { withPlaces } from "../code/bundle.js";
import { Failures } from "./failures.js";
import { failureLines, headingOf, resultOf, summaryLines, verdictLine } from "./report.js";
import { textOfLine } from "./terminal.js";

/** @import { Check, Exercise, Verdict } from "../engine.js" */
/** @typedef {import("./source.js").Source} Source */
/** @typedef {import("./terminal.js").Terminal} Terminal */
/**
 * @typedef {object} Settings
 * @property {string[]} checks the names that the learner has given; none stands for all checks
 * @property {import("./failures.js").Site} site
 * @property {Terminal} terminal
 */

/** Without a live terminal, a search reports its progress in so many lines at most. */
const PROGRESS_LINES = 4;
const BAR_LENGTH = 20;

/**
 * The names of the chosen checks of each work. A whole name wins over a part of one, and case does not matter.
 * @param {Source[]} sources @param {string[]} wanted
 */
export function chosenChecks(sources, wanted) {
  const all = sources.flatMap(({ exercise }) => exercise.checks);
  const chosen = wanted.flatMap((given) => {
    const words = given.trim().toLowerCase();
    const whole = all.filter(({ name }) => name.toLowerCase() === words);
    const found =
      whole.length > 0 ? whole : all.filter(({ name }) => words && name.toLowerCase().includes(words));
    if (new Set(found.map(({ name }) => name)).size === 1) return found;
    const names = (found.length > 0 ? found : all).map(({ name }) => `“${name}”`).join(", ");
    throw new Error(
      found.length > 0
        ? `“${given}” fits several checks: ${names}.`
        : `There is no check “${given}”. There are: ${names}.`,
    );
  });
  return sources.map(({ exercise }) =>
    exercise.checks.filter((it) => chosen.includes(it)).map(({ name }) => name),
  );
}

/**
 * Returns the results, in the form of `--for-tests`. An aborted signal ends the output at once.
 * @param {import("../grader/pool.js").Grader} grader @param {Source[]} sources @param {Settings} settings
 * @param {{ signal?: AbortSignal, onVerdict?: () => void }} [hooks]
 */
export async function gradeRound(grader, sources, settings, hooks = {}) {
  const chosen = chosenChecks(sources, settings.checks);
  const results = [];
  for (const [place, source] of sources.entries()) {
    if (settings.checks.length > 0 && chosen[place].length === 0) continue;
    if (results.length > 0) settings.terminal.print([]);
    results.push(
      await gradeWork(
        grader,
        source,
        settings.checks.length > 0 ? chosen[place] : undefined,
        settings,
        hooks,
      ),
    );
  }
  return results;
}

/**
 * @param {import("../grader/pool.js").Grader} grader @param {Source} source @param {string[] | undefined} only
 * @param {Settings} settings @param {{ signal?: AbortSignal, onVerdict?: () => void }} hooks
 */
async function gradeWork(grader, source, only, { terminal, site }, { signal, onVerdict }) {
  const { exercise } = source;
  const failures = new Failures(source, site);
  const checkOf = (/** @type {string} */ name) =>
    /** @type {Check} */ (exercise.checks.find((it) => it.name === name));
  /** The whole text of each failure, by its check. @type {Map<string, string>} */
  const reports = new Map();
  /** The verdicts whose failure has been printed in full. @type {Verdict[]} */
  const printed = [];
  let hasSyntaxError = false;
  const take = async (/** @type {Verdict} */ verdict) => {
    const { name, failure } = verdict;
    const line = verdictLine(exercise, checkOf(name), verdict);
    signal?.throwIfAborted();
    onVerdict?.();
    failures.forget(name);
    if (!failure) return hasSyntaxError ? undefined : terminal.print(line);
    const syntaxError = withPlaces(syntaxErrorOf(failure), source.code);
    if (syntaxError) {
      const place = `${source.place(failure.line)}:`;
      reports.set(name, `${place} ${syntaxError}`);
      if (!hasSyntaxError) terminal.print([["strong", place], ` No check can run: ${syntaxError}`]);
      hasSyntaxError = true;
      return;
    }
    // Who chooses an extra check is working on it, and needs the whole failure.
    const unwritten = !only && isExtra(exercise, checkOf(name)) && unwrittenIn(failure);
    if (unwritten) {
      const words = `not attempted (${withPlaces(unwritten, source.code)})`;
      const notRun = verdictLine(exercise, checkOf(name), skipped(checkOf(name)));
      reports.set(name, words);
      return terminal.print([...notRun, ["soft", `: ${words}`]]);
    }
    // The search for the harm takes about a second, so only the failure to begin with gets it.
    const shown =
      printed.length > 0 ? verdict : await grader.withHarm(source.work, verdict).catch(() => verdict);
    const details = await failures.describe(shown, shown.failure ?? failure, grader);
    const lines = failureLines(source, checkOf(name), details);
    reports.set(name, lines.map((each) => textOfLine(each)).join("\n"));
    signal?.throwIfAborted();
    const repetition = repetitionOf(failure, printed);
    if (repetition) return terminal.print([...line, ["soft", `: ${repetition}`]]);
    printed.push(verdict);
    terminal.print(line, ...lines, []);
  };
  terminal.print(headingOf(source), ...(source.remark ? [[source.remark]] : []));
  const showProgress = progressOn(terminal);
  const verdicts = await grader.grade(source.work, {
    only,
    signal,
    onVerdict: take,
    onProgress: (progress) =>
      void (signal?.aborted || (checkOf(progress.check).deep && showProgress(progress))),
  });
  signal?.throwIfAborted();
  terminal.print(
    [],
    ...summaryLines(source, verdicts, { isChoice: only !== undefined, depth: grader.depth }),
  );
  const checks = verdicts.map((verdict) => ({
    ...describeCheck(exercise, checkOf(verdict.name)),
    result: resultOf(verdict),
    report: verdict.undecided ?? reports.get(verdict.name),
  }));
  const counting = verdicts.filter(({ name }) => only || !isExtra(exercise, checkOf(name)));
  const passed = counting.every((it) => it.passed);
  const undecided = counting.some(({ failure }) => failure) ? "" : undecidedWords(counting);
  return { exercise: exercise.id, passed, ...(undecided && { undecided }), depth: grader.depth, checks };
}

/** @param {Exercise} exercise @param {Check} check */
export const describeCheck = (exercise, check) => ({
  name: check.name,
  demands: check.demands,
  deep: check.deep ?? false,
  extra: isExtra(exercise, check),
});

/** @param {Terminal} terminal */
function progressOn(terminal) {
  let shown = "";
  return (
    /** @type {{ check: string, done: number, total: number, runs: number, phase: string }} */ progress,
  ) => {
    const { check, done, total, runs, phase } = progress;
    const share = Math.min(1, done / total);
    const stage = `${check} ${phase} ${phase === "shrinking" ? "" : Math.floor(share * (terminal.isLive ? 100 : PROGRESS_LINES))}`;
    if (stage === shown) return;
    shown = stage;
    const bar = terminal.isLive ? `[${"#".repeat(share * BAR_LENGTH).padEnd(BAR_LENGTH, ".")}] ` : "";
    const state =
      phase === "shrinking" ? "shrinking a failing run" : `${bar}${Math.floor(share * 100)} %, run ${runs}`;
    if (terminal.isLive) terminal.showStatus(`  running ${check}: ${state}`);
    else if (share < 1) terminal.print([`  running ${check}: ${state}`]);
  };
}
