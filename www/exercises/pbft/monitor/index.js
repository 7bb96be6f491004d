// The rules of PBFT for an honest node.

import { formatValue } from "../../judge/judge.js";
import { BrokenRule, entryOf, isEqual, isResult, keyOf, perNode } from "../../judge/rules/monitor.js";
import { formatRequest, formatVote } from "./messages.js";
import { faultyOf, isGenuine, signersOf } from "./signatures.js";
import { whoWaitsInPbft } from "./waiting.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {{ view: number, number: number, request: Json }} Vote */

const RULES = {
  proposal: "A node prepares only what the primary of its current view has proposed and signed.",
  oneRequest: "A node prepares only one request for a number in a view.",
  prepare: "A node prepares the primary's first proposal for a number.",
  prepared:
    "A node sends a commit only for the proposal of its current view, after a quorum of matching prepares.",
  commit: "A node sends a commit once a quorum has prepared the primary's proposal.",
  committed:
    "A node executes a request only after a quorum of matching commits, and in the order of the numbers.",
  execute: "A node executes the next request once a quorum has committed it.",
  nextView: "A node that gives up on a view asks for a later one.",
  join: "A node follows others out of its view only if more than f of them ask for that.",
  proofs: "A view change carries a valid proof for each request that the node has prepared.",
  kept: "In a new view, a number keeps the request whose valid proof is from the latest view.",
};

/** @param {string} type @param {Vote} vote */
const voteKey = (type, { view, number, request }) => keyOf([type, view, number, request]);

const NAMES = { timeout: "on_timer", request: "handle_request" };

class PbftNode {
  view = 0;
  changing = false;
  /** @type {Map<number, Json>} by number, the requests that the node may prepare in this view */
  proposals = new Map();
  /** @type {Map<number, Json>} the requests that it has prepared since the last new-view message */
  preparing = new Map();
  /** @type {Map<string, Set<number>>} the signers of each prepare and commit */
  signers = new Map();
  /** @type {Map<string, Set<number>>} those whose votes arrived during the vote's view; a node may drop the others */
  timelySigners = new Map();
  /** @type {Map<number, Vote>} the node's last commit for each number */
  commits = new Map();
  /** @type {Map<number, Json>} the requests with a quorum of commits */
  committed = new Map();
  /** @type {Set<string>} the clients whose requests the node has executed */
  answered = new Set();
  /** @type {Set<string>} the prepares that a primary has asked for before this node began that view */
  early = new Set();
  /** @type {Map<number, number>} the latest view that each node has asked for */
  asked = new Map();
  /** Stored solutions have given code that forgets its proposals if the message that began the view arrives again. */
  hasRepeatedView = false;

  /** @param {import("../../judge/rules/monitor.js").Setup} setup */
  constructor({ nodes, responds }) {
    this.nodes = nodes;
    this.responds = responds;
    this.quorum = 2 * faultyOf(nodes) + 1;
  }

  /** @param {Step} step */
  take(step) {
    const isForged = step.message.signature !== undefined && !isGenuine(step.message);
    if (!isForged) this.receive(step.message, step);
    for (const { message, command } of step.sent) {
      const clue = { command, within: isForged ? "is_genuine" : undefined };
      if (message.type === "prepare") this.checkPrepare(message, clue);
      if (message.type === "commit") this.checkCommit(message, clue);
      if (message.type === "view_change") this.checkViewChange(message, step, clue);
      this.receive(message, step);
    }
    for (const reply of step.replies.filter(isResult)) this.checkReply(step, reply, isForged);
    if (this.responds && !this.changing) this.checkProgress(step.node);
  }

  /** Notes a genuine message from any node, this one too. @param {Json} message @param {Step} step */
  receive(message, step) {
    const { type, view, number, request, from } = message;
    const isTimely = view === this.view && !this.changing;
    if (type === "new_view") this.beginView(message, step);
    if (type === "view_change") this.asked.set(from, Math.max(view, this.asked.get(from) ?? 0));
    if (type === "pre_prepare" && from === view % this.nodes) {
      if (isTimely) entryOf(this.proposals, number, () => request);
      else this.early.add(voteKey("prepare", message));
    }
    if (type !== "prepare" && type !== "commit") return;
    const key = voteKey(type, message);
    const signers = entryOf(this.signers, key, () => new Set()).add(from);
    if (isTimely) entryOf(this.timelySigners, key, () => new Set()).add(from);
    if (type === "commit" && signers.size >= this.quorum) entryOf(this.committed, number, () => request);
  }

