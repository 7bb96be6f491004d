// The hunt for an exercise whose requests no built-in model describes. It checks one property and the
// exercise's rules in random runs.

import { findFailure } from "./checks.js";
import { rulesOf, textOf } from "./format.js";
import { randomIntegers, randomRun, withFinalReads } from "./random-run.js";
import { explainedFailure, harmOf, smallest } from "./shrink.js";

/** @typedef {import("./format.js").RequestHunt} RequestHunt */

/**
 * @param {import("./checks.js").Run} run
 * @param {RequestHunt} hunt
 * @param {import("./hunt.js").Target} target
 * @param {import("./hunt.js").OnProgress} onProgress
 * @returns {import("./hunt.js").Finding}
 */
export function huntWithRequests(run, hunt, { exercise, language, code, seed }, onProgress) {
  const optionsOf = (/** @type {string} */ text) => ({ language, code: text + exercise.library[language] });
  const reference = optionsOf(textOf(exercise.source[language], "solution"));

  /** @type {Record<RequestHunt["property"], (scenario: CodeScenario) => import("./format.js").Expect>} */
  const expectations = {
    no_errors: () => ({}),
    prefixes: () => ({ prefixes: true }),
    convergence: ({ script }) => {
      const requests = script.filter((entry) => entry.do === "request");
      return { same: [[...requests.keys()].slice(-hunt.nodes)] };
    },
    answers: ({ script }) => ({
      results: script
        .filter((entry) => entry.do === "request")
        .map(({ op }) => ({ one_of: [hunt.answers?.[hunt.requests.indexOf(op)], null] })),
    }),
    reference: (scenario) => ({
      results: run({ ...scenario, options: reference }).history.map(({ result }) => result),
    }),
  };
  // The final reads are added here, so that shrinking cannot remove them or the recovery before them.
  const judge = (/** @type {CodeScenario} */ candidate) => {
    const scenario = hunt.property === "convergence" ? withFinalReads(candidate, hunt) : candidate;
    const expect = { ...expectations[hunt.property](scenario), rules: rulesOf(exercise) };
    const failure = findFailure(run, scenario, { expect });
    return { scenario, expect, failure, hasHarm: () => harmOf(run, scenario, expect) !== null };
  };

  const below = randomIntegers(seed);
  for (let runs = 1; ; runs++) {
    const candidate = { ...randomRun(hunt, below), options: optionsOf(code) };
    const { failure, hasHarm } = judge(candidate);
    if (failure) {
      // The smaller run must break the same rule, and keep its harm.
      const keepsHarm = Boolean(failure.rule) && hasHarm();
      const failsAlike = (/** @type {ReturnType<typeof judge>} */ other) =>
        other.failure !== null && other.failure.rule === failure.rule && (!keepsHarm || other.hasHarm());
      const small = smallest(candidate, (part) => onProgress(runs, true) && failsAlike(judge(part.scenario)));
      const { scenario, expect } = judge(small.scenario);
      return { runs, found: { scenario, failure: explainedFailure(run, scenario, expect, code) ?? failure } };
    }
    if (!onProgress(runs, false)) return { runs };
  }
}
