// The state of a Raft cluster at one moment, as both pictures read it.

import { latestFirst } from "../common/telling.js";
import { pastOf } from "./record.js";

/** @typedef {import("../../pkg/types").EntryView} Entry */

/**
 * What a step asks the picture to show. Without a step, the picture chooses.
 * @typedef {object} Focus
 * @property {number} [entry] the index whose copies get a band
 * @property {number[]} [of] the nodes whose entry that is; the default is the newest leader
 * @property {boolean} [votes] whether the voters of candidates and leaders get a band
 * @property {number} [check] the follower whose log the leader compares with its own
 * @property {boolean} [conflicts] whether to mark the entries that conflict with the leader's
 * @property {string} [key] the key whose value each node shows
 */

/** In a larger cluster, a frame has no time to read every log. */
export const LOGS_MAX = 13;

/** @param {Entry | undefined} a @param {Entry | undefined} b */
export const areSame = (a, b) => a !== undefined && a.term === b?.term && a.text === b.text;

/** @param {Entry} entry */
const keyOf = ({ index, term, text }) => `${index} ${term} ${text}`;

export class Scene {
  /** @param {Moment<RaftView>} moment */
  constructor(moment) {
    this.moment = moment;
    this.nodes = moment.nodes;
    this.past = pastOf(moment);
    /** Null if no step is shown. @type {Focus | null} */
    this.focus = moment.isStep ? (moment.mark.focus ?? {}) : null;
    const running = moment.nodes.filter(({ status }) => status !== "crashed");
    /** The newest first. */
    this.leaders = latestFirst(running.filter(({ role }) => role === "leader"));
    this.candidates = latestFirst(running.filter(({ role }) => role === "candidate"));
    this.isLarge = moment.nodes.length > LOGS_MAX;
    /** The highest index in any log. */
    this.last = Math.max(...moment.nodes.map(({ glance }) => glance.last));
    /** @type {Set<string> | undefined} */
    this.committed = undefined;
  }

  /** @param {number} id */
  view(id) {
    return this.moment.detail(id).view;
  }

  /** Returns undefined if the log lacks the entry, or if the view no longer lists it. @param {number} id @param {number} index @returns {Entry | undefined} */
  entry(id, index) {
    const { entries } = this.view(id).log;
    return entries[index - (entries[0]?.index ?? 0)];
  }

  /** Whether a node stores an entry, in its log or in its snapshot. @param {number} id @param {Entry} entry */
  stores(id, entry) {
    const own = this.entry(id, entry.index);
    return own ? areSame(own, entry) : entry.index <= this.view(id).log.last && this.isCommitted(entry);
  }

  /** Whether some leader has committed an entry, whoever knows it. @param {Entry} entry */
  isCommitted(entry) {
    this.committed ??= new Set(
      (this.isLarge ? this.leaders.slice(0, 2) : this.nodes).flatMap(({ id, glance }) => {
        // A restart erases the commit index, but the entries stay committed.
        const own = this.past.commits.get(id);
        const earlier = own && this.entry(id, own.index)?.term === own.term ? own.index : 0;
        const last = Math.max(glance.commit, earlier);
        return this.view(id).log.entries.flatMap((each) => (each.index <= last ? keyOf(each) : []));
      }),
    );
    return this.committed.has(keyOf(entry));
  }

  /** Solid: the node knows that the entry is committed. Open: it does not know yet. @param {number} id @param {Entry} entry */
  lookOf(id, entry) {
    const { status, glance } = this.nodes[id];
    if (entry.index <= glance.commit) return "solid";
    if (!this.isCommitted(entry)) return "dashed";
    return status === "crashed" && entry.index <= (this.past.atCrash.get(id) ?? 0) ? "solid" : "open";
  }

  /** The key whose value the nodes show, in runs that are about what clients read. */
  get key() {
    const { mark, options } = this.moment;
    const isAtRisk = ["local", "lease"].includes(options.reads) || options.sessions === false;
    const shown = this.leaders[0] ?? this.nodes[0];
    return /** @type {string | undefined} */ (
      mark.focus?.key ?? (isAtRisk ? Object.keys(this.view(shown.id).machine)[0] : undefined)
    );
  }
}
