// The large runs of Paxos. The first run of each strategy is small, so that a simple mistake gets a short failing run.

import { range } from "../../judge/generators/script.js";
import { majorityOf } from "../../judge/rules/monitor.js";
import { Adversary } from "./adversary.js";

/** @typedef {import("../../judge/search/plan.js").Strategy} Strategy */
/** @typedef {import("./index.js").MakeProposers} MakeProposers */
/** @typedef {import("./adversary.js").Round} Round */

const VALUES = ["red", "green", "blue"];
/** Proposers restart at this interval, in rounds. That also ends a pause that grows with each failure. */
const RESTART_EVERY = 15;
/** A proposer that sleeps long between attempts gets fewer rounds. */
const RUN_MS = 300_000;

/** Plays rounds, as long as the proposers end them in time. @param {Adversary} adversary @param {number} count @param {(index: number) => Round} roundAt */
function playRounds(adversary, count, roundAt) {
  for (let index = 0; index < count && adversary.run.now < RUN_MS; index++) {
    const crashes = index % RESTART_EVERY === RESTART_EVERY - 1;
    if (!adversary.playRound({ crashes, ...roundAt(index) }, true)) return;
  }
}

/** Any majority answers a proposer. @param {Adversary} adversary @param {number} node @param {number} index @returns {Round} */
function majorityRound({ run }, node, index) {
  const others = range(run.nodes).filter((other) => other !== node);
  const [prepare, accept] = [0, 1].map(() => run.random.some(others, majorityOf(run.nodes) - 1));
  return { node, value: VALUES[index % VALUES.length], prepare, accept };
}

/** Nodes 0 and 2 outbid each other at node 1, which gets no accept. The first accepts arrive at the very end. @param {Adversary} adversary @param {number} count */
function duel(adversary, count) {
  playRounds(adversary, count, (index) => ({
    node: 2 * (index % 2),
    value: VALUES[index % 2],
    prepare: [1],
    accept: [],
    otherAccepts: index < 2 ? "hold" : "drop",
  }));
  adversary.release(Infinity);
  adversary.playRound({ node: 0, value: VALUES[2], prepare: [2], accept: [] });
  adversary.finish(VALUES, 2);
}

/** Nodes 0 to 2 choose a value. Node 4 fails again and again without hearing enough, and then keeps proposing other values. @param {Adversary} adversary @param {number} count */
function oldChoice(adversary, count) {
  adversary.playRound({ node: 0, value: "first", prepare: [1, 2], accept: [1, 2] });
  playRounds(adversary, count, () => ({ node: 4, value: VALUES[0], prepare: [2], accept: [] }));
  playRounds(adversary, count / 2, (index) => ({
    ...majorityRound(adversary, 4, index),
    ...(!adversary.proposers.isClass && { crashes: true }),
  }));
  adversary.finish(["first", ...VALUES], 4);
}

const BALLOT_RUNS = [
  { nodes: 3, play: duel, count: 24 },
  { nodes: 5, play: oldChoice, count: 110 },
  { nodes: 3, play: duel, count: 540 },
];

/** @param {MakeProposers} makeProposers @returns {Strategy} */
export const paxosManyBallots = (makeProposers) => ({
  situations: [],
  setup: (_, index) => ({ index: index % BALLOT_RUNS.length }),
  cluster: ({ index }) => ({ nodes: BALLOT_RUNS[index].nodes }),
  begin(run, { index }) {
    const { play, count } = BALLOT_RUNS[index];
    return { finish: () => play(new Adversary(makeProposers(run)), count) };
  },
});

/** Twelve nodes propose without hearing of each other, so that any two could come to the same ballot. @param {MakeProposers} makeProposers @returns {Strategy} */
export const paxosManyNodes = (makeProposers) => ({
  situations: [],
  setup: (_, index) => ({ isSmall: index === 0 }),
  cluster: () => ({ nodes: 12 }),
  begin: (run, { isSmall }) => ({
    finish() {
      const adversary = new Adversary(makeProposers(run));
      const nodes = isSmall ? [0, 1, 10, 11] : range(run.nodes);
      // The driver then builds the object again, with a set of nodes that has another order.
      if (adversary.proposers.isClass && !isSmall)
        for (const node of nodes) run.request(node, { reorder: node });
      run.wait(2);
      for (const node of nodes) {
        // The digits of attempt 11 at node 1 are those of attempt 1 at node 11.
        adversary.proposeInVain(node, VALUES[node % VALUES.length], node < 2 && !isSmall ? 12 : 2);
        adversary.proposers.silence(node);
      }
      if (isSmall) return;
      // Half of the nodes are no majority.
      adversary.playRound({ node: 0, value: VALUES[0], prepare: range(7), accept: range(6), crashes: true });
      adversary.finish(VALUES, 1);
    },
  }),
});
