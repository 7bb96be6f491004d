// Long runs of Raft, in either style: leaders that fail one after the other, and logs with hundreds of entries.

import { duration, nodesListed } from "../../../lib/format.js";
import { range } from "../../judge/generators/script.js";
import { entryOf } from "../../judge/rules/monitor.js";
import { SLOW_PPM, TIMER_MS, isReply, within } from "./cluster.js";
import { inScenes } from "./timers.js";

/** @typedef {import("./cluster.js").Cluster} Cluster */

/** A leader shows that it lasts by keeping its term for so long, in milliseconds. */
const REIGN_MS = 700;
/** While a minority is down, at most so many leaders may take turns within this time. One that lasts ends the wait. */
const TURNS = { leaders: 20, within_ms: 15_000, lasts_ms: 3000 };
/** A leader without followers waits so long in real time, and then for a minute on its clock, in milliseconds. */
const ALONE_MS = 5500;
/** Clients send so many writes at once. */
const BURST = 10;

const RULES = {
  lasts: `Without faults, a leader keeps its term for ${duration(REIGN_MS)}, even if one reply is lost.`,
  endures: `While a minority is down, at most ${TURNS.leaders} leaders take turns within ${duration(TURNS.within_ms)}.`,
  returns: `“replicate_command” returns within ${duration(TIMER_MS)} after another entry is committed at its entry's index.`,
};

/** @param {Cluster} cluster */
function demandReign(cluster) {
  const { run } = cluster;
  let reign = { term: 0, since_ms: 0, hasLost: false };
  run.route = ({ to, message }) => {
    if (reign.hasLost || !isReply(message) || !cluster.leads(to) || run.now < reign.since_ms + 20)
      return undefined;
    reign.hasLost = true;
    return "drop";
  };
  const hasLasted = () => {
    const leader = cluster.progress.leaderOf();
    const term = leader === undefined ? 0 : cluster.state(leader).term;
    if (term !== reign.term) reign = { term, since_ms: run.now, hasLost: false };
    return term > 0 && run.now - reign.since_ms >= REIGN_MS;
  };
  run.demand(hasLasted, TIMER_MS, { rule: RULES.lasts, what: "a leader that lasts" });
}

/** Leaders crash until only a majority is left. Then all nodes restart. Their clocks differ throughout. @param {Cluster} cluster */
function failLeaders(cluster) {
  const { run, ids } = cluster;
  for (const node of ids) {
    cluster.setDrift(node, run.random.pick([-100_000, 0, 100_000]));
    cluster.jump(node, node * 1500);
  }
  let group = ids;
  cluster.serve(group);
  if (run.nodes === 3) demandReign(cluster);
  while (group.length > cluster.majority) {
    const [leader] = cluster.leaders;
    run.crash(leader);
    group = group.filter((id) => id !== leader);
    cluster.serve(group);
  }
  for (const node of ids) run.restart(node);
  cluster.serve(ids, { get: "x" });
}

/**
 * As many followers crash as the cluster tolerates. Each call to them now takes its whole time limit.
 * @param {Cluster} cluster
 */
function failFollowers(cluster) {
  const { run, ids } = cluster;
  cluster.settle(ids);
  cluster.setDrifts(0);
  const down = run.random.some(cluster.peersOf(cluster.leaders[0]), ids.length - cluster.majority);
  for (const node of down) run.crash(node);
  const group = ids.filter((id) => !down.includes(id));
  /** When each term has got its leader. @type {Map<number, number>} */
  const reigns = new Map();
  const end_ms = run.now + TURNS.within_ms;
  const hasLasted = () => {
    const leader = cluster.progress.leaderOf(group);
    if (leader === undefined) return false;
    const since_ms = entryOf(reigns, cluster.state(leader).term, () => run.now);
    return run.now - since_ms >= TURNS.lasts_ms || run.now >= end_ms;
  };
  run.demand(hasLasted, TURNS.within_ms + TIMER_MS, {
    rule: RULES.endures,
    what: `a leader that lasts without ${nodesListed(down.sort())}`,
    isHopeless: () => reigns.size > TURNS.leaders,
  });
}

