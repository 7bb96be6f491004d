// The rules of PBFT for `PBFTNode`. The class has its own signatures and its own view change, so the rules read neither.
// A liar marks what it forges, and the rules compare what all nodes have sent.

import { BrokenRule, entryOf } from "./monitor.js";
import { PHASES, RULES, Votes, formatRequest, formatVote, slotOf, wordFor } from "./pbft-class-votes.js";
import { Progress } from "./pbft-class-progress.js";
import { faultyOf } from "./pbft-signatures.js";

/** @typedef {import("./steps.js").Step} Step */
/** @typedef {import("./steps.js").Json} Json */
/** @typedef {import("./monitor.js").Clue} Clue */
/** A message of an honest node, and where it was sent. @typedef {{ message: Json, step: Step, note: number, command: number }} Sending */

/** The methods that take part in a view change. The first of them that has run gets the blame. */
const VIEW_CHANGE = ["_what_stays", "handle_new_view", "handle_view_change", "_initiate_view_change"];

/** @param {Step} step */
const handlerOf = ({ message }) => `handle_${message.type}`;

export class HonestNode {
  /** The latest view in which the node has sent a message. */
  view = 0;
  /** The genuine votes that it has received or sent. */
  votes = new Votes();
  /** @type {Json[]} the forged messages that it has received */
  forged = [];
  /** @type {Map<string, Json>} its prepare or proposal for each view and number */
  accepted = new Map();
  /** @type {Map<number, number>} the latest view that each node has asked for */
  asked = new Map();
  /** @type {Set<number>} the numbers that it has executed */
  executed = new Set();
  /** @type {Json[]} the commits that a message of a view change may have brought it */
  carried = [];
}

class PbftWatcher {
  /** @type {Map<number, HonestNode>} */
  honest = new Map();
  /** @type {Set<number>} */
  liars = new Set();
  /** The votes of all honest nodes. */
  votes = new Votes();
  /** @type {Sending[]} */
  sendings = [];
  /** @type {Map<string, Json>} the requests that a liar has made up, by digest */
  invented = new Map();

  /** @param {import("./monitor.js").Setup} setup */
  constructor({ nodes, responds }) {
    this.nodes = nodes;
    this.faulty = faultyOf(nodes);
    this.quorum = 2 * this.faulty + 1;
    this.progress = responds ? new Progress(this.quorum, this.liars) : null;
  }

  /** @param {Step} step */
  take(step) {
    const notesOf = (/** @type {string} */ kind) => step.notes.filter((it) => it.kind === kind);
    if (notesOf("lie").length > 0) this.liars.add(step.node);
    for (const { digest, request } of notesOf("invent")) this.invented.set(digest, request);
    if (this.liars.has(step.node)) return;
    const node = entryOf(this.honest, step.node, () => new HonestNode());
    const view = node.view;
    if (step.message.call) this.receive(node, step.message);
    const notes = notesOf("send");
    for (const [at, { message, command }] of step.sent.filter((it) => it.message.call).entries())
      if (message.from === step.node)
        this.checkSending(node, { message, step, command, note: notes[at].note });
    for (const note of step.notes)
      if (note.kind === "execute" || note.kind === "commit") this.checkExecution(node, step, note);
    const [timeout] = notesOf("timeout");
    if (timeout && node.view <= view)
      throw new BrokenRule(RULES.nextView, `did not ask for a view after view ${view}`, {
        note: timeout.note,
        at: ["_initiate_view_change"],
        within: "_initiate_view_change",
      });
    this.progress?.check(node, step);
  }

  /** @param {HonestNode} node @param {Json} message */
  receive(node, message) {
    const { type, from, view } = message;
    if (message.lie === "forged") node.forged.push(message);
    else if (PHASES.includes(type)) node.votes.add(message);
    else {
      if (type === "view_change") node.asked.set(from, Math.max(view, node.asked.get(from) ?? 0));
      node.carried = this.possiblyCommitted();
    }
  }

  /** The commits that have a quorum if the liars join in. */
  possiblyCommitted() {
    return this.votes
      .all("commit")
      .filter((it) => this.votes.count("commit", it) + this.liars.size >= this.quorum);
  }

  /** @param {HonestNode} node @param {Sending} sending */
  checkSending(node, sending) {
    const { message } = sending;
    this.sendings.push(sending);
    if (message.type === "view_change") this.checkAsking(node, sending);
    if (PHASES.includes(message.type)) {
      if (message.type === "commit") this.checkCommit(node, sending);
      else this.checkAcceptance(node, sending);
      node.votes.add(message);
      this.votes.add(message);
    }
    node.view = Math.max(node.view, Number(message.view) || 0);
  }

