// The search of a check: it looks for a short run in which the learner's code goes wrong.
//
// Bugs of consensus need a rare order of events, which uniformly random faults hardly ever produce. So a *strategy* that
// knows the protocol offers moves, such as a crash or an election. A *plan* (plan.js) is a list of moves. The corpus (corpus.js)
// keeps the plans that have reached a new branch of the code or a new situation, and new plans go on from the rarest of these.
//
// A failing plan is not yet a good explanation. Take a Raft node that forgets its vote in a crash:
//
//     search         tries plans until a monitor fails: the node votes twice in one term
//     withSequel     a script for the protocol takes over at that moment, and tries to make a client see the damage
//     withHarm       if that fails, the search goes on from the runs that break the same rule
//     shrunk         removes and simplifies moves, while the same rule breaks and the harm stays
//     explained      runs the result once more, for the line of code and the scenario
//
// Each phase is a generator that yields batches of plans. The caller runs them, perhaps in several workers.
//
// What must stay true:
//
// - Budgets count steps and runs, never time, and outcomes are taken in the batch's order. So a verdict depends only on the
//   code and the seed, and not on the machine or the number of workers.
// - Only the first phase decides whether the check fails. The later ones can only improve the run that is shown.

import { Corpus } from "./corpus.js";
import { widened } from "./plan.js";
import { Random } from "./random.js";
import { SEQUEL_STEPS, sequelSeeds } from "./sequels.js";
import { strategyOf } from "./strategies.js";

/** @typedef {import("./plan.js").Plan} Plan */
/** @typedef {import("../trial.js").Outcome} Outcome */
/** @typedef {{ plan: Plan, outcome: Outcome }} Find */
/** @template T @typedef {Generator<import("../checks.js").Batch, T, void>} Procedure */

/** The plans of one batch do not depend on each other's outcomes, so they can run at the same time. */
const BATCH_SIZE = 8;
/** The search for the harm and the shrinking each get this share of the search's steps. */
const EXTRA_SHARE = 0.25;
const HARM_STEPS_MIN = 2500;
const SHRINK_STEPS_MIN = 6000;
const SHRINK_RUNS_MAX = 200;

/**
 * @param {import("../trial.js").Attempt} attempt
 * @param {number} seed
 * @param {import("../checks.js").Tally} tally gets the outcomes of the search itself
 * @param {import("../checks.js").CheckOptions} options
 * @returns {Procedure<{ find: Find | null, reached: string[], missed: string[] }>}
 */
export function* search({ exercise, check }, seed, tally, { shrinks = true, onProgress, onFind }) {
  const strategy = strategyOf(check, exercise.hunt);
  const { harmSetup, outcomeSetup = harmSetup } = strategy;
  const setups = check.judges && harmSetup && outcomeSetup && [strategy.setup, harmSetup, outcomeSetup];
  /** @type {typeof strategy.setup} */
  const setup = (random, index) => (setups ? random.pick(setups) : strategy.setup)(random, index);
  // The searches for a stall and for a wrong answer may have one strategy. They must not play the same runs.
  const corpus = new Corpus({ ...strategy, setup }, new Random(seed + Number(check.judges === "progress")));
  const { steps = Infinity, runs = Infinity } = check;
  const report = (/** @type {"searching" | "shrinking"} */ phase) => {
    const [done, total] = tally.work / steps >= tally.runs / runs ? [tally.work, steps] : [tally.runs, runs];
    onProgress?.({ check: check.name, done: Math.min(done, total), total, runs: tally.runs, phase });
  };
  const isSpent = () => tally.work >= steps || tally.runs >= runs;
  let find = /** @type {Find | null} */ (null);
  while (!find && !isSpent()) {
    const plans = Array.from({ length: Math.min(BATCH_SIZE, runs - tally.runs) }, () => corpus.nextPlan());
    yield {
      trials: plans.map((plan, at) => ({ plan, isFirst: tally.runs + at === 0 })),
      take: (outcome, at) => {
        tally.add(outcome);
        corpus.learn(plans[at], outcome);
        if (outcome.failure) find = { plan: plans[at], outcome };
        report("searching");
        return find !== null || isSpent();
      },
    };
  }
  const reached = strategy.situations.filter((name) => corpus.has(name));
  const missed = strategy.situations.filter((name) => !corpus.has(name));
  if (!find || find.outcome.failure?.unfinished) return { find, reached, missed };
  onFind?.(/** @type {import("../judge.js").Failure} */ (find.outcome.failure));
  if (shrinks) {
    const share = check.judges ? 0 : EXTRA_SHARE * (check.steps ?? tally.work);
    const onRun = () => report("shrinking");
    const sequels = sequelSeeds(check.expect.monitor);
    find = yield* withSequel(find, sequels, new Allowance(SEQUEL_STEPS, Infinity, onRun));
    find = yield* withHarm(corpus, find, new Allowance(Math.max(share, HARM_STEPS_MIN), Infinity, onRun));
    const allowance = new Allowance(Math.max(share, SHRINK_STEPS_MIN), SHRINK_RUNS_MAX, onRun);
    find = yield* shrunk(strategy, find, allowance);
  }
  return { find: yield* explained(find), reached, missed };
}

/** Runs plans while some steps and runs are left. */
class Allowance {
  /** @param {number} steps @param {number} runs @param {() => void} onRun */
  constructor(steps, runs, onRun) {
    this.steps = steps;
    this.runs = runs;
    this.onRun = onRun;
  }

