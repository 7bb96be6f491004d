// Says who waits for what when PBFT leaves a request without an answer, in both styles of the exercise.

import { capital, nodesListed } from "../../../lib/format.js";
import { FALSE_PROPOSALS, PHASES, formatRequest, formatVote, kindOf } from "./messages.js";
import { faultyOf } from "./signatures.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/rules/monitor.js").Waiting} Waiting */
/** The functions of a style that get a timeout, and a client's request. @typedef {{ timeout: string, request: string }} Names */

/** @param {Json[]} messages */
const authorsOf = (messages) => [...new Set(messages.map(({ from }) => from))].sort((a, b) => a - b);
/** @param {Json[]} messages */
const lastViewOf = (messages) => messages.reduce((last, { view }) => Math.max(last, view), 0);
/** @param {Json} message */
const hasFalseProposals = ({ how }) => Object.values(FALSE_PROPOSALS).includes(how);

/**
 * @param {Step[]} steps those of the honest nodes
 * @param {number} nodes
 * @param {Names} names
 * @param {import("../../judge/judge.js").Asked} [operation]
 * @returns {Waiting | null}
 */
export function whoWaitsInPbft(steps, nodes, names, operation) {
  // A node that is down starts again when the run ends.
  const inputs = steps.filter(({ kind }) => kind !== "start");
  const recent = inputs.filter(({ at_ms }) => at_ms > Number(operation?.call_ms));
  if (!operation || operation.op === "read" || recent.length === 0) return null;
  const stall = new Stall(inputs, nodes, names, operation);
  return stall.inViewChange() ?? stall.inView();
}

class Stall {
  /** @param {Step[]} steps @param {number} nodes @param {Names} names @param {import("../../judge/judge.js").Asked} operation */
  constructor(steps, nodes, names, { client, op, call_ms }) {
    this.steps = steps;
    this.nodes = nodes;
    this.names = names;
    this.op = op;
    this.quorum = 2 * faultyOf(nodes) + 1;
    /** All messages, each with the step that has sent it. @type {Json[]} */
    this.sent = steps.flatMap((step) =>
      step.sent.map(({ message }) => ({ ...message, kind: kindOf(message), step })),
    );
    this.votes = this.sent.filter(({ kind }) => PHASES.includes(kind));
    /** The latest view that has begun. */
    this.view = lastViewOf(this.votes);
    const first = steps.find((it) => it.at_ms >= call_ms && it.client.startsWith(`c${client}#`));
    this.client = first?.client;
    // A node that is down has no step near the end.
    const since_ms = (call_ms + steps[steps.length - 1].at_ms) / 2;
    this.live = [...new Set(steps.filter(({ at_ms }) => at_ms >= since_ms).map(({ node }) => node))].sort();
  }

  /** @param {number} node @param {(step: Step) => boolean} [fits] */
  lastStep(node, fits = () => true) {
    return this.steps.findLast((step) => step.node === node && fits(step));
  }

  /** The messages of a kind that a node has received or sent. @param {number} node @param {string} kind @returns {Json[]} */
  knownTo(node, kind) {
    return this.steps
      .filter((step) => step.node === node)
      .flatMap((step) => [step.message, ...step.sent.map(({ message }) => message)])
      .filter((message) => kindOf(message) === kind && message.lie !== "forged");
  }