  /**
   * If a forged message has caused a step, that is the mistake, whichever rule the step breaks.
   * @param {Step} step @param {string} rule @param {string} action @param {Clue} clue
   */
  broken(step, rule, action, clue) {
    const { message } = step;
    if (message.lie !== "forged") return new BrokenRule(rule, action, clue);
    const forgery = `a ${wordFor(message)} that node ${step.from} had forged in the name of node ${message.from}`;
    const original = this.sendings.find(
      (it) =>
        it.message.from === message.from &&
        JSON.stringify(it.message.signature) === JSON.stringify(message.signature),
    );
    if (!original || !step.notes.some(({ kind }) => kind === "verified"))
      return new BrokenRule(RULES.genuine, `counted ${forgery}, and ${action}`, {
        ...clue,
        at: [handlerOf(step)],
      });
    const change =
      ["type", "view", "number", "digest"].find((it) => original.message[it] !== message[it]) ?? "content";
    const reason = `The signature is copied from a ${wordFor(original.message)}. It stays valid with another ${change}`;
    return new BrokenRule(RULES.signature, `counted ${forgery}, and ${action}. ${reason}`, {
      place: original.step.place,
      note: original.note,
      at: ["self._sign"],
    });
  }

  /** @param {HonestNode} node @param {Sending} sending */
  checkAsking(node, { message, step, command, note }) {
    const others = [...node.asked].filter(([from, view]) => from !== step.node && view > node.view).length;
    if (step.message.type === "view_change" && message.view > node.view && others <= this.faulty) {
      const action = `left view ${node.view}. Only ${others} of the ${this.faulty + 1} nodes that it needs had asked for that`;
      throw this.broken(step, RULES.join, action, { command, note, at: [handlerOf(step)] });
    }
    node.asked.set(step.node, Math.max(message.view, node.asked.get(step.node) ?? 0));
  }

  /** Checks a proposal or a prepare. @param {HonestNode} node @param {Sending} sending */
  checkAcceptance(node, sending) {
    const { message, step, command, note } = sending;
    const primary = message.view % this.nodes;
    const request = message.request ?? this.invented.get(message.digest);
    const isProposal = message.type === "pre_prepare";
    const action = `${isProposal ? "proposed" : "prepared"} ${formatVote({ ...message, request })}`;
    const fail = (/** @type {string} */ rule, /** @type {string} */ reason, at = [handlerOf(step)]) =>
      this.broken(step, rule, `${action}. ${reason}`, { command, note, at });
    if (isProposal && primary !== step.node)
      throw fail(RULES.primary, `The primary of that view is node ${primary}`, [
        "self.is_primary",
        "request",
      ]);
    // In a later view, a node can also take a proposal from the messages of the view change.
    const needsProposal = message.view === 0 || step.message.type === "pre_prepare";
    if (!isProposal && needsProposal && !node.votes.voters("pre_prepare", message).has(primary))
      if (message.view === 0 || (slotOf(step.message) === slotOf(message) && step.from !== primary))
        throw fail(RULES.proposal, `The primary of that view, node ${primary}, had not proposed it`);
    const first = entryOf(node.accepted, slotOf(message), () => message);
    if (first.digest !== message.digest)
      throw fail(RULES.oneRequest, `It had accepted ${formatRequest(first.request)} for that number`);
    const askers = this.askersOf(message.view, primary === step.node ? node : null);
    if (askers < this.quorum)
      throw fail(
        RULES.begin,
        `Only ${askers} of the ${this.quorum} nodes that it needs had asked for that view`,
      );
    const isKnown = this.votes.all("prepare").some((it) => it.digest === message.digest);
    if (this.invented.has(message.digest) && !this.liars.has(primary) && !isKnown)
      throw fail(RULES.proof, "A liar had claimed it with a false proof", VIEW_CHANGE);
  }

  /** How many nodes can have asked for a view. A primary must have heard from them. @param {number} view @param {HonestNode | null} primary */
  askersOf(view, primary) {
    if (view === 0) return this.nodes;
    if (primary)
      return (
        1 + [...primary.asked].filter(([from, it]) => it >= view && this.honest.get(from) !== primary).length
      );
    const asks = this.sendings.filter(
      ({ message }) => !PHASES.includes(message.type) && message.view >= view,
    );
    return new Set([...asks.map(({ step }) => step.node), ...this.liars]).size;
  }

