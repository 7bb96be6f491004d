// Plays one run of an experiment and measures it. Both the workers and Node use this.

import { SCENARIO_VERSION } from "../../run/links/share.js";

/**
 * @param {import("./experiment.js").Experiment} experiment
 * @param {import("./experiment.js").Settings} settings
 * @param {import("./experiment.js").Spot} spot
 * @returns {Scenario}
 */
export function scenarioOf(experiment, settings, { series, x, seed }) {
  return { version: SCENARIO_VERSION, seed, ...experiment.scenario(settings, series, x, seed) };
}

/**
 * @param {(scenario: import("../../types.js").Scenario) => import("../../types.js").Simulation} simulate
 * @param {import("./experiment.js").Experiment} experiment
 * @param {import("./experiment.js").Settings} settings
 * @param {import("./experiment.js").Spot} spot
 * @returns {import("./experiment.js").Figures}
 */
export function playSpot(simulate, experiment, settings, spot) {
  const scenario = scenarioOf(experiment, settings, spot);
  const run = simulate(scenario);
  run.advance_ms(scenario.until_ms ?? 0);
  const figures = experiment.figures(run, settings, spot.series);
  run.free();
  return figures;
}
