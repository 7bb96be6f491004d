// Looks for the harm after a script has broken a rule. A search does that for its own plans (search/search.js).

import { programsOf } from "../code/options.js";
import { SEQUEL_STEPS, sequelSeeds } from "./search/sequels.js";
import { judgeRun } from "./trial.js";

/** @import { Check, CodeScenario } from "./format.js" */

/**
 * Lets sequels take over at the broken rule. Returns the first run in which one does harm, with its failure.
 * @param {import("./runner.js").Run} run
 * @param {CodeScenario[]} scenarios they break the rule; the smallest comes first
 * @param {Check} check
 * @param {import("./judge.js").Failure} first
 * @param {string} code
 * @returns {Pick<import("./checks.js").Verdict, "scenario" | "failure"> | null}
 */
export function harmAfter(run, scenarios, { expect: { monitor } }, first, code) {
  // Test nodes do not keep the rules, so the harm could be theirs.
  if (first.kind !== "rule" || programsOf(scenarios[0]).length > 1) return null;
  // The script ends early, so its expected answers no longer apply.
  const check = { expect: { monitor } };
  let steps = 0;
  for (const sequel of sequelSeeds(monitor))
    for (const draft of new Set(scenarios)) {
      if (steps > SEQUEL_STEPS) return null;
      const play = { sequel };
      const { report, scenario, failure, harm } = judgeRun(run, draft, check, { play });
      steps += report?.states.length ?? 0;
      if (harm?.kind !== "answer" || failure?.rule !== first.rule) continue;
      // Finding the line is slow, so only this run does it.
      return {
        scenario,
        failure: judgeRun(run, draft, check, { play, code, showsHarm: true }).failure ?? first,
      };
    }
  return null;
}
