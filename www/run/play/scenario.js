// The scenario with which "Your own cluster" begins.

import { connection } from "../clients.js";
import { SCENARIO_VERSION } from "../links/share.js";

export const OWN_TITLE = "Your own cluster";

/** @param {string} protocol @param {import("./types").ClusterPlay} play @returns {Scenario} */
export function ownScenario(protocol, { cluster, clients = 1 }) {
  /** @type {ScriptEntry[]} */
  const cards = Array.from({ length: clients }, (_, client) => ({ at_ms: 0, ...connection(client) }));
  return {
    ...{ version: SCENARIO_VERSION, title: OWN_TITLE, ...cluster, protocol },
    // With 0 attempts, a client gives up only for its next request.
    clients: /** @type {Scenario["clients"]} */ ({ attempts: 0, ...cluster.clients, count: 0 }),
    script: [...cards, ...(cluster.script ?? [])],
  };
}
