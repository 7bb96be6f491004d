// Runs of scenarios. A protocol's module is fetched when it is first asked for.

/** @typedef {typeof import("../www/pkg/raft.js")} Runs */

/**
 * Bundlers follow only imports that are written out. A protocol that is not listed runs in `hunt`, which holds all
 * protocols and is larger.
 * @type {Record<string, () => Promise<unknown>>}
 */
const MODULES = {
  raft: () => import("../www/pkg/raft.js"),
  paxos: () => import("../www/pkg/paxos.js"),
  pbft: () => import("../www/pkg/pbft.js"),
  kv: () => import("../www/pkg/kv.js"),
  locks: () => import("../www/pkg/locks.js"),
  sequence: () => import("../www/pkg/sequence.js"),
  crdt: () => import("../www/pkg/crdt.js"),
  hunt: () => import("../www/pkg/hunt.js"),
};

/**
 * Creates the `run` function. `begin` initialises a wasm module.
 * @param {(module: Runs, name: string) => unknown} begin
 */
export function runner(begin) {
  /** @type {Map<string, Promise<Runs>>} */
  const begun = new Map();
  const start = async (/** @type {string} */ name) => {
    const module = /** @type {Runs} */ (await MODULES[name]());
    await begin(module, name);
    return module;
  };
  /**
   * Runs a scenario (docs/SCENARIO.md) to its end.
   * @param {Partial<import("../www/pkg/types").Scenario>} scenario
   * @returns {Promise<import("../www/pkg/types").Report>}
   */
  return async function run(scenario) {
    const { protocol = "" } = scenario;
    const name = Object.hasOwn(MODULES, protocol) ? protocol : "hunt";
    const runs = begun.get(name) ?? start(name);
    begun.set(name, runs);
    return (await runs).run(scenario);
  };
}
