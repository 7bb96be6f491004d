// Reduces a paste over a selection to what differs. The rest keeps its authors, its comments and the edits of others.

import { diff } from "@codemirror/merge";
import { ChangeSet } from "@codemirror/state";

/** @typedef {{ from: number, to: number, insert: string }} Change */

/** Texts are compared line by line, and the lines that differ word by word. */
const UNITS = [/[^\n]*\n|[^\n]+/g, /[\p{L}\p{N}\p{M}]+|[^]/gu];
/** Beyond these limits, the comparison becomes less precise. */
const DIFF_LIMITS = { scanLimit: 2000, timeout: 100 };
/** The comparison takes each unit as one character, and surrogates start here. */
const UNITS_MAX = 0xd800;

/**
 * Returns changes with the same result that replace less.
 * @param {ChangeSet} changes
 * @param {import("@codemirror/state").Text} doc before the changes
 */
export function narrowed(changes, doc) {
  /** @type {Change[][]} */
  const all = [];
  changes.iterChanges((from, to, _from, _to, inserted) => {
    const change = { from, to, insert: inserted.toString() };
    all.push(narrow(change, change.insert && doc.sliceString(from, to), UNITS));
  });
  return ChangeSet.of(all.flat(), doc.length, "\n");
}

/**
 * @param {Change} change
 * @param {string} old what it replaces
 * @param {RegExp[]} units
 * @returns {Change[]}
 */
function narrow(change, old, [unit, ...finer]) {
  if (!unit || !old || !change.insert) return [change];
  const parts = compare(old, change.insert, unit).flatMap(({ from, to, insert }) =>
    narrow({ from: change.from + from, to: change.from + to, insert }, old.slice(from, to), finer),
  );
  const starts = [change.from, ...parts.map(({ to }) => to)];
  const kept = starts
    .map((start, k) => old.slice(start - change.from, (parts[k]?.from ?? change.to) - change.from))
    .join("");
  // An equal line always stays. But other words that only share blanks and articles with the old ones are one replacement.
  const isAlike =
    finer.length > 0 ? /\S/.test(kept) : 2 * kept.length > Math.min(old.length, change.insert.length);
  return isAlike ? parts : [change];
}

/**
 * The changes from one text to another, in whole units.
 * @param {string} before
 * @param {string} after
 * @param {RegExp} unit
 * @returns {Change[]}
 */
function compare(before, after, unit) {
  const [a, b] = [before, after].map((text) => text.match(unit) ?? []);
  const inB = new Set(b);
  /** The units that both texts have. The others of each text share one code. @type {Map<string, number>} */
  const codes = new Map();
  for (const each of a)
    if (inB.has(each) && !codes.has(each) && codes.size + 2 < UNITS_MAX) codes.set(each, codes.size + 2);
  const [codesA, codesB] = [a, b].map((all, own) =>
    all.map((each) => String.fromCharCode(codes.get(each) ?? own)).join(""),
  );
  const starts = [0];
  for (const each of a) starts.push(starts[starts.length - 1] + each.length);
  return diff(codesA, codesB, DIFF_LIMITS).map(({ fromA, toA, fromB, toB }) => ({
    from: starts[fromA],
    to: starts[toA],
    insert: b.slice(fromB, toB).join(""),
  }));
}
