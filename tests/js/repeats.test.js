// Which steps of a run playback waits at.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Repeats } from "../../www/run/story/repeats.js";

test("the first two steps of a kind are read, whichever way the run is gone through", () => {
  const steps = new Repeats();
  const reported = (/** @type {number} */ k) =>
    steps.isKnown("granted", `Lock a is granted to client ${k}`, 100 * k);
  steps.follow("a run");
  assert.deepEqual([1, 2, 3, 4].map(reported), [false, false, true, true]);
  assert.deepEqual([4, 3, 2, 1].map(reported), [true, true, false, false]);
  // Another kind has its own first ones, and what has no kind is always news.
  assert.equal(steps.isKnown("released", "Client 3 releases lock a", 450), false);
  for (let k = 0; k < 4; k++)
    assert.equal(steps.isKnown(undefined, "The leader has crashed", 500 + k), false);
});

test("a step stays the same one while it is the headline", () => {
  const steps = new Repeats();
  for (let now = 10; now < 90; now += 12) assert.equal(steps.isKnown("granted", "first", now), false);
  assert.equal(steps.isKnown("granted", "second", 100), false);
  // The same words much later are another step.
  assert.equal(steps.isKnown("granted", "first", 300), true);
});

test("what was done by hand makes steps worth reading again", () => {
  const steps = new Repeats();
  for (const now of [100, 200, 300]) steps.isKnown("granted", `at ${now}`, now);
  assert.equal(steps.isKnown("granted", "at 400", 400), true);
  steps.follow("a run with one more request");
  assert.equal(steps.isKnown("granted", "at 500", 500), false);
});
