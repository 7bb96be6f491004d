// Mistakes that only a rare order of events shows, and correct designs that act unlike the reference solutions.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { textOf } from "../../../www/exercises/judge/format.js";
import { exerciseOf, run, startPython } from "../run.js";
import { withMistake } from "../wrong.js";

/** The text of the failure of one check, for a changed reference solution. */
async function failureOf({ handlers, classes, check, seeds, depth, change }) {
  if (classes) await startPython();
  const exercise = classes ? (await exerciseOf(classes, depth)).classes : await exerciseOf(handlers, depth);
  const language = classes ? "python" : "javascript";
  const code = withMistake(textOf(exercise.source[language], "solution"), { change });
  const named = exercise.checks.find(({ name }) => name === check);
  return runCheck(run, exercise, { ...named, ...(seeds && { seeds }) }, language, code).failure?.text ?? "";
}

const WRONG = {
  "an append clears the vote": {
    handlers: "raft",
    check: "Any candidates",
    change: ["leader = sender;", "leader = sender; voted_for = null;"],
    failure: /only one candidate/,
  },
  "a leader counts replies of an older term": {
    handlers: "raft",
    check: "Any followers",
    change: ['role !== "leader" || message.term !== term', 'role !== "leader"'],
    failure: /only when a majority has it/,
  },
  "a tick removes waiters from the queue over which it loops": {
    handlers: "locks",
    check: "Any silence",
    depth: 1,
    change: [
      `queues[lock] = queues[lock].filter(
      ({ owner }) => clock - heard[owner] <= lease,`,
      `queues[lock].forEach(
      ({ owner }, at, queue) => clock - heard[owner] > lease && queue.splice(at, 1),`,
    ],
    failure: /when its lease ends/,
  },
  "the next holder inherits the count of an expired grant": {
    classes: "locks",
    check: "Any timeouts",
    depth: 1,
    change: [
      "for lock_id in self._overdue(self.clock):\n            self._pass_on(lock_id)",
      `for lock_id in self._overdue(self.clock):
            count = self.locks[lock_id].count
            self._pass_on(lock_id)
            if lock_id in self.locks:
                self.locks[lock_id].count = count`,
    ],
    failure: /held "\w+". Expected/,
  },
  "positions are floats that begin at 0": {
    classes: "text",
    check: "No end of room",
    change: [
      "return start + ((rank,",
      `rank = left[0][0] + 1 if left else rank
        if left and right:
            rank = (left[0][0] + right[0][0]) / 2
        return ((rank,`,
    ],
    failure: /where it was typed/,
  },
  "a node prepares before its view has begun": {
    classes: "pbft",
    check: "A lying new primary",
    change: ["self.changing or message.view", "message.view"],
    failure: /It had accepted/,
  },
  "any two nodes can end a view": {
    classes: "pbft",
    check: "Two liars of seven",
    change: ["len(asks) > self.f", "len(asks) > 1"],
    failure: /Only 2 of the 3/,
  },
  "a waiter that asks again goes to the end of the queue": {
    classes: "locks",
    check: "Asking again",
    change: [
      "if not is_waiting and not",
      `if is_waiting:
            queue.remove((client_id, timeout))
        if not`,
    ],
    failure: /cem.*Expected.*bob/,
  },
  "the search for a cycle never ends": {
    classes: "locks",
    check: "A grant closes a cycle",
    change: ["seen.add(holder)", "pass"],
    failure: /loop/,
  },
  "a release refuses waiters that are in no cycle": {
    handlers: "locks",
    check: "Any waits",
    depth: 1,
    change: [
      "grant(lock, next.owner));",
      `grant(lock, next.owner));
      for (const { client } of queues[lock]?.splice(0) ?? []) answer(client, { refused: "deadlock" });`,
    ],
    failure: /should get no answer now/,
  },
};

const CORRECT = {
  "a leader sends further entries without waiting for a reply": {
    handlers: "raft",
    check: "Commit rule",
    change: ["next_index[node] - 1;", "next_index[node] - 1; next_index[node] = entries.length + 1;"],
  },
  "a waiter that asks again is refused": {
    handlers: "locks",
    check: "Any waits",
    depth: 0.1,
    change: [
      "queues[lock] ??= [];",
      `queues[lock] ??= [];
      if (queues[lock].some((one) => one.owner === owner)) return { refused: "waiting" };`,
    ],
  },
  "a node sends no commit while it waits for a view, whatever the seed": {
    handlers: "pbft",
    check: "Stress test",
    seeds: 24,
    change: ["its_view !== view || !(number", "changing || its_view !== view || !(number"],
  },
};

for (const [name, variant] of Object.entries(WRONG))
  test(`“${variant.check}” fails if ${name}`, async () =>
    assert.match(await failureOf(variant), variant.failure));

for (const [name, variant] of Object.entries(CORRECT))
  test(`“${variant.check}” passes if ${name}`, async () => assert.equal(await failureOf(variant), ""));
