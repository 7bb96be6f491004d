// Finds the places that both sides of a merge edited. It compares the letters' identities, so repeated words cannot
// mislead it as they would mislead a diff.

import { Text } from "@codemirror/state";
import { textReplica } from "../../../wasm/text.js";
import { joinRanges } from "../passages.js";
import { changesOf } from "../patches.js";
import { freshReplicaName } from "../people.js";
import { writeVersion } from "../version.js";

/** @typedef {Map<string, number>} Counts */
/** @typedef {import("../passages.js").Range} Range */
/** The version that both sides had, and the version of each side. @typedef {{ base: Counts, sides: Counts[] }} Merge */

/** Chinese and Japanese have no spaces, so their characters do not extend a word. Nor do surrogates. */
const IN_WORD = /[^\s\u2e80-\u9fff\ud800-\udfff\uff00-\uffef]/;
const WORD_MAX = 40;

/** The changes that turn the current text into each version. @param {TextReplica} replica @param {Counts[]} versions */
function changesTo(replica, versions) {
  const document = replica.encode();
  return versions.map((version) => {
    const copy = textReplica(freshReplicaName());
    try {
      copy.applyQuietly(document);
      return changesOf(copy.revert(writeVersion(version), copy.version()), replica.length);
    } finally {
      copy.free();
    }
  });
}

/** @param {string} text @param {number} start @param {number} end @returns {Range} */
function wholeWords(text, start, end) {
  let [from, to] = [start, end];
  while (start - from < WORD_MAX && IN_WORD.test(text.charAt(from - 1))) from--;
  while (to - end < WORD_MAX && IN_WORD.test(text.charAt(to))) to++;
  return { from, to };
}

/** An empty place cannot be marked, so it gets a neighbouring character. @param {string} text @param {Range} place */
function markable(text, { from, to }) {
  if (from < to) return { from, to };
  const previous = [...text.slice(Math.max(0, from - 2), from)].at(-1);
  const [next = ""] = text.slice(to, to + 2);
  return previous ? { from: from - previous.length, to } : { from, to: to + next.length };
}

/** Whether the merge has only put the sides' lines one after another. @param {string} before @param {string[]} wordings @param {string} merged */
function addsLines(before, wordings, merged) {
  const linesOf = (/** @type {string} */ words) => words.split("\n").filter(Boolean);
  const written = new Set(wordings.flatMap(linesOf));
  return (
    wordings.every((each) => each.includes(before)) && linesOf(merged).every((line) => written.has(line))
  );
}

/**
 * @param {TextReplica} replica
 * @param {Merge} merge
 * @returns {(Range & { start: number, before: string, wordings: string[], merged: string })[]} `start` is the position in the base
 */
export function overlapsOf(replica, { base, sides }) {
  const text = replica.text();
  const doc = Text.of(text.split("\n"));
  const versions = changesTo(replica, [base, ...sides]).map((changes) => ({
    changes,
    doc: changes.apply(doc),
  }));
  /** @type {Range[]} */
  const edited = [];
  for (const { changes } of versions)
    changes.iterChangedRanges((from, to) => edited.push(wholeWords(text, from, to)));
  const places = joinRanges(joinRanges(edited).map((place) => markable(text, place)));
  const cutouts = versions.map(({ changes, doc }) =>
    mapPlaces(places, changes).map(({ from, to }) => ({ from, words: doc.sliceString(from, to) })),
  );
  return places.flatMap(({ from, to }, k) => {
    const [before, ...wordings] = cutouts.map((each) => each[k].words);
    const merged = text.slice(from, to);
    const agree = wordings.every((each) => each === merged);
    if (from === to || agree || wordings.includes(before) || addsLines(before, wordings, merged)) return [];
    return [{ from, to, start: cutouts[0][k].from, before, wordings, merged }];
  });
}

/** Maps sorted ranges that contain all changes, in one pass. @param {Range[]} places @param {import("@codemirror/state").ChangeSet} changes */
function mapPlaces(places, changes) {
  /** @type {{ end: number, shift: number }[]} */
  const shifts = [];
  changes.iterChangedRanges((_from, end, _newFrom, newEnd) => shifts.push({ end, shift: newEnd - end }));
  let [next, shift] = [0, 0];
  return places.map((place) => {
    const from = place.from + shift;
    while (shifts[next]?.end <= place.to) shift = shifts[next++].shift;
    return { from, to: place.to + shift };
  });
}
