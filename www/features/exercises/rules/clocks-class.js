// The rules of a class VectorClockStore. They compare what a node would answer with what its clients have read and
// written. Clocks only help to find the line, so they can have any design: one for each key, dots, and so on.

import { formatValue } from "../judge.js";
import { History, wordsOf } from "./clocks-history.js";
import { BrokenRule, entryOf, isEqual, keyOf } from "./monitor.js";

/** @typedef {import("./steps.js").Step} Step */
/** @typedef {import("./steps.js").Json} Json */
/** @typedef {import("./clocks-history.js").Access} Access */
/**
 * What a node has for a key: the answer of `get`, and the entries of `store` if that has the starter's form.
 * @typedef {{ value: Json, clock: Json, versions: { value: Json, clock: Json }[] }} View
 */

const RULES = {
  blind:
    "A write replaces only versions that its client has read, or that its node wrote or returned for this key.",
  kept: "A node keeps each version until a later write replaces it.",
  resolved: "A read of concurrent versions returns all their values.",
  replaced: "A write replaces all versions that its client has read.",
  once: "A node keeps each version once. Two copies of one write are not a conflict.",
  clock:
    "Different values of a key have different clocks. So a resolved version needs a new clock, as a write does.",
  same: "Nodes that know the same writes return the same values.",
  both: "After sync_with, both stores have the same values.",
};

