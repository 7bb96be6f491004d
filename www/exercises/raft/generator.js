// Generates runs for the Raft exercise.

import { range } from "../judge/generators/script.js";

/** @typedef {import("../judge/generators/script.js").Script} Script */
/** @typedef {import("./monitor/log.js").Entry} Entry */
/** The leader of an earlier term, with its log. @typedef {{ term: number, node: number, log: Entry[], commit: number }} Leader */

const KEYS = ["x", "y"];
/** More entries than any log has. */
const ALL = 9999;
/** The most entries that an invented leader adds, unless a run has long logs. */
const FEW = 3;

/** Invents leaders whose logs can occur in one run: each has all that was committed before. @param {Script} script @param {number[]} others @param {number} count @param {number} most */
function leadersOf(script, others, count, most) {
  const limit = () => (most > FEW && script.chance(45) ? most : FEW);
  /** @type {Leader[]} */
  const leaders = [{ term: script.pick([0, 6]), node: 0, log: [], commit: 0 }];
  for (let serial = 1; leaders.length <= count;) {
    const last = leaders[leaders.length - 1];
    const term = last.term + 1 + script.below(2);
    const bases = leaders.filter(({ log }) => log[last.commit - 1] === last.log[last.commit - 1]);
    const base = (script.chance(70) ? last : script.pick(bases)).log;
    const log = base.slice(0, Math.max(last.commit, base.length - script.below(limit() + 1)));
    for (let added = 1 + script.below(limit()); added > 0; added--, serial++)
      log.push({ term, client: `c99#${serial}`, op: { put: [script.pick(KEYS), serial] } });
    const first = log.findIndex((it) => it.term === term) + 1;
    const commit = script.chance(30) ? (limit() > FEW ? log.length : first) : last.commit;
    leaders.push({ term, node: script.pick(others), log, commit });
  }
  return leaders.slice(1);
}

/** @param {Leader} leader @param {number} prev_index @param {number} end */
function appendOf({ term, log, commit }, prev_index, end) {
  const prev_term = log[prev_index - 1]?.term ?? 0;
  return { type: "append", term, prev_index, prev_term, entries: log.slice(prev_index, end), commit };
}

/** Any part of a leader's log, or none of it. @param {Script} script @param {Leader} leader */
function anyAppend(script, leader) {
  const { length } = leader.log;
  const start = script.chance(25) ? 0 : script.below(length + 1);
  return appendOf(
    leader,
    start,
    script.pick([start, length, length, start + script.below(length - start + 1)]),
  );
}

/** Lets the learner's node lead, so that its messages show its log and its commit index. @param {Script} script @param {number} learner @param {number[]} others */
function reveal(script, learner, others) {
  for (const node of others) script.request(node, { stores: ALL }, 3);
  script.add({ do: "timeout", node: learner }, 120);
  for (const key of KEYS) script.request(learner, { get: key });
}

/** Candidates with all kinds of logs ask a node for its vote. The node restarts in between. @param {Script} script */
export function raftVoter(script, most = FEW) {
  const learner = script.inTurn([2, 0, 1]);
  const others = range(3).filter((node) => node !== learner);
  const leaders = leadersOf(script, others, 3, most);
  const own = script.pick(leaders);
  if (script.chance(85)) script.send(own.node, learner, appendOf(own, 0, ALL));
  let term = leaders[2].term + 1;
  /** @type {Map<string, object>} a candidate's log stays the same within a term */
  const requests = new Map();
  for (let step = 0; step < 16; step++) {
    if (script.chance(45)) term += 1;
    const [from, asked] = [script.pick(others), script.chance(15) ? term - 1 : term];
    const last_term = Math.min(asked - 1, Math.max(0, own.term + script.pick([-1, 0, 0, 0, 1])));
    const last_index = last_term && Math.max(1, own.log.length + script.pick([-1, 0, 0, 1, 8]));
    const key = `${from} ${asked}`;
    if (!requests.has(key)) requests.set(key, { type: "vote", term: asked, last_index, last_term });
    script.send(from, learner, requests.get(key) ?? {});
    if (script.chance(25)) script.restart(learner);
    if (script.chance(5)) script.add({ do: "timeout", node: learner });
  }
  // The winner's first append must not free the vote for its rival.
  const [winner, rival] = script.shuffled(others);
  const vote = { type: "vote", term: term + 5, last_index: ALL, last_term: term };
  script.send(winner, learner, vote);
  script.send(winner, learner, appendOf({ ...own, term: vote.term, commit: 0 }, 0, 0));
  script.send(rival, learner, vote);
  return script.driven(3, learner, "peer");
}

