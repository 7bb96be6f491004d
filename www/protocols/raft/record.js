// What the pictures need from the past of a run: commits, elections and the clients' operations.

import { requestName, resultWords } from "../common/operations.js";

/** @typedef {import("./values.js").Op} Op */
/** @typedef {{ id: number, client: number, op: Op, result: string | null }} Operation `id` is its latest event */
/** @typedef {import("../common/facts.js").RaftFacts} RaftFacts */

/** How many operations of each client the pictures list. */
const OPERATIONS_KEPT = 2;

class Past {
  /** The highest index that any leader has committed. */
  highest = 0;
  /** The highest committed index at each node's last crash. @type {Map<number, number>} */
  atCrash = new Map();
  /** The voters of each node's last victory. @type {Map<number, number[]>} */
  voters = new Map();
  /** The last operations of each client, oldest first. @type {Map<number, Operation[]>} */
  operations = new Map();
  /** The operation of each request, by a name such as "c0#1". @type {Map<string, Op>} */
  requests = new Map();
  /** The operations that got a result, oldest first. @type {Operation[]} */
  answered = [];

  /** @param {TraceEvent} event */
  take(event) {
    const { kind, name, node, request } = event;
    const fact = /** @type {RaftFacts} */ (event.fact);
    if (request) return this.takeOperation(request, event);
    if (node === null) return;
    if (kind === "action" && name === "crash") this.atCrash.set(node, this.highest);
    if (kind !== "milestone") return;
    if (name === "elected") this.voters.set(node, fact.elected.votes);
    if (name === "committed") this.highest = Math.max(this.highest, fact.committed.index);
  }

  /** @param {{ client: number, serial: number }} request @param {TraceEvent} event */
  takeOperation(request, { id, kind, data }) {
    const { client } = request;
    const { op, result } = /** @type {{ op: Op, result?: unknown }} */ (data);
    const known = this.operations.get(client) ?? [];
    if (kind === "request") {
      this.requests.set(requestName(request), op);
      this.operations.set(client, [...known, { id, client, op, result: null }].slice(-OPERATIONS_KEPT));
    }
    const words = { answer: resultWords(result), refused: "refused", give_up: "gave up" }[kind];
    if (words === undefined || known.length === 0) return;
    known[known.length - 1] = { id, client, op, result: words };
    if (kind === "answer") this.answered.push(known[known.length - 1]);
  }
}

const PAST = {
  start: () => new Past(),
  take: (/** @type {Past} */ past, /** @type {TraceEvent} */ event) => past.take(event),
};

/** @param {Moment} moment */
export const pastOf = (moment) => moment.fold(PAST);
