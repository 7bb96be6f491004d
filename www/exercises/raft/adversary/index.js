// The adversary of Raft, for handlers and for the class. It plays terms: a node gets the votes of some nodes, and its
// entries reach others. The remaining messages are lost, or arrive in a later term.

import { range } from "../../judge/generators/script.js";
import { matchOf } from "../monitor/progress.js";
import { Random } from "../../judge/search/random.js";
import { Cluster, SLOW_PPM, isReply } from "./cluster.js";
import { historyOf } from "./history.js";
import { SITUATIONS, Situations } from "./situations.js";

/** @typedef {import("../../judge/search/live-run.js").LiveRun} LiveRun */
/** @typedef {import("../../judge/search/live-run.js").Packet} Packet */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** How many nodes take part, with the candidate or leader. A minority is one node short. @typedef {"alone" | "minority" | "majority" | "all"} Size */
/**
 * What a leader does in one move.
 * @typedef {object} Reign
 * @property {Size} reach the nodes that get its appends and answer them
 * @property {"drop" | "hold" | "mute"} rest what happens to the other messages; "mute" holds only the replies
 * @property {boolean} copies whether the messages that arrive leave a copy for later
 * @property {boolean} isEager whether clients write before its first appends are answered
 * @property {number} before its heartbeats before the writes
 * @property {number} writes
 * @property {number} after its heartbeats after them. They end when the logs match.
 * @property {boolean} late whether the messages that were held for it arrive after the writes
 */
/**
 * @typedef {object} Election
 * @property {"any" | "best" | "former" | "same"} who "former" has led before, and "same" was the last candidate
 * @property {Size} voters
 * @property {"none" | "race" | "late"} rival a second candidate, whose requests arrive at the same time or later
 * @property {boolean} isHurried
 */

/** A run ends at these sizes, well before a node reaches the limits on floods. */
const LIMITS = { steps: 1500, volume: 1_500_000 };
const HELD_MAX = 40;
/** The end of a run demands progress only if the repair is short, and few clients wait. */
const LAG_MAX = 30;
const WAITING_MAX = 12;

/** All other messages are lost. */
const ONLY = { rest: /** @type {const} */ ("drop"), copies: false };
/** The values of a move's fields that shrinking prefers. */
const PLAIN = {
  rival: "none",
  rest: "drop",
  copies: false,
  late: false,
  isHurried: false,
  isEager: false,
  before: 0,
  after: 0,
};

/** @param {Random} random @param {Json} setup @returns {Reign} */
const reignOf = (random, { burst }) => ({
  reach: random.weighted({ alone: 2, minority: 3, majority: 5, all: 3 }),
  rest: random.weighted({ drop: 3, hold: 2, mute: 2 }),
  copies: random.chance(25),
  isEager: random.chance(40),
  before: random.pick([0, 0, 1, 4]),
  writes: random.pick([0, 1, 1, 1, 2, 3, burst]),
  after: random.pick([0, 0, 1, 2, 6, 25]),
  late: random.chance(40),
});

/** @param {Random} random @returns {Election} */
const electionOf = (random) => ({
  who: random.weighted({ any: 4, best: 1, former: 2, same: 2 }),
  voters: random.weighted({ minority: 2, majority: 5, all: 3 }),
  rival: random.weighted({ none: 5, race: 1, late: 2 }),
  isHurried: random.chance(35),
});

/** @param {Random} random @param {number} nodes @param {number[]} lengths the choices for the longest term of the history */
const setupOf = (random, nodes, lengths) => ({
  nodes,
  history: random.nextSeed(),
  longest: random.pick(lengths),
  burst: random.pick([3, 4, 6, 12]),
  retries: random.chance(35),
});

/** Draws moves, each kind as often as its weight says. @param {Record<string, number>} weights */
const movesOf = (weights) => (/** @type {Random} */ random, /** @type {Json} */ setup) => {
  const kind = random.weighted(weights);
  if (kind === "term") return { kind, ...electionOf(random), ...reignOf(random, setup) };
  if (kind === "lead") return { kind, isOld: random.chance(25), ...reignOf(random, setup) };
  if (kind === "comeback")
    return { kind, isMuted: random.chance(50), isTold: random.chance(55), writes: 1 + random.below(4) };
  if (kind === "straggler")
    return {
      kind,
      isReplaced: random.chance(45),
      isNeeded: random.chance(55),
      writes: random.pick([1, 1, 3]),
    };
  if (kind === "scramble") return { kind, count: random.pick([15, 30, 50]), unrest: random.chance(40) };
  return { kind };
};

