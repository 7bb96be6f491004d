// Finds out cheaply whether the checks of an exercise catch a mutant.

import { runCheck, seedsOf } from "../../www/exercises/judge/checks.js";
import { inStages, isExtra } from "../../www/exercises/judge/stages.js";
import { runTrial } from "../../www/exercises/judge/trial.js";
import { mutantsOf } from "./mutants.js";
import { run } from "./run.js";

/** So many of the plans that have caught other mutants are tried before a search. */
const PLANS_KEPT = 12;

/** Judges the mutants of one correct solution. */
class Survival {
  /** The plans that have caught earlier mutants, the latest first. */
  plans = [];

  /** With `isQuick`, it leaves out the deep checks. With `extras`, the extra ones count too. */
  constructor(exercise, language, code, { isQuick = false, extras = false } = {}) {
    this.attempt = { exercise, language, code };
    const checks = inStages(exercise).filter(
      (it) => !(isQuick && it.deep) && (extras || !isExtra(exercise, it)),
    );
    // A run is one seed of a check, or a whole search. Each knows which lines of the solution it reaches.
    this.runs = checks.flatMap((check) => seedsOf(check).map((seed) => this.baseline(check, seed)));
    this.runs.sort((a, b) => a.steps - b.steps);
    this.runnable = [...new Set(this.runs.flatMap(({ runnable }) => runnable))].sort((a, b) => a - b);
  }

  baseline(check, seed) {
    const { exercise, language, code } = this.attempt;
    const { failure, coverage } = runCheck(run, exercise, check, language, code, [seed]);
    if (failure) throw new Error(`The solution itself fails “${check.name}”: ${failure.text}`);
    return { check, seed, ...coverage, lines: new Set(coverage.lines) };
  }

  /** The runs that reach a mutant's change. All others go as they do without it. A statement can begin on an earlier line. */
  runsThrough({ firstLine, lastLine }) {
    const from = this.runnable.findLast((line) => line <= firstLine) ?? 0;
    const lines = this.runnable.filter((line) => line >= from && line <= lastLine);
    return this.runs.filter((it) => lines.length === 0 || lines.some((line) => it.lines.has(line)));
  }

  /** A mutant whose run is too hard to judge does not pass. But it is told no mistake, so it counts as missed. */
  resultOf(mutant) {
    if (this.runsThrough(mutant).length === 0) return "dead";
    try {
      return this.catcherOf(mutant) ?? "missed";
    } catch (error) {
      if (/too many possible orders/.test(error.message)) return "missed";
      throw error;
    }
  }

  /** Returns how a mutant is caught, or nothing. Neighbours often fail in the same run, so the run that failed last goes first. */
  catcherOf(mutant) {
    const runs = this.runsThrough(mutant);
    const stage = (isDeep) => runs.filter(({ check }) => Boolean(check.deep) === isDeep);
    const attempt = { ...this.attempt, code: mutant.code };
    if (this.failsAny(attempt, stage(false))) return "quick";
    const plan = this.plans.find(({ check, plan }) => runTrial(run, { ...attempt, check }, { plan }).failure);
    if (plan) this.plans = [plan, ...this.plans.filter((other) => other !== plan)];
    return plan ? "plan" : this.failsAny(attempt, stage(true)) ? "deep" : undefined;
  }

  failsAny({ exercise, language, code }, runs) {
    return runs.some((each) => {
      const { check, seed } = each;
      const { passed, plan } = runCheck(run, exercise, check, language, code, [seed], { shrinks: false });
      if (passed) return false;
      this.runs = [each, ...this.runs.filter((other) => other !== each)];
      if (plan) this.plans = [{ check, plan }, ...this.plans].slice(0, PLANS_KEPT);
      return true;
    });
  }
}

/**
 * Mutates a whole solution, and sorts the names of its mutants. Those of `plan` have failed in a plan that a search found
 * for another mutant. Those of `dead` change a line that no check runs.
 * @param {{ language: Language, code: string, harmless?: Record<string, string[]>, extras?: boolean }} solution
 * @param {{ isQuick?: boolean, isChosen?: (mutant: object, index: number) => boolean, onResult?: Function }} [options]
 */
export function mutate(exercise, solution, { isQuick, isChosen = () => true, onResult } = {}) {
  const { language, code, extras } = solution;
  const mutants = mutantsOf(code, language);
  const listed = Object.values(solution.harmless ?? {}).flat();
  const survival = new Survival(exercise, language, code, { isQuick, extras });
  const names = { quick: [], plan: [], deep: [], missed: [], dead: [] };
  for (const mutant of mutants.filter(({ name }) => !listed.includes(name)).filter(isChosen)) {
    const result = survival.resultOf(mutant);
    names[result].push(mutant.name);
    onResult?.(result, mutant);
  }
  return {
    ...names,
    survival,
    harmless: mutants.filter(({ name }) => listed.includes(name)),
    unknown: listed.filter((name) => !mutants.some((mutant) => mutant.name === name)),
  };
}
