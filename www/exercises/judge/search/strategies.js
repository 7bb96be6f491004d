// The strategies that a check can name in `search`. plan.js describes what a strategy is.

import { huntStrategy } from "./hunt.js";

/** @import { Check, Exercise } from "../format.js" */

/**
 * The exercises' descriptors add them (../descriptor.js).
 * @type {Record<string, import("./plan.js").Strategy>}
 */
export const STRATEGIES = {};

/**
 * For each of those strategies, what "Change a rule" looks for in its system.
 * @type {Record<string, import("./outcomes.js").Outcomes | undefined>}
 */
export const OUTCOMES = {};

/** The name of the strategy that an exercise describes in its field `hunt`. */
export const HUNT = "hunt";

/**
 * A hunt that earns no marks is extra, but what it finds is a real fault.
 * @param {Check} check
 */
export const isHunt = ({ search }) => search === HUNT;

/**
 * The strategy of a check. A check that judges outcomes gets its system's strategy for that, if there is one.
 * @param {Pick<Check, "search" | "judges">} check
 * @param {Exercise["hunt"]} [hunt]
 */
export function strategyOf({ search = "", judges }, hunt) {
  if (search === HUNT && hunt) return huntStrategy(hunt);
  return (judges && OUTCOMES[search]?.strategy) || STRATEGIES[search];
}
