// Generates runs for the class `RaftNode`. The learner chooses its messages, so all nodes run the learner's code. Their
// driver takes three more requests: `preset` sets the term and the log, `timeout` starts an election, and `status` asks
// whether a node has caught up.

import { raftSecondTerm } from "./raft.js";
import { range } from "./script.js";

/** @typedef {import("./script.js").Script} Script */
/** @typedef {import("../format.js").CheckScenario} CheckScenario */

/** The time in which a calm cluster elects a leader and repairs all logs, in milliseconds. */
const SETTLE_MS = 1600;

/** Gives the nodes logs that earlier leaders could have left. Returns them as lists of terms. @param {Script} script @param {number} nodes */
function presetLogs(script, nodes) {
  /** @type {number[][]} */
  const leaders = [[]];
  for (let term = 1; term <= 3; term++) {
    const base = script.pick(leaders.slice(-2));
    const kept = base.slice(0, Math.max(0, base.length - script.below(3)));
    leaders.push([...kept, ...range(1 + script.below(3)).map(() => term)]);
  }
  const logs = range(nodes).map(() => script.pick(leaders.slice(1)).slice(0, script.pick([1, 2, 5, 5])));
  for (const [node, log] of logs.entries())
    script.request(node, { preset: { term: Math.max(...log, script.pick([0, 3, 3, 5])), log } }, 0);
  script.at_ms += 15;
  return logs;
}

/** The nodes, from the most up-to-date log to the least. @param {number[][]} logs */
const ranked = (logs) =>
  range(logs.length).sort(
    (a, b) => Number(logs[b].at(-1)) - Number(logs[a].at(-1)) || logs[b].length - logs[a].length,
  );

/** Nodes with different logs start elections in quick succession, and restart in between. @param {Script} script @returns {CheckScenario} */
export function raftClassElections(script) {
  const nodes = script.inTurn([3, 4, 5]);
  presetLogs(script, nodes);
  for (let step = 0; step < 9; step++) {
    const [node, other] = script.shuffled(range(nodes));
    script.request(node, { timeout: true }, script.pick([0, 0, 10, 20, 40]));
    if (script.chance(20)) script.restart(other);
    if (script.chance(20)) script.add({ do: "cut", from: node, to: other, one_way: true }, 0);
  }
  script.at_ms += 70;
  return { ...script.reliable(nodes), network: { latency_ms: [1, 18], duplicate: 0.2, reorder: 0.5 } };
}

/** A new leader repairs different logs while a minority is down. Then requests come close together. @param {Script} script @returns {CheckScenario} */
export function raftClassLogs(script) {
  const nodes = script.inTurn([3, 4, 5, 3]);
  const [leader, ...others] = ranked(presetLogs(script, nodes));
  const followers = script.shuffled(others);
  if (script.chance(60)) script.add({ do: "crash", node: followers[0] }, 0);
  script.request(leader, { timeout: true }, 10);
  script.request(leader, { timeout: true }, script.pick([100, 350]));
  for (let step = 1; step <= 6; step++) {
    script.request(leader, { put: ["x", step] }, script.pick([1, 3, 8, 25]));
    if (step === 4)
      for (const to of followers.slice(script.below(2) + 1)) script.add({ do: "cut", from: leader, to }, 0);
  }
  script.at_ms += 90;
  return { ...script.reliable(nodes), network: { latency_ms: [1, 20], duplicate: 0.3, reorder: 0.6 } };
}

/** A leader is cut off with requests in its log, and returns when another node leads. @param {Script} script @returns {CheckScenario} */
export function raftClassLeaders(script) {
  const nodes = script.inTurn([3, 3, 4, 5]);
  const [old, next, ...others] = script.shuffled(range(nodes));
  script.request(old, { timeout: true }, 50);
  script.request(old, { put: ["x", 1] }, script.pick([3, 20]));
  script.add({ do: "partition", groups: [[old, ...others.slice(0, nodes === 5 ? 1 : 0)]] }, 1);
  for (let count = 1 + script.below(2); count > 0; count--) script.request(old, { put: ["x", 1 + count] }, 2);
  script.request(next, { timeout: true }, 100);
  for (let count = script.below(4); count > 0; count--) script.request(next, { put: ["y", count] }, 5);
  script.at_ms += script.below(60);
  // The old leader may hear of the new term only through replies.
  script.add({ do: "heal" }, 0);
  if (script.chance(40)) script.add({ do: "cut", from: old, to: next }, 0);
  script.at_ms += 260;
  return script.reliable(nodes);
}

/** A leader loses its term and wins a later one, while a reply to it is still on its way. @param {Script} script @returns {CheckScenario} */
export function raftClassReplies(script) {
  const [leader, slow, rival] = script.shuffled(range(3));
  // The leader's loop may be asleep, so the seeds try each moment between two heartbeats.
  script.request(leader, { timeout: true }, 70 + script.inTurn([0, 10, 20, 30, 40, 50]));
  script.add({ do: "link", from: slow, to: leader, latency_ms: [66, 66], reorder: 1 }, 0);
  script.request(leader, { put: ["x", 1] }, 4);
  script.add({ do: "link", from: slow, to: leader, latency_ms: [1, 1] }, 0);
  script.add({ do: "link", from: leader, to: slow, latency_ms: [20, 20] }, 0);
  script.add({ do: "cut", from: rival, to: slow }, 0);
  script.request(rival, { timeout: true }, 0);
  for (let count = 0; count < 8; count++) script.request(leader, { timeout: true }, 5);
  script.at_ms += 30;
  return { ...script.reliable(3), network: { latency_ms: [1, 1] } };
}

/** @param {Script} script */
export const raftClassSecondTerm = (script) => raftSecondTerm(script, { op: { timeout: true } });

/** Clients read and write while nodes restart and the network fails. In the end, all nodes must catch up. @param {Script} script @returns {CheckScenario} */
export function raftClassCluster(script) {
  const nodes = script.inTurn([3, 4, 5]);
  const [first] = ranked(presetLogs(script, nodes));
  script.request(first, { timeout: true }, 60);
  for (let step = 1; step <= 6; step++) {
    script.request(
      script.below(nodes),
      script.chance(60) ? { put: ["x", step] } : { get: "x" },
      script.below(120),
    );
    if (script.chance(25)) script.request(script.below(nodes), { timeout: true });
  }
  const calm_ms = script.at_ms;
  for (let fault = 0; fault < 4; fault++) script.addFault(nodes, 40, calm_ms);
  script.request(first, { get: "x" }, SETTLE_MS);
  for (const node of range(nodes)) script.request(node, { status: true }, 0);
  return script.unreliable(nodes, calm_ms, script.at_ms + 300);
}

/** Two candidates share a term. The loser's request reaches the voter after the winner's first append. @param {Script} script @returns {CheckScenario} */
export function raftClassRivals(script) {
  const [winner, rival, voter] = script.shuffled(range(3));
  // The voter is behind, so the first append does not make its log better than the rival's.
  for (const node of range(3))
    script.request(node, { preset: { term: 1, log: node === voter ? [] : [1, 1, 1] } }, 0);
  // Some designs lead only after all their calls have ended, which takes 70 ms.
  const delay_ms = script.inTurn([12, 30, 80, 95]);
  script.add({ do: "link", from: rival, to: voter, latency_ms: [delay_ms, delay_ms] }, 0);
  script.add({ do: "cut", from: winner, to: rival }, 15);
  for (const node of [winner, rival]) script.request(node, { timeout: true }, 0);
  script.at_ms += 150;
  return script.reliable(3);
}
