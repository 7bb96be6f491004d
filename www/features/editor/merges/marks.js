// Marks conflicts and unseen changes in the editor.

import { Decoration } from "@codemirror/view";
import { InlineWidget, markField } from "../marks.js";

const DELETION_LENGTH_MAX = 200;

export const conflictMarks = markField((/** @type {import("./conflicts.js").Conflict[]} */ conflicts) => {
  const mark = Decoration.mark({
    class: "in-conflict",
    attributes: { title: "Both sides edited this place" },
  });
  return conflicts.map(({ from, to }) => mark.range(from, to));
});

/** A style draws the words, so that the browser's search and spell checker skip them. @param {string} words */
const deleted = (words) =>
  new InlineWidget(words, () => {
    const mark = document.createElement("del");
    mark.className = "unseen-deleted";
    mark.dataset.words =
      words.length > DELETION_LENGTH_MAX ? `${words.slice(0, DELETION_LENGTH_MAX)}…` : words;
    return mark;
  });

export const unseenMarks = markField((/** @type {{ from: number, to: number, lost: string }[]} */ changes) =>
  changes.flatMap(({ from, to, lost }) => [
    ...(lost ? [Decoration.widget({ widget: deleted(lost), side: -1 }).range(from)] : []),
    ...(from < to ? [Decoration.mark({ tagName: "ins", class: "unseen-added" }).range(from, to)] : []),
  ]),
);