/** @type {import("../../judge/search/plan.js").Strategy} */
export const raft = {
  situations: Object.values(SITUATIONS),
  length: [4, 8],
  // Most rules break in the step that has the mistake, so new clusters and histories find more than longer plans do.
  freshPercent: 60,
  setup: (random, index) =>
    setupOf(random, [3, 5, 4, 3, 5, 3, 3, 5, 4, 3, 2, 5, 3, 6][index % 14], [0, 0, 0, 0, 2, 3, 6, 14, 24]),
  cluster: ({ nodes, retries }) => ({
    nodes,
    model: "key_value",
    clients: { latency_ms: [1, 1], ...(retries ? { timeout_ms: 40, attempts: 5 } : { attempts: 1 }) },
  }),
  move: movesOf({
    term: 12,
    lead: 5,
    comeback: 5,
    straggler: 2,
    recount: 2,
    scramble: 4,
    late: 3,
    restart: 3,
    storm: 1,
  }),
  simpler: (move) =>
    Object.entries({ ...PLAIN, writes: Math.min(1, move.writes), count: 15 })
      .filter(([field, plain]) => field in move && move[field] !== plain)
      .map(([field, plain]) => ({ ...move, [field]: plain })),
  simplerSetups: (setup) => [
    ...[0, 3, 14].filter((longest) => longest < setup.longest).map((longest) => ({ ...setup, longest })),
    ...(setup.nodes > 3 ? [{ ...setup, nodes: 3 }] : []),
    ...(setup.retries ? [{ ...setup, retries: false }] : []),
  ],
  begin: (run, setup) => new Adversary(run, setup),
};

/** Short runs that begin with very different logs. Only the driver of a class can set those. @type {import("../../judge/search/plan.js").Strategy} */
export const raftRepairs = {
  ...raft,
  situations: [SITUATIONS.far, SITUATIONS.overwritten, SITUATIONS.older, SITUATIONS.behind],
  length: [1, 2],
  freshPercent: 75,
  setup: (random, index) =>
    setupOf(random, [3, 3, 5, 3, 4][index % 5], [3, 6, 14, 14, 24, 24, 40, 40, 80, 80, 140, 280, 560]),
  move: movesOf({ straggler: 8, term: 5, lead: 2, scramble: 1 }),
};

/** For a quick check. It leaves out the end of a run, where a wait in vain would take long. @type {import("../../judge/search/plan.js").Strategy} */
export const raftRules = {
  ...raft,
  length: [3, 5],
  begin(run, setup) {
    const adversary = new Adversary(run, setup);
    return { play: (move) => adversary.play(move) };
  },
};

class Adversary {
  candidate = 0;

  /** @param {LiveRun} run @param {Json} setup */
  constructor(run, { history, longest }) {
    this.run = run;
    this.cluster = new Cluster(run);
    this.situations = new Situations(this.cluster);
    this.cluster.limits = LIMITS;
    this.cluster.setDrifts(SLOW_PPM);
    run.wait(1);
    if (longest > 0) this.beginWithLogs(new Random(history), longest);
  }

  /** A class starts from invented disks. Handlers can only get their entries from clients. @param {Random} random @param {number} longest */
  beginWithLogs(random, longest) {
    const { run, cluster } = this;
    if (!cluster.hasDriver) {
      const group = random.some(cluster.ids, cluster.majority);
      if (!cluster.tryWrites(group, 2, Math.min(longest, 24)) || random.chance(50)) return;
      run.route = () => "drop";
      cluster.write(cluster.leaders[0], 1 + random.below(Math.min(longest, 16)));
      return run.wait(2);
    }
    const retried = random.chance(40);
    for (const [node, disk] of historyOf(random, run.nodes, longest).entries())
      run.request(node, { preset: { ...disk, retried } });
    run.wait(3);
    // A design may compute further fields from its log when it starts.
    for (const node of cluster.ids) run.restart(node);
  }