  /** @param {HonestNode} node @param {Sending} sending */
  checkCommit(node, sending) {
    const { message, step, command, note } = sending;
    const action = `sent a commit for ${formatVote(message)}`;
    const clue = { command, note, at: ["handle_prepare"] };
    if (node.votes.voters("commit", message).has(step.node)) return;
    if (message.view < node.view)
      throw this.broken(step, RULES.oldView, `${action}, after it had moved to view ${node.view}`, clue);
    const primary = message.view % this.nodes;
    const supporters = new Set([step.node, ...node.votes.voters("prepare", message)]);
    if (node.accepted.get(slotOf(message))?.digest !== message.digest) supporters.delete(step.node);
    if (node.votes.voters("pre_prepare", message).has(primary)) supporters.add(primary);
    // A quorum that is one short does harm only under a lying primary. The runs with such a primary show that.
    const isCausedByLie = step.message.lie === "forged" || step.message.digest !== message.digest;
    const needed = this.quorum - (this.liars.has(primary) || (step.message.lie && isCausedByLie) ? 0 : 1);
    if (supporters.size < needed)
      throw this.tooFew(node, step, { ...message, type: "prepare" }, action, supporters.size, clue);
    this.checkKept(message, step);
  }

  /** @param {Json} commit @param {Step} step */
  checkKept(commit, step) {
    const { view, number, digest } = commit;
    const kept = this.possiblyCommitted().find(
      (it) => it.number === number && it.view < view && it.digest !== digest,
    );
    if (!kept) return;
    const first = this.sendings.find(
      ({ message }) => slotOf(message) === slotOf(commit) && message.digest === digest,
    );
    const action =
      `accepted ${formatVote(commit)}, and node ${step.node} sent a commit for it. ` +
      `But some node may have executed ${formatVote(kept)}` +
      (this.liars.has(view % this.nodes) ? `. The primary of view ${view} lies` : "");
    const { note, command } = first ?? {};
    const at =
      first?.step.message.type === "pre_prepare" ? ["handle_new_view", "handle_pre_prepare"] : VIEW_CHANGE;
    throw new BrokenRule(RULES.kept, action, { step: first?.step, note, command, at });
  }

  /**
   * Says why a node has counted more votes than it had.
   * @param {HonestNode} node @param {Step} step @param {Json} vote @param {string} action @param {number} count @param {Clue} clue
   */
  tooFew(node, step, vote, action, count, clue) {
    const { type } = vote;
    const { message } = step;
    const had = `It had ${type}s from ${count} of the ${this.quorum} nodes that it needs`;
    const others = node.votes
      .all(type)
      .filter((it) => slotOf(it) === slotOf(vote) && it.digest !== vote.digest);
    const otherVoters = new Set(others.flatMap((it) => [...node.votes.voters(type, it)]));
    const all = new Set([...otherVoters, ...node.votes.voters(type, vote)]).size;
    if (others.length > 0 && all >= this.quorum && message.type === type) {
      const [voter] = node.votes.voters(type, others[0]);
      const reason = `${had}. Node ${voter} had voted for ${formatRequest(others[0].request)}`;
      return this.broken(step, RULES.digest, `${action}. ${reason}`, { ...clue, at: [`self.${type}_log`] });
    }
    const notes = [
      ...(type === "prepare" && count > 1
        ? ["The primary counts once, though it sends a pre-prepare and a prepare"]
        : []),
      ...(message.lie !== "forged" && node.forged.some((it) => it.type === type)
        ? [`It had also received forged ${type}s`]
        : []),
    ];
    const rule = type === "prepare" ? RULES.prepared : RULES.committed;
    return this.broken(step, rule, [action, had, ...notes].join(". "), { ...clue, within: `handle_${type}` });
  }

  /** A note "commit" is about an item of `committed`, which the driver executes in order. @param {HonestNode} node @param {Step} step @param {Json} note */
  checkExecution(node, step, { kind, number, digest, request, note }) {
    const action = `${kind === "commit" ? "committed" : "executed"} ${formatRequest(request)} as number ${number}`;
    const isSame = (/** @type {Json} */ it) => it.number === number && it.digest === digest;
    const counts = node.votes
      .all("commit")
      .filter(isSame)
      .map((it) => node.votes.count("commit", it));
    const count = Math.max(0, ...counts);
    if (count < this.quorum && !node.carried.some(isSame)) {
      const vote = { type: "commit", view: step.message.view ?? node.view, number, digest };
      throw this.tooFew(node, step, vote, action, count, { note, at: ["handle_commit"] });
    }
    const last = node.executed.size;
    if (kind === "execute" && number !== last + 1) {
      const reason = number <= last ? "for the second time" : `before number ${last + 1}`;
      throw new BrokenRule(RULES.order, `${action} ${reason}`, { note, at: ["self._execute"] });
    }
    node.executed.add(number);
  }
}

/** @type {import("./monitor.js").Monitor} */
export function watchPbftClass(setup) {
  const watcher = new PbftWatcher(setup);
  return (step) => watcher.take(step);
}
