// A stall of the machine fails no code on the page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Checker } from "../../www/exercises/workbench/checker.js";

const LATE = JSON.stringify({ lives: {}, firstError: { text: "too long", line: null, unfinished: true } });

/** Runs a check whose recorder gives these records, and returns those that reach the examiner. */
async function examinedOf(...records) {
  const checker = new Checker();
  let examined;
  checker.sandboxes.javascript.ask = async () => records.shift();
  checker.examiner.ask = async (_, given) => {
    if (given.records.length === 0) return { question: {} };
    examined = given.records;
    return { outcome: { steps: 0, work: 0, lines: [], runnable: [] } };
  };
  await checker.run({ exercise: { checks: [] }, check: { name: "One" }, language: "javascript" }, () => true);
  return examined;
}

test("a run that is late is recorded once more, and counts as late only the second time", async () => {
  assert.deepEqual(await examinedOf(LATE, "{}"), ["{}"]);
  assert.deepEqual(await examinedOf(LATE, LATE, "{}"), [LATE]);
  const quoted = JSON.stringify({ lives: { a: [{ commands: `log ${LATE}` }] } });
  assert.deepEqual(await examinedOf(quoted, "{}"), [quoted]);
});