  /** @param {Json} move */
  play(move) {
    const { run, cluster } = this;
    if (cluster.isSpent) return;
    if (move.kind === "term") this.playTerm(move);
    else if (move.kind === "lead") this.playLead(move);
    else if (move.kind === "comeback") this.playComeback(move);
    else if (move.kind === "straggler") this.playStraggler(move);
    else if (move.kind === "recount") this.playRecount();
    else if (move.kind === "scramble") this.playScramble(move);
    else if (move.kind === "storm") this.playStorm();
    else if (move.kind === "late") this.release(run.random.some(run.held, 12));
    else for (const node of run.random.some(cluster.ids, run.random.pick([1, 1, 1, 2]))) run.restart(node);
    for (const packet of run.random.some(run.held, run.held.length - HELD_MAX)) run.discard(packet);
    this.situations.reachState();
  }

  /** The peers of a node that make up a group of some size with it. @param {number} node @param {Size} size */
  peersFor(node, size) {
    const { majority, ids } = this.cluster;
    const count = { alone: 1, minority: majority - 1, majority, all: ids.length }[size];
    return this.run.random.some(this.cluster.peersOf(node), count - 1);
  }

  /** Like `peersFor`. It often prefers the logs that are most like the leader's, or least. @param {number} node @param {Size} size */
  followersFor(node, size) {
    const { run, cluster } = this;
    const sign = run.random.pick([-1, 0, 1]);
    const lagOf = (/** @type {number} */ id) => sign * cluster.lagOf([id, node]);
    const peers = this.peersFor(node, "all").sort((a, b) => lagOf(a) - lagOf(b));
    return peers.slice(0, this.peersFor(node, size).length);
  }

  /**
   * Lets a node talk to its voters while it is a candidate, and to its followers once it leads.
   * @param {number} node @param {number[]} voters @param {number[]} followers @param {Pick<Reign, "rest" | "copies">} how
   */
  connect(node, voters, followers, { rest, copies }) {
    this.run.route = ({ from, to, message }) => {
      const peers = this.cluster.leads(node) ? followers : voters;
      if (from === node ? peers.includes(to) : to === node && peers.includes(from))
        return copies ? "copy" : undefined;
      if (rest === "mute" && from === node && !isReply(message)) return undefined;
      return rest === "drop" ? "drop" : "hold";
    };
  }

  /** @param {Packet[]} packets */
  release(packets) {
    for (const packet of packets) {
      this.run.release(packet);
      this.run.wait(1);
    }
    this.cluster.flush(40);
  }

  /** @param {number} node */
  releaseTo(node) {
    this.release(this.run.held.filter(({ to }) => to === node).slice(-12));
  }

  /** @param {Election["who"]} who */
  candidateFor(who) {
    const { run, cluster } = this;
    const others = run.random.shuffled(cluster.ids.filter((id) => id !== cluster.leaders[0]));
    const former = [...this.situations.leaders.values()].findLast((id) => others.includes(id));
    const same = others.find((id) => id === this.candidate);
    return { any: others[0], best: cluster.bestOf(others), former, same }[who] ?? others[0];
  }

  /** @param {Election & Reign} move */
  playTerm(move) {
    const { run, cluster } = this;
    let node = this.candidateFor(move.who);
    const group = [node, ...this.peersFor(node, move.voters)];
    /** @type {Packet[]} */
    let rivalry = [];
    for (let tries = 0; tries < (move.voters === "minority" ? 1 : 4) && !cluster.isSpent; tries++) {
      if (tries > 0) node = cluster.bestOf([node, ...group]);
      // The best log may be a leader's, which has to lose its office before it can stand.
      if (cluster.leads(node)) run.restart(node);
      this.candidate = node;
      const voters = group.filter((id) => id !== node);
      const followers = this.followersFor(node, move.reach);
      if (tries === 0 && move.rival !== "none") rivalry = this.startRival(node);
      this.connect(node, voters, followers, move);
      if (tries === 0 && move.rival === "race") this.race(node, rivalry);
      if (!cluster.leads(node) && !cluster.stand(node, voters, move.isHurried)) continue;
      if (move.rival === "late") this.playRival(rivalry);
      if (cluster.leads(node)) this.reign(node, followers, move);
      return;
    }
    if (move.rival === "late") this.playRival(rivalry);
    else if (move.late) this.releaseTo(node);
  }