  /** @param {Json} message @param {Step} step */
  beginView({ view, from, changes }, step) {
    /** @type {Json[]} */
    const all = changes;
    const askers = new Set(all.filter((it) => it.view === view && isGenuine(it)).map((it) => it.from));
    if (view < this.view || from !== view % this.nodes || askers.size < this.quorum) return;
    if (view === this.view && !this.changing) {
      this.hasRepeatedView = true;
      return;
    }
    Object.assign(this, { view, changing: false, hasRepeatedView: false });
    this.preparing.clear();
    this.proposals.clear();
    /** @type {Vote[]} */
    const proven = all.flatMap((it) => it.prepared).filter((it) => signersOf(it) >= this.quorum);
    proven.sort((a, b) => b.view - a.view);
    for (let number = Math.max(0, ...proven.map((it) => it.number)); number > 0; number--)
      this.proposals.set(number, proven.find((it) => it.number === number)?.request ?? null);
    this.checkKept(step, proven);
  }

  /** @param {Step} step @param {Vote[]} proven */
  checkKept({ sent }, proven) {
    const ofType = (/** @type {string} */ type) =>
      sent.map(({ message }) => message).filter((it) => it.type === type && it.view === this.view);
    const [prepares, proposed] = [ofType("prepare"), ofType("pre_prepare")];
    const fail = (/** @type {number} */ number, /** @type {string} */ action) => {
      const proof = proven.find((it) => it.number === number);
      const reason = proof
        ? `The latest valid proof is for ${formatVote(proof)}`
        : "No valid proof has that number";
      return new BrokenRule(RULES.kept, `${action}. ${reason}`, { within: "what_stays" });
    };
    for (const vote of prepares) {
      const isRight = this.proposals.has(vote.number)
        ? isEqual(vote.request, this.proposals.get(vote.number))
        : proposed.some((it) => it.number === vote.number) || this.early.has(voteKey("prepare", vote));
      if (!isRight) throw fail(vote.number, `prepared ${formatVote(vote)}`);
    }
    for (const { number } of proven)
      if (!prepares.some((it) => it.number === number))
        throw fail(number, `did not prepare number ${number} again in view ${this.view}`);
  }

  /** @param {Vote} vote @param {import("../../judge/rules/monitor.js").Clue} clue */
  checkPrepare(vote, { command, within = "handle_pre_prepare" }) {
    const { view, number, request } = vote;
    const isCurrent = view === this.view && !this.changing;
    if (isCurrent && this.early.has(voteKey("prepare", vote))) entryOf(this.proposals, number, () => request);
    if (isCurrent && this.preparing.has(number) && !isEqual(this.preparing.get(number), request)) {
      const action = `prepared ${formatRequest(this.preparing.get(number))} and then ${formatVote(vote)}`;
      throw new BrokenRule(RULES.oneRequest, action, { command, within });
    }
    if (!this.isProposed(vote))
      throw new BrokenRule(RULES.proposal, `prepared ${formatVote(vote)}. ${this.describeProposal(vote)}`, {
        command,
        within,
      });
    this.preparing.set(number, request);
  }

  /** @param {Vote} vote */
  isProposed({ view, number, request }) {
    const { proposals } = this;
    return (
      view === this.view && !this.changing && proposals.has(number) && isEqual(proposals.get(number), request)
    );
  }

  /** Says why a vote is not for the current proposal. @param {Vote} vote */
  describeProposal({ view, number }) {
    if (this.changing) return `It was waiting for view ${this.view} to begin`;
    if (view !== this.view) return `It was in view ${this.view}`;
    const proposal = this.proposals.has(number) ? formatRequest(this.proposals.get(number)) : "no request";
    return `The primary, node ${view % this.nodes}, had signed ${proposal} for that number in this view`;
  }

  /** @param {Vote} vote @param {import("../../judge/rules/monitor.js").Clue} clue */
  checkCommit(vote, { command, within = "handle_prepare" }) {
    const count = this.signers.get(voteKey("prepare", vote))?.size ?? 0;
    // A quorum of prepares for a view that has yet to begin here shows that the view has begun elsewhere.
    const isAhead = this.changing && vote.view === this.view;
    const reason =
      count < this.quorum
        ? `It had ${count} of the ${this.quorum} genuine prepares that it needs`
        : !isAhead && !this.isProposed(vote) && this.describeProposal(vote);
    if (reason)
      throw new BrokenRule(RULES.prepared, `sent a commit for ${formatVote(vote)}. ${reason}`, {
        command,
        within,
      });
    this.commits.set(vote.number, vote);
  }

