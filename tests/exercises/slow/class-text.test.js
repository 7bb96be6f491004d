// The class CRDTDocument: our own, and the stand-in for the sheet's starter.

import { test } from "node:test";
import { benchOf, testOwnClass } from "../class-replicas.js";
import * as variants from "../class-text-variants.js";
import { lineIn } from "../edits.js";
import { standInFor } from "../starters/read.js";
import { completed, digits, mended, withOperationsMended } from "../starters/text.js";

const bench = await benchOf("text", false);
const { assertFinds, assertPasses } = bench;

testOwnClass(bench, "_generate_position_between", variants);

const standIn = standInFor("text");

test("the untouched stand-in has an empty method", () => {
  assertFinds(standIn, "Typing", /this method is still empty/, lineIn(standIn, "_generate_position_between"));
});

test("a duplicate inserts twice", () => {
  const line = lineIn(completed(), "_insert_character", /\.insert\(/);
  assertFinds(completed(), "Duplicate messages", /Broken rule: A node shows each letter once/, line);
});

test("an early deletion is lost", () => {
  const line = lineIn(completed(), "_delete_by_id", /for /);
  assertFinds(completed(), "Deleted before it arrived", /Broken rule: A deleted letter stays deleted/, line);
});

test("nothing fits between equal positions, also if they are random", () => {
  for (const code of [completed(), completed(standIn, digits("random.randint(low + 1, high - 1)"))]) {
    const text = /Broken rule: A new letter appears .* nothing fits between equal positions/;
    assertFinds(code, "Between two sites", text, lineIn(code, "insert", /_between/));
  }
  const strict = completed(standIn, `\n  assert not left or left != right${digits()}`);
  const line = lineIn(strict, "_generate_position_between", /assert/);
  assertFinds(strict, "Between two sites", /Broken rule: .* These two have the same position/, line);
});

test("merge raises", () => {
  const line = lineIn(completed(), "merge", /setdefault/);
  assertFinds(
    completed(),
    "Offline edits",
    /use 'CharacterID' .* Broken rule: A node can merge .* frozen/,
    line,
  );
});

test("once duplicates are dropped, a new letter must not take a deleted letter's id", () => {
  const code = withOperationsMended(completed());
  assertFinds(
    code,
    "Where a letter was",
    /Broken rule: Each letter has an id of its own/,
    lineIn(code, "insert", /ID\(/),
  );
});

test("the stand-in passes once all four bugs are mended", () => {
  assertPasses(mended());
});
