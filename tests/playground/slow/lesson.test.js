// Free play as others get it: in a link, in a lecture, and as a lesson.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { test } from "node:test";
import { Pair, findParting } from "../../../www/features/compare/pair.js";
import { EXAMPLE } from "../../../www/extras/playlist/example.js";
import { loadView, viewOf } from "../../../www/app/views.js";
import { FormState } from "../../../www/run/controls/form-state.js";
import { mirrorRun, slideOf } from "../../../www/common/lecture/mirror.js";
import { Draft } from "../../../www/common/lesson/draft.js";
import { lessonOfFile } from "../../../www/common/lesson/file.js";
import { lessonOfLink, readLesson } from "../../../www/common/lesson/format.js";
import { lessons, saveLesson, savedLessons } from "../../../www/common/lesson/saved.js";
import { updatePlaylists } from "../../../www/common/lesson/playlists.js";
import { playlists } from "../../../www/run/links/kept-playlists.js";
import { findStep, ruleIndex } from "../../../www/run/links/place.js";
import { parsePlaylist, playlistText } from "../../../www/extras/playlist/input.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { pack, packRun, unpackRun } from "../../../www/run/links/share.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint, pictureName } from "../../../www/run/picture/paint.js";
import { markupOf } from "../../../www/run/picture/slide.js";
import { usesOf } from "../../../www/run/picture/uses.js";
import { setViews } from "../../../www/run/catalog/views.js";
import { FREE_SIZES, FreeRun, freePlay } from "../../common/free-play.js";
import { PROTOCOLS, directorOf, guided, lessonsOf, sessionOf } from "../../common/lessons.js";
import { randomMove } from "../../common/random-moves.js";
import { seeded } from "../../common/truth.js";
import { readJson } from "../../released/samples.js";

setViews({ loadView, viewOf });

const SYSTEMS = PROTOCOLS.filter((name) => existsSync(`www/protocols/${name}/play.js`));
const RUNS = process.env.SYNOD_LONG ? 200 : 4;

const pictureOf = ({ view, player, picture }) => pictureName(view, player.scenario.options, picture);
const draftOf = (director) => new Draft(sessionOf(director), pictureOf(director));
const lastClientOf = ({ scenario }) => Math.max(-1, ...scenario.script.map(({ client }) => client ?? -1));
const json = (value) => JSON.parse(JSON.stringify(value));

/** The words, and the picture without its controls. `settings` replace fields of the moment. */
function screenOf(director, { picture = pictureOf(director), hasCards, ...settings } = {}) {
  const { player, view } = director;
  player.judgeNow();
  const story = director.guide.story();
  const desk = (hasCards ?? player.hasCards) ? new FormState(player.info, { isStill: true }) : null;
  // A lesson has a request from the time at which its client sends it.
  const moment = Object.assign(momentOf(player, story), { queued: [], ...settings });
  const drawing = paint(view, picture, moment, FREE_SIZES.laptop, { desk });
  return { headline: story.headline, watch: story.watch, picture: markupOf(drawing) };
}

async function opened(lesson) {
  const director = await directorOf(lesson.scenario);
  director.player.load(lesson.scenario, { play: lesson.play });
  director.begin(lesson);
  director.goTo(0);
  return director;
}

async function throughLink(file) {
  const { packed } = (await readLesson(json(file))).source;
  return opened(await lessonOfLink(await unpackRun(packed), packed));
}

async function receiverOf({ player }) {
  const { scenario, now_ms, position, play } = await unpackRun(await packRun(player.moment));
  const director = await directorOf(scenario);
  director.player.load(scenario, { at_ms: now_ms, position, play });
  return director;
}

async function followerOf(director) {
  const { content, positions } = json(slideOf([{ session: sessionOf(director) }]));
  const follower = await directorOf(content.runs[0].scenario);
  mirrorRun(sessionOf(follower), content.runs[0]).tick(positions[0], 0);
  return follower;
}

const write = (value) => ({ do: "request", client: 0, op: { put: ["x", value] } });

/** A write with its consequences, and then a crash. */
async function played() {
  const run = await freePlay("raft");
  run.act(write(42));
  run.stops();
  run.act({ do: "crash", node: 1 });
  return run;
}