  /** @param {Json} message @param {Step} step @param {import("../../judge/rules/monitor.js").Clue} clue */
  checkViewChange({ view, prepared }, step, { within = "handle_view_change" }) {
    const others = [...this.asked].filter(([from, it]) => from !== step.node && it > this.view).length;
    const faulty = faultyOf(this.nodes);
    if (step.message.type === "view_change" && view > this.view && others <= faulty) {
      const action = `left view ${this.view}. Only ${others} of the ${faulty + 1} nodes that it needs had asked for that`;
      throw new BrokenRule(RULES.join, action, { within });
    }
    if (view < this.view || (view === this.view && !this.changing))
      throw new BrokenRule(RULES.nextView, `asked for view ${view} while in view ${this.view}`, {
        within: "on_timer",
      });
    Object.assign(this, { view, changing: true });
    for (const vote of this.commits.values()) {
      const proves = (/** @type {Vote} */ it) =>
        it.number === vote.number && it.view >= vote.view && signersOf(it) >= this.quorum;
      if (prepared.some(proves)) continue;
      const action = `asked for view ${view} without a quorum's signatures for ${formatVote(vote)}`;
      throw new BrokenRule(RULES.proofs, action, { within: "handle_prepare" });
    }
  }

  /** Executes the committed requests in order. Returns each client's number, request and answer. */
  execution() {
    /** @type {Map<string, { number: number, request: Json, text: string }>} */
    const answers = new Map();
    for (let number = 1, text = ""; this.committed.has(number); number++) {
      const request = this.committed.get(number);
      if (!request || answers.has(request.client)) continue;
      text += request.op.write;
      answers.set(request.client, { number, request, text });
    }
    return answers;
  }

  /** @param {Step} step @param {import("../../judge/rules/steps.js").Reply} reply @param {boolean} isForged */
  checkReply({ op, message }, { client, result, command }, isForged) {
    const answers = this.execution();
    const text = [...answers.values()].at(-1)?.text ?? "";
    this.answered.add(client);
    if (op === "read" ? text.startsWith(result) : answers.get(client)?.text === result) return;
    const count = this.signers.get(voteKey("commit", message))?.size ?? 0;
    const reason =
      message.type === "commit" && count < this.quorum
        ? `It had ${count} of the ${this.quorum} genuine commits that it needs for ${formatVote(message)}`
        : `The committed requests give ${formatValue(text)}`;
    const within = isForged ? "is_genuine" : "handle_commit";
    throw new BrokenRule(RULES.committed, `answered with ${formatValue(result)}. ${reason}`, {
      command,
      within,
    });
  }

  /** Demands the next phase of each proposal, once all that it needs has arrived during this view. @param {number} node */
  checkProgress(node) {
    if (this.hasRepeatedView) return;
    const hasQuorum = (/** @type {string} */ type, /** @type {Vote} */ vote) =>
      (this.timelySigners.get(voteKey(type, vote))?.size ?? 0) >= this.quorum;
    const answers = this.execution();
    for (let number = 1, isNext = true; number <= Math.max(0, ...this.proposals.keys()); number++) {
      const vote = { view: this.view, number, request: this.proposals.get(number) };
      const fail = (/** @type {string} */ rule, /** @type {string} */ verb, /** @type {string} */ within) =>
        new BrokenRule(rule, `did not ${verb} ${formatVote(vote)}`, { within });
      if (this.proposals.has(number) && !this.preparing.has(number))
        throw fail(RULES.prepare, "prepare", "handle_pre_prepare");
      const hasCommit = this.signers.get(voteKey("commit", vote))?.has(node) ?? false;
      if (this.preparing.has(number) && hasQuorum("prepare", vote) && !hasCommit)
        throw fail(RULES.commit, "send a commit for", "handle_prepare");
      isNext &&= hasCommit && hasQuorum("commit", vote);
      const client = vote.request?.client;
      if (isNext && answers.has(client) && !this.answered.has(client))
        throw fail(RULES.execute, "execute", "handle_commit");
    }
  }
}

/** @type {import("../../judge/rules/monitor.js").Monitor} */
export function watchPbft(setup) {
  const take = perNode(() => new PbftNode(setup));
  /** @type {Step[]} */
  const steps = [];
  return {
    take(step) {
      steps.push(step);
      take(step);
    },
    waiting: (operation) => whoWaitsInPbft(steps, setup.nodes, NAMES, operation),
  };
}
