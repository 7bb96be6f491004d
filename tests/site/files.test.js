// Which kind each file is taken for, on which page.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { CORE_KINDS } from "../../www/app/files/kinds.js";
import { Sorting } from "../../www/app/files/sorting.js";
import { KINDS as CODE_KINDS } from "../../www/exercises/workbench/file-kinds.js";
import { KINDS as EXTRA_KINDS } from "../../www/extras/file-kinds.js";

const KINDS = [...CODE_KINDS, ...EXTRA_KINDS, ...CORE_KINDS];
const RELEASED = "tests/data/released";
const fileAt = (path, name = path.split("/").at(-1)) => new File([readFileSync(path)], name);
const filesIn = (path) =>
  readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((it) => it.isFile())
    .map((it) => `${it.parentPath}/${it.name}`)
    .map((whole) => fileAt(whole, whole.slice(path.length + 1)));
const folderOf = (files) => ({
  name: "folder",
  file: async (path) => files.find(({ name }) => name === path),
  list: async () => files,
});

/** The groups as "PAGE: FILES", and the refusals. */
async function sorted(page, files, folders = [], kinds = KINDS) {
  const sorting = new Sorting(kinds, page);
  const groups = await sorting.sort({ files, folders });
  const opens = groups.map(({ kind, files }) => `${kind.page}: ${files.map(({ name }) => name).join(" ")}`);
  return { opens, refusals: sorting.refusals };
}
const kindOf = (file, page = "home") =>
  new Sorting(KINDS, page).kindOf(file).then(
    ({ what }) => what,
    () => "nothing",
  );

const DOCUMENTS = {
  "an export": `${RELEASED}/88185d29/exercises.json`,
  "a playlist": `${RELEASED}/8caf3ed1/playlist.json`,
  "a lesson": `${RELEASED}/8caf3ed1/split.lesson.json`,
  "a chapter": `${RELEASED}/a49579a7/chapter.json`,
  "a puzzle": "www/content/puzzles/typo.json",
  "a text": `${RELEASED}/8caf3ed1/plan.synod`,
  "a recording": `${RELEASED}/88185d29/test-run/recording.json.gz`,
};
const PAGES = ["home", ...new Set(KINDS.map(({ page }) => page))];

test("a document keeps its kind on every page, under any name", async () => {
  for (const [what, path] of Object.entries(DOCUMENTS))
    for (const page of PAGES)
      for (const name of [undefined, "download", "copy.txt"])
        assert.equal(await kindOf(fileAt(path, name), page), what, `${path} as ${name} on ${page}`);
});

test("an encoding, packing or a mistake does not change the kind", async () => {
  const lesson = readFileSync(DOCUMENTS["a lesson"], "utf8");
  for (const content of [
    `\ufeff${lesson.replaceAll("\n", "\r\n")}`,
    Buffer.from(`\ufeff${lesson}`, "utf16le"),
    lesson.replace(",", ""),
    lesson.slice(0, 200),
  ])
    assert.equal(await kindOf(new File([content], "a.json")), "a lesson");
  assert.equal(
    await kindOf(new File([gzipSync(readFileSync("examples/stale-read.log"))], "a.gz")),
    "a history",
  );
  assert.equal(await kindOf(new File(['{"a":'.repeat(100_000)], "deep.json")), "nothing");
});

test("the stored histories, logs and scenarios are recognised on the start page", async () => {
  const missed = [];
  for (const [what, path] of [
    ["a history", "tests/data/histories"],
    ["a history", "tests/data/transactions"],
    ["the log of a Raft", `${RELEASED}/88185d29/raft-logs`],
    ["a scenario", "www/content/scenarios"],
    ["a scenario", "www/content/counterexamples"],
  ])
    for (const file of filesIn(path).filter(
      ({ name }) => !/(expected|index|recording)\.json|\.md$/.test(name),
    ))
      if ((await kindOf(file)) !== what) missed.push(`${file.name}: ${await kindOf(file)}`);
  assert.deepEqual(missed, []);
});

