// The dialog that makes a replica lie.
import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterOf } from "../../www/protocols/pbft/cluster.js";
import { momentOf } from "../../www/run/picture/moment.js";
import { freePlay } from "../common/free-play.js";

test("each of two liars keeps the audience that the user has chosen for it", async () => {
  const run = await freePlay("pbft");
  run.fillDialog(0, "conduct", { lie: "equivocate", equivocate: "2" });
  run.fillDialog(1, "conduct", { lie: "equivocate", equivocate: "3" });
  run.player.frame();
  const [first, second] = clusterOf(momentOf(run.player)).nodes;
  assert.deepEqual([first.audience, second.audience], [[2], [3]]);
});
