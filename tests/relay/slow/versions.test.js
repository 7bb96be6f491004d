// Edits that the relay could not pass on at once have a version before their merge.
import assert from "node:assert/strict";
import { test } from "node:test";
import { converged, setUp, until } from "../editors.js";
import { landmarks } from "../../editor/text-landmarks.js";

const SIDES = [
  ["Before a merge", "Start. Ann"],
  ["Before a merge", "Start. Bob"],
];

async function pair(t) {
  const { open, relay } = await setUp(t);
  const [ann, bob] = [await open("owner"), await open("edit")];
  ann.type("Start. ");
  ann.text.noteMoment();
  await converged(ann, bob);
  return { ann, bob, relay };
}

test("both write while the relay is down", async (t) => {
  const { ann, bob, relay } = await pair(t);
  await relay.kill();
  await until(() => [ann, bob].every(({ sync }) => sync.status === "offline"));
  ann.type("Ann");
  bob.type("Bob");
  await relay.restart();
  await converged(ann, bob);
  assert.deepEqual(landmarks(bob.text).sort(), SIDES);
});

test("one writes over a connection that only looks open", async (t) => {
  const { ann, bob } = await pair(t);
  ann.net.up = () => [];
  ann.type("Ann");
  ann.text.editedAt -= 10_000;
  ann.text.noteMoment();
  bob.type("Bob");
  bob.text.noteMoment();
  await until(() => ann.read().includes("Bob"));
  assert.deepEqual(landmarks(ann.text).sort(), SIDES);
});
