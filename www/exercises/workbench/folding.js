// Folds the given code that the current part is not about.

import { codeFolding, foldEffect, foldedRanges, unfoldEffect } from "@codemirror/language";

/** @typedef {import("@codemirror/state").EditorState} EditorState */

/** How many functions a folded line names. */
const NAMES_MAX = 3;

export const folding = codeFolding({
  preparePlaceholder: (state, { from, to }) => {
    const heads = state.sliceDoc(from, to).matchAll(/^\s*(?:async )?(?:def|function) (\w+)/gm);
    const names = [...heads].map(([, name]) => name);
    const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : "";
    return `⋯ ${names.slice(0, NAMES_MAX).join(", ")}${more}`;
  },
  placeholderDOM: (_, onclick, label) =>
    Object.assign(document.createElement("span"), {
      className: "folded",
      textContent: label,
      title: "Show this code",
      onclick,
    }),
});

/** The effects that open the folds in a range. @param {EditorState} state */
export function unfolding(state, from = 0, to = state.doc.length) {
  /** @type {import("@codemirror/state").StateEffect<unknown>[]} */
  const effects = [];
  foldedRanges(state).between(from, to, (from, to) => void effects.push(unfoldEffect.of({ from, to })));
  return effects;
}

/** The effects that replace all folds with these. @param {EditorState} state @param {import("./outline.js").Lines[]} folds */
export const refolding = (state, folds) => [
  ...unfolding(state),
  ...folds.map(({ first, last }) =>
    foldEffect.of({ from: state.doc.line(first).from, to: state.doc.line(last).to }),
  ),
];
