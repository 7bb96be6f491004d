// A learner's work survives a storage that is full or damaged, files, and the tabs of earlier releases.

import assert from "node:assert/strict";
import { test } from "node:test";
import { WorkStore, keptCode } from "../../www/exercises/workbench/kept-code.js";
import { markOf } from "../../www/exercises/common/mark.js";
import { starters } from "../../www/exercises/workbench/starters.js";
import { answersOf } from "../../www/extras/course/progress.js";
import { exportText, takeExport } from "../../www/lib/work/hand-in.js";
import { hashOf } from "../../www/lib/text.js";
import { hasFailed, isStored, itemOf } from "../../www/lib/work/store.js";
import { useStorage } from "../released/samples.js";
import "../work/handed-in.js";

const store = new WorkStore();
const workOf = (code, more) => ({ code, hints: 0, shown: false, passed: [], ...more });
const earlierOf = (exercise) => store.earlier(exercise, "python").map(({ value }) => value.code);
const exportOf = (works, more) => ({ synod_exercises: 1, works, ...more });
const CLASS = "class PaxosNode:\n    pass\n";

test("work that the browser cannot store is still exported, and damaged entries are left out", async () => {
  const work = workOf("mine");
  useStorage({
    "synod.exercises": JSON.stringify({ own: { python: work }, text: { python: 5 }, pbft: null }),
  });
  Object.getPrototypeOf(localStorage).setItem = () => assert.fail("the storage is full");
  for (const exercise of ["paxos", "raft"]) store.keep(exercise, "python", work);
  assert.deepEqual([await isStored(), hasFailed()], [false, true]);
  assert.deepEqual(Object.keys(JSON.parse(await exportText()).works), ["own", "paxos", "raft"]);
});

test("no earlier code is dropped, and none is kept twice", () => {
  useStorage({});
  for (let version = 0; version < 60; version++)
    store.keepEarlier("raft", "python", `v${version % 30}`, "opening raft.py");
  assert.equal(earlierOf("raft").length, 30);
});

test("an export replaces only its own style, keeps what it replaces, and brings the course", async () => {
  useStorage({});
  store.keep("paxos", "python", workOf("newer handlers", { set_aside: CLASS, hints: 2 }));
  const file = exportOf(
    { paxos: { python: workOf("older handlers") } },
    { chapters: { paxos: { a: { done: true } } } },
  );
  const { words } = await takeExport(file, "a.json");
  assert.match(
    words,
    /Paxos.* and the progress in the course\. .*replaced your work on “Paxos”.*earlier versions/,
  );
  await takeExport(file, "a.json");
  const { code, set_aside, hints } = store.workOn("paxos", "python");
  assert.deepEqual([code, set_aside, hints], ["older handlers", CLASS, 2]);
  assert.deepEqual(earlierOf("paxos"), ["newer handlers"]);
  assert.ok(answersOf("paxos").a.done);
});

test("a starter never displaces written code, nor unfinished code that which is done", async () => {
  starters.set("raft", ["def start():\n    pass"]);
  const done = workOf("done", { mark: markOf({ checks: [] }, "done", []) });
  const starter = workOf("def start():\r\n\tpass\n", { hints: 1 });
  for (const [worse, better, earlier] of [
    [starter, workOf("mine"), []],
    [workOf("begun"), done, ["begun"]],
  ])
    for (const [here, python] of [
      [worse, better],
      [better, worse],
    ]) {
      useStorage({});
      store.keep("raft", "python", here);
      const { words } = await takeExport(exportOf({ raft: { python } }), "a.json");
      assert.deepEqual([store.workOn("raft", "python").code, earlierOf("raft")], [better.code, earlier]);
      assert.equal(/work on “Raft/.test(words), earlier.length > 0);
      for (const { cause } of store.earlier("raft", "python"))
        assert.equal(cause, here === worse ? "opening a.json" : "from a.json");
    }
});

test("an export may have only the course, and a damaged one changes nothing", async () => {
  useStorage({});
  const chapters = { paxos: { a: { done: true } } };
  await assert.rejects(takeExport(exportOf({ echo: { python: {} } }, { chapters }), "a.json"), /damaged/);
  await assert.rejects(takeExport(exportOf({}), "a.json"), /no work/);
  assert.equal(await exportText(), null);
  await takeExport(exportOf({}, { chapters }), "a.json");
  assert.ok(JSON.parse(await exportText()).chapters.paxos.a.done);
});

/** Changes the old key, as a tab of 0.1.8 does. */
function inOldTab(work) {
  localStorage.setItem(
    "synod.exercises",
    JSON.stringify({ paxos: { python: work }, raft: { python: workOf("raft") } }),
  );
  keptCode.takeOld();
}

test("an old tab's edits move in, but its verdicts revive no stale or reset code", () => {
  useStorage({});
  for (const code of ["a", "ab", "a", "abc"]) inOldTab(workOf(code));
  assert.deepEqual([store.workOn("paxos", "python").code, earlierOf("paxos")], ["abc", []]);
  store.keep("paxos", "python", workOf("new"));
  inOldTab(workOf("abc", { hints: 1 }));
  assert.deepEqual([store.workOn("paxos", "python").code, store.workOn("paxos", "python").hints], ["new", 1]);
  for (const code of ["abcd", "abcde"]) inOldTab(workOf(code));
  assert.deepEqual(
    [store.workOn("paxos", "python").code, earlierOf("paxos").sort()],
    ["abcde", ["abc", "new"]],
  );
  store.keep("paxos", "python", null);
  inOldTab(workOf("abcde", { hints: 2 }));
  assert.equal(store.workOn("paxos", "python"), null);
});

test("the stamp of an old key counts a starter too, as the stored stamps do", (t) => {
  useStorage({});
  starters.set("paxos", [CLASS]);
  t.after(() => starters.delete("paxos"));
  inOldTab(workOf("mine", { set_aside: CLASS }));
  assert.equal(itemOf("code", "paxos python").old.split(" ")[0], hashOf(JSON.stringify([CLASS, "mine"])));
});

test("only a deletion removes work from the old keys, and only that work", () => {
  const earlier = {
    "paxos python": [{ code: "p", cause: "x", time: 1 }],
    "raft python": [{ code: "r", cause: "x", time: 1 }],
  };
  useStorage({ "synod.exercises-earlier": JSON.stringify(earlier) });
  inOldTab(workOf("a"));
  assert.deepEqual(earlierOf("paxos"), ["p"]);
  keptCode.remove("paxos python");
  assert.deepEqual(JSON.parse(localStorage["synod.exercises"]), {
    paxos: {},
    raft: { python: workOf("raft") },
  });
  assert.deepEqual(JSON.parse(localStorage["synod.exercises-earlier"]), {
    "raft python": earlier["raft python"],
  });
  // A crash can undo the last writes to localStorage.
  inOldTab(workOf("a"));
  assert.deepEqual([store.workOn("paxos", "python"), earlierOf("paxos")], [null, []]);
});
