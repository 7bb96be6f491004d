// The bars in the picture of the leases.
import assert from "node:assert/strict";
import { test } from "node:test";
import { waitsOf } from "../../www/protocols/locks/lease-spans.js";
import { sceneOf } from "../../www/protocols/locks/scene.js";
import { momentOf } from "../../www/run/picture/moment.js";
import { guided, lessonsOf } from "../common/lessons.js";

test("the wait of a deadlock's victim ends, although it gets no lock", async () => {
  const director = await guided(lessonsOf("locks").find(({ name }) => name === "deadlock"));
  director.goTo(director.steps.findIndex(({ name }) => name === "The victim"));
  director.player.frame();
  const scene = sceneOf(momentOf(director.player));
  const { fact, at } = scene.points.find(({ name }) => name === "wait_ended");
  assert.equal(waitsOf(scene, fact.lock, fact.client).at(-1).to, at);
});
