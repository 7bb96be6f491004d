// Crash or Byzantine faults? Runs three protocols through the same partitions, with a growing number of faulty nodes.

import { counted } from "../../../lib/format.js";
import { TITLES } from "../../../run/catalog/titles.js";
import { decisionCosts } from "../reading.js";
import { FIRST_LEADER } from "../script.js";
import { figure, listed } from "../words.js";

/** @typedef {import("../experiment.js").Settings} Settings */

/**
 * Times in each run, in milliseconds. The network splits twice, so that two majorities with few common nodes both
 * decide.
 */
const FIRST_PARTITION_MS = 500;
const SECOND_PARTITION_MS = 1000;
const HEALS_MS = 1500;
/** A response after this shows that the cluster makes progress. */
const LATE_MS = 2000;
const END_MS = 2600;

const PROTOCOLS = ["paxos", "raft", "pbft"];
/** With three nodes, a leader and one forger would be a real majority. With five, they can only pretend to be one. */
const NODES_AGAINST_FORGERS = 5;

/**
 * The verb phrase for each fault, in the singular and the plural.
 * @type {Record<string, [one: string, several: string]>}
 */
const FAULTS = {
  crash: ["crashes", "crash"],
  omission: ["loses half of its messages", "lose half of their messages"],
  equivocation: ["sends conflicting messages", "send conflicting messages"],
  forgery: ["forges messages in the names of others", "forge messages in the names of others"],
};

/** How PBFT's faulty replicas misbehave, by the kind of fault. @type {Record<string, string[]>} */
const LIES = { equivocation: ["equivocate", "collude"], forgery: ["impersonate", "collude"] };

/** Why a lie breaks Paxos and Raft. @type {Record<string, string>} */
const WHY_UNSAFE = {
  equivocation:
    "Paxos and Raft nodes cannot lie here, so Synod erases their disks. Such a node forgets what it said to one majority, and says something else to the next one.",
  forgery:
    "Paxos and Raft trust the sender’s name on a message. They have five nodes here, so that the leader and a forger are a minority. These two are cut off, the forger responds for everybody, and both sides of the network decide. PBFT checks signatures, and drops forged messages.",
};

