// What the pictures remember of a run: the letter of each request, and what each replica has committed.

import { colourOf } from "../../run/picture/drawing.js";
import { opWords, requestName, resultWords } from "../common/operations.js";
import { clusterOf, violatedNumber } from "./cluster.js";
import { saidBy } from "./messages.js";

/** @typedef {import("./messages.js").Said} Said */
/** A request as the pictures show it. @typedef {{ letter: string, colour: Colour, op: string, id?: string, read?: string }} Request `read`: the key, if it is a read */
/** @typedef {import("../../run/picture/types").Colour} Colour */

/** X is kept for forged requests. */
const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWYZ";
/** The order of the colours. Neighbours are easy to tell apart. */
const TONES = [1, 2, 3, 6, 4, 5];
/** The pictures read messages and full states only up to this many nodes. */
export const DETAILED_MAX = 13;

/** @type {Request} */
export const UNKNOWN = { letter: "?", colour: "soft", op: "unknown request" };
/** @type {Request} */
export const EMPTY = { letter: "–", colour: "soft", op: "left empty" };
export const FORGED = "X";

/** A to Z, then AA, AB and so on. @param {number} index */
function letterOf(index) {
  const { length } = LETTERS;
  return (index < length ? "" : LETTERS[(Math.floor(index / length) - 1) % length]) + LETTERS[index % length];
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

  /** @param {TraceEvent} event */
  take({ kind, name, node, request, data, notes, fact }) {
    if (kind === "milestone" && node !== null) this.addFact(name, node, /** @type {any} */ (fact[name]));
    if (!request) return;
    const { op, result } =
      /** @type {{ op: import("../common/operations.js").RegisterOp, result?: unknown }} */ (data);
    const id = requestName(request);
    if (kind === "request") this.addRequest(id, op, String(notes?.digest));
    const answered = kind === "answer" && this.requests.get(id);
    if (answered) answered.result = resultWords(result);
  }

  /** @param {string} id @param {import("../common/operations.js").RegisterOp} op @param {string} digest */
  addRequest(id, op, digest) {
    const index = this.requests.size;
    const colour = colourOf(TONES[index % TONES.length]);
    const request = { letter: letterOf(index), colour, op: opWords(op) ?? "", id, read: op.get };
    this.requests.set(id, request);
    this.digests.set(digest, request);
    this.newest = id;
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

const RECORD = {
  start: () => new RunRecord(),
  take: (/** @type {RunRecord} */ record, /** @type {TraceEvent} */ event) => record.take(event),
};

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
 * @property {import("./cluster.js").ClusterFacts} cluster
 * @property {number} violated the number that the first violation is about, or 0
 * @property {(digest: string | null | undefined) => Request} named returns the request that has a digest
 * @property {Said[]} said none in a large cluster
 * @property {PbftView[]} views none in a large cluster
 */

/** Returns what is known at a moment. @param {Moment<PbftView>} moment @returns {Knowledge} */
export function knowledgeOf(moment) {
  const { nodes, mark, violations } = moment;
  const record = moment.fold(RECORD);
  const violated = violatedNumber(violations) ?? 0;
  const isDetailed = nodes.length <= DETAILED_MAX;
  // Only a step or a violation asks for an old number. Otherwise the messages of the last few requests are enough.
  const count = mark.focus || violated > 0 ? Infinity : 100 + 10 * nodes.length ** 2;
  const said = isDetailed ? saidBy(moment, count) : [];
  const views = isDetailed ? nodes.map(({ id }) => moment.detail(id).view) : [];
  const strangers = strangersIn(record, said, views);
  /** @type {Knowledge["named"]} */
  const named = (digest) =>
    digest === "null" ? EMPTY : (record.digests.get(digest ?? "") ?? strangers.get(digest ?? "") ?? UNKNOWN);
  return { record, cluster: clusterOf(moment), violated, named, said, views };
}
