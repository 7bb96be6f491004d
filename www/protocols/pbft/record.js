// What the pictures remember of a run: the letter of each request, and what each replica has committed, and the lies.

import { colourOf } from "../../run/picture/drawing.js";
import { opNoun, opWords, requestName, resultWords } from "../common/operations.js";
import { clusterOf, violatedNumber } from "./cluster.js";
import { saidBy } from "./messages.js";

/** @typedef {import("./messages.js").Said} Said */
/**
 * A request as the pictures show it.
 * @typedef {object} Request
 * @property {string} letter what a small cell shows: a letter, or the user's own value if it is short
 * @property {Colour} colour
 * @property {string} op in words: "write x = 42"
 * @property {string} [name] of a request that the user has made: "x = 42"
 * @property {string} [id]
 * @property {number} [client]
 * @property {string} [noun] what follows "your" in a sentence
 * @property {string} [read] the key, if it is a read
 */
/** A lie that a node has told. `to` is null for a client. @typedef {{ event: number, node: number, kind: string, message: string, to: number | null, place: [view: number, seq: number] | null }} Lie */
/** The nodes that have heard another number for a request. @typedef {{ id: string, seq: number, nodes: number[] }} SecondStory */
/** @typedef {import("../../run/picture/types").Colour} Colour */

/** X is kept for forged requests. */
const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWYZ";
/** The order of the colours. Neighbours are easy to tell apart. */
const TONES = [1, 2, 3, 6, 4, 5];
/** The pictures read messages and full states only up to this many nodes. */
export const DETAILED_MAX = 13;
/** The record keeps this many lies. */
const LIES_KEPT = 200;

/** @type {Request} */
const UNKNOWN = { letter: "?", colour: "soft", op: "unknown request" };
/** @type {Request} */
export const EMPTY = { letter: "–", colour: "soft", op: "left empty" };
export const FORGED = "X";

/** A to Z, then AA, AB and so on. @param {number} index */
function letterOf(index) {
  const { length } = LETTERS;
  return (index < length ? "" : LETTERS[(Math.floor(index / length) - 1) % length]) + LETTERS[index % length];
}

/** What a small cell shows of the user's request: "42", "x?". @param {import("../common/operations.js").RegisterOp} op */
function shortOf({ put, get }) {
  const text = put ? String(put[1]) : get === undefined ? "" : `${get}?`;
  return text.length <= 2 ? text : "";
}

class RunRecord {
  /** By id, such as "c0#1". @type {Map<string, Request & { result?: string }>} */
  requests = new Map();
  /** The same by digest. @type {Map<string, Request>} */
  digests = new Map();
  /** The id of the newest request. */
  newest = "";
  /** The digest that each node has committed at each number. @type {string[][]} */
  committed = [];
  /** Where a node has skipped a request that it had executed before, as "node seq". @type {Set<string>} */
  skipped = new Set();
  /** The view that each node entered last. @type {number[]} */
  entered = [];
  /** What each node has prepared, oldest first. @type {{ view: number, seq: number, digest: string }[][]} */
  prepared = [];
  /** Where and when each request was executed first, by its id. @type {Map<string, { seq: number, view: number, at_ms: number }>} */
  executed = new Map();
  /** The latest lies, oldest first. @type {Lie[]} */
  lies = [];
  /** By the view and the true number, as "view seq". @type {Map<string, SecondStory>} */
  secondStories = new Map();
  /** The key of the user's latest request, or "" before the first. */
  key = "";

  /** @param {TraceEvent} event @param {Moment} moment */
  take(event, moment) {
    const { kind, name, node, request, data, notes, fact } = event;
    if (kind === "milestone" && node !== null) this.addFact(name, node, /** @type {any} */ (fact[name]));
    if (kind === "milestone" && name === "ordered") this.addOrder(event);
    if (notes && node !== null) this.addNotes(event, node);
    if (!request) return;
    const { op, result } =
      /** @type {{ op: import("../common/operations.js").RegisterOp, result?: unknown }} */ (data);
    const id = requestName(request);
    if (kind === "request") this.addRequest(request, op, String(notes?.digest), moment);
    const answered = kind === "answer" && this.requests.get(id);
    if (answered) answered.result = resultText(answered, result);
  }

  /** @param {import("../../types").RequestId} sent @param {import("../common/operations.js").RegisterOp} op @param {string} digest @param {Moment} moment */
  addRequest(sent, op, digest, moment) {
    const [id, index, { client }] = [requestName(sent), this.requests.size, sent];
    const colour = colourOf(TONES[index % TONES.length]);
    const words = opWords(op) ?? "";
    /** @type {Request} */
    const request = {
      letter: letterOf(index),
      colour,
      op: words,
      noun: opNoun(op),
      id,
      client,
      read: op.get,
    };
    if (moment.clientStates()[client]?.is_own) {
      request.name = op.put ? request.noun : words;
      request.letter = shortOf(op) || request.letter;
      this.key = op.get ?? op.delete ?? (op.put ?? op.cas)?.[0] ?? "";
    }
    this.requests.set(id, request);
    this.digests.set(digest, request);
    this.newest = id;
  }