/** @type {import("../experiment.js").Experiment} */
export const faults = {
  id: "faults",
  question: "Crash or Byzantine faults: which do you have to survive?",
  teaser: "Paxos, Raft and PBFT face nodes that crash, lie or forge messages.",
  about:
    "Three clients read and write. The network splits and heals, and some nodes are faulty. A run is safe if no decision is lost or contradicted. It makes progress if clients still get responses at the end.",
  controls: [
    {
      key: "fault",
      label: "What faulty nodes do",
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
  columns: { violated: "unsafe", weakened: "weak certificate", stopped: "no progress" },
  seeds: 3,
  series: (settings) =>
    PROTOCOLS.map((key) => ({
      key,
      name: `${TITLES[key]}, ${sizeOf(key, settings)} nodes`,
      protocol: key,
    })),
  xs: ({ tolerated }) => Array.from({ length: Number(tolerated) + 2 }, (_, count) => count),
  scenario(settings, protocol, count) {
    const fault = String(settings.fault);
    const nodes = sizeOf(protocol, settings);
    const ids = Array.from({ length: nodes }, (_, id) => id);
    const isForged = fault === "forgery" && protocol !== "pbft";
    const { splits, faultyFirst } = isForged
      ? FORGED_MAJORITY
      : twoMajorities(ids, Number(settings.tolerated));
    return {
      protocol,
      nodes,
      // PBFT doubles this timeout for each view that fails. The run must be long enough to pass all faulty primaries.
      options: protocol === "pbft" ? { view_timeout_ms: 100 } : {},
      clients: { count: 3, think_ms: [70, 110], timeout_ms: 200, attempts: 1000 },
      script: [
        ...(protocol === "pbft" ? [] : [FIRST_LEADER]),
        ...splits,
        { at_ms: HEALS_MS, do: "heal" },
        ...faultyFirst.slice(0, count).flatMap((node) => faultScript(protocol, fault, node, ids)),
      ],
      until_ms: END_MS,
    };
  },
  figures(run) {
    /** @type {import("../../../types.js").Report} */
    const { violations, model, linearizable, history } = run.report();
    const stopped = !history.some(({ return_ms, error }) => !error && (return_ms ?? 0) > LATE_MS);
    // More than f faulty replicas weaken PBFT's certificates even if they tell no lie. That alone contradicts no decision.
    const weak = violations.filter(({ invariant }) => invariant === "certificate validity");
    return {
      violated: Number(violations.length > weak.length || linearizable === false),
      weakened: Number(weak.length > 0),
      undecided: Number(model !== null && linearizable === null),
      stopped: Number(stopped),
      ...decisionCosts(run, history, 0),
    };
  },
  verdict({ violated, weakened, undecided, stopped }, settings, protocol, count) {
    if (violated) return { mark: "✗", words: "unsafe", tone: "bad" };
    if (weakened || !isSafetyGuaranteed(settings, protocol, count)) return UNPROVEN;
    if (undecided) return { mark: "?", words: "undecided", tone: "warn" };
    if (stopped) return { mark: "–", words: "safe, no progress", tone: "warn" };
    return { mark: "✓", words: "safe, with progress", tone: "good" };
  },
  answer,
  featured: () => ["raft", 1],
  findings: [
    ...PROTOCOLS.map(findingOf),
    ({ verdict }, { fault }) => {
      const areBroken = ["paxos", "raft"].every((protocol) => verdict(protocol, 1).tone === "bad");
      return (areBroken && WHY_UNSAFE[fault]) || "";
    },
    ({ value }, settings) => {
      const [raft, pbft] = ["raft", "pbft"].map((key) =>
        ["messages", "bytes", "proofs"].map((cost) => figure(value(key, 0, cost))),
      );
      return `Without faulty nodes, a response costs ${sizeOf("pbft", settings)} PBFT replicas ${pbft[0]} messages, ${pbft[1]} bytes and ${pbft[2]} signatures. It costs ${sizeOf("raft", settings)} Raft nodes ${raft[0]} messages and ${raft[1]} bytes.`;
    },
  ],
  practice: [
    "If one organisation runs all machines, use Raft or Paxos, and let checksums and authenticated links catch damaged data.",
    "If members do not trust each other, only a Byzantine protocol stays safe. Its replicas sign and compare their messages, and it needs 3f + 1 of them for f liars, unless message delays have a known limit.",
    "Never restart a node under its old name after it has lost its disk. It could contradict what it said before.",
  ],
};

/** @type {import("../experiment.js").Verdict} */
const UNPROVEN = { mark: "?", words: "no guarantee", tone: "warn" };

/**
 * The cluster size that a protocol needs to tolerate f faults of the kind that it was designed for.
 * @param {string} protocol
 * @param {Settings} settings
 */
function sizeOf(protocol, { fault, tolerated }) {
  const f = Number(tolerated);
  if (protocol === "pbft") return 3 * f + 1;
  return fault === "forgery" ? NODES_AGAINST_FORGERS : 2 * f + 1;
}

/**
 * Crashes and lost messages never violate safety. Liars can, except for up to f liars in PBFT.
 * @param {Settings} settings
 * @param {string} protocol
 * @param {number} count
 */
function isSafetyGuaranteed({ fault, tolerated }, protocol, count) {
  return !(fault in LIES) || count <= (protocol === "pbft" ? Number(tolerated) : 0);
}

/** The verb phrase for each outcome of a row, in the singular and the plural. */
const OUTCOMES = {
  unsafe: ["becomes unsafe", "become unsafe"],
  unproven: ["guarantees nothing", "guarantee nothing"],
  stops: ["stays safe but stops", "stay safe but stop"],
  works: ["stays safe and makes progress", "stay safe and make progress"],
};

/**
 * Returns the worst outcome in a protocol's row, and the number of faulty nodes at which it begins.
 * @param {import("../experiment.js").Measured} measured
 * @param {string} protocol
 * @returns {[outcome: keyof typeof OUTCOMES, faulty: number]}
 */
function outcomeOf({ verdict, xs }, protocol) {
  const ends = xs(protocol).map((count) => verdict(protocol, count));
  const [unsafe, stops] = ["bad", "warn"].map((tone) => ends.findIndex((end) => end.tone === tone));
  if (unsafe >= 0) return ["unsafe", unsafe];
  if (ends.includes(UNPROVEN)) return ["unproven", ends.indexOf(UNPROVEN)];
  return stops >= 0 ? ["stops", stops] : ["works", ends.length - 1];
}

/** Names protocols with the same outcome together. @param {import("../experiment.js").Measured} measured @param {Settings} settings */
function answer(measured, { fault }) {
  const rows = PROTOCOLS.map((protocol) => ({ name: TITLES[protocol], end: outcomeOf(measured, protocol) }));
  const clauses = rows.map(({ end }) => {
    const names = rows.filter((row) => row.end.join() === end.join()).map(({ name }) => name);
    const [outcome, faulty] = end;
    return `${listed(names)} ${OUTCOMES[outcome][names.length > 1 ? 1 : 0]} with ${counted(faulty, "faulty node")}`;
  });
  return `When nodes ${FAULTS[fault][1]}, ${[...new Set(clauses)].join("; ")}.`;
}

/** The sentence about one row of the matrix. @param {string} protocol @returns {import("../experiment.js").Experiment["findings"][number]} */
function findingOf(protocol) {
  return (measured, settings) => {
    const [outcome, faulty] = outcomeOf(measured, protocol);
    const size = `${TITLES[protocol]} with ${sizeOf(protocol, settings)} nodes`;
    const when = `when ${counted(faulty, "node")} ${FAULTS[settings.fault][faulty === 1 ? 0 : 1]}`;
    const allowed = counted(Number(settings.tolerated), "faulty node");
    return {
      unsafe: `${size} becomes unsafe ${when}.`,
      unproven: `${size} guarantees nothing ${when}. No decision is contradicted in these runs, but the same nodes could do that with conflicting messages.`,
      stops: `${size} stops ${when}, but it stays safe.`,
      works: `${size} stays safe and makes progress ${when}, but it guarantees progress only with at most ${allowed}.`,
    }[outcome];
  };
}

/** How the network splits, and in which order nodes become faulty. @typedef {{ splits: ScriptEntry[], faultyFirst: number[] }} Attack */

/**
 * One majority decides, then another. The nodes that are in both become faulty first.
 * @param {number[]} ids
 * @param {number} f
 * @returns {Attack}
 */
function twoMajorities(ids, f) {
  const quorum = ids.length - f;
  return {
    splits: [
      { at_ms: FIRST_PARTITION_MS, do: "partition", groups: [ids.slice(0, quorum), ids.slice(quorum)] },
      { at_ms: SECOND_PARTITION_MS, do: "partition", groups: [ids.slice(0, f), ids.slice(f)] },
    ],
    faultyFirst: [...ids.slice(f, quorum), ...ids.slice(quorum), ...ids.slice(0, f)],
  };
}

/**
 * The leader is cut off with a forger. Further forgers stay on that side as long as there is room: on the other side, their
 * forged vote requests would hinder the election that the attack needs.
 * @type {Attack}
 */
const FORGED_MAJORITY = {
  splits: [
    {
      at_ms: FIRST_PARTITION_MS,
      do: "partition",
      groups: [
        [0, 1],
        [2, 3, 4],
      ],
    },
  ],
  faultyFirst: [1, 0, 4],
};

/**
 * The script entries that make a node faulty.
 * @param {string} protocol
 * @param {string} fault
 * @param {number} node
 * @param {number[]} ids
 * @returns {ScriptEntry[]}
 */
function faultScript(protocol, fault, node, ids) {
  if (fault === "crash") return [{ at_ms: SECOND_PARTITION_MS - 50, do: "crash", node }];
  if (fault === "omission")
    return ids
      .filter((to) => to !== node)
      .map((to) => ({ at_ms: 100, do: "link", from: node, to, loss: 0.5 }));
  if (protocol === "pbft") return [{ at_ms: 50, do: "conduct", node, ways: LIES[fault] }];
  if (fault === "forgery") return [{ at_ms: 100, do: "conduct", node, ways: ["impersonate"] }];
  // The node forgets its promises and its log, so it tells the second majority something different from the first.
  return [
    { at_ms: SECOND_PARTITION_MS - 1, do: "disk_loss", node },
    { at_ms: SECOND_PARTITION_MS, do: "restart", node },
  ];
}