  get isSpent() {
    return this.steps <= 0 || this.runs <= 0;
  }

  /** Returns the first of the plans that is wanted. @param {Plan[]} plans @param {(find: Find) => boolean} isWanted @returns {Procedure<Find | null>} */
  *first(plans, isWanted) {
    let wanted = /** @type {Find | null} */ (null);
    if (this.isSpent || plans.length === 0) return wanted;
    yield {
      trials: plans.map((plan) => ({ plan })),
      take: (outcome, at) => {
        this.steps -= outcome.work;
        this.runs--;
        this.onRun();
        const find = { plan: plans[at], outcome };
        if (!outcome.failure?.unfinished && isWanted(find)) wanted = find;
        return wanted !== null || this.isSpent;
      },
    };
    return wanted;
  }
}

/**
 * Lets sequels take over at the broken rule, until one does harm. Returns the first find if none does.
 * @param {Find} find
 * @param {number[]} seeds
 * @param {Allowance} allowance
 * @returns {Procedure<Find>}
 */
function* withSequel(find, seeds, allowance) {
  const { failure, harm } = find.outcome;
  if (failure?.kind !== "rule" || harm) return find;
  const plans = seeds.map((sequel) => ({ ...find.plan, sequel }));
  return (yield* allowance.first(plans, ({ outcome }) => outcome.harm === "answer")) ?? find;
}

/**
 * Goes on from the runs that break a rule, until one also harms a client. Returns the first find if none does.
 * @param {Corpus} earlier @param {Find} find @param {Allowance} allowance @returns {Procedure<Find>}
 */
function* withHarm(earlier, find, allowance) {
  const { strategy, random } = earlier;
  const { failure, harm } = find.outcome;
  if (!strategy.move || failure?.kind !== "rule" || harm) return find;
  // Shorter plans leave more room for the moves that do the harm.
  const small = yield* shrunk(strategy, find, new Allowance(allowance.steps / 4, 20, allowance.onRun), false);
  const corpus = new Corpus({ ...strategy, setup: strategy.harmSetup ?? strategy.setup }, random);
  corpus.learn(small.plan, small.outcome);
  // The move that is missing for the harm often belongs between the others.
  const nextPlan = () =>
    random.chance(50) ? corpus.nextPlan(strategy.harmSetup ? 80 : 0) : widened(strategy, random, small.plan);
  while (!allowance.isSpent) {
    const harmful = yield* allowance.first(
      Array.from({ length: BATCH_SIZE }, nextPlan),
      ({ plan, outcome }) => {
        if (outcome.failure?.rule !== failure.rule) return false;
        corpus.learn(plan, outcome);
        return outcome.harm !== undefined;
      },
    );
    if (harmful) return harmful;
  }
  return small;
}

/**
 * Removes and simplifies moves, while the run breaks the same rule and keeps its harm.
 * @param {import("./plan.js").Strategy} strategy @param {Find} find @param {Allowance} allowance
 * @param {boolean} [isFinal] whether to do more than remove moves
 * @returns {Procedure<Find>}
 */
function* shrunk(strategy, find, allowance, isFinal = true) {
  const { failure, harm } = find.outcome;
  let best = find;
  /** Takes the first change that still fails alike. @param {Partial<Plan>[]} changes @returns {Procedure<boolean>} */
  function* tryChanges(changes) {
    const smaller = yield* allowance.first(
      changes.map((change) => ({ ...best.plan, ...change })),
      ({ outcome }) =>
        outcome.failure?.rule === failure?.rule &&
        outcome.failure !== undefined &&
        (!harm || outcome.harm === harm),
    );
    best = smaller ?? best;
    return smaller !== null;
  }
  /** @param {number} at @param {number} count @param {unknown[]} others */
  const replaced = (at, count, ...others) => {
    const { moves } = best.plan;
    return { moves: [...moves.slice(0, at), ...others, ...moves.slice(at + count)] };
  };
  /** @param {number} size */
  function* removeMoves(size) {
    for (let end = best.plan.moves.length; end > 0; end -= size)
      yield* tryChanges([replaced(Math.max(0, end - size), Math.min(size, end))]);
  }
  if (isFinal) yield* tryChanges([{ endsEarly: true }]);
  for (let size = best.plan.moves.length >> 1; size > 1; size >>= 1) yield* removeMoves(size);
  yield* removeMoves(1);
  if (!isFinal) return best;
  const { simpler = () => [], simplerSetups = () => [] } = strategy;
  while (yield* tryChanges(simplerSetups(best.plan.setup).map((setup) => ({ setup }))));
  const before = best;
  for (let at = 0; at < best.plan.moves.length; at++) {
    const { seed } = best.plan.moves[at];
    while (yield* tryChanges(simpler(best.plan.moves[at]).map((move) => replaced(at, 1, { ...move, seed }))));
  }
  if (best !== before) yield* removeMoves(1);
  return best;
}

/** Runs the plan once more, for the failure's line and the scenario. @param {Find} find @returns {Procedure<Find>} */
function* explained(find) {
  let { outcome } = find;
  yield {
    trials: [{ plan: find.plan, explains: true }],
    take: (again) => {
      if (again.failure) outcome = again;
      return true;
    },
  };
  return { plan: find.plan, outcome };
}
