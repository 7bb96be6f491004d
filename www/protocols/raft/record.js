// What the pictures need from the past of a run: commits, elections and the clients' operations.

/** @typedef {{ id: number, text: string, result: string | null }} Operation `id` is its latest event */
/** @typedef {import("../common/facts.js").RaftFacts} RaftFacts */

/** How many operations of each client the record keeps. */
const OPERATIONS_KEPT = 2;

class Past {
  /** How many facts have been read. */
  count = 0;
  /** The highest index that any leader has committed. */
  highest = 0;
  /** For each term, the last entry of that term that each leader has committed. @type {Map<number, Map<number, number>>} */
  commits = new Map();
  /** The highest committed index at each node's last crash. @type {Map<number, number>} */
  atCrash = new Map();
  /** The voters of each node's last victory. @type {Map<number, number[]>} */
  voters = new Map();
  /** The last operations of each client, oldest first. @type {Map<number, Operation[]>} */
  operations = new Map();

  /** @param {TraceEvent} event */
  read(event) {
    const { kind, name, node, client } = event;
    const fact = /** @type {RaftFacts} */ (event.fact);
    if (client !== null) return this.readOperation(client, event);
    if (node === null) return;
    if (kind === "action" && name === "crash") this.atCrash.set(node, this.highest);
    if (kind !== "milestone") return;
    if (name === "elected") this.voters.set(node, fact.elected.votes);
    if (name !== "committed") return;
    const { term, index } = fact.committed;
    this.commits.set(term, (this.commits.get(term) ?? new Map()).set(node, index));
    this.highest = Math.max(this.highest, index);
  }

  /** @param {number} client @param {TraceEvent} event */
  readOperation(client, event) {
    const { id, kind, name: text } = event;
    const known = this.operations.get(client) ?? [];
    if (kind === "request")
      this.operations.set(client, [...known, { id, text, result: null }].slice(-OPERATIONS_KEPT));
    else if (["answer", "refused", "give_up"].includes(kind) && known.length > 0)
      known[known.length - 1] = { id, text, result: resultOf(event) };
  }
}

/** The result of an operation in words. @param {TraceEvent} event the event that ended it */
export const resultOf = ({ kind, text }) =>
  ({ refused: "refused", give_up: "gave up" })[kind] ?? text.split(" → ").at(-1) ?? "";

/** The past of each run, by the run's first event. @type {WeakMap<TraceEvent, Past>} */
const known = new WeakMap();

/** Returns the past up to a moment. During playback it reads only the new facts. @param {Moment} moment */
export function pastOf(moment) {
  const facts = moment.facts();
  if (facts.length === 0) return new Past();
  const old = known.get(facts[0]);
  const past = old && old.count <= facts.length ? old : new Past();
  while (past.count < facts.length) past.read(facts[past.count++]);
  known.set(facts[0], past);
  return past;
}
