// What can a CRDT not express? Sends the same concurrent requests to CRDT replicas and to a replicated log.

import { counted } from "../../../lib/format.js";
import { latencies, percentile } from "../reading.js";
import { FIRST_LEADER, request } from "../script.js";
import { figure } from "../words.js";

const IDS = [0, 1, 2, 3, 4];
/** By this time the first leader is elected and the account has its money. */
const BEGIN_MS = 500;
/** The time at the end of the run for outstanding responses and for merging the replicas. */
const SETTLES_MS = 1500;

/**
 * Limits that apply to all replicas together: the number of allowed grants, the setup requests, and the request itself.
 * With Raft, each grant takes one numbered share (the name, a banknote of 20, a seat) by compare-and-swap.
 * @type {Record<string, { label: string, grants: number, before: Record<string, unknown>[], op: (client: number) => Record<string, unknown>, share: string, outcome: (granted: number) => string }>}
 */
const RULES = {
  name: {
    label: "a user name belongs to one person",
    grants: 1,
    before: [],
    op: (client) => ({ insert: { into: "owners of ada", item: `person ${client}`, most: 1 } }),
    share: "owner of ada",
    outcome: (count) => `${counted(count, "person owns", "people own")} the user name “ada”`,
  },
  balance: {
    label: "a balance never goes below zero",
    grants: 5,
    before: [{ add: { to: "account", by: 100 } }],
    op: () => ({ add: { to: "account", by: -20, least: 0 } }),
    share: "note of 20",
    outcome: (count) => `a balance of 100 has paid for ${counted(count, "withdrawal")} of 20`,
  },
  seats: {
    label: "a course has 10 seats",
    grants: 10,
    before: [],
    op: (client) => ({ insert: { into: "course", item: `person ${client}`, most: 10 } }),
    share: "seat",
    outcome: (count) => `${counted(count, "person has", "people have")} one of the 10 seats`,
  },
};

/** @type {import("../experiment.js").Experiment} */
export const rules = {
  id: "rules",
  question: "What can a CRDT not express?",
  teaser: "Several people ask different replicas for the same thing at once.",
  about:
    "People send the same request to different nodes at about the same time. Each node checks the limit before it grants a request. A CRDT replica checks its own copy and merges with the others later. Raft puts all requests in one order first.",
  controls: [
    {
      key: "rule",
      label: "Limit",
      initial: "balance",
      choices: Object.entries(RULES).map(([key, { label }]) => [key, label]),
    },
    { key: "pause", label: "Time between requests", initial: 0, least: 0, most: 200, unit: "ms" },
    {
      key: "network",
      label: "Network",
      initial: "whole",
      choices: [
        ["whole", "works"],
        ["split", "is split in two"],
      ],
    },
  ],
  x: () => ({ label: "Requests" }),
  measures: [
    { key: "granted", label: "Requests granted", of: "maximum" },
    { key: "excess", label: "Grants that break the limit", of: "maximum" },
    { key: "latency", label: "Median latency", unit: "ms" },
    { key: "slowest", label: "Slowest response", unit: "ms" },
  ],
  seeds: 3,
  series: () => [
    { key: "crdt", name: "CRDT", protocol: "crdt" },
    { key: "raft", name: "Raft", protocol: "raft" },
  ],
  xs: () => [1, 2, 5, 10, 15, 20, 30, 40],
  scenario({ rule, pause, network }, protocol, count) {
    const { before, op, grants, share } = RULES[rule];
    const isCrdt = protocol === "crdt";
    const asked = (/** @type {number} */ k) =>
      isCrdt ? op(k) : { cas: [`${share} ${k % grants}`, null, k] };
    const last = BEGIN_MS + count * Number(pause);
    const script = [
      ...(isCrdt ? before.map((first) => request(200, 0, first)) : [FIRST_LEADER]),
      ...Array.from({ length: count }, (_, k) =>
        request(BEGIN_MS + k * Number(pause), k + 1, asked(k + 1), k % IDS.length),
      ),
    ];
    if (network === "split")
      script.push(
        { at_ms: BEGIN_MS - 50, do: "partition", groups: [IDS.slice(0, 3), IDS.slice(3)] },
        { at_ms: last + 500, do: "heal" },
      );
    return {
      protocol,
      nodes: IDS.length,
      script,
      until_ms: last + SETTLES_MS,
    };
  },
  figures(run, { rule }) {
    /** @type {import("../../../types.js").Report} */
    const { history } = run.report();
    const asked = history.filter(({ client }) => client > 0);
    // A compare-and-swap returns true if it succeeded.
    const granted = asked.filter(({ result }) => ["done", "true"].includes(String(result)));
    const took = latencies(asked);
    return {
      granted: granted.length,
      excess: Math.max(0, granted.length - RULES[rule].grants),
      latency: percentile(took, 0.5),
      slowest: percentile(took, 1),
    };
  },
  forms: (settings, measure) => {
    const { grants } = RULES[settings.rule];
    return measure === "granted"
      ? [{ series: "raft", label: "what the limit allows", at: (asked) => Math.min(asked, grants) }]
      : [];
  },
  answer({ value }, { rule }) {
    const [crdt, raft] = ["crdt", "raft"].map((key) => value(key, 40, "granted"));
    const { grants } = RULES[rule];
    const verdict =
      crdt > grants
        ? "A CRDT cannot enforce a shared limit"
        : "The CRDT keeps the limit here, but cannot guarantee it";
    return `${verdict}: with a limit of ${grants}, it grants ${crdt} of 40 requests, and Raft grants ${raft}.`;
  },
  featured: () => ["crdt", 40],
  findings: [
    ({ value }, { rule }) => {
      const [crdt, raft] = ["crdt", "raft"].map((key) => value(key, 40, "granted"));
      return `After 40 requests to CRDT replicas, ${RULES[rule].outcome(crdt)}, while Raft grants ${raft} of the same requests.`;
    },
    ({ value }) => {
      const extra = value("crdt", 40, "excess");
      return extra > 0
        ? `The CRDT grants ${figure(extra)} too many, because each replica checks its own copy and does not know what the others grant.`
        : "In these runs each CRDT replica learned of the earlier grants in time. Nothing guarantees that: one late message can break the limit.";
    },
    ({ value }) =>
      `Ordering the requests takes time: the median response takes ${figure(value("raft", 40, "latency"))} ms with Raft and ${figure(value("crdt", 40, "latency"))} ms with the CRDT, whose replicas respond without asking each other.`,
  ],
  practice: [
    "Use a CRDT if each change is fine whatever others do at the same time: counts, shopping carts, texts.",
    "Use consensus if granting one request can forbid another: unique names, balances, seats.",
    "Or divide the limit in advance. A replica that owns two seats can give them away without asking.",
  ],
};
