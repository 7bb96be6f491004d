// Commands that write Markdown: the next item of a list, bold and italic, and the tick of a task.

import { insertNewlineContinueMarkupCommand, markdownLanguage } from "@codemirror/lang-markdown";
import { syntaxTree } from "@codemirror/language";
import { EditorSelection } from "@codemirror/state";

/** @typedef {import("@codemirror/state").StateCommand} Command */
/** @typedef {import("@codemirror/state").EditorState} EditorState */

const STYLES = { "**": "StrongEmphasis", "*": "Emphasis" };

const continueMarkup = insertNewlineContinueMarkupCommand({ nonTightLists: false });

/**
 * Begins the next item of a list or the next line of a quote. In an empty item it ends the list.
 * The items below keep their numbers. If two writers renumbered them, each of those lines would have a conflict.
 * @type {Command}
 */
export const continueList = ({ state, dispatch }) =>
  !state.readOnly &&
  continueMarkup({
    state,
    dispatch(whole) {
      if (state.selection.ranges.length > 1) return dispatch(whole);
      /** @type {import("@codemirror/state").ChangeSpec[]} */
      const changes = [];
      whole.changes.iterChanges((from, to, _from, _to, insert) => {
        if (from <= state.selection.main.head) changes.push({ from, to, insert });
      });
      dispatch(
        state.update({ changes, selection: whole.selection, scrollIntoView: true, userEvent: "input" }),
      );
    },
  });

/**
 * The bold or italic passage that holds a range, with its signs.
 * @param {EditorState} state
 * @param {import("@codemirror/state").SelectionRange} range
 * @param {keyof typeof STYLES} sign
 */
function styledAround(state, { from, to }, sign) {
  for (let at = syntaxTree(state).resolveInner(from, 1); at.parent; at = at.parent)
    if (at.name === STYLES[sign] && to <= at.to) return at;
  return null;
}

/**
 * Puts a sign around the selected part of each line, or around the word at the cursor. If it is there, it goes away.
 * @param {keyof typeof STYLES} sign
 * @returns {Command}
 */
export const toggleStyle =
  (sign) =>
  ({ state, dispatch }) => {
    if (state.readOnly) return true;
    const spec = state.changeByRange((range) => {
      const styled = styledAround(state, range, sign);
      if (styled) {
        const starts = [styled.from, styled.to - sign.length];
        const changes = state.changes(starts.map((from) => ({ from, to: from + sign.length })));
        return { changes, range: range.map(changes) };
      }
      const { from, to } = (range.empty && state.wordAt(range.head)) || range;
      // Markdown takes a sign only beside a letter, and a line's bullet must stay in front.
      const parts = [
        ...state.sliceDoc(from, to).matchAll(/^((?:[ \t]|(?:[-*+>]|#+|\d+\.|\[[ x]\]) )*)(.*\S)/gm),
      ];
      const places = parts.flatMap(({ index, 0: all, 1: bullet }) => [
        index + bullet.length,
        index + all.length,
      ]);
      const changes = (parts.length > 0 ? places : [0, 0]).map((at) => ({ from: from + at, insert: sign }));
      const [first, last] = [changes[0].from, changes[changes.length - 1].from];
      const end = last + (changes.length - 1) * sign.length;
      return range.empty
        ? { changes, range: EditorSelection.cursor(range.head + sign.length) }
        : { changes, range: EditorSelection.range(first + sign.length, end) };
    });
    dispatch(state.update(spec, { scrollIntoView: true, userEvent: "input.style" }));
    return true;
  };

/**
 * The position of each task's tick, between its brackets. A task without words is plain text in the preview.
 * @param {string} source in Markdown
 */
export function ticksIn(source) {
  /** @type {number[]} */
  const ticks = [];
  markdownLanguage.parser.parse(source).iterate({
    enter({ name, from, to }) {
      if (name === "TaskMarker" && /^ +\S/.test(source.slice(to))) ticks.push(from + 1);
    },
  });
  return ticks;
}
