// The course, the exercises and the viewer of recordings open what the releases stored, and keep the names that their links carry.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { chapterShape } from "../../../www/extras/course/article/format.js";
import { resolveAddress } from "../../../www/extras/course/chapters.js";
import { answersOf } from "../../../www/extras/course/progress.js";
import { puzzleShape } from "../../../www/extras/course/puzzle/format.js";
import { played } from "../../../www/extras/course/puzzle/game.js";
import { unpackSolution } from "../../../www/extras/course/puzzle/solution.js";
import { standingOf } from "../../../www/extras/course/puzzle/solved.js";
import { verifyPuzzle } from "../../../www/extras/course/puzzle/verify.js";
import { takeExport } from "../../../www/lib/work/hand-in.js";
import { isFinished } from "../../../www/extras/course/standing.js";
import { verdictsOf } from "../../../www/exercises/common/mark.js";
import { partsOf } from "../../../www/exercises/workbench/parts.js";
import { WorkStore } from "../../../www/exercises/workbench/kept-code.js";
import { readWorks } from "../../../www/exercises/common/work.js";
import { TRANSACTION_EXAMPLES } from "../../../www/extras/histories/transaction-examples.js";
import { readRecording } from "../../../www/extras/recording/file.js";
import { Playback } from "../../../www/extras/recording/playback.js";
import { loadExercise } from "../../../www/exercises/grader/exercises.js";
import { DataFile } from "../../../www/lib/data/file.js";
import { hashOf } from "../../../www/lib/text.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { startRuns } from "../../../www/wasm/simulator.js";
import { chapterFile, playChapter } from "../../course/chapter-player.js";
import { viewFor } from "../../common/modules.js";
import "../../work/handed-in.js";
import { linkOf, pathOf, read, readJson, useStorage } from "../samples.js";

const RELEASE = "d60f3611";
const expected = readJson(RELEASE, "expected.json");
const names = readJson(RELEASE, "link-names.json");
const [chapter, puzzle, recording] = expected.files;

const dataFile = (path) => new DataFile(path, readFileSync(path));

async function loadPuzzle(path) {
  const file = dataFile(path);
  const puzzle = file.read(puzzleShape);
  const view = await viewFor(puzzle.run.protocol);
  await startRuns(puzzle.run.protocol);
  return { file, puzzle, view };
}

function assertShows(value, words) {
  for (const each of words) assert.ok(JSON.stringify(value).includes(each), each);
}

test("each released link to a puzzle's solution, without a version or of version 1, still solves it", async () => {
  const { hash } = linkOf("debd4afc", "a solution of a puzzle");
  const links = [...readJson(RELEASE, "course/solutions.json"), hash].map(
    (hash) => new URLSearchParams(parseRoute(hash).query),
  );
  assert.deepEqual(
    links.map((fields) => fields.get("puzzle")),
    [...names.puzzles, "done-twice"],
  );
  for (const fields of links) {
    const { puzzle } = await loadPuzzle(`www/content/puzzles/${fields.get("puzzle")}.json`);
    const game = played(puzzle, unpackSolution(puzzle, fields.get("moves")));
    assert.ok(game.isSolved, String(fields));
    game.close();
  }
});

test("a teacher's chapter plays", async () => {
  const file = dataFile(pathOf(RELEASE, chapter.file));
  const figures = [];
  await playChapter(file, (_, __, { figure }) => figures.push(figure));
  assert.ok(figures.length > 0);
  assertShows(file.read(chapterShape), chapter.shows);
});

test("a teacher's chapter of 9c451347 plays each of its figures with clocks", async () => {
  const file = dataFile(pathOf("9c451347", "chapter.json"));
  const figures = new Set();
  await playChapter(file, (_, __, { figure }) => figures.add(figure));
  assert.ok(figures.size >= 3, `${figures.size}`);
  assertShows(file.read(chapterShape), ['"clocks"']);
});

test("a teacher's puzzle plays", async () => {
  const { file, puzzle: own, view } = await loadPuzzle(pathOf(RELEASE, puzzle.file));
  file.read(() => verifyPuzzle(own, view));
  assertShows(own, puzzle.shows);
});

test("a recording plays, with its whole and its shrunk run", async () => {
  const { whole, shrunk } = await readRecording(new Blob([readFileSync(pathOf(RELEASE, recording.file))]));
  assert.ok(shrunk.messages.length < whole.messages.length);
  const stories = [whole, shrunk].map((run) =>
    new Playback(run, run.failure.subject, { onChange() {} }).story(),
  );
  assertShows(stories, recording.shows.slice(0, 1));
});

