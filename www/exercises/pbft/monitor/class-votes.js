// The votes of `PBFTNode`, and the words for its rules.

import { entryOf } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */

export const RULES = {
  genuine: "A message counts only if the node that it names has signed it.",
  signature: "A signature covers all that a message says, so that it fits no other message.",
  primary: "Only the primary of a view proposes requests in it.",
  proposal: "A node prepares only what the primary of that view has proposed.",
  oneRequest: "A node prepares only one request for a number in a view.",
  prepared: "A node sends a commit only after 2f + 1 different nodes have accepted the request in that view.",
  committed: "A node executes a request only after matching commits from 2f + 1 different nodes in one view.",
  order: "A node executes each number once, in the order of the numbers.",
  join: "A node follows others out of its view only if more than f of them ask for that.",
  oldView: "A node that has left a view sends no more commits in it.",
  begin: "A view begins only after 2f + 1 nodes have asked for it.",
  proof: "A new view takes over a request only with a valid proof that it was prepared.",
  kept: "A request that some node may have executed keeps its number in all later views.",
  propose: "The primary proposes each request.",
  prepare: "A node prepares the primary's first proposal for a number.",
  commit: "A node sends a commit once it has the proposal and 2f + 1 matching prepares, in any order.",
  execute: "A node executes the next request once it has 2f + 1 matching commits, in any order.",
};

/** @param {Json} message */
export const wordFor = ({ type }) => type.replace("pre_", "pre-").replaceAll("_", " ");
/** @param {Json} vote */
export const slotOf = ({ view, number }) => `${view} ${number}`;

/** The nodes that have sent each vote. */
export class Votes {
  /** @type {Map<string, { vote: Json, voters: Set<number> }>} */
  groups = new Map();

  /** @param {Json} vote */
  add(vote) {
    const key = `${vote.type} ${slotOf(vote)} ${vote.digest}`;
    entryOf(this.groups, key, () => ({ vote, voters: new Set() })).voters.add(vote.from);
  }

  /** @param {string} type @param {Json} vote any message with the view, the number and the digest @returns {Set<number>} */
  voters(type, vote) {
    return this.groups.get(`${type} ${slotOf(vote)} ${vote.digest}`)?.voters ?? new Set();
  }

  /** @param {string} type @param {Json} vote */
  count(type, vote) {
    return this.voters(type, vote).size;
  }

  /** One message for each view, number and digest. @param {string} type */
  all(type) {
    return [...this.groups.values()].map(({ vote }) => vote).filter((it) => it.type === type);
  }
}

/** The proposals that hold requests under a digest of the class's own. */
export class Batches {
  /** The client of each request, by digest. @type {Map<string, string>} */
  #clients = new Map();
  /** The text of each proposal that names no single request, with its digest. @type {Map<string, string>} */
  #proposals = new Map();
  /** Whether the class has proposed a batch. It may then execute requests under other numbers than its votes have. */
  areUsed = false;

  /** @param {import("../../judge/rules/steps.js").Step} step */
  take({ notes, message, sent }) {
    for (const { kind, digest, request } of notes)
      if (kind === "request" && digest) this.#clients.set(digest, request.client);
    for (const it of [message, ...sent.map((each) => each.message)]) {
      if (it.type !== "pre_prepare" || !it.call || it.request || this.#clients.has(it.digest)) continue;
      this.#proposals.set(JSON.stringify(it.call), it.digest);
      this.areUsed ||= [...this.#clients.keys()].some((digest) => this.holds(it, digest));
    }
  }

  /** Whether a vote is for a batch that holds a request, or its digest. @param {Json} vote @param {string} digest */
  holds(vote, digest) {
    const value = JSON.parse(digest);
    // The digest can be a part of a longer text. An operation has its client as a field.
    const marks = [String(value?.text ?? value), JSON.stringify(this.#clients.get(digest))].filter(Boolean);
    return [...this.#proposals].some(
      ([text, it]) => it === vote.digest && marks.some((mark) => text.includes(mark)),
    );
  }
}
