// The lies of PBFT's Byzantine nodes. Each recombines messages that nodes have signed. A liar signs only in its own name.

import { range } from "../../judge/generators/script.js";
import { entryOf } from "../../judge/rules/monitor.js";
import { FALSE_PROPOSALS, PHASES, kindOf } from "../monitor/messages.js";
import { SITUATIONS, requestKey } from "./board.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./board.js").Slot} Slot */
/** @typedef {import("./board.js").Claim} Claim */
/** @typedef {import("./board.js").Phase} Phase */
/** A message, and for the learner what is wrong with it. @typedef {{ message: Json, how?: string }} Lie */

/** What can be wrong with a liar's own view change. */
const PROOFS = {
  "other view": "a proof with prepares from an earlier view than it claims",
  relabelled: "a proof with old prepares that name a later view",
  "other number": "a proof with prepares for another number",
  stale: "a valid proof from an earlier view",
  "other request": "a proof with prepares for another request",
  forged: "a proof with forged prepares",
  repeated: "a proof that repeats one prepare",
  short: "a proof with too few prepares",
  doubled: "a proof that counts the primary twice",
  boasting: "a view change with false numbers",
  scrambled: "a view change with changed parts",
};

/** What a liar can put in the place of the view changes that a quorum lacks. */
export const FILLERS = {
  few: "too few view changes",
  repeated: "one view change several times",
  forged: "forged view changes",
  emptied: "view changes without their proofs",
  older: "view changes for an earlier view",
  relabelled: "old view changes with the new view's number",
  votes: "votes in the place of view changes",
};

/** What can be wrong with a new view that shows a quorum of genuine view changes. */
export const STARTS = {
  ignored: "a new view that ignores the proofs in it",
  replaced: "a new view with a request that its proofs do not have",
  padded: "a new view with a forged view change beside the genuine ones",
  scrambled: "a new view with changed parts",
};

/** A request that no client has sent, and no primary proposes. */
const INVENTED = { client: "c999#1", op: { write: "?" } };

const isPresent = (/** @type {Json} */ it) => it !== null && it !== undefined;

export class Lies {
  /** @type {Map<string, Json>} */
  #signedVotes = new Map();

  /** @param {import("./board.js").Board} board @param {import("./forge.js").Forge} forge */
  constructor(board, forge) {
    this.board = board;
    this.forge = forge;
    this.run = board.run;
  }

  get random() {
    return this.run.random;
  }

  /** A vote in another node's name, with the signature of another message. @param {string} type @param {Claim} claim @param {number} from @param {Json} lender */
  forgedVote(type, claim, from, lender) {
    const vote = lender && this.forge.vote(type, claim, from);
    return vote ? this.forge.changed(vote, { signature: lender.signature }) : null;
  }