/** Every fourth run begins in a ready scenario. */
async function playedAtRandom(protocol, seed) {
  const random = seeded(seed);
  const below = (count) => Math.floor(random() * count);
  const ready = lessonsOf(protocol);
  const run =
    seed % 4 ? await freePlay(protocol, { seed }) : new FreeRun(await guided(ready[below(ready.length)]));
  const { player, director, view, desk } = run;
  if (!run.own) director.goTo(below(director.steps.length));
  if (seed % 4 === 3) for (const name of ["traffic", "faults"]) run.own.setSwitch(name, true);
  for (let moves = 0; moves < 5; moves++) {
    const drawing = run.paint(pictureOf(director), FREE_SIZES.laptop);
    const { actions } = randomMove({ player, view, desk, drawing }, random) ?? {};
    try {
      if (actions) player.act(actions);
    } catch (error) {
      if (player.dead || error instanceof TypeError) throw error;
    }
    for (let presses = below(5); presses > 0 && player.touched && (run.next(), run.stop); presses--);
  }
  return run;
}

for (const protocol of SYSTEMS)
  test(`${protocol}: each step of a lesson from random play shows what its author saw`, async () => {
    for (let seed = 1; seed <= RUNS; seed++) {
      const { director, player } = await playedAtRandom(protocol, seed);
      const random = seeded(seed);
      const draft = draftOf(director);
      const removed = draft.stops.filter((_, k) => k > 0 && (random() < 0.4 || k >= 100));
      draft.changeStops(removed, { isRemoved: true });
      const file = draft.file();
      const reader = await throughLink(file);
      const { kept, picture } = draft;
      assert.deepEqual(
        reader.steps.map(({ place }) => place),
        kept.map(({ place }) => place),
        `seed ${seed}`,
      );
      director.free.finder.all();
      for (const [k, { place, name }] of kept.entries()) {
        reader.goTo(k);
        player.seekPlace(place);
        // A picture leaves out what its lesson does not use, and the new lesson uses other parts than a ready one.
        const settings = { picture, hasCards: file.play.cards, uses: usesOf(reader.player) };
        const shown = screenOf(reader);
        // At the start, the author's picture still marks an earlier step, which the lesson does not have.
        if (name === "Start") settings.mark = reader.guide.story().mark;
        // A ready scenario keeps a place for its later clients, and the lesson may end before they come.
        if (!player.isOwn && lastClientOf(player) > lastClientOf(file))
          settings.scenario = reader.player.scenario;
        const seen = screenOf(director, settings);
        assert.deepEqual(shown, seen, `seed ${seed}, step ${k + 1}`);
      }
      const again = draftOf(reader);
      assert.deepEqual(json(again.file()), json(file), `seed ${seed}: editing it again changes it`);
      for (const each of [draft, again]) each.free();
    }
  });

test("a link and a lecture show each stop as its author saw it", async () => {
  const run = await played();
  run.own.setSwitch("traffic", true);
  run.act([
    { do: "restart", node: 1 },
    { do: "isolate", node: 2 },
  ]);
  run.player.seek(run.player.now + 2000);
  run.act(write(43));
  const headlines = [];
  for (; run.player.now > 0 && run.stop && headlines.length < 20; run.back()) {
    headlines.push(run.stop.headline);
    for (const other of [await receiverOf(run), await followerOf(run.director)])
      assert.deepEqual(screenOf(other), screenOf(run.director));
  }
  assert.ok(headlines.includes("You crashed node 1") && headlines.includes("You asked to write x = 42"));
});

test("a stop does not show a later action of the same moment", async () => {
  const run = await freePlay("raft");
  run.act(write(42));
  run.next();
  const { place } = run.stop;
  run.act({ do: "cut_client", client: 0, nodes: [1] });
  run.act({ do: "pause_client", client: 0 });
  const marks = ({ pausedClients, clientCuts } = momentOf(run.player, run.story())) => [
    [...pausedClients],
    [...clientCuts],
  ];
  assert.deepEqual(marks(), [[0], [[0, [1]]]]);
  run.player.seekPlace(place);
  assert.deepEqual(marks(), [[], []]);
});

test("a comparison stops at each side's own action", async () => {
  const directors = [];
  for (const node of [1, 0]) {
    const run = await freePlay("raft");
    run.act(write(42));
    for (let k = 0; k < 2; k++) run.next();
    run.act({ do: "crash", node });
    run.stops(3);
    directors.push(await receiverOf(run));
  }
  const runs = directors.map(({ player }) => player.simulation);
  const { value: parting } = findParting(runs, 0).next();
  const pair = new Pair(directors.map(sessionOf), [false, false], 2000, 0, parting);
  pair.seek(parting.at_ms);
  const headlines = directors.map((director) => screenOf(director).headline);
  assert.deepEqual(headlines, ["You crashed node 1", "You crashed node 0"]);
});

