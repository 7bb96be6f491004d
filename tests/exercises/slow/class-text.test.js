// The class CRDTDocument: our own, and that of the exercise sheet.

import { test } from "node:test";
import { benchOf, testOwnClass } from "../class-replicas.js";
import * as variants from "../class-text-variants.js";
import { NEEDS_SHEET, lineIn, starterOf, withBodies, withLine } from "../sheet.js";

const bench = await benchOf("text", false);
const { assertFinds, assertPasses } = bench;

testOwnClass(bench, "_generate_position_between", variants);

/** Lists of digits, as a learner would first write them. `digit` chooses one between `low` and `high`. */
const digits = (digit = "(low + high) // 2") => `
  position, is_bounded = [], True
  for depth in itertools.count():
      low = left[depth] if depth < len(left) else 0
      high = right[depth] if is_bounded and depth < len(right) else 64
      if high - low > 1:
          return position + [${digit}]
      position.append(low)
      is_bounded = is_bounded and low == high`;

const pasted = () => starterOf("CRDTDocument");
const completed = (body = digits()) => withBodies(pasted(), { _generate_position_between: body });

const withoutDuplicates = (code) =>
  withLine(
    code,
    "_insert_character",
    /\.insert\(/,
    `
    twins = [it for it in self.characters if it.id == character.id]
    for twin in twins:
        twin.visible &= character.visible
    if not twins:
        $&`,
  );

/** Mends all but the positions. */
const withOperationsMended = (code) =>
  withBodies(withoutDuplicates(code), {
    _delete_by_id: 'self._insert_character(Character(char_id, "", False))',
    merge: "for one in other.characters:\n    self._insert_character(one)",
  });

test("the sheet's untouched starter has an empty method", NEEDS_SHEET, () => {
  assertFinds(
    pasted(),
    "Typing",
    /this method is still empty/,
    lineIn(pasted(), "_generate_position_between"),
  );
});

test("a duplicate inserts twice", NEEDS_SHEET, () => {
  const line = lineIn(completed(), "_insert_character", /\.insert\(/);
  assertFinds(completed(), "Duplicate messages", /Broken rule: A node shows each letter once/, line);
});

test("an early deletion is lost", NEEDS_SHEET, () => {
  const line = lineIn(completed(), "_delete_by_id", /for /);
  assertFinds(completed(), "Deleted before it arrived", /Broken rule: A deleted letter stays deleted/, line);
});

test("nothing fits between equal positions, also if they are random", NEEDS_SHEET, () => {
  for (const code of [completed(), completed(digits("random.randint(low + 1, high - 1)"))]) {
    const text = /Broken rule: A new letter appears .* nothing fits between equal positions/;
    assertFinds(code, "Between two sites", text, lineIn(code, "insert", /_between/));
  }
  const strict = completed(`\n  assert not left or left != right${digits()}`);
  const line = lineIn(strict, "_generate_position_between", /assert/);
  assertFinds(strict, "Between two sites", /Broken rule: .* These two have the same position/, line);
});

test("merge raises", NEEDS_SHEET, () => {
  const line = lineIn(completed(), "merge", /^ {12}\w+\[/);
  assertFinds(
    completed(),
    "Offline edits",
    /use 'CharacterID' .* Broken rule: A node can merge .* frozen/,
    line,
  );
});

test("once duplicates are dropped, a new letter must not take a deleted letter's id", NEEDS_SHEET, () => {
  const code = withOperationsMended(completed());
  assertFinds(
    code,
    "Where a letter was",
    /Broken rule: Each letter has an id of its own/,
    lineIn(code, "insert", /ID\(/),
  );
});

test("the sheet's document passes once all four bugs are mended", NEEDS_SHEET, () => {
  const unique = `
  self.counter += 1${digits("(low + high) // 2, int(self.site_id[4:]) + 1, self.counter")}`;
  assertPasses(withOperationsMended(completed(unique)));
});
