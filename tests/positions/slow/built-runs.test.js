// The runs that Synod builds from positions, as the page plays them: as a link with steps, and as one's own cluster.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadView, viewOf } from "../../../www/app/views.js";
import { wayBack } from "../../../www/common/lesson/back.js";
import { runHash } from "../../../www/common/lesson/built.js";
import { lessonOfLink, readLesson } from "../../../www/common/lesson/format.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { unpackRun } from "../../../www/run/links/share.js";
import { setViews } from "../../../www/run/catalog/views.js";
import { freePlay } from "../../common/free-play.js";
import { SIZES, directorOf, faultsOf, guided, lessonsOf, painted } from "../../common/lessons.js";
import { testEngine } from "../engine.js";

setViews({ loadView, viewOf });
// Node cannot fetch the simulators, so this starts them from their files.
for (const protocol of ["raft", "paxos"]) await directorOf({ protocol });

const engine = testEngine();
const FIGURE_8 = { protocol: "raft", text: "S1: 1 2 4/S2: 1 2/S3: 1 2/S4: 1/S5: 1 3" };
const POSITIONS = [
  FIGURE_8,
  { protocol: "raft", text: "-/1 2 4/1 5 down/3/1 5" },
  { protocol: "paxos", text: "3 B@1/2 A@2/3 A@3" },
];
const BACK = "#/position?protocol=raft&example=figure-8c";

async function throughLink(built, hash = BACK) {
  const { run } = parseRoute(await runHash(built, { back: { hash } }));
  return lessonOfLink(await unpackRun(run), run);
}

for (const source of POSITIONS)
  test(`each run of ${source.text} is a link whose steps the picture can draw`, async () => {
    const answers = [await engine.past(source), await engine.future(source)];
    const offered = answers.flatMap(({ findings }) => findings.filter(({ has_run }) => has_run));
    assert.ok(offered.length > 3);
    for (const { question } of offered) {
      const built = await engine.run(source, question);
      const director = await guided(await throughLink(built));
      for (const [k, { headline }] of built.steps.entries()) {
        director.goTo(k);
        const story = director.guide.story();
        assert.deepEqual([story.headline, story.isStep], [headline, true]);
        for (const size of [SIZES.laptop, SIZES.phone])
          assert.deepEqual(faultsOf(painted(director, size)), [], `${headline} at ${size.width}`);
      }
      director.player.close();
    }
  });

test("a built run leads back only to a position or a quiz, and marks only what is harmless", async () => {
  const built = await engine.run(FIGURE_8, { ask: "possible" });
  const lesson = await throughLink(built);
  assert.equal(wayBack(lesson).label, "Back to the position");
  assert.equal(wayBack(await throughLink(built, "#/quiz?protocol=raft")).label, "Back to the quiz");
  assert.equal(wayBack(await readLesson(lesson.source.file)).label, "Back to the position");
  for (const hash of ["https://example.org/#/position", "#/editor", 7])
    await assert.rejects(throughLink(built, hash), /built\.back/);
  const steps = [{ ...built.steps[0], mark: { focus: { lost: 1 } } }];
  await assert.rejects(throughLink({ ...built, steps }), /focus/);
});

test("one's own cluster goes on from a position, and the earlier cluster stays as a branch", async () => {
  const source = { protocol: "raft", text: "1 2 4 down/1 2/1 2/1/1 3" };
  const { cluster } = await engine.run(source, { ask: "possible" });
  const run = await freePlay("raft");
  const { player, own, director } = run;
  run.act({ do: "crash", node: 1 });
  const earlier = player.current;
  own.startFresh(cluster);
  director.begin(null);
  assert.ok(player.isOwn && player.branches.some(({ id }) => id === earlier));
  run.story();
  assert.equal(run.stop, undefined);
  assert.equal(player.longestWait.ms, 0);
  const { text } = await engine.ofRun(player.scenario, player.position);
  assert.equal(text, (await engine.read(source)).text);
  assert.ok(run.stops(12).some(({ headline }) => /elected leader of term 5/.test(headline)));
  assert.equal(player.frame().everyNode()[0].status, "crashed");
});

for (const protocol of ["raft", "paxos", "kv"])
  test(`each step of the scenarios of ${protocol} is a position, or is refused with its cause`, async () => {
    let count = 0;
    for (const lesson of lessonsOf(protocol)) {
      const director = await guided(lesson);
      for (const k of director.steps.keys()) {
        director.goTo(k);
        const { scenario, position } = director.player;
        const capture = await engine.ofRun(scenario, position).catch((error) => {
          assert.match(error.message, /^Synod cannot make a position of this moment\. \w/);
        });
        if (!capture) continue;
        const source = { protocol, text: capture.text };
        assert.deepEqual((await engine.read(source)).notes, [], capture.text);
        const isFaulty = capture.warnings.some((warning) => /leaves out a rule|lost its disk/.test(warning));
        if (!isFaulty) assert.notEqual((await engine.past(source)).possible, false, capture.text);
        count++;
      }
      director.player.close();
    }
    assert.ok(count > 0);
  });
