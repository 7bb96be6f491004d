// Crash or Byzantine faults? The same network trouble for three protocols, with more and more faulty nodes.

import { counted } from "../../lib/format.js";
import { TITLES } from "../../lib/titles.js";
import { decisionCosts } from "../reading.js";
import { FIRST_LEADER } from "../script.js";
import { figure } from "../words.js";

/** Moments of each run, in milliseconds. The network parts twice, so that two majorities decide which share few nodes. */
const FIRST_PARTS_MS = 500;
const SECOND_PARTS_MS = 1000;
const HEALS_MS = 1500;
/** A response after this shows that the cluster makes progress. */
const LATE_MS = 2000;
const END_MS = 2600;

const PROTOCOLS = ["paxos", "raft", "pbft"];

/** What one faulty node does, and what several do. @type {Record<string, [one: string, several: string]>} */
const FAULTS = {
  crash: ["crashes", "crash"],
  omission: ["loses half of its messages", "lose half of their messages"],
  equivocation: ["sends conflicting messages", "send conflicting messages"],
  forgery: ["sends conflicting and forged messages", "send conflicting and forged messages"],
};

/** How PBFT's faulty replicas misbehave, by the kind of fault. @type {Record<string, string[]>} */
const LIES = { equivocation: ["equivocate", "collude"], forgery: ["equivocate", "impersonate", "collude"] };

