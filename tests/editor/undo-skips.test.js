// An undo or a redo after another writer has moved or changed its passage. Ann presses the keys.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sync, withTypists } from "./typists.js";

const PLAN = "Budget is 100 euros.\nWe leave on Monday.\nBring boots.\nEnd";
const MOVED = "We leave on Monday.\nBudget is 100 euros.\nBring boots.\nEnd";
const BUDGET = "Budget is 100 euros.\n";
const DAY = "First we eat. Then we do not swim. Last we sleep.";
const SWIM = "Then we do not swim. ";

const replace = (old, fresh) => (typist) => typist.at(`|${old}|`).type(fresh);
const remove = (words) => (typist) => typist.at(`|${words}|`).press("Backspace");
const type = (place, keys) => (typist) => typist.at(place).type(keys);
const paste = (place, words) => (typist) => typist.at(place).paste(words);
const down = (words) => (typist) => typist.at(`|${words}|`).press("Alt-ArrowDown");
const up = (words) => (typist) => typist.at(`|${words}|`).press("Alt-ArrowUp");
const cut = (words) => (typist) => typist.at(`|${words}|`).cut();
const shift = (words, place) => (typist) => paste(place, words)(cut(words)(typist));
const drag = (words, next) => (typist) => typist.at(`|${words}|`).drag(typist.words.indexOf(next));
const undo = (typist) => typist.goBack();
const redo = (typist) => typist.goBack("redo");
const [ann, bob, cy] = [0, 1, 2].map((who) => (edit) => (all) => edit(all[who]));

/** Plays the edits in a text that Bob has written, and syncs after each. */
const after = (first, edits, check) =>
  withTypists(3, "", (...all) => {
    all[1].paste(first);
    sync(all);
    for (const edit of edits) {
      edit(all);
      sync(all);
    }
    check(...all);
  });

const firstLine = ({ state }) => `${state.doc.line(1).text}\n`;

/** Each way to move the first line below the second, with its number of steps. */
const MOVES = {
  "Alt+Down": [down("Budget"), 1],
  "cut and paste": [(typist) => shift(firstLine(typist), "|Bring")(typist), 2],
  "drag and drop": [(typist) => drag(firstLine(typist), "Bring")(typist), 1],
};

/** Edits of that line. */
const EDITS = {
  replacement: replace("100", "250"),
  deletion: remove("100 "),
  word: type("|100", "about "),
  ending: type("Budget|", "s"),
  prefix: type("|Budget", "Our "),
  suffix: type("euros.|", " Or less."),
};

