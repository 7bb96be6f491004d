// A Python class can be written one part at a time, from our starter or from the sheet's, and its target can be beaten.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { beats, checkOfTarget } from "../../../www/exercises/judge/cost.js";
import { outlineOf, partCommentsIn } from "../../../www/exercises/workbench/outline.js";
import { linkedPart, partsOf } from "../../../www/exercises/workbench/parts.js";
import { CLASSES } from "../../../www/exercises/runtime/classes.js";
import * as pbft from "../class-pbft-variants.js";
import { changed, classExercise, solvedUpTo } from "../class-variants.js";
import { FASTER_CLASSES } from "../faster-classes.js";
import { exerciseOf, run } from "../run.js";
import { LONG } from "../../common/sample.js";
import * as paxos from "../sheet-paxos.js";
import * as raft from "../sheet-raft.js";
import { NEEDS_SHEET, lineIn, starterOf, withBodies } from "../sheet.js";

/** The method of the sheet at which the editor opens. */
const FIRST_METHOD = {
  paxos: "handle_prepare",
  raft: "request_vote",
  clocks: "_find_concurrent_versions",
  text: "_generate_position_between",
  pbft: "handle_prepare",
  locks: "_grant_lock",
};

/** The sheet's code after part 1, after part 2, and so on. */
const SHEET_STAGES = {
  paxos: () => [paxos.completed(), paxos.withOwnNumbers(paxos.completed())],
  raft: () => [
    withBodies(raft.completed(), { send_append_entries: "pass", handle_append_entries: "pass" }),
    raft.withTermCheck(raft.completed()),
  ],
  pbft: () =>
    [pbft.completed(), pbft.mended()].map((it) => withBodies(it, { _initiate_view_change: "pass" })),
};

for (const [className, id] of Object.entries(CLASSES)) {
  const { exercise, starter, solution, designFailuresOf } = await classExercise(id);
  const parts = partsOf(exercise);
  const failuresIn = (number, code) => designFailuresOf(code, parts[number - 1].checks);

  test(`${id}: each part leaves its comments in view, and each link to a part finds one`, async () => {
    for (const { part, line } of partCommentsIn(starter)) {
      const { folds } = outlineOf(starter, starter, parts[part - 1], parts);
      assert.ok(folds.length > 0 && !folds.some(({ first, last }) => first <= line && line <= last));
    }
    for (const { number } of partsOf(await exerciseOf(id)).slice(0, -1))
      assert.ok(linkedPart(parts, String(number)).matches.includes(number));
  });

  test(`${id}: the editor finds each part in the sheet's starter`, NEEDS_SHEET, () => {
    const code = starterOf(className);
    for (const part of parts) assert.ok(outlineOf(code, starter, part, parts), part.title);
    assert.equal(outlineOf(code, starter, parts[0], parts).top, lineIn(code, FIRST_METHOD[id]));
    for (const name of parts.flatMap(({ methods = [], shows = [] }) => [...methods, ...shows]))
      assert.ok((code + starter).includes(`def ${name}(`), name);
  });

  test(`${id}: a part's checks need its code, and none of a later part`, LONG, () => {
    const upTo = (last) => solvedUpTo(exercise.source.python, last);
    for (const { number } of parts.filter(({ methods }) => methods)) {
      assert.deepEqual(failuresIn(number, upTo(number)), []);
      if (upTo(number) !== upTo(number - 1)) assert.notDeepEqual(failuresIn(number, upTo(number - 1)), []);
    }
  });

  if (SHEET_STAGES[id])
    test(`${id}: the sheet's first parts pass in turn`, LONG.skip ? LONG : NEEDS_SHEET, () => {
      for (const [index, code] of SHEET_STAGES[id]().entries()) {
        assert.deepEqual(failuresIn(index + 1, code), []);
        assert.notDeepEqual(failuresIn(index + 2, code), []);
      }
    });

  const { target } = exercise;
  const costOf = (code) => {
    const { cost, failure } = runCheck(run, exercise, checkOfTarget(target), "python", code);
    return cost ?? assert.fail(failure.text);
  };

  test(`${id}: the reference is measured, and beats no target`, (t) => {
    const cost = costOf(solution);
    t.diagnostic(JSON.stringify(cost));
    assert.equal(beats(cost, target), false);
    assert.equal(Boolean(parts.at(-1).isTarget), id in FASTER_CLASSES);
  });

  if (target.below)
    test(`${id}: the target can be beaten while all checks pass`, LONG, (t) => {
      const faster = changed(solution, ...FASTER_CLASSES[id]);
      const cost = costOf(faster);
      t.diagnostic(JSON.stringify(cost));
      assert.deepEqual(designFailuresOf(faster), []);
      assert.ok(beats(cost, target));
    });
}
