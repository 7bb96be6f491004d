// How does consensus scale? The same requests to clusters of growing size.

import { decisionCosts, latencies, percentile } from "../reading.js";
import { FIRST_LEADER, request } from "../script.js";
import { figure, times } from "../words.js";

/** Requests in each run, one after the other. The leader fails before the one in the middle. */
const REQUESTS = 10;
const MIDDLE = REQUESTS / 2;
/** The average round-trip time between a client and a node. */
const CLIENT_MS = 8;
const NODES = [3, 5, 7, 11, 15, 21, 31, 45, 65, 101];
const REPLICAS = [4, 7, 10, 13, 16, 22, 31];

/** @type {import("../experiment.js").Experiment} */
export const scaling = {
  id: "scaling",
  question: "How does consensus scale?",
  teaser: "Count the messages for one decision as the cluster grows.",
  about: `A client sends ${REQUESTS} writes, one after the other, to clusters of different sizes. Let the leader crash or limit the bandwidth to see what that costs. Heartbeats are not counted.`,
  controls: [
    {
      key: "failure",
      label: "Leader",
      initial: "none",
      choices: [
        ["none", "stays up"],
        ["crash", "crashes halfway"],
      ],
    },
    { key: "latency", label: "Link latency", initial: 10, least: 1, most: 200, unit: "ms" },
    {
      key: "bandwidth",
      label: "Bandwidth of each node",
      initial: "any",
      choices: [
        ["any", "no limit"],
        ["100", "100 Mbit/s"],
        ["10", "10 Mbit/s"],
        ["1", "1 Mbit/s"],
      ],
    },
  ],
  x: () => ({ label: "Nodes", log: true }),
  measures: [
    { key: "messages", label: "Messages per decision", log: true },
    { key: "bytes", label: "Bytes per decision", log: true },
    { key: "latency", label: "Median latency", unit: "ms" },
    {
      key: "slowest",
      label: "Slowest response",
      unit: "ms",
      missing: "A write still had no response when the run ended.",
      needsAll: true,
    },
  ],
  columns: { proofs: "signatures per decision" },
  seeds: 3,
  series: () => [
    { key: "raft", name: "Raft", protocol: "raft" },
    { key: "paxos", name: "Multi-Paxos", protocol: "paxos" },
    { key: "pbft", name: "PBFT", protocol: "pbft" },
  ],
  xs: (_, series) => (series === "pbft" ? REPLICAS : NODES),
  scenario({ failure, latency, bandwidth }, protocol, nodes) {
    const ms = Number(latency);
    const crashes = failure === "crash";
    const timeout = timeoutOf(ms);
    const begin = beginOf(ms);
    const apart = 12 * ms + 40 + (bandwidth === "any" ? 0 : 150 / Number(bandwidth));
    const at = (/** @type {number} */ k) => begin + k * apart + (crashes && k > MIDDLE ? 12 * timeout : 0);
    // After the first request, the client uses the node that responded last.
    const writes = Array.from({ length: REQUESTS }, (_, k) =>
      request(at(k), 0, { put: ["x", k + 1] }, k === 0 ? 0 : undefined),
    );
    const elects = protocol !== "pbft";
    return {
      protocol,
      nodes,
      options: elects
        ? { election_timeout_ms: [timeout, 2 * timeout], heartbeat_ms: timeout / 3 }
        : { view_timeout_ms: 2 * timeout, status_ms: timeout },
      network: {
        latency_ms: [ms / 2, 1.5 * ms],
        ...(bandwidth === "any" ? {} : { bandwidth_mbps: Number(bandwidth) }),
      },
      clients: { timeout_ms: 2 * timeout },
      script: [
        ...(elects ? [FIRST_LEADER] : []),
        ...writes,
        ...(crashes ? [{ at_ms: at(MIDDLE) - 1, do: /** @type {const} */ ("crash"), node: 0 }] : []),
      ],
      until_ms: at(REQUESTS),
    };
  },
  figures(run, { latency }) {
    const { history } = run.report();
    const took = latencies(history);
    return {
      ...decisionCosts(run, history, beginOf(Number(latency))),
      latency: percentile(took, 0.5),
      slowest: took.length === REQUESTS ? percentile(took, 1) : null,
    };
  },
  forms({ latency }, measure) {
    const delays = (/** @type {number} */ count) => () => count * Number(latency) + CLIENT_MS;
    if (measure === "latency")
      return [
        {
          series: "raft",
          label: `2 link delays + ${CLIENT_MS} ms to the client and back for Raft and Multi-Paxos`,
          at: delays(2),
        },
        { series: "pbft", label: `3 link delays + ${CLIENT_MS} ms for PBFT`, at: delays(3) },
      ];
    // The factors are the sizes of the messages for one write. A test compares them with the runs.
    if (measure === "bytes")
      return [
        { series: "raft", label: "87(n − 1) for Raft", at: (n) => 87 * (n - 1) },
        { series: "paxos", label: "62(n − 1) for Multi-Paxos", at: (n) => 62 * (n - 1) },
        { series: "pbft", label: "(245n + 124)(n − 1) for PBFT", at: (n) => (245 * n + 124) * (n - 1) },
      ];
    if (measure !== "messages") return [];
    return [
      { series: "raft", label: "2(n − 1) for Raft and Multi-Paxos", at: (n) => 2 * (n - 1) },
      { series: "pbft", label: "2n(n − 1) for PBFT, without checkpoints", at: (n) => 2 * n * (n - 1) },
    ];
  },
  answer({ value }) {
    const [raft, pbft] = ["raft", "pbft"].map((series) =>
      [7, 31].map((nodes) => figure(value(series, nodes, "messages"))).join(" to "),
    );
    return `From 7 to 31 nodes, the cost of a decision grows from ${raft} messages in Raft, and from ${pbft} in PBFT.`;
  },
  featured: () => ["pbft", 7],
  findings: [
    ({ value }) => {
      const [small, large] = [value("raft", 11, "messages"), value("raft", 101, "messages")];
      return `Raft needs ${figure(small)} messages for a decision with 11 nodes and ${figure(large)} with 101: the cost grows in proportion to the number of nodes.`;
    },
    ({ value }, { failure }) => {
      const more = failure === "crash" ? ", and the change of the primary adds to it" : "";
      const [small, large] = [value("pbft", 10, "messages"), value("pbft", 31, "messages")];
      return `PBFT needs ${figure(small)} messages with 10 replicas and ${figure(large)} with 31, ${times(large, small)} as many: the cost grows with the square of that number, because every replica sends to every other${more}.`;
    },
    ({ value, xs }, { bandwidth }) => {
      const [small, large] = [value("raft", 3, "latency"), value("raft", 101, "latency")];
      const grown = `The median response of Raft takes ${figure(small)} ms with 3 nodes and ${figure(large)} ms with 101`;
      const full = xs("raft").find((nodes) => value("raft", nodes, "latency") > 1.5 * small);
      if (full === undefined || bandwidth === "any")
        return `${grown}: the leader asks all followers at once and waits for half of them.`;
      return `${grown}: at ${bandwidth} Mbit/s, the leader's own link is the bottleneck from ${full} nodes on.`;
    },
    ({ value, range, xs }, { failure, latency }) => {
      const [raft, pbft] = [
        ["raft", "Raft nodes"],
        ["pbft", "PBFT replicas"],
      ].map(([series, members]) => {
        const [, nodes] = range(series, "slowest");
        const next = xs(series).find((x) => x > nodes);
        return {
          slowest: `${figure(value(series, nodes, "slowest"))} ms with ${nodes} ${members}`,
          limit: next
            ? ` With ${next} ${members} or more, a write still had no response when a run ended.`
            : "",
        };
      });
      const when = failure === "crash" ? "When the leader crashes" : "Without faults";
      const retry =
        failure === "crash"
          ? ` That includes the ${figure(2 * timeoutOf(Number(latency)))} ms for which the client waits before it asks another node.`
          : "";
      return `${when}, the slowest response takes ${raft.slowest} and ${pbft.slowest}.${retry}${raft.limit}${pbft.limit}`;
    },
  ],
  practice: [
    "Use 3 or 5 nodes to agree, or 7 if machines fail often. More nodes cost messages, and do not let the cluster take more writes.",
    "To serve more data, split it into many small groups, each with a leader of its own.",
    "Use Byzantine fault tolerance only where members may lie, and keep that group small.",
  ],
};

/** The election timeout: long enough that a slow heartbeat starts no election. @param {number} latency */
const timeoutOf = (latency) => Math.max(150, 15 * latency);

/** The time of the first request. By then the first leader is elected. @param {number} latency */
const beginOf = (latency) => 100 + 10 * latency;
