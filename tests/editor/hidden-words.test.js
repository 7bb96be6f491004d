// Which texts hold words that they no longer show, and that a clean copy has none of those.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  addComment,
  commentsOf,
  editPost,
  removePost,
} from "../../www/features/editor/model/comments/comments.js";
import { passageOf } from "../../www/features/editor/model/passages.js";
import { hidesWords } from "../../www/features/editor/storage/hidden-words.js";
import { cleanFile } from "../../www/features/editor/storage/files/clean-copy.js";
import { editor, send, write } from "./text-editors.js";

const START = "The price is 900. ";
const SECRET = "xyzzy";

const replace = (text, old, words) =>
  text.edit([{ at: text.replica.text().indexOf(old), deleted: old.length, text: words }], false);
const paste = (text, words) => text.edit([{ at: text.replica.length, deleted: 0, text: words }], false);

function comment(text, from, to, words) {
  addComment(text, passageOf(text.replica, { from, to }), text.replica.text().slice(from, to), words);
  return commentsOf(text).at(-1);
}

const fileOf = ({ replica, annotations }) => ({
  document: replica.encode(),
  authors: [],
  annotations: annotations.all(),
});

/** All that a text holds. The document is compressed, so this reads the words of each version. */
function contentOf({ replica, annotations }) {
  const versions = Array.from(
    { length: replica.historyLength + 1 },
    (_, n) => replica.at(replica.versionAfter(n)).text,
  );
  return JSON.stringify([versions, annotations.all()]);
}

const HIDING = {
  "a deletion"(text) {
    paste(text, SECRET);
    replace(text, SECRET, "");
  },
  "a replacement"(text) {
    paste(text, SECRET);
    replace(text, SECRET, "other");
  },
  "one letter"(text) {
    paste(text, SECRET);
    replace(text, "x", "");
  },
  "an undo"(text) {
    paste(text, SECRET);
    text.goBack("undo");
  },
  "a restore"(text) {
    const version = text.replica.version();
    paste(text, SECRET);
    text.revert(version, text.replica.version());
  },
  "a deleted passage with a comment"(text) {
    paste(text, SECRET);
    comment(text, START.length, text.replica.length, "Too low");
    replace(text, SECRET, "");
  },
  "an edited comment": (text) => editPost(text, comment(text, 0, 3, SECRET), "Fine"),
  "a settled conflict"(text) {
    const other = send(text, editor("Bob"));
    replace(other, "900", SECRET);
    replace(text, "900", "950");
    send(other, text);
    const [{ id, sides }] = text.replica.conflicts();
    text.replica.settle(
      id,
      sides.findIndex(({ words }) => !words.includes(SECRET)),
    );
  },
  "a merged file"(text) {
    const other = send(text, editor("Bob"));
    HIDING["a deletion"](other);
    text.takeFile(fileOf(other));
  },
};

for (const [name, hide] of Object.entries(HIDING))
  test(`${name} leaves words in a text, and none in its clean copy`, () => {
    const [text, copy] = [editor("Ann"), editor("Ann")];
    write(text, START);
    assert.equal(hidesWords(text), false);
    hide(text);
    const words = text.replica.text();
    assert.deepEqual([words.includes(SECRET), contentOf(text).includes(SECRET)], [false, true]);
    assert.equal(hidesWords(text), true);
    const file = cleanFile(text, "Offer", words);
    copy.takeFile(file);
    assert.deepEqual([copy.replica.text(), copy.replica.historyLength], [words, words.length]);
    assert.equal(contentOf(copy).includes(SECRET) || Buffer.from(file.document).includes(SECRET), false);
    assert.equal(hidesWords(copy), false);
  });

test("insertions, other writers, comments and a deleted comment hide nothing", () => {
  const text = editor("Ann");
  write(text, `${START}😀\nSecond line\n`);
  text.edit([{ at: 0, deleted: 0, text: "A new line\n" }], false);
  const other = send(text, editor("Bob"));
  write(other, "More.");
  send(other, text);
  comment(text, 0, 1, "Why?");
  editPost(text, comment(text, 2, 5, SECRET), `${SECRET}!`);
  removePost(text, commentsOf(text).at(-1));
  assert.deepEqual([hidesWords(text), contentOf(text).includes(SECRET)], [false, false]);
});
