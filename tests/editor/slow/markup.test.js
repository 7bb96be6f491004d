// The commands that write Markdown. In the cases, | is the cursor, and a pair of them is a selection.
import assert from "node:assert/strict";
import { test } from "node:test";
import { markdownLanguage } from "@codemirror/lang-markdown";
import { EditorState } from "@codemirror/state";
import { continueList, deleteBullet, ticksIn, toggleStyle } from "../../../www/features/editor/markup.js";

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
    ["- milk and |", "- milk and \n- |"],
    ["- a\n  - b\n  - |", "- a\n  - b\n- |"],
    [`${"Far.\n\n".repeat(1000)}- a|`, `${"Far.\n\n".repeat(1000)}- a\n- |`],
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
  assert.equal(press(toggleStyle("**"), "- **|one**\n- **two|**"), "- |one\n- two|");
});

test("while one types, the same key switches a style on and off", () => {
  for (const [sign, before, after] of [
    ["**", "Say **this|**", "Say **this**|"],
    ["**", "Say **this**|", "Say **this|**"],
    ["**", "Say **this |**", "Say **this** |"],
    ["**", "Say **|**", "Say |"],
    ["**", "**|**", "|"],
    ["*", "Say **|**", "Say ***|***"],
    ["*", "Say ***|***", "Say **|**"],
    ["*", "Say *this|*", "Say *this*|"],
    ["**", "**a** |**b**", "**a** |b"],
    ["**", "我们明天见|", "我们明天见**|**"],
    ["**", "见**重要。|**的", "见**重要。**|的"],
  ])
    assert.equal(press(toggleStyle(sign), before), after);
});

test("Backspace removes the bullet of an empty item", () => {
  for (const bullet of ["- ", "- [ ] ", "1. ", "> "])
    assert.equal(press(deleteBullet, `${bullet}a\n${bullet}|`), `${bullet}a\n|`);
  assert.equal(press(deleteBullet, "- a |"), null);
});

test("only a task with words has a tick", () => {
  const source = "- [ ] a\n- [ ] \n  ```\n  - [ ] code\n  ```\n> 1. [x] b";
  assert.deepEqual(ticksIn(source), [3, source.indexOf("x")]);
});
