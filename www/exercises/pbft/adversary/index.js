// The strategies of PBFT, for the class and for the handlers. A move plays one view: how it begins, what the liars say
// about that, and how far its requests come.

import { range } from "../../judge/generators/script.js";
import { faultyOf } from "../monitor/signatures.js";
import { Adversary } from "./adversary.js";
import { SITUATIONS } from "./board.js";
import { ClassForge } from "./class-forge.js";
import { HandlersForge } from "./forge.js";
import { FILLERS, STARTS } from "./lies.js";
import {
  EXTREMES,
  FALSE_PROOFS,
  FALSE_STARTS,
  HISTORIES,
  LARGE,
  PLAIN,
  TWO_DIGITS,
  rivals,
} from "./stories.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/search/plan.js").Strategy} Strategy */
/** @typedef {import("../../judge/search/random.js").Random} Random */
/**
 * @typedef {object} Setup
 * @property {number} nodes
 * @property {number[]} liars
 * @property {number} focus the number that the views fight for
 * @property {boolean} [sharesRequests] whether the nodes get a request together with its proposal
 * @property {boolean} [holdsAll] whether the messages that a class has made up are held too, such as checkpoints
 * @property {boolean} [recovers] whether the run ends with a demand for progress
 * @property {Json[]} [story] moves that come before those of the plan
 */
/**
 * How far a request comes. No backup gets a "lost" proposal. One node has "prepared" it, enough for it to be "decided",
 * or f nodes have "executed" it. "contested" stops early for a number's first request, and decides its second one.
 * @typedef {"lost" | "accepted" | "prepared" | "decided" | "executed" | "done" | "contested"} End
 */
/**
 * @typedef {object} ViewMove
 * @property {"view"} kind
 * @property {"same" | "next" | "skip" | "far" | "liar"} to which view it plays. The first move plays view 0.
 * @property {"all" | "few"} askers whether all nodes time out, or just enough
 * @property {"all" | "few"} begins the same for the nodes that learn of the view
 * @property {"least" | "stale" | "any"} hears which honest view changes count: those with the fewest proofs, or with outdated ones
 * @property {"first" | "last" | "silent"} liars when their view changes arrive
 * @property {boolean} isChatty whether the backups get the view changes too
 * @property {string[]} proofs the false proofs to try
 * @property {string[]} fillers the false quorums to try
 * @property {string[]} starts the false new views to try
 * @property {boolean} usurps whether a lying primary proposes another request for a decided number
 * @property {boolean} splits whether it proposes two requests for a new number
 * @property {number} requests further ones
 * @property {End} end that of the number in the focus
 * @property {End} others that of the other numbers
 * @property {boolean} isWide whether all nodes get the proposals, or just enough
 * @property {boolean} hidesFromHeir whether the next primary hears least
 * @property {boolean} sparesProofs whether nodes with a proof for an undecided request hear even less, so that they keep it
 * @property {boolean} [replacesProofs] whether those nodes hear most, so that they get a later proof for that number
 * @property {boolean} scatters whether the liars leave votes that complete no quorum
 * @property {boolean} teases whether a node gets false votes and proposals
 * @property {boolean} echoes whether messages of the view change arrive again
 * @property {"never" | "asking" | "begun" | "reversed"} late when old messages arrive; "reversed" gives a node this view backwards
 */

/** The fields that shrinking sets to their plain values. */
const OPTIONS = /** @type {const} */ ([
  ...["teases", "echoes", "late", "isChatty", "splits", "usurps", "requests", "others", "isWide", "to"],
  ...["scatters", "sparesProofs"],
]);
const LISTS = /** @type {const} */ (["proofs", "fillers", "starts"]);

/** The fresh plans take these in turn. A liar can do most once it has been the primary. */
const LIARS = [[1], [0], [2], [], [1], [0], [3], [1, 2], [1], [2], [0], [], [1]];
/** Some fresh plans begin in a deep state: after rivals, after many requests, or in the last view with one digit. @type {Record<number, Json[]>} */
const OPENINGS = {
  ...{ 0: rivals("accepted"), 8: rivals("prepared"), 9: rivals("prepared"), 16: rivals("prepared") },
  ...{ 17: rivals("accepted"), 21: rivals("accepted"), 22: rivals("accepted") },
  4: [{ kind: "burst", count: 10 }],
  11: TWO_DIGITS,
};

/** @param {Random} random @param {number} index @returns {Setup} */
function setupOf(random, index) {
  const usual = LIARS[index % LIARS.length];
  const nodes = usual.length > 1 ? 7 : 4;
  const liars = nodes === 4 ? usual : random.some(range(4), faultyOf(nodes)).sort();
  const story = OPENINGS[index % (2 * LIARS.length)] ?? [];
  const recovers = story.length === 0 && random.chance(nodes === 4 ? 14 : 5);
  return {
    nodes,
    liars,
    story,
    recovers,
    focus: random.chance(80) ? 1 : 2,
    sharesRequests: random.chance(12),
    holdsAll: index % 3 !== 1,
  };
}

/** False proofs that need a rare state come first. One that a correct node may accept comes alone. @param {Random} random */
function proofsOf(random) {
  const kind = random.weighted({ invalid: 17, single: 4, none: 3 });
  if (kind !== "invalid") return kind === "none" ? [] : [random.pick(["stale", "boasting", "scrambled"])];
  const rare = ["other view", ...random.some(["other number", "relabelled", "doubled"], random.below(3))];
  return [...rare, ...random.shuffled(["other request", "forged", "repeated", "short"])];
}

