// The plans of a lock manager's adversary, for both styles. moves.js plays them.

import { range } from "../../judge/generators/script.js";
import { SITUATIONS } from "./clients.js";
import { Adversary } from "./moves.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/search/random.js").Random} Random */
/** @typedef {import("./moves.js").Clients} Clients */
/** @typedef {new (run: import("../../judge/search/live-run.js").LiveRun, setup: import("./clients.js").Setup) => Clients} Style */
/**
 * What a search is mostly about.
 * @typedef {object} Focus
 * @property {(keyof typeof SITUATIONS)[]} situations
 * @property {Record<string, number>} moves the weight of each kind
 * @property {number[]} nodes how many there can be
 * @property {number[]} locks how many there can be
 * @property {number} leased the percentage of requests with a timeout
 */

/** The second names are the beginnings of each other, and owners share them with locks. */
export const NAMES = [
  { owners: ["ann", "bob", "cem", "dan", "eva"], locks: ["door", "gate", "roof", "safe"] },
  { owners: ["xx", "x", "xy", "X", "y"], locks: ["x", "xx", "y", "xy"] },
];
/** @param {import("../../judge/search/plan.js").Json} setup */
const withPlainNames = (setup) => ({
  ...setup,
  owners: NAMES[0].owners.slice(0, setup.owners.length),
  locks: NAMES[0].locks.slice(0, setup.locks.length),
});
/** In seconds. */
const LEASES = [0.15, 0.25, 0.25, 0.4, 0.8, 1, 3];
/** The nodes' clocks differ by at most this time. */
export const SKEW_MS = 400;

/** @type {Record<"waits" | "leases" | "cluster", Focus>} */
export const FOCUS = {
  waits: {
    situations: ["queue", "again", "repeat", "cycle", "grant"],
    moves: { ask: 6, queue: 2, tangle: 3, cross: 3, burst: 2, drain: 1, fail: 1 },
    nodes: [3],
    locks: [1, 2, 3, 3, 4, 4],
    leased: 0,
  },
  leases: {
    situations: ["expiry", "race", "skew", "replay"],
    moves: { ask: 4, queue: 2, race: 5, expire: 4, wait: 2, fail: 3, cross: 1 },
    nodes: [3],
    locks: [1, 1, 2, 2, 3],
    leased: 65,
  },
  cluster: {
    situations: ["open", "deposed", "replay"],
    moves: { ask: 4, queue: 3, burst: 5, depose: 4, fail: 3, lag: 2, heal: 1, tangle: 1, race: 1, expire: 1 },
    nodes: [3, 3, 3, 3, 4, 5, 5],
    locks: [1, 1, 2, 2],
    leased: 20,
  },
};

/** The roles that matter most for each act. @type {Record<string, Record<string, number>>} */
const ROLES = {
  acquire: { other: 8, holder: 4, same: 2, former: 2, waiter: 2, any: 1 },
  release: { holder: 12, same: 2, former: 2, waiter: 1, any: 1 },
};

/** The ways in which overlapping requests change a grant: it passes on, begins again, is counted, or gets a queue. */
const CHANGES = [
  ["release holder", "acquire other"],
  ["release holder", "acquire same"],
  ["release holder", "acquire other", "acquire other"],
  ["release holder", "release same"],
  ["acquire other", "release holder"],
  ["acquire other", "acquire other"],
  ["acquire holder", "acquire same"],
  ["acquire holder", "release same"],
  ["acquire holder", "acquire other"],
];