/** @type {import("../experiment.js").Experiment} */
export const faults = {
  id: "faults",
  question: "Crash or Byzantine faults: which do you have to survive?",
  about:
    "Three clients read and write. The network splits twice and heals, and some nodes are faulty. A run is safe if no decision is lost or contradicted. It makes progress if clients still get responses at the end. To make a Paxos or Raft node send conflicting messages, Synod erases its disk.",
  controls: [
    {
      key: "fault",
      label: "Faulty nodes",
      initial: "equivocation",
      choices: Object.entries(FAULTS).map(([key, [, several]]) => [key, several]),
    },
    { key: "tolerated", label: "Allowed faults (f)", initial: 1, least: 1, most: 2 },
  ],
  x: () => ({ label: "Faulty nodes" }),
  measures: [
    { key: "violated", label: "Safety and progress", matrix: true, of: "sum" },
    { key: "messages", label: "Messages per response" },
    { key: "bytes", label: "Bytes per response" },
    { key: "proofs", label: "Signatures per response" },
  ],
  seeds: 3,
  series: ({ tolerated }) =>
    PROTOCOLS.map((key) => ({
      key,
      name: `${TITLES[key]}, ${sizeOf(key, Number(tolerated))} nodes`,
      protocol: key,
    })),
  xs: ({ tolerated }) => Array.from({ length: Number(tolerated) + 2 }, (_, count) => count),
  scenario({ fault, tolerated }, protocol, count, seed) {
    const f = Number(tolerated);
    const nodes = sizeOf(protocol, f);
    const quorum = nodes - f;
    const ids = Array.from({ length: nodes }, (_, id) => id);
    // Those first whom both majorities need.
    const faulty = [...ids.slice(f, quorum), ...ids.slice(quorum), ...ids.slice(0, f)].slice(0, count);
    return {
      protocol,
      nodes,
      seed,
      // PBFT doubles this timeout for each view that fails. The run must be long enough to pass all faulty primaries.
      options: protocol === "pbft" ? { view_timeout_ms: 100 } : {},
      clients: { count: 3, think_ms: [70, 110], timeout_ms: 200, attempts: 1000 },
      script: [
        ...(protocol === "pbft" ? [] : [FIRST_LEADER]),
        { at_ms: FIRST_PARTS_MS, do: "partition", groups: [ids.slice(0, quorum), ids.slice(quorum)] },
        { at_ms: SECOND_PARTS_MS, do: "partition", groups: [ids.slice(0, f), ids.slice(f)] },
        { at_ms: HEALS_MS, do: "heal" },
        ...faulty.flatMap((node) => faultScript(protocol, String(fault), node, ids)),
      ],
      until_ms: END_MS,
    };
  },
  figures(run) {
    /** @type {import("../../types.js").Report} */
    const { verdict, history } = run.report();
    const stopped = !history.some(({ return_ms, error }) => !error && (return_ms ?? 0) > LATE_MS);
    const violated = verdict === "violated";
    return { violated: Number(violated), stopped: Number(stopped), ...decisionCosts(run, history, 0) };
  },
  verdict({ violated, stopped }) {
    if (violated) return { mark: "✗", words: "unsafe", tone: "bad" };
    if (stopped) return { mark: "–", words: "safe, no progress", tone: "warn" };
    return { mark: "✓", words: "safe, with progress", tone: "good" };
  },
  findings: [
    ...PROTOCOLS.map(
      (protocol) =>
        /** @type {import("../experiment.js").Experiment["findings"][number]} */ (
          ({ verdict, xs }, { fault, tolerated }) => {
            const ends = xs(protocol).map((count) => verdict(protocol, count).tone);
            const first = ends.findIndex((tone) => tone !== "good");
            const size = `${TITLES[protocol]} with ${sizeOf(protocol, Number(tolerated))} nodes`;
            const when = (/** @type {number} */ count) =>
              `when ${counted(count, "node")} ${FAULTS[fault][count === 1 ? 0 : 1]}`;
            if (first < 0)
              return `${size} stays safe and makes progress ${when(ends.length - 1)}, but it guarantees progress only with at most ${counted(Number(tolerated), "faulty node")}.`;
            if (ends[first] !== "bad") return `${size} stops ${when(first)}, but it stays safe.`;
            const exception = ends.slice(first).includes("good")
              ? ", although a run with more can end well by chance"
              : "";
            return `${size} becomes unsafe ${when(first)}${exception}.`;
          }
        ),
    ),
    ({ value }) => {
      const [raft, pbft] = ["raft", "pbft"].map((key) =>
        ["messages", "bytes", "proofs"].map((cost) => figure(value(key, 0, cost))),
      );
      return `Without faulty nodes, a response costs PBFT ${pbft[0]} messages, ${pbft[1]} bytes and ${pbft[2]} signatures, and Raft ${raft[0]} messages and ${raft[1]} bytes.`;
    },
  ],
  practice: [
    "If one organisation runs all machines, use Raft or Paxos, and let checksums and authenticated links catch damaged data.",
    "If members do not trust each other, only a Byzantine protocol stays safe. Its replicas sign and compare their messages, and it needs 3f + 1 of them for f liars.",
    "Never restart a node under its old name after it has lost its disk. It could contradict what it said before.",
  ],
};

/** How many nodes a protocol needs to survive `f` faulty ones of the kind that it knows. @param {string} protocol @param {number} f */
const sizeOf = (protocol, f) => (protocol === "pbft" ? 3 * f + 1 : 2 * f + 1);

/**
 * What a faulty node does.
 * @param {string} protocol
 * @param {string} fault
 * @param {number} node
 * @param {number[]} ids
 * @returns {import("../../types.js").ScriptEntry[]}
 */
function faultScript(protocol, fault, node, ids) {
  if (fault === "crash") return [{ at_ms: SECOND_PARTS_MS - 50, do: "crash", node }];
  if (fault === "omission")
    return ids
      .filter((to) => to !== node)
      .map((to) => ({ at_ms: 100, do: "link", from: node, to, loss: 0.5 }));
  if (protocol === "pbft") return [{ at_ms: 50, do: "conduct", node, ways: LIES[fault] }];
  // It forgets what it has promised and written, and tells the second majority something else than the first.
  return [
    ...(fault === "forgery"
      ? [{ at_ms: 100, do: /** @type {const} */ ("conduct"), node, ways: ["impersonate"] }]
      : []),
    { at_ms: SECOND_PARTS_MS - 1, do: "disk_loss", node },
    { at_ms: SECOND_PARTS_MS, do: "restart", node },
  ];
}
