// What stays odd after a fault has its reason in the story of one's own cluster.
import assert from "node:assert/strict";
import { test } from "node:test";
import { momentOf } from "../../../www/run/picture/moment.js";
import { freePlay } from "../../common/free-play.js";

const nodesOf = ({ player }) => (player.frame(), momentOf(player).nodes);
const leaderOf = (run) => nodesOf(run).find(({ role, status }) => role === "leader" && status === "up")?.id;
const wait = ({ player }, time_ms) => player.seek(player.now + time_ms);

test("a restarted PBFT backup catches up while the cluster is idle", async () => {
  const run = await freePlay("pbft");
  run.act([{ do: "crash", node: 3 }]);
  run.act([{ do: "request", client: 0, op: { put: ["x", 1] } }]);
  wait(run, 1000);
  run.act([{ do: "restart", node: 3 }]);
  const headlines = run.stops().map(({ headline }) => headline);
  assert.match(headlines.join("\n"), /Node 3/);
  wait(run, 200);
  assert.deepEqual(
    nodesOf(run).map(({ glance }) => glance.executed),
    [1, 1, 1, 1],
  );
});

test("a former primary that returns enters the working view alone", async () => {
  const run = await freePlay("pbft");
  run.act([{ do: "crash", node: 0 }]);
  run.act([{ do: "request", client: 0, op: { put: ["x", 1] } }]);
  wait(run, 3000);
  run.act([{ do: "restart", node: 0 }]);
  const headlines = run.stops().map(({ headline }) => headline);
  assert.match(headlines.join("\n"), /^Node 0 follows node 1 into view 1$/m);
});

test("the story does not promise that a replica which has left its view will ask", async () => {
  const run = await freePlay("pbft");
  run.act([{ do: "isolate", node: 3 }]);
  run.act([{ do: "request", client: 0, node: 3, op: { put: ["x", 1] } }]);
  wait(run, 2000);
  run.act([{ do: "heal" }]);
  wait(run, 3000);
  assert.match(run.story().watch, /Only node 3 has left the view. It cannot return/);
  assert.doesNotMatch(run.story().watch, /it asks the others/);
});

test("the story names the cut link that makes the leaders of Multi-Paxos change", async () => {
  const cause = /Node \d cannot hear node \d, but both reach a quorum/;
  for (const [reads, isNamed] of [
    ["log", true],
    ["lease", false],
  ]) {
    const run = await freePlay("paxos", { nodes: 3, options: { mode: "multi", reads } });
    wait(run, 1000);
    const from = leaderOf(run);
    run.act([{ do: "cut", from, to: (from + 1) % 3 }]);
    const reasons = run.stops(12).map(({ why }) => why);
    assert.equal(cause.test(reasons.join("\n")), isNamed, reasons.join("\n"));
    run.act([{ do: "heal" }]);
    wait(run, 2000);
    assert.doesNotMatch(run.story().watch, cause);
  }
});

test("the story says that new leaders make a lease last longer", async () => {
  const cause = /lease of 1\.0 s lasts longer: (a new leader has|\d new leaders have each) given it/;
  const run = await freePlay("locks", { options: { keep_alive: false, machine: { ttl_ms: 1000 } } });
  wait(run, 1000);
  run.act([{ do: "request", client: 0, op: { acquire: ["a"] } }]);
  wait(run, 300);
  assert.doesNotMatch(run.story().watch, cause);
  for (let round = 0; round < 3; round++) {
    const node = leaderOf(run);
    run.act([{ do: "crash", node }]);
    run.act([{ do: "restart", node }]);
    if (round < 2) wait(run, 800);
  }
  for (let k = 0; k < 4 && !/ leads$/.test(run.stop?.name); k++) run.next();
  assert.match(run.stop.why, cause);
  wait(run, 300);
  assert.match(run.story().watch, cause);
  wait(run, 2000);
  assert.doesNotMatch(run.story().watch, cause);
});
