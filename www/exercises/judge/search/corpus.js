// The plans that a search keeps: one for each branch of the learner's code and each situation that a run has reached.
// New plans go on from the rarest of these (Ecoffet and others, "First return, then explore", 2021), or mutate them.

import { entryOf } from "../rules/monitor.js";
import { extended, freshPlan, mutated } from "./plan.js";

/** @typedef {import("./plan.js").Plan} Plan */
/**
 * A branch or a situation.
 * @typedef {object} Goal
 * @property {Plan} plan the plan that reaches it with the fewest moves
 * @property {number} moves how many of that plan's moves it takes
 * @property {number} visits how many runs have reached it, or have started from it
 */

/** The group of the code's branches. No situation has this name. */
const BRANCHES = "";
/** How many groups compete for the next plan, and how many goals of each. */
const GROUPS_DRAWN = 3;
const GOALS_DRAWN = 12;

export class Corpus {
  /** The goals by the situation's name. A name with many details thus cannot crowd out the others. @type {Map<string, { byDetail: Map<string | number, Goal>, goals: Goal[] }>} */
  #groups = new Map();
  #freshCount = 0;

  /** @param {import("./plan.js").Strategy} strategy @param {import("./random.js").Random} random */
  constructor(strategy, random) {
    this.strategy = strategy;
    this.random = random;
  }

  /** @param {Plan} plan @param {import("../trial.js").Outcome} outcome */
  learn(plan, { branches, situations }) {
    for (const branch of branches) this.#visit(BRANCHES, branch, plan, plan.moves.length);
    for (const [name, detail, moves] of situations) this.#visit(name, detail, plan, moves);
  }

  /** Whether a run has reached a situation. @param {string} name */
  has(name) {
    return this.#groups.has(name);
  }

  /** @param {number} [freshPercent] the share of plans that owe nothing to earlier ones @returns {Plan} */
  nextPlan(freshPercent = this.strategy.freshPercent ?? 20) {
    const { strategy, random } = this;
    if (!strategy.move || this.#groups.size === 0 || random.chance(freshPercent))
      return freshPlan(strategy, random, this.#freshCount++);
    const goal = this.#rareGoal();
    goal.visits++;
    if (random.chance(60)) return extended(strategy, random, goal.plan, goal.moves);
    return mutated(strategy, random, goal.plan, this.#rareGoal().plan);
  }

  /** @param {string} name @param {string | number} detail @param {Plan} plan @param {number} moves */
  #visit(name, detail, plan, moves) {
    const { byDetail, goals } = entryOf(this.#groups, name, () => ({ byDetail: new Map(), goals: [] }));
    const goal = entryOf(byDetail, detail, () => ({ plan, moves, visits: 0 }));
    if (goal.visits++ === 0) goals.push(goal);
    if (moves < goal.moves) Object.assign(goal, { plan, moves });
  }

  #rareGoal() {
    const groups = [...this.#groups.values()];
    const drawn = Array.from({ length: GROUPS_DRAWN }, () => this.random.pick(groups)).flatMap(({ goals }) =>
      Array.from({ length: GOALS_DRAWN }, () => this.random.pick(goals)),
    );
    return drawn.reduce((rarest, goal) => (goal.visits < rarest.visits ? goal : rarest));
  }
}
