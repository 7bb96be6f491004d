// A mistake in an exercise's files is refused with its place. Files from any usual editor give the same exercise.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { readExercise } from "../../www/exercises/engine.js";

const textAt = (path) => readFileSync(`www/content/exercises/${path}`, "utf8");
const own = JSON.parse(textAt("own/exercise.json"));
const [check] = own.checks;
const readOwn = (json, source = "") =>
  readExercise("own", async (path) => (path.endsWith(".json") ? json : source));

test("a misspelt field is refused at its line and column", async () => {
  for (const [file, field] of [
    ...["results", "hints", "demands", "below"].map((field) => ["paxos/exercise.json", field]),
    ["paxos/classes.json", "expect"],
  ]) {
    const lines = textAt(file).split("\n");
    const line = lines.findIndex((it) => it.includes(`"${field}":`));
    const place = `${file}, line ${line + 1}, column ${lines[line].indexOf(`"${field}":`) + 1}`;
    const read = async (path) =>
      path === file ? textAt(path).replace(`"${field}":`, '"typo":') : textAt(path);
    await assert.rejects(readExercise("paxos", read), {
      message: new RegExp(`^${place}, at .*typo: This field is unknown`),
    });
  }
});

test("an exercise whose checks could not work is refused", async () => {
  const withCheck = (change) => ({ checks: [{ ...check, ...change }] });
  const requestsAt = (...times) =>
    withCheck({
      scenario: { nodes: 1, script: times.map((at_ms) => ({ at_ms, op: "read" })), until_ms: 100 },
      expect: { results: [1] },
    });
  for (const [change, words] of [
    [{ goal: undefined }, /The field “goal” is missing/],
    [{ text: "words" }, /at text: Expected a list/],
    [{ checks: [] }, /at checks: Expected a list of 1 or more/],
    [{ checks: [check, check] }, /at checks\[1\]\.name: .* is used twice/],
    [withCheck({ seeds: 0 }), /seeds: .* above 0/],
    [withCheck({ expect: { linearizable: true } }), /linearizable: .* no “model”/],
    [withCheck({ expect: { responds: true } }), /responds: .* needs “monitor”/],
    [withCheck({ expect: { results: [1, 2] } }), /results: .* more results than requests/],
    [withCheck({ expect: { same: [[0, 1]] } }), /same: .* no request 1/],
    [requestsAt(200), /until_ms: .* ends before one of its requests/],
    [requestsAt(20, 10), /script\[1\]\.at_ms: .* in the order of “at_ms”/],
  ])
    await assert.rejects(readOwn(JSON.stringify({ ...own, ...change })), words);
});

test("a wrong mark in a solution has its place", async () => {
  const json = JSON.stringify(own);
  await assert.rejects(readOwn(json, "x\n  # --- solution"), /line 2, column 3: .* not a known mark/);
  await assert.rejects(readOwn(json, "# ---- solution \nx"), /line 1, column 1: .*end” is missing/);
});

test("empty texts are accepted, and a field that appears twice is refused", async () => {
  const json = JSON.stringify({ ...own, goal: "", text: [""] });
  assert.equal((await readOwn(json)).title, own.title);
  await assert.rejects(readOwn(json.replace("{", '{ "title": "Draft",')), /“title” appears twice/);
});

test("files from Windows give the same exercise", async () => {
  const plain = await readExercise("paxos", async (path) => textAt(path));
  for (const encoding of ["utf8", "utf16le"]) {
    const read = async (path) => Buffer.from(`\ufeff${textAt(path).replaceAll("\n", "\r\n")}`, encoding);
    assert.deepEqual(await readExercise("paxos", read), plain);
  }
});
