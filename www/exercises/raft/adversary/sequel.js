// What follows a broken rule of Raft: one majority after the other gets a leader, and clients read and write there.

import { range } from "../../judge/generators/script.js";
import { Cluster, SLOW_PPM, within } from "./cluster.js";

const MAJORITIES = 3;
const STEPS_MAX = 500;
/** A leader gets so many heartbeats to repair its followers' logs. */
const BEATS = 6;

/** Compares what the nodes commit. Only the monitor of a class knows their own commit indexes. */
class Commits {
  /** The first node that has committed each index, and the term of its entry. @type {{ node: number, term: number }[]} */
  firsts = [];
  /** The first conflict, in sentences. */
  conflict = "";

  /**
   * @param {number} node
   * @param {import("../monitor/progress.js").State} state
   */
  take(node, { commit, length, termAt }) {
    for (let index = 1; index <= Math.min(commit, length) && !this.conflict; index++) {
      const term = termAt(index);
      const first = (this.firsts[index] ??= { node, term });
      if (first.term !== term)
        this.conflict = `Node ${first.node} had committed entry ${index}, from term ${first.term}. Node ${node} has now committed an entry from term ${term} in its place.`;
    }
  }
}

/** @type {import("../../judge/search/sequels.js").Sequel} */
export function raftSequel(run, culprit) {
  const { random } = run;
  const cluster = new Cluster(run);
  const commits = new Commits();
  if (cluster.hasDriver) {
    for (const node of cluster.ids) commits.take(node, cluster.state(node));
    run.onStep(({ node }) => commits.take(node, cluster.state(node)));
  }
  cluster.limits = { steps: run.steps.length + STEPS_MAX, volume: Infinity };
  run.calm();
  cluster.setDrifts(SLOW_PPM);
  // The messages under way may still elect a node, or bring an answer.
  run.route = () => "drop";
  run.wait(run.latency_ms + 1);
  const minority = [culprit];
  // A leader that overrates its followers commits with too few of them.
  if (cluster.leads(culprit) && random.chance(60)) {
    minority.push(...random.some(cluster.peersOf(culprit), cluster.majority - 2));
    cluster.tryWrites(minority, BEATS);
  }
  for (const round of range(MAJORITIES)) {
    const others = cluster.ids.filter((node) => !minority.includes(node));
    const isShunned = round === 0 && others.length >= cluster.majority && random.chance(75);
    const group = random.some(isShunned ? others : cluster.ids, cluster.majority);
    run.route = within(group);
    // Careless voters elect a node that lacks committed entries.
    const stale = group.find((node) => cluster.bestOf([node, ...group]) !== node && !cluster.leads(node));
    const voters = group.filter((node) => node !== stale);
    // The first try may only bring its term up to date.
    if (stale !== undefined && !cluster.stand(stale, voters)) cluster.stand(stale, voters);
    const leader = cluster.elect(group);
    if (leader === undefined) continue;
    run.request(leader, { get: "x" });
    cluster.tryWrites(group, BEATS);
    if (commits.conflict || cluster.isSpent) break;
  }
  return commits.conflict;
}
