// What both styles of the Raft exercise share about progress: the conditions that a check can wait for, and who waits for what.

import { counted, nodesListed } from "../../../lib/format.js";
import { majorityOf } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/monitor.js").Waiting} Waiting */
/**
 * A node as its monitor knows it.
 * @typedef {object} State
 * @property {string} role
 * @property {number} term
 * @property {number} commit
 * @property {number} [announced] a leader's own commit index, where `commit` says only what it may commit
 * @property {number} length that of its log
 * @property {(index: number) => number} termAt the term of an entry, counted from 1; 0 if there is none
 */
/** The starter's function for each job. @typedef {Record<"timer" | "voter" | "candidate" | "leader" | "follower" | "commit" | "request", string>} Jobs */

/** A node without a step for so long counts as down, in milliseconds. */
const SILENT_MS = 2000;
/** A leader that has not led for so long is not to blame for missing progress, in milliseconds. */
const SETTLED_MS = 1000;

/** The index up to which two logs match. @param {State} a @param {State} b */
export function matchOf(a, b) {
  let index = Math.min(a.length, b.length);
  while (index > 0 && a.termAt(index) !== b.termAt(index)) index--;
  return index;
}

/** Whether a log is less up to date than another. @param {State} a @param {State} b */
export const isBehind = (a, b) => (a.termAt(a.length) - b.termAt(b.length) || a.length - b.length) < 0;

export class Progress {
  /** The latest step of each node, also by the type of its input and by that input's sender. @type {Map<string, Step>} */
  #latest = new Map();
  #now_ms = 0;
  /** The term of the latest leader, and since when it leads. */
  #reign = { term: 0, since_ms: 0 };

  /** @param {State[]} states kept up to date by the monitor @param {Jobs} jobs */
  constructor(states, jobs) {
    this.states = states;
    this.jobs = jobs;
    this.ids = [...states.keys()];
    this.conditions = {
      "a leader": () => this.leaderOf(),
      "all nodes to catch up": () => this.haveCaughtUp(this.ids, states[this.leaderOf() ?? 0].commit),
    };
  }

  /** @param {Step} step */
  take(step) {
    const { node, kind, message, from, at_ms } = step;
    // The report of a run also starts the nodes that are down.
    if (kind === "start") return;
    const type = message.type ?? kind;
    for (const key of [`${node}`, `${node} ${type}`, `${node} ${type} ${from}`]) this.#latest.set(key, step);
    this.#now_ms = at_ms;
    const { role, term } = this.states[node];
    if (role === "leader" && term > this.#reign.term) this.#reign = { term, since_ms: at_ms };
  }

  /** The node that leads the highest term among some nodes. @param {number[]} group */
  leaderOf(group = this.ids) {
    const highest = Math.max(...group.map((id) => this.states[id].term));
    return group.find((id) => this.states[id].role === "leader" && this.states[id].term === highest);
  }

  /** Whether some nodes have their leader's entries up to an index, and know them to be committed. @param {number[]} group @param {number} index */
  haveCaughtUp(group, index) {
    const { states } = this;
    const leader = this.leaderOf(group);
    if (leader === undefined) return false;
    return group.every((id) => states[id].commit >= index && matchOf(states[id], states[leader]) >= index);
  }

  /** @returns {Waiting | null} */
  waiting() {
    const isLive = (/** @type {number} */ id) =>
      this.#now_ms - (this.#latest.get(`${id}`)?.at_ms ?? -Infinity) < SILENT_MS;
    const live = this.ids.filter(isLive);
    if (live.length === 0) return null;
    const leader = this.leaderOf(live);
    if (this.#reign.term > 1 && this.#now_ms - this.#reign.since_ms < SETTLED_MS) {
      const text = `No leader lasts: the latest is that of term ${this.#reign.term}. Do its appends reach each follower before that node's timeout?`;
      return { text, clue: this.#clue(live[0], "append", "follower") };
    }
    return leader === undefined ? this.#forLeader(live) : this.#forCommit(leader, live);
  }

  /** @param {number[]} live @returns {Waiting} */
  #forLeader(live) {
    const { states } = this;
    const best = live.reduce((a, b) => (isBehind(states[a], states[b]) ? b : a));
    const { role, term } = states[best];
    const asked = live.find((id) => this.#latest.has(`${id} vote ${best}`) && id !== best);
    if (asked === undefined)
      return {
        text: `There is no leader. Node ${best} could win, but it is a ${role} in term ${term}, and has asked no node for its vote.`,
        clue: this.#clue(best, "timer", "timer"),
      };
    const others = live.filter((id) => id !== best);
    const needed = counted(majorityOf(states.length) - 1, "vote");
    const reply = this.#latest.get(`${best} vote_reply`);
    return {
      text: `There is no leader by term ${term}. Node ${best} has an up-to-date log, and waits for ${needed} from ${nodesListed(others, "or")}.`,
      clue: reply?.message.granted
        ? this.#clue(best, "vote_reply", "candidate")
        : this.#clue(asked, `vote ${best}`, "voter"),
    };
  }

  /** @param {number} id the leader @param {number[]} live @returns {Waiting} */
  #forCommit(id, live) {
    const { states } = this;
    const leader = states[id];
    const leads = `Node ${id} leads term ${leader.term}`;
    const peer = live.find((other) => matchOf(states[other], leader) < leader.length);
    if (peer !== undefined) {
      const answer = this.#latest.get(`${id} append_reply ${peer}`);
      const isRecent = answer && this.#now_ms - answer.at_ms < SILENT_MS;
      const news = !isRecent ? "has not answered lately" : answer.message.ok === false && "keeps refusing";
      return {
        text: `${leads}, and waits for node ${peer} to store entry ${matchOf(states[peer], leader) + 1} of ${leader.length}.${news ? ` That node ${news}.` : ""}`,
        clue: this.#clue(id, `append_reply ${peer}`, "leader"),
      };
    }
    const commit = leader.announced ?? leader.commit;
    if (commit < leader.length && leader.termAt(leader.length) === leader.term)
      return {
        text: `${leads}, and waits to commit entry ${leader.length}, although ${nodesListed(live)} have it. Its commit index is ${commit}.`,
        clue: this.#clue(id, "append_reply", "commit"),
      };
    const unaware = live.find((other) => states[other].commit < commit);
    if (unaware !== undefined)
      return {
        text: `${leads}, and has committed entry ${commit}. Node ${unaware} has that entry, but still has the commit index ${states[unaware].commit}.`,
        clue: this.#clue(unaware, "append", "follower"),
      };
    return {
      text: `${leads}, and no entry waits for its commit. The client waits for the node's answer.`,
      clue: this.#clue(id, "request", "request"),
    };
  }

  /** Points at a node's latest step with some input. @param {number} node @param {string} input @param {keyof Jobs} job */
  #clue(node, input, job) {
    return {
      step: this.#latest.get(`${node} ${input}`) ?? this.#latest.get(`${node}`),
      within: this.jobs[job],
    };
  }
}
