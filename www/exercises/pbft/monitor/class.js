// The rules of PBFT for `PBFTNode`. The class has its own signatures and its own view change, so the rules read neither.
// A liar marks what it forges, and the rules compare what all nodes have sent.
// These designs pass. A timeout need not end the view: a node may wait for a quorum first, or let its timeouts grow. The primary need
// not send a prepare. A new view may list its proposals, or have no message at all. A class need not call `_execute` for an empty
// request. It may skip a request that it has executed under another number, or execute an empty one in its place, and it may count
// its calls in place of the sequence numbers. A proposal may hold a batch of requests or digests; the answers must then fit one order.
// In the deep checks, a class may refuse a liar's view change or new view with an error, which ends only that call. If the message
// may be malformed, later errors are allowed too.

import { listed } from "../../../lib/format.js";
import { BrokenRule, entryOf } from "../../judge/rules/monitor.js";
import { Batches, RULES, Votes, slotOf, wordFor } from "./class-votes.js";
import { Progress } from "./class-progress.js";
import { PHASES, formatRequest, formatVote, kindOf } from "./messages.js";
import { faultyOf } from "./signatures.js";
import { whoWaitsInPbft } from "./waiting.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/rules/monitor.js").Clue} Clue */
/** A message of an honest node, and where it was sent. @typedef {{ message: Json, step: Step, note: number, command: number }} Sending */

/** The methods that take part in a view change. The first of them that has run gets the blame. */
const VIEW_CHANGE = ["_what_stays", "handle_new_view", "handle_view_change", "_initiate_view_change"];

const NAMES = { timeout: "_initiate_view_change", request: "request" };
/** A failure lists the lies about a view only if there are so few. */
const LIES_LISTED = 3;

/** @param {Step} step */
const handlerOf = ({ message }) => `handle_${message.type}`;

/** @param {Json} a @param {Json} b */
const isSignedAlike = (a, b) => JSON.stringify(a.signature) === JSON.stringify(b.signature);

export class HonestNode {
  /** The latest view that the node has asked for, or voted in. */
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
  /** How often it has called `_execute`. */
  calls = 0;
  /** @type {Set<string>} the clients of those requests */
  clients = new Set();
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
  batches = new Batches();
  /** @type {Sending[]} */
  sendings = [];
  /** @type {Map<string, Json>} the requests that a liar has made up, by digest */
  invented = new Map();
  /** @type {Map<number, Set<string>>} what the liars have sent about the change to each view, in words */
  lies = new Map();
  /** @type {Step[]} those of the honest nodes */
  steps = [];