  /** Makes another node a candidate for the same term as this one. Returns its requests, which are held. @param {number} node */
  startRival(node) {
    const { run, cluster } = this;
    const isAlike = (/** @type {number} */ id) =>
      cluster.state(id).term === cluster.state(node).term && !cluster.leads(id);
    const [rival] = run.random.shuffled(cluster.peersOf(node).filter(isAlike));
    if (rival === undefined) return [];
    const { term } = cluster.state(rival);
    const hasBegun = () => cluster.state(rival).term > term;
    // A design may first ask whether it could win.
    run.route = ({ from, to }) => {
      if (from === rival) return hasBegun() ? "hold" : undefined;
      return to === rival ? undefined : "drop";
    };
    const held = run.held.length;
    cluster.campaign(rival);
    if (!hasBegun()) cluster.flush(4 * run.nodes);
    return run.held.slice(held);
  }

  /** The requests of two candidates reach the voters in the same millisecond. @param {number} node @param {Packet[]} rivalry */
  race(node, rivalry) {
    const { run, cluster } = this;
    const { route } = run;
    run.route = (packet) => (isReply(packet.message) ? undefined : route?.(packet));
    cluster.campaign(node);
    run.wait(1 + run.random.below(2));
    for (const packet of rivalry) run.release(packet);
    cluster.flush(8 * run.nodes);
    run.route = route;
  }

  /** The rival's requests arrive after the election, and its voters may have restarted. @param {Packet[]} rivalry */
  playRival(rivalry) {
    const { run } = this;
    const { route } = run;
    if (rivalry.length === 0) return;
    if (run.random.chance(35)) run.restart(run.random.pick(rivalry).to);
    run.route = (packet) =>
      isReply(packet.message) && packet.to === rivalry[0].from ? undefined : route?.(packet);
    this.release(rivalry);
    run.route = route;
  }

  /** @param {Reign & { isOld: boolean }} move */
  playLead(move) {
    const { cluster } = this;
    const leader = cluster.leaders.at(move.isOld ? -1 : 0);
    if (leader === undefined)
      return this.playTerm({ ...move, who: "best", voters: "all", rival: "none", isHurried: false });
    const followers = this.followersFor(leader, move.reach);
    this.connect(leader, [], followers, move);
    this.reign(leader, followers, move);
  }

  /** @param {number} node @param {number[]} followers @param {Omit<Reign, "reach" | "rest" | "copies">} reign */
  reign(node, followers, { isEager, before, writes, after, late }) {
    const { run, cluster } = this;
    const leader = () => cluster.state(node);
    const areAlike = () => followers.every((id) => matchOf(cluster.state(id), leader()) === leader().length);
    this.read();
    if (!isEager) cluster.flush();
    cluster.replicate(node, isEager ? 0 : before, areAlike);
    this.situations.reachState();
    // Writes that come one by one leave replies that confirm different lengths.
    for (const count of writes > 3 || run.random.chance(50) ? [writes] : Array(writes).fill(1)) {
      cluster.write(node, count);
      run.wait(2);
    }
    cluster.flush();
    if (late) this.releaseTo(node);
    cluster.replicate(node, after, areAlike);
    // One more append spreads the commit index, and ends the calls that got no reply.
    cluster.replicate(node, Math.min(1, after), () => false);
    this.read();
  }

  /** A client may read at any node that thinks that it leads. */
  read() {
    const { run, cluster } = this;
    // The driver of a class treats a read like a write. Handlers may take a shortcut.
    const readers = cluster.leaders.filter((_, age) =>
      run.random.chance(cluster.hasDriver ? 12 : 40 + 50 * age),
    );
    for (const node of readers) run.request(node, { get: "x" });
    if (readers.length > 0) run.wait(2);
  }

