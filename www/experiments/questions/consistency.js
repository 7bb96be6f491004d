// When is strong consistency worth its cost? The same reads and writes to Raft and to the key-value store.

import { latencies, percentile } from "../reading.js";
import { FIRST_LEADER, request } from "../script.js";
import { figure } from "../words.js";
import { staleAndLost } from "./fresh.js";

/** Clients take turns; one that still waits for its last answer lets its turn pass. */
const [CLIENTS, TURNS, TURN_MS] = [6, 80, 25];
/** The turns of one write and the reads that follow it. */
const ROUND = 5;
const BEGIN_MS = 600;
/** When the network parts, and how long everybody has in the end to be answered. */
const [PARTS_MS, SETTLES_MS] = [BEGIN_MS + 300, 1200];

/** How Raft answers reads, with the names of the lines. */
const READS = { log: "Raft, reads by log", read_index: "Raft, ReadIndex", lease: "Raft, leases" };
const STORE = "store";
/** A smaller cluster has no minority that a partition could cut off. */
const FEWEST_NODES = 3;
const SIZES = [1, 2, 3, 4, 5, 6, 7];

/** R and W of a setting such as "2-1". @param {string | number} quorums */
const sizesOf = (quorums) => String(quorums).split("-").map(Number);
/** @param {string | number} quorums */
const quorumWords = (quorums) => `R=${sizesOf(quorums).join(" W=")}`;

