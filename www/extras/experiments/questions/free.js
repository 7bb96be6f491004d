// A free experiment: the user picks a protocol, a parameter to vary and a measure.

import { counted } from "../../../lib/format.js";
import { decisionCosts, latencies, percentile } from "../reading.js";
import { figure } from "../words.js";

const [CLIENTS, END_MS] = [3, 2000];
/** PBFT authenticates each message, so more nodes or clients take too long for a live chart. @type {Record<string, number[]>} */
const PBFT_XS = { nodes: [4, 7, 10, 13], clients: [1, 2, 4, 8] };

/** @type {Record<string, string>} */
const PROTOCOLS = {
  raft: "Raft",
  paxos: "Multi-Paxos",
  pbft: "PBFT with MACs",
  kv: "Key-value store",
  locks: "Lock manager",
};
const ELECTING = ["raft", "paxos", "locks"];

/**
 * A parameter to vary: its x values, a function that puts a value into the scenario, and its protocols (by default,
 * all). If the parameter is a number of things, `counts` names one of them.
 * @typedef {{ label: string, unit?: string, counts?: string, xs: number[], set: (value: number) => Scenario, of?: string[] }} Varied
 */

/** @param {string} key @returns {(value: number) => Scenario} */
const option = (key) => (value) => ({ options: { [key]: value } });

/** @type {Record<string, Varied>} */
const VARIED = {
  nodes: { label: "Nodes", counts: "node", xs: [3, 4, 5, 7, 9, 13, 19, 25, 31], set: (nodes) => ({ nodes }) },
  latency: {
    label: "Link latency",
    unit: "ms",
    xs: [1, 2, 5, 10, 20, 30, 50],
    set: (ms) => ({ network: { latency_ms: [ms / 2, 1.5 * ms] } }),
  },
  loss: {
    label: "Message loss",
    unit: "%",
    xs: [0, 1, 2, 5, 10, 20, 30],
    set: (percent) => ({ network: { loss: percent / 100 } }),
  },
  clients: {
    label: "Clients",
    counts: "client",
    xs: [1, 2, 4, 8, 16, 32],
    set: (count) => ({ clients: { count } }),
  },
  bandwidth: {
    label: "Node bandwidth",
    unit: "Mbit/s",
    xs: [1, 2, 5, 10, 20, 50, 100],
    set: (mbps) => ({ network: { bandwidth_mbps: mbps } }),
  },
  heartbeat: {
    label: "Heartbeat interval",
    unit: "ms",
    xs: [10, 20, 50, 100, 140, 200],
    set: option("heartbeat_ms"),
    of: ELECTING,
  },
  checkpoint: {
    label: "Checkpoint interval",
    unit: "requests",
    xs: [1, 2, 5, 10, 20],
    set: option("checkpoint_interval"),
    of: ["pbft"],
  },
  r: { label: "Read quorum", xs: [1, 2, 3], set: option("r"), of: ["kv"] },
  w: { label: "Write quorum", xs: [1, 2, 3], set: option("w"), of: ["kv"] },
};

/** @type {import("../experiment.js").Experiment} */
export const free = {
  id: "free",
  question: "What do you want to know?",
  teaser: "Choose a protocol, a setting to vary and a quantity to measure.",
  about:
    "Clients read and write for two seconds in each run. Latency counts only requests that got a response, and messages and bytes leave out heartbeats.",
  controls: [
    { key: "protocol", label: "Protocol", initial: "raft", choices: Object.entries(PROTOCOLS) },
    {
      key: "vary",
      label: "Vary",
      initial: "nodes",
      choices: Object.entries(VARIED).map(([key, { label }]) => [key, label.toLowerCase()]),
      fits: (key, { protocol }) => VARIED[key].of?.includes(String(protocol)) ?? true,
    },
    {
      key: "fault",
      label: "Fault",
      initial: "none",
      choices: [
        ["none", "none"],
        ["crash", "node 0 crashes"],
      ],
    },
  ],
  x: ({ vary }) => VARIED[vary],
  measures: [
    { key: "latency", label: "Median latency", unit: "ms" },
    { key: "slow", label: "99th percentile latency", unit: "ms" },
    { key: "answers", label: "Responses per second" },
    { key: "messages", label: "Messages per response" },
    { key: "bytes", label: "Bytes per response" },
  ],
  columns: { proofs: "signatures and MACs per response" },
  seeds: 3,
  series: ({ protocol }) => [
    { key: String(protocol), name: PROTOCOLS[protocol], protocol: String(protocol) },
  ],
  xs: ({ vary }, protocol) => (protocol === "pbft" && PBFT_XS[vary]) || VARIED[vary].xs,
  scenario({ vary, fault }, protocol, x) {
    const varied = VARIED[vary].set(x);
    return {
      protocol,
      nodes: protocol === "pbft" ? 4 : 5,
      ...varied,
      // Signatures take much longer to compute than MACs, and the first chart would be late.
      options: { ...(protocol === "pbft" && { auth: "macs" }), ...varied.options },
      clients: { count: CLIENTS, ...varied.clients },
      script: fault === "crash" ? [{ at_ms: END_MS / 4, do: "crash", node: 0 }] : [],
      until_ms: END_MS,
    };
  },
  figures(run) {
    const { history } = run.report();
    const took = latencies(history);
    return {
      latency: percentile(took, 0.5),
      slow: percentile(took, 0.99),
      answers: took.length / (END_MS / 1000),
      ...decisionCosts(run, history, 0),
    };
  },
  answer: trendOf,
  featured: (settings) => [String(settings.protocol), free.xs(settings, String(settings.protocol))[0]],
  findings: ["latency", "answers", "messages"].map(
    (key) => (measured, settings) => trendOf(measured, settings, key),
  ),
  practice: [
    "Change one thing at a time, and look at the slow responses as well as at the median.",
    "A cross at the lower edge marks a run without a result. The table says why.",
  ],
};

/**
 * Compares a measure at the two ends of the chart.
 * @param {import("../experiment.js").Measured} measured
 * @param {import("../experiment.js").Settings} settings
 * @param {string} key
 * @returns {string}
 */
function trendOf({ value, range, spread }, { protocol, vary }, key) {
  const series = String(protocol);
  const [{ label, unit }] = free.measures.filter((measure) => measure.key === key);
  const subject = `The ${unit ? "" : "number of "}${label.toLowerCase()}`;
  const ends = range(series, key);
  const [first, last] = ends.map(
    (x) => `${figure(value(series, x, key))}${unit ? ` ${unit}` : ""} with ${settingWords(VARIED[vary], x)}`,
  );
  const [[low, high], [lastLow, lastHigh]] = ends.map((x) => spread(series, x, key));
  return low <= lastHigh && lastLow <= high
    ? `${subject} shows no clear difference: it is ${first} and ${last}, and the ranges of the runs overlap.`
    : `${subject} goes from ${first} to ${last}.`;
}

/** Describes a value of the varied parameter: "3 nodes", "a link latency of 5 ms". @param {Varied} varied @param {number} x */
function settingWords({ label, unit, counts }, x) {
  if (counts) return counted(x, counts);
  return `a ${label.toLowerCase()} of ${figure(x)} ${unit ?? ""}`.trim();
}
