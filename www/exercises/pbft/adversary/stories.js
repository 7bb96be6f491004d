// Setups of PBFT that come with their moves. A search of a hundred runs would meet these states too seldom.

import { FALSE_PROPOSALS } from "../monitor/messages.js";
import { FILLERS, STARTS } from "./lies.js";

/** @typedef {import("./index.js").ViewMove} ViewMove */

/** The next view begins without lies, and f nodes execute a request. @type {ViewMove} */
export const PLAIN = {
  ...{
    kind: "view",
    to: "next",
    askers: "all",
    begins: "all",
    hears: "least",
    liars: "first",
    isChatty: false,
  },
  ...{
    proofs: [],
    fillers: [],
    starts: [],
    usurps: false,
    splits: false,
    requests: 0,
    end: "executed",
    others: "lost",
  },
  ...{ isWide: false, hidesFromHeir: true, teases: false, echoes: false, late: "never" },
  ...{ sparesProofs: false, scatters: false },
};

/** @param {ViewMove["end"]} end @param {Partial<ViewMove>} [more] @returns {ViewMove} */
const view = (end, more) => ({ ...PLAIN, end, ...more });

/** Two views give one number to different requests, and the second one decides it. @param {ViewMove["end"]} end that of the first */
export const rivals = (end) => [view(end), view("decided", { sparesProofs: true })];

/** The same in views 9 and 10. */
export const TWO_DIGITS = [view("lost"), view("prepared", { to: "far" }), rivals("prepared")[1]];

/** The next primary misses 110 requests. Then two of seven nodes lie after 12 requests. */
export const LARGE = [
  {
    story: [
      { kind: "burst", count: 110, deaf: 1 },
      { ...PLAIN, end: "done" },
    ],
  },
  {
    ...{ nodes: 7, liars: [1, 2], recovers: true },
    story: [
      { kind: "burst", count: 12 },
      { ...PLAIN, proofs: ["boasting", "forged"], fillers: ["few", "repeated"], usurps: true },
    ],
  },
];

/** A liar claims a request with each kind of false proof. Nobody has prepared another one for its number. */
export const FALSE_PROOFS = ["forged", "short", "repeated", "other request"].map((how) => ({
  liars: [3],
  story: [
    { ...PLAIN, end: "accepted" },
    { ...PLAIN, proofs: [how], end: "done" },
  ],
}));

/** One node has executed a request. Then the next primary lies, and proposes another one for that number. */
export const FALSE_STARTS = [
  { fillers: ["few", "repeated"] },
  { fillers: ["forged", "emptied"] },
  { starts: ["ignored"], echoes: true },
].map((lies) => ({ liars: [1], story: [PLAIN, { ...PLAIN, ...lies, usurps: true, end: "accepted" }] }));

/** A lying primary gives one number to two requests, and one of them is decided. */
const SPLIT = view("decided", { splits: true });
/** @type {ViewMove["liars"][]} */
const ORDERS = ["first", "last"];
const ALL_FALSE_STARTS = { fillers: Object.keys(FILLERS), starts: Object.keys(STARTS), usurps: true };

/**
 * Each lie in a state in which it would do harm. Where a proof shows the proposal, a liar can make a claim only for a view
 * that it has led. A false proof comes alone, because a class may keep only the first or the last message of a node.
 */
