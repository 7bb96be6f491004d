// Conflicts after a merge, and comments under moves and concurrent changes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState } from "@codemirror/state";
import { moveLines } from "../../www/features/editor/codemirror/keys/commands.js";
import {
  addComment,
  addReply,
  commentsOf,
  editPost,
  removePost,
  setResolved,
} from "../../www/features/editor/model/comments/comments.js";
import {
  conflictsOf,
  noteDeletion,
  settleConflict,
  settleEqual,
} from "../../www/features/editor/model/merges/conflicts.js";
import { followSelection, holdSelection } from "../../www/features/editor/codemirror/follow-moves.js";
import { editWithMoves } from "../../www/features/editor/model/merges/moves.js";
import { applyEdit } from "../../www/features/editor/codemirror/editor-view.js";
import { conflictMarks } from "../../www/features/editor/codemirror/marks/merges.js";
import { narrowed } from "../../www/features/editor/codemirror/narrow-paste.js";
import { reviewOf } from "../../www/features/editor/model/merges/review.js";
import { passageOf } from "../../www/features/editor/model/passages.js";
import { asTyped, changesOf, editsOf, withLinesBelow } from "../../www/features/editor/model/patches.js";
import { editor, send } from "./text-editors.js";

function change(text, changes) {
  const state = EditorState.create({ doc: text.replica.text() });
  editWithMoves(text, editsOf(narrowed(state.changes(changes), state.doc)));
}

function find(text, words) {
  const from = text.replica.text().indexOf(words);
  return { from, to: from + words.length };
}

const replace = (text, words, insert) => change(text, { ...find(text, words), insert });
const mergeFile = (from, to) =>
  to.takeFile({ document: from.replica.encode(), authors: [], annotations: from.annotations.all() });
const wordings = (text) => conflictsOf(text).map(({ sides }) => sides.map(({ words }) => words).sort());
const marked = (text) =>
  commentsOf(text)[0].ranges.map(({ from, to }) => text.replica.text().slice(from, to));

const authors = (text) => text.replica.attribution().map(({ replica }) => text.author(replica).name);

function meet(...texts) {
  for (const _ of texts) for (const from of texts) for (const to of texts) if (from !== to) send(from, to);
}

function choose(text, words) {
  const [conflict] = conflictsOf(text);
  assert.ok(settleConflict(text, conflict, conflict.sides.find((side) => side.words === words) ?? null));
}

function pair(words, passage) {
  const [ann, bob] = [editor("Ann"), editor("Bob")];
  replace(ann, "", words);
  if (passage) addComment(ann, passageOf(ann.replica, find(ann, passage)), passage, "Why?");
  mergeFile(ann, bob);
  for (const text of [ann, bob]) reviewOf(text).start();
  return [ann, bob];
}

for (const [name, base, first, second, expected] of [
  ["one number", "Pay 100 now", ["100", "150"], ["100", "120"], [["120", "150"]]],
  ["two digits of a number", "Pay 103 now", ["1", "2"], ["3", "5"], [["105", "203"]]],
  ["the same correction", "Pay 100", ["100", "150"], ["100", "150"], [["150"]]],
  [
    "an edit of deleted text",
    "Go. It is red. It ends.",
    ["It is red. ", ""],
    ["red", "blue"],
    [["It", "It is blue. It"]],
  ],
  ["each deletes what the other keeps", "On MonFri", ["Mon", ""], ["Fri", ""], [["Fri", "Mon"]]],
  ["emoji", "😀😁😀", ["😁", "😂"], ["😁", "😃"], [["😂", "😃"]]],
  ["neighbouring words", "Pay 100 now", ["100", "150"], ["now", "soon"], []],
  ["the same deletion", "Pay 100 now", ["100 ", ""], ["100 ", ""], []],
  ["new lines at one place", "milk", ["", "eggs\n"], ["", "tea\n"], []],
])
  test(`both sides see the same conflicts: ${name}`, () => {
    const [ann, bob] = pair(base);
    replace(ann, ...first);
    replace(bob, ...second);
    mergeFile(bob, ann);
    mergeFile(ann, bob);
    assert.deepEqual([ann, bob].map(wordings), [expected, expected]);
  });

