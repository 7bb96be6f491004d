// Makes and sends the liars' messages for `PBFTNode`. The class chooses their form. So a liar drafts a message with an
// object of that class, from placeholders. Then other messages take the placeholders' places, and the liar signs the result.

import { range } from "../../judge/generators/script.js";
import { entryOf } from "../../judge/rules/monitor.js";
import { PHASES, kindOf } from "../monitor/messages.js";
import { authorField, boasting, positionOf, reversed, scrambled, signedParts, substituted } from "./parts.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./forge.js").Forge} Forge */

/** A client's request reaches a liar within this time, in milliseconds. */
const REQUEST_MS = 2;

/** The learner's own message inside the driver's. @param {Json} message */
const bodyOf = (message) => message.call.args[0];
/** @param {Json} message @param {Json} body */
const withBody = (message, body) => ({
  ...message,
  call: { ...message.call, args: [body, ...message.call.args.slice(1)] },
});
/** @param {Json} message */
const hasFields = (message) => typeof bodyOf(message) === "object" && bodyOf(message) !== null;
/** Marks a message that may be malformed. A class need not check that. @param {Json} message */
const malformed = (message) => ({ ...message, odd: "form" });
/** Tells equal drafts apart from others. @param {Json[]} messages */
const keyOfAll = (messages) => JSON.stringify(messages.map(({ view, signature }) => [view, signature]));

/** @implements {Forge} */
export class ClassForge {
  isFree = true;
  /** @type {Map<string, Json[]>} */
  #drafts = new Map();
  /** A message of each phase that a liar has drafted. @type {Map<string, Json>} */
  #samples = new Map();

  /** @param {import("./board.js").Board} board @param {boolean} isLenient whether the class may refuse a recombined message with an error */
  constructor(board, isLenient) {
    this.board = board;
    this.run = board.run;
    this.isLenient = isLenient;
  }

