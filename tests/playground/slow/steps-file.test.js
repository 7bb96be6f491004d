// A steps file is refused with the place of its mistake. The earlier layout still opens, and one command registers a scenario.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { test } from "node:test";
import { readLessons } from "../../../tools/lessons.js";
import { started } from "../../common/modules.js";

const [INDEX, SCENARIO] = ["index", "mine"].map((name) => `www/content/scenarios/raft/${name}.json`);
const STEPS = "www/content/steps/raft/mine.json";
const HASHES = "tests/data/gallery-hashes.json";
const [tool, modules] = ["tools/scenario.js", "www/pkg"].map((path) => resolve(path));

const scenario = { version: 2, protocol: "raft", until_ms: 300 };
const words = { name: "Start", headline: "It starts", why: "No reason." };
const [start, end] = ["start", "end"].map((id) => ({ id, ...words, when: id }));
const rule = { rule: "A rule.", without: { seed: 2 }, then: "Harm." };
const file = { idea: "Idea", answer: "An answer.", steps: [start, end], rules: [{ ...rule, steps: [end] }] };

/** Does some work in a new folder with these files. */
function inFolder(files, work) {
  const [home, root] = [process.cwd(), mkdtempSync(join(tmpdir(), "synod-steps-"))];
  process.chdir(root);
  try {
    for (const [path, value] of Object.entries({ [INDEX]: ["mine"], [SCENARIO]: scenario, ...files })) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, Buffer.isBuffer(value) ? value : JSON.stringify(value, null, 2));
    }
    return work();
  } finally {
    process.chdir(home);
    rmSync(root, { recursive: true });
  }
}

const lessonIn = (files, warn = assert.fail) => inFolder(files, () => readLessons("raft", warn)[0]);

test("each rule has its own steps, and the thumbnail names a step", () => {
  const { answer, rules, guide } = lessonIn({ [STEPS]: { ...file, thumbnail: "end" } });
  assert.deepEqual([answer, rules], [file.answer, file.rules]);
  assert.deepEqual(guide, { idea: "Idea", thumbnail: "end", steps: [start, end] });
});

test("a mistake has its file, line, column and path", () => {
  for (const [change, message] of [
    [{ steps: [words] }, /line 5, column 5, at steps\[0\]: The field “id” is missing/],
    [{ steps: [start, start] }, /at steps\[1\]\.id: “start” is used twice/],
    ...["recap", "3", "Two words"].map((id) => [{ steps: [{ id, ...words }] }, /id: Expected an id/]),
    [{ steps: [{ ...start, when: { nod: 1 } }] }, /at steps\[0\]\.when\.nod: This field is unknown/],
    [{ rules: [rule] }, /at rules\[0\]: The field “steps” is missing/],
    [{ thumbnail: "middle" }, /at thumbnail: There is no step “middle”/],
    [{ without: [] }, /at without: Move these steps into their rules/],
  ])
    assert.throws(() => lessonIn({ [STEPS]: { ...file, ...change } }), {
      message: new RegExp(`mine\\.json, .*${message.source}`),
    });
  assert.throws(() => lessonIn({ [INDEX]: ["mine", "lost"] }), /index\.json, line 3, .*no file .*lost\.json/);
});

test("a file in UTF-16 gives the same lesson", () => {
  const bytes = Buffer.from(`\ufeff${JSON.stringify(file)}\r\n`, "utf16le");
  assert.deepEqual(lessonIn({ [STEPS]: bytes }), lessonIn({ [STEPS]: file }));
});

test("the earlier layout opens, and a mistake in it is only a warning", () => {
  const guide = { idea: "Idea", thumbnail: 1, steps: [words], without: [{ steps: [words] }] };
  const points = { "www/content/points/raft.json": { mine: { answer: "Mine.", rules: [rule] } } };
  const steps = [{ id: "start", ...words }];
  const today = { idea: "Idea", thumbnail: "start", steps };
  const lesson = { name: "mine", scenario, answer: "Mine.", rules: [{ ...rule, steps }], guide: today };
  assert.deepEqual(lessonIn({ ...points, [STEPS]: guide }), lesson);
  const warnings = [];
  const odd = { note: "To do", ...guide };
  assert.deepEqual(lessonIn({ ...points, [STEPS]: odd }, (it) => warnings.push(it)).guide, {
    note: "To do",
    ...today,
  });
  assert.match(warnings.join(), /mine\.json, line 2, column 3, at note: This field is unknown/);
  const { answer, rules } = lessonIn({ ...points, [STEPS]: file });
  assert.deepEqual([answer, rules], ["Mine.", file.rules]);
  assert.deepEqual(lessonIn(points).rules, [{ ...rule, steps: [] }]);
  assert.deepEqual(lessonIn({ [STEPS]: guide }).rules, []);
  assert.deepEqual(lessonIn({}), { name: "mine", scenario, answer: "", rules: [] });
});

test("one command lists a scenario and writes down its hash, and removes both again", async () => {
  const { trace_hash } = (await started("raft")).run(scenario);
  const register = (name) => spawnSync("node", [tool, name], { encoding: "utf8" });
  const lists = () => [INDEX, HASHES].map((path) => JSON.parse(readFileSync(path, "utf8")));
  inFolder({ [INDEX]: ["other"], [HASHES]: { raft: { other: "1" } } }, () => {
    assert.match(register("raft/mine").stderr, /Run \.\/build\.sh build first/);
    symlinkSync(modules, "www/pkg", "junction");
    for (const _ of ["new", "again"]) assert.equal(register("raft/mine").status, 0);
    assert.deepEqual(lists(), [["other", "mine"], { raft: { mine: trace_hash, other: "1" } }]);
    writeFileSync(SCENARIO, '{ "protocol": "raft",\n  "nodes": 0 }');
    assert.match(register("raft/mine").stderr, /mine\.json, line 2, column 3, at nodes: /);
    assert.match(register("raft/typo").stderr, /There is no file .*typo\.json/);
    rmSync(SCENARIO);
    assert.equal(register("raft/mine").status, 0);
    assert.deepEqual(lists(), [["other"], { raft: { other: "1" } }]);
  });
});
