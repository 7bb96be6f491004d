// How an adversary steers a Raft cluster of either style. It needs no field and no timer's name: a node acts when its
// clock jumps ahead. While the adversary steers, the clocks run slowly, so that few nodes act by themselves.

import { duration, nodesListed } from "../../../lib/format.js";
import { range } from "../../judge/generators/script.js";
import { majorityOf } from "../../judge/rules/monitor.js";
import { isBehind, matchOf } from "../monitor/progress.js";

/** @typedef {import("../../judge/search/live-run.js").LiveRun} LiveRun */
/** @typedef {import("../../judge/search/live-run.js").Packet} Packet */
/** @typedef {import("../../judge/search/request.js").Request} Request */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */

/** The slowest clock that the simulator has. */
export const SLOW_PPM = -500_000;
/** A jump of a clock that ends all open calls, and one that ends an election timeout, in milliseconds. */
const CALL_MS = 72;
export const ELECTION_MS = 320;
const JUMPS_MAX = 24;
/** The network's latency in a search, in milliseconds. */
const LATENCY_MS = 3;
/** The bounds on progress, in milliseconds: for a node's timer, for a write, and for each entry that a log lacks. */
export const TIMER_MS = 10_000;
const SERVE_MS = 20_000;
const ENTRY_MS = 300;
/** A client asks again so long after a refusal, and after silence, in milliseconds. */
const RETRY_MS = { refused: 300, silent: 2000 };

export const RULES = {
  campaign: `A node that hears from no leader starts an election within ${duration(TIMER_MS)}.`,
  heartbeat: "A leader keeps sending appends.",
  serve: `A connected majority elects a leader, commits a write and repairs its logs within ${duration(SERVE_MS)}, plus ${duration(ENTRY_MS)} for each entry that differs.`,
};

/** @param {Json} message */
export const isReply = (message) => message.answer !== undefined || /_reply$/.test(message.type);

/**
 * Lets messages travel only among some nodes. It loses a request whose twin has had no time for its reply. In some designs,
 * each heartbeat starts another chain of such twins, and a long repair would reach the limit on floods.
 * @param {number[]} group @returns {NonNullable<LiveRun["route"]>}
 */
export function within(group) {
  /** The last request on each link. @type {Map<string, { text: string, at_ms: number }>} */
  const latest = new Map();
  return ({ from, to, message, step: { at_ms } }) => {
    if (!group.includes(from) || !group.includes(to)) return "drop";
    if (isReply(message)) return undefined;
    const text = JSON.stringify(message.call ? { ...message.call, number: 0 } : message);
    const last = latest.get(`${from} ${to}`);
    if (last?.text === text && at_ms - last.at_ms < 2 * LATENCY_MS) return "drop";
    return void latest.set(`${from} ${to}`, { text, at_ms });
  };
}

class Member {
  drift_ppm = 0;
  /** How many of its steps have sent a request to another node. */
  asks = 0;
  /** The calls of a class that wait for their replies. @type {Set<number>} */
  calls = new Set();
  /** How many calls it has received and not answered. */
  owed = 0;
  /** Whether it may still believe in a leader. */
  hasHeard = true;
}

export class Cluster {
  /** Whether the design ignores candidates while it believes in a leader. */
  isLoyal = false;
  /** The characters of all requests between nodes so far. */
  volume = 0;
  /** Beyond these, the adversary no longer waits for the network. */
  limits = { steps: Infinity, volume: Infinity };
  #values = 0;
  /** When the last message arrives that has no delay. Asking the simulator is slow. */
  #busy_ms = 0;

  /** @param {LiveRun} run */
  constructor(run) {
    this.run = run;
    this.ids = range(run.nodes);
    this.majority = majorityOf(run.nodes);
    this.members = this.ids.map(() => new Member());
    /** @type {boolean} */
    this.hasDriver = run.monitor.hasDriver;
    run.onStep((step) => this.#take(step));
  }

  /** @param {import("../../judge/rules/steps.js").Step} step */
  #take({ node, kind, message: input, sent, replies }) {
    const { now, latency_ms } = this.run;
    if (sent.length + replies.length > 0) this.#busy_ms = now + (sent.length > 0 ? latency_ms : 1);
    const member = this.members[node];
    if (kind === "start") Object.assign(member, { calls: new Set(), owed: 0, hasHeard: true });
    if (input.type === "append") member.hasHeard = true;
    if (input.call) member.owed++;
    member.calls.delete(input.answer?.number);
    const requests = sent.filter(({ message }) => !isReply(message));
    if (requests.length > 0) member.asks++;
    member.owed -= sent.filter(({ message }) => message.answer).length;
    for (const { message } of requests) {
      if (message.call) member.calls.add(message.call.number);
      if (this.limits.volume < Infinity) this.volume += JSON.stringify(message).length;
    }
  }

  // What the adversary knows.

