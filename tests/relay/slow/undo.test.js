// An undo learns through the relay what the other writer had seen.
import assert from "node:assert/strict";
import { test } from "node:test";
import { editWithMoves } from "../../../www/features/editor/model/merges/moves.js";
import { converged, setUp } from "../editors.js";

test("the undo of a move is skipped after an edit that came through the relay", async (t) => {
  const { open } = await setUp(t);
  const [ann, bob] = [await open("owner"), await open("edit")];
  const skips = [];
  ann.text.hooks.onSkip = (...skip) => skips.push(skip);
  bob.type("Pay 100.\nGo.\nEnd");
  await converged(ann, bob);
  editWithMoves(ann.text, [
    { at: 0, deleted: 9, text: "" },
    { at: 4, deleted: 0, text: "Pay 100.\n" },
  ]);
  await converged(ann, bob);
  bob.text.edit([{ at: 8, deleted: 3, text: "250" }]);
  await converged(ann, bob);
  ann.text.goBack("undo");
  assert.deepEqual([ann.read(), skips], ["Go.\nPay 250.\nEnd", [["undo", "edited"]]]);
});