  /**
   * A leader's entries reach a minority, and another node leads. The old leader hears of that at once or after a commit.
   * Then it wins a later term, and has a minority again.
   * @param {{ isMuted: boolean, isTold: boolean, writes: number }} move
   */
  playComeback({ isMuted, isTold, writes }) {
    const { run, cluster } = this;
    const { ids } = cluster;
    const old = cluster.tryWrites(ids, 3) ? cluster.leaders[0] : undefined;
    if (old === undefined) return;
    const early = this.peersFor(old, run.nodes === 3 && run.random.chance(40) ? "majority" : "minority");
    run.route = ({ from, to }) => {
      if (to === old && early.includes(from)) return isMuted ? "hold" : undefined;
      return from === old && early.includes(to) ? undefined : "drop";
    };
    cluster.write(old, writes);
    cluster.flush();
    const others = cluster.peersOf(old);
    const next = others.find((id) => !early.includes(id)) ?? others[0];
    const voters = ids.filter((id) => id !== next && ((isTold && !cluster.isLoyal) || id !== old));
    const followers = voters.filter((id) => !early.includes(id));
    this.connect(next, voters, followers, ONLY);
    if (cluster.stand(next, voters) || (cluster.isLoyal && cluster.stand(next, voters))) {
      if (!isTold) this.connect(next, [], voters, ONLY);
      cluster.write(next, isTold ? 1 : run.random.pick([1, writes, writes + 1]));
      cluster.flush();
      cluster.replicate(next, isTold ? 0 : 1, () => false);
      this.read();
      this.connect(next, [], [...followers, old], ONLY);
      cluster.replicate(next, 3, () => cluster.lagOf([old, next]) === 0);
    }
    if (cluster.leads(old)) return;
    const late = others.filter((id) => !early.includes(id)).slice(0, cluster.majority - 2);
    this.connect(old, others, late, ONLY);
    if (!cluster.stand(old, others, true) && !cluster.stand(old, others, true)) return;
    cluster.write(old, run.random.pick([1, 1, writes]));
    run.wait(2);
    this.releaseTo(old);
    cluster.replicate(old, 1, () => false);
  }

  /**
   * The other nodes commit entries without the one whose log differs most. Then it returns, perhaps to a new leader.
   * With `isNeeded`, the next commit depends on it.
   * @param {{ isReplaced: boolean, isNeeded: boolean, writes: number }} move
   */
  playStraggler({ isReplaced, isNeeded, writes }) {
    const { run, cluster } = this;
    const ownOf = (/** @type {number} */ id) =>
      cluster.state(id).length -
      matchOf(cluster.state(id), cluster.state(cluster.bestOf(cluster.peersOf(id))));
    const [straggler] = run.random.shuffled(cluster.ids).sort((a, b) => ownOf(b) - ownOf(a));
    const others = cluster.peersOf(straggler);
    if (others.length < cluster.majority) return;
    cluster.tryWrites(others, 20, writes);
    let leader = cluster.progress.leaderOf(others);
    if (leader === undefined) return;
    const [next] = others.filter((id) => id !== leader);
    const rest = others.filter((id) => id !== (isReplaced ? next : leader));
    const followers = [straggler, ...rest.slice(0, isNeeded ? cluster.majority - 2 : rest.length)];
    if (isReplaced) leader = next;
    this.connect(leader, rest, followers, ONLY);
    if (isReplaced && !cluster.stand(next, rest)) return;
    const reign = { isEager: isNeeded, before: 1, writes: isNeeded ? 1 : 0, after: 8, late: false };
    this.reign(leader, followers, reign);
  }