  /** @returns {import("../monitor/progress.js").Progress} */
  get progress() {
    return this.run.monitor.progress;
  }

  /** @param {number} node */
  state(node) {
    return this.progress.states[node];
  }

  /** @param {number} node */
  leads(node) {
    return this.run.isUp(node) && this.state(node).role === "leader";
  }

  /** The nodes that think that they lead, the latest first. */
  get leaders() {
    return this.ids.filter((id) => this.leads(id)).sort((a, b) => this.state(b).term - this.state(a).term);
  }

  /** @param {number} node */
  peersOf(node) {
    return this.ids.filter((id) => id !== node);
  }

  /** The first of the nodes with the most up-to-date log. @param {number[]} group */
  bestOf(group) {
    return group.reduce((best, id) => (isBehind(this.state(best), this.state(id)) ? id : best));
  }

  /** How many entries differ between some logs. @param {number[]} group */
  lagOf(group) {
    const states = group.map((id) => this.state(id));
    const common = Math.min(...states.map((state) => matchOf(state, states[0])));
    return Math.max(...states.map(({ length }) => length)) - common;
  }

  get isSpent() {
    return this.run.steps.length > this.limits.steps || this.volume > this.limits.volume;
  }

  // Clocks.

  /** @param {number} node @param {number} drift_ppm */
  setDrift(node, drift_ppm) {
    if (drift_ppm !== this.members[node].drift_ppm) this.run.skew(node, 0, drift_ppm);
    this.members[node].drift_ppm = drift_ppm;
  }

  /** @param {number} drift_ppm */
  setDrifts(drift_ppm) {
    for (const node of this.ids) this.setDrift(node, drift_ppm);
  }

  /** The timers that become due fire as soon as time passes. @param {number} node @param {number} ms */
  jump(node, ms) {
    if (ms >= CALL_MS) this.members[node].calls.clear();
    this.run.skew(node, ms, this.members[node].drift_ppm);
  }

  /** Waits until no message is under way, for so many steps, or for a condition. A method that sleeps before it answers is woken. */
  flush(steps = 150, isEnough = () => false) {
    const { run } = this;
    const end = run.steps.length + steps;
    const isOver = () => run.steps.length >= end || this.isSpent || isEnough();
    for (let round = 0; round < 4; round++) {
      if (!isOver()) run.wait(1);
      run.until(() => isOver() || run.now > this.#busy_ms, 1000);
      const busy = this.ids.filter((id) => this.members[id].owed > 0 && run.isUp(id));
      if (busy.length === 0 || isOver()) return;
      for (const node of busy) this.jump(node, 10);
    }
  }

  /**
   * Moves a node's clock on until the node sends a request. A design that counts ticks may need real time.
   * @param {number} node @param {number} ms the first jumps @param {string} rule @param {() => boolean} isNeedless
   */
  #wake(node, ms, rule, isNeedless) {
    const { run } = this;
    const member = this.members[node];
    const { asks, drift_ppm } = member;
    const isDone = () => member.asks > asks || isNeedless();
    for (let jumps = 0; jumps < JUMPS_MAX && !isDone(); jumps++) {
      this.jump(node, jumps < JUMPS_MAX / 4 ? ms : 4 * ms);
      run.wait(1);
    }
    if (isDone()) return;
    const { route } = run;
    run.route = (packet) => (packet.from === node ? route?.(packet) : "drop");
    this.setDrift(node, 0);
    if (!run.until(isDone, TIMER_MS)) {
      const { role, term } = this.state(node);
      const text = `Node ${node} is a ${role} in term ${term}, and has sent nothing for ${duration(TIMER_MS)}. The other nodes wait for it.`;
      const step = run.steps.findLast((it) => it.node === node);
      run.fail(rule, text, { kind: "progress", clue: { step, within: this.progress.jobs.timer } });
    }
    this.setDrift(node, drift_ppm);
    run.route = route;
  }

  /** Makes a leader send its next appends. @param {number} node */
  beat(node) {
    this.#wake(node, CALL_MS, RULES.heartbeat, () => !this.leads(node));
  }

  /** Makes a node start an election. In a hurry, a class does so while its earlier calls are still open. @param {number} node */
  campaign(node, isHurried = false) {
    const { run } = this;
    const member = this.members[node];
    const { asks } = member;
    if (isHurried && this.hasDriver) {
      run.request(node, { timeout: "once" });
      run.wait(2);
      for (let jumps = 0; jumps < 7 && member.asks === asks; jumps++) {
        this.jump(node, 9);
        run.wait(1);
      }
    }
    if (member.asks === asks) this.#wake(node, ELECTION_MS, RULES.campaign, () => this.leads(node));
    member.hasHeard = false;
  }

  // Elections and writes. The run's route decides which messages arrive.