/** @param {Random} random @param {string} kind @param {Focus} focus @returns {Json} */
function moveOf(random, kind, { leased }) {
  const lease = () => (random.chance(leased) ? random.pick(LEASES) : undefined);
  const ask = () => {
    const act = random.chance(58) ? "acquire" : "release";
    const shift = random.chance(15) ? 1 : 0;
    return { act, who: random.weighted(ROLES[act]), shift, lease: act === "acquire" ? lease() : undefined };
  };
  const asks = (/** @type {number[]} */ ...counts) => range(random.pick(counts)).map(ask);
  const change = () =>
    random.pick(CHANGES).map((words) => {
      const [act, who] = words.split(" ");
      return {
        act,
        who,
        lease: act === "acquire" ? random.pick([undefined, lease(), leased ? 3 : undefined]) : undefined,
      };
    });
  const overlapping = (/** @type {number[]} */ ...counts) => (random.chance(60) ? change() : asks(...counts));
  /** How many clients hold the move's lock or wait for it beforehand, at least. */
  const crowd = () => ({ crowd: random.pick([0, 1, 1, 1, 2, 2, 3]), then: lease() });
  const failover = () => ({
    how: random.weighted({ crash: 3, cut: 3, restart: 2, "restart all": 1, stays: 1 }),
    next: random.weighted({ other: 4, restarted: 3, lagging: 2, same: 2, two: 1 }),
  });
  const leasing = () => ({ ...crowd(), lease: random.pick(LEASES.slice(0, 4)) });
  /** @type {Record<string, () => Json>} */
  const fields = {
    ask: () => ({ asks: asks(1, 1, 2, 3) }),
    queue: () => ({ leases: range(2 + random.below(3)).map(lease) }),
    tangle: () => ({ count: 2 + random.below(5) }),
    cross: () => ({
      lease: random.chance(35) ? LEASES[3] : undefined,
      isLong: random.chance(35),
      isReversed: random.chance(50),
      frees: random.chance(70),
    }),
    burst: () => ({
      ...crowd(),
      asks: overlapping(2, 3, 4),
      isLossy: random.chance(40),
      gap_ms: random.pick([0, 1, 1, 4]),
      stall_ms: random.pick([0, 0, 10, 10, 10, 10, 300, 1200]),
      ...(random.chance(45) && { failover: failover() }),
    }),
    race: () => ({
      ...leasing(),
      renews: random.chance(40),
      asks: overlapping(1, 1, 2, 3),
      later: asks(0, 0, 1, 2),
      stall_ms: random.pick([0, 0, 0, 0, 0, 250, 250, 1100]),
      ...(random.chance(20) && { failover: failover() }),
    }),
    expire: () => ({
      ...leasing(),
      ...(random.chance(35) && { failover: failover() }),
      asksFirst: random.chance(60),
    }),
    depose: () => ({
      ...crowd(),
      asks: asks(0, 1, 1, 2),
      meanwhile: overlapping(0, 1, 2),
      catchesUp: random.chance(35),
      hasFollower: random.chance(60),
      later: asks(0, 1, 1, 2),
      stall_ms: random.pick([0, 0, 0, 0, 400, 1200]),
      fate: random.pick(["stays away", "returns", "leads again", "leads again"]),
    }),
    fail: () => ({
      ...crowd(),
      failover: failover(),
      asks: [{ ...ask(), act: "acquire", who: "other" }, ...asks(0, 1)],
    }),
    lag: () => ({ how: random.pick(["crash", "cut"]) }),
    wait: () => ({ ms: random.pick([60, 120, 300, 600, 900]) }),
  };
  return { kind, lock: random.below(12), ...fields[kind]?.() };
}

/** @param {Json} move @returns {Json[]} */
function simpler(move) {
  const lists = ["asks", "meanwhile", "later", "leases"].filter((field) => move[field]);
  const shorter = lists.flatMap((field) =>
    range(move[field].length).map((gone) => ({
      [field]: range(move[field].length).flatMap((at) => (at === gone ? [] : [move[field][at]])),
    })),
  );
  const fewer = ["crowd", "count"].flatMap((field) =>
    move[field] > 0 ? [{ [field]: move[field] - 1 }] : [],
  );
  const plain = Object.entries({
    failover: undefined,
    stall_ms: 0,
    renews: false,
    catchesUp: false,
    isLong: false,
  })
    .filter(([field]) => move[field] && !(field === "failover" && move.kind === "fail"))
    .map(([field, value]) => ({ [field]: value }));
  return [...plain, ...shorter, ...fewer].map((change) => ({ ...move, ...change }));
}

/** @param {Style} Style @param {Focus} focus @returns {import("../../judge/search/plan.js").Strategy} */
export const lockSearch = (Style, focus) => ({
  situations: focus.situations.map((name) => SITUATIONS[name]),
  length: [3, 6],
  // A run is long, so there are few of them.
  freshPercent: 55,
  setup(random) {
    const nodes = random.pick(focus.nodes);
    const { owners, locks } = NAMES[Number(random.chance(15))];
    const clocks = [0, SKEW_MS, ...range(nodes - 2).map(() => random.pick([0, SKEW_MS / 2, SKEW_MS]))];
    return {
      nodes,
      owners: random.some(owners, random.pick([3, 4, 4, 5])),
      locks: locks.slice(0, random.pick(focus.locks)),
      ...(random.chance(focus.leased > 0 ? 35 : 10) && { ahead_ms: random.shuffled(clocks) }),
      isRough: random.chance(35),
    };
  },
  cluster: ({ nodes }) => ({ nodes }),
  move: (random) => moveOf(random, random.weighted(focus.moves), focus),
  simpler,
  simplerSetups: (setup) => [
    ...(setup.ahead_ms ? [{ ...setup, ahead_ms: undefined }] : []),
    ...(setup.isRough ? [{ ...setup, isRough: false }] : []),
    ...(setup.nodes > 3 ? [{ ...setup, nodes: 3, ahead_ms: setup.ahead_ms?.slice(0, 3) }] : []),
    ...(setup.locks.length > 1 ? [{ ...setup, locks: setup.locks.slice(0, -1) }] : []),
    ...(NAMES[0].owners.includes(setup.owners[0]) ? [] : [withPlainNames(setup)]),
  ],
  begin: (run, setup) => new Adversary(new Style(run, setup), focus.leased),
});

/** A strategy without moves. Its runs take turns. @template {Clients} T @param {new (...given: ConstructorParameters<Style>) => T} Style @param {((clients: T) => void)[]} plays @returns {import("../../judge/search/plan.js").Strategy} */
export const lockRuns = (Style, ...plays) => ({
  situations: [],
  setup: (_, index) => ({ nodes: 3, ...NAMES[0], index }),
  cluster: ({ nodes }) => ({ nodes }),
  begin: (run, setup) => ({ finish: () => plays[setup.index % plays.length](new Style(run, setup)) }),
});
