// The search of every run, through the bindings of the hunt's wasm module.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Exploration, explorePresets, initSync, run, suggestedBounds } from "../../../www/pkg/hunt.js";

initSync({ module: readFileSync("www/pkg/hunt_bg.wasm") });

test("a search goes on in slices, and ends with a witness", () => {
  const search = new Exploration(explorePresets("paxos")[0].bounds);
  const visited = [];
  let outcome;
  while (!(outcome = search.run(() => false))) visited.push(search.progress().visited);
  assert.ok(visited.length > 5 && visited.every((count, k) => count >= (visited[k - 1] ?? 0)));
  assert.equal(outcome.verdict, "holds");
  // The native search counts the same.
  assert.equal(outcome.progress.states, 3289);
  assert.deepEqual(outcome.within, search.within());
  assert.ok(run(outcome.witness.scenario).milestones.some(({ text }) => text === outcome.witness.text));
});

test("a counterexample is an ordinary scenario", () => {
  const { counterexample } = new Exploration(suggestedBounds("raft", "vote_not_persisted")).run(() => true);
  assert.equal(run(counterexample.scenario).violations[0].invariant, "election safety");
});

test("a search that is stopped or out of memory is unfinished", () => {
  const bounds = { protocol: "raft", terms: 3 };
  assert.equal(new Exploration(bounds).stop().cause, "stopped");
  const { verdict, cause } = new Exploration(bounds, 3).run(() => true);
  assert.deepEqual([verdict, cause], ["unfinished", "memory"]);
});

test("bounds that the search does not cover are refused", () => {
  assert.deepEqual(explorePresets("pbft"), []);
  assert.throws(() => suggestedBounds("raft", "old_snapshot"), /needs snapshots/);
  assert.throws(() => new Exploration({ protocol: "paxos", ballots: [1, -1] }), { path: "ballots[1]" });
});