test("a page's own kind has priority", async () => {
  const [log, history] = [fileAt("examples/raft.log"), fileAt("examples/timed-out-write.csv")];
  const [code, scenario] = [
    fileAt("examples/raft.py"),
    fileAt("www/content/scenarios/raft/leader-crash.json"),
  ];
  const both = new File([log, fileAt("examples/stale-read.log")], "both.log");
  const records = new File(['{"protocol":"tcp"}\n', log], "records.log");
  for (const [file, page, what] of [
    [log, "histories", "the log of a Raft"],
    [history, "raft-log", "a history"],
    [both, "raft-log", "the log of a Raft"],
    [both, "histories", "a history"],
    [records, "home", "the log of a Raft"],
    [code, "learn", "code"],
    [code, "editor", "a text"],
    [log, "editor", "a text"],
    [scenario, "editor", "a scenario"],
    [scenario, "histories", "a history"],
    [fileAt("examples/figure-8.txt"), "home", "a position"],
    [fileAt("docs/guides/check-your-raft.md"), "home", "a text"],
  ])
    assert.equal(await kindOf(file, page), what, `${file.name} on ${page}`);
});

test("of several files, all stored kinds open, one other is shown, and the rest is named", async () => {
  const files = ["examples/raft.log", "examples/stale-read.log", "examples/raft.py", DOCUMENTS["an export"]];
  const { opens, refusals } = await sorted(
    "raft-log",
    files.map((it) => fileAt(it)),
  );
  assert.deepEqual(opens, ["exercises: exercises.json", "exercises: raft.py", "raft-log: raft.log"]);
  assert.match(refusals.join(), /^stale-read\.log was not opened/);
});

test("the folder of a test opens as what the page shows", async () => {
  const folders = [folderOf(filesIn(`${RELEASED}/88185d29/test-run`))];
  assert.deepEqual((await sorted("home", [], folders)).opens, ["recording: recording.json.gz"]);
  assert.deepEqual((await sorted("histories", [], folders)).opens, ["histories: history.edn"]);
  const { opens, refusals } = await sorted("raft-log", [], folders);
  assert.match(opens.join("\n"), /^raft-log: .*node-logs\/n0\.log.*$/);
  assert.match(refusals.join(), /raft\.py/);
});

test("a folder with logs and their program replaces no code, unless the workbench is shown", async () => {
  const folders = [folderOf([fileAt("examples/raft.py"), fileAt("examples/raft.log"), fileAt("README.md")])];
  assert.deepEqual((await sorted("home", [], folders)).opens, ["raft-log: raft.log"]);
  const { opens, refusals } = await sorted("exercises", [], folders);
  assert.deepEqual(opens, ["exercises: raft.py"]);
  assert.match(refusals.join(), /^raft\.log and README\.md were not opened/);
});

test("a folder may have thousands of logs, but not thousands of files to store", async () => {
  const many = (text, ending) => [
    folderOf(Array.from({ length: 1001 }, (_, k) => new File([text], `${k}.${ending}`))),
  ];
  const logs = await sorted("home", [], many('{"role":"leader","term":1}', "log"));
  assert.deepEqual([logs.opens.length, logs.refusals], [1, []]);
  const texts = await sorted("editor", [], many("words", "txt"));
  assert.deepEqual(texts.opens, []);
  assert.match(texts.refusals.join(), /more than 1,000 files to store/);
});

test("the core alone opens its own kinds, and refuses the others", async () => {
  const files = [DOCUMENTS["a lesson"], DOCUMENTS["a playlist"]].map((it) => fileAt(it));
  const { opens, refusals } = await sorted("home", files, [], CORE_KINDS);
  assert.deepEqual(opens, ["run: split.lesson.json"]);
  assert.match(refusals.join(), /^playlist\.json was not opened/);
});