  /** Lets a node stand once. Returns whether it wins, as soon as it does. @param {number} node @param {number[]} voters */
  stand(node, voters, isHurried = false) {
    if (this.isLoyal) for (const voter of voters) this.#forgetLeader(voter);
    const { term } = this.state(node);
    this.campaign(node, isHurried);
    this.flush(8 * this.run.nodes, () => this.leads(node));
    // Many designs wait for all replies, or for one after the other.
    const canWin = voters.length + 1 >= this.majority && this.bestOf([node, ...voters]) === node;
    const isWaiting = () => canWin && !this.leads(node) && this.members[node].calls.size > 0;
    for (let jumps = 0; jumps < this.run.nodes && isWaiting(); jumps++) {
      this.jump(node, CALL_MS);
      this.run.wait(1);
      this.flush(8 * this.run.nodes, () => this.leads(node));
    }
    const now = this.state(node).term;
    if (canWin && !this.leads(node))
      this.isLoyal ||= now === term || voters.some((voter) => this.state(voter).term < now);
    return this.leads(node);
  }

  /** @param {number} node */
  #forgetLeader(node) {
    const { run } = this;
    if (!this.members[node].hasHeard && !this.leads(node)) return;
    const { route } = run;
    run.route = (packet) => (packet.from === node ? "drop" : route?.(packet));
    if (this.leads(node)) run.restart(node);
    this.jump(node, ELECTION_MS);
    run.wait(1);
    run.route = route;
    this.members[node].hasHeard = false;
  }

  /** Returns the leader of some connected nodes. If they have none, the best of them stands. @param {number[]} group */
  elect(group) {
    for (let tries = 0; tries < 4 && !this.isSpent; tries++) {
      if (this.progress.leaderOf(group) !== undefined) break;
      const node = this.bestOf(group);
      if (this.leads(node)) this.beat(node);
      else
        this.stand(
          node,
          group.filter((id) => id !== node),
        );
      this.flush();
    }
    return this.progress.leaderOf(group);
  }

  /** Only the first write has the key that clients read. Concurrent writes of one key are slow to judge. @param {number} node */
  write(node, count = 1) {
    return range(count).map((at) => {
      const value = this.#values++;
      return this.run.request(node, { put: [at === 0 ? "x" : `k${value}`, value] });
    });
  }

  /** Lets a leader send appends until the condition holds. @param {number} leader @param {number} beats @param {() => boolean} isDone */
  replicate(leader, beats, isDone) {
    for (let left = beats; left > 0 && this.leads(leader) && !isDone() && !this.isSpent; left--) {
      this.beat(leader);
      this.flush();
    }
  }

  /** Tries to get writes committed and known among some connected nodes, in few steps. @param {number[]} group @param {number} beats */
  tryWrites(group, beats, count = 1) {
    this.run.route = within(group);
    const leader = this.elect(group);
    if (leader === undefined) return false;
    const requests = this.write(leader, count);
    this.flush();
    const isDone = () =>
      requests.every(({ replies }) => replies.length > 0) &&
      this.progress.haveCaughtUp(group, this.state(leader).length);
    this.replicate(leader, beats, isDone);
    this.flush();
    return isDone() && requests.every(({ isAnswered }) => isAnswered);
  }

  /**
   * Connects some nodes, and leaves them to themselves. Demands that they answer a request, and that all of them catch up.
   * @param {number[]} group @param {Json} [op] by default, a new write
   */
  serve(group, op) {
    const { run } = this;
    run.route = within(group);
    const paused = this.ids.filter((node) => !group.includes(node) && run.act({ do: "pause", node }));
    /** @type {{ request: Request, term: number, index?: number } | undefined} */
    let asked;
    const isOverdue = (/** @type {Request} */ { isDone, replies, call_ms }) =>
      !isDone && run.now - call_ms > RETRY_MS[replies.length > 0 ? "refused" : "silent"];
    const isServed = () => {
      const leader = this.progress.leaderOf(group);
      if (leader === undefined) return false;
      const { term, commit } = this.state(leader);
      // A new leader need not know what is committed until it commits an entry of its own.
      if (asked?.term !== term || isOverdue(asked.request))
        asked = { request: op ? run.request(leader, op) : this.write(leader)[0], term };
      return asked.request.isDone && this.progress.haveCaughtUp(group, (asked.index ??= commit));
    };
    const what = `${nodesListed([...group].sort())} to commit a request`;
    run.demand(isServed, SERVE_MS + ENTRY_MS * this.lagOf(group), { rule: RULES.serve, what });
    for (const node of paused) run.act({ do: "resume", node });
  }

  /** Demands what `serve` does. It steers the nodes first, because that takes fewer steps. @param {number[]} group */
  settle(group, count = 1) {
    this.setDrifts(SLOW_PPM);
    if (this.tryWrites(group, 6 + 2 * (count + this.lagOf(group)), count) || this.isSpent) return;
    this.setDrifts(0);
    this.serve(group);
  }
}
