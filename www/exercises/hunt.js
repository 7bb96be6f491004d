// Looks for a run that breaks what an exercise promises, beyond those of its checks. It is the hunt of all protocols; here it
// runs in the worker that may run a learner's code.

import { tryOut } from "./checks.js";

/** @typedef {import("./checks.js").Run} Run */
/** @typedef {import("./checks.js").Verdict} Verdict */
/** @typedef {import("./format.js").CodeScenario} CodeScenario */

/** How many scenarios are tried to make one smaller. */
const SHRINK_MOST = 20_000;
/** No clock skew, disk faults, Byzantine nodes or membership changes. */
const BUDGET = { clocks: false, disks: false, liars: false, members: false };

/** How a liveness failure is described. @type {Record<string, string>} */
const WORDS = {
  silence: "Everything works again, and yet the last request is not answered.",
  storm: "Everything works again, and yet the nodes go on sending masses of messages.",
};

/**
 * @param {typeof import("../wasm-nodes.js")} simulator
 * @param {number} seed
 * @param {(runs: number, found: boolean) => boolean} goOn hears how many runs there were, and whether one was found that is being
 *   made smaller
 * @returns {{ runs: number, verdict: Verdict | null }}
 */
export function hunt({ Hunt, run, shrink }, seed, goOn) {
  const hunt = new Hunt({ protocol: "custom", strategy: "swarm", budget: BUDGET, seed });
  let runs = 0;
  try {
    const found = hunt.run(() => goOn(++runs, false));
    if (!found) return { runs, verdict: null };
    const { scenario } = shrink(found.scenario, found.breach, found.patience_ms, null, SHRINK_MOST, () =>
      goOn(runs, true),
    );
    return { runs, verdict: verdictOf(run, /** @type {CodeScenario} */ (scenario), found.breach) };
  } finally {
    hunt.free();
  }
}

/** @param {Run} run @param {CodeScenario} scenario @param {import("../pkg/custom.js").Breach} breach @returns {Verdict} */
function verdictOf(run, scenario, breach) {
  const last = scenario.script.at(-1)?.at_ms ?? 0;
  const failure =
    typeof breach === "string" && breach !== "history"
      ? { text: WORDS[breach], at_ms: last, line: null }
      : tryOut(run, scenario, { expect: { linearizable: true } });
  return {
    name: "Hunt",
    passed: false,
    failure: failure ?? { text: "A safety property is violated.", at_ms: last, line: null },
    scenario: { ...scenario, title: "What the hunt has found" },
  };
}
