// The adversary of the Raft exercise finds mistakes for which it has no script, and passes correct designs of any shape.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { exerciseFor } from "../../../www/exercises/judge/format.js";
import { readExercise } from "../../../www/exercises/engine.js";
import { Random } from "../../../www/exercises/judge/search/random.js";
import { historyOf } from "../../../www/exercises/raft/adversary/history.js";
import { exerciseOf, forDesign, run, startPython } from "../run.js";
import { CORRECT, UNSAFE, WRONG } from "../raft-variants.js";
import { caseOf, needs } from "../samples.js";
import { LONG } from "../../common/sample.js";

/** These also run outside the long tests. */
const SAMPLE = ["handlers keep their votes", "an append frees the vote", "handlers have a fixed timeout"];
const optionsFor = (name) => (SAMPLE.includes(name) ? {} : LONG);

await startPython();
const raft = await exerciseOf("raft", 1);

/** The first failure of some checks. */
function failureOf({ language, code }, names, { adjusted = (check) => check, seed = 1 } = {}) {
  const exercise = exerciseFor(raft, language, code);
  for (const check of exercise.checks.filter(({ name }) => names?.includes(name) ?? true)) {
    const seeds = check.search ? [seed] : undefined;
    const { failure } = runCheck(run, exercise, adjusted(check), language, code, seeds, { shrinks: false });
    if (failure) return failure;
  }
  return undefined;
}

for (const [name, variant] of Object.entries(UNSAFE))
  test(`the adversary finds that ${name}`, optionsFor(name), () => {
    const isRepair = /batch|heartbeat|length|last term/.test(name);
    const names = isRepair ? ["Logs that differ", "Term after term"] : ["Term after term"];
    const failure = failureOf(variant, names);
    assert.match(failure?.kind ?? "none", /rule|answer/, failure?.text);
    assert.ok(failure.rule && failure.line);
  });

for (const [name, [variant, check, words]] of Object.entries(WRONG))
  test(`“${check}” fails if ${name}`, optionsFor(name), () => {
    const failure = failureOf(variant, [check]);
    assert.match(failure?.text ?? "", words);
    assert.ok(failure.rule && failure.line);
  });

for (const [name, variant] of Object.entries(CORRECT))
  test(`a correct design passes: ${name}`, LONG, () =>
    assert.equal(failureOf(variant, undefined, { adjusted: forDesign })?.text, undefined),
  );

test(
  "the sample solutions get their verdicts, the unsafe one within a third of the budget",
  needs("raft-control.py", LONG),
  () => {
    const reported = (name) => ({ language: "python", code: caseOf(`raft-${name}`) });
    assert.match(failureOf(reported("fixed-timeout"), ["Random timeouts"]).rule, /random timeout/);
    for (const seed of [1, 2]) {
      const failure = failureOf(reported("batches-commit-to-log-end"), ["Logs that differ"], {
        adjusted: (check) => ({ ...check, steps: check.steps / 3 }),
        seed,
      });
      assert.match(failure?.rule ?? "", /only as far as their logs match/);
    }
    assert.equal(failureOf(reported("control"))?.text, undefined);
  },
);

test("invented logs match up to each common entry, and no old term can get another leader", () => {
  for (let seed = 1; seed <= 300; seed++) {
    const disks = historyOf(new Random(seed), 2 + (seed % 5), 1 + (seed % 30));
    const last = Math.max(...disks.flatMap(({ log }) => log));
    assert.ok(2 * disks.filter(({ term }) => term > last).length > disks.length);
    for (const { term, log } of disks) {
      assert.ok(log.every((each, at) => each <= (log[at + 1] ?? term)));
      for (const other of disks) {
        const common = 1 + log.findLastIndex((each, at) => each === other.log[at]);
        assert.deepEqual(log.slice(0, common), other.log.slice(0, common));
      }
    }
  }
});

test("an exercise that names a generator of an earlier release gets the search in its place", async () => {
  const read = async (path) =>
    (await readFile(`www/content/exercises/${path}`, "utf8")).replace('"raft-cluster"', '"raft-second-term"');
  const exercise = await readExercise("raft", read);
  const check = exercise.checks.find(({ name }) => name === "Any cluster");
  const { code } = UNSAFE["handlers keep their votes"];
  assert.match(
    runCheck(run, exercise, check, "javascript", code, [1], { shrinks: false }).failure.rule,
    /majority/,
  );
});