/** The first text, the edits, and the reason for which Ann's next undo is skipped. Her redo, if she has undone last. */
const SKIPS = {
  "a line that is moved up": [PLAN, [ann(up("Bring")), bob(replace("boots", "hats"))], "edited"],
  "the last line, moved up": [PLAN, [ann(up("End")), bob(type("End|", "s"))], "edited"],
  "a line that is moved to the end": [PLAN, [ann(down("Bring")), bob(type("boots.|", "!"))], "edited"],
  "two moved lines": [PLAN, [ann(down("euros.\nWe")), bob(replace("Monday", "Friday"))], "edited"],
  "a new line between two moved ones": [
    PLAN,
    [ann(down("euros.\nWe")), bob(type("euros.|", "\nAsk Bo."))],
    "edited",
  ],
  "a moved line that is split": [PLAN, [ann(down("Budget")), bob(type("is |", "\n"))], "edited"],
  "a moved line that is deleted": [PLAN, [ann(down("Budget")), bob(remove(BUDGET))], "edited"],
  "a pasted line that is deleted": [PLAN, [ann(shift(BUDGET, "|Bring")), bob(remove(BUDGET))], "edited"],
  "a pasted word whose line is deleted": [
    "One two three.\nFour five.\nEnd",
    [ann(shift("two ", "|five")), bob(remove("Four two five.\n"))],
    "edited",
  ],
  "a pasted sentence that loses words": [DAY, [ann(shift(SWIM, "|First")), bob(remove("do not "))], "edited"],
  "a pasted sentence that gets an ending": [
    DAY,
    [ann(shift(SWIM, "|First")), bob(type("swim|", "ming"))],
    "edited",
  ],
  "a pasted word whose old line has moved": [
    PLAN,
    [ann(shift("100 ", "|boots")), bob(down("Budget"))],
    "moved",
  ],
  "a cut that another has pasted": [PLAN, [ann(cut(BUDGET)), bob(paste("|Bring", BUDGET))], "moved"],
  "a line that both have moved": [PLAN, [ann(down("Budget")), bob(down("Budget"))], "moved"],
  "lines that a paste has sorted": [
    PLAN,
    [ann(paste(`|${PLAN}|`, PLAN.split("\n").sort().join("\n"))), bob(replace("boots", "hats"))],
    "edited",
  ],
  "a line that one moves and a third edits": [
    PLAN,
    [ann(replace("100", "200")), bob(down("Budget")), cy(replace("euros", "francs"))],
    "moved",
  ],
  "a number that is replaced again": [
    PLAN,
    [ann(replace("100", "200")), bob(replace("200", "300"))],
    "edited",
  ],
  "a number of which a digit is replaced": [
    PLAN,
    [ann(replace("100", "200")), bob(replace("2", "3"))],
    "edited",
  ],
  "a number that is deleted, typed and replaced": [
    PLAN,
    [ann(remove("100")), ann(type("is |", "200")), bob(replace("200", "300"))],
    "word",
  ],
  "the redo of a replacement": [
    PLAN,
    [ann(replace("100", "200")), ann(undo), bob(replace("100", "300"))],
    "edited",
  ],
  "the redo of a word whose line another has moved back": [
    PLAN,
    [bob(down("Budget")), ann(type("|100", "about ")), ann(undo), bob(undo)],
    "moved",
  ],
  "a word that has got an ending": [
    "Buy\nEnd",
    [ann(type("Buy|", " apple")), bob(type("apple|", "s"))],
    "word",
  ],
  "a number that has got a first digit": [
    "Pay 100 euros.",
    [ann(type("|100|", "50")), bob(type("|50", "2"))],
    "word",
  ],
  "a number that has got a last digit": [
    "Pay 100 euros.",
    [ann(type("|100|", "15")), bob(type("15|", "0"))],
    "word",
  ],
  "a sentence in whose place another stands": [
    "Call Bo.\nEnd",
    [ann(remove("Call Bo.")), bob(type("|\nEnd", "Ask Ada."))],
    "word",
  ],
};
for (const [how, [move, steps]] of Object.entries(MOVES))
  for (const [what, edit] of Object.entries(EDITS)) {
    const undone = Array(steps).fill(ann(undo));
    SKIPS[`${how}, then another's ${what}`] = [PLAN, [ann(move), bob(edit)], "edited"];
    SKIPS[`${how} and its undo, then another's ${what}`] = [
      PLAN,
      [ann(move), ...undone, bob(edit)],
      "edited",
    ];
    SKIPS[`one's ${what}, then another's ${how}`] = [PLAN, [ann(edit), bob(move)], "moved"];
  }

for (const [name, [first, edits, reason]] of Object.entries(SKIPS))
  test(`skipped: ${name}`, () =>
    after(first, edits, (typist) => {
      const { words, ops, text } = typist;
      typist.goBack(text.replica.canRedo ? "redo" : "undo");
      assert.deepEqual([typist.words, typist.ops, typist.skips], [words, ops, [reason]]);
      assert.deepEqual([text.replica.canUndo, text.replica.canRedo], [false, false]);
    }));

