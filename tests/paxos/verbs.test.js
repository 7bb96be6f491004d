// The menu of a node of Paxos.
import assert from "node:assert/strict";
import { test } from "node:test";
import { freePlay } from "../common/free-play.js";

test("a node proposes the value that the user has typed into its dialog", async () => {
  const run = await freePlay("paxos");
  run.fillDialog(1, "type", { value: "mine" });
  assert.match(
    run
      .stops()
      .map(({ headline }) => headline)
      .join("\n"),
    /mine.* is chosen/,
  );
});
