// A slow machine stops no correct code, and still stops an endless loop on its line.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Program } from "../../../www/exercises/runtime/program.js";
import { TimeLimit, machine } from "../../../www/exercises/runtime/time-limit.js";

// The next module replaces the clock and this function.
const measureSpeed = machine.speed;
const { startPython, withHandlerTime } = await import("../../exercises/run.js");
await startPython();

const LOOPS = {
  javascript: (rounds) => `\nfor (let round = 0; round < ${rounds}; round++);`,
  python: (rounds) => `\nfor _ in range(${rounds}): pass`,
};
/** In this many rounds, a loop reads the clock about 150 times. */
const ROUNDS = { javascript: 2500, python: 10_000 };

/** Starts a node. Returns its error and the number of heartbeats. */
function start(language, code) {
  let beats = 0;
  const program = new Program({ onBeat: () => beats++ });
  program.start(0, 1, 0, 1, 2, language, code, "null");
  return { error: program.firstError, beats };
}

for (const [language, loop] of Object.entries(LOOPS))
  test(`${language}: a loop gets more time on a slow machine, and sends heartbeats`, () => {
    const runAt = (speed, rounds) => withHandlerTime(100, () => start(language, loop(rounds)), speed);
    const slow = runAt(0.05, ROUNDS[language]);
    assert.equal(slow.error, null);
    assert.ok(slow.beats > 50);
    for (const { error } of [runAt(1, ROUNDS[language]), runAt(0.05, 1e9)]) {
      assert.match(error.text, /Endless loop.*second/);
      assert.deepEqual([error.line, error.unfinished], [2, true]);
    }
  });

test("one long pause reaches no limit", () => {
  assert.equal(new TimeLimit(1000).spend(3_600_000), false);
  assert.equal(withHandlerTime(60_000, () => start("javascript", "")).error, null);
});

test("the measured speed follows the time that a fixed piece of work takes", () => {
  const speedAt = (ms) => withHandlerTime(ms, measureSpeed);
  assert.equal(speedAt(1 / 64), 1);
  assert.equal(Math.round(speedAt(0.25) / speedAt(1)), 4);
});

test("each input sends a heartbeat, also when a node replays it", () => {
  let beats = 0;
  const program = new Program({ onBeat: () => beats++ });
  program.start(0, 1, 0, 1, 2, "javascript", "", "null");
  for (let now = 1; now < 10; now++) program.timer(program.state, now, "tick");
  assert.equal(beats, 10);
  program.revive(9);
  assert.equal(beats, 19);
});
