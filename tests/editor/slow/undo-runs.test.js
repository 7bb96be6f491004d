// The laws of undo and restore among writers who are in sync, and also move, cut and paste. benches/undo.mjs plays more of these runs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { HARMS, pressesOf, pressesWithoutSkips, restoresOf } from "../undo-runs.js";

async function pressesIn(runs, play) {
  const presses = [];
  for (let seed = 1; seed <= runs; seed++) presses.push(...(await play(seed, 2 + (seed % 2))));
  return presses;
}

test("without skips, the runs show each kind of harm", async () => {
  const harms = new Set((await pressesIn(200, pressesWithoutSkips)).flatMap((press) => press.harms));
  assert.deepEqual(harms, new Set(Object.keys(HARMS)));
});

test("no press loses, revives, doubles or tears a word, and at most one skip in ten is needless", async () => {
  const presses = await pressesIn(200, pressesOf);
  const harmful = presses.filter(({ harms }) => harms.length > 0);
  const grave = harmful.find(({ harms }) => /lost|revived|doubled|torn/.test(harms.join()));
  assert.ok(!grave, `${grave?.harms}\n${grave?.story}`);
  assert.ok(harmful.length * 200 <= presses.length, `${harmful.length} of ${presses.length} presses do harm`);
  const [skips, needless] = ["skip", "isNeedless"].map((key) => presses.filter((press) => press[key]).length);
  assert.ok(skips > 0 && needless * 10 <= skips, `${needless} of ${skips} skips are needless`);
});

test("a restore glues and tears words no more often than a press, and loses, revives or doubles none", async () => {
  const [restores, presses] = [await pressesIn(200, restoresOf), await pressesIn(200, pressesOf)];
  assert.ok(restores.length > 500);
  const doing = (acts, harm) => acts.filter(({ harms }) => harms.includes(harm));
  for (const harm of ["glued", "torn"]) {
    const [byRestore, byPress] = [restores, presses].map((acts) => doing(acts, harm).length / acts.length);
    assert.ok(byRestore <= byPress, `${harm}\n${doing(restores, harm)[0]?.story}`);
  }
  const grave = restores.find(({ harms }) => /lost|revived|doubled/.test(harms.join()));
  assert.ok(!grave, `${grave?.harms}\n${grave?.story}`);
});
