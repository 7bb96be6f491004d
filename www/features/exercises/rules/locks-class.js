// The rules of `DistributedLockManager`. Each call must take effect at one moment between its start and its answer
// (linearizability, Herlihy and Wing 1990). The watcher keeps all states that fit the answers so far.

import { blameAnswer, blameHolders, blameMistake } from "./locks-class-blame.js";
import { EMPTY_TABLE, afterCall, afterTime, holdersOf, keyOfTable, waitsTwice } from "./locks-class-table.js";
import { isEqual, majorityOf } from "./monitor.js";

/** @typedef {import("./steps.js").Step} Step */
/** @typedef {import("./steps.js").Json} Json */
/** @typedef {import("./locks-class-table.js").Table} Table */
/**
 * @typedef {object} CallFacts
 * @property {Step} step in which it began
 * @property {Json} op
 * @property {number} term
 * @property {Set<number>} heard the nodes from which its node has received a message since
 * @property {boolean} [isLost] whether it has ended without a known result
 * @property {{ step: Step, note: Json, isAlone: boolean }} [end] `isAlone`: it was answered before a majority could know of it
 */
/** @typedef {import("./locks-class-table.js").Call & CallFacts} Call */

/** With more states than this, the rest of a run is not judged. */
const TABLES_MAX = 3000;
/** On a calm network, a call takes effect within this time, even if it then waits for its lock. */
const EFFECT_MS = 30;
const RESULTS = {
  acquire: { true: ["granted", "granted late"], false: ["waits", "refused", "granted late"] },
  release: { true: ["released"], false: ["kept"], null: ["released", "kept"] },
};

class LockWatcher {
  /** Empty once an owner waits twice for one lock: the exercise does not say what follows. @type {Table[]} */
  tables = [EMPTY_TABLE];
  /** @type {Call[]} */
  calls = [];
  /** @type {Call[]} the calls that have no result yet */
  open = [];
  /** The latest term in which a leader has served, and since when. */
  leader = { term: 0, since_ms: 0 };

  /** @param {import("./monitor.js").Setup} setup */
  constructor({ nodes, responds }) {
    this.majority = majorityOf(nodes);
    this.responds = responds;
  }

  /** @param {Step} step */
  take(step) {
    for (const call of this.open.filter((it) => it.step.node === step.node)) {
      if (step.kind === "start") call.isLost = true;
      if (step.kind === "message") call.heard.add(step.from);
    }
    for (const note of step.notes) {
      if (note.term > this.leader.term) this.leader = { term: note.term, since_ms: step.at_ms };
      if (note.kind === "call") this.begin(step, note);
      if (note.kind === "return") this.end(step, note);
      // A leader that has been replaced does not know it at once.
      if (note.kind === "holders" && note.term === this.leader.term) this.observe(step, note);
    }
  }

  /** @param {Step} step @param {Json} note */
  begin(step, { op, term }) {
    const kind = "acquire" in op ? "acquire" : "release";
    const lease = (op.timeout ?? Infinity) * 1000;
    const call = { id: this.calls.length, kind, lock: op[kind], owner: op.by, lease, at_ms: step.at_ms };
    this.calls.push({ ...call, step, op, term, heard: new Set() });
    this.open.push(this.calls[call.id]);
  }

  /** @param {Step} step @param {Json} note */
  end(step, note) {
    const call = this.open.findLast((it) => it.step.node === step.node && it.step.client === note.client);
    if (!call) return;
    call.end = { step, note, isAlone: call.heard.size + 1 < this.majority };
    // Refusing a release changes nothing, so a leader that has been replaced may do it alone.
    call.isLost = !note.is_known || (call.kind === "release" && !note.result && call.term < this.leader.term);
    if (call.isLost) return;
    /** @type {string[]} */
    const outcomes = Reflect.get(RESULTS, call.kind)[String(note.result)];
    this.keep(
      step,
      (table) => outcomes.includes(table.outcomes[call.id]),
      (tables) => blameAnswer(this.calls, call, tables),
    );
    this.close([call]);
  }

  /** @param {Step} step @param {Json} note */
  observe(step, note) {
    const due = this.responds ? this.open.filter((it) => it.at_ms + EFFECT_MS <= step.at_ms) : [];
    const hasEffects = (/** @type {Table} */ table) => due.every(({ id }) => id in table.outcomes);
    this.keep(
      step,
      (table) => hasEffects(table) && isEqual(holdersOf(table), note.holders),
      (tables) => blameHolders(this.calls, step, note.holders, tables.filter(hasEffects)),
    );
    // This leader has committed an entry of its own, so an entry of an earlier term is committed by now, or never.
    this.close(this.open.filter((it) => it.isLost && it.term < note.term));
  }

  /** Keeps the states that fit an answer. @param {Step} step @param {(table: Table) => boolean} fits @param {(tables: Table[]) => Error} blame */
  keep(step, fits, blame) {
    const tables = this.reachable(step.at_ms);
    this.tables = tables.filter(fits);
    if (tables.length === 0 || this.tables.some(({ mistake }) => !mistake)) return;
    const mistake = this.tables[0]?.mistake;
    throw mistake
      ? blameMistake(mistake.kind, this.calls[mistake.call.id])
      : blame(tables.filter((it) => !it.mistake));
  }

  /** All states that the open calls and the time can lead to. @param {number} now_ms */
  reachable(now_ms) {
    const tables = new Map(this.tables.map((it) => [keyOfTable(it), it]));
    for (const table of tables.values()) {
      const calls = this.open.filter(({ id }) => !(id in table.outcomes));
      const isUnclear = (/** @type {Call} */ call) => waitsTwice(table, call);
      if (tables.size > TABLES_MAX || (!table.mistake && calls.some(isUnclear))) return [];
      const afterCalls = calls.flatMap((it) =>
        isUnclear(it) ? [] : afterCall(table, it, now_ms, this.leader.since_ms),
      );
      for (const next of [...afterCalls, ...afterTime(table, now_ms)]) tables.set(keyOfTable(next), next);
    }
    return [...tables.values()];
  }

  /** @param {Call[]} calls */
  close(calls) {
    this.open = this.open.filter((it) => !calls.includes(it));
    this.tables = this.tables.map((table) => {
      const outcomes = { ...table.outcomes };
      for (const { id } of calls) delete outcomes[id];
      return { ...table, outcomes };
    });
  }
}

/** @type {import("./monitor.js").Monitor} */
export function watchLocksClass(setup) {
  const watcher = new LockWatcher(setup);
  return (step) => watcher.take(step);
}
