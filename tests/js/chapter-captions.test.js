// A figure to watch has no goal that checks its run. These tests compare the nodes' states with its captions.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Tour } from "../../www/features/course/article/tour.js";
import { chapterFile, sourceOf } from "./chapter-player.js";

/** The value of x on each node, at each stop of a step of the chapter on two leaders. */
async function valuesIn(name) {
  const source = await sourceOf(chapterFile("two-leaders"));
  const tour = new Tour(source, source.chapter.steps.find((step) => step.name === name).watch, []);
  return tour.stops.map((_, stop) => {
    tour.goTo(stop);
    const { scenario, simulation } = tour.player;
    return Array.from({ length: scenario.nodes }, (_, id) => simulation.node(id).view.memory.store.x);
  });
}

test("a follower that lowers its commit index goes back to an old value", async () => {
  const [before, , after] = await valuesIn("old-heartbeat");
  assert.deepEqual(before, [2, 2, 2]);
  assert.deepEqual(after, [2, 1, 2]);
});

test("a leader that counts a reply of an old term commits too early", async () => {
  const [, , before, after] = await valuesIn("old-reply");
  assert.deepEqual(before, [8, 8, 8, 8, 8]);
  assert.deepEqual(after, [9, 8, 8, 8, 8]);
});
