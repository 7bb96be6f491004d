// The stand-ins for the sheet's PaxosNode and RaftNode: the checks find their given bugs and a learner's mistakes, and
// pass correct designs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { classStarter } from "../../../www/exercises/common/styles.js";
import { exerciseFor, textOf } from "../../../www/exercises/judge/format.js";
import { shrinkFailure } from "../../../www/exercises/judge/shrink.js";
import { isExtra } from "../../../www/exercises/judge/stages.js";
import { exerciseOf, forDesign, run, startPython } from "../run.js";
import { LONG, ONE_IN } from "../../common/sample.js";
import * as paxos from "../starters/paxos.js";
import * as raft from "../starters/raft.js";
import { standInFor } from "../starters/read.js";
import { lineIn, replaced, withBodies, withLine } from "../edits.js";

await startPython();
const EXERCISES = { paxos: await exerciseOf("paxos"), raft: await exerciseOf("raft") };

/** The first check that counts and fails. Outside the long tests, a generated check runs only two seeds. */
function firstFailure(id, code, adjusted = (check) => check) {
  const exercise = exerciseFor(EXERCISES[id], "python", code);
  for (const check of exercise.checks.filter((it) => !isExtra(exercise, it)).map(adjusted)) {
    const verdict = runCheck(
      run,
      exercise,
      check,
      "python",
      code,
      ONE_IN > 1 && check.seeds ? [1, 2] : undefined,
    );
    if (!verdict.passed) return { ...verdict.failure, check, verdict };
  }
  return undefined;
}

function assertFails(id, code, text, line) {
  const failure = firstFailure(id, code);
  assert.match(failure?.text ?? "", text);
  assert.equal(failure.line, line);
  return failure;
}

test("paxos: an untouched starter names its empty method", () => {
  const code = standInFor("paxos");
  assertFails("paxos", code, /handle_prepare: this method is still empty/, lineIn(code, "handle_prepare"));
});

test("paxos: success is reported although another value has won", () => {
  const code = paxos.completed();
  const { check, verdict } = assertFails(
    "paxos",
    code,
    /success for "blue", but "red" has won/,
    lineIn(code, "propose", /return/),
  );
  const { failure } = shrinkFailure(run, EXERCISES.paxos.classes, check, verdict, () => true);
  assert.match(failure.text, /Later in this run: .*was "blue"/);
});

test("paxos: all proposers use the same numbers", () => {
  const code = paxos.withHonestResult(paxos.completed());
  assertFails("paxos", code, /used number 1, as node \d had done/, lineIn(code, "propose", /\+=/));
});

test("raft: an untouched starter names its empty method", () => {
  const code = standInFor("raft");
  assertFails("raft", code, /request_vote: this method is still empty/, lineIn(code, "request_vote"));
});

test("raft: success is reported before the commit", () => {
  const code = raft.completed();
  const { check, verdict } = assertFails(
    "raft",
    code,
    /success .* not committed/,
    lineIn(code, "replicate_command", /return/),
  );
  const small = shrinkFailure(run, EXERCISES.raft.classes, check, verdict, () => true);
  assert.match(small.failure.text, /Later in this run: .*get x: nothing/);
  assert.equal(small.failure.line, verdict.failure.line);
});

test("raft: votes are counted after the term has changed", () => {
  const code = raft.withWaitForCommit(raft.completed());
  assertFails(
    "raft",
    code,
    /term changed while it waited.* leads term 2 too/,
    lineIn(code, "start_election", /become_leader/),
  );
});

test("raft: a vote that is not asked for, or not counted, is explained", () => {
  const silent = withBodies(raft.mended(), { request_vote: "return {}" });
  assertFails("raft", silent, /has not voted.*call_peer/, lineIn(silent, "request_vote", /return/));
  const code = replaced(raft.mended(), '"vote_granted": granted', '"granted": granted');
  assertFails("raft", code, /got 3 of 3 votes.*the key/, lineIn(code, "start_election", /FOLLOWER/));
});

const failureIn = (name, code) => {
  const { classes } = EXERCISES.raft;
  return runCheck(
    run,
    classes,
    classes.checks.find((it) => it.name === name),
    "python",
    code,
  ).failure;
};

test("raft: a leader may give up early, so that the next leader commits the client's retry", () => {
  const result = "return self.current_term == entry.term and self.commit_index >= entry.index";
  const code = withLine(raft.withTermCheck(raft.completed()), "replicate_command", /return/, result);
  assert.equal(failureIn("No success without a majority", code)?.text, undefined);
});

test("raft: after one round of appends, the commit index alone proves no success", () => {
  const result = "return self.commit_index >= entry.index";
  const code = withLine(raft.withTermCheck(raft.completed()), "replicate_command", /return/, result);
  assert.match(failureIn("A replaced entry", code)?.text ?? "", /reported success .* 0 of the 3 nodes/);
});

test("raft: a commit on a wrong match_index points at the line that set it", () => {
  const code = raft.WRONG["a reply confirms the log as it is by now"][0]();
  const { text, line } = failureIn("A few terms", code);
  assert.match(text, /match_index for node \d is \d+, but their logs match only up to/);
  assert.equal(line, lineIn(code, "send_append_entries", /match_index\[peer\] =/));
});

for (const [id, { mended, WRONG, OTHER_SHAPES }] of Object.entries({ paxos, raft })) {
  test(`${id}: the mended stand-in passes`, () =>
    assert.equal(firstFailure(id, mended(), forDesign)?.text, undefined));

  test(`${id}: our own class passes, and its starter names an empty method`, () => {
    assert.equal(firstFailure(id, textOf(EXERCISES[id].classes.source.python, "solution"))?.text, undefined);
    assert.match(firstFailure(id, classStarter(EXERCISES[id])).text, /this method is still empty/);
  });

  for (const [name, [make, rule, method]] of Object.entries(WRONG))
    test(`${id} fails if ${name}`, LONG, () => {
      const code = make();
      const failure = firstFailure(id, code);
      assert.match(failure?.rule ?? "", rule);
      assert.match(
        code
          .split("\n")
          .slice(0, failure.line)
          .findLast((line) => /^ {4}(async )?def /.test(line)),
        new RegExp(method),
      );
    });

  for (const [name, make] of Object.entries(OTHER_SHAPES))
    test(`${id} passes with ${name}`, LONG, () =>
      assert.equal(firstFailure(id, make(), forDesign)?.text, undefined),
    );
}
