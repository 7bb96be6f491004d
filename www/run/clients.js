// The state of clients according to the script: which are paused or cut off, and what their clocks show.

/** The page names a client that has waited this long for a response, in virtual milliseconds. */
export const LONG_WAIT_MS = 2000;

/** The action that connects a client before its first request: it cuts no link. @param {number} client @returns {Action} */
export const connection = (client) => ({ do: "cut_client", client, nodes: [] });

/** @param {Action} action */
export const isConnection = (action) => action.do === "cut_client" && action.nodes.length === 0;

/** The action that names a gesture. A gesture may first connect a client, or mend the links that it cuts again. @param {Action[]} gesture */
export const mainAction = (gesture) =>
  gesture.find((action) => action.do !== "mend_client" && !isConnection(action)) ?? gesture[0];

/** Each moment reads these entries, and a long script has few of them. @type {WeakMap<ScriptEntry[], ScriptEntry[]>} */
const entriesAboutClients = new WeakMap();
const ABOUT_CLIENTS = new Set([
  "pause_client",
  "resume_client",
  "cut_client",
  "mend_client",
  "skew_client",
  "heal",
]);

/** @param {ScriptEntry[]} script never changes */
function aboutClients(script) {
  const entries = entriesAboutClients.get(script) ?? script.filter((entry) => ABOUT_CLIENTS.has(entry.do));
  entriesAboutClients.set(script, entries);
  return entries;
}

/**
 * Returns the clients that are paused at `now`.
 * @param {ScriptEntry[]} script in time order
 * @param {number} now
 * @returns {Set<number>}
 */
export function pausedClients(script, now) {
  /** @type {Set<number>} */
  const still = new Set();
  for (const entry of aboutClients(script)) {
    if (entry.at_ms > now) break;
    if (entry.do === "pause_client") still.add(entry.client);
    else if (entry.do === "resume_client") still.delete(entry.client);
  }
  return still;
}

/**
 * The clients that are cut off at a moment, each with the nodes that it cannot reach.
 * @param {ScriptEntry[]} script in time order
 * @param {number} now
 * @returns {Map<number, number[]>}
 */
export function clientCuts(script, now) {
  /** @type {Map<number, number[]>} */
  const cuts = new Map();
  for (const entry of aboutClients(script)) {
    if (entry.at_ms > now) break;
    if (entry.do === "heal") cuts.clear();
    else if (entry.do === "mend_client") cuts.delete(entry.client);
    else if (entry.do === "cut_client" && !isConnection(entry)) {
      const nodes = new Set([...(cuts.get(entry.client) ?? []), ...entry.nodes]);
      cuts.set(
        entry.client,
        [...nodes].sort((a, b) => a - b),
      );
    }
  }
  return cuts;
}

/** The maximum clock drift in parts per million, as in src/sim/clock.rs. */
const DRIFT_MAX = 500_000;

/**
 * Returns the reading and the rate of a client's clock at `now`. An accurate clock has pace 1.
 * @param {ScriptEntry[]} script in time order
 * @param {number} client
 * @param {number} now
 * @returns {{ shows: number, pace: number }}
 */
export function clientClock(script, client, now) {
  let [since, shown, pace] = [0, 0, 1];
  for (const entry of aboutClients(script)) {
    if (entry.at_ms > now) break;
    if (entry.do !== "skew_client" || entry.client !== client) continue;
    shown += (entry.at_ms - since) * pace + (entry.ahead_ms ?? 0);
    since = entry.at_ms;
    const drift = Math.max(-DRIFT_MAX, Math.min(DRIFT_MAX, entry.drift_ppm ?? 0));
    pace = 1 + drift / 1_000_000;
  }
  return { shows: shown + (now - since) * pace, pace };
}
