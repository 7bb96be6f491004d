// The adversaries repeat legal moves at bad moments, name extreme numbers, and keep a minority down.

import assert from "node:assert/strict";
import { test } from "node:test";
import { textOf } from "../../../www/exercises/judge/format.js";
import { STRATEGIES } from "../../../www/exercises/judge/search/strategies.js";
import { isExtra } from "../../../www/exercises/judge/stages.js";
import { runTrial } from "../../../www/exercises/judge/trial.js";
import { RACES } from "../../../www/exercises/locks/adversary/races.js";
import { EXTREMES, HISTORIES } from "../../../www/exercises/pbft/adversary/stories.js";
import { replaced } from "../edits.js";
import { exerciseOf, run, startPython } from "../run.js";

await startPython();

/** Returns a check of a class, our solution, and a way to play one of the check's scenes. */
async function scenesOf(id, name) {
  const exercise = (await exerciseOf(id, 1)).classes;
  const check = exercise.checks.find((it) => it.name === name);
  const failureIn = (index, code) => {
    assert.ok(index >= 0 && index < check.runs, "the check plays this scene");
    const plan = { seed: 1, setup: STRATEGIES[check.search].setup(null, index), moves: [] };
    return runTrial(run, { exercise, check, language: "python", code }, { plan }).failure?.text ?? "";
  };
  return { exercise, check, solution: textOf(exercise.source.python, "solution"), failureIn };
}

test("a lying primary announces its view again, with another quorum", async () => {
  const { solution, failureIn } = await scenesOf("pbft", "Lies about earlier views");
  const index = HISTORIES.findIndex(({ story }) => story.at(-1).echoes);
  // This node keeps its proposals, so the same announcement does no harm.
  const code = replaced(
    solution,
    ...["if self._has_begun(view) or", "if view < self.view or"],
    "self.view, self.changing, self.proposals = view, False, {}",
    "self.proposals = self.proposals if self._has_begun(view) else {}\n        self.view, self.changing = view, False",
  );
  assert.match(failureIn(index, code), /only one request for a number/);
  assert.equal(failureIn(index, solution), "");
});

test("only an extra check demands a window of numbers", async () => {
  const { exercise, check, solution, failureIn } = await scenesOf("pbft", "Extreme numbers");
  const WINDOW = "0 < message.sequence <= self.executed + 1000";
  assert.ok(isExtra(exercise, check));
  assert.match(failureIn(0, replaced(solution, WINDOW, "0 < message.sequence")), /number 1000000000/);
  assert.match(failureIn(0, replaced(solution, WINDOW, "message.sequence < 1000")), /number -1/);
  for (const index of EXTREMES.keys()) assert.equal(failureIn(index, solution), "");
});

test("a liar's vote must not move the primary's next number", async () => {
  const { solution, failureIn } = await scenesOf("pbft", "Extreme numbers");
  const VOTES = "votes = self.prepare_log[view, sequence, digest]";
  const code = replaced(solution, VOTES, `${VOTES}\n        self.sequence = max(self.sequence, sequence)`);
  assert.match(failureIn(2, code), /Node 0 voted for number 1000000001/);
});

test("a holder takes its lock again while the end of its last grant is under way", async () => {
  const { solution, failureIn } = await scenesOf("locks", "Every race");
  const code = replaced(
    solution,
    'await self._submit("tick")',
    `for lock_id, holder in [(it, self.locks[it].holder) for it in self._overdue(now)]:
                    await self._submit("expire", holder, lock_id)`,
    "for lock_id in self._overdue(self.clock):\n            self._pass_on(lock_id)",
    `if action == "expire" and getattr(self.locks.get(arguments[1]), "holder", None) == arguments[0]:
            self._pass_on(arguments[1])`,
  );
  const inTurn = RACES.findIndex(({ kind, isLate }) => kind === "regain" && isLate);
  const atOnce = RACES.findIndex(
    ({ kind, asks }) =>
      kind === "race" &&
      asks.map(({ act, who }) => `${act} ${who}`).join() === "release holder,acquire holder",
  );
  assert.match(
    failureIn(inTurn, code),
    /before its timeout.*Later in this run: Both guest8 and \w+ were told/,
  );
  assert.match(failureIn(atOnce, code), /before its timeout/);
  for (const index of [inTurn, atOnce]) assert.equal(failureIn(index, solution), "");
});

test("a leader must last while two of five nodes are down", async () => {
  const { check, solution, failureIn } = await scenesOf("raft", "Leaders that fail");
  const index = STRATEGIES[check.search].situations.indexOf("Two followers of five nodes fail");
  const code = replaced(
    solution,
    "                self.send_heartbeats()\n            elif",
    "                for peer in self.peers:\n                    await self.send_append_entries(peer)\n            elif",
    ...["0.05 if is_leader", "0.07 if is_leader"],
  );
  assert.match(failureIn(index, code), /No leader lasts.*While a minority is down/);
  assert.equal(failureIn(index, solution), "");
});