for (const { file, state_line } of readJson("88185d29", "expected.json").recordings)
  test(`${file} of 88185d29 opens at the line of its finding`, async () => {
    const { whole } = await readRecording(new Blob([readFileSync(pathOf("88185d29", file))]));
    const { excerpt, player } = new Playback(whole, null, { onChange() {} });
    const state = whole.raft.states[excerpt.events[player.position - 1].about];
    assert.equal(state, whole.raft.findings[0].state);
    assert.ok(whole.logs[state.row].text.includes(state_line));
  });

test("a recording of 9c451347 keeps its stall and its tester's failure", async () => {
  const { file, stall, failure, line } = readJson("9c451347", "expected.json").recording;
  const { whole } = await readRecording(new Blob([readFileSync(pathOf("9c451347", file))]));
  assertShows(whole, [stall, failure, line.text]);
});

for (const [source, load] of Object.entries({
  "a browser's storage": () => useStorage(readJson(RELEASE, "storage.json").localStorage),
  "a learner's export": async () => {
    useStorage({});
    const { left } = await takeExport(readJson(RELEASE, expected.course.file), "results.json");
    assert.deepEqual(left, []);
  },
}))
  test(`${source} keeps the answers, the solved puzzle and both styles of the exercise`, async () => {
    await load();
    const { course, work } = expected;
    assert.deepEqual(answersOf(course.chapter)[course.step], { done: true, misses: 1 });
    assert.ok(standingOf(course.puzzle).isSolved);
    const { code, set_aside, part_hints } = new WorkStore().workOn(work.id, "python");
    const firstLines = [code, set_aside].map((text) => text.split("\n")[0]);
    assert.deepEqual(firstLines, [work.first_lines.class, work.first_lines.python]);
    assert.deepEqual(part_hints, { "class 1": 1 });
  });

test("each step of 8caf3ed1's course still has its link, and a chapter that was finished stays finished", () => {
  const released = Object.entries(readJson("8caf3ed1", "chapters.json"));
  const listed = chapterFile("index").value.map((name) => ({ name, chapter: chapterFile(name).value }));
  const done = (steps) => Object.fromEntries(steps.map((step) => [step, { done: true, misses: 0 }]));
  const answers = Object.fromEntries(released.map(([name, { finished_by }]) => [name, done(finished_by)]));
  useStorage({ "synod.chapters": JSON.stringify(answers) });
  for (const [name, { steps }] of released) {
    for (const step of steps) {
      const found = resolveAddress(listed, name, step);
      assert.deepEqual([found.name, found.step], [name, step]);
      assert.ok(
        found.chapter.steps.some((each) => each.name === step),
        `${name} has lost the step ${step}`,
      );
    }
    assert.ok(isFinished(chapterFile(name).value, answersOf(name)), `${name} is not finished`);
  }
});

test("each released part of an exercise and each example of transactions exists", async () => {
  for (const [id, count] of Object.entries(names.exercise_parts))
    assert.ok(partsOf(await loadExercise(".", id)).length >= count, id);
  for (const name of names.histories)
    assert.ok(
      TRANSACTION_EXAMPLES.some((each) => each.name === name),
      name,
    );
});

for (const release of ["4fefe6d5", "88185d29"])
  test(`the storage and the export of ${release} keep the code of an exercise`, () => {
    const exported = read(release, "exercises.json");
    const { code } = JSON.parse(exported).works.echo.javascript;
    assert.equal(readWorks(exported, ["echo"]).works.echo.javascript.code, code);
    const storage = readJson(release, "storage.json");
    useStorage((storage.exercises ?? storage).localStorage);
    assert.equal(new WorkStore().workOn("echo", "javascript").code, code);
  });

test("a mark of 0.1.8 still counts for checks with a monitor", () => {
  const { code, mark } = readJson("88185d29", "exercises.json").works.echo.javascript;
  const stored = { ...mark, checks: hashOf('[{"name":"A","expect":{"responds":true,"rules":"raft"}}]') };
  const countFor = (monitor) =>
    verdictsOf(stored, { checks: [{ name: "A", expect: { monitor, responds: true } }] }, code).length;
  assert.deepEqual(["raft", "paxos"].map(countFor), [mark.passed.length, 0]);
});
