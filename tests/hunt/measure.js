// Plays the runs of experiments in Node.

import { experimentOf } from "../../www/extras/experiments/index.js";
import { runsInOrder } from "../../www/extras/experiments/order.js";
import { playSpot, scenarioOf } from "../../www/extras/experiments/play.js";
import { Results, measuredOf } from "../../www/extras/experiments/results.js";
import { initialSettings } from "../../www/extras/experiments/settings.js";
import { started } from "../common/modules.js";

/** @typedef {import("../../www/extras/experiments/experiment.js").Experiment} Experiment */
/** @typedef {import("../../www/extras/experiments/experiment.js").Settings} Settings */
/** @typedef {import("../../www/extras/experiments/experiment.js").Spot} Spot */

/** An experiment, and its first settings with some changes. @param {string} id @param {Settings} changes */
export function setUp(id, changes) {
  const experiment = /** @type {Experiment} */ (experimentOf(id));
  return { experiment, settings: { ...initialSettings(experiment.controls), ...changes } };
}

/**
 * Plays the runs of an experiment that are wanted, and returns its results.
 * @param {string} id
 * @param {Settings} [changes]
 * @param {(spot: Spot) => boolean} [wanted]
 * @param {number} [seeds] fewer than on the page, where one run says enough
 */
export async function measure(id, changes = {}, wanted = () => true, seeds = undefined) {
  const { experiment: known, settings } = setUp(id, changes);
  const experiment = { ...known, seeds: seeds ?? known.seeds };
  const results = new Results();
  for (const spot of runsInOrder(experiment, settings).filter(wanted))
    results.add({ spot, figures: await figuresOf(id, changes, spot), error: "" });
  return measuredOf(results, experiment, settings);
}

/**
 * The numbers of one run, as the experiment reads them. A number that the run lacks is NaN, which fails every comparison.
 * @param {string} id
 * @param {Settings} changes
 * @param {Spot} spot
 * @param {(scenario: Scenario) => Scenario} [change] what the test changes in the run
 */
export async function numbersOf(id, changes, spot, change) {
  const figures = await figuresOf(id, changes, spot, change);
  return Object.fromEntries(Object.entries(figures).map(([key, value]) => [key, value ?? NaN]));
}

/** @param {string} id @param {Settings} changes @param {Spot} spot @param {(scenario: Scenario) => Scenario} [change] */
async function figuresOf(id, changes, spot, change = (scenario) => scenario) {
  const { experiment, settings } = setUp(id, changes);
  const scenario = change(scenarioOf(experiment, settings, spot));
  const { Simulation } = await started(String(scenario.protocol));
  return playSpot(
    (played) => new Simulation(played),
    { ...experiment, scenario: () => scenario },
    settings,
    spot,
  );
}