/** A leader with a waiting client reaches nobody for a long time. It returns when another node leads. @param {Cluster} cluster */
function strandLeader(cluster) {
  const { run, ids } = cluster;
  cluster.settle(ids);
  cluster.setDrifts(0);
  const [leader] = cluster.leaders;
  const others = cluster.peersOf(leader);
  run.route = within(others);
  for (const node of others) run.crash(node);
  const [request] = cluster.write(leader);
  run.wait(ALONE_MS);
  for (const _ of range(30)) {
    cluster.jump(leader, 2000);
    run.wait(1);
  }
  run.act({ do: "pause", node: leader });
  for (const node of others) run.restart(node);
  cluster.settle(others, 3);
  run.act({ do: "resume", node: leader });
  cluster.settle(ids);
  cluster.setDrifts(0);
  // Handlers may leave it to the client to ask again.
  if (cluster.hasDriver && !run.until(() => request.replies.length > 0, TIMER_MS)) {
    const text = `Client ${request.client} still waits for node ${leader}, whose entry a later leader has replaced.`;
    const step = run.steps.find(({ client }) => client === request.id);
    run.fail(RULES.returns, text, { clue: { step, within: "replicate_command" } });
  }
  cluster.serve(ids, { get: "x" });
}

/** @param {Cluster} cluster @param {number[]} group @param {number} count */
function commitMany(cluster, group, count) {
  const { run } = cluster;
  const absent = cluster.ids.filter((id) => !group.includes(id));
  for (const node of absent) run.act({ do: "pause", node });
  for (const _ of range(count / BURST - 1)) {
    cluster.setDrifts(SLOW_PPM);
    run.route = within(group);
    const leader = cluster.elect(group);
    if (leader === undefined) break;
    const requests = cluster.write(leader, BURST);
    cluster.flush(400);
    const haveReplies = () => requests.every(({ replies }) => replies.length > 0);
    cluster.replicate(leader, 2 * BURST, haveReplies);
    // A leader that is stuck fails here. With more bursts, its failure would take minutes to compute.
    if (!haveReplies()) cluster.settle(group);
  }
  cluster.settle(group, BURST);
  for (const node of absent) run.act({ do: "resume", node });
}

/**
 * A leader is cut off with many entries of its own, and the others commit many more. Then it must catch up.
 * @param {Cluster} cluster @param {{ common: number, lost: number, missed: number, isReplaced: boolean }} sizes
 */
function repairMany(cluster, { common, lost, missed, isReplaced }) {
  const { run, ids } = cluster;
  commitMany(cluster, ids, common);
  const [old] = cluster.leaders;
  const others = cluster.peersOf(old);
  run.route = within(others);
  cluster.write(old, lost);
  run.wait(10);
  run.restart(old);
  commitMany(cluster, others, missed);
  // A new leader does not know how far back the logs match.
  if (isReplaced) for (const node of cluster.leaders) run.restart(node);
  cluster.settle(others);
  cluster.settle(ids);
  for (const node of ids) run.restart(node);
  cluster.settle(ids);
  cluster.setDrifts(0);
  cluster.serve(ids, { get: "k1" });
}

export const raftOutages = inScenes({
  "The leader of three nodes fails": { nodes: 3, play: failLeaders },
  "Two leaders of five nodes fail": { nodes: 5, play: failLeaders },
  "A leader is alone for a minute": { nodes: 3, play: strandLeader },
  "The leader of four nodes fails": { nodes: 4, play: failLeaders },
  "Two followers of five nodes fail": { nodes: 5, play: failFollowers },
});

export const raftLongLogs = inScenes({
  "A new leader repairs a log of hundreds of entries": {
    nodes: 3,
    play: (cluster) => repairMany(cluster, { common: 270, lost: 20, missed: 70, isReplaced: true }),
  },
  "A node misses hundreds of entries": {
    nodes: 3,
    play: (cluster) => repairMany(cluster, { common: 20, lost: 5, missed: 270, isReplaced: false }),
  },
});
