// Runs of scenarios. A protocol's module is fetched when it is first asked for.

import modules from "../pkg/protocols.mjs";

/** @typedef {typeof import("../pkg/raft.js")} Runs */

/** @type {Record<string, () => Promise<unknown>>} */
const PROTOCOLS = modules;

/**
 * Creates the `run` function. `begin` initialises a wasm module.
 * @param {(module: Runs, name: string) => unknown} begin
 */
export function runner(begin) {
  /** @type {Map<string, Promise<Runs>>} */
  const begun = new Map();
  const start = async (/** @type {string} */ name) => {
    const module = /** @type {Runs} */ (await PROTOCOLS[name]());
    await begin(module, name);
    return module;
  };
  /**
   * Runs a scenario (docs/reference/scenario.md) to its end.
   * @param {Partial<import("../pkg/types").Scenario>} scenario
   * @returns {Promise<import("../pkg/types").Report>}
   */
  return async function run(scenario) {
    const name = scenario.protocol ?? "";
    if (!Object.hasOwn(PROTOCOLS, name))
      throw new Error(`protocol: found ${name || "nothing"}, expected ${Object.keys(PROTOCOLS).join(", ")}`);
    const runs = begun.get(name) ?? start(name);
    begun.set(name, runs);
    return (await runs).run(scenario);
  };
}
