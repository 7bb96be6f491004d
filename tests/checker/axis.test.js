// The labels of a time axis do not overlap, however long they are.

import assert from "node:assert/strict";
import { test } from "node:test";
import { drawMargins, timesOf } from "../../www/lib/process-lines.js";

const DIGIT_WIDTH = 6.3;

function labelsOf(plot) {
  const labels = [];
  const pen = { fillRect() {}, setLineDash() {}, fillText: (text, x) => labels.push({ text, x }) };
  drawMargins(pen, plot, {}, String, []);
  return labels;
}

test("times in nanoseconds leave room for each other, and short times all stay", () => {
  const plot = { width: 1200, height: 200, left: 80, top: 30, font: "", from: 0.5, to: 12.5 };
  assert.equal(labelsOf(plot).length, timesOf(plot).times.length);
  const labels = labelsOf({ ...plot, from: 1767225600123e6, to: 1767225600129e6 });
  assert.ok(labels.length > 2);
  for (const [k, { text, x }] of labels.slice(1).entries())
    assert.ok(x - labels[k].x > text.length * DIGIT_WIDTH, text);
});