  /** Explains why no later view begins. Returns null if the trouble is in a view that has begun. @returns {Waiting | null} */
  inViewChange() {
    const { view, live, nodes } = this;
    const asks = this.sent.filter((it) => it.kind === "view_change" && it.view > view);
    const asked = asks.findLast((it) => live.includes(it.view % nodes) && it.view < lastViewOf(asks));
    if (!asked && live.includes(view % nodes)) return null;
    const isTimer = (/** @type {Step} */ { kind }) => kind === "timer";
    const silent = live.find((node) => !authorsOf(asks).includes(node) && this.lastStep(node, isTimer));
    if (silent !== undefined) {
      const text = `The request has timed out at node ${silent}, which has not asked for a view after view ${view}.`;
      return { text, clue: { step: this.lastStep(silent, isTimer), within: this.names.timeout } };
    }
    const wanted = asked?.view ?? lastViewOf(asks);
    if (wanted <= view) return null;
    const primary = wanted % nodes;
    const askers = authorsOf(asks.filter((it) => it.view === wanted));
    const start = this.sent.find((it) => it.kind === "new_view" && it.view === wanted);
    const text =
      `${capital(nodesListed(askers))} asked for view ${wanted}, and ${askers.length > 1 ? "wait" : "waits"} ` +
      `for its primary, node ${primary}. ` +
      (start ? "It has announced the view, but no node has voted in it." : "It has not announced the view.");
    const misled = this.votes.find(({ step }) => hasFalseProposals(step.message))?.step;
    if (misled) {
      const cause = `Earlier, node ${misled.node} accepted ${misled.message.how}. A proof that holds such a proposal is invalid.`;
      return { text: `${text} ${cause}`, clue: { step: misled, within: "handle_new_view" } };
    }
    const isAsk = (/** @type {Step} */ { message }) => kindOf(message) === "view_change";
    const step = start?.step ?? this.lastStep(primary, isAsk) ?? asks[asks.length - 1].step;
    return { text, clue: { step, within: start ? "handle_new_view" : "handle_view_change" } };
  }

  /** Finds the first number that a node cannot execute. @returns {Waiting} */
  inView() {
    const { view, live, quorum } = this;
    const primary = view % this.nodes;
    const votes = this.votes.filter((it) => it.view === view);
    const wanted = votes.find(({ request }) => request?.client === this.client);
    if (!wanted) {
      const text = `The nodes wait for node ${primary}, the primary of view ${view}, to propose ${formatRequest({ op: this.op })}.`;
      return { text, clue: { step: this.lastStep(primary), within: this.names.request } };
    }
    const hasAnswered = (/** @type {Step} */ { replies }) => replies.some((it) => it.client === this.client);
    const node = live.find((it) => !this.lastStep(it, hasAnswered)) ?? live[0];
    const commits = this.knownTo(node, "commit");
    const isCommitted = (/** @type {number} */ number) => {
      const all = commits.filter((it) => it.number === number);
      return all.some((one) => authorsOf(all.filter((it) => it.view === one.view)).length >= quorum);
    };
    let number = 1;
    while (number <= wanted.number && isCommitted(number)) number++;
    if (number > wanted.number) {
      const text = `Node ${node} has a quorum of commits for each number up to ${wanted.number}, but has not executed ${formatRequest(wanted.request)}.`;
      const step = this.lastStep(node, ({ message }) => message.type === "commit");
      return { text, clue: { step, within: "handle_commit" } };
    }
    const vote = votes.find((it) => it.number === number);
    if (vote) return this.forVotes(node, vote);
    const text =
      `Node ${node} cannot execute ${formatRequest(wanted.request)} as number ${wanted.number}, because it waits for ` +
      `number ${number}. No node has proposed or prepared that number in view ${view}, so it stays a gap.`;
    return { text, clue: { step: votes[0].step, within: view > 0 ? "handle_new_view" : this.names.request } };
  }

  /** Names the votes that a node lacks, and points to a node that has not sent its own. @param {number} node @param {Json} vote @returns {Waiting} */
  forVotes(node, vote) {
    const isSame = (/** @type {Json} */ it) => it.view === vote.view && it.number === vote.number;
    const votersOf = (/** @type {string[]} */ ...kinds) =>
      authorsOf(kinds.flatMap((kind) => this.knownTo(node, kind)).filter(isSame));
    const accepted = votersOf("pre_prepare", "prepare");
    const [phase, voters] =
      accepted.length < this.quorum ? ["prepare", accepted] : ["commit", votersOf("commit")];
    const missing = this.live.filter((it) => !voters.includes(it));
    const text =
      `Node ${node} waits for ${this.quorum} ${phase}s for ${formatVote(vote)}. It has them from ${nodesListed(voters)}` +
      (missing.length > 0 ? `, but not from ${nodesListed(missing)}.` : ".");
    // The step in which that node should have voted got a prepare, the proposal, or else the new view.
    const arrival = (/** @type {string} */ kind, fits = isSame) =>
      this.lastStep(missing[0] ?? node, ({ message }) => kindOf(message) === kind && fits(message));
    const step =
      phase === "commit"
        ? arrival("prepare")
        : (arrival("pre_prepare") ?? arrival("new_view", ({ view }) => view === vote.view));
    return { text, clue: { step: step ?? vote.step } };
  }
}
