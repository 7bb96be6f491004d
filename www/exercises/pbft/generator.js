// Generates runs for the PBFT exercise.

import { faultyOf, signatureOf, signed } from "./monitor/signatures.js";
import { range } from "../judge/generators/script.js";

/** @typedef {import("../judge/generators/script.js").Script} Script */
/** @typedef {import("../judge/rules/steps.js").Json} Json */
/** @typedef {{ view: number, number: number, request: Json }} Vote */

/** Two requests have the same operation, and two the same client. */
const REQUESTS = [..."abcad"].map((write, at) => ({ client: `c99#${1 + (at % 4)}`, op: { write } }));

/** The test nodes around one node of the learner. */
class Group {
  /** @param {Script} script */
  constructor(script) {
    this.script = script;
    this.nodes = script.inTurn([4, 4, 7]);
    this.faulty = faultyOf(this.nodes);
    this.quorum = 2 * this.faulty + 1;
    // The learner's node is not the primary of the views 0 to 2.
    this.learner = 3;
    this.others = range(this.nodes).filter((node) => node !== this.learner);
    this.liars = script.shuffled(this.others).slice(0, this.faulty);
  }

  /** @param {number} count */
  some(count) {
    return this.script.shuffled(this.others).slice(0, count);
  }

  /** Sends messages. A liar sends the forged ones, and sometimes passes on genuine ones. @param {Json[]} messages */
  deliver(messages) {
    for (const { isForged, ...message } of messages) {
      const from = isForged || this.script.chance(10) ? this.liars[0] : message.from;
      this.script.request(from, { send: message, to: this.learner }, 3);
    }
    this.script.at_ms += 4;
  }

  /** The three phases for one request. Some votes are missing. @param {Vote} vote */
  phases(vote) {
    const { script, quorum } = this;
    const votes = (/** @type {string} */ type) =>
      this.some(quorum - script.pick([0, 1, 1, 1, 2])).map((node) => signed(node, { type, ...vote }));
    const proposal = signed(vote.view % this.nodes, { type: "pre_prepare", ...vote });
    return [proposal, ...votes("prepare"), ...votes("commit")];
  }

  /** A message that must not count like the genuine one. @param {Json} genuine */
  lie({ from, signature, ...body }) {
    const { script } = this;
    const liar = script.pick(this.liars);
    const change = script.pick([
      { request: script.pick(REQUESTS) },
      { request: script.pick(REQUESTS) },
      { view: body.view + script.pick([1, this.nodes]) },
      { view: Math.max(0, body.view - 1) },
      { number: 3 - body.number },
      { type: script.pick(["pre_prepare", "prepare", "commit"]) },
    ]);
    const other = script.pick(this.others);
    return script.pick([
      signed(from, body),
      signed(liar, { ...body, ...change }),
      signed(liar, { ...body, ...change }),
      signed(body.type === "commit" ? liar : from, { ...body, ...change, type: body.type }),
      { ...signed(liar, body), from: other, isForged: true },
      { ...body, ...change, from, signature, isForged: true },
    ]);
  }

  /** Sends the phases of some requests, mixed with lies, and more or less in order. @param {Vote[]} votes */
  play(votes) {
    const { script } = this;
    const messages = votes.flatMap((vote) => this.phases(vote));
    const mixed = messages.flatMap((it) => (script.chance(50) ? script.shuffled([it, this.lie(it)]) : [it]));
    const disorder = script.pick([1, 6, 60]);
    const placed = mixed.map((message, at) => ({ message, at: at + script.below(disorder) }));
    this.deliver(placed.sort((a, b) => a.at - b.at).map(({ message }) => message));
  }

  /** @param {number} view @param {(node: number) => Json[]} preparedAt */
  newView(view, preparedAt) {
    const changes = this.some(this.quorum).map((node) =>
      signed(node, { type: "view_change", view, prepared: preparedAt(node) }),
    );
    return signed(view % this.nodes, { type: "new_view", view, changes });
  }

  /** @param {Vote} vote @param {number[]} nodes @param {(node: number) => string} [sign] */
  proof(vote, nodes, sign = (node) => signatureOf(node, { type: "prepare", ...vote })) {
    return { ...vote, proof: Object.fromEntries(nodes.map((node) => [node, sign(node)])) };
  }

