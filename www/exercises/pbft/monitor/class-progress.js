// Demands the next phase from a `PBFTNode` once all that it needs has arrived from honest nodes. This holds only in
// view 0: designs differ in what they do with messages that arrive before their view.

import { BrokenRule } from "../../judge/rules/monitor.js";
import { RULES, slotOf } from "./class-votes.js";
import { formatRequest, formatVote } from "./messages.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */

const HOW_TO_SEND = "Messages leave a node only through the supplied _broadcast, or through call_peer";
const HOW_TO_EXECUTE = "Call self._execute(sequence, digest), or add (view, sequence) to self.committed";

export class Progress {
  /** @param {number} quorum @param {Set<number>} liars */
  constructor(quorum, liars) {
    this.quorum = quorum;
    this.liars = liars;
  }

  /** @param {import("./class.js").HonestNode} node @param {import("../../judge/rules/steps.js").Step} step */
  check(node, step) {
    if (node.view > 0 || this.liars.has(0)) return;
    const { votes, executed } = node;
    const proposals = votes
      .all("pre_prepare")
      .filter((it) => it.view === 0 && votes.voters(it.type, it).has(0));
    const request = step.notes.find(({ kind }) => kind === "request")?.request;
    if (request && step.node === 0 && proposals.length === 0)
      throw new BrokenRule(RULES.propose, `did not propose ${formatRequest(request)}. ${HOW_TO_SEND}`, {
        within: "request",
      });
    const hasQuorum = (/** @type {string} */ type, /** @type {Json} */ vote) =>
      [...votes.voters(type, vote)].filter((it) => !this.liars.has(it)).length >= this.quorum;
    // A design may handle the numbers one after the other, so only the first open number counts.
    let next = 1;
    while (executed.has(next)) next++;
    const vote = proposals.find(({ number }) => number === next);
    if (!vote) return;
    if (!node.accepted.has(slotOf(vote)))
      throw new BrokenRule(RULES.prepare, `did not prepare ${formatVote(vote)}`, {
        within: "handle_pre_prepare",
      });
    if (!hasQuorum("prepare", vote)) return;
    if (!votes.voters("commit", vote).has(step.node))
      throw new BrokenRule(RULES.commit, `did not send a commit for ${formatVote(vote)}`, {
        within: "handle_prepare",
      });
    if (hasQuorum("commit", vote)) {
      const action = `did not execute ${formatVote(vote)}${executed.size === 0 ? `. ${HOW_TO_EXECUTE}` : ""}`;
      throw new BrokenRule(RULES.execute, action, { within: "handle_commit" });
    }
  }
}
