// What happens to the grader's processes from outside fails no student. The tests need Linux's /proc.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { textOf } from "../../../www/exercises/judge/format.js";
import { Grader } from "../../../www/exercises/grader/pool.js";
import { Subprocess } from "../../../www/exercises/grader/subprocess.js";
import { TICK_MS } from "../../../www/exercises/runtime/time-limit.js";
import { exerciseOf } from "../handed-in.js";

const skip = process.platform !== "linux" && "needs Linux";
const echo = exerciseOf("echo");
const SOLUTION = textOf(echo.source.javascript, "solution");
const ENDLESS = "function on_request() { (function f() { try { f(); } finally { f(); } })(); }";

/** The grader's processes are this one's children. */
const pidsOf = (role) =>
  readFileSync(`/proc/self/task/${process.pid}/children`, "utf8")
    .split(" ")
    .filter((pid) => pid && readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(`\0${role}\0`))
    .map(Number);

function signal(role, name) {
  for (const pid of pidsOf(role)) {
    process.kill(pid, name);
    // The signal arrives when the process next gets a core.
    while (name === "SIGSTOP" && !readFileSync(`/proc/${pid}/stat`, "utf8").includes(") T "));
  }
}

async function resultsOf(code, { seconds, ...options }) {
  const grader = new Grader({ seconds, depth: 0.02 });
  const work = { file: "echo.js", exercise: echo, language: "javascript", code };
  const verdicts = await grader.grade(work, options).finally(() => grader.stop());
  return verdicts.map(({ passed, failure, undecided }) => (passed ? "passes" : (failure?.text ?? undecided)));
}

/** Acts once, by default in the middle of a check. */
function once(act, isDue = ({ done, total }) => done < total) {
  let isDone = false;
  return (progress) => {
    if (isDone || !isDue(progress)) return;
    isDone = true;
    act();
  };
}

test("the time in which the grader is suspended does not count", { skip }, async (t) => {
  // No interval ticks in a suspended process, but a timeout is due as soon as it goes on.
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const results = await resultsOf(SOLUTION, { onProgress: once(() => t.mock.timers.tick(3_600_000)) });
  assert.deepEqual(new Set(results), new Set(["passes"]));
});

test("a recorder that is suspended for a minute does not hang", { skip }, async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const recorder = new Subprocess("recorder");
  t.after(() => recorder.stop());
  await recorder.ready;
  signal("recorder", "SIGSTOP");
  const options = { language: "javascript", code: "" };
  const scenario = { protocol: "custom", nodes: 1, options, script: [], until_ms: 1 };
  const answer = recorder.ask({ task: "record", given: { scenario } });
  await setImmediate(); // by then the task is sent, and the watchdog has started
  for (let ms = 0; ms < 60_000; ms += TICK_MS) t.mock.timers.tick(TICK_MS);
  signal("recorder", "SIGCONT");
  assert.match(await answer, /"firstError":null/);
});

for (const role of ["recorder", "examiner"])
  test(`a killed ${role} leaves its check undecided`, { skip }, async () => {
    const kill = () => signal(role, "SIGKILL");
    const results = await resultsOf(SOLUTION, { onProgress: once(kill) });
    const others = new Set(results.filter((result) => result !== "passes"));
    assert.deepEqual(
      [...others],
      ["A process of the grader was killed (SIGKILL), perhaps for lack of memory."],
    );
  });

test("a failure that the search has found outlives the time limit", { skip }, async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const useUpTime = () => {
    for (const role of ["recorder", "examiner"]) signal(role, "SIGSTOP");
    for (let ms = 0; ms < 2000; ms += TICK_MS) t.mock.timers.tick(TICK_MS);
  };
  const [result] = await resultsOf("function on_request(client) { reply(client, 1); }", {
    seconds: 1,
    only: echo.checks.filter(({ search }) => search).map(({ name }) => name),
    onProgress: once(useUpTime, ({ phase }) => phase === "shrinking"),
  });
  assert.match(result, /^The answer to/);
});

test("code that hangs fails, and the time limit leaves the other checks undecided", async () => {
  const results = await resultsOf(ENDLESS, { seconds: 5 });
  assert.match(results[0], /Look for an endless loop/);
  assert.match(results[2], /time limit of 5 s/);
});
