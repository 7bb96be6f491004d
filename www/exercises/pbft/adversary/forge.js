// Makes and sends the liars' messages in the exercise with handlers, where each message has a known form.

import { signed } from "../monitor/signatures.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./board.js").Claim} Claim */
/**
 * The votes of a proof, for a form that has room for so many prepares. Some forms also show the proposal.
 * @typedef {{ prepares: (count: number) => Json[], proposal: () => Json }} Evidence
 */
/**
 * What the adversary needs of a style. A method returns null if the learner's code gives it no model for a message.
 * @typedef {object} Forge
 * @property {boolean} isFree whether the learner chooses the form of the messages
 * @property {(liar: number, request: Json, invents?: boolean) => Json} model a vote for a request
 * @property {(type: string, claim: Claim, from: number) => Json} vote its author has yet to sign it
 * @property {(message: Json, fields: { view?: number, from?: number, signature?: Json }) => Json} changed keeps the signature
 * @property {(message: Json, liar: number) => Json} adopted the same in the liar's name, which has yet to sign it
 * @property {(ask: Json, empty: Json) => Json} emptied a view change with the contents of an empty one; it keeps the signature
 * @property {(message: Json) => Json} signed takes only a liar's message
 * @property {(liar: number, view: number) => Json} ask a signed view change without proofs
 * @property {(liar: number, view: number, claim: Claim, evidence: Evidence) => { ask: Json, implied: Json } | null} askWith
 *   a view change with one proof, and one that looks as if that proof were valid
 * @property {(liar: number, view: number, shown: Json[], implied: Json[]) => Json} lead a new view that shows some view
 *   changes. What else it says follows from the implied ones.
 * @property {(start: Json, change: (proposal: Json) => Json) => Json} [withProposals] changes each signed proposal that a
 *   liar's new view makes; null if it makes none
 * @property {(message: Json, liar: number) => Json} [scrambled] changes any part; a liar's message then has yet to be signed
 * @property {(message: Json, number: number) => Json} [boasting] the same, but it raises the numbers beside the view
 * @property {(message: Json, model: Json) => Json} [about] the same message about a vote's request; it keeps the signature
 * @property {(proposal: Json) => Json} [reordered] the same digest, but the requests of a batch in another order
 * @property {(ask: Json, model: Json) => boolean} mentions whether a view change holds a vote's request
 * @property {(liar: number, lies: { message: Json, how?: string }[], to: number[]) => void} post signs what the liar has yet to sign
 */

/** @implements {Forge} */
export class HandlersForge {
  isFree = false;

  /** @param {import("./board.js").Board} board */
  constructor(board) {
    this.board = board;
  }

  /** @type {Forge["model"]} */
  model = (_, request) => ({ request });

  /** @type {Forge["vote"]} */
  vote = (type, { view, number, model }, from) => ({ type, view, number, request: model.request, from });

  /** @type {Forge["changed"]} */
  changed = (message, fields) => ({ ...message, ...fields });

  /** @type {Forge["adopted"]} */
  adopted = (message, from) => this.signed({ ...message, from });

  /** @type {Forge["emptied"]} */
  emptied = (ask) => ({ ...ask, prepared: [] });

  /** @type {Forge["signed"]} */
  signed = ({ from, signature: _, ...body }) => signed(from, body);

  /** @type {Forge["ask"]} */
  ask = (liar, view) => signed(liar, { type: "view_change", view, prepared: [] });

  /** @type {Forge["askWith"]} */
  askWith = (liar, view, claim, evidence) => {
    const votes = evidence.prepares(this.board.quorum);
    const proof = Object.fromEntries(votes.map(({ from, signature }) => [from, signature]));
    const prepared = [{ view: claim.view, number: claim.number, request: claim.model.request, proof }];
    const ask = signed(liar, { type: "view_change", view, prepared });
    return { ask, implied: ask };
  };

  /** @type {Forge["lead"]} */
  lead = (liar, view, changes) => signed(liar, { type: "new_view", view, changes });

  /** @type {Forge["mentions"]} */
  mentions = (ask, { request }) => JSON.stringify(ask).includes(JSON.stringify(request?.client ?? null));

  /** @type {Forge["post"]} */
  post = (liar, lies, to) => {
    const messages = lies.map(({ message }) => (message.from === liar ? this.signed(message) : message));
    this.board.request(liar, { messages, to });
  };
}
