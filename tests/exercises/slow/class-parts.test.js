// A Python class can be written one part at a time, from our starter or from a stand-in for the sheet's.
// Its target can be beaten.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { beats, checkOfTarget } from "../../../www/exercises/judge/cost.js";
import { outlineOf, partCommentsIn } from "../../../www/exercises/workbench/outline.js";
import { linkedPart, partsOf } from "../../../www/exercises/workbench/parts.js";
import { CLASSES } from "../../../www/exercises/code/classes.js";
import { changed, classExercise, solvedUpTo } from "../class-variants.js";
import { FASTER_CLASSES } from "../faster-classes.js";
import { exerciseOf, run } from "../run.js";
import { LONG } from "../../common/sample.js";
import { lineIn, withBodies } from "../edits.js";
import * as paxos from "../starters/paxos.js";
import * as pbft from "../starters/pbft.js";
import * as raft from "../starters/raft.js";
import { FIRST_METHOD, standInFor } from "../starters/read.js";

/** The stand-in's code after part 1, after part 2, and so on. */
const STAGES = {
  paxos: () => [paxos.completed(), paxos.withOwnNumbers(paxos.completed())],
  raft: () => [
    withBodies(raft.completed(), { send_append_entries: "pass", handle_append_entries: "pass" }),
    raft.withTermCheck(raft.completed()),
  ],
  pbft: () =>
    [pbft.completed(), pbft.mended()].map((it) => withBodies(it, { _initiate_view_change: "pass" })),
};

for (const id of Object.values(CLASSES)) {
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

  test(`${id}: the editor finds each part in the stand-in`, () => {
    const code = standInFor(id);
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

  if (STAGES[id])
    test(`${id}: the stand-in's first parts pass in turn`, LONG, () => {
      for (const [index, code] of STAGES[id]().entries()) {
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
