// The page's scheduler: one frame for all that has to be drawn, and none where nothing has.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { beforeEach, mock, test } from "node:test";

/** Frames that were asked for, by their numbers. @type {Map<number, (now: number) => void>} */
const asked = new Map();
let number = 0;
/** @type {unknown[]} */
const errors = [];
Object.assign(globalThis, {
  requestAnimationFrame: (/** @type {(now: number) => void} */ draw) => {
    asked.set(++number, draw);
    return number;
  },
  cancelAnimationFrame: (/** @type {number} */ id) => asked.delete(id),
  reportError: (/** @type {unknown} */ error) => errors.push(error),
});
const { drawNow, drawSoon, drawWithin, frames } = await import("../../www/lib/frames.js");

/** The browser's next frame. */
function nextFrame() {
  const draws = [...asked.values()];
  asked.clear();
  for (const draw of draws) draw(16);
}

beforeEach(() => {
  nextFrame();
  errors.length = 0;
});

test("what is asked for many times is drawn once, in the next frame", () => {
  const [one, other] = [mock.fn(), mock.fn()];
  const before = frames.count;
  for (let k = 0; k < 5; k++) drawSoon(one);
  drawSoon(other);
  assert.equal(one.mock.callCount(), 0);
  assert.equal(asked.size, 1);
  nextFrame();
  assert.deepEqual([one.mock.callCount(), other.mock.callCount()], [1, 1]);
  assert.equal(frames.count, before + 1);
  assert.equal(asked.size, 0, "nothing is left to be drawn");
});

test("what goes on asks for its next frame while it is drawn", () => {
  let left = 3;
  const moving = () => {
    if (--left > 0) drawSoon(moving);
  };
  drawSoon(moving);
  for (let k = 3; k > 0; k--) {
    assert.equal(asked.size, 1);
    nextFrame();
  }
  assert.deepEqual([left, asked.size], [0, 0]);
});

test("what has to be seen at once takes the place of the next frame", () => {
  const draw = mock.fn();
  drawSoon(draw);
  drawNow();
  assert.equal(draw.mock.callCount(), 1);
  assert.equal(asked.size, 0);
  drawNow();
  assert.equal(draw.mock.callCount(), 1);
});

test("what changes all the time is drawn now and then", () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const draw = mock.fn();
  for (let ms = 0; ms < 1000; ms += 10) {
    drawWithin(draw, 250);
    mock.timers.tick(10);
    nextFrame();
  }
  assert.equal(draw.mock.callCount(), 4);
  // Drawn for another reason, it need not be drawn again.
  drawWithin(draw, 250);
  drawSoon(draw);
  nextFrame();
  mock.timers.tick(1000);
  nextFrame();
  assert.equal(draw.mock.callCount(), 5);
  mock.timers.reset();
});

test("what fails is reported, and the rest is drawn", () => {
  const draw = mock.fn();
  drawSoon(() => {
    throw new Error("no");
  });
  drawSoon(draw);
  nextFrame();
  assert.equal(draw.mock.callCount(), 1);
  assert.equal(errors.length, 1);
});

test("nothing on the page draws past it", () => {
  const files = readdirSync("www", { recursive: true, encoding: "utf8" });
  const others = files
    .filter((file) => file.endsWith(".js") && !file.startsWith("pkg") && file !== "lib/frames.js")
    .filter((file) => readFileSync(`www/${file}`, "utf8").includes("requestAnimationFrame("));
  assert.deepEqual(others, []);
});
