// What the adversary of a lock manager does to its nodes and links. A majority always stays up and connected.

import { duration } from "../../../lib/format.js";
import { range } from "../../judge/generators/script.js";
import { majorityOf } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/search/live-run.js").LiveRun} LiveRun */
/**
 * @typedef {object} Failover
 * @property {"crash" | "cut" | "restart" | "restart all" | "stays"} how what happens to the leader
 * @property {"other" | "restarted" | "lagging" | "same" | "two"} next who asks for votes first
 */

/** How long a cluster may be without a leader. */
const ELECTION_MS = 30_000;
/** After this time, the adversary tries another candidate. */
const CANDIDATE_MS = 120;
/** The time in which a node that returns usually hears from the leader. */
const RETURN_MS = 70;
/** The time between two delayed messages, in which their receiver can answer its clients. */
const LATE_GAP_MS = 25;

export class Cluster {
  /** The nodes that are down or cut off. @type {Set<number>} */
  away = new Set();
  /** A leader that is cut off, and may not know that it has been replaced. @type {number | null} */
  deposed = null;
  /** The nodes that have restarted. @type {Set<number>} */
  restarted = new Set();

  /** @param {LiveRun} run @param {(node: number) => void} campaign makes a node ask for votes */
  constructor(run, campaign) {
    this.run = run;
    this.campaign = campaign;
  }

  /** @returns {number | null} */
  get leader() {
    const { node, serves } = this.run.monitor.leader;
    return serves && !this.away.has(node) ? node : null;
  }

  get present() {
    return range(this.run.nodes).filter((node) => !this.away.has(node));
  }

  awaitLeader() {
    const rule = `A majority of the nodes elects a leader within ${duration(ELECTION_MS)}.`;
    this.run.demand(() => this.leader !== null, ELECTION_MS, { rule, what: "a leader" });
    return Number(this.leader);
  }

  /** @param {number[]} candidates they try in turn */
  elect(candidates) {
    const { run } = this;
    const { term } = run.monitor.leader;
    for (const node of candidates) {
      this.campaign(node);
      if (run.until(() => this.leader !== null && run.monitor.leader.term > term, CANDIDATE_MS)) break;
    }
    return this.awaitLeader();
  }

  /** Crashes the leader. Returns the next one as soon as it has its votes. @param {boolean} restarts whether the first candidate has just restarted */
  replaceAtOnce(restarts) {
    const { run } = this;
    this.remove(this.awaitLeader(), "crash");
    const { term } = run.monitor.leader;
    const candidate = run.random.pick(this.present);
    if (restarts) this.restart(candidate);
    this.campaign(candidate);
    const isElected = run.until(() => run.monitor.leader.term > term, ELECTION_MS);
    return isElected ? Number(run.monitor.leader.node) : this.awaitLeader();
  }

  /** @param {number} node */
  restart(node) {
    this.run.restart(node);
    this.restarted.add(node);
  }

  /** Sets all links again. The nodes that are away can reach each other. */
  connect() {
    this.run.act(
      this.away.size > 0 ? { do: "partition", groups: [[...this.away], this.present] } : { do: "heal" },
    );
  }

  /** Returns the nodes that were away. */
  bringBack() {
    const nodes = [...this.away];
    this.away.clear();
    this.deposed = null;
    for (const node of nodes) if (!this.run.isUp(node)) this.restart(node);
    if (nodes.length > 0) this.connect();
    return nodes;
  }

  heal() {
    if (this.bringBack().length > 0) this.run.wait(RETURN_MS);
  }

  /** Returns the nodes that had to come back for it. @param {number} node @param {"crash" | "cut"} how */
  remove(node, how) {
    const back = this.present.length > majorityOf(this.run.nodes) ? [] : this.bringBack();
    if (how === "cut" && node === this.leader) this.deposed = node;
    this.away.add(node);
    if (how === "crash") this.run.crash(node);
    else this.connect();
    return back;
  }

  /** Like a cut, but the messages to the leader are only delayed, until `deliverLate`. @param {number} leader */
  delay(leader) {
    this.deposed = leader;
    this.away.add(leader);
    this.run.route = ({ from, to }) => (to === leader ? "hold" : from === leader ? "drop" : undefined);
  }

  /** The delayed messages arrive one by one. So their receiver passes through states that are long out of date. */
  deliverLate() {
    const { run } = this;
    for (const packet of [...run.held]) {
      run.release(packet);
      run.wait(LATE_GAP_MS);
    }
    run.route = null;
    for (const packet of [...run.held]) run.release(packet);
  }

  /**
   * The followers still hear the leader, but it hears nobody. So its commands wait in the log, until `connect`.
   * @param {number} leader @param {boolean} [isLossy] whether it keeps only a minority instead, in both directions
   */
  stall(leader, isLossy = false) {
    const followers = this.run.random.shuffled(this.present.filter((node) => node !== leader));
    for (const from of followers.slice(isLossy ? majorityOf(this.run.nodes) - 2 : 0))
      this.run.act({ do: "cut", from, to: leader, one_way: !isLossy });
  }

  /** @param {number} old the leader; it may be cut off already @param {Failover} failover */
  failOver(old, { how, next }) {
    const { run } = this;
    const lagging = next === "lagging" && !this.away.has(old) ? this.bringBack() : [];
    if (how === "restart all") for (const node of this.present) this.restart(node);
    else if (how === "restart") this.restart(old);
    else if (how !== "stays" && !this.away.has(old)) lagging.push(...this.remove(old, how));
    const others = run.random.shuffled(this.present.filter((node) => node !== old));
    const first = next === "lagging" ? lagging : next === "same" && !this.away.has(old) ? [old] : [];
    if (next === "restarted") this.restart(others[0]);
    if (next === "two" && others.length > 1) this.duel(others[0], others[1]);
    return this.elect([...new Set([...first, ...others])]);
  }

  /** Two candidates that cannot hear each other ask the same voters. @param {number} from @param {number} to */
  duel(from, to) {
    this.run.act({ do: "cut", from, to });
    for (const node of [from, to]) this.campaign(node);
    this.run.wait(CANDIDATE_MS);
    this.connect();
  }
}
