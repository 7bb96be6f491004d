// A restore that keeps another writer's words keeps the whole edit, and makes no word that nobody wrote.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sync, withTypists } from "./typists.js";

const LIST = "Buy milk\nPay 100 euros\nWalk the dog\nCall Eve";

const replaces = (place, words) => (typist) => typist.at(place).type(words);
const moves = (place, key) => (typist) => typist.at(place).press(`Alt-Arrow${key}`);
const deletes = (place) => (typist) => typist.at(place).press("Backspace");

/** Each has Ann's edits, then Bob's, and the text after her restore of the first version. */
const CASES = {
  "a replaced number": [
    [replaces("|milk|", "tea")],
    [replaces("|100|", "250")],
    "Buy milk\nPay 250 euros\nWalk the dog\nCall Eve",
  ],
  "a replacement of Ann's replacement": [
    [replaces("|100 euros|", "the rent"), replaces("|dog|", "cat")],
    [replaces("|the rent|", "Tom")],
    "Buy milk\nPay Tom\nWalk the dog\nCall Eve",
  ],
  "a replacement that was typed before the deletion": [
    [],
    [replaces("Walk |", "our cat"), deletes("|the dog|")],
    "Buy milk\nPay 100 euros\nWalk our cat\nCall Eve",
  ],
  "a replacement that was undone and redone": [
    [],
    [(bob) => bob.at("|the dog|").type("home").goBack().goBack("redo")],
    "Buy milk\nPay 100 euros\nWalk home\nCall Eve",
  ],
  "an ending of Ann's word": [
    [replaces("Buy |", "ripe pear and ")],
    [replaces("pear|", "s")],
    "Buy pears milk\nPay 100 euros\nWalk the dog\nCall Eve",
  ],
  "words behind a moved line": [
    [moves("Pay|", "Down"), replaces("|milk|", "tea")],
    [replaces("euros|", " to Tom")],
    "Buy milk\nWalk the dog\nPay 100 euros to Tom\nCall Eve",
  ],
  "a number in a line that has moved to the end": [
    [moves("Pay|", "Down"), moves("Pay|", "Down")],
    [replaces("|100|", "250")],
    "Buy milk\nWalk the dog\nCall Eve\nPay 250 euros",
  ],
  "words before the last line, which has moved up": [
    [moves("Call|", "Up")],
    [replaces("|Call", "Today: ")],
    "Buy milk\nPay 100 euros\nToday: Call Eve\nWalk the dog",
  ],
  "an ending of a word that was dragged out of a deleted line": [
    [(ann) => ann.at("|the |").drag(4), deletes("|Walk dog\n|")],
    [replaces("the|", "ir")],
    "Buy their milk\nPay 100 euros\nWalk dog\nCall Eve",
  ],
  "an edit beside a moved line": [
    [moves("Pay|", "Down")],
    [replaces("|Call", "Do "), replaces("dog|", " twice")],
    "Buy milk\nPay 100 euros\nWalk the dog twice\nDo Call Eve",
  ],
};

for (const [name, [own, theirs, expected]] of Object.entries(CASES))
  for (const isSeen of [true, false])
    test(`a restore keeps ${name}, ${isSeen ? "on request" : "written in the meantime"}`, () =>
      withTypists(2, LIST, (ann, bob) => {
        const version = ann.text.replica.version();
        for (const edit of own) edit(ann);
        sync([ann, bob]);
        const earlier = ann.text.replica.version();
        for (const edit of theirs) edit(bob);
        sync([ann, bob]);
        if (isSeen) ann.restore(version);
        else ann.restore(version, earlier, false);
        sync([ann, bob]);
        assert.deepEqual([ann.words, bob.words, bob.marks], [expected, expected, []]);
        assert.equal(ann.restore(version, undefined, false).words, LIST);
      }));

test("a restore keeps Bob's number although the version has it at another place", () =>
  withTypists(2, "Pay 100, then 250.", (ann, bob) => {
    const version = ann.text.replica.version();
    bob.at("|250|").type("300").at("|100|").type("250");
    sync([ann, bob]);
    assert.equal(ann.restore(version).words, "Pay 250, then 300.");
  }));

test("a restore wins whole against one that was undone, although typing has followed that", () =>
  withTypists(2, "The first draft", (ann, bob) => {
    const version = ann.text.replica.version();
    ann.at("|The first draft|").type("nonsense");
    sync([ann, bob]);
    ann.restore(version).goBack().at("|nonsense").type("Note: ");
    bob.restore(version, undefined, false);
    sync([ann, bob]);
    assert.equal(bob.words, "Note: The first draft");
  }));

test("a line that another has moved in the meantime is not doubled", () =>
  withTypists(2, LIST, (ann, bob) => {
    const version = ann.text.replica.version();
    const seen = ann.at("|milk|").type("tea").text.replica.version();
    sync([ann, bob]);
    bob.at("Pay|").press("Alt-ArrowDown");
    sync([ann, bob]);
    assert.equal(ann.restore(version, seen).words, "Buy milk\nWalk the dog\nPay 100 euros\nCall Eve");
  }));

test("a restore takes back Ann's letters in Bob's word", () =>
  withTypists(2, LIST, (ann, bob) => {
    const version = ann.text.replica.version();
    bob.at("Eve|").type(" and Tom");
    sync([ann, bob]);
    assert.equal(ann.at("Tom|").type("my").restore(version).words, `${LIST} and Tom`);
  }));

for (const [name, edit] of Object.entries({
  deleted: deletes("|Pay 100 euros\n|"),
  moved: moves("Pay|", "Down"),
  changed: replaces("|100|", "150"),
}))
  test(`a restore puts a concurrent edit into the line that Ann has ${name}`, () =>
    withTypists(2, LIST, (ann, bob) => {
      const version = ann.text.replica.version();
      edit(ann);
      bob.at("|100|").type("250").at("euros|").type(" now");
      sync([ann, bob]);
      assert.equal(ann.restore(version).words, LIST.replace("100 euros", "250 euros now"));
    }));