test("the receiver of a link plays on, and can undo only their own actions", async () => {
  const run = await played();
  const { player } = await receiverOf(run);
  assert.deepEqual([player.isOwn, player.canUndo], [false, false]);
  player.seek(player.now - 20);
  player.act({ do: "crash", node: 2 });
  assert.deepEqual(
    player.remainingScript.entries.map(({ text }) => text),
    ["crash node 1"],
  );
  player.restore(json(player.snapshot()));
  assert.ok(player.hasCards);
  player.undo();
  assert.equal(player.canUndo, false);
});

test("a link whose list of actors is damaged is refused, and one of a later version still plays", async () => {
  const { moment } = (await played()).player;
  const link = async (play) =>
    unpackRun(await pack({ link: 1, ...moment, play: { ...moment.play, ...play } }));
  for (const origins of ["s", 7, moment.play.origins.replace("u", "?")])
    await assert.rejects(link({ origins }), /does not fit its script/);
  assert.equal((await link({ version: 2 })).play, undefined);
});

test("the user's words survive further play, undo and a reload, and stay with their stop", async () => {
  const { director, player } = await played();
  const draft = draftOf(director);
  draft.change({ title: "  A   write " });
  draft.changeStops([draft.stops[1]], { name: "Ask", why: "Watch\nthe leader." });
  draft.changeStops([draft.stops[2]], { isRemoved: true });
  draft.changeStops([draft.stops.at(-1)], { headline: "A follower dies" });
  const { steps, scenario } = draft.file();
  assert.deepEqual([scenario.title, steps[1].id, steps[1].why], ["A write", "ask", "Watch the leader."]);
  assert.equal(steps.length, draft.stops.length - 1);

  player.undo();
  player.act({ do: "crash", node: 2 });
  assert.deepEqual(draftOf(director).file().steps.slice(0, -1), steps.slice(0, -1));
  assert.equal(draftOf(director).file().steps.at(-1).headline, "You crashed node 2");
  player.undo();
  player.act({ do: "crash", node: 1 });
  const reloaded = await freePlay("raft");
  reloaded.player.restore(json(player.snapshot()));
  assert.deepEqual(draftOf(reloaded.director).file().steps, steps);
  reloaded.own.startFresh();
  assert.equal(reloaded.player.branch.draft, undefined);
});

test("playing on in a lesson keeps the words of its earlier steps", async () => {
  const draft = draftOf((await played()).director);
  draft.changeStops(draft.stops, { name: "日本" });
  const reader = await throughLink(draft.file());
  assert.deepEqual(
    reader.steps.slice(0, 2).map(({ id }) => id),
    ["step-1", "step-2"],
  );
  const follower = await followerOf((reader.goTo(2), reader));
  assert.deepEqual(screenOf(follower), screenOf(reader));
  reader.player.act({ do: "crash", node: 0 });
  const names = draftOf(reader)
    .file()
    .steps.map(({ name }) => name);
  assert.deepEqual(names, ["日本", "日本", "日本", "You crashed node 0"]);
});

test("a step that an author has put between the stops survives editing", async () => {
  const file = draftOf((await played()).director).file();
  const words = { name: "Later", headline: "Time passes", why: "Nothing is decided." };
  file.steps.push({
    id: "later",
    when: file.scenario.until_ms - 500,
    ...words,
    mark: { outline: ["node 2"] },
  });
  assert.deepEqual(json(draftOf(await throughLink(file)).file().steps), json(file.steps));
});

test("a lesson needs 1 to 100 steps", async () => {
  const run = await played();
  for (let k = 0; k < 50; k++) for (const verb of ["restart", "crash"]) run.act({ do: verb, node: 1 });
  const draft = draftOf(run.director);
  assert.throws(() => draft.file(), /at most 100 steps\. Remove \d+\./);
  draft.changeStops(draft.stops, { isRemoved: true });
  assert.throws(() => draft.file(), /at least one step/);
  draft.changeStops([draft.stops[0]], { isRemoved: false });
  assert.deepEqual((await throughLink(draft.file())).steps[0].place, draft.stops[0].place);
});