const NEWEST = "_find_concurrent_versions";
/** The line that gives a version its clock. */
const CLOCK_LINE = /\bclock\s*=|VersionedValue\(/;

/** Whether both are counters, and `a` has none above that of `b`. @param {Json} a @param {Json} b */
const isWithin = (a, b) => a && b && Object.keys(a).every((node) => a[node] <= (b[node] ?? 0));

/** @param {Access} access */
const originOf = ({ value, node }) => `${formatValue(value)} from node ${node}`;

/** The place at which a read or a write has chosen its clock. @param {Access} access */
const clockClue = ({ isWrite, place }) => ({
  within: isWrite ? "put" : "_default_resolver",
  place,
  pattern: CLOCK_LINE,
});

/** Judges one key of one node after a step. */
class KeyCheck {
  /** @param {Step} step @param {string} key @param {Access[]} known @param {View} view */
  constructor(step, key, known, view) {
    this.step = step;
    this.key = formatValue(key);
    this.known = known;
    this.view = view;
    this.writes = known.filter((it) => it.isWrite);
    const shown = wordsOf(view.value);
    /** The words of the answer that clients have written. A resolver may add others. */
    this.words = [...new Set(this.writes.flatMap((it) => it.words))]
      .filter((it) => shown.includes(it))
      .sort();
    this.clue = { within: step.op.put ? "put" : step.op.get ? "get" : NEWEST };
  }

  checkKept() {
    const lost = this.writes.find(
      (one) =>
        one.words.some((word) => !this.words.includes(word)) &&
        !this.writes.some((it) => it !== one && it.mayReplace.has(one)),
    );
    if (!lost) return;
    const { versions, value } = this.view;
    const answer = `returns ${formatValue(value)} for ${this.key}`;
    const isStored = versions.some((it) => wordsOf(it.value).includes(lost.words[0]));
    if (isStored || this.step.op.get)
      throw new BrokenRule(RULES.resolved, `${answer}, without ${originOf(lost)}`, {
        within: "_default_resolver",
      });
    const twin = this.writes.find((it) => it !== lost && isEqual(it.value, lost.value));
    const eraser = this.known.find((it) => !it.mayReplace.has(lost) && isWithin(lost.clock, it.clock));
    if (!eraser && twin) {
      // The loss shows only now, because the equal value has hidden it.
      const action = `${answer}, and has lost ${originOf(lost)}. Node ${twin.node} wrote an equal value, but that was another version`;
      throw new BrokenRule(RULES.kept, action, { within: NEWEST });
    }
    if (!eraser) throw new BrokenRule(RULES.kept, `${answer}, and has lost ${originOf(lost)}`, this.clue);
    const action =
      `has erased ${originOf(lost)} for ${this.key}. The version ${originOf(eraser)} was made without reading it, ` +
      `but its clock ${formatValue(eraser.clock)} includes ${formatValue(lost.clock)}`;
    throw new BrokenRule(RULES.blind, action, clockClue(eraser));
  }

  checkReplaced() {
    const laterThan = (/** @type {Access} */ one) => this.writes.find((it) => it.mustReplace.has(one));
    for (const word of this.words) {
      const sources = this.known.filter((it) => it.words.includes(word));
      if (!sources.every(laterThan)) continue;
      const later = /** @type {Access} */ (laterThan(sources[0]));
      const action = `returns ${formatValue(this.view.value)} for ${this.key}, though ${originOf(later)} has replaced ${formatValue(sources[0].value)}`;
      const { clock } = later;
      const rival =
        clock && sources.find((it) => it.clock && (!isWithin(it.clock, clock) || isWithin(clock, it.clock)));
      if (!rival) throw new BrokenRule(RULES.replaced, action, this.clue);
      const reason = `That write has the clock ${formatValue(clock)}, which is not after ${formatValue(rival.clock)}`;
      throw new BrokenRule(RULES.replaced, `${action}. ${reason}`, clockClue(later));
    }
  }

  checkOnce() {
    const { versions, value } = this.view;
    const copiesIn = (/** @type {{ value: Json }[]} */ list, /** @type {Json} */ one) =>
      list.filter((it) => isEqual(it.value, one)).length;
    const twice = versions.find((it) => copiesIn(versions, it.value) > (copiesIn(this.known, it.value) || 1));
    if (twice)
      throw new BrokenRule(RULES.once, `has ${formatValue(twice.value)} twice for ${this.key}`, this.clue);
    const [first] = this.writes;
    if (this.writes.length !== 1 || isEqual(value, first.value)) return;
    const action = `returns ${formatValue(value)} for ${this.key}, though it knows only the write of ${formatValue(first.value)}`;
    throw new BrokenRule(RULES.once, action, this.clue);
  }

  /** @param {Map<string, { value: Json, node: number }>} byClock the single versions that nodes have had so far */
  checkClock(byClock) {
    const { value, clock, versions } = this.view;
    if (clock === null || versions.length !== 1 || !isEqual(versions[0].value, value)) return;
    const first = entryOf(byClock, keyOf([this.key, clock]), () => ({ value, node: this.step.node }));
    if (isEqual(first.value, value)) return;
    const action =
      `has ${formatValue(value)} for ${this.key} with the clock ${formatValue(clock)}. ` +
      `Node ${first.node} has stored ${formatValue(first.value)} with the same clock, so neither can replace the other`;
    // If a resolver has made either version, the mistake is most likely there.
    const makers = [value, first.value].map((one) => this.known.findLast((it) => isEqual(it.value, one)));
    const maker = makers.find((it) => it && !it.isWrite) ?? makers[0];
    throw new BrokenRule(RULES.clock, action, maker ? clockClue(maker) : this.clue);
  }

  /** @param {Map<string, { words: string[], node: number }>} byKnowledge the answers so far */
  checkSame(byKnowledge) {
    const { words, step } = this;
    const knowledge = this.known.map((it) => it.place).sort();
    const first = entryOf(byKnowledge, String(knowledge), () => ({ words, node: step.node }));
    if (isEqual(first.words, words)) return;
    const action = `has ${formatValue(words)} for ${this.key}, but node ${first.node} had ${formatValue(first.words)} after the same writes`;
    throw new BrokenRule(RULES.same, action, this.clue);
  }

  /** @param {View | undefined} other what the other store has after `sync_with` */
  checkOther(other) {
    const otherWords = new KeyCheck(this.step, "", this.known, other ?? NO_VIEW).words;
    if (isEqual(otherWords, this.words)) return;
    const action = `has ${formatValue(this.words)} for ${this.key}, but has left ${formatValue(otherWords)} in the store of node ${this.step.from}`;
    throw new BrokenRule(RULES.both, action, { within: "sync_with" });
  }
}

/** @type {View} */
const NO_VIEW = { value: null, clock: null, versions: [] };

/** @type {import("./monitor.js").Monitor} */
export function watchClocksClass() {
  const history = new History();
  const [byClock, byKnowledge] = [new Map(), new Map()];
  return (step) => {
    const { views, other } = step.notes.at(-1) ?? {};
    history.take(step, views);
    if (!views) return;
    for (const [key, known] of history.knownAt(step.node)) {
      const check = new KeyCheck(step, key, [...known], views[key] ?? NO_VIEW);
      check.checkKept();
      check.checkReplaced();
      check.checkOnce();
      check.checkClock(byClock);
      check.checkSame(byKnowledge);
      if (other) check.checkOther(other[key]);
    }
  };
}