test("edits that cross on a relay conflict, but only offline edits count as unseen", () => {
  for (const wasOffline of [false, true]) {
    const [ann, bob] = pair("Pay 100 now");
    const loaded = ann.replica.version();
    replace(ann, "100", "150");
    replace(bob, "100", "120");
    if (wasOffline) for (const text of [ann, bob]) reviewOf(text).onLoad(text.replica.version(), loaded);
    meet(ann, bob);
    for (const text of [ann, bob]) {
      assert.deepEqual(wordings(text), [["120", "150"]]);
      assert.equal(reviewOf(text).since !== null, wasOffline);
    }
  }
});

function twoNumbers() {
  const [ann, bob] = pair("😀 Pay 100 now");
  replace(ann, "100", "150");
  replace(bob, "100", "120");
  meet(ann, bob);
  return [ann, bob];
}

test("different choices at once leave one wording, whether operations or annotations arrive first", () => {
  for (const areOperationsFirst of [false, true]) {
    const [ann, bob] = twoNumbers();
    choose(ann, "150");
    choose(bob, "120");
    if (areOperationsFirst) ann.takeIn(bob.replica.encode());
    assert.match(send(bob, ann).replica.text(), /^😀 Pay 1[25]0 now$/);
    meet(ann, bob);
    assert.deepEqual([bob.replica.text(), wordings(bob)], [ann.replica.text(), []]);
  }
});

test("a click and a deletion by hand at once leave one wording, and one writer is overruled", () => {
  const [ann, bob] = twoNumbers();
  choose(ann, "150");
  const edits = [{ at: find(bob, "150").from, deleted: 3, text: "" }];
  noteDeletion(bob, edits, true);
  editWithMoves(bob, edits);
  meet(ann, bob);
  assert.match(ann.replica.text(), /^😀 Pay 1[25]0 now$/);
  const loser = ann.replica.text().includes("150") ? bob : ann;
  for (const text of [ann, bob]) assert.equal(text.replica.overruledChoice !== undefined, text === loser);
});

test("a selection follows a moved line only if it was in that line", () => {
  for (const [before, passage, after] of [
    ["a\n😀 b[]c\nd\n", "😀 bc\n", "a\nd\n😀 b[]c\n"],
    ["a\n[]bc\nd\n", "bc\n", "a\nd\n[]bc\n"],
    ["a\nbc []\nd", "\nbc ", "a\nd\nbc []"],
    ["a\n[bc\n]d", "\nbc", "a\nd\n[bc]"],
    ["a\nb\n[]\nc\nd\n", "b\n\nc\n", "a\nd\nb\n[]\nc\n"],
    ["a\nbc\n[]d\n", "bc\n", null],
    ["a[]\nbc\nd", "\nbc", null],
    ["a\n[]\nbc\nd", "\nbc", null],
    ["[a\nb]c\nd\n", "bc\n", null],
  ]) {
    const selection = { anchor: before.indexOf("["), head: before.indexOf("]") - 1 };
    const doc = before.replace(/[[\]]/g, "");
    const [ann, bob] = pair(doc);
    const hold = holdSelection(bob.replica, EditorState.create({ doc, selection }));
    replace(ann, passage, "");
    change(ann, { from: ann.replica.length, insert: passage });
    const [now, words] = [followSelection(send(ann, bob).replica, hold), bob.replica.text()];
    const shown =
      now && `${words.slice(0, now.anchor)}[${words.slice(now.anchor, now.head)}]${words.slice(now.head)}`;
    assert.equal(shown, after, before);
  }
});

test("a choice is refused once the other side has settled the conflict or changed that wording", () => {
  for (const act of [
    (bob) => choose(bob, "150"),
    (bob) => change(bob, { from: find(bob, "120").to, insert: "0" }),
  ]) {
    const [ann, bob] = twoNumbers();
    const [listed] = conflictsOf(ann);
    act(bob);
    meet(ann, bob);
    assert.ok(
      !settleConflict(
        ann,
        listed,
        listed.sides.find(({ words }) => words === "120"),
      ),
    );
    assert.equal(ann.replica.text(), bob.replica.text());
  }
});

