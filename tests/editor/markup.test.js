// The commands that write Markdown. In the cases, | is the cursor, and a pair of them is a selection.
import assert from "node:assert/strict";
import { test } from "node:test";
import { markdownLanguage } from "@codemirror/lang-markdown";
import { ensureSyntaxTree } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { continueList, ticksIn, toggleStyle } from "../../www/features/editor/markup.js";

/** Returns the text after a command, or null if the command leaves the key to another one. */
function press(command, marked) {
  const [before, selected, after] = marked.split("|");
  const selection = {
    anchor: before.length,
    head: before.length + (after === undefined ? 0 : selected.length),
  };
  let state = EditorState.create({
    doc: marked.replaceAll("|", ""),
    selection,
    extensions: markdownLanguage,
  });
  // On a busy machine, the first parse may stop early. An update takes over the whole tree.
  ensureSyntaxTree(state, state.doc.length, 60_000);
  state = state.update().state;
  if (!command({ state, dispatch: (transaction) => (state = transaction.state) })) return null;
  const { from, to, empty } = state.selection.main;
  return [state.sliceDoc(0, from), ...(empty ? [] : [state.sliceDoc(from, to)]), state.sliceDoc(to)].join(
    "|",
  );
}

test("Enter continues a list, and ends it in an empty item", () => {
  for (const [before, after] of [
    ["- milk|\n- tea", "- milk\n- |\n- tea"],
    ["- [x] rent|", "- [x] rent\n- [ ] |"],
    ["1. one|\n2. two", "1. one\n2. |\n2. two"],
    ["> said|", "> said\n> |"],
    ["- milk\n- |", "- milk\n|"],
    ["Plain words|", null],
    ["```\n- code|\n```", null],
  ])
    assert.equal(press(continueList, before), after);
});

test("bold and italic come and go with the same key", () => {
  for (const [sign, before, after] of [
    ["**", "Please |bring| it", "Please **|bring|** it"],
    ["**", "Please br|ing it", "Please **br|ing** it"],
    ["*", "a **|bold|** word", "a ***|bold|*** word"],
  ]) {
    assert.equal(press(toggleStyle(sign), before), after);
    assert.equal(press(toggleStyle(sign), after), before);
  }
  assert.equal(press(toggleStyle("*"), "a| word |b"), "a *|word|* b");
  assert.equal(press(toggleStyle("**"), "|- one\n- two|"), "- **|one**\n- **two|**");
  assert.equal(press(toggleStyle("**"), "Say |"), "Say **|**");
  assert.equal(press(toggleStyle("**"), "Say **this|**"), "Say this|");
});

test("only a task with words has a tick", () => {
  const source = "- [ ] a\n- [ ] \n  ```\n  - [ ] code\n  ```\n> 1. [x] b";
  assert.deepEqual(ticksIn(source), [3, source.indexOf("x")]);
});