/** @type {import("../experiment.js").Experiment} */
export const consistency = {
  id: "consistency",
  question: "When is strong consistency worth its cost?",
  about:
    "Six clients read and write two keys. Raft guarantees that every read sees the last write. The key-value store keeps N copies, waits for R of them in a read and for W in a write, and lets the last writer win. Both run on N nodes, but on at least three. Clients can reach all nodes, also during a partition.",
  controls: [
    {
      key: "vary",
      label: "Vary",
      initial: "partition",
      choices: [
        ["partition", "length of a partition"],
        ["latency", "link latency"],
      ],
    },
    { key: "nodes", label: "Copies (N)", initial: 3, least: 1, most: SIZES.length },
    {
      key: "quorums",
      label: "Quorums of the store",
      initial: "1-1",
      choices: SIZES.flatMap((r) => SIZES.map((w) => `${r}-${w}`)).map((key) => [key, quorumWords(key)]),
      fits: (quorums, { nodes }) => Math.max(...sizesOf(quorums)) <= Number(nodes),
    },
  ],
  x: ({ vary }) =>
    vary === "latency"
      ? { label: "Link latency", unit: "ms", log: true }
      : { label: "Length of the partition", unit: "ms" },
  measures: [
    { key: "stale", label: "Stale reads", unit: "%", of: "mean" },
    { key: "lost", label: "Lost updates", unit: "%", of: "mean" },
    { key: "served", label: "Availability", unit: "%", of: "mean", higherIsBetter: true },
    { key: "median", label: "Median latency", unit: "ms" },
    { key: "slow", label: "99th percentile latency", unit: "ms" },
  ],
  seeds: 5,
  series: ({ quorums }) => [
    ...Object.entries(READS).map(([key, name]) => ({ key, name, protocol: "raft" })),
    { key: STORE, name: `Store, ${quorumWords(quorums)}`, protocol: "kv" },
  ],
  xs: ({ vary }) =>
    vary === "latency" ? [1, 2, 5, 10, 20, 50, 100] : [0, 200, 400, 600, 800, 1000, 1500, 2000],
  scenario({ vary, nodes, quorums }, series, x, seed) {
    const [r, w] = sizesOf(quorums);
    const [ms, partition] = vary === "latency" ? [x, 0] : [10, x];
    // Pauses and timeouts grow with the latency, so that a slow response does not count as a missing one.
    const turn_ms = Math.max(TURN_MS, 1.5 * ms);
    // The reads follow their write at the same pace on all links. Otherwise the store would always have time to copy it.
    const at = (/** @type {number} */ turn) =>
      BEGIN_MS + turn * turn_ms - (turn % ROUND) * (turn_ms - TURN_MS);
    const timeout = Math.max(150, 15 * ms);
    const ids = Array.from({ length: Math.max(FEWEST_NODES, Number(nodes)) }, (_, id) => id);
    // The largest minority with the leader in it. After a timeout a client tries the next node, which is on the other side.
    const few = ids.filter((id) => id % 2 === 0 && id < ids.length - 2);
    const stored = { n: Number(nodes), r, w, resolver: "lww", sloppy: false, patience_ms: timeout };
    const raft = {
      reads: series,
      election_timeout_ms: [timeout, 2 * timeout],
      heartbeat_ms: timeout / 3,
    };
    const script = Array.from({ length: TURNS }, (_, turn) => request(at(turn), turn % CLIENTS, opOf(turn)));
    if (partition > 0)
      script.push(
        { at_ms: PARTS_MS, do: "partition", groups: [few, ids.filter((id) => !few.includes(id))] },
        { at_ms: PARTS_MS + partition, do: "heal" },
      );
    if (series !== STORE) script.push(FIRST_LEADER);
    return {
      protocol: series === STORE ? "kv" : "raft",
      nodes: ids.length,
      seed,
      options: series === STORE ? stored : raft,
      network: { latency_ms: [ms / 2, 1.5 * ms] },
      clients: { timeout_ms: 2 * timeout },
      script,
      until_ms: BEGIN_MS + TURNS * turn_ms + SETTLES_MS,
    };
  },
  figures(run) {
    const { history } = run.report();
    const took = latencies(history);
    return {
      ...staleAndLost(history),
      served: (100 * took.length) / TURNS,
      median: percentile(took, 0.5),
      slow: percentile(took, 0.99),
    };
  },
  findings: [
    ({ value, xs }, { vary }) => {
      const last = /** @type {number} */ (xs(STORE).at(-1));
      const at = vary === "latency" ? `a link latency of ${last} ms` : `a partition of ${figure(last)} ms`;
      const [store, raft] = [STORE, "read_index"].map((key) => figure(value(key, last, "stale")));
      return `With ${at}, ${store} % of the store's reads are stale, and ${raft} % of Raft's.`;
    },
    ({ value, xs }, { vary }) => {
      const places = xs(STORE);
      const x = vary === "latency" ? places[places.length - 1] : places[0];
      const [store, index, lease] = [STORE, "read_index", "lease"].map((key) =>
        figure(value(key, x, "median")),
      );
      const when = vary === "latency" ? `With links of ${x} ms` : "Without faults";
      return `${when}, the median response takes ${store} ms with the store, ${index} ms with ReadIndex and ${lease} ms with leases.`;
    },
    ({ value, xs }, { vary }) => {
      const last = /** @type {number} */ (xs(STORE).at(-1));
      const [store, raft] = [STORE, "read_index"].map((key) => figure(value(key, last, "served")));
      const when =
        vary === "latency" ? `With links of ${last} ms` : `In a run with a partition of ${figure(last)} ms`;
      const why = vary === "latency" ? "" : ", because a client sends nothing while it waits for a response";
      return `${when}, Raft serves ${raft} % of the planned requests and the store ${store} %${why}.`;
    },
    ({ value, xs }, { nodes, quorums }) => {
      const [r, w] = sizesOf(quorums);
      const lost = figure(value(STORE, Math.max(...xs(STORE)), "lost"));
      const relation = r + w > Number(nodes) ? "more than" : "at most";
      return `R + W is ${relation} N here, and in the same runs ${lost} % of the store's writes overwrite an update that their client has not seen.`;
    },
  ],
  practice: [
    "Use strong consistency where an old value does damage that you cannot undo: money, locks, unique names, permissions.",
    "Use a store that always answers fast where an old value only looks odd for a moment: feeds, counters, carts, caches.",
    "With R + W above N, the store's reads find the last write, but the store must wait for other nodes too.",
  ],
};

/** The first turn of a round writes the key that its client has read before. No two write the same value. @param {number} turn */
function opOf(turn) {
  const key = turn % 2 ? "x" : "y";
  return turn % ROUND === 0 ? { put: [key, turn + 1] } : { get: key };
}