/** Stores a conflict as release d60f3611 does. */
function store(text, range, sides) {
  const words = text.replica.text().slice(range.from, range.to);
  const hash = [...words].reduce(
    (sum, letter) => Math.imul(sum ^ letter.charCodeAt(0), 0x01000193),
    0x811c9dc5,
  );
  const merged = `${words.length}-${(hash >>> 0).toString(36)}`;
  sides = sides.map(([writer, words]) => ({ words, isWhole: true, writers: [writer.name] }));
  text.annotations.set("conflict/x", { ...passageOf(text.replica, range), before: "100", merged, sides });
}

test("a conflict that a released tab has stored is listed once, and either tab can settle it", () => {
  for (const settle of [
    (ann) => choose(ann, null),
    (ann) => ann.annotations.set("conflict-settled/x", "kept"),
  ]) {
    const [ann, bob] = twoNumbers();
    store(ann, conflictsOf(ann)[0], [
      [ann, "150"],
      [bob, "120"],
    ]);
    assert.deepEqual(wordings(ann), [["120", "150"]]);
    settle(ann);
    assert.deepEqual([wordings(send(ann, bob)), bob.annotations.get("conflict-settled/x")], [[], "kept"]);
  }
});

test("concurrent choices in a conflict that is only stored leave one wording", () => {
  const [ann, bob] = pair("Pay 205 now");
  store(ann, find(ann, "205"), [
    [ann, "203"],
    [bob, "105"],
  ]);
  meet(ann, bob);
  choose(ann, "203");
  choose(bob, "105");
  meet(ann, bob);
  assert.match(ann.replica.text(), /^Pay (203|105) now$/);
  assert.deepEqual([bob.replica.text(), wordings(bob)], [ann.replica.text(), []]);
});

test("invalid pages of a journal are skipped", () => {
  const [ann, bob] = twoNumbers();
  for (const [page, value] of [
    ["0", "!"],
    ["1", 7],
    ["2", "////"],
    ["x", "AA=="],
    ["99999999999", "AA=="],
  ])
    ann.annotations.set(`journal/${"a".repeat(16)}/${page}`, value);
  assert.deepEqual(wordings(send(ann, bob)), [["120", "150"]]);
});

test("a move keeps its authors and an unseen comment, also for the next person at the keyboard", () => {
  const [ann, bob] = pair("The roof leaks.\nCosts come later.\n");
  addComment(ann, passageOf(ann.replica, find(ann, "roof")), "roof", "Why?");
  replace(bob, "The roof leaks.\n", "");
  change(bob, { from: bob.replica.length, insert: "The roof leaks.\n" });
  meet(ann, bob);
  bob.be({ name: "Cy", tone: 3 });
  replace(bob, "", "Note: ");
  assert.deepEqual([authors(bob), marked(bob), wordings(bob)], [["Cy", "Ann"], ["roof"], []]);
});

test("the keys move the selected lines, and stop at the ends of the text", () => {
  for (const [before, direction, after] of [
    ["a\n[b]\nc", "backward", "[b]\na\nc"],
    ["a\n[b]\nc", "forward", "a\nc\n[b]"],
    ["a\nb\nc[]", "backward", "a\nc[]\nb"],
    ["[a\nb\n]c\nd", "forward", "c\n[a\nb\n]d"],
    ["[a\n]b", "forward", "b\n[a]"],
    ["\n[]b", "backward", "[]b\n"],
    ["[]a\nb", "backward", "[]a\nb"],
    ["a\n[]b", "forward", "a\n[]b"],
  ]) {
    const selection = { anchor: before.indexOf("["), head: before.indexOf("]") - 1 };
    let state = EditorState.create({ doc: before.replace(/[[\]]/g, ""), selection });
    moveLines(direction)({ state, dispatch: (spec) => ({ state } = state.update(spec)) });
    const { from, to } = state.selection.main;
    assert.equal(`${state.sliceDoc(0, from)}[${state.sliceDoc(from, to)}]${state.sliceDoc(to)}`, after);
  }
});

