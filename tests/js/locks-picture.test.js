// What the pictures of the lock manager must show.
import assert from "node:assert/strict";
import { test } from "node:test";
import { SIZES, guided, lessonsOf, painted } from "./lessons.js";

const SHOWN = [
  [
    "sleeper",
    "Write rejected",
    ["Rejected: token 1 < token 2", "Value 20 · token 2", "Paused", "Lease expired"],
  ],
  ["sleeper-unfenced", "Overwritten", ["Value 11 · old token 1"]],
  ["deadlock", "A cycle", ["Deadlock", "held by", "waits for"]],
  ["deadlock", "The victim", ["Cycle broken", "Victim", "refused"]],
  ["queue", "Same queue", ["Crashed", "Queue: clients 1, 3, 5, 2, 7, 0, 6"]],
];

for (const [scenario, step, wanted] of SHOWN)
  test(`${scenario}, “${step}”: the picture says what happens`, async () => {
    const director = await guided(lessonsOf("locks").find(({ name }) => name === scenario));
    director.goTo(director.steps.findIndex(({ name }) => name === step));
    const texts = painted(director, SIZES.laptop).texts.map(({ text }) => text);
    assert.deepEqual(
      wanted.filter((text) => !texts.includes(text)),
      [],
    );
  });