  /** A node stands twice in a row, each time with too few votes. Those of the first time may arrive during the second. */
  playRecount() {
    const { run, cluster } = this;
    const node = this.candidateFor("best");
    if (cluster.leads(node)) return;
    const peers = run.random.shuffled(cluster.peersOf(node));
    const { term } = cluster.state(node);
    const short = cluster.majority - 2;
    const isMuted = short === 0 || run.random.chance(50);
    const groups = [peers.slice(0, isMuted ? 0 : short), peers.slice(peers.length - short)];
    for (const [turn, voters] of groups.entries()) {
      this.connect(node, voters, [], { rest: isMuted && turn === 0 ? "mute" : "drop", copies: false });
      const { route } = run;
      // A design may first ask whether it could win.
      run.route = (packet) => (cluster.state(node).term <= term + turn ? undefined : route?.(packet));
      if (!cluster.leads(node)) cluster.stand(node, voters, turn > 0 && isMuted);
    }
    this.releaseTo(node);
  }

  /** Holds all messages, and delivers them one by one in any order. @param {{ count: number, unrest: boolean }} move */
  playScramble({ count, unrest }) {
    const { run, cluster } = this;
    const { random } = run;
    run.route = () => "hold";
    for (let left = count; left > 0 && !cluster.isSpent; left--) {
      const leader = random.pick(cluster.leaders);
      const node = random.pick(cluster.ids);
      const packet = random.pick(run.held.slice(-random.pick([2, 4, 8, HELD_MAX])));
      const [withPacket, withLeader] = [packet ? 1 : 0, leader === undefined ? 0 : 1];
      const action = random.weighted({
        ...{ deliver: 22 * withPacket, repeat: 3 * withPacket, lose: 2 * withPacket },
        ...{ write: 5 * withLeader, beat: withLeader, tick: 1 },
        ...{ stand: withLeader && !unrest ? 0 : 2, restart: unrest ? 1 : 0 },
      });
      if (action === "deliver") run.release(packet);
      else if (action === "repeat") run.repeat(packet);
      else if (action === "lose") run.discard(packet);
      else if (action === "write") cluster.write(leader);
      else if (action === "beat") cluster.beat(leader);
      else if (action === "tick") cluster.jump(leader ?? node, random.pick([12, 30, 2000]));
      else if (action === "restart") run.restart(node);
      else cluster.campaign(node, random.chance(50));
      run.wait(1);
    }
  }

  /** The nodes act by their own clocks, which run at different rates. The network loses, repeats and delays messages. */
  playStorm() {
    const { run, cluster } = this;
    const { random } = run;
    for (const node of cluster.ids) cluster.setDrift(node, random.pick([SLOW_PPM, 0, -SLOW_PPM]));
    run.route = () => {
      const fate = random.weighted({ travel: 10, delay: 6, drop: 2, twice: 2 });
      return fate === "delay" ? random.below(random.pick([20, 90])) : fate === "travel" ? undefined : fate;
    };
    for (const _ of range(8)) {
      if (cluster.isSpent) break;
      for (const node of cluster.leaders) if (random.chance(50)) cluster.write(node);
      if (random.chance(15)) cluster.jump(random.pick(cluster.ids), 150);
      if (random.chance(10)) run.restart(random.pick(cluster.ids));
      run.wait(25);
    }
    cluster.setDrifts(SLOW_PPM);
  }

  /** A majority commits a write. Then the other nodes return, and must catch up. */
  finish() {
    const { run, cluster } = this;
    const { ids } = cluster;
    if (cluster.isSpent) return;
    const [leader = cluster.bestOf(ids)] = cluster.leaders;
    const lagOf = (/** @type {number} */ id) => cluster.lagOf([id, leader]);
    const nearest = run.random.shuffled(cluster.peersOf(leader)).sort((a, b) => lagOf(a) - lagOf(b));
    for (const group of [[leader, ...nearest.slice(0, cluster.majority - 1)], ids]) {
      const waiting = run.requests.filter(({ node, replies }) => node === leader && replies.length === 0);
      // A leader that calls one node after the other is too slow for a repair while several of them are silent.
      const isHard =
        cluster.lagOf(group) > LAG_MAX || waiting.length > WAITING_MAX || group.length < ids.length - 1;
      if (isHard) cluster.tryWrites(group, 10);
      else cluster.settle(group);
      if (cluster.isSpent) return;
      cluster.setDrifts(SLOW_PPM);
    }
    for (const node of cluster.leaders) run.request(node, { get: "x" });
    this.release(run.random.some(run.held, 8));
    run.wait(25);
  }
}
