// Rule monitors and generated checks: a mistake breaks its rule, and a correct design of another shape passes.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { textOf } from "../../../www/exercises/judge/format.js";
import { shrinkFailure } from "../../../www/exercises/judge/shrink.js";
import { parseExercise } from "../../../www/exercises/judge/validate.js";
import { readWorks } from "../../../www/exercises/common/work.js";
import { checkAll, exerciseOf, run, startPython } from "../run.js";
import { caseOf } from "../samples.js";
import { withMistake } from "../wrong.js";
import { sampleOf } from "../../common/sample.js";

/** Sample solutions with one mistake: the check that sees it, and the rule that it breaks. */
const SAMPLES = {
  "paxos-accepts-once": ["Any requests", /reports the last value/],
  "paxos-most-common-value": ["Any promises", /value with the highest ballot/],
  "paxos-restores-promise-from-accepted": ["Any requests", /never goes back on a promise.*restarted/],
  "raft-heartbeat-skips-check": ["Any appends", /only if it has the previous entry/],
  "raft-saves-only-when-longer": ["Any appends", /keeps the entries that it has confirmed.*restarted/],
  "raft-commit-half": ["Any followers", /only when a majority has it.*2 of the 3 copies/],
  "clocks-put-merges-all": ["Any versions", /replaces only what its client has read/],
  "clocks-resolve-two-only": ["Any versions", /items of all concurrent lists/],
  "pbft-commit-f-plus-one": ["Any votes", /quorum of matching commits.*2 of the 3/],
  "pbft-first-proof-wins": ["Any proofs", /from the latest view/],
  "pbft-commit-ignores-request": ["Any votes", /quorum of matching commits/],
  "locks-expires-one-lock": ["Any silence", /loses all its locks/],
  "locks-deadlock-first-wait-only": ["Any waits", /close a cycle/],
};

const checkOf = (exercise, name) => exercise.checks.find((check) => check.name === name);
const changed = (exercise, changes) =>
  changes.reduce(
    (code, change) => withMistake(code, { change }),
    textOf(exercise.source.javascript, "solution"),
  );

for (const [file, [name, rule]] of sampleOf(Object.entries(SAMPLES)))
  test(`${file} breaks its rule`, async () => {
    await startPython();
    const exercise = await exerciseOf(file.split("-")[0], 1);
    const code = caseOf(file);
    const { failure } = runCheck(run, exercise, checkOf(exercise, name), "python", code);
    assert.match(failure?.text ?? "", rule);
    assert.ok(failure.line > 0 && failure.line <= code.split("\n").length);
  });

/** Changes that turn a reference solution into another correct one. */
const OTHER_SHAPES = {
  paxos: [
    ["save({ promised, accepted })", "save([accepted, promised])"],
    ["({ promised, accepted } = saved)", "[accepted, promised] = saved"],
    ["if (ballot < promised) return", "if (ballot <= promised) return"],
    ["(Math.floor(highest / nodes.length) + 1) * nodes.length + me", "Math.floor(highest) + 1 + me / 16"],
    ['broadcast({ type: "accept"', 'for (const node of nodes) send(node, { type: "accept"'],
    ['"promise", ballot, accepted }', '"promise", ballot, accepted, from: me }'],
  ],
  raft: [
    [
      "const { prev_index, prev_term } = message;",
      `const { prev_index, prev_term } = message;
      if (prev_index <= entries.length && term_at(prev_index) !== prev_term) entries.length = prev_index - 1;`,
    ],
    ["Math.max(1, next_index[sender] - 1)", "match_index[sender] + 1"],
    ["Math.max(match_index[sender], message.match)", "message.match"],
    ["commit = Math.max(commit, Math.min(", "if (message.commit > commit) commit = (Math.min("],
    ["term, granted });", "term, granted, voter: me });"],
  ],
  pbft: [
    [
      "if (Object.keys(commits[key]).length < quorum) return;",
      "if (Object.keys(commits[key]).length < quorum || !prepared[number]) return;",
    ],
    ["its_view !== view || !(number", "changing || its_view !== view || !(number"],
    ["kept[one.number].view < one.view", "kept[one.number].view <= one.view"],
  ],
  clocks: [
    ["Math.max(context[name] ?? 0, ...counts) + 1", "Math.max(context[name] ?? 0, ...counts) + 2"],
    ["at < place", "at > place"],
  ],
  text: [
    ["right[start.length][0] - 1 : 1", "right[start.length][0] / 2 : 1"],
    ['known ? known.letter : ""', '""'],
  ],
  locks: [
    ["clock - heard[owner] <= lease", "clock < heard[owner] + lease"],
    [
      "for (const lock of Object.keys(locks)) if (clock - heard[locks[lock].owner] > lease)",
      "for (const lock of Object.keys(locks).reverse()) if (clock - heard[locks[lock].owner] >= lease)",
    ],
  ],
};

