// The adversary of a Raft whose rules were changed. It assumes none of them, and reads only who sends appends.
// In each turn one node tries to lead. It talks to a few peers, and all other messages are lost or late.

import { range } from "../../judge/generators/script.js";
import { majorityOf } from "../../judge/rules/monitor.js";
import { SLOW_PPM } from "./cluster.js";

/** @import { LiveRun } from "../../judge/search/live-run.js" */
/**
 * @typedef {object} Turn
 * @property {number} next which node acts: the last one, the one before it, and so on
 * @property {number} voters how many of a majority's votes are missing
 * @property {number} followers the same for its appends; beyond the majority, it is alone
 * @property {boolean} restarts whether its voters restart first
 * @property {boolean} reads
 * @property {boolean} writes
 * @property {"" | "hold" | "release"} late whether it keeps messages for later, or delivers those
 */

/** The time for an exchange of messages, and for an answer after the faults. In milliseconds. */
const [EXCHANGE_MS, ANSWER_MS] = [50, 20_000];
/** A client asks again after this time, and a cluster that takes so many steps in vain stalls. */
const [RETRY_MS, STEPS_MAX] = [400, 1500];
const PLAIN = { restarts: false, reads: false, writes: false, late: "", voters: 0 };

class Turns {
  /** The sender of each term's appends. @type {Map<number, number>} */
  leaders = new Map();
  /** The nodes whose last request was an append, and that have heard of no later term. @type {Map<number, number>} */
  leading = new Map();

  count = 0;

  /**
   * @param {LiveRun} run
   * @param {boolean} isDuel whether two nodes lead in turn. At first nobody hears them, so their logs differ, as in Figure 8.
   */
  constructor(run, isDuel) {
    this.isDuel = isDuel;
    this.run = run;
    /** The node that has acted last comes first. */
    this.order = range(run.nodes);
    for (const node of this.order) run.skew(node, 0, SLOW_PPM);
    run.onStep(({ node, kind, message, sent }) => {
      if (kind === "start" || message.term > (this.leading.get(node) ?? 0)) this.leading.delete(node);
      const { term } = sent.find((it) => it.message.type === "append")?.message ?? {};
      if (term === undefined) return;
      const first = this.leaders.get(term) ?? node;
      if (first !== node)
        run.fail("A term has one leader.", `Nodes ${first} and ${node} both lead term ${term}.`);
      this.leaders.set(term, node);
      this.leading.set(node, term);
    });
    run.wait(1);
  }

  /** @param {Turn} turn */
  play(turn) {
    const { run, order, isDuel } = this;
    const duel = { next: 1, voters: 0, late: "", followers: this.count++ < 2 ? run.nodes : 0 };
    const { next, voters, followers, restarts, reads, writes, late } = isDuel ? { ...turn, ...duel } : turn;
    const [node] = order.splice(next % run.nodes, 1);
    // Mostly the last leader hears nothing.
    const peers = isDuel || run.random.chance(75) ? order.toReversed() : run.random.shuffled(order);
    order.unshift(node);
    const some = (/** @type {number} */ missing) =>
      peers.slice(0, Math.max(0, majorityOf(run.nodes) - 1 - missing));
    if (restarts) for (const peer of some(voters)) run.restart(peer);
    run.route = ({ from, to, message }) => {
      const group = [node, ...some(/^append/.test(message.type) ? followers : voters)];
      if (group.includes(from) && group.includes(to)) return late === "hold" ? "copy" : undefined;
      return late === "hold" ? "hold" : "drop";
    };
    if (reads) this.readAll(node);
    // A leader of an old term learns of the new one, and the first election may only bring its term up to date.
    for (let tries = 0; tries === 0 || (tries < 3 && !this.leading.has(node)); tries++) {
      run.timeout(node);
      run.settle(EXCHANGE_MS);
    }
    if (writes) run.request(node, { put: [`k${run.requests.length + 1}`, 1] });
    run.settle(EXCHANGE_MS);
    for (const packet of late === "release" ? run.held.slice(0, 10) : []) run.release(packet);
    run.settle(EXCHANGE_MS);
  }

  /** Reads the last confirmed writes. @param {number} node */
  readAll(node) {
    const { run } = this;
    const written = run.requests.filter(({ op, isAnswered }) => op.put && isAnswered);
    const reads = written.slice(-3).map(({ op }) => run.request(node, { get: op.put[0] }));
    run.settle(EXCHANGE_MS);
    const request = reads.find(({ isAnswered, result }) => isAnswered && result === null);
    if (!request) return;
    const earlier = [...this.leaders].slice(0, -1).map(([term, id]) => `node ${id} in term ${term}`);
    const leaders = earlier.length > 0 ? ` The earlier leaders were: ${earlier.join(", ")}.` : "";
    const text = `The cluster confirmed “put ${request.op.get} = 1”, but a later read finds nothing.${leaders}`;
    run.fail("A confirmed write stays.", text, { request });
  }

  /** Ends the faults. The cluster must then confirm a write, and still have the earlier ones. */
  finish() {
    const { run, order } = this;
    const last = run.steps.length + STEPS_MAX;
    run.calm();
    for (const node of order) run.skew(node, 0, 0);
    if (run.random.chance(15)) for (const node of order) run.restart(node);
    const leader = () => [...this.leading].sort(([, a], [, b]) => b - a)[0]?.[0];
    const ask = () => run.request(leader() ?? order[0], { put: [`k${run.requests.length + 1}`, 1] });
    const asked = [ask()];
    const isServed = () => {
      if (run.now - asked[0].call_ms > RETRY_MS * asked.length) asked.unshift(ask());
      return asked.some(({ isAnswered }) => isAnswered);
    };
    run.demand(isServed, ANSWER_MS, {
      what: "a write",
      request: asked[0],
      isHopeless: () => run.steps.length > last,
    });
    this.readAll(leader());
  }
}

/** @type {import("../../judge/search/plan.js").Strategy} */
export const raftTurns = {
  situations: [],
  length: [4, 6],
  freshPercent: 80,
  setup: (_, index) => ({ nodes: [3, 3, 3, 5, 3, 3, 3, 4][index % 8], isDuel: index % 4 === 1 }),
  cluster: ({ nodes }) => ({ nodes, model: "key_value" }),
  move: (random) => ({
    next: random.pick([0, 1, 1, 1, 1, 2]),
    voters: random.pick([0, 0, 0, 0, 0, 0, -2, 1]),
    followers: random.pick([-2, 0, 0, 0, 1, 2]),
    restarts: random.chance(12),
    reads: random.chance(15),
    writes: random.chance(55),
    late: random.weighted({ "": 6, hold: 1, release: 1 }),
  }),
  simpler: (move) =>
    Object.entries(PLAIN).flatMap(([field, plain]) =>
      move[field] === plain ? [] : { ...move, [field]: plain },
    ),
  simplerSetups: ({ nodes }) => (nodes > 3 ? [{ nodes: 3 }] : []),
  begin: (run, { isDuel }) => new Turns(run, isDuel),
};