test("a comment follows a partial cut and its undo, but not a copy", () => {
  const [ann] = pair("Go. The roof leaks badly.", "roof leaks");
  replace(ann, " leaks badly", "");
  for (let k = 0; k < 2; k++) {
    replace(ann, "", " leaks badly");
    assert.deepEqual(marked(ann), ["leaks", "roof"]);
  }
  for (let k = 0; k < 3; k++) ann.goBack("undo");
  replace(ann, "", " leaks badly");
  assert.deepEqual(marked(ann), ["roof leaks"]);
});

test("concurrent replies, edits, a drag and resolving lose nothing", () => {
  const both = pair("Go. The roof leaks.", "roof");
  const [ann, bob] = both;
  both.forEach((text, k) => {
    addReply(text, commentsOf(text)[0], `reply ${k}`);
    editPost(text, commentsOf(text)[0], `edit ${k}`);
  });
  change(bob, [{ from: 0, insert: "The roof" }, find(bob, "The roof")]);
  setResolved(ann, commentsOf(ann)[0], true);
  assert.ok(commentsOf(ann)[0].resolved);
  mergeFile(ann, bob);
  mergeFile(bob, ann);
  assert.deepEqual(commentsOf(ann), commentsOf(bob));
  const [{ text, replies, resolved, ranges }] = commentsOf(ann);
  assert.deepEqual(text.split("\n\n").sort(), ["edit 0", "edit 1"]);
  assert.deepEqual(replies.map((each) => `${each.author.name} ${each.text}`).sort(), [
    "Ann reply 0",
    "Bob reply 1",
  ]);
  assert.deepEqual([resolved, ranges], [false, [{ from: 4, to: 8 }]]);
});

test("a resolved comment opens again for each kind of post that the user had not seen, and only then", () => {
  for (const [name, write] of Object.entries({
    reply: (text, comment) => addReply(text, comment, "No"),
    edit: (text, comment) => editPost(text, comment, "How?"),
    "edit of a reply": (text, { replies }) => editPost(text, replies[0], "Snow"),
  }))
    for (const isSeen of [false, true]) {
      const [ann, bob] = pair("Go. The roof leaks.", "roof");
      addReply(bob, commentsOf(bob)[0], "Rain");
      mergeFile(bob, ann);
      write(bob, commentsOf(bob)[0]);
      if (isSeen) mergeFile(bob, ann);
      setResolved(ann, commentsOf(ann)[0], true);
      mergeFile(ann, bob);
      mergeFile(bob, ann);
      for (const text of [ann, bob]) assert.equal(commentsOf(text)[0].resolved, isSeen, name);
    }
});

test("deleting a comment keeps the replies and edits that the user had not seen", () => {
  const [ann, bob] = pair("The roof leaks.", "roof");
  const posts = () => commentsOf(ann).flatMap((each) => [each, ...each.replies].map(({ text }) => text));
  for (const [write, expected] of [
    [addReply, ["(deleted)", "unseen"]],
    [editPost, ["unseen"]],
  ]) {
    removePost(ann, commentsOf(ann)[0]);
    assert.deepEqual(posts(), []);
    write(bob, commentsOf(bob)[0], "unseen");
    mergeFile(bob, ann);
    assert.deepEqual([posts(), marked(ann)], [expected, ["roof"]]);
  }
});

test("a paste over a selection changes only the lines that differ, or the words of a single line", () => {
  const changed = (old, insert) => {
    const state = EditorState.create({ doc: old });
    const changes = narrowed(state.changes({ from: 0, to: old.length, insert }), state.doc);
    assert.equal(changes.apply(state.doc).toString(), insert);
    const parts = [];
    changes.iterChanges((from, to, _from, _to, text) => parts.push(`${old.slice(from, to)}|${text}`));
    return parts;
  };
  assert.deepEqual(changed("Pay 100 now.\nAt noon 😀.", "Pay 100 now.\nAt noon 😁."), ["😀|😁"]);
  assert.deepEqual(changed("Row 1 is\n-\nRow 2 is", "Row 3 is\n-\nRow 4 is"), [
    "Row 1 is|Row 3 is",
    "Row 2 is|Row 4 is",
  ]);
  assert.deepEqual(changed("- milk\n- rice\n", "- milk\n- jam\n- rice\n"), ["|- jam\n"]);
  assert.deepEqual(changed("Book the hall", "Order the food"), ["Book the hall|Order the food"]);
  const edited = changed("- milk\n- eggs\n- rice\n- tea", "- oat milk\n- rice\n- tea\n- salt");
  assert.doesNotMatch(edited.join(), /rice|tea/);
  assert.deepEqual(changed("The same", "The same"), []);

  const first = "The fee is 100 euros.\nLunch is at noon.";
  const [ann, bob] = pair(first, "fee");
  replace(ann, first, first.replace("noon", "one"));
  replace(bob, "100", "150");
  meet(ann, bob);
  assert.deepEqual([ann.replica.text(), wordings(ann)], ["The fee is 150 euros.\nLunch is at one.", []]);
});

