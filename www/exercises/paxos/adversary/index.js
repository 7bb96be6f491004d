// The strategies of Paxos. Handlers and the class share them, and differ only in how a node is made to propose.

import { range } from "../../judge/generators/script.js";
import { majorityOf } from "../../judge/rules/monitor.js";
import { Adversary } from "./adversary.js";
import { paxosManyBallots, paxosManyNodes } from "./large.js";
import { NEXT, OLDEST, PLAIN, STYLES, moveOf, roundOf, setupOf } from "./moves.js";
import { ClassProposers, HandlerProposers, skipTime } from "./proposers.js";
import { AT_ONCE, OLD_REPLY, SITUATIONS } from "./view.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/search/plan.js").Strategy} Strategy */
/** @typedef {import("./adversary.js").Round} Round */
/** @typedef {(run: import("../../judge/search/live-run.js").LiveRun) => import("./proposers.js").Proposers} MakeProposers */

/** Values that count as false are values too, and so are two that look alike. */
const VALUES = ["red", "green", "blue", 0, "0", ""];
/** Shrinking tries the first three in place of the others. @param {Json} value */
const isPlain = (value) => VALUES.slice(0, 3).includes(value);
/** Nothing that a node has promised or accepted may expire. */
const PAUSE_MS = 7_200_000;
/** So many held messages arrive at the very end. */
const LATE_MAX = 4;

/** Turns the moves of a plan into the adversary's actions. */
class Player {
  rounds = 0;
  hasPaused = false;

  /** @param {Adversary} adversary @param {import("./moves.js").Setup} setup */
  constructor(adversary, setup) {
    this.adversary = adversary;
    this.view = adversary.view;
    this.setup = setup;
  }

  /** @param {number} index */
  valueAt(index) {
    return this.setup.values[index % this.setup.values.length];
  }

  /** @param {Json} move */
  play(move) {
    const { adversary } = this;
    if (move.kind === "round") this.playRound(move);
    else if (move.kind === "release") adversary.release(move.count);
    else if (move.kind === "restart") for (const node of move.nodes) adversary.run.restart(node);
    else if (move.kind === "race")
      adversary.playRace(Array.from(move.nodes, (node, at) => ({ node, value: this.valueAt(at) })));
    else this.pause();
    this.view.reachState();
  }

  /** One pause is enough, and keeps ballots from the clock small. */
  pause() {
    if (!this.hasPaused && !this.setup.lacksPause) skipTime(this.adversary.run, PAUSE_MS);
    this.hasPaused = true;
  }

  /** @param {Json} move */
  playRound(move) {
    const { adversary } = this;
    const round = move.aim === "values" ? this.splitRound(move) : this.resolved(move);
    adversary.proposeInVain(round.node, round.value, this.setup.warmUp[this.rounds++] ?? 0);
    if (move.rival) adversary.playInterrupted(round, move.rival, this.valueAt(this.rounds));
    else adversary.playRound(round);
    if (move.echo) adversary.release(Infinity);
    // Another round would spread the chosen value again.
    if (move.strays) adversary.contradict(this.setup.values);
  }

  /** @param {Json} move @returns {Round} */
  resolved(move) {
    const { view } = this;
    const { nodes, proposers } = this.setup;
    const oldest = view.oldestFirst(proposers);
    const idle = oldest.find((node) => view.proposers[node].open === 0) ?? oldest[0];
    const node = move.node === OLDEST ? idle : proposers[move.node % proposers.length];
    const nodesAt = (/** @type {number[]} */ distances) => distances.map((it) => (node + it) % nodes);
    const listed = nodesAt([...new Set([...move.prepare, ...range(nodes).slice(1)])]);
    const aimed = move.aim ? view.oldestFirst(listed) : listed;
    const prepare = (move.aim === "newest" ? aimed.reverse() : aimed).slice(0, move.prepare.length);
    const stray = move.strays ? aimed.slice(prepare.length, prepare.length + 1) : [];
    const followed = [...stray, ...prepare].slice(0, move.accept.length);
    const accept = move.follows || move.strays ? followed : nodesAt(move.accept);
    const value = this.valueAt(move.value === NEXT ? this.rounds : move.value);
    return { ...move, node, value, prepare, accept };
  }

