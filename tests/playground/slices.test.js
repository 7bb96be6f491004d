// A run that is simulated in slices is the same run, and can be left.
import assert from "node:assert/strict";
import { test } from "node:test";
import { simulateAt } from "../../www/run/player/places.js";
import { simulating } from "../../www/run/player/slices.js";
import { directorOf } from "../common/lessons.js";

const scenario = { version: 4, protocol: "raft", nodes: 3, seed: 5, clients: { count: 1 } };
const END_MS = 400;

/** Simulates on a clock that advances with each reading. Returns the shares that it has reported. */
async function sharesOf(t, run, most = Infinity) {
  await directorOf(scenario);
  let now = 0;
  t.mock.method(performance, "now", () => (now += 5));
  const shares = [];
  for (const share of simulating(run, END_MS)) if (shares.push(share) >= most) break;
  return shares;
}

test("a run in slices has the same trace, and is not simulated again", async (t) => {
  const shares = await sharesOf(t, scenario);
  assert.ok(shares.length > 10);
  assert.deepEqual(
    shares,
    shares.toSorted((a, b) => a - b),
  );
  const [sliced, whole] = [0, 1].map(() => simulateAt("raft", scenario, 100).sim);
  assert.deepEqual([sliced.end_ms, whole.end_ms], [END_MS, 100]);
  for (const sim of [sliced, whole]) sim.seek_ms(END_MS);
  assert.equal(sliced.trace_hash(), whole.trace_hash());
});

test("a user who leaves ends the simulation", async (t) => {
  assert.equal((await sharesOf(t, scenario, 3)).length, 3);
  assert.equal(simulateAt("raft", scenario, 0).sim.end_ms, 0);
});

test("an invalid scenario is reported by the call that opens it", async (t) => {
  const invalid = { ...scenario, nodes: -1 };
  await sharesOf(t, invalid);
  assert.throws(() => simulateAt("raft", invalid, END_MS), { path: "nodes" });
});

test("a copy of the scenario finds the run too, and it opens at its very start as any other", async (t) => {
  await sharesOf(t, scenario);
  const [sliced, whole] = [0, 1].map(() => simulateAt("raft", structuredClone(scenario), 0).sim);
  assert.deepEqual([sliced.end_ms, sliced.now_ms, sliced.position], [END_MS, 0, whole.position]);
});

test("the event of a link is sought only near its time", async () => {
  await directorOf(scenario);
  const { sim } = simulateAt("raft", scenario, END_MS);
  assert.equal(simulateAt("raft", scenario, END_MS, sim.position + 100).exact, false);
  assert.throws(() => simulateAt("raft", scenario, END_MS, 3_000_000), {
    message: `The link points to event 3000000, but the run is at event ${sim.position} at that time.`,
  });
});