test("a file opens from any editor, and a mistake or an excess is named with its line", async () => {
  const file = json(draftOf((await played()).director).file("Größe <b>"));
  const text = JSON.stringify(file, null, 2).replaceAll("\n", "\r\n");
  for (const encoding of ["utf8", "utf16le"]) {
    const lesson = await lessonOfFile("a.json", new Blob([Buffer.from(`\ufeff${text}`, encoding)]));
    assert.deepEqual(lesson.source.file, file);
  }
  const [first, second] = file.steps;
  const step = (change) => ({ steps: [first, { ...second, ...change }] });
  const scenario = (change) => ({ scenario: { ...file.scenario, ...change } });
  const cases = [
    [{ lesson: 2 }, /at lesson: Expected a lesson of version 1/],
    [{ lesson: undefined }, /This is not a lesson/],
    [{ steps: Array(101).fill(first) }, /at steps: This list has 101 items, and the limit is 100/],
    [{ rules: [] }, /at rules: This field is unknown/],
    [{ play: { ...file.play, origins: "" } }, /at play: .* does not fit its script/],
    [step({ why: "a".repeat(601) }), /at steps\[1\]\.why: This text has 601 characters/],
    [step({ mark: { focus: { entry: 1e9 } } }), /at steps\[1\]\.mark\.focus: This field is unknown/],
    [step({ script: [] }), /at steps\[1\]\.script: This field is unknown/],
    ...[{ name: "never" }, 1e15, "start"].map((when) => [
      step({ when }),
      /at steps\[1\]\.when: This moment does not come/,
    ]),
    [scenario({ protocol: "custom" }), /at scenario\.protocol: Expected the name of a built-in protocol/],
    [scenario({ until_ms: 1e9 }), /at scenario\.until_ms: Expected a time up to 1,000,000 ms/],
    [scenario({ nodes: "three" }), /at scenario\.nodes: /],
  ];
  for (const [change, words] of cases) {
    const content = new Blob([JSON.stringify({ ...file, ...change }, null, 2)]);
    await assert.rejects(lessonOfFile("a.json", content), ({ message }) => {
      assert.match(message, /^a\.json, line \d+/);
      assert.match(message, words);
      return true;
    });
  }
  await assert.rejects(lessonOfFile("a.json", new Blob([" ".repeat(9 * 2 ** 20)])), /at most 8\.0 MiB/);
  await assert.rejects(lessonOfLink({ lesson: null, scenario: file.scenario }, ""), /link cannot be opened/);
});

test("the browser keeps lessons by system, each with its earlier forms", () => {
  const save = (protocol, title, replaced) => saveLesson({ protocol, title, packed: title }, replaced);
  const titles = () =>
    savedLessons("raft")
      .map(({ title }) => title)
      .sort();
  const [first, second] = [save("raft", "a"), save("raft", "b"), save("pbft", "c"), save("raft", "b")];
  save("raft", "a2", first);
  assert.deepEqual([titles(), lessons.earlier(first).map(({ value }) => value.title)], [["a2", "b"], ["a"]]);
  lessons.remove(second);
  assert.deepEqual(titles(), ["a2"]);
});

test("a playlist follows its lesson, also to a step with another name", async () => {
  await directorOf({ protocol: "raft" });
  const file = readJson("debd4afc", "week-2.lesson.json");
  const steps = file.steps.with(1, { ...file.steps[1], id: "renamed" }).slice(1);
  const [old, edited] = await Promise.all(
    [file, { ...file, steps, scenario: { ...file.scenario, title: "New" } }].map((each) => readLesson(each)),
  );
  const item = ({ source, scenario }, step, title = scenario.title) => ({
    link: `#/raft?run=${source.packed}&step=${step}`,
    title,
    note: "Ask first",
  });
  const other = { link: "#/raft?lesson=leader-crash", title: old.scenario.title, note: "" };
  playlists.put("week", {
    title: "",
    items: [item(old, file.steps[1].id), item(old, "recap", "Mine"), other],
  });
  await updatePlaylists(old.source.packed, edited);
  assert.deepEqual(playlists.get("week").items, [
    item(edited, "renamed"),
    item(edited, "recap", "Mine"),
    other,
  ]);
});

test("each moment of the example playlist exists", () => {
  assert.deepEqual(parsePlaylist(playlistText(EXAMPLE)), EXAMPLE);
  for (const { link } of EXAMPLE.items) {
    const { page, protocol, lesson: name, step, rule, cluster } = parseRoute(link);
    const lesson = lessonsOf(protocol ?? page).find((each) => each.name === name);
    assert.ok(
      cluster === "own" || (step ? findStep(lesson.guide.steps, step) : ruleIndex(lesson, rule)) >= 0,
      link,
    );
  }
});
