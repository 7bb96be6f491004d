// A follower shows the lecturer's moment from a slide alone, and a poll counts each browser once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { mirrorRun, slideOf } from "../../../www/common/lecture/mirror.js";
import { Poll, nextVote } from "../../../www/common/lecture/poll.js";
import { elsewhere, isSlide } from "../../../www/common/lecture/slide.js";
import { PROTOCOLS, directorOf, guided, lessonsOf, sessionOf } from "../../common/lessons.js";

const sent = (director) => JSON.parse(JSON.stringify(slideOf([{ session: sessionOf(director) }])));

function screenOf(director) {
  const { player } = director;
  const nodes = player.frame().everyNode();
  player.judge(0);
  const { headline, watch } = director.guide.story();
  return { nodes, headline, watch, step: director.guide.index, now: player.now, position: player.position };
}

/** Returns a function that passes on the lecturer's slide, and compares both screens. */
function followerOf(lecturer) {
  let [loaded, director, mirror] = [];
  return async () => {
    const slide = sent(lecturer);
    assert.ok(isSlide(slide));
    const [source] = slide.content.runs;
    if (JSON.stringify(source) !== loaded) {
      loaded = JSON.stringify(source);
      director = await directorOf(source.scenario);
      mirror = mirrorRun(sessionOf(director), source);
    }
    mirror.tick(slide.positions[0], 0);
    assert.deepEqual(screenOf(director), screenOf(lecturer), source.scenario.title);
  };
}

for (const protocol of PROTOCOLS.filter((name) => name !== "custom"))
  test(`${protocol}: a follower sees each step, a step back and a crash`, async () => {
    const lessons = lessonsOf(protocol).filter(({ guide }) => guide);
    const changesScript = ({ guide }) => guide.steps?.some(({ script }) => script);
    for (const lesson of lessons.filter(
      (each, k) => process.env.SYNOD_LONG || k === 0 || changesScript(each),
    ))
      for (const rule of [-1, ...lesson.rules.keys()]) {
        const lecturer = await guided(lesson, rule);
        if (!lecturer.tour.isOn) continue;
        const compare = followerOf(lecturer);
        for (const index of [...lecturer.steps.keys(), lecturer.steps.length, 1]) {
          lecturer.goTo(index);
          await compare();
        }
        const running = lecturer.player
          .frame()
          .everyNode()
          .find(({ status }) => status === "up");
        lecturer.player.apply(running ? { do: "crash", node: running.id } : { do: "restart", node: 0 });
        await compare();
        lecturer.player.seek(lecturer.player.now + 300);
        await compare();
      }
  });

test("during playback, a follower moves steadily and never passes the lecturer", async () => {
  const { content, positions } = sent(await directorOf(lessonsOf("raft")[0].scenario));
  const director = await directorOf(content.runs[0].scenario);
  const mirror = mirrorRun(sessionOf(director), content.runs[0]);
  mirror.tick(positions[0], 0);
  const target = { ...positions[0], now: 3, isMoving: true };
  const times = [0, 100, 200, 9000].map((ms) => (mirror.tick(target, ms), director.player.now));
  assert.deepEqual(times, [0, 1, 2, 3]);
});

test("a page that the class cannot follow is named, and the last run stands still", async () => {
  const director = await directorOf(lessonsOf("raft")[0].scenario);
  director.player.play();
  const last = sent(director);
  const slide = elsewhere(last, "quiz");
  assert.deepEqual(slide.content, { ...last.content, elsewhere: "quiz" });
  assert.deepEqual([last.positions[0].isMoving, slide.positions[0].isMoving], [true, false]);
  assert.deepEqual([slide, elsewhere(null, "quiz")].map(isSlide), [true, true]);
  assert.equal(isSlide({ content: { runs: [] }, positions: [] }), false);
});

test("a poll counts each browser's latest vote, and nothing else", () => {
  const poll = new Poll("p", 3);
  const first = nextVote(null, "p", 0);
  poll.add(first, "tab");
  poll.add(nextVote(first, "p", 1), "other tab");
  poll.add(first, "replay");
  poll.add(nextVote(null, "p", 2), "tab");
  const invalid = [null, nextVote(null, "q", 0), ...[-1, 3, 0.5, "1"].map((k) => nextVote(null, "p", k))];
  invalid.forEach((vote, k) => poll.add(vote, String(k)));
  poll.isOpen = false;
  poll.add(nextVote(null, "p", 2), "late");
  assert.deepEqual(poll.counts, [0, 1, 0]);
});
