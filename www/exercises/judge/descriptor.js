// What an exercise's folder gives to the judge. The judge imports no exercise: ../descriptors.js adds them all.

import { GENERATORS } from "./generators/index.js";
import { MONITORS } from "./rules/index.js";
import { SEQUELS } from "./search/sequels.js";
import { OUTCOMES, STRATEGIES } from "./search/strategies.js";

/**
 * The code behind the names in an exercise.json. Any exercise can use any name, so each must be unique among all descriptors.
 * Only names cross between the page and its workers, and each of them looks up the code itself.
 * @typedef {object} Descriptor
 * @property {typeof MONITORS} [monitors] for a check's `expect.monitor`
 * @property {typeof GENERATORS} [generators] for its `generate`
 * @property {typeof STRATEGIES} [strategies] for its `search`
 * @property {typeof STRATEGIES} [classStrategies] the same, for those that only fit the Python class
 * @property {typeof SEQUELS} [sequels] by the names of their monitors
 * @property {(isClass: boolean) => import("./search/outcomes.js").Outcomes} [outcomes] for "Change a rule", in each
 *   exercise that searches with one of these strategies
 */

/** @param {Descriptor} descriptor */
export function addDescriptor({ monitors, generators, strategies, classStrategies, sequels, outcomes }) {
  addTo(MONITORS, monitors);
  addTo(GENERATORS, generators);
  addTo(SEQUELS, sequels);
  for (const named of [strategies, classStrategies]) {
    addTo(STRATEGIES, named);
    for (const name in named) OUTCOMES[name] = outcomes?.(named === classStrategies);
  }
}

/**
 * @template T
 * @param {Record<string, T>} table
 * @param {Record<string, T>} [named]
 */
function addTo(table, named) {
  for (const name in named) if (name in table) throw new Error(`Two exercises define “${name}”.`);
  Object.assign(table, named);
}
