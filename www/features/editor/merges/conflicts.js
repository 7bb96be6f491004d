// A conflict is a place that both sides of a merge edited. It is an annotation, so everybody sees it until somebody
// settles it.

import { fieldsOf } from "../../../lib/unchecked.js";
import { VALUE_MAX } from "../annotations.js";
import { fingerprint, passageOf, rangeOf } from "../passages.js";
import { isReplicaName } from "../people.js";
import { overlapsOf } from "./overlaps.js";

/** @typedef {import("./overlaps.js").Counts} Counts */
/** `isWhole` is false if only the start of a long wording is stored. @typedef {{ words: string, isWhole: boolean, writers: string[] }} Side */
/** @typedef {{ id: string, from: number, to: number, before: string, sides: Side[] }} Conflict */

const CONFLICT = "conflict/";
const SETTLED = "conflict-settled/";
const EXCERPT_MAX = 1000;
const WRITERS_MAX = 50;

const excerpt = (/** @type {string} */ words) =>
  words.length > EXCERPT_MAX ? `${words.slice(0, EXCERPT_MAX).toWellFormed()}…` : words;

/** The replicas that have more operations in `later`. @param {Counts} earlier @param {Counts} later */
export const writersBetween = (earlier, later) =>
  [...later].filter(([name, count]) => count > (earlier.get(name) ?? 0)).map(([name]) => name);

/** @param {SharedText} text @param {import("./overlaps.js").Merge} merge */
export function recordConflicts({ replica, annotations }, merge) {
  const writers = merge.sides.map((side) => writersBetween(merge.base, side));
  if (writers.some((each) => each.length === 0)) return;
  // Both sides may find the same conflict, so both must derive the same key.
  const id = fingerprint(
    [[...merge.base].filter(([, count]) => count > 0).sort(), writers.flat().sort()].join(),
  );
  let end = 0;
  const stretches = replica
    .attribution()
    .map(({ replica, len }) => ({ replica, from: end, to: (end += len) }));
  for (const { from, to, start, before, wordings, merged } of overlapsOf(replica, merge)) {
    const here = stretches.filter((each) => each.from < to && each.to > from).map((each) => each.replica);
    const sides = wordings.map((words, k) => {
      const isWhole = JSON.stringify(words).length < VALUE_MAX / 3;
      // A deletion leaves no letters that name its writer.
      const known = writers[k].filter((name) => here.includes(name));
      const names = known.length > 0 ? known : writers[k];
      return { words: isWhole ? words : excerpt(words), isWhole, writers: names.slice(0, WRITERS_MAX) };
    });
    const key = `${CONFLICT}${id}-${start}`;
    const value = {
      ...passageOf(replica, { from, to }),
      before: excerpt(before),
      merged: fingerprint(merged),
      sides,
    };
    if (!annotations.get(key)) annotations.set(key, value);
  }
}

/** @param {unknown} side @returns {side is Side} */
function isSide(side) {
  const { words, writers } = fieldsOf(side);
  return typeof words === "string" && Array.isArray(writers) && writers.every(isReplicaName);
}

/**
 * Lists the open conflicts in text order. Deleting the place, or editing it into one of the wordings, closes a conflict.
 * @param {SharedText} text @returns {Conflict[]}
 */
export function conflictsOf({ replica, annotations }) {
  let whole = "";
  return annotations
    .under(CONFLICT)
    .flatMap(([id, value]) => {
      const { before, merged, sides } = fieldsOf(value);
      const settled = annotations.get(SETTLED + id);
      const range = settled === "kept" ? null : rangeOf(replica, value);
      if (!range || range.from === range.to) return [];
      if (typeof before !== "string" || !Array.isArray(sides) || !sides.every(isSide)) return [];
      const now = (whole ||= replica.text()).slice(range.from, range.to);
      // Undoing a choice brings the merged wording back, and the conflict with it.
      const isClosed = fingerprint(now) !== merged && (settled || sides.some(({ words }) => words === now));
      return isClosed ? [] : [{ id, ...range, before, sides }];
    })
    .sort((a, b) => a.from - b.from);
}

/** @param {SharedText} text @param {string} id @param {"kept" | "replaced"} how */
export const settleConflict = ({ annotations }, id, how) => annotations.set(SETTLED + id, how);
