// Work travels between two browsers in backups and exports. An older copy never displaces what grew from it, equal things are
// one, solved stays solved, and looking changes no date.

import assert from "node:assert/strict";
import { beforeEach, mock, test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { lessons, savedForm } from "../../www/common/lesson/saved.js";
import { WorkStore, keptCode, markFor } from "../../www/exercises/workbench/kept-code.js";
import { markOf } from "../../www/exercises/common/mark.js";
import { assembled } from "../../www/exercises/common/own-raft.js";
import { starters } from "../../www/exercises/workbench/starters.js";
import { workIn } from "../../www/exercises/common/work.js";
import { games } from "../../www/extras/course/puzzle/games.js";
import { recordSolved, standingOf } from "../../www/extras/course/puzzle/solved.js";
import { quizzes } from "../../www/extras/position/quiz/answers.js";
import { positions } from "../../www/extras/position/stored.js";
import { labTexts } from "../../www/features/lab/kept.js";
import { keptChanges } from "../../www/exercises/workbench/kept-changes.js";
import { backUp, listWork, restore } from "../../www/lib/work/backup.js";
import { exportText, takeExport } from "../../www/lib/work/hand-in.js";
import { addKinds } from "../../www/lib/work/kinds.js";
import { isStored } from "../../www/lib/work/store.js";
import { keepPlaylist, keptPlaylists, playlists } from "../../www/run/links/kept-playlists.js";
import { changedRuns, clusters } from "../../www/run/play/stored-runs.js";
import { useStorage } from "../released/samples.js";
import "./handed-in.js";

const SHELVES = [keptChanges, games, quizzes, positions, labTexts, lessons, playlists, clusters, changedRuns];
addKinds(Object.fromEntries(SHELVES.map((shelf) => [shelf.kind.name, async () => shelf])));

const [STARTER, CLASS_STARTER] = ["def on_start(): ...", "class PaxosNode: ..."];
starters.set("paxos", [STARTER, CLASS_STARTER]);
for (const exercise of ["echo", "locks", "raft"]) starters.set(exercise, []);

const HOUR = 3_600_000;
let clock = 1000 * HOUR;
let browser;
Date.now = () => ++clock + browser.ahead;
// A download would keep the process alive.
mock.timers.enable({ apis: ["setTimeout"] });
document.createElement = () => ({ click() {} });
const saved = mock.method(URL, "createObjectURL", () => "");

let home, lab;
const newBrowser = () => ({ items: {}, ahead: 0 });
beforeEach(() => goTo(([home, lab] = [newBrowser(), newBrowser()])[0]));

/** Without a database, the store keeps its items in `localStorage`. */
async function goTo(next) {
  if (browser) await isStored();
  browser = next;
  useStorage(next.items);
}

async function backup() {
  await backUp();
  return JSON.parse(await saved.mock.calls.at(-1).arguments[0].text());
}
const open = async (file) => (await restore(file, "a.json")).words;
const earlier = (shelf, id) => shelf.earlier(id).map(({ value }) => value);

for (const shelf of [keptCode, ...SHELVES.filter((it) => it !== quizzes)]) {
  const { sample } = await import(`./samples/${shelf.kind.name}.js`);
  const { id } = sample(1);
  const edit = (n) => shelf.put(id, sample(n).value);
  const holds = (n) => assert.deepEqual(shelf.get(id), shelf.parse(id, JSON.stringify(sample(n).value)));

  test(`${shelf.kind.name}: what grew from a copy wins in both browsers, whatever their clocks say`, async () => {
    home.ahead = HOUR;
    edit(1);
    const first = await backup();
    await goTo(lab);
    await open(first);
    // These are more edits than an item has stamps.
    for (let n = 2; n <= 80; n++) edit(n);
    const [{ time }] = shelf.list();
    assert.match(await open(first), /nothing new/);
    holds(80);
    assert.equal(shelf.list()[0].time, time);
    assert.equal(earlier(shelf, id).length, 1, "the user can still go back to the copy");
    const second = await backup();
    for (const next of [home, newBrowser()]) {
      await goTo(next);
      await open(second);
      await open(first);
      holds(80);
    }
  });
}

const PAXOS = "paxos python";
const done = (code, whole = code) => workIn({ code, mark: markOf({ checks: [] }, whole, []) });
const type = (code) => keptCode.put(PAXOS, workIn({ ...keptCode.get(PAXOS), code }));
const look = () => {
  const work = keptCode.get(PAXOS);
  keptCode.put(PAXOS, workIn({ ...work, code: CLASS_STARTER, set_aside: work.code }));
};

test("finished code does not displace what grew from it, even after a look at the other style", async () => {
  keptCode.put(PAXOS, done("first"));
  const first = await backup();
  keptCode.put(PAXOS, done("second"));
  type("second, and a method");
  await goTo(lab);
  await open(first);
  look();
  const looked = await backup();
  await goTo(home);
  for (const file of [first, looked]) assert.match(await open(file), /nothing new/);
  assert.equal(keptCode.get(PAXOS).code, "second, and a method");
});

test("the mark shows what grew from the finished code of a released backup", async () => {
  const file = { synod_backup: 1, kinds: { code: [{ id: PAXOS, value: done("done"), time: 5 }] } };
  keptCode.put(PAXOS, done("done"));
  type("done, and a method");
  await open(file);
  assert.equal(keptCode.get(PAXOS).code, "done, and a method");
  assert.ok(markFor(PAXOS, "done"));
});

test("an export does not displace what grew from it, also after an undone deletion", async () => {
  type("Monday");
  const file = JSON.parse(await exportText());
  type("Tuesday");
  const undo = await (await listWork()).find(({ name }) => name === "code").things[0].remove();
  await undo();
  await takeExport(file, "a.json");
  assert.equal(keptCode.get(PAXOS).code, "Tuesday");
});

test("code that began anew has not grown from the finished code", async () => {
  keptCode.put(PAXOS, done("done"));
  const file = await backup();
  keptCode.put(PAXOS, null);
  type("begun");
  await open(file);
  assert.equal(keptCode.get(PAXOS).code, "done");
});

test("a lock manager that is done on the learner's Raft beats one that is begun", async () => {
  const code = "from raft import RaftNode\nclass DistributedLockManager: ...\n";
  keptCode.put("raft python", workIn({ code: "class RaftNode: ...\n" }));
  const whole = assembled({ id: "locks" }, "python", code, new WorkStore()).code;
  keptCode.put("locks python", done(code, whole));
  await goTo(lab);
  keptCode.put("locks python", workIn({ code: "begun" }));
  const file = await backup();
  await goTo(home);
  await open(file);
  assert.equal(keptCode.get("locks python").code, code);
});

test("an older copy of a quiz brings back no tick that was taken away", async () => {
  const id = "#/quiz?protocol=raft&seed=4711";
  const answer = { text: "1 1", picked: [0] };
  quizzes.put(id, [answer, { ...answer, isDraft: true }]);
  const file = await backup();
  quizzes.put(id, [answer, null]);
  assert.match(await open(file), /nothing new/);
});

test("looking changes no date", async () => {
  const { id, value } = (await import("./samples/lab.js")).sample(1);
  type("mine");
  labTexts.put(id, value);
  playlists.put("a", { items: [{ link: "#/raft" }], title: "Monday" });
  const dates = () => [keptCode, labTexts, playlists].map((shelf) => shelf.list()[0].time);
  const before = dates();
  look();
  labTexts.put(id, { ...value, algorithm: "Fugue" });
  keepPlaylist(keptPlaylists()[0]);
  assert.deepEqual(dates(), before);
});

const playlist = (title) => ({ title, items: [] });
const titles = (shelf) =>
  shelf
    .list()
    .map(({ id, value }) => `${id}: ${value.title}`)
    .sort();

test("equal playlists are one, with their earlier versions, and stay one when either grows", async () => {
  playlists.put("a", playlist("Draft"));
  playlists.replace("a", playlist("Monday"), "a test");
  const first = await backup();
  playlists.put("a", playlist("Tuesday"));
  const second = await backup();
  await goTo(lab);
  playlists.put("b", playlist("Monday"));
  await open(first);
  assert.deepEqual([titles(playlists), earlier(playlists, "b")], [["b: Monday"], [playlist("Draft")]]);
  for (const file of [second, first, second]) await open(file);
  assert.deepEqual(titles(playlists), ["b: Tuesday"]);
});

test("a playlist and the one from which it grew stay two if the backup has both", async () => {
  playlists.put("a", playlist("Template"));
  const first = await backup();
  playlists.put("a", playlist("Week 1"));
  playlists.put("b", playlist("Template"));
  const second = await backup();
  for (const files of [[second], [first, second, second]]) {
    await goTo(newBrowser());
    for (const file of files) await open(file);
    assert.deepEqual(titles(playlists), ["a: Week 1", "b: Template"]);
  }
});

test("equal lessons are one, however a browser has compressed them", async () => {
  const lesson = (level) => ({
    protocol: "raft",
    title: "Week 1",
    packed: deflateRawSync('{"say":"again and again and again"}', { level }).toString("base64url"),
  });
  for (const id of ["a", "b"]) lessons.put(id, lesson(0));
  const file = await backup();
  await goTo(lab);
  lessons.put("c", lesson(9));
  assert.match(await open(file), /nothing new\.$/);
  assert.deepEqual(titles(lessons), ["c: Week 1"]);
  assert.equal(await savedForm("raft", lesson(0).packed), lesson(9).packed);
  await goTo(newBrowser());
  await open(file);
  assert.equal(lessons.list().length, 1);
});

test("a solved puzzle is unfinished in no browser, but a second try goes on", async () => {
  const game = { title: "Typo", moves: "v1-n1" };
  const state = () => [standingOf("typo").isSolved, games.get("typo"), earlier(games, "typo")];
  recordSolved("typo", false);
  const [solved, exported] = [await backup(), JSON.parse(await exportText())];
  for (const take of [() => open(solved), () => takeExport(exported, "a.json")]) {
    await goTo(newBrowser());
    games.put("typo", game);
    const begun = await backup();
    await take();
    assert.deepEqual(state(), [true, null, [game]]);
    await goTo(home);
    assert.match(await open(begun), /nothing new/);
    assert.deepEqual(state(), [true, null, [game]]);
  }
  games.put("typo", game);
  await open(solved);
  const again = await backup();
  await goTo(lab);
  await open(again);
  assert.deepEqual(state().slice(0, 2), [true, game]);
});
