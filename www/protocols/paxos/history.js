// The ballots of a run, with what each acceptor did in them. They come from the trace, because a node can forget.

import { fullName, orderOf, shortName } from "./names.js";

/** The acceptors that accepted one value in one ballot. @typedef {{ ballot: string, value: string, nodes: number[] }} Tally */
/**
 * @typedef {object} Round
 * @property {string} ballot
 * @property {number[]} promised
 * @property {number[]} refused
 * @property {Tally[]} tallies two if proposers share the ballot
 * @property {{ node: number, value: string, bound: [ballot: string, acceptor: number] | null }[]} proposals
 */

export class History {
  /** @param {TraceEvent[]} facts @param {Moment<PaxosView>} moment */
  constructor(facts, moment) {
    const { quorums, acceptors } = moment.detail(0).view;
    this.options = moment.options;
    this.acceptors = acceptors;
    // Nodes that are content with fewer votes do not make the quorum smaller.
    this.needed =
      this.options.mutant === "half_quorum"
        ? Number(this.options.phase2_quorum) || Math.floor(acceptors / 2) + 1
        : quorums[1];
    /** @type {Map<string, Round>} */
    this.byBallot = new Map();
    /** In the order in which they reached a quorum. @type {Tally[]} */
    this.chosen = [];
    /** What each proposer did last, the most recent proposer last. @type {Map<number, { ballot: string }>} */
    this.proposers = new Map();
    /** The latest ballot that each acceptor has ever promised. @type {Map<number, string>} */
    this.promises = new Map();
    /** The promise that an acceptor's last vote broke. @type {Map<number, string>} */
    this.brokenPromises = new Map();
    for (const event of facts) this.add(event);
    this.rounds = [...this.byBallot.values()].sort((a, b) => orderOf(a.ballot) - orderOf(b.ballot));
    /** The first choice of a second value. */
    this.conflict = this.chosen.find(({ value }) => value !== this.chosen[0].value);
  }

  /** @param {TraceEvent} event */
  add({ name, node, fact }) {
    const { ballot, value, bound } = /** @type {any} */ (fact?.[name]) ?? {};
    if (!ballot || node === null) return;
    /** @type {Round} */
    const round = this.byBallot.get(ballot) ?? {
      ballot,
      promised: [],
      refused: [],
      tallies: [],
      proposals: [],
    };
    this.byBallot.set(ballot, round);
    if (name === "prepared") {
      this.proposers.delete(node);
      this.proposers.set(node, { ballot });
    }
    if (name === "promised" && !round.promised.includes(node)) round.promised.push(node);
    if (name === "refused") round.refused.push(node);
    if (name === "proposed") round.proposals.push({ node, value, bound });
    if (name !== "promised" && name !== "accepted") return;
    const promise = this.promises.get(node) ?? ballot;
    const isEarlier = orderOf(ballot) < orderOf(promise);
    if (!isEarlier) this.promises.set(node, ballot);
    if (name !== "accepted") return;
    if (isEarlier) this.brokenPromises.set(node, promise);
    else this.brokenPromises.delete(node);
    if (!round.tallies.some((tally) => tally.value === value))
      round.tallies.push({ ballot, value, nodes: [] });
    const tally = /** @type {Tally} */ (round.tallies.find((each) => each.value === value));
    if (!tally.nodes.includes(node) && tally.nodes.push(node) === this.needed) this.chosen.push(tally);
  }

  /** "ballot 2", or "ballot 2 of node 4" if another node has a ballot 2. @param {string} ballot */
  name(ballot) {
    const [round] = ballot.split(".");
    const hasTwin = [...this.proposers.keys()].some(
      (id) => `${round}.${id}` !== ballot && this.byBallot.has(`${round}.${id}`),
    );
    return hasTwin ? fullName(ballot, this.options) : shortName(ballot);
  }
}

/** @type {WeakMap<TraceEvent, History>} */
const histories = new WeakMap();

/** @param {Moment<PaxosView>} moment */
export function historyOf(moment) {
  const facts = moment.facts();
  const last = facts.at(-1);
  const history = (last && histories.get(last)) ?? new History(facts, moment);
  if (last) histories.set(last, history);
  return history;
}

/** The acceptors whose promises let a ballot propose, or else all that have promised it. @param {Moment<PaxosView>} moment @param {Round} round */
export function promisersOf(moment, { ballot, proposals, promised }) {
  const notes = proposals.length === 1 ? moment.detail(proposals[0].node).view.ballots : [];
  const quorum = notes.find((each) => each.ballot === ballot)?.quorum ?? [];
  return quorum.length > 0 ? quorum : promised;
}