  /** @param {TraceEvent} event a node's input @param {number} node */
  addNotes({ id: event, at_ms, notes = {} }, node) {
    for (const { seq, digest, request } of notes.executed ?? []) {
      (this.committed[node] ??= [])[seq] = digest;
      const id = request && requestName(request);
      if (id && !this.executed.has(id)) this.executed.set(id, { seq, view: this.entered[node] ?? 0, at_ms });
    }
    if (!notes.lies) return;
    const told = notes.lies.map((/** @type {Lie} */ lie) => ({ ...lie, event, node }));
    this.lies = [...this.lies, ...told].slice(-LIES_KEPT);
  }

  /** Notes who hears another number for a request that the primary has just ordered. @param {TraceEvent} event */
  addOrder({ cause, fact }) {
    const { view, seq, request } = /** @type {any} */ (fact).ordered;
    const told = this.lies.filter(({ event, kind }) => event === cause && kind === "other_number");
    const other = told.find(({ place }) => place && place[1] > seq)?.place?.[1];
    if (other === undefined) return;
    const nodes = told.flatMap(({ to, place }) => (place?.[1] === other ? (to ?? []) : []));
    this.secondStories.set(`${view} ${seq}`, { id: requestName(request), seq: other, nodes });
  }

  /** The number that the primary's own log has for a request, which some may know under `seq`. @param {number} view @param {number} seq @param {string} [digest] */
  trueNumber(view, seq, digest = "") {
    const story = this.secondStories.size > 0 && this.secondStories.get(`${view} ${seq - 1}`);
    return story && story.seq === seq && story.id === this.digests.get(digest)?.id ? seq - 1 : seq;
  }

  /** @param {string} name @param {number} node @param {{ view: number, seq: number, digest: string, from: number }} fact */
  addFact(name, node, { view, seq, digest, from }) {
    if (name === "view_entered") this.entered[node] = view;
    if (name === "committed") (this.committed[node] ??= [])[seq] ??= digest;
    if (name === "duplicate_skipped") this.skipped.add(`${node} ${seq}`);
    if (name === "state_fetched") this.committed[node] = (this.committed[from] ?? []).slice(0, seq + 1);
    if (name === "prepared") (this.prepared[node] ??= []).push({ view, seq, digest });
  }

  /** @param {string | null} id @returns {Request} */
  withId(id) {
    return this.requests.get(id ?? "") ?? UNKNOWN;
  }
}

/** @type {Reader<RunRecord>} */
const RECORD = {
  start: () => new RunRecord(),
  take: (record, event, moment) => record.take(event, moment),
};

/** @param {Moment} moment */
export const recordOf = (moment) => moment.fold(RECORD);

/** A result in words. A liar answers a write with the result of a failed swap. @param {Request} request @param {unknown} result */
export const resultText = ({ read }, result) =>
  result === false && read === undefined ? "failed" : resultWords(result);

/** @param {string} op @param {string} [id] a forged request has the id of a real one @returns {Request} */
const forged = (op, id) => ({ letter: FORGED, colour: "ink", op: `${op} (forged)`, id });

/** The requests behind digests that no client's request has: forged ones, and real ones under a false digest. @param {RunRecord} record @param {Said[]} said @param {PbftView[]} views */
function strangersIn(record, said, views) {
  /** @type {Map<string, Request>} */
  const strangers = new Map();
  for (const { log } of views)
    for (const { digest, op } of log)
      if (digest && !record.digests.has(digest)) strangers.set(digest, forged(op));
  for (const { phase, digest, request: id, words } of said) {
    const real = phase === "pre-prepare" && !record.digests.has(digest) && record.requests.get(id);
    if (real) strangers.set(digest, real.op === words ? real : forged(words, id));
  }
  return strangers;
}

/**
 * @typedef {object} Knowledge
 * @property {RunRecord} record
 * @property {import("../../pkg/types.js").PbftOverview} cluster
 * @property {number} violated the number that the first violation is about, or 0
 * @property {(digest: string | null | undefined) => Request} named returns the request that has a digest
 * @property {Said[]} said none in a large cluster
 * @property {PbftView[]} views none in a large cluster
 */

/** Returns what is known at a moment. @param {Moment<PbftView>} moment @returns {Knowledge} */
export function knowledgeOf(moment) {
  const { nodes, mark, violations } = moment;
  const record = recordOf(moment);
  const violated = violatedNumber(violations) ?? 0;
  const isDetailed = nodes.length <= DETAILED_MAX;
  // Only a step or a violation asks for an old number. Otherwise the messages of the last few requests are enough.
  const looksBack = (mark.focus || violated > 0) && (moment.isStep || !record.key);
  const count = looksBack ? Infinity : 100 + 10 * nodes.length ** 2;
  const said = isDetailed ? saidBy(moment, count) : [];
  const views = isDetailed ? nodes.map(({ id }) => moment.detail(id).view) : [];
  const strangers = strangersIn(record, said, views);
  /** @type {Knowledge["named"]} */
  const named = (digest) =>
    digest === "null" ? EMPTY : (record.digests.get(digest ?? "") ?? strangers.get(digest ?? "") ?? UNKNOWN);
  return { record, cluster: clusterOf(moment), violated, named, said, views };
}
