// The state of clients: which are paused or cut off, and what their clocks show.

/** @typedef {ReturnType<Simulation["clients"]>} Clients */

/** The page names a client that has waited this long for a response, in virtual milliseconds. */
export const LONG_WAIT_MS = 2000;

/** The action that connects a client before its first request: it cuts no link. @param {number} client @returns {Action} */
export const connection = (client) => ({ do: "cut_client", client, nodes: [] });

/** @param {Action} action */
export const isConnection = (action) => action.do === "cut_client" && action.nodes.length === 0;

/** The action that names a gesture. A gesture may first connect a client, or mend the links that it cuts again. @param {Action[]} gesture */
export const mainAction = (gesture) =>
  gesture.find((action) => action.do !== "mend_client" && !isConnection(action)) ?? gesture[0];

/** The clients that are paused. @param {Clients} clients */
export const pausedClients = (clients) =>
  new Set(clients.filter(({ is_paused }) => is_paused).map(({ id }) => id));

/** The clients that are cut off, each with the nodes that it cannot reach. @param {Clients} clients */
export const clientCuts = (clients) =>
  new Map(clients.filter(({ cut_from }) => cut_from.length > 0).map(({ id, cut_from }) => [id, cut_from]));

/** The maximum clock drift in parts per million, as in src/sim/clock.rs. */
const DRIFT_MAX = 500_000;

/**
 * The clock of a node or a client after some entries of a script. At the time t, it shows `offset + pace * t`. `ahead` is
 * the sum of its jumps.
 * @param {ScriptEntry[]} entries in time order
 * @param {Peer} owner
 */
export function clockOf(entries, { node, client }) {
  let [offset, pace, ahead] = [0, 1, 0];
  for (const entry of entries) {
    if (!(
      (entry.do === "skew" && entry.node === node) ||
      (entry.do === "skew_client" && entry.client === client)
    ))
      continue;
    const next = 1 + Math.max(-DRIFT_MAX, Math.min(DRIFT_MAX, entry.drift_ppm ?? 0)) / 1_000_000;
    offset += (pace - next) * entry.at_ms + (entry.ahead_ms ?? 0);
    [pace, ahead] = [next, ahead + (entry.ahead_ms ?? 0)];
  }
  return { offset, pace, ahead };
}

/** Returns the reading and the rate of a client's clock at `now`. @param {ScriptEntry[]} script @param {number} client @param {number} now */
export function clientClock(script, client, now) {
  const { offset, pace } = clockOf(
    script.filter(({ at_ms }) => at_ms <= now),
    { client },
  );
  return { shows: offset + pace * now, pace };
}