/** A follower gets parts of the logs of several leaders, in any order. It restarts in between. @param {Script} script */
export function raftFollower(script, most = FEW) {
  const learner = script.inTurn([0, 1, 2]);
  const others = range(3).filter((node) => node !== learner);
  const leaders = leadersOf(script, others, 2 + script.below(4), most);
  const restarts = script.pick([0, 20, 40]);
  for (const [place, leader] of leaders.entries())
    for (let step = 2 + script.below(5); step > 0; step--) {
      const sender = script.chance(10) ? leaders[script.below(place + 1)] : leader;
      script.send(sender.node, learner, anyAppend(script, sender));
      if (script.chance(restarts)) script.restart(learner);
    }
  reveal(script, learner, others);
  return script.driven(3, learner, "peer");
}

/** A leader has entries of older terms. Its followers store them bit by bit, and repeat old answers. @param {Script} script */
export function raftLeader(script, most = FEW) {
  const nodes = script.inTurn([4, 5, 3]);
  const learner = script.below(nodes);
  const others = range(nodes).filter((node) => node !== learner);
  const [, earlier] = leadersOf(script, others, 2, most);
  script.send(earlier.node, learner, appendOf(earlier, 0, ALL));
  for (const node of others) script.request(node, { stores: script.below(earlier.log.length + 1) }, 3);
  script.add({ do: "timeout", node: learner }, 60);
  let length = earlier.log.length + 1;
  // Replies from a term in which this node may have led with another log.
  const late = { type: "append_reply", term: earlier.term - 1, ok: true, match: length };
  if (script.seed % 2 === 0) for (const node of others) script.send(node, learner, late);
  for (let step = 0; step < 14; step++) {
    const [node, kind] = [script.pick(others), script.below(10)];
    if (kind < 5) script.request(node, { stores: length - script.below(3) }, 30);
    else if (kind < 7) script.request(node, { repeat: script.below(20) });
    else script.request(learner, kind === 7 ? { get: "x" } : { put: ["x", 100 + step] });
    if (kind >= 7) length += 1;
  }
  // Exactly a majority gets all but the last entries, and the leader has time to commit them.
  for (const node of script.shuffled(others).slice(0, nodes >> 1))
    script.request(node, { stores: length - 1 }, 3);
  script.at_ms += 350;
  return script.driven(nodes, learner, "peer");
}

/** Takes the three generators above in turn. Each leader adds a few entries, or very many. @param {Script} script */
export function raftLongLog(script) {
  const generator = script.inTurn([raftFollower, raftLeader, raftFollower, raftVoter, raftFollower]);
  return generator(script, script.pick([15, 40, 140, 300]));
}

/** Clients read and write while nodes restart and the network fails. In the end, only a majority is up. @param {Script} script */
export function raftCluster(script) {
  const nodes = script.inTurn([3, 4, 5]);
  script.add({ do: "timeout", node: script.below(nodes) }, 40);
  for (let step = 1; step <= 12; step++) {
    const key = script.pick(KEYS);
    script.request(
      script.below(nodes),
      script.chance(60) ? { put: [key, step] } : { get: key },
      script.below(150),
    );
    if (script.chance(25)) script.add({ do: "timeout", node: script.below(nodes) });
  }
  const calm_ms = script.at_ms;
  for (let fault = 0; fault < 6; fault++) script.addFault(nodes, 30, calm_ms);
  script.at_ms += 1;
  for (const node of script.shuffled(range(nodes)).slice((nodes >> 1) + 1)) script.add({ do: "crash", node });
  for (const key of KEYS) script.add({ op: { get: key } });
  return { ...script.unreliable(nodes, calm_ms, calm_ms + 3500), model: /** @type {const} */ ("key_value") };
}