  /** @param {string} type @param {Claim} claim @param {number} liar */
  signedVote(type, claim, liar) {
    const key = `${type} ${claim.view} ${claim.number} ${requestKey(claim.model)} ${liar}`;
    const vote = this.forge.vote(type, claim, liar);
    return vote && entryOf(this.#signedVotes, key, () => this.forge.signed(vote));
  }

  /** Any other request than a slot's. @param {Slot} slot @param {number} liar */
  otherModel({ key }, liar) {
    const other = this.random.pick(this.board.slots.filter((it) => it.key !== key));
    return other?.model ?? this.forge.model(liar, { client: "c998#1", op: { write: "!" } });
  }

  /**
   * Messages that a node must not count as the vote that it lacks.
   * @param {number} liar @param {Phase} type @param {Slot} slot @param {number[]} counted the voters that it has
   * @returns {Json[]}
   */
  votes(liar, type, slot, counted) {
    const { board, forge, random } = this;
    const absent = random.pick(board.honest.filter((node) => !counted.includes(node)));
    const theirs = board.messages.filter(
      (it) => it.from === absent && PHASES.includes(it.type) && it !== slot[type].get(absent),
    );
    const isNear = (/** @type {Json} */ it) => it.type === type && it.number === slot.number;
    // A signature that leaves out one field fits a vote that differs only there.
    const isTwin = (/** @type {Json} */ it) =>
      [
        it.type === type,
        it.view === slot.view,
        it.number === slot.number,
        requestKey(it) === slot.key,
      ].filter(Boolean).length === 3;
    const lenders = new Set([
      ...theirs.filter(isTwin).slice(-3),
      ...random.some(
        theirs.filter((it) => it.type === type),
        1,
      ),
    ]);
    const model = this.otherModel(slot, liar);
    const claims = [
      ...(model ? [{ ...slot, model }] : []),
      { ...slot, view: slot.view + random.pick([1, this.run.nodes]) },
      { ...slot, view: Math.max(0, slot.view - 1), number: slot.number + (slot.view === 0 ? 1 : 0) },
    ];
    return [
      // Each honest node may have voted already.
      absent === undefined ? null : this.forgedVote(type, slot, absent, this.signedVote(type, slot, liar)),
      // A class may remember the signatures that it has checked, so it gets the genuine message first.
      ...[...lenders].flatMap((lender) => [lender, this.forgedVote(type, slot, absent, lender)]),
      ...random.some(theirs.filter(isNear), 2),
      ...claims.map((claim) => forge.vote(type, claim, liar)),
      counted.includes(liar) ? forge.vote(type, slot, liar) : null,
    ].filter(isPresent);
  }

  /** Proposals that no primary of the view has signed for it. @param {number} liar @param {Claim} claim @returns {Json[]} */
  proposals(liar, claim) {
    const { board, forge } = this;
    const { view } = claim;
    const primary = board.primaryOf(view);
    const own = this.signedVote("pre_prepare", claim, liar);
    const theirs = board.messages.filter(({ type, from }) => type === "pre_prepare" && from === primary);
    const views = range(view + this.run.nodes + 1).filter(
      (it) => it !== view && board.primaryOf(it) === liar,
    );
    const lenders = [own, this.random.pick(theirs)];
    return [
      ...(board.isLiars(view) ? [] : lenders.map((it) => this.forgedVote("pre_prepare", claim, primary, it))),
      primary === liar ? null : own,
      ...views.slice(-2).map((other) => forge.vote("pre_prepare", { ...claim, view: other }, liar)),
    ].filter(isPresent);
  }

  /**
   * Two models for one number, in any order: a class may break a tie between their proofs by the digests.
   * If an honest primary has proposed a batch in vain, they are that batch in two orders.
   * @param {Json} model @param {() => Json} otherModel @returns {Json[]}
   */
  split(model, otherModel) {
    const { board, forge, random } = this;
    const isBatch = (/** @type {Slot} */ it) => it.view === 0 && !it.model.request && it.commit.size === 0;
    const [batch] = board.slots.find(isBatch)?.pre_prepare.values() ?? [];
    return random.shuffled(
      batch && forge.reordered ? [batch, forge.reordered(batch)] : [model, otherModel()],
    );
  }

  /** Whether proofs hold the primary's proposal. Then a liar can make up a claim only for a view of its own. */
  get #showsProposals() {
    const isShowing = (/** @type {Json} */ it) => /pre.?prepare/i.test(JSON.stringify(it.call ?? ""));
    const asks = this.board.messages.filter((it) => kindOf(it) === "view_change");
    return asks.slice(-this.board.honest.length).some(isShowing);
  }