test("a comment stays on its words when a paste replaces their line", () => {
  const old = "Budget is 100 euros.\nWe leave on Monday.\nBring boots.";
  const corrected = "Budget is 250 euros.\nWe all leave on Monday.\nBring warm boots.";
  for (const [passage, insert, expected] of [
    ["Monday", corrected, ["Monday"]],
    ["Budget is 100 euros", corrected, ["Budget is 250 euros"]],
    ["euros.\nWe leave", corrected, ["euros.\nWe all leave"]],
    ["boots", "Take boots!\nBudget is 250 euros.\nWe leave on Friday.", ["boots"]],
    ["100", corrected, []],
    ["We leave on Monday", "Order the food.\nBook a hall on time.", []],
  ]) {
    const [ann, bob] = pair(old, passage);
    const state = EditorState.create({ doc: old, extensions: conflictMarks.field });
    applyEdit(ann, state.update({ changes: { from: 0, to: old.length, insert } }));
    mergeFile(ann, bob);
    assert.deepEqual([marked(ann), marked(bob)], [expected, expected], passage);
    ann.goBack("undo");
    assert.deepEqual([ann.replica.text(), marked(ann)], [old, [passage]], passage);
  }
});

test("one click settles all equal replacements, as one undo step, and leaves the other conflicts", () => {
  const first = `${"The colour is fine.\n".repeat(12)}Pay 100`;
  const [ann, bob] = pair(first, "Pay");
  for (const [text, number] of [
    [ann, "150"],
    [bob, "120"],
  ]) {
    const places = [...first.matchAll(/colour/g)];
    change(
      text,
      places.map(({ index }) => ({ from: index, to: index + 6, insert: "shade" })),
    );
    replace(text, "100", number);
  }
  meet(ann, bob);
  settleEqual(ann);
  meet(ann, bob);
  assert.ok(bob.replica.text().startsWith("The shade is fine.\n".repeat(12)));
  assert.deepEqual(wordings(bob), [["120", "150"]]);
  ann.goBack("undo");
  assert.equal(wordings(ann).length, 13);
});

test("a new line leaves others' cursors in their lines, and its undo returns to where Enter was pressed", () => {
  const [ann, bob] = pair("one\ntwo", "one");
  const { doc } = EditorState.create({ doc: "one\ntwo" });
  change(ann, { from: 3, insert: "\nnew" });
  const patches = bob.replica.apply(ann.replica.encode());
  assert.deepEqual(patches, [{ at: 4, deleted: 0, text: "new\n" }]);
  const changes = withLinesBelow(changesOf(patches, doc.length), doc);
  assert.deepEqual(
    [3, 4].map((at) => changes.mapPos(at)),
    [3, 8],
  );
  const longer = changes.apply(doc);
  assert.equal(longer.toString(), "one\nnew\ntwo");
  assert.deepEqual(asTyped(ann.goBack("undo")[0], longer), { at: 3, deleted: 4, text: "" });
});

test("an undo just after the deletion of its line has arrived brings no word back", () => {
  const [ann, bob] = [editor("Ann"), editor("Bob")];
  change(bob, { from: 0, insert: "one\nred apples\nthree" });
  meet(ann, bob);
  replace(ann, "red", "ripe");
  meet(ann, bob);
  replace(bob, "ripe apples\n", "");
  meet(ann, bob);
  ann.goBack("undo");
  assert.equal(ann.replica.text(), "one\nthree");
});