  /** A proof with too few signatures for its claim. @param {Vote} vote */
  falseProof(vote) {
    const { script, quorum } = this;
    const signers = this.some(quorum);
    const body = { type: "prepare", ...vote };
    const other = script.pick([
      { request: null },
      { view: vote.view + 1 },
      { number: vote.number + 1 },
      { type: "commit" },
    ]);
    return script.pick([
      this.proof(vote, signers.slice(1)),
      this.proof(vote, []),
      this.proof(vote, signers, () => signatureOf(signers[0], body)),
      this.proof(vote, signers, (node) => signatureOf(node, { ...body, ...other })),
      this.proof(vote, signers, (node) => signatureOf(node === signers[0] ? signers[1] : node, body)),
    ]);
  }

  /** Lets a request time out at the learner's node, so that it asks for the next view. */
  timeOut() {
    const request = { type: "request", client: `c98#${this.script.at_ms}`, op: { write: "z" } };
    this.script.send(this.others[0], this.learner, request);
    this.script.add({ do: "timeout", node: this.learner }, 4);
  }

  scenario() {
    return this.script.driven(this.nodes, this.learner, "puppet");
  }
}

/** A node gets proposals and votes in any order, among them forged, repeated and misplaced ones. @param {Script} script */
export function pbftVotes(script) {
  const group = new Group(script);
  const view = script.pick([0, 0, 1]);
  const votes = script
    .shuffled(REQUESTS.slice(0, 4))
    .slice(0, 2)
    .map((request, at) => ({ view, number: at + 1, request }));
  if (view > 0) group.deliver([group.newView(view, () => [])]);
  if (script.chance(20)) {
    // The other nodes are a view ahead, and prepare the same request there.
    const ahead = group.others.map((node) => signed(node, { type: "prepare", ...votes[0], view: view + 1 }));
    group.deliver([group.phases(votes[0])[0], ...ahead]);
  }
  group.play(votes);
  group.timeOut();
  // While the node waits for the next view, it gets messages of the old view and of the new one.
  const next = { view: view + 1, number: 3, request: REQUESTS[4] };
  group.deliver([...group.phases(script.pick(votes)), group.phases(next)[0]]);
  if (script.chance(50)) {
    const proofs = votes.map((vote) => group.proof(vote, group.some(group.quorum)));
    group.deliver([group.newView(view + 1, () => proofs)]);
    group.play(votes.map((vote) => ({ ...vote, view: view + 1 })));
    group.timeOut();
  }
  script.request(group.learner, "read");
  return group.scenario();
}

/** A new view begins with valid and false proofs from several earlier views. @param {Script} script */
export function pbftViews(script) {
  const group = new Group(script);
  const view = script.pick([2, 8, 12].map((it) => (it % group.nodes === group.learner ? it + 1 : it)));
  const views = range(view).slice(-3);
  const votes = [1, 2, 4].flatMap((number) =>
    views.map((earlier) => ({
      view: earlier,
      number,
      request: script.chance(15) ? null : script.pick(REQUESTS),
    })),
  );
  const preparedAt = (/** @type {number} */ node) =>
    [1, 2, 4].flatMap((number) => {
      const vote = script.pick(votes.filter((it) => it.number === number));
      if (script.chance(35)) return [];
      if (!group.liars.includes(node)) return [group.proof(vote, group.some(group.quorum + script.below(2)))];
      return [group.falseProof({ ...vote, request: script.pick(REQUESTS) })];
    });
  if (script.chance(50)) group.timeOut();
  group.deliver([group.newView(view, preparedAt)]);
  // The same node is the primary of earlier and later views, whose proposals do not count now.
  const otherViews = [view - group.nodes, view + group.nodes].filter((it) => it >= 0);
  group.deliver(otherViews.map((it) => group.phases({ view: it, number: 6, request: REQUESTS[0] })[0]));
  group.deliver([1, 5].map((number) => group.phases({ view, number, request: REQUESTS[1] })[0]));
  return group.scenario();
}
