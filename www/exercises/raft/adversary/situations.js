// Names the situations that a run of Raft reaches, in either style.

import { isBehind, matchOf } from "../monitor/progress.js";
import { isReply } from "./cluster.js";

/** @typedef {import("../monitor/progress.js").State} State */

export const SITUATIONS = {
  rivals: "Two nodes are candidates in one term",
  behind: "A candidate asks a node with a better log",
  terms: "Four terms in a row have a leader",
  two: "Two nodes think that they lead",
  again: "A node leads for a second time",
  minority: "Only a minority stores a leader's entries",
  older: "A majority stores an uncommitted entry of an older term",
  overwritten: "A follower's entries are overwritten",
  far: "Two logs differ by more than ten entries",
  request: "A request arrives from an older term",
  reply: "A leader gets a reply from one of its earlier terms",
  restart: "A node restarts with uncommitted entries",
};

const sizeOf = (/** @type {number} */ count) => [1, 4, 11, 65].filter((least) => count >= least).length;

export class Situations {
  /** The leader of each term, in their order. @type {Map<number, number>} */
  leaders = new Map();
  /** The first candidate of each term. @type {Map<number, number>} */
  #candidates = new Map();
  /** Each node's last entry before its latest step. @type {{ index: number, term: number }[]} */
  #ends = [];

  /** @param {import("./cluster.js").Cluster} cluster */
  constructor(cluster) {
    this.cluster = cluster;
    cluster.run.onStep((step) => this.#take(step));
  }

  /** @param {import("../../judge/rules/steps.js").Step} step */
  #take({ node, kind, from, message, at_ms }) {
    const { cluster, leaders } = this;
    const { run } = cluster;
    const state = cluster.state(node);
    const { role, term, length } = state;
    const end = this.#ends[node] ?? { index: 0, term: 0 };
    if (state.termAt(end.index) !== end.term)
      run.reach(SITUATIONS.overwritten, `${Math.sign(length - end.index)} ${sizeOf(end.index)}`);
    this.#ends[node] = { index: length, term: state.termAt(length) };
    if (role === "candidate" && !this.#candidates.has(term)) this.#candidates.set(term, node);
    if (role === "candidate" && this.#candidates.get(term) !== node) run.reach(SITUATIONS.rivals);
    if (role === "leader" && !leaders.has(term)) {
      if ([...leaders.values()].includes(node)) run.reach(SITUATIONS.again, this.#shape());
      if (cluster.leaders.length > 1) run.reach(SITUATIONS.two);
      if (leaders.set(term, node).size >= 4) run.reach(SITUATIONS.terms);
    }
    const committed = Math.max(...cluster.progress.states.map(({ commit }) => commit));
    if (kind === "start" && at_ms > 20 && length > committed) run.reach(SITUATIONS.restart);
    if (message.type === "vote" && isBehind(cluster.state(from), state)) run.reach(SITUATIONS.behind);
    if (!((message.asked ?? message.term) < term)) return;
    if (!isReply(message)) run.reach(SITUATIONS.request, `${message.type} ${role}`);
    else if (role === "leader") run.reach(SITUATIONS.reply, message.type);
  }

  /** Notes the state of the cluster after a move. */
  reachState() {
    const { run, ids, leaders, majority } = this.cluster;
    const shape = this.#shape();
    if (leaders.length > 1) run.reach(SITUATIONS.two, shape);
    if (this.cluster.lagOf(ids) > 10) run.reach(SITUATIONS.far, sizeOf(this.cluster.lagOf(ids)));
    if (leaders.length === 0) return;
    const leader = this.cluster.state(leaders[0]);
    const stored = ids.map((id) => matchOf(this.cluster.state(id), leader)).sort((a, b) => b - a)[
      majority - 1
    ];
    if (stored < leader.length) run.reach(SITUATIONS.minority, shape);
    if (stored > leader.commit && leader.termAt(stored) < leader.term) run.reach(SITUATIONS.older, shape);
  }

  /** Describes the logs without their nodes and numbers: whether each lacks entries of the best, and has others. */
  #shape() {
    const { cluster } = this;
    const best = cluster.state(cluster.bestOf(cluster.ids));
    const wordOf = (/** @type {State} */ state) => {
      const match = matchOf(state, best);
      return `${state.role === "leader" ? "L" : ""}${match < best.length ? "-" : "="}${match < state.length ? "+" : ""}`;
    };
    return cluster.progress.states.map(wordOf).sort().join(" ");
  }
}
