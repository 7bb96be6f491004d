// People at the page's editor, without a browser. Their keys go through the page's own bindings and editing code.
import { EditorState } from "@codemirror/state";
import { applyEdit, applyPatches } from "../../www/features/editor/codemirror/editor-view.js";
import { textKeys } from "../../www/features/editor/codemirror/keys/bindings.js";
import { markdownHighlighting } from "../../www/features/editor/codemirror/markdown.js";
import { conflictsOf, settleConflict } from "../../www/features/editor/model/merges/conflicts.js";
import { conflictMarks } from "../../www/features/editor/codemirror/marks/merges.js";
import { countOf } from "../../www/features/editor/model/version-vector.js";
import { closeEditor, editor, send } from "./text-editors.js";

/** To the page's commands, a typist is the view. */
class Typist {
  text = editor();
  state = EditorState.create({ extensions: [markdownHighlighting, conflictMarks.field] });
  /** Called after each edit, with its number of operations and the text before it. */
  onEdit = () => {};
  /** The reason for each step that an undo or a redo has skipped. */
  skips = [];

  constructor() {
    const view = () => ({
      state: this.state,
      dispatch: (spec) => (this.state = this.state.update(spec).state),
    });
    this.text.hooks.onPatches = (patches, undoes) => applyPatches(view(), patches, undoes);
    this.text.hooks.onSkip = (_, harm) => this.skips.push(harm);
  }

  get words() {
    return this.text.replica.text();
  }

  get ops() {
    return countOf(this.text.replica.version(), this.text.name);
  }

  get marks() {
    return conflictsOf(this.text);
  }

  /** Each edit is an undo step of its own, so no test depends on the clock. */
  edit(run) {
    const { ops, words } = this;
    this.text.steps.end();
    run();
    if (this.ops > ops) this.onEdit(this.ops - ops, words);
    return this;
  }

  dispatch = (spec) => {
    const transaction = spec.startState ? spec : this.state.update(spec);
    if (transaction.docChanged) this.edit(() => applyEdit(this.text, transaction));
    this.state = transaction.state;
    return this;
  };

  select(anchor, head = anchor) {
    return this.dispatch({ selection: { anchor, head } });
  }

  /** Puts the cursor at the | of `place`, or selects what stands between two of them. */
  at(place) {
    const start = this.words.indexOf(place.replaceAll("|", ""));
    if (start < 0) throw new Error(`no ${place} in ${this.words}`);
    const [first, last] = [place.indexOf("|"), place.lastIndexOf("|")];
    return this.select(start + first, start + Math.max(first, last - 1));
  }

  press(name) {
    textKeys.some(({ key, run }) => key === name && run(this));
    return this;
  }

  type(keys) {
    for (const part of keys.match(/\n|.+/g))
      if (part === "\n") this.press("Enter");
      else this.dispatch({ ...this.state.replaceSelection(part), userEvent: "input.type" });
    return this;
  }

  paste(words) {
    return this.dispatch({ ...this.state.replaceSelection(words), userEvent: "input.paste" });
  }

  cut() {
    return this.dispatch({ ...this.state.replaceSelection(""), userEvent: "delete.cut" });
  }

  /** Drags the selection to a position outside it. */
  drag(to) {
    const { from, to: end } = this.state.selection.main;
    const changes = [
      { from, to: end },
      { from: to, insert: this.words.slice(from, end) },
    ];
    return this.dispatch({ changes, userEvent: "move.drop" });
  }

  goBack(which = "undo") {
    this.text.hooks.onPatches(this.text.goBack(which), true);
    return this;
  }

  /** Restores a version, and answers the page's question about the words of others. */
  restore(version, seen = this.text.replica.version(), keeps = true) {
    const spared = keeps ? this.text.restores.preview(version, seen).flatMap(({ ranges }) => ranges) : [];
    this.text.hooks.onPatches(this.text.revert(version, seen, spared), true);
    return this;
  }

  click(mark = this.marks[0], side = mark.sides.at(-1)) {
    return this.edit(() => settleConflict(this.text, mark, side));
  }

  /** Takes all that another has, and searches for conflicts as the page does after a pause. */
  receive(other) {
    send(other.text, this.text);
    const { text, marks, state } = this;
    this.dispatch({ effects: conflictMarks.set.of({ text, conflicts: marks, doc: state.doc }) });
  }
}

export function sync(all) {
  const stateOf = ({ text }) => `${text.replica.version()} ${text.annotations.digest}`;
  for (let round = 0; new Set(all.map(stateOf)).size > 1; round++) {
    if (round > 9) throw new Error("the repairs do not end");
    for (const from of all) for (const to of all) if (stateOf(from) !== stateOf(to)) to.receive(from);
  }
}

/** Calls `play` with `count` typists, in the order of their IDs. All have a text that somebody else wrote. */
export async function withTypists(count, first, play) {
  const all = Array.from({ length: count + 1 }, () => new Typist());
  const [author, ...typists] = all.sort((a, b) => (a.text.name < b.text.name ? -1 : 1));
  author.paste(first);
  for (const each of typists) each.receive(author);
  try {
    play(...typists);
  } finally {
    await Promise.all(all.map(({ text }) => closeEditor(text)));
  }
}
