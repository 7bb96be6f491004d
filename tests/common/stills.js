// Holds the pictures and sentences at the steps of a protocol's ready scenarios against their stored hashes. The oracles
// judge whether they are true, but take minutes. This test only notices that one has changed.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { picturesOf } from "../../www/run/picture/paint.js";
import { stageStateOf } from "../../www/run/view-data.js";
import { SIZES, guided, lessonsOf, painted } from "./lessons.js";

/** The hash of each step. Besides its own picture, each step shows one of the others in turn. */
async function stillsOf(lesson) {
  const director = await guided(lesson);
  const { view, player, steps } = director;
  const others = picturesOf(view, player.scenario.options).map(([picture]) => picture);
  const hashes = steps.map((_, step) => {
    director.goTo(step);
    const pictures = new Set([director.picture, others[step % others.length]]);
    const markups = [...pictures].map((picture) => painted(director, SIZES.laptop, picture).markup);
    const sentences = [director.story(), view.headline(stageStateOf(player))].map((it) => [
      it.headline,
      it.watch,
    ]);
    return createHash("sha256")
      .update(JSON.stringify([markups, sentences]))
      .digest("hex")
      .slice(0, 6);
  });
  player.close();
  return hashes;
}

export function testStills(protocol) {
  const path = `tests/${protocol}/stills.json`;
  test(`${protocol}: the steps of the ready scenarios look and read as before`, async () => {
    const found = {};
    for (const lesson of lessonsOf(protocol)) found[lesson.name] = (await stillsOf(lesson)).join(" ");
    if (process.env.UPDATE) writeFileSync(path, `${JSON.stringify(found, null, 2)}\n`);
    const stored = JSON.parse(readFileSync(path, "utf8"));
    const changed = Object.entries(found).flatMap(([name, hashes]) => {
      const step = hashes.split(" ").findIndex((hash, k) => hash !== stored[name]?.split(" ")[k]);
      return hashes === stored[name] ? [] : [`${name}, from step ${step + 1}`];
    });
    assert.deepEqual(
      changed,
      [],
      `Look at these steps. If the change is meant, run this test with UPDATE=1:\n${changed.join("\n")}`,
    );
  });
}