  /** What a false proof claims, and the slot whose prepares it shows. @param {string} how @param {number} liar @param {number} view @param {boolean} showsProposal @returns {{ claim: Claim, source?: Slot } | null} */
  #claimFor(how, liar, view, showsProposal) {
    const { board, random } = this;
    const { decided } = board;
    const slots = board.slots.filter((slot) => slot.view < view && slot.prepare.size > 0);
    /** A proof wins if its view is later than that of the true one. With the same view, it may win. @param {number} number */
    const latestOf = (number) =>
      Math.max(-1, ...decided.filter((it) => it.number === number).map((it) => it.view));
    /** The slot with the most prepares to show. @param {Slot[]} some @returns {Slot | undefined} */
    const bestOf = (some) => {
      const worth = (/** @type {Slot} */ it) =>
        Math.min(it.prepare.size, board.needed) +
        (showsProposal && board.isLiars(it.view) ? board.needed : 0);
      return random.shuffled(some).sort((a, b) => worth(b) - worth(a))[0];
    };
    /** A view for a claim that wins. @param {number} number */
    const lateView = (number) => {
      const latest = latestOf(number);
      const own = range(view).findLast((it) => it >= latest && board.isLiars(it));
      if (showsProposal && own !== undefined) return own;
      if (showsProposal && board.isLiars(view) && random.chance(50)) return view;
      return random.chance(view - 1 > latest ? 90 : 35) ? view - 1 : view;
    };
    const rivals = slots.filter((slot) => board.rivalsOf(slot).some((it) => decided.includes(it)));
    if (how === "other view" || how === "relabelled" || how === "stale") {
      const source = bestOf(rivals.filter((it) => it.view < latestOf(it.number)));
      if (!source) return null;
      return { claim: how === "stale" ? source : { ...source, view: lateView(source.number) }, source };
    }
    if (how === "other number") {
      const targetOf = (/** @type {Slot} */ { number, key, view }) =>
        decided.find((it) => it.number !== number && it.key !== key && latestOf(it.number) <= view);
      const source = bestOf(slots.filter(targetOf));
      return source ? { claim: { ...source, number: Number(targetOf(source)?.number) }, source } : null;
    }
    const current = (/** @type {Slot[]} */ some) => some.filter((it) => it.view >= latestOf(it.number));
    const tied = how === "other request" ? undefined : bestOf(current(rivals));
    if (tied && (showsProposal || random.chance(60))) return { claim: tied, source: tied };
    const model = this.forge.model(liar, INVENTED, true);
    if (!model) return null;
    if (how === "other request") {
      const source = bestOf(current(slots));
      return source ? { claim: { ...source, model }, source } : null;
    }
    // Under an honest primary, a number that nobody has prepared shows the mistake at once.
    const free = board.lastNumber + 1;
    const number = (board.isLiars(view) ? random.pick(decided)?.number : undefined) ?? free;
    return { claim: { view: lateView(number), number, model } };
  }

  /** A liar's view change that claims too much. @param {string} how a key of PROOFS @param {number} liar @param {number} view @returns {(Lie & { implied: Json }) | null} */
  falseAsk(how, liar, view) {
    const { board, forge, random } = this;
    if (how === "boasting" || how === "scrambled") return this.#changedAsk(how, liar, view);
    const showsProposal = this.#showsProposals;
    const { claim, source } = this.#claimFor(how, liar, view, showsProposal) ?? {};
    if (!claim) return null;
    const primary = board.primaryOf(claim.view);
    // The liars' votes fit the claim, or else the other votes. A primary's proposal usually stands for its prepare.
    const relabels = how === "relabelled" || (claim !== source && random.chance(8));
    const voted = source && !relabels && (showsProposal || random.chance(10)) ? source : claim;
    const isOmitted = (/** @type {number} */ node) =>
      showsProposal && node === board.primaryOf(voted.view) && how !== "doubled";
    const own = board.liars
      .map((node) => (isOmitted(node) ? null : this.signedVote("prepare", voted, node)))
      .filter(isPresent);
    const genuine = [...(source?.prepare.values() ?? [])].map(
      (vote) => (relabels && this.forgedVote("prepare", claim, vote.from, vote)) || vote,
    );
    const forged = (/** @type {string} */ type, /** @type {number} */ node) =>
      this.forgedVote(type, claim, node, this.signedVote("prepare", claim, liar));
    const prepares = (/** @type {number} */ count) => {
      const taken = genuine.slice(0, Math.max(0, count - own.length));
      const absent = board.honest.filter((node) => !taken.some(({ from }) => from === node));
      const fillers = absent
        .sort((a, b) => Number(a === primary) - Number(b === primary))
        .slice(0, Math.max(0, count - own.length - taken.length))
        .map((node) =>
          how === "forged" ? forged("prepare", node) : how === "repeated" ? (taken[0] ?? own[0]) : null,
        )
        .filter(isPresent);
      return random.chance(90) ? [...own, ...taken, ...fillers] : [...fillers, ...taken, ...own];
    };
    const proposal = () =>
      board.isLiars(claim.view)
        ? this.signedVote("pre_prepare", claim, primary)
        : (source?.pre_prepare.get(board.primaryOf(source.view)) ?? forged("pre_prepare", primary));
    const made = forge.askWith(liar, view, claim, { prepares, proposal });
    if (!made) return null;
    this.run.reach(how === "other view" ? SITUATIONS.old : SITUATIONS.proof, how);
    return {
      message: made.ask,
      implied: made.implied,
      how: PROOFS[/** @type {keyof typeof PROOFS} */ (how)],
    };
  }

  /** @param {"boasting" | "scrambled"} how @param {number} liar @param {number} view */
  #changedAsk(how, liar, view) {
    const { board, forge, random } = this;
    const empty = forge.ask(liar, view);
    if (!empty || !forge.boasting || !forge.scrambled) return null;
    const older = random.pick(board.messages.filter((it) => kindOf(it) === "view_change").slice(-6)) ?? empty;
    const message =
      how === "boasting"
        ? forge.boasting(empty, Math.max(1, board.lastNumber) + random.below(2))
        : forge.scrambled(forge.changed(older, { view, from: liar }), liar);
    return { message, implied: message, how: PROOFS[how] };
  }

  /**
   * Lies in the form of a message that the class has made up, such as a checkpoint. The liar first agrees with it.
   * Then it claims to be further on, several times and in the names of others too.
   * @param {Json} message @param {number} liar @param {number} number @param {Json} model a vote for another request
   * @returns {Lie[]}
   */
  imitations(message, liar, number, model) {
    const { board, forge } = this;
    if (!forge.about || !forge.boasting) return [];
    const own = forge.adopted(message, liar);
    const boast = forge.signed(forge.boasting(own.request && model ? forge.about(own, model) : own, number));
    const forged = board.honest.slice(1).map((from) => forge.changed(boast, { from }));
    return [own, ...range(board.quorum).map(() => boast), ...forged].map((it) => ({ message: it }));
  }

  /** The first few kinds of false proof that the state allows. @param {string[]} kinds @param {number} count @param {number} liar @param {number} view */
  falseAsks(kinds, count, liar, view) {
    /** @type {(Lie & { implied: Json })[]} */
    const asks = [];
    for (const how of kinds) {
      if (asks.length >= count) break;
      const ask = this.falseAsk(how, liar, view);
      if (ask) asks.push(ask);
    }
    return asks;
  }

  /**
   * Messages that look like the view changes of some honest nodes, and report nothing.
   * @param {string} how a key of FILLERS @param {number} liar @param {number} view @param {number[]} nodes
   * @returns {Json[] | null} null if the state has no such messages
   */
  fillers(how, liar, view, nodes) {
    const { board, forge } = this;
    const own = forge.ask(liar, view);
    if (!own || (how === "votes" && !forge.isFree)) return null;
    const fillers = nodes.map((from) => {
      const theirs = board.messages.filter((it) => it.from === from);
      const older = theirs.find((it) => kindOf(it) === "view_change" && it.view < view);
      const genuine = board.asksFor(view).get(from);
      if (how === "repeated") return own;
      if (how === "forged") return forge.changed(own, { from });
      if (how === "emptied") return genuine && forge.emptied(genuine, own);
      if (how === "older") return older;
      if (how === "relabelled") return older && forge.changed(older, { view });
      return theirs.findLast(({ type }) => PHASES.includes(type));
    });
    return how === "few" ? [] : fillers.every(isPresent) ? fillers : null;
  }

  /**
   * A new view that lacks one or all of its honest view changes.
   * @param {string} how a key of FILLERS @param {number} view @param {Json[]} asks genuine ones, those that know least first
   * @returns {Lie | null}
   */
  falseStart(how, view, asks) {
    const { board, forge, random } = this;
    const liar = board.primaryOf(view);
    const own = board.liars.map((node) => forge.ask(node, view));
    const genuine = random.chance(how === "few" ? 75 : 50) ? asks.slice(0, board.needed - 1) : [];
    const absent = random.shuffled(board.honest.filter((node) => !genuine.some(({ from }) => from === node)));
    const fillers = this.fillers(how, liar, view, absent.slice(0, board.needed - genuine.length));
    if (!fillers || !own.every(isPresent)) return null;
    const message = forge.lead(liar, view, [...own, ...genuine, ...fillers], genuine);
    if (message) this.run.reach(SITUATIONS.lead, how);
    return (
      message && { message, how: `a new view with ${FILLERS[/** @type {keyof typeof FILLERS} */ (how)]}` }
    );
  }

  /**
   * A new view with a quorum of genuine view changes.
   * @param {string} how a key of STARTS or FALSE_PROPOSALS, or "true" @param {number} view @param {Json[]} asks those of enough honest nodes
   * @param {(Lie & { implied: Json }) | null} [claim] takes the place of the primary's view change
   * @returns {Lie | null}
   */
  start(how, view, asks, claim) {
    const { board, forge, random } = this;
    const liar = board.primaryOf(view);
    const own = board.liars.map((node) =>
      node === liar && claim ? forge.signed(claim.message) : forge.ask(node, view),
    );
    if (!own.every(isPresent) || (how !== "true" && !forge.isFree)) return null;
    const forged = how === "replaced" || how === "padded" ? this.falseAsk("forged", liar, view) : null;
    const absent = board.honest.find((node) => !asks.some(({ from }) => from === node));
    const extra = how === "padded" && forged ? [forge.changed(forged.message, { from: absent })] : [];
    const shown = random.chance(50) ? [...own, ...asks, ...extra] : [...extra, ...asks, ...own];
    const first = claim ?? forged;
    const implied = how === "ignored" ? [] : [...(first ? [first.implied] : []), ...asks.toReversed()];
    const message = forge.lead(liar, view, shown, implied);
    if (!message) return null;
    if (how === "unsigned" || how === "misdated") return this.#withFalseProposals(how, message);
    if (how === "scrambled") return { message: forge.scrambled?.(message, liar), how: STARTS.scrambled };
    return {
      message,
      how: claim ? `a new view with ${claim.how}` : STARTS[/** @type {keyof typeof STARTS} */ (how)],
    };
  }

  /** @param {keyof typeof FALSE_PROPOSALS} how @param {Json} start a liar's new view @returns {Lie | null} */
  #withFalseProposals(how, start) {
    const { forge } = this;
    const { view, from: liar } = start;
    // The liar also leads this other view. It is an earlier one if there is one.
    const other = view + (view < this.run.nodes ? 1 : -1) * this.run.nodes;
    const message = forge.withProposals?.(start, (proposal) => {
      const misdated = forge.signed(forge.adopted(forge.changed(proposal, { view: other }), liar));
      return how === "misdated" ? misdated : forge.changed(misdated, { view });
    });
    return message ? { message, how: FALSE_PROPOSALS[how] } : null;
  }
}