for (const [id, changes] of Object.entries(OTHER_SHAPES))
  test(`${id}: a correct solution of another shape passes`, async () => {
    const exercise = await exerciseOf(id);
    const verdicts = checkAll(exercise, "javascript", changed(exercise, changes));
    assert.deepEqual(
      verdicts.flatMap(({ name, failure }) => (failure ? [`${name}: ${failure.text}`] : [])),
      [],
    );
  });

test("a generated run shrinks to the steps that break the rule, and the failure names the line", async () => {
  const exercise = await exerciseOf("paxos");
  const code = changed(exercise, [["highest = promised;", "highest = promised;\n  promised = 0;"]]);
  const check = checkOf(exercise, "Any requests");
  const verdict = runCheck(run, exercise, check, "javascript", code);
  const { scenario, failure } = shrinkFailure(run, exercise, check, verdict, () => true);
  assert.deepEqual(
    scenario.script.map((entry) => entry.do),
    ["request", "crash", "restart", "request"],
  );
  assert.equal(failure.rule, "An acceptor never goes back on a promise.");
  assert.match(failure.text, /Node \d \w+ ballot \d+ after it had agreed to ballot \d+\. It had restarted/);
  assert.match(code.split("\n")[failure.line - 1], /send\(sender, \{ type: "(promise|accepted)"/);
  assert.equal(
    failure.at_ms,
    scenario.script.at(-1).at_ms + 4,
    "the failure is at the arrival of the last message",
  );
});

test("unknown monitors and generators are refused", () => {
  const text = readFileSync("www/content/exercises/paxos/exercise.json", "utf8");
  const parse = (from, to) => () => parseExercise("paxos", text.replace(from, to));
  assert.throws(parse('"monitor": "paxos"', '"monitor": "praxos"'), /expect\.monitor: Expected one of/);
  assert.throws(parse('"paxos-acceptor"', '"acceptor"'), /generate: Expected one of/);
});

test("a check may name its monitor in the released field “rules”, but not in both", () => {
  const text = readFileSync("www/content/exercises/paxos/exercise.json", "utf8");
  const parse = (field) => parseExercise("paxos", text.replaceAll('"monitor":', field));
  assert.equal(parse('"monitor":').checks.at(-1).expect.monitor, "paxos");
  assert.deepEqual(parse('"rules":'), parse('"monitor":'));
  for (const both of ['"rules": "raft", "monitor":', '"monitor": "raft", "rules":'])
    assert.throws(() => parse(both), /expect\.rules: This is another name for “monitor”/);
});

test("verdicts of earlier checks are dropped, and the code stays", () => {
  const read = (work) =>
    readWorks(JSON.stringify({ synod_exercises: 1, works: { raft: { python: work } } }), ["raft"]).works.raft
      .python;
  const earlier = read({ code: "mine", passed: ["No gaps"] });
  assert.deepEqual([earlier.code, earlier.passed], ["mine", []]);
  assert.deepEqual(read({ ...earlier, passed: ["No gaps"] }).passed, ["No gaps"]);
});
