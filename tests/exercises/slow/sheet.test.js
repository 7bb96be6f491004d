// The six starters of the exercise sheet, as students get them. The sheet is not part of the repository, so all other
// tests use stand-ins for these starters.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { isExtra } from "../../../www/exercises/judge/stages.js";
import { CLASSES, classIn } from "../../../www/exercises/code/classes.js";
import { outlineOf } from "../../../www/exercises/workbench/outline.js";
import { partsOf } from "../../../www/exercises/workbench/parts.js";
import { classExercise } from "../class-variants.js";
import { lineIn } from "../edits.js";
import { needs, pathOf } from "../samples.js";
import * as clocks from "../starters/clocks.js";
import * as locks from "../starters/locks.js";
import * as paxos from "../starters/paxos.js";
import * as pbft from "../starters/pbft.js";
import * as raft from "../starters/raft.js";
import { FIRST_METHOD } from "../starters/read.js";
import * as text from "../starters/text.js";

const SHEET = "exercises.md";
const EDITS = { clocks, locks, paxos, pbft, raft, text };

/** The mistakes that remain once the gaps are filled: the check, its words, and the method and the line that it blames. */
const GIVEN_MISTAKES = {
  paxos: [
    ["Another value has won", /success for "blue", but "red" has won/, "propose", /return/],
    ["Unique numbers", /used number 1, as node \d had done/, "propose", /\+=/],
  ],
  raft: [
    ["No success without a majority", /success .* not committed/, "replicate_command", /return/],
    ["Late votes", /term changed while it waited/, "start_election", /become_leader/],
  ],
  clocks: [
    ["A blind write", /A write replaces only/, "put", /clock=/],
    ["Two nodes resolve", /have different clocks/, "_default_resolver", /clock=/],
  ],
  text: [
    ["Duplicate messages", /shows each letter once/, "_insert_character", /\.insert\(/],
    ["Deleted before it arrived", /stays deleted/, "_delete_by_id", /for /],
    ["Between two sites", /nothing fits between equal positions/, "insert", /_between/],
    ["Offline edits", /can merge .* frozen/, "merge", /^ {12}\w+\[/],
  ],
  pbft: [
    ["A copied signature", /A signature covers all/, "_send_prepare", /_sign\(/],
    ["Votes for another request", /also received prepares for/, "handle_prepare", /_broadcast/],
  ],
  locks: [
    ["A leader is cut off", /only after Raft has committed it/, "acquire", /return True/],
    ["Deadlock", /No cycle of waiting owners stays/, "acquire", /append/],
  ],
};

/** The block of the sheet that Synod takes for a class. */
function starterOf(className) {
  const blocks = readFileSync(pathOf(SHEET), "utf8").matchAll(/^```python\n(.*?)^```/gms);
  const found = Array.from(blocks, ([, code]) => code).find((code) => classIn(code) === className);
  return found ?? assert.fail(`no block is recognised as ${className}`);
}

for (const [className, id] of Object.entries(CLASSES)) {
  test(`${id}: the sheet's starter loads, and leads to its first empty method`, needs(SHEET), async () => {
    const { exercise, starter, failureOf } = await classExercise(id);
    const [code, parts] = [starterOf(className), partsOf(exercise)];
    const { text, line } = failureOf(code, exercise.checks[0].name);
    assert.match(text, new RegExp(`${FIRST_METHOD[id]}: this method is still empty`));
    assert.equal(line, lineIn(code, FIRST_METHOD[id]));
    for (const part of parts) assert.ok(outlineOf(code, starter, part, parts), part.title);
    assert.equal(outlineOf(code, starter, parts[0], parts).top, line);
  });

  test(`${id}: the sheet's given mistakes are found on their lines`, needs(SHEET), async () => {
    const { failureOf } = await classExercise(id);
    const code = EDITS[id].completed(starterOf(className));
    for (const [check, words, method, pattern] of GIVEN_MISTAKES[id]) {
      const { text, line } = failureOf(code, check);
      assert.match(text, words);
      assert.equal(line, lineIn(code, method, pattern), text);
    }
  });

  test(`${id}: the mended sheet passes the quick checks`, needs(SHEET), async () => {
    const { exercise, failuresOf } = await classExercise(id);
    const checks = exercise.checks.filter((check) => !check.deep && !isExtra(exercise, check));
    assert.deepEqual(failuresOf(EDITS[id].mended(starterOf(className)), checks), []);
  });
}
