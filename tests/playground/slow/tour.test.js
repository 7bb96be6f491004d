// Playback along a tour, frame by frame: in a scenario, in a chapter and in a comparison.

import assert from "node:assert/strict";
import { test } from "node:test";
import { guidesOf } from "../../../www/features/compare/guides.js";
import { Pair } from "../../../www/features/compare/pair.js";
import { GuidedRun } from "../../../www/extras/course/article/guided-run.js";
import { setStopsAtSteps } from "../../../www/run/player/pace.js";
import { bothWays } from "../../../www/run/story/rules.js";
import { chapterFile, sourceOf } from "../../course/chapter-player.js";
import { Film } from "../../common/film.js";
import { FreeRun } from "../../common/free-play.js";
import { SIZES, directorOf, guided, lessonsOf, sessionOf } from "../../common/lessons.js";

const lessonNamed = (name) => lessonsOf("raft").find((lesson) => lesson.name === name);
const upTo = (last) => Array.from({ length: last }, (_, k) => k + 1);

/** Plays until playback pauses. Returns the stops that it has passed. */
function passes(ticker, tour = ticker.tour) {
  const { player } = tour;
  const seen = new Set([tour.reached]);
  player.play();
  for (let frame = 0; player.playing; frame++) {
    assert.ok(frame < 5000, "playback does not pause");
    (ticker.guide ?? ticker).tick(player.lastTick + 50);
    seen.add(tour.reached);
  }
  return [...seen].slice(1);
}

test("playback passes each step, also in another future, and pauses at the last", async () => {
  const director = await guided(lessonNamed("figure-8"));
  assert.ok(director.steps.some(({ script }) => script));
  director.goTo(0);
  assert.deepEqual(passes(director), upTo(director.steps.length - 1));
  assert.deepEqual(director.player.place, director.steps.at(-1).place);
  passes(director);
  assert.deepEqual([director.guide.isRecap, director.guide.hasNext], [true, false]);
});

test("with “Stop at each step”, playback pauses at the next step", async (context) => {
  const director = await guided(lessonNamed("leader-crash"));
  director.goTo(0);
  setStopsAtSteps(true);
  context.after(() => setStopsAtSteps(false));
  assert.deepEqual([passes(director), passes(director), director.guide.index], [[1], [2], 2]);
});

test("Next glides to the next step, and no message goes back or appears on the way", async () => {
  const run = new FreeRun(await guided(lessonNamed("leader-crash")));
  const film = new Film(run, "cluster", SIZES.laptop);
  run.director.goTo(0);
  film.frame();
  for (const step of upTo(run.director.steps.length - 1)) {
    const { realNow } = film;
    film.next();
    assert.equal(run.director.guide.index, step);
    assert.ok(film.realNow - realNow > 100 || run.director.tour.compare(step - 1) === 0);
  }
});

test("between two steps, Back and Next go to the nearest ones", async () => {
  const director = await guided(lessonNamed("leader-crash"));
  const [, second, third] = director.steps.map(({ place }) => place.now);
  const after = (way) => (
    director.player.seek((second + third) / 2),
    director.guide.step(way),
    director.guide.index
  );
  assert.deepEqual([after(-1), after(1)], [1, 2]);
});

test("a changed run leaves the tour, and a step returns to it", async () => {
  const director = await guided(lessonNamed("leader-crash"));
  const { player, steps } = director;
  director.goTo(1);
  player.apply({ do: "isolate", node: 0 });
  assert.deepEqual([director.guide.steps, director.guide.index, director.tour.last], [[], -1, 1]);
  director.goTo(2);
  assert.deepEqual([director.guide.index, player.touched, player.place], [2, false, steps[2].place]);
  assert.ok(player.branches.some(({ touched }) => touched));
});

test("a prediction plays up to its question, and on to its end once it is answered", async () => {
  const source = await sourceOf(chapterFile("paxos"));
  const { predict } = source.chapter.steps.find(({ name }) => name === "overlap");
  const run = new GuidedRun(source, predict, []);
  const question = predict.stops.length - 1;
  passes(run);
  assert.deepEqual([run.tour.index, run.caption().say], [question, predict.stops[question].say]);
  run.unlock();
  passes(run);
  assert.equal(run.caption().say, predict.after.at(-1).say);
});

test("a comparison plays both runs on one clock, and passes each stop", async () => {
  const lesson = lessonNamed("figure-8");
  const scenarios = bothWays(lesson.scenario, lesson.rules[0]);
  const loaded = await Promise.all(scenarios.map(async (each) => (await directorOf(each)).player.scenario));
  const guides = guidesOf(loaded, [lesson]);
  const directors = [];
  for (const [side, scenario] of scenarios.entries()) {
    directors.push(await directorOf(scenario, guides[side].lesson));
    directors[side].player.seek(scenario.until_ms);
  }
  const pair = new Pair(
    directors.map(sessionOf),
    [true, true],
    Math.max(...scenarios.map(({ until_ms }) => until_ms)),
    0,
  );
  const [left, right] = pair.players;
  const tick = (realNow) => {
    pair.tick(realNow);
    if (!pair.isRecap) assert.ok(Math.abs(left.now - right.now) < 0.001, `${left.now} and ${right.now} ms`);
    assert.equal(right.playing, left.playing);
  };
  pair.restart();
  assert.deepEqual(passes({ tick }, pair), upTo(pair.stops.length - 1));
  assert.equal(pair.index, pair.stops.length - 1);
});