  /** Returns the messages that a liar makes for a request. @param {number} liar @param {Json} op @returns {Json[]} */
  #made(liar, op) {
    const { run } = this;
    const before = run.steps.length;
    const request = this.board.request(liar, op);
    run.until(() => request.replies.length > 0, REQUEST_MS);
    const notes = run.steps.slice(before).flatMap(({ notes }) => notes);
    return (notes.find(({ kind }) => kind === "made")?.messages ?? []).filter(hasFields);
  }

  /** @param {number} liar @param {string} key @param {Json} op */
  #draft(liar, key, op) {
    return entryOf(this.#drafts, `${liar} ${key}`, () => this.#made(liar, { lie: "draft", ...op }));
  }

  /** @type {Forge["model"]} */
  model = (liar, request, invents = false) => {
    const drafts = this.#draft(liar, request.client, { request, ...(invents && { invents }) });
    for (const message of drafts) this.#samples.set(message.type, message);
    return drafts.find(({ type }) => type === "pre_prepare") ?? null;
  };

  /** @type {Forge["vote"]} */
  vote = (type, { view, number, model }, from) => {
    const isSample = (/** @type {Json} */ it) => it.type === type && hasFields(it);
    const { messages } = this.board;
    // A proposal may carry its request in further fields.
    const sample =
      [model, ...messages].find((it) => isSample(it) && it.digest === model.digest) ??
      messages.find(isSample) ??
      this.#samples.get(type);
    if (!sample) return null;
    const body = { ...bodyOf(sample), sequence: number, digest: bodyOf(model).digest };
    const vote = { ...withBody(sample, body), number, digest: model.digest, request: model.request };
    return { ...this.changed(vote, { view, from }), unsigned: true };
  };

  /** @type {Forge["changed"]} */
  changed = ({ unsigned: _, ...message }, fields) => {
    const { from, ...same } = fields;
    const author = from === undefined ? {} : { [authorField(bodyOf(message))]: `node${from}` };
    return withBody({ ...message, ...fields }, { ...bodyOf(message), ...same, ...author });
  };

  /** @type {Forge["adopted"]} */
  adopted = (message, from) => {
    // The digest of a vote stands for its request. Any other one may be a hash of the message.
    const rehashes = !PHASES.includes(message.type) && !message.request && message.digest.length > 8;
    return { ...this.changed(message, { from }), unsigned: true, ...(rehashes && { rehashes }) };
  };

  /** @type {Forge["emptied"]} */
  emptied = (ask, empty) => {
    const kept = ["sequence", "digest", "signature", authorField(bodyOf(ask))];
    const fields = Object.entries(bodyOf(ask)).filter(([name]) => kept.includes(name));
    return withBody(ask, { ...bodyOf(empty), ...Object.fromEntries(fields) });
  };

  /** @type {Forge["signed"]} */
  signed = (message) =>
    message.unsigned
      ? (this.#made(message.from, { lie: "sign", messages: [message] })[0] ?? message)
      : message;

  /** @type {Forge["ask"]} */
  ask = (liar, view) => {
    const drafts = this.#draft(liar, `ask ${view}`, { view: 0, ask: view });
    return drafts.find((it) => kindOf(it) === "view_change" && it.view === view) ?? null;
  };

  /** @param {Json} message @param {number} from */
  #placeholder(message, from) {
    return this.changed(message, { from, signature: `the ${message.type} of node ${from}` });
  }

  /** Those of the messages that another one holds, in its order. @param {Json} outer @param {Json[]} messages */
  #heldBy(outer, messages) {
    const body = { ...bodyOf(outer), signature: null };
    const placed = messages.map((message) => ({ message, at: positionOf(body, bodyOf(message)) }));
    return placed
      .filter(({ at }) => at >= 0)
      .sort((a, b) => a.at - b.at)
      .map(({ message }) => message);
  }

  /** Puts parts in the places of others. The last place gets all that remain. @param {Json[]} places @param {Json[]} parts */
  #swaps(places, parts) {
    return places.map((place, at) => ({
      old: bodyOf(place),
      next: parts.slice(at, at === places.length - 1 ? undefined : at + 1).map(bodyOf),
    }));
  }

  /** @type {Forge["askWith"]} */
  askWith = (liar, view, claim, evidence) => {
    const { board } = this;
    const primary = board.primaryOf(claim.view);
    const [proposal, prepare] = ["pre_prepare", "prepare"].map((type) => this.vote(type, claim, liar));
    if (!proposal || !prepare) return null;
    const backups = range(this.run.nodes).filter((node) => node !== liar && node !== primary);
    const inputs = [
      this.#placeholder(proposal, primary),
      ...backups.slice(0, board.quorum - 1).map((node) => this.#placeholder(prepare, node)),
    ];
    const { number, model } = claim;
    const drafts = this.#draft(liar, `claim ${view} ${claim.view} ${number} ${model.digest}`, {
      ...{ view: claim.view, before: inputs.map(({ call }) => call), ask: view },
      ...(primary === liar && model.request && { request: model.request, number }),
    });
    const implied = drafts.findLast((it) => kindOf(it) === "view_change" && it.view === view);
    if (!implied) return null;
    const held = this.#heldBy(implied, [...inputs, ...drafts]);
    const prepares = held.filter(({ type }) => type === "prepare");
    const proposals = held.filter(({ type }) => type === "pre_prepare");
    const swaps = [
      ...this.#swaps(prepares, evidence.prepares(prepares.length)),
      ...proposals.flatMap((it) => this.#swaps([it], [evidence.proposal() ?? it])),
    ];
    return { ask: this.adopted(withBody(implied, substituted(bodyOf(implied), swaps)), liar), implied };
  };

  /** @type {Forge["lead"]} */
  lead = (liar, view, shown, implied) => {
    const empty = this.ask(liar, view);
    if (!empty) return null;
    const others = range(this.run.nodes).filter((node) => node !== liar);
    const inputs = others
      .slice(0, this.board.quorum - 1)
      .map((node, at) => this.#placeholder(this.changed(implied[at] ?? empty, { view }), node));
    // A class that checks signatures in an unknown place accepts only genuine view changes.
    for (const asks of [inputs, [...this.board.asksFor(view).values()].filter(hasFields)]) {
      const key = `lead ${view} ${keyOfAll(asks === inputs ? implied : asks)} ${asks === inputs}`;
      const drafts = this.#draft(liar, key, { view: 0, ask: view, after: asks.map(({ call }) => call) });
      const start = drafts.find((it) => kindOf(it) === "new_view" && it.view === view);
      if (!start) continue;
      const places = this.#heldBy(start, [...asks, ...drafts.filter((it) => kindOf(it) === "view_change")]);
      const made = this.adopted(
        withBody(start, substituted(bodyOf(start), this.#swaps(places, shown))),
        liar,
      );
      return shown.some((it) => it.odd || kindOf(it) !== "view_change") ? malformed(made) : made;
    }
    return null;
  };

  /** Returns a known message with the type and the form of a part of another message. @param {Json} part */
  #sampleFor(part) {
    return [...this.board.messages.filter(hasFields), ...this.#samples.values()].find(
      (it) => JSON.stringify(bodyOf(it).type) === JSON.stringify(part.type) && bodyOf(it).$ === part.$,
    );
  }

  /** @type {NonNullable<Forge["withProposals"]>} */
  withProposals = (start, change) => {
    const swaps = signedParts(bodyOf(start)).flatMap((part) => {
      const sample = part.view === start.view ? this.#sampleFor(part) : undefined;
      if (sample?.type !== "pre_prepare") return [];
      return { old: part, next: [bodyOf(change(withBody(sample, part)))] };
    });
    if (swaps.length === 0) return null;
    return this.adopted(withBody(start, substituted(bodyOf(start), swaps)), start.from);
  };

  /** @type {NonNullable<Forge["scrambled"]>} */
  scrambled = (message, liar) => {
    const seen = this.board.messages.filter(hasFields);
    const signedAgain = (/** @type {Json} */ part) => {
      const like = this.#sampleFor(part);
      if (!like || part[authorField(part)] !== `node${liar}`) return part;
      return bodyOf(this.signed(this.adopted(withBody(like, part), liar)));
    };
    const body = scrambled(bodyOf(message), { random: this.run.random, seen: seen.map(bodyOf), signedAgain });
    const made = malformed(withBody(message, body));
    return message.from === liar ? this.adopted(made, liar) : made;
  };

  /** @type {NonNullable<Forge["boasting"]>} */
  boasting = (message, number) =>
    this.adopted(malformed(withBody(message, boasting(bodyOf(message), number))), message.from);

  /** @type {NonNullable<Forge["about"]>} */
  about = (message, model) => {
    const { digest, request } = model;
    return withBody({ ...message, digest, request }, { ...bodyOf(message), digest: bodyOf(model).digest });
  };

  /** @type {NonNullable<Forge["reordered"]>} */
  reordered = (proposal) => withBody(proposal, reversed(bodyOf(proposal)));

  /** @type {Forge["mentions"]} */
  mentions = (ask, model) => JSON.stringify(ask.call).includes(JSON.stringify(bodyOf(model).digest));

  /** @type {Forge["post"]} */
  post = (liar, lies, to) => {
    const { liars, messages: genuine } = this.board;
    const messages = lies.map(({ message, how }) => {
      const lie = liars.includes(message.from) ? "signed" : genuine.includes(message) ? "replayed" : "forged";
      const isOdd = this.isLenient && !PHASES.includes(message.type);
      return { ...(isOdd && { odd: "content" }), ...message, lie, ...(how && { how }) };
    });
    this.board.request(liar, { lie: "send", to, messages });
  };
}
