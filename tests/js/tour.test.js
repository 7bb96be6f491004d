// Playback along a tour, frame by frame: in a scenario, in a chapter and in a comparison.

import assert from "node:assert/strict";
import { test } from "node:test";
import { guidesOf } from "../../www/features/compare/guides.js";
import { Pair } from "../../www/features/compare/pair.js";
import { GuidedRun } from "../../www/features/course/article/guided-run.js";
import { bothWays } from "../../www/run/story/rules.js";
import { chapterFile, sourceOf } from "./chapter-player.js";
import { directorOf, guided, lessonsOf } from "./lessons.js";

const lessonNamed = (name) => lessonsOf("raft").find((lesson) => lesson.name === name);
const upTo = (last) => Array.from({ length: last }, (_, k) => k + 1);

/** Plays until playback pauses. Returns the stops at which it has waited. */
function waits(ticker, tour = ticker.tour) {
  const { player } = tour;
  const seen = [];
  player.play();
  for (let frame = 0; player.playing; frame++) {
    assert.ok(frame < 5000, "playback does not pause");
    const { held } = player;
    ticker.tick(player.lastTick + 50);
    if (held === 0 && player.held > 0) seen.push(tour.index);
  }
  return seen;
}

test("playback waits at each step, also in another future, and pauses at the recap", async () => {
  const director = await guided(lessonNamed("figure-8"));
  assert.ok(director.steps.some(({ script }) => script));
  director.goTo(0);
  assert.deepEqual(waits(director), upTo(director.steps.length - 1));
  assert.deepEqual([director.isRecap, director.hasNext], [true, false]);
  assert.deepEqual(director.player.place, director.steps.at(-1).place);
});

test("fast playback does not wait for reading", async () => {
  const director = await guided(lessonNamed("leader-crash"));
  director.goTo(0);
  director.player.setSpeed(1);
  assert.deepEqual(waits(director), []);
  assert.ok(director.isRecap);
});

test("between two steps, Back and Next go to the nearest ones", async () => {
  const director = await guided(lessonNamed("leader-crash"));
  const [, second, third] = director.steps.map(({ place }) => place.now);
  const after = (way) => (director.player.seek((second + third) / 2), director.move(way), director.index);
  assert.deepEqual([after(-1), after(1)], [1, 2]);
});

test("a changed run leaves the tour, and a step returns to it", async () => {
  const director = await guided(lessonNamed("leader-crash"));
  const { player, steps } = director;
  director.goTo(1);
  player.apply({ do: "isolate", node: 0 });
  assert.deepEqual([director.isGuided, director.index, director.last], [false, -1, 1]);
  director.goTo(2);
  assert.deepEqual([director.index, player.touched, player.place], [2, false, steps[2].place]);
  assert.ok(player.branches.some(({ touched }) => touched));
});

test("a prediction plays up to its question, and on to its end once it is answered", async () => {
  const source = await sourceOf(chapterFile("paxos"));
  const { predict } = source.chapter.steps.find(({ name }) => name === "overlap");
  const run = new GuidedRun(source, predict, []);
  const question = predict.stops.length - 1;
  waits(run);
  assert.deepEqual([run.tour.index, run.caption().say], [question, predict.stops[question].say]);
  run.unlock();
  waits(run);
  assert.equal(run.caption().say, predict.after.at(-1).say);
});

test("a comparison plays both runs on one clock, and waits at each stop", async () => {
  const lesson = lessonNamed("figure-8");
  const scenarios = bothWays(lesson.scenario, lesson.rules[0]);
  const guides = guidesOf(scenarios, [lesson]);
  const directors = [];
  for (const [side, scenario] of scenarios.entries()) {
    directors.push(await directorOf(scenario, guides[side].lesson));
    directors[side].player.seek(scenario.until_ms);
  }
  const pair = new Pair(directors, [true, true], Math.max(...scenarios.map(({ until_ms }) => until_ms)), 0);
  const [left, right] = pair.players;
  const tick = (realNow) => {
    pair.tick(realNow);
    if (!pair.isRecap) assert.ok(Math.abs(left.now - right.now) < 0.001, `${left.now} and ${right.now} ms`);
    assert.equal(right.playing, left.playing);
  };
  pair.restart();
  assert.deepEqual(waits({ tick }, pair), upTo(pair.stops.length - 1));
  assert.ok(pair.isRecap);
});
