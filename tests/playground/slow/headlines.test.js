// A run without named steps: Next and Back go from stop to stop.
import assert from "node:assert/strict";
import { test } from "node:test";
import { scenarioOf } from "../../../www/run/story/director.js";
import { directorOf, guided, lessonsOf } from "../../common/lessons.js";

/** Opens a ready scenario as if it were the user's own file. */
async function open(protocol, name, rule = -1) {
  const scenario = scenarioOf(
    lessonsOf(protocol).find((lesson) => lesson.name === name),
    rule,
  );
  const director = await directorOf(scenario);
  director.player.seek(scenario.open_ms ?? 0);
  storyOf(director);
  return director;
}

function storyOf(director) {
  director.player.frame();
  director.player.judgeNow();
  return director.guide.story();
}

/** Presses Next until the run is over, and returns the headlines. */
function headlinesOf(director) {
  const seen = [];
  while (!director.player.isOver && seen.length < 60) {
    director.guide.step(1);
    seen.push(storyOf(director).headline);
  }
  return seen;
}

test("the lead-in goes once its event has begun, also where the script has no more actions", async () => {
  const director = await open("sequence", "one-place");
  const { watch } = director.player.scenario;
  assert.equal(storyOf(director).watch, watch);
  assert.ok(headlinesOf(director).length <= 8);
  assert.notEqual(storyOf(director).watch, watch);
});

test("the lead-in does not wait for an action that comes much later", async () => {
  const director = await open("sequence", "lost-messages");
  const { player } = director;
  const headlines = new Set();
  for (let ms = player.now; ms < 3000; ms += 50) {
    player.seek(ms);
    const { headline, watch } = storyOf(director);
    if (watch === player.scenario.watch) headlines.add(headline);
  }
  assert.equal(headlines.size, 1);
});

test("Next stops at a stale read, though no node reports it", async () => {
  const director = await open("raft", "stale-read");
  director.player.seek(650);
  assert.equal(headlinesOf(director).filter((headline) => headline.startsWith("Stale read")).length, 1);
});

test("Back goes through the very moments at which Next stopped", async () => {
  const director = await open("pbft", "silent-primary");
  const { player } = director;
  player.seek(0);
  const stops = (way) => [
    player.now,
    ...Array.from({ length: 8 }, () => (director.guide.step(way), player.now)),
  ];
  const forward = stops(1);
  assert.ok(new Set(forward).size > 6);
  assert.deepEqual(stops(-1), forward.reverse());
});

for (const [protocol, name, harm] of [
  ["kv", "quorums-meet", "Stale read: client 1 reads “word” and gets nothing"],
  ["locks", "new-leader-waits", "The leases of clients 0 and 1 have expired"],
])
  test(`without its rule, a headline of ${name} names the harm`, async () => {
    assert.ok(headlinesOf(await open(protocol, name, 0)).includes(harm));
    assert.doesNotMatch(headlinesOf(await open(protocol, name)).join(), /Stale|expired/);
  });

test("what a story has reported twice is passed over", async () => {
  const seen = headlinesOf(await open("locks", "handover"));
  assert.ok(seen.length < 12, seen.join("\n"));
  assert.equal(seen.slice(0, -1).filter((words) => /grants lock|gets it/.test(words)).length, 2);
});

test("a run that broke a property does not end as if all were well", async () => {
  const headlineAt = async (protocol, name, ms) => {
    const director = await guided(lessonsOf(protocol).find((lesson) => lesson.name === name));
    director.player.seek(ms ?? director.player.until);
    return storyOf(director).headline;
  };
  assert.equal(await headlineAt("pbft", "two-liars", 400), "Nodes 1 and 2 executed different requests");
  assert.match(await headlineAt("raft", "duplicate-request"), /^Earlier in this run: /);
});