/** The first text, the edits, and the text after Ann's undo. */
const UNDOS = {
  "another word of the line": [
    PLAN,
    [ann(replace("100", "250")), bob(replace("euros", "francs"))],
    PLAN.replace("euros", "francs"),
  ],
  "a move past a line that is edited": [
    PLAN,
    [ann(down("Budget")), bob(replace("Monday", "Friday"))],
    PLAN.replace("Monday", "Friday"),
  ],
  "a move to a line that gets a prefix": [
    PLAN,
    [ann(down("Budget")), bob(type("|Bring", "Do "))],
    PLAN.replace("Bring", "Do Bring"),
  ],
  "a move, with a new line below it": [
    PLAN,
    [ann(down("Budget")), bob(type("euros.|", "\nAsk Bo."))],
    PLAN.replace("Bring", "Ask Bo.\nBring"),
  ],
  "an edit, after another line has moved": [
    PLAN,
    [ann(replace("boots", "hats")), bob(down("Budget"))],
    MOVED,
  ],
  "an edit of a line that had moved before": [PLAN, [bob(down("Budget")), ann(replace("100", "250"))], MOVED],
  "a deleted line whose neighbour has moved": [
    PLAN,
    [ann(remove(BUDGET)), bob(down("We leave"))],
    "Budget is 100 euros.\nBring boots.\nWe leave on Monday.\nEnd",
  ],
  "a move whose later edit is undone": [
    PLAN,
    [ann(down("Budget")), bob(replace("100", "250")), bob(undo)],
    PLAN,
  ],
  "an edit whose later move is undone": [
    PLAN,
    [ann(replace("100", "250")), bob(down("Budget")), bob(undo)],
    PLAN,
  ],
  "a dragged word whose new neighbour is replaced": [
    PLAN,
    [ann(drag("100 ", "boots")), bob(replace("boots", "hats"))],
    PLAN.replace("boots", "hats"),
  ],
  "a move that is half undone": [
    DAY,
    [ann(shift(SWIM, "|First")), ann(undo), bob(replace("Last", "Later"))],
    DAY.replace("Last", "Later"),
  ],
  "letters inside a word": ["Hello World", [ann(remove("ello")), bob(type("H|", "ii"))], "Helloii World"],
  "an ending": [
    "The cup\nEnd",
    [ann(type("cup|", "s")), bob(type("cups|", " of tea"))],
    "The cup of tea\nEnd",
  ],
  "a deleted ending": [
    "The cups\nEnd",
    [ann(remove("s")), bob(type("cup|", " of tea"))],
    "The cups of tea\nEnd",
  ],
  "a field between commas": ["a,b,c", [ann(remove("b,")), bob(replace("c", "d"))], "a,b,d"],
  "a sentence with another's words in it": [
    "\nEnd",
    [ann(type("|\nEnd", "Ann wrote this.")), bob(type("|wrote", "and Bob "))],
    "and Bob \nEnd",
  ],
  "Chinese, which has no blanks": ["我们吃饭", [ann(remove("吃")), bob(type("们|", "不"))], "我们不吃饭"],
};

for (const [name, [first, edits, expected]] of Object.entries(UNDOS))
  test(`undone: ${name}`, () =>
    after(first, edits, (typist) => assert.deepEqual([typist.goBack().words, typist.skips], [expected, []])));

test("after a skip, the next undo takes the step before it, and redo brings that back", () =>
  after(
    PLAN,
    [ann(replace("boots", "hats")), ann(shift(BUDGET, "|Bring")), bob(EDITS.replacement)],
    (typist) => {
      const { words } = typist;
      assert.equal(typist.goBack().goBack().words, MOVED.replace("100", "250"));
      assert.deepEqual([redo(typist).words, typist.skips], [words, ["edited"]]);
    },
  ));

test("an edit before a move that was skipped is skipped too", () =>
  after(
    PLAN,
    [ann(replace("100", "200")), ann(down("Budget")), bob(replace("euros", "francs"))],
    (typist) => {
      const { words } = typist;
      assert.deepEqual([undo(undo(typist)).words, typist.skips], [words, ["edited", "moved"]]);
    },
  ));

test("so is the redo of an edit after a move whose redo was skipped", () => {
  const edits = [ann(down("Budget")), ann(replace("100", "200")), ann(undo), ann(undo)];
  return after(PLAN, [...edits, bob(replace("euros", "francs"))], (typist) => {
    const { words } = typist;
    assert.deepEqual([redo(redo(typist)).words, typist.skips], [words, ["edited", "moved"]]);
  });
});

test("a skip leaves the other writer's undo whole", () => {
  const edits = [ann(remove("100")), ann(type("is |", "200")), bob(replace("200", "300")), ann(undo)];
  return after(PLAN, edits, (_, other) => assert.equal(undo(other).words, PLAN.replace("100", "200")));
});

test("an edit that arrives after the undo is a marked conflict, and redo puts it into its line", () =>
  after(PLAN, [ann(down("Budget"))], (typist, other) => {
    sync([undo(typist), EDITS.replacement(other)]);
    assert.deepEqual([typist.marks.length, other.marks.length], [1, 1]);
    assert.deepEqual([redo(typist).words, typist.skips], [MOVED.replace("100", "250"), []]);
  }));

test("a concurrent edit is a marked conflict, which the undo settles", () =>
  after(PLAN, [], (typist, other) => {
    sync([down("Budget")(typist), EDITS.replacement(other)]);
    assert.equal(typist.marks.length, 1);
    assert.deepEqual([undo(typist).words, typist.marks, typist.skips], [PLAN.replace("100", "250"), [], []]);
  }));