/** @param {Random} random @param {Setup} setup @returns {Json} */
function moveOf(random, { nodes, liars, focus }) {
  const kind = random.weighted({ view: 20, ahead: 1, coup: liars.length > 0 ? 1 : 0 });
  const fillers = random.some(Object.keys(FILLERS), 4);
  if (kind === "ahead") return { kind, node: random.below(nodes), views: random.below(3) };
  if (kind === "coup") return { kind, fillers };
  /** @type {ViewMove} */
  const move = {
    kind,
    to: random.weighted({ next: 30, liar: 6, skip: 6, same: 1 }),
    askers: random.weighted({ all: 5, few: 1 }),
    begins: random.weighted({ all: 3, few: 1 }),
    hears: random.weighted({ least: 4, stale: 2, any: 1 }),
    liars: random.weighted({ first: 7, last: 4, silent: 1 }),
    isChatty: random.chance(10),
    proofs: proofsOf(random),
    fillers: random.chance(45) ? fillers : [],
    starts: random.chance(45) ? random.some(Object.keys(STARTS), 2) : [],
    usurps: random.chance(70),
    splits: random.chance(65),
    requests: random.chance(focus > 1 ? 70 : 12) ? 1 : 0,
    end: random.weighted({
      contested: 10,
      decided: 3,
      executed: 4,
      accepted: 1,
      prepared: 1,
      done: 1,
      lost: 1,
    }),
    others: random.weighted({ lost: 10, accepted: 2, prepared: 2, decided: 1, executed: 1, done: 2 }),
    isWide: random.chance(25),
    hidesFromHeir: random.chance(65),
    sparesProofs: random.chance(40),
    scatters: random.chance(15),
    teases: random.chance(22),
    echoes: random.chance(12),
    late: random.weighted({ never: 16, asking: 2, begun: 1, reversed: 1 }),
  };
  return move;
}

/** @param {Json} move */
function simpler(move) {
  const options =
    move.kind === "view" ? OPTIONS.filter((name) => move[name] !== Reflect.get(PLAIN, name)) : [];
  const lists = LISTS.filter((name) => move[name]?.length > 0);
  return [
    ...lists.map((name) => ({ ...move, [name]: [] })),
    ...options.map((name) => ({ ...move, [name]: Reflect.get(PLAIN, name) })),
    ...lists.flatMap((name) =>
      move[name].length > 1 ? move[name].map((/** @type {string} */ it) => ({ ...move, [name]: [it] })) : [],
    ),
  ];
}

/**
 * @param {"class" | "handlers"} style
 * @param {boolean} [isLenient] whether a class may raise an error at a recombined message
 * @returns {Pick<Strategy, "testNodes" | "cluster" | "begin">}
 */
const played = (style, isLenient = true) => ({
  ...(style === "handlers" && { testNodes: ["accomplice"] }),
  cluster: (/** @type {Setup} */ { nodes, liars }) => ({
    nodes,
    ...(style === "handlers" && { parts: Object.fromEntries(liars.map((node) => [node, "accomplice"])) }),
  }),
  begin(run, setup) {
    const adversary = new Adversary(run, setup, (board) =>
      style === "class" ? new ClassForge(board, isLenient) : new HandlersForge(board),
    );
    for (const move of setup.story ?? []) adversary.play(move);
    return adversary;
  },
});

/** @param {"class" | "handlers"} style @returns {Strategy} */
const search = (style) => ({
  ...played(style),
  situations: Object.values(SITUATIONS),
  length: [3, 4],
  // A run is long, so there are only about a hundred. Most of them have to be new.
  freshPercent: 65,
  setup: setupOf,
  move: moveOf,
  simpler,
  simplerSetups: (/** @type {Setup} */ setup) => [
    ...(setup.story?.length ? [{ ...setup, story: [] }] : []),
    ...(setup.sharesRequests ? [{ ...setup, sharesRequests: false }] : []),
    ...(setup.recovers ? [{ ...setup, recovers: false }] : []),
    ...(setup.liars.length > 0 ? [{ ...setup, liars: [] }] : []),
  ],
});

/** A strategy that plays each of some setups in turn. @param {ReturnType<typeof played>} player @param {Partial<Setup>[]} setups @returns {Strategy} */
const stories = (player, setups) => ({
  ...player,
  situations: [],
  setup: (_, index) => ({
    nodes: 4,
    liars: [],
    focus: 1,
    sharesRequests: true,
    ...setups[index % setups.length],
  }),
});

/** @type {Record<string, Strategy>} */
export const PBFT_STRATEGIES = {
  pbft: search("handlers"),
  "pbft-large": stories(played("handlers"), LARGE),
};

/** @type {Record<string, Strategy>} */
export const PBFT_CLASS_STRATEGIES = {
  "pbft-class": search("class"),
  "pbft-class-large": stories(played("class"), LARGE),
  "pbft-class-histories": stories(
    played("class"),
    HISTORIES.map((it) => ({ ...it, holdsAll: true })),
  ),
  "pbft-class-extremes": stories(played("class"), EXTREMES),
  "pbft-class-proofs": stories(played("class", false), FALSE_PROOFS),
  "pbft-class-new-view": stories(played("class", false), FALSE_STARTS),
};
