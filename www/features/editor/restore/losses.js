// Finds the words of other people that a restore removes.
// The restore runs on a copy first, and its patches show whose words would go.

import { writtenBy } from "../model/passages.js";
import { changesOf } from "../model/patches.js";

/** @import { Person } from "../model/people/names.js" */
/** @typedef {import("../model/passages.js").Range} Range */
/** One person's words, and their ranges in the text before the restore. @typedef {{ person: Required<Person>, words: string, ranges: Range[] }} Loss */

/** Words of this length are the same words if the restore brings them back, even inside a longer line. */
const DISTINCT_LENGTH = 20;

/**
 * @param {import("../model/text").Parts<"author" | "people" | "replica">} text
 * @param {Uint8Array} version the version to which the patches apply
 * @param {TextPatch[]} patches
 * @returns {Loss[]}
 */
export function lossesOf(text, version, patches) {
  const { text: before, authors } = text.replica.at(version);
  /** @type {Range[]} */
  const removed = [];
  /** @type {string[]} */
  const returned = [];
  changesOf(patches, before.length).iterChanges((from, to, _fromB, _toB, inserted) => {
    const words = inserted.toString();
    if (from < to && words.trim() !== before.slice(from, to).trim()) removed.push({ from, to });
    // If Bob has changed "1" to "2" and "2" to "3", then the "2" that returns is not his.
    if (from === to || inserted.lines > 1 || words.length >= DISTINCT_LENGTH) returned.push(words);
  });
  const isReturned = matcherOf(returned.join("\n"));
  /** @type {Map<string, Loss>} */
  const losses = new Map();
  for (const { from, to, ...person } of within(
    writtenBy(authors, (replica) => text.author(replica)),
    removed,
  )) {
    if (text.people.isMe(person) || isReturned(before.slice(from, to))) continue;
    const loss = losses.get(person.id) ?? { person, words: "", ranges: [] };
    losses.set(person.id, loss);
    for (const { 0: line, index } of before.slice(from, to).matchAll(/[^\n]*\n|[^\n]+/g)) {
      if (isReturned(line)) continue;
      const isApart = loss.ranges.length > 0 && loss.ranges.at(-1)?.to !== from + index;
      loss.words += isApart ? ` … ${line}` : line;
      loss.ranges.push({ from: from + index, to: from + index + line.length });
    }
  }
  return [...losses.values()].filter(({ ranges }) =>
    ranges.some(({ from, to }) => before.slice(from, to).trim()),
  );
}

/** A restore takes a moved or retyped passage back to its old place, which loses nothing. @param {string} returned */
function matcherOf(returned) {
  const lines = new Set(returned.split("\n").map((line) => line.trim()));
  return (/** @type {string} */ passage) => {
    const words = passage.trim();
    return (
      words !== "" && (lines.has(words) || (words.length >= DISTINCT_LENGTH && returned.includes(words)))
    );
  };
}

/** The parts of some stretches that lie in some ranges. Both are sorted. @template {Range} T @param {T[]} stretches @param {Range[]} ranges */
function* within(stretches, ranges) {
  for (let s = 0, r = 0; s < stretches.length && r < ranges.length;) {
    const [stretch, range] = [stretches[s], ranges[r]];
    const [from, to] = [Math.max(stretch.from, range.from), Math.min(stretch.to, range.to)];
    if (from < to) yield { ...stretch, from, to };
    if (stretch.to <= range.to) s++;
    else r++;
  }
}
