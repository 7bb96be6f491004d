// The scenarios that compare Raft with the key-value store: the clients' requests and the partition.

import { FIRST_LEADER, request } from "../script.js";
import { FIRST_VALUE } from "./fresh.js";

/** @typedef {import("../experiment.js").Settings} Settings */

export const STORE = "store";
const CLIENTS = 6;
/** The clients on the minority's side of a partition. */
export const FEW_CLIENTS = [0, 3];
/** A smaller cluster has no minority that a partition could cut off. */
const NODES_MIN = 3;

/**
 * The clients use the keys in sequence, each for TURNS_PER_KEY turns. A client that still waits for a response skips
 * its turn.
 */
const [KEYS, TURNS_PER_KEY, TURN_MS] = [6, 16, 25];
/** The turn in which a key gets its second value. */
const UPDATE_TURN = 10;
const BEGIN_MS = 600;
/** The start of the partition, and the time at the end of the run for outstanding responses. */
const [PARTITION_AT_MS, SETTLES_MS] = [BEGIN_MS + 290, 1200];

/** R and W of a setting such as "2-1". @param {string | number} quorums */
export const sizesOf = (quorums) => String(quorums).split("-").map(Number);

/** The sides of the partition: the largest minority with the leader in it, and the others. @param {Settings} settings */
function sidesOf({ nodes }) {
  const ids = Array.from({ length: Math.max(NODES_MIN, Number(nodes)) }, (_, id) => id);
  // After a timeout a client tries the next node, which is on the other side.
  const few = ids.filter((id) => id % 2 === 0 && id < ids.length - 2);
  return [few, ids.filter((id) => !few.includes(id))];
}

/** @type {import("../experiment.js").Experiment["scenario"]} */
export function scenarioOf(settings, series, x, seed) {
  const isStore = series === STORE;
  const [r, w] = sizesOf(settings.quorums);
  const [ms, partition] = settings.vary === "latency" ? [x, 0] : [10, x];
  // Pauses and timeouts grow with the latency, so that a slow response does not count as a missing one.
  const turn_ms = Math.max(TURN_MS, 1.5 * ms);
  const timeout = Math.max(150, 15 * ms);
  const [few, many] = sidesOf(settings);
  const isConfined = settings.clients === "sides";
  /** While a client is cut off, it asks a node on its own side. @param {number} at_ms @param {number} client */
  const nodeFor = (at_ms, client) => {
    const side = FEW_CLIENTS.includes(client) ? few : many;
    const isCutOff = isConfined && at_ms >= PARTITION_AT_MS && at_ms < PARTITION_AT_MS + partition;
    return isCutOff ? side[client % side.length] : undefined;
  };
  const script = Array.from({ length: KEYS }, (_, key) =>
    usesOf(key, turn_ms, settings.writers === "together", isStore).map(([after_ms, role, op]) => {
      const [at_ms, client] = [
        BEGIN_MS + key * TURNS_PER_KEY * turn_ms + after_ms,
        (role + key + seed) % CLIENTS,
      ];
      return request(at_ms, client, op, nodeFor(at_ms, client));
    }),
  ).flat();
  if (partition > 0) script.push(...splitScript(few, many, partition, isConfined));
  if (!isStore) script.push(FIRST_LEADER);
  return {
    protocol: isStore ? "kv" : "raft",
    nodes: few.length + many.length,
    options: isStore
      ? { n: Number(settings.nodes), r, w, resolver: "lww", sloppy: false, patience_ms: timeout }
      : { reads: series, election_timeout_ms: [timeout, 2 * timeout], heartbeat_ms: timeout / 3 },
    network: { latency_ms: [ms / 2, 1.5 * ms] },
    clients: { timeout_ms: 2 * timeout },
    script,
    until_ms: BEGIN_MS + KEYS * TURNS_PER_KEY * turn_ms + SETTLES_MS,
  };
}

/**
 * The requests for one key. One client writes it, and the other five read it. Then one of the readers updates it, or two at
 * once, and three clients read it again. Raft's clients write by compare-and-swap, which the store does not have.
 * @param {number} number of the key
 * @param {number} turn_ms
 * @param {boolean} together whether two clients update every second key
 * @param {boolean} isStore
 * @returns {Use[]}
 */
function usesOf(number, turn_ms, together, isStore) {
  const key = "abcdef"[number];
  const write = (/** @type {number | null} */ old, /** @type {number} */ value) =>
    isStore ? { put: [key, value] } : { cas: [key, old, value] };
  const updated = UPDATE_TURN * turn_ms;
  // The delay between a write and these reads does not grow with the latency. Otherwise the store would always have
  // time to replicate the write.
  const promptReads = (/** @type {number} */ from_ms, /** @type {number[]} */ roles) =>
    roles.map((role, k) => /** @type {Use} */ ([from_ms + (k + 1) * TURN_MS, role, { get: key }]));
  const writers = together && number % 2 === 0 ? [4, 5] : [4];
  return [
    [0, 0, write(null, FIRST_VALUE)],
    ...promptReads(0, [1, 2, 3]),
    [4 * turn_ms, 4, { get: key }],
    [5 * turn_ms, 5, { get: key }],
    ...writers.map(
      (role, k) => /** @type {Use} */ ([updated, role, write(FIRST_VALUE, FIRST_VALUE + 1 + k)]),
    ),
    ...promptReads(updated, [0, 1, 2]),
  ];
}

/**
 * A request, timed from the first request for its key. The clients swap roles from key to key.
 * @typedef {[after_ms: number, role: number, op: Record<string, unknown>]} Use
 */

/**
 * @param {number[]} few
 * @param {number[]} many
 * @param {number} length_ms
 * @param {boolean} isConfined whether clients are cut off from the other side too
 * @returns {ScriptEntry[]}
 */
function splitScript(few, many, length_ms, isConfined) {
  const heals = PARTITION_AT_MS + length_ms;
  return [
    { at_ms: PARTITION_AT_MS, do: "partition", groups: [few, many] },
    ...Array.from(
      { length: isConfined ? CLIENTS : 0 },
      (_, client) =>
        /** @type {ScriptEntry[]} */ ([
          {
            at_ms: PARTITION_AT_MS,
            do: "cut_client",
            client,
            nodes: FEW_CLIENTS.includes(client) ? many : few,
          },
          { at_ms: heals, do: "mend_client", client },
        ]),
    ).flat(),
    { at_ms: heals, do: "heal" },
  ];
}
