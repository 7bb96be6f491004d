// A stored mark counts only for the code and the checks that have earned it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { markOf, verdictsOf } from "../../www/exercises/common/mark.js";
import { assembled } from "../../www/exercises/common/own-raft.js";
import { readWorks } from "../../www/exercises/common/work.js";

const exercise = {
  id: "locks",
  class: "DistributedLockManager",
  checks: [{ name: "deep" }, { name: "extra" }],
};
const verdicts = [
  { name: "deep", passed: true, coverage: { runs: 7, steps: 9, lines: [1], runnable: [1, 2] } },
  { name: "extra", passed: false },
];

/** The work that a file with this mark gives. */
function reread(mark) {
  const file = { synod_exercises: 1, works: { locks: { python: { code: "mine", mark } } } };
  return readWorks(JSON.stringify(file), ["locks"]).works.locks.python;
}

test("a mark brings back what has passed, but not for other code or other checks", () => {
  const { mark } = reread(markOf(exercise, "mine", verdicts));
  assert.deepEqual(verdictsOf(mark, exercise, "mine"), [{ ...verdicts[0], figures: undefined }]);
  assert.deepEqual(verdictsOf(mark, exercise, "mine "), []);
  assert.deepEqual(verdictsOf(mark, { checks: [{ name: "deep", steps: 5 }] }, "mine"), []);
});

test("a mark of another version, or a damaged one, is dropped, and the code stays", () => {
  const mark = markOf(exercise, "mine", verdicts);
  for (const wrong of [
    { ...mark, checks_version: 4 },
    { ...mark, passed: [null] },
    { ...mark, lines: 3 },
    "done",
  ]) {
    const work = reread(wrong);
    assert.deepEqual([work.code, work.mark], ["mine", undefined]);
  }
});

test("a lock manager loses its mark when its Raft changes", () => {
  const manager = "from raft import RaftNode\nclass DistributedLockManager:\n    pass\n";
  const on = (raft) => assembled(exercise, "python", manager, { workOn: () => ({ code: raft }) }).code;
  const mark = markOf(exercise, on("class RaftNode:\n    pass"), verdicts);
  assert.equal(verdictsOf(mark, exercise, on("class RaftNode:\n    pass")).length, 1);
  assert.equal(verdictsOf(mark, exercise, on("class RaftNode:\n    x = 1")).length, 0);
});