  /** Adds a value while a majority has accepted nothing. After that, a proposer hears of all values. @param {Json} move @returns {Round} */
  splitRound(move) {
    const { holders, run } = this.view;
    const majority = majorityOf(run.nodes);
    const round = this.resolved({ ...move, aim: "oldest", follows: true });
    // The oldest value often has the most nodes, so that counting them misleads.
    const count = run.random.chance(60) ? (holders.length === 0 ? majority - 2 : 0) : round.accept.length;
    if (run.nodes - holders.length >= majority) return { ...round, accept: round.prepare.slice(0, count) };
    const group = [...run.random.shuffled(holders), round.node, ...round.prepare];
    const [node, ...prepare] = [...new Set(group)].slice(0, Math.max(majority, holders.length));
    return { ...round, node, prepare };
  }

  finish() {
    const { adversary, setup } = this;
    const { random } = adversary.run;
    if (random.chance(30)) this.pause();
    // Late accepts would often end a split before the last proposer has heard of it.
    if (setup.style !== "split" && random.chance(60)) adversary.release(Infinity);
    adversary.finish(setup.values);
    if (adversary.run.held.length === 0) return;
    if (random.chance(50)) this.pause();
    adversary.release(LATE_MAX);
  }
}

/**
 * Progress has a search of its own, because a run that only stalls would hide one that does harm.
 * @param {MakeProposers} makeProposers @param {boolean} isClass @param {boolean} [demandsProgress] @returns {Strategy}
 */
const rounds = (makeProposers, isClass, demandsProgress = false) => ({
  situations: demandsProgress ? [] : [...Object.values(SITUATIONS), ...(isClass ? [] : [OLD_REPLY])],
  length: demandsProgress ? [2, 4] : [2, 6],
  // Most mistakes need only a few rounds, so variety finds more than depth.
  freshPercent: 60,
  setup: (random, index) =>
    setupOf(random, isClass ? [...VALUES, null] : VALUES, STYLES[index % STYLES.length]),
  harmSetup: (random) => ({
    style: "ladder",
    nodes: 3,
    values: VALUES.slice(0, 2),
    proposers: random.shuffled(range(3)),
    warmUp: [],
  }),
  outcomeSetup: (random) => ({
    ...setupOf(random, VALUES.slice(0, 3), random.pick(["duel", "late"])),
    nodes: 5,
    proposers: random.some(range(5), 2),
    warmUp: [],
  }),
  cluster: ({ nodes }) => ({ nodes }),
  move: (random, setup) => moveOf(random, setup, isClass),
  simpler: (move) =>
    Object.entries(move.kind === "round" ? PLAIN : {})
      .filter(([field, plain]) => move[field] !== plain)
      .map(([field, plain]) => ({ ...move, [field]: plain })),
  simplerSetups: (setup) => [
    ...(setup.lacksPause ? [] : [{ ...setup, lacksPause: true }]),
    ...(setup.warmUp.length > 0 ? [{ ...setup, warmUp: [] }] : []),
    ...(setup.values.every(isPlain) ? [] : [{ ...setup, values: VALUES.slice(0, setup.values.length) }]),
  ],
  begin: (run, setup) => new Player(new Adversary(makeProposers(run), demandsProgress), setup),
});

/** @type {MakeProposers} */
const handlers = (run) => new HandlerProposers(run);
/** @type {MakeProposers} */
const classes = (run) => new ClassProposers(run);

/** One or two nodes get requests while they still wait for their peers. @type {Strategy} */
const atOnce = {
  ...rounds((run) => new ClassProposers(run, true), true),
  situations: [AT_ONCE],
  harmSetup: undefined,
  setup(random) {
    const setup = setupOf(random, VALUES, "mixed");
    return { ...setup, proposers: setup.proposers.slice(0, 1 + random.below(2)), warmUp: [] };
  },
  move: (random, setup) => ({
    ...roundOf(random, setup, true),
    stop: random.pick(["", "prepare", "accept"]),
    crashes: false,
  }),
};

/** @type {Record<string, Strategy>} */
export const PAXOS_STRATEGIES = {
  paxos: rounds(handlers, false),
  "paxos-progress": rounds(handlers, false, true),
  "paxos-many-ballots": paxosManyBallots(handlers),
  "paxos-many-nodes": paxosManyNodes(handlers),
};

/** @type {Record<string, Strategy>} */
export const PAXOS_CLASS_STRATEGIES = {
  "paxos-class": rounds(classes, true),
  "paxos-class-progress": rounds(classes, true, true),
  "paxos-class-many-ballots": paxosManyBallots(classes),
  "paxos-class-many-nodes": paxosManyNodes(classes),
  "paxos-class-at-once": atOnce,
};
