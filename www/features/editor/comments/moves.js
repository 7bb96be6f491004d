// Takes comments along when their passage moves. To the replica, a move is a deletion and an unrelated insertion. So
// this module remembers the comments in deleted text, and adds them where the same text is inserted.

import { recall, remember } from "../../../lib/session.js";
import { addPlace, commentsOf } from "../comments.js";
import { fingerprint, passageOf, rangeOf } from "../passages.js";

/**
 * Deleted text, without the white space around it. `passages` are all places where it has been. The ranges of `parts`
 * count from its start.
 * @typedef {object} Cut
 * @property {string} fingerprint
 * @property {import("../passages.js").Passage[]} passages
 * @property {{ id: string, from: number, to: number }[]} parts
 */

/** The cuts are stored, because the user may paste in another tab or after a reload. */
const CUTS = "synod-cuts";
const CUTS_MAX = 20;
/** The cuts, if the browser refuses to store them. @type {Cut[] | null} */
let unstored = null;

/** @returns {Cut[]} */
function recentCuts() {
  const cuts = unstored ?? recall(CUTS, "localStorage");
  return Array.isArray(cuts) ? cuts : [];
}

/** @param {string} text @param {number} at its position */
function trimmed(text, at) {
  const words = text.trim();
  const from = at + text.length - text.trimStart().length;
  return { words, from, to: from + words.length };
}

/** @param {SharedText} shared @param {import("@codemirror/state").Transaction} transaction */
function cutsOf(shared, { changes, startState }) {
  const ranges = commentsOf(shared).flatMap(({ id, ranges }) => ranges.map((range) => ({ id, ...range })));
  /** @type {Cut[]} */
  const cuts = [];
  changes.iterChangedRanges((start, end) => {
    const { words, from, to } = trimmed(startState.sliceDoc(start, end), start);
    const parts = ranges
      .map((each) => ({
        id: each.id,
        from: Math.max(each.from, from) - from,
        to: Math.min(each.to, to) - from,
      }))
      .filter((part) => part.from < part.to);
    if (parts.length > 0)
      cuts.push({
        fingerprint: fingerprint(words),
        passages: [passageOf(shared.replica, { from, to })],
        parts,
      });
  }, true);
  return cuts;
}

/** @param {SharedText} shared @param {Cut[]} cuts @param {ReturnType<typeof trimmed>} inserted */
function paste(shared, cuts, inserted) {
  const { replica } = shared;
  const wanted = fingerprint(inserted.words);
  // If an undo or an earlier paste has brought the text back, this is a copy.
  const isGone = (/** @type {unknown} */ passage) => {
    const range = rangeOf(replica, passage);
    return range !== null && range.to - range.from < inserted.words.length / 2;
  };
  const cut = cuts.find((each) => each.fingerprint === wanted);
  if (!cut?.passages.every(isGone)) return;
  cut.passages.push(passageOf(replica, inserted));
  for (const { id, from, to } of cut.parts)
    addPlace(shared, id, passageOf(replica, { from: inserted.from + from, to: inserted.from + to }));
}

/**
 * @param {SharedText} shared
 * @param {import("@codemirror/state").Transaction} transaction
 * @param {() => void} edit applies the transaction to the replica
 */
export function editWithComments(shared, transaction, edit) {
  const cuts = [...cutsOf(shared, transaction), ...recentCuts()];
  edit();
  if (cuts.length === 0) return;
  transaction.changes.iterChanges(
    (_from, _to, at, _end, text) => paste(shared, cuts, trimmed(text.toString(), at)),
    true,
  );
  const recent = cuts.slice(0, CUTS_MAX);
  unstored = remember(CUTS, recent, "localStorage") ? null : recent;
}