  /** @param {import("../../judge/rules/monitor.js").Setup} setup */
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
    this.steps.push(step);
    this.batches.take(step);
    const node = entryOf(this.honest, step.node, () => new HonestNode());
    if (step.message.call) this.receive(node, step.message);
    const notes = notesOf("send");
    for (const [at, { message, command }] of step.sent.filter((it) => it.message.call).entries())
      if (message.from === step.node)
        this.checkSending(node, { message, step, command, note: notes[at].note });
    for (const note of step.notes)
      if (note.kind === "execute" || note.kind === "commit") this.checkExecution(node, step, note);
    if (!this.batches.areUsed) this.progress?.check(node, step);
  }

  /** @param {HonestNode} node @param {Json} message */
  receive(node, message) {
    const { type, from, view } = message;
    const kind = kindOf(message);
    if (message.how) entryOf(this.lies, view, () => new Set()).add(message.how);
    if (message.lie === "forged" && !this.isCopy(message)) node.forged.push(message);
    else if (PHASES.includes(type)) node.votes.add(message);
    else {
      if (kind !== "new_view" && Number.isInteger(view))
        node.asked.set(from, Math.max(view, node.asked.get(from) ?? 0));
      node.carried = this.possiblyCommitted();
      // A message of the class's own can pass on the prepares of other nodes.
      if (kind === "other")
        for (const vote of this.votes.all("prepare").filter((it) => slotOf(it) === slotOf(message)))
          for (const voter of [...this.votes.voters("prepare", vote), ...this.liars])
            node.votes.add({ ...vote, from: voter });
    }
  }

  /** Whether a forgery says what its author has said, as far as these rules read it. @param {Json} forged */
  isCopy(forged) {
    const fields = ["type", "view", "from", ...(PHASES.includes(forged.type) ? ["number", "digest"] : [])];
    return this.sendings.some(
      ({ message }) =>
        fields.every((name) => message[name] === forged[name]) && isSignedAlike(message, forged),
    );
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
    const kind = kindOf(message);
    if (kind === "view_change") this.checkAsking(node, sending);
    if (kind === "new_view") this.checkAnnouncing(node, sending);
    if (PHASES.includes(message.type)) {
      if (message.type === "commit") this.checkCommit(node, sending);
      else this.checkAcceptance(node, sending);
      node.votes.add(message);
      this.votes.add(message);
    }
    if (kind !== "other") node.view = Math.max(node.view, message.view);
  }

  /**
   * If a forged message has caused a step, that is the mistake, whichever rule the step breaks.
   * @param {Step} step @param {string} rule @param {string} action @param {Clue} clue
   */
  broken(step, rule, action, clue) {
    const { message } = step;
    if (message.lie !== "forged") return new BrokenRule(rule, action, clue);
    const forgery = `a ${wordFor(message)} that node ${step.from} had forged in the name of node ${message.from}`;
    const original = this.sendings.findLast(
      (it) => it.message.from === message.from && isSignedAlike(it.message, message),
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
    // A view change can hold proof that the primary lies.
    const isFollowing = kindOf(step.message) === "view_change" && !this.liars.has(node.view % this.nodes);
    const clue = { command, note, at: [handlerOf(step)] };
    if (isFollowing && message.view > node.view && others <= this.faulty) {
      const action = `left view ${node.view}. Only ${others} of the ${this.faulty + 1} nodes that it needs had asked for that`;
      throw this.broken(step, RULES.join, action, clue);
    }
    const latest = Math.max(...[...this.honest.values()].map(({ view }) => view));
    if (isFollowing && message.view > latest + 1) {
      const action = `asked for view ${message.view}, which only liars had asked for`;
      throw this.broken(step, RULES.join, action, clue);
    }
    node.asked.set(step.node, Math.max(message.view, node.asked.get(step.node) ?? 0));
  }

  /** Backups may refuse a new view with a forged view change. Then a liar can spoil each view. @param {HonestNode} node @param {Sending} sending */
  checkAnnouncing(node, { message, step, command, note }) {
    if (step.message.lie === "forged" && this.askersOf(message.view, node) < this.quorum)
      throw this.broken(step, RULES.begin, `announced view ${message.view}`, { command, note });
  }

  /** A sentence on the lies about a view, with the full stop before it. @param {number} view */
  liesAbout(view) {
    const lies = [...(this.lies.get(view) ?? [])];
    return lies.length > 0 && lies.length <= LIES_LISTED ? `. A liar had sent ${listed(lies)}` : "";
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
        `Only ${askers} of the ${this.quorum} nodes that it needs had asked for that view${this.liesAbout(message.view)}`,
        ["handle_new_view", "handle_view_change", handlerOf(step)],
      );
    const isKnown = () => this.votes.all("prepare").some((it) => it.digest === message.digest);
    if (this.invented.has(message.digest) && !this.liars.has(primary) && !isKnown())
      throw fail(
        RULES.proof,
        `No node had prepared that request${this.liesAbout(message.view)}`,
        VIEW_CHANGE,
      );
    // Other nodes can refuse for this one, but only those that know more: they have executed the number.
    const kept = this.keptAgainst(message);
    const executions = [...this.honest.values()].filter((it) => it.executed.has(message.number)).length;
    if (kept && this.votes.voters("commit", kept).has(step.node) && executions <= this.faulty)
      throw this.notKept(kept, sending, action);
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
    // A node that has a quorum of commits cannot change the outcome.
    if (node.votes.count("commit", message) >= this.quorum) return;
    if (message.view < node.view)
      throw this.broken(step, RULES.oldView, `${action}, after it had moved to view ${node.view}`, clue);
    const primary = message.view % this.nodes;
    const supporters = new Set([step.node, ...node.votes.voters("prepare", message)]);
    if (node.accepted.get(slotOf(message))?.digest !== message.digest) supporters.delete(step.node);
    for (const voter of node.votes.voters("commit", message)) supporters.add(voter);
    // In a later view, the primary's proposal can be a part of its new view.
    if (message.view > 0 || node.votes.voters("pre_prepare", message).has(primary)) supporters.add(primary);
    // A quorum that is one short does harm only under a lying primary. In view 0, the runs with such a primary show that.
    const isCausedByLie = step.message.lie === "forged" || step.message.digest !== message.digest;
    const isExact = message.view > 0 || this.liars.has(primary) || (step.message.lie && isCausedByLie);
    const needed = this.quorum - (isExact ? 0 : 1);
    if (supporters.size < needed)
      throw this.tooFew(node, step, { ...message, type: "prepare" }, action, supporters.size, clue);
    const kept = this.keptAgainst(message);
    if (!kept) return;
    const first = this.sendings.find(
      (it) => slotOf(it.message) === slotOf(message) && it.message.digest === message.digest,
    );
    const accepted = `accepted ${formatVote(message)}, and node ${step.node} sent a commit for it`;
    throw this.notKept(kept, first ?? sending, accepted);
  }

  /** Another request that may have been executed with a vote's number, in an earlier view. @param {Json} vote */
  keptAgainst({ view, number, digest }) {
    const isRival = (/** @type {Json} */ it) =>
      it.number === number && it.view < view && it.digest !== digest;
    return this.votes
      .all("commit")
      .find((it) => isRival(it) && this.votes.count("commit", it) + this.liars.size >= this.quorum);
  }

  /** @param {Json} kept @param {Sending} sending the first vote against it @param {string} action */
  notKept(kept, { message, step, note, command }, action) {
    const { view } = message;
    const isLed = this.liars.has(view % this.nodes);
    const reason = this.liesAbout(view) || (isLed ? `. The primary of view ${view} lies` : "");
    const at = step.message.type === "pre_prepare" ? ["handle_new_view", "handle_pre_prepare"] : VIEW_CHANGE;
    const commit = this.sendings.findLast(
      (it) => it.message.type === "commit" && slotOf(it.message) === slotOf(kept),
    );
    const text = `Enough nodes have sent a commit for ${formatVote(kept)}.`;
    const committers = this.votes.voters("commit", kept);
    const ask = this.sendings.findLast(
      (it) =>
        kindOf(it.message) === "view_change" && it.message.view === view && committers.has(it.step.node),
    );
    const duty = `Node ${ask?.step.node} has sent that commit, so its view change must report the request.`;
    const earlier = [
      ...(commit ? [{ node: commit.step.node, at_ms: commit.step.at_ms, text }] : []),
      ...(ask ? [{ node: ask.step.node, at_ms: ask.step.at_ms, text: duty }] : []),
    ];
    const whole = `${action}. But some node may have executed ${formatVote(kept)}${reason}`;
    return new BrokenRule(RULES.kept, whole, { step, note, command, at, earlier });
  }

  /**
   * Says which votes a node had, when it acted on too few.
   * @param {HonestNode} node @param {Step} step @param {Json} vote @param {string} action @param {number} count @param {Clue} clue
   */
  tooFew(node, step, vote, action, count, clue) {
    const { type } = vote;
    const { message } = step;
    const had = `It had ${type}s from ${count} of the ${this.quorum} nodes that it needs`;
    const others = node.votes
      .all(type)
      .filter((it) => slotOf(it) === slotOf(vote) && it.digest !== vote.digest);
    const notes = [
      ...(others.length > 0 ? [`It had also received ${type}s for ${formatRequest(others[0].request)}`] : []),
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

  /**
   * The sequence number that a call of `_execute` is about. A class need not call it for an empty request, or for one
   * that it has executed under another number. It may then count its calls in place of the sequence numbers.
   * @param {HonestNode} node
   * @param {Json} call
   */
  numberOf(node, { number, digest }) {
    const commits = node.votes.all("commit").filter((it) => node.votes.count("commit", it) >= this.quorum);
    const next = () => [...commits, ...node.carried].filter((it) => it.number === node.executed.size + 1);
    const isCounted = number === ++node.calls;
    const isReached = () =>
      node.executed.size + 1 >= number && (!isCounted || next().some((it) => it.digest === digest));
    const changesNothing = (/** @type {Json} */ it) => !it.request || node.clients.has(it.request.client);
    while (!isReached() && next().some(changesNothing)) node.executed.add(node.executed.size + 1);
    return isCounted && isReached() ? node.executed.size + 1 : number;
  }

  /** A note "commit" is about an item of `committed`, which the driver executes in order. @param {HonestNode} node @param {Step} step @param {Json} note */
  checkExecution(node, step, { kind, number: given, digest, request, note }) {
    const number = kind === "execute" ? this.numberOf(node, { number: given, digest }) : given;
    const action = `${kind === "commit" ? "committed" : "executed"} ${formatRequest(request)} as number ${number}`;
    const { batches } = this;
    // An empty request can take the place of one that the node has executed.
    const isRepeated = (/** @type {Json} */ it) =>
      !request && (!it.request || node.clients.has(it.request.client));
    const isSame = (/** @type {Json} */ it) =>
      batches.areUsed
        ? !request || it.digest === digest || batches.holds(it, digest)
        : it.number === number && (it.digest === digest || isRepeated(it));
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
    // With batches, the answers to the clients show the order.
    if (kind === "execute" && number !== last + 1 && !batches.areUsed) {
      const reason = number <= last ? "for the second time" : `before number ${last + 1}`;
      throw new BrokenRule(RULES.order, `${action} ${reason}`, { note, at: ["self._execute"] });
    }
    node.executed.add(number);
    node.clients.add(request?.client);
  }
}

/** @type {import("../../judge/rules/monitor.js").Monitor} */
export function watchPbftClass(setup) {
  const watcher = new PbftWatcher(setup);
  return {
    take: (step) => watcher.take(step),
    waiting: (operation) => whoWaitsInPbft(watcher.steps, setup.nodes, NAMES, operation),
  };
}
