// Marks what a version added and deleted, compared with an earlier one.

import { presentableDiff } from "@codemirror/merge";
import { Decoration } from "@codemirror/view";
import { InlineWidget, markField } from "./fields.js";

/** The time limit for comparing two long, very different texts. */
const COMPARE_MS = 100;
/** The maximum number of deleted letters to show for one deletion. */
const DELETION_LENGTH_MAX = 2000;

/** @typedef {{ fromA: number, toA: number, fromB: number, toB: number }} Difference from the earlier text A to the later B */

/** @param {string} before @param {string} after @returns {readonly Difference[]} */
export const differencesOf = (before, after) =>
  presentableDiff(before, after, { scanLimit: 2000, timeout: COMPARE_MS });

/** @param {string} text */
function deleted(text) {
  return new InlineWidget(`deleted ${text}`, () => {
    const mark = document.createElement("del");
    mark.className = "was-deleted";
    mark.textContent = text.length > DELETION_LENGTH_MAX ? `${text.slice(0, DELETION_LENGTH_MAX)}…` : text;
    return mark;
  });
}

export const differenceMarks = markField(
  (/** @type {{ before: string, differences: readonly Difference[] }} */ { before, differences }) =>
    differences.flatMap(({ fromA, toA, fromB, toB }) => {
      const lost = Decoration.widget({ widget: deleted(before.slice(fromA, toA)), side: -1 }).range(fromB);
      const added = Decoration.mark({ tagName: "ins", class: "was-added" });
      return [...(toA > fromA ? [lost] : []), ...(toB > fromB ? [added.range(fromB, toB)] : [])];
    }),
);