export const HISTORIES = [
  // The prepares of a rival request pass for later ones, under an honest primary and under a liar.
  ...["other view", "relabelled"].flatMap((how) => [
    { liars: [2], story: [...rivals("accepted"), view("lost", { to: "skip", proofs: [how] })] },
    { liars: [1], story: [...rivals("accepted"), view("lost", { proofs: [how] })] },
  ]),
  { liars: [2], story: [...rivals("accepted"), view("lost", { proofs: ["other view"], usurps: true })] },
  // An outdated proof meets the later one.
  ...ORDERS.map((liars) => ({
    liars: [3],
    story: [...rivals("prepared"), view("lost", { proofs: ["stale"], liars })],
  })),
  { story: [...TWO_DIGITS, view("lost", { hears: "stale" })] },
  // A node prepares two requests with one number, and only it can tell the next primary of the second.
  { liars: [3], story: [view("prepared"), view("decided", { replacesProofs: true }), view("lost")] },
  // The request that has lost a split claims the same view as the decided one.
  ...["doubled", "short", "repeated"].flatMap((how) =>
    ORDERS.map((liars) => ({ liars: [0], story: [SPLIT, view("lost", { proofs: [how], liars })] })),
  ),
  // A liar makes up a proof for its own view.
  ...["forged", "other request"].map((how) => ({
    liars: [0],
    story: [view("accepted"), view("lost", { proofs: [how] })],
  })),
  { liars: [1], story: [view("decided"), view("accepted"), view("lost", { proofs: ["other number"] })] },
  // A request gets votes in two views.
  { liars: [3], story: [view("decided", { scatters: true }), view("done")] },
  { liars: [3], story: [view("prepared", { isWide: true, teases: true }), view("done", { teases: true })] },
  // A liar goes on proposing after its view has ended.
  { liars: [0], story: [view("lost"), view("done", { teases: true })] },
  // A request is decided, and the next view ends before it is prepared again.
  { liars: [3], story: [view("executed"), view("accepted", { isWide: true }), view("lost")] },
  // Requests wait behind another one, so a class may put them into a batch.
  { liars: [1], story: [view("done", { requests: 2, others: "lost" }), view("done", { splits: true })] },
  // A view ends with a gap.
  { liars: [3], recovers: true, story: [view("lost", { requests: 1, others: "decided" }), view("lost")] },
  // One node is far ahead of the others, and may have thrown proofs away.
  { liars: [3], story: [view("executed", { requests: 19, others: "executed" }), view("lost")] },
  // A lying primary has older view changes, and several numbers to choose from.
  {
    liars: [2],
    story: [
      view("lost"),
      view("decided", { requests: 1, others: "decided" }),
      view("lost", ALL_FALSE_STARTS),
    ],
  },
  {
    liars: [1],
    story: [view("decided", { requests: 1, others: "decided" }), view("lost", ALL_FALSE_STARTS)],
  },
  // Among seven nodes, a majority is not a quorum.
  {
    nodes: 7,
    liars: [0, 1],
    story: [SPLIT, view("lost", { fillers: ["few", "few"], proofs: ["short"], usurps: true })],
  },
  // The others need the votes of the nodes that have executed a request.
  { nodes: 7, liars: [5, 6], recovers: true, story: [view("executed"), view("lost")] },
  // A node that prepares a false proposal of a new view has an invalid proof. Then the others refuse its view changes.
  ...Object.keys(FALSE_PROPOSALS).map((how) => ({
    liars: [1],
    recovers: true,
    story: [view("decided"), view("decided", { starts: [how] })],
  })),
  {
    liars: [0],
    recovers: true,
    story: [view("decided"), view("decided", { to: "liar", starts: ["misdated"] })],
  },
  // Only one node has a proof. The view begins without it, and then the messages of the view change come again.
  ...[1, 3].flatMap((liar) => [
    { liars: [liar], story: [view("prepared"), view("accepted", { echoes: true })] },
    { liars: [liar], story: [view("prepared"), view("decided", { echoes: true })] },
  ]),
];

const EXTREME = { kind: "extremes" };
const SERVED = /** @type {const} */ ({ requests: 1, others: "done" });

/** A liar names extreme numbers: as the first primary, as the next one, and as a backup whose view change counts. */
export const EXTREMES = [
  { liars: [0], story: [EXTREME] },
  { liars: [1], story: [view("done"), EXTREME, view("lost"), EXTREME] },
  {
    liars: [3],
    story: [
      view("done"),
      EXTREME,
      view("done", { ...SERVED, to: "same" }),
      view("done", { ...SERVED, liars: "silent" }),
      EXTREME,
    ],
  },
].map((setup) => ({ ...setup, recovers: true }));
