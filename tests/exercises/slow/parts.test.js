// An exercise can be solved one part at a time, and the editor finds each part in the learner's code.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { textOf } from "../../../www/exercises/judge/format.js";
import { codeOfPart, outlineOf, partCommentsIn } from "../../../www/exercises/workbench/outline.js";
import { inRunningOrder, partsOf } from "../../../www/exercises/workbench/parts.js";
import { parseExercise } from "../../../www/exercises/judge/validate.js";
import { exerciseOf, run, startPython } from "../run.js";

const list = JSON.parse(readFileSync("www/content/exercises/index.json", "utf8"));
const all = await Promise.all(list.map(({ id }) => exerciseOf(id)));
const paxos = all.find(({ id }) => id === "paxos");
const LANGUAGES = ["javascript", "python"];

/** The starter, with the reference's code for the parts up to `last`. */
const solvedUpTo = (source, last) =>
  source.replaceAll(/^ *(?:\/\/|#) ---- solution\n.*?---- end$/gms, (section) =>
    textOf(section, Number(/Part (\d+):/.exec(section)[1]) <= last ? "solution" : "starter"),
  );

test("the warm-ups come first, and each line of a starter fits 80 columns", () => {
  assert.deepEqual([list[0].id, list[1].id], ["echo", "broadcast"]);
  const lines = all
    .flatMap((it) => [it, ...(it.classes ? [it.classes] : [])])
    .flatMap(({ source }) => Object.values(source).flatMap((it) => textOf(it, "starter").split("\n")));
  assert.deepEqual(
    lines.filter((line) => line.length > 80),
    [],
  );
});

for (const exercise of all.filter(({ id }) => id !== "own"))
  for (const language of process.env.SYNOD_LONG ? LANGUAGES : ["javascript"])
    test(`${exercise.id}, ${language}: a part's checks need its code, and none of a later part`, async () => {
      if (language === "python") await startPython();
      const source = exercise.source[language];
      const numbers = new Set(partCommentsIn(textOf(source, "starter")).map(({ part }) => part));
      for (const number of numbers) {
        const { checks } = partsOf(exercise)[number - 1];
        const passesWith = (last) => (check) =>
          runCheck(run, exercise, check, language, textOf(solvedUpTo(source, last), "solution")).passed;
        for (const check of checks) assert.ok(passesWith(number)(check), `part ${number}: ${check.name}`);
        assert.ok(!checks.every(passesWith(number - 1)), `part ${number} passes without its code`);
      }
    });

const linesOutside = (code, folds) =>
  code.split("\n").filter((_, at) => !folds.some(({ first, last }) => first <= at + 1 && at + 1 <= last));
const functionNames = (lines) => lines.flatMap((line) => /^(?:def|function) (\w+)/.exec(line)?.[1] ?? []);

for (const language of LANGUAGES) {
  const [starter, solution] = ["starter", "solution"].map((it) => textOf(paxos.source[language], it));
  const [promise, , , , crash, stress] = partsOf(paxos);

  test(`${language}: the given functions are folded, and the cursor goes below the part's comment`, () => {
    const shown = (part) => linesOutside(starter, outlineOf(starter, starter, part).folds);
    assert.deepEqual(functionNames(shown(promise)), ["handle_prepare"]);
    assert.deepEqual(functionNames(shown(crash)), [
      "on_start",
      "remember",
      "handle_prepare",
      "handle_accept",
    ]);
    assert.equal(functionNames(shown(stress)).length, 6);
    assert.ok(shown(promise).some((line) => line.includes("promised = 0")));
    const { top, cursor, folds } = outlineOf(starter, starter, promise);
    assert.match(starter.split("\n")[top - 1], /handle_prepare/);
    assert.match(starter.split("\n")[cursor - 1], /"refuse"/);
    assert.equal(folds.length, 2);
  });

  test(`${language}: code without comments has parts too, and the learner's own functions stay in view`, () => {
    const code = `${solution}\n${language === "python" ? "def mine():\n    pass" : "function mine() {\n}"}\n`;
    const { folds } = outlineOf(code, starter, promise);
    assert.deepEqual(functionNames(linesOutside(code, folds)), ["handle_prepare", "mine"]);
    assert.deepEqual(functionNames(codeOfPart(code, starter, promise).split("\n")), ["handle_prepare"]);
    assert.equal(outlineOf("on_message = 1", starter, promise), null);
  });
}

test("single runs come before many runs, and the current part's checks before the others", () => {
  const names = (part) => inRunningOrder(paxos.checks, part).map(({ name }) => name);
  assert.deepEqual(names(4).slice(0, 2), ["Unique ballots", "Promise"]);
  assert.deepEqual(names(6).slice(-7, -5), ["Any requests", "Any promises"]);
});

test("an exercise without tasks has no parts, and tasks that do not fit the checks are refused", () => {
  const { tasks, target, ...file } = JSON.parse(
    readFileSync("www/content/exercises/echo/exercise.json", "utf8"),
  );
  const parse = (change) => parseExercise("echo", JSON.stringify({ ...file, ...change }));
  const checks = file.checks.map(({ part: _, ...check }) => check);
  assert.deepEqual(partsOf(parse({ checks, hints: ["A hint."] })), []);
  assert.throws(() => parse({ tasks, checks }), /at tasks\[0\]: No check has “part” 1/);
  assert.throws(() => parse({ tasks: tasks.slice(0, 1) }), /“There and back” needs a “part”/);
  assert.throws(() => parse({ tasks: [{ ...tasks[0], why: undefined }, tasks[1]] }), /“why” is missing/);
  assert.throws(
    () => parse({ tasks, target: { ...target, below: { messages: 1 } } }),
    /“latency_ms” is missing/,
  );
});
