// Conflicts after a merge, and comments under moves and concurrent changes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { afterEach, test } from "node:test";
import { EditorState } from "@codemirror/state";
import {
  addComment,
  addReply,
  commentsOf,
  editPost,
  removePost,
  setResolved,
} from "../../www/features/editor/comments.js";
import { editWithComments } from "../../www/features/editor/comments/moves.js";
import { conflictsOf } from "../../www/features/editor/merges/conflicts.js";
import { reviewOf } from "../../www/features/editor/merges/review.js";
import { passageOf } from "../../www/features/editor/passages.js";
import { editsOf } from "../../www/features/editor/patches.js";
import { Users } from "../../www/features/editor/people/users.js";
import { SharedText } from "../../www/features/editor/shared-text.js";
import { CATCH_UP_MS, STALL_MS, StallWatch } from "../../www/features/editor/sync/stalls.js";
import { initSync } from "../../www/pkg/text.js";

initSync({ module: readFileSync("www/pkg/text_bg.wasm") });

const opened = [];
afterEach(() => Promise.all(opened.splice(0).map((text) => text.close(false))));

function editor(name) {
  const text = new SharedText("notes", false, { onPatches() {}, onStatus() {} });
  text.identity.users = new Users();
  text.rename(name);
  reviewOf(text).start();
  opened.push(text);
  return text;
}

function change(text, changes) {
  const transaction = EditorState.create({ doc: text.replica.text() }).update({ changes });
  editWithComments(text, transaction, () => text.edit(editsOf(transaction.changes), false));
}

function find(text, words) {
  const from = text.replica.text().indexOf(words);
  return { from, to: from + words.length };
}

const replace = (text, words, insert) => change(text, { ...find(text, words), insert });
const mergeFile = (from, to) =>
  to.takeFile({ document: from.replica.encode(), authors: [], annotations: from.annotations.all() });
const wordings = (text) => conflictsOf(text).map(({ sides }) => sides.map(({ words }) => words));
const marked = (text) =>
  commentsOf(text)[0].ranges.map(({ from, to }) => text.replica.text().slice(from, to));

function sendLive(from, to) {
  to.annotations.take(from.annotations.all());
  to.takeIn(from.replica.encode());
  reviewOf(to).findConflicts();
}

function pair(words, passage) {
  const [ann, bob] = [editor("Ann"), editor("Bob")];
  replace(ann, "", words);
  if (passage) addComment(ann, passageOf(ann.replica, find(ann, passage)), passage, "Why?");
  mergeFile(ann, bob);
  return [ann, bob];
}

for (const [name, base, first, second, expected] of [
  ["one number", "Pay 100 now", ["100", "150"], ["100", "120"], [["150", "120"]]],
  ["two digits of a number", "Pay 103 now", ["1", "2"], ["3", "5"], [["203", "105"]]],
  ["the same correction", "Pay 100", ["100", "150"], ["100", "150"], [["150", "150"]]],
  [
    "an edit of deleted text",
    "Go. It is red. It ends.",
    ["It is red. ", ""],
    ["red", "blue"],
    [["It", "It is blue. It"]],
  ],
  ["each deletes what the other keeps", "On MonFri", ["Mon", ""], ["Fri", ""], [[" Fri", " Mon"]]],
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

test("edits that cross on a relay conflict if they were made offline, but not in live typing", () => {
  for (const wasOffline of [false, true]) {
    const [ann, bob] = pair("Pay 100 now");
    const loaded = ann.replica.version();
    replace(ann, "100", "150");
    replace(bob, "100", "120");
    if (wasOffline) for (const text of [ann, bob]) reviewOf(text).onLoad(text.replica.version(), loaded);
    sendLive(bob, ann);
    sendLive(ann, bob);
    for (const text of [ann, bob]) {
      assert.equal(conflictsOf(text).length, Number(wasOffline));
      assert.equal(reviewOf(text).since !== null, wasOffline);
    }
  }
});

test("edits that cross during a stall of the connection conflict", ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  for (const [delay, expected] of [
    [STALL_MS - 1, []],
    [STALL_MS, [["150", "120"]]],
  ]) {
    const [ann, bob] = pair("Pay 100 now");
    let now = 0;
    const stalls = new StallWatch(ann, () => now);
    stalls.onSend(ann.replica.version());
    replace(ann, "100", "150");
    replace(bob, "100", "12");
    now += delay;
    stalls.onResponse();
    sendLive(bob, ann);
    replace(bob, "12", "120");
    sendLive(bob, ann);
    mock.timers.tick(CATCH_UP_MS);
    assert.deepEqual(wordings(ann), expected);
  }
  mock.timers.reset();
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
