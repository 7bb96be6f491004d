// Which operations stand out in the drawing of a history.
import assert from "node:assert/strict";
import { test } from "node:test";
import { intervalsOf, thinned } from "../../www/extras/histories/intervals.js";

test("the operations of an excerpt stand out from the others", () => {
  const operations = [0, 2, 4].map((call) => ({
    process: 0,
    op: "write",
    status: "ok",
    call,
    return: call + 1,
  }));
  const picture = { judgement: { operations }, key: null, order: [], bad: [2], beside: [], cut: 5 };
  const areStrong = (...places) => {
    const excerpt = places.map((operation) => ({ operation, label: "wrote the value" }));
    return intervalsOf({ ...picture, excerpt }, 5, 6, [0]).map(({ alpha }) => alpha === 1);
  };
  assert.deepEqual(areStrong(0, 2), [true, false, true]);
  assert.deepEqual(areStrong(2), [true, true, true]);
});

test("of many intervals in one place, the drawing has one of each look, and all that matter", () => {
  const row = Array.from({ length: 1000 }, (_, place) => ({ place, call: place, end: place + 1, alpha: 1 }));
  Object.assign(row[10], { isBad: true });
  Object.assign(row[20], { alpha: 0.4 });
  Object.assign(row[30], { label: "wrote the value" });
  const drawn = (cover) => thinned(row, cover, [40]).map(({ place }) => place);
  assert.deepEqual(drawn(500), [0, 10, 20, 30, 40, 499, 998]);
  assert.equal(drawn(1).length, 1000);
});
