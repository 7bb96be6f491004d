// tools/grade.js: grades what a learner hands in, whatever that does.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { textOf } from "../../../www/exercises/judge/format.js";
import { readExercise } from "../../../www/exercises/engine.js";
import { markOf } from "../../../www/exercises/common/mark.js";

const folder = mkdtempSync(join(tmpdir(), "synod-grade-"));
after(() => rmSync(folder, { recursive: true }));
const solution = textOf(readFileSync("www/content/exercises/paxos/solution.js", "utf8"), "solution");

/** Grades a file of that name and text. @param {string} name @param {string} text @param {string[]} [more] */
function grade(name, text, more = []) {
  const path = join(folder, name);
  writeFileSync(path, text);
  return gradeFile(path, more);
}

/** @param {string} path @param {string[]} [more] */
function gradeFile(path, more = []) {
  const { status, stdout, stderr } = spawnSync("node", ["tools/grade.js", path, ...more], {
    encoding: "utf8",
    timeout: 60_000,
    env: { ...process.env, SYNOD_DEPTH: "0.01" },
  });
  return { status, text: stdout + stderr };
}

/** @param {any} works */
const exported = (works) => JSON.stringify({ synod_exercises: 1, works });

test("a mark in an export does not count", async () => {
  const exercise = await readExercise("echo", async (path) => readFileSync(`www/content/exercises/${path}`));
  const verdicts = exercise.checks.map(({ name }) => ({ name, passed: true }));
  const work = { code: "// empty", mark: markOf(exercise, "// empty", verdicts) };
  const { status, text } = grade("marked.json", exported({ echo: { javascript: work } }));
  assert.match(text, /Echo, javascript: 0 of/);
  assert.equal(status, 1);
});

test("a file with the work of several exercises is graded", () => {
  const works = {
    paxos: { javascript: { code: solution } },
    own: { python: { code: "def on_request(client, op):\n    oops" } },
  };
  const { status, text } = grade("works.json", exported(works));
  assert.match(text, /Paxos, javascript: (\d\d) of \1 checks pass/);
  assert.match(text, /Your own, python: 0 of 1 checks pass\n.*line 2: NameError/);
  assert.equal(status, 1);
});

test("one bug is described once", () => {
  const { text } = grade("echo.js", "function on_request() { oops; }", ["echo"]);
  assert.equal(text.match(/oops/g).length, 1);
  assert.match(text, /There and back: the same error as in “Echo”/);
});

test("what a learner hands in cannot control the terminal or forge a line", () => {
  const evil = "\u001b[2J\u009b\r\nPaxos, javascript: 10 of 10 checks pass";
  const own = { javascript: { code: `throw new Error(${JSON.stringify(evil)});` } };
  const { text } = grade("evil.json", exported({ own, [evil]: own }));
  assert.match(text, /\[2J/);
  assert.doesNotMatch(text, /[^\P{Cc}\n]|^Paxos/mu);
});

test("code that reaches out or never ends fails its checks", () => {
  const code = `${solution}
    if (process || fetch || require || global) throw new Error("there is a way out");`;
  assert.equal(grade("paxos.js", code, ["paxos"]).status, 0);
  // No counter sees these rounds.
  const endless = "function on_request() { (function again() { try { again(); } finally { again(); } })(); }";
  const { status, text } = grade("own.js", endless, ["own"]);
  assert.match(text, /0 of 1 checks pass\n.*was stopped/);
  assert.equal(status, 1);
});

test("what is no work is refused in a sentence", () => {
  assert.deepEqual(grade("list.json", "[]"), {
    status: 2,
    text: "This is not an export of exercises, or it comes from a later version.\n",
  });
  assert.match(grade("damaged.json", exported({ paxos: { python: null } })).text, /an entry has no code/);
  assert.match(grade("raft.py", "").text, /Name the exercise/);
  assert.match(grade("raft.py", "", ["rafts"]).text, /There is no exercise “rafts”/);
});

test("what cannot be graded is named, and the rest is graded", () => {
  const code = "function on_request(client) { reply(client, 1); }";
  const works = { own: { javascript: { code }, ruby: { code } }, rafts: { python: { code } }, raft: null };
  const { status, text } = grade("some.json", exported(works));
  assert.match(text, /Your own, javascript: 1 of 1 checks pass/);
  assert.match(text, /“own” is in “ruby”/);
  assert.match(text, /There is no exercise “rafts”/);
  assert.match(text, /There is no code for “raft”/);
  assert.equal(status, 2);
});

test("a named exercise is the only one that is graded", () => {
  const work = { javascript: { code: "function on_request(client) { reply(client, 1); }" } };
  assert.equal(grade("two.json", exported({ own: work, raft: work }), ["own"]).status, 0);
});

test("code of another exercise is refused, and not shown as failing", () => {
  const { status, text } = grade("raft.py", "class RaftNode: pass", ["paxos"]);
  assert.match(text, /is not graded. This has code for raft/);
  assert.equal(status, 2);
});

test("a file without work is no success", () => {
  for (const works of [{}, { paxos: {} }, { paxos: null }, { paxos: { ruby: { code: "" } } }]) {
    const { status, text } = grade("empty.json", exported(works));
    assert.match(text, /^This file has no code in it\./);
    assert.equal(status, 2);
  }
});

test("a file that is not there is named", () => {
  const path = join(folder, "missing.json");
  assert.deepEqual(gradeFile(path), { status: 2, text: `There is no file “${path}”.\n` });
  assert.match(gradeFile(folder).text, /cannot be read as a file\.\n$/);
});
