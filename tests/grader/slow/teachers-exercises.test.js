// A teacher's folder in `exercises/` is built and graded. The test follows docs/authoring/exercise.md in a copy of the checkout.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { BUILD_PAGE, copyCheckout } from "../../tools/checkout-copy.js";

const root = copyCheckout();
after(() => rmSync(root, { recursive: true }));

const guide = readFileSync("docs/authoring/exercise.md", "utf8").split("## Writing an exercise")[1];
const block = (language) => guide.split(`\`\`\`${language}\n`)[1].split("```")[0].replaceAll(/^ {3}/gm, "");
const write = (path, text) => writeFileSync(join(root, "exercises", path), text);
const read = (path) => readFileSync(join(root, path), "utf8");
const node = (...args) => spawnSync("node", args, { cwd: root, encoding: "utf8" });
const grade = () => node("tools/grade.js", "exercises/mirror/solution.py", "mirror");

const ours = JSON.parse(read("www/content/exercises/index.json"));
const mirror = { id: "mirror", title: "Mirror" };
mkdirSync(join(root, "exercises/mirror"), { recursive: true });
write("mirror/solution.py", block("python"));
write("mirror/solution.js", "function on_request(client, op) {}\n");
write("mirror/exercise.json", block("json"));

test("the grader finds a teacher's exercise", () => {
  write("index.json", JSON.stringify([mirror]));
  const { status, stdout } = grade();
  assert.match(stdout, /Mirror, python: 1 of 1 checks pass/);
  assert.equal(status, 0);
});

test("a descriptor and its line in the list give the checks a new monitor", () => {
  const list = read("www/exercises/descriptors.js");
  const grades = (names) => {
    const listed = list.replace(/^\[/m, `import mirror from "./mirror/index.js";\n[${names}, `);
    writeFileSync(join(root, "www/exercises/descriptors.js"), listed);
    return grade();
  };
  mkdirSync(join(root, "www/exercises/mirror"));
  writeFileSync(join(root, "www/exercises/mirror/index.js"), block("js"));
  write("mirror/exercise.json", block("json").replace('"expect": {', '"expect": { "monitor": "mirror",'));
  assert.match(grade().stderr, /at checks.*monitor: Expected one of/);
  assert.match(grades("mirror, mirror").stderr, /Two exercises define “mirror”/);
  assert.match(grades("mirror").stdout, /1 of 1 checks pass/);
  write("mirror/solution.py", block("python").replace(/broadcast.*/, "pass"));
  assert.match(grade().stdout, /Broken rule: Every write is passed on\. Node 0 sent nothing\./);
  write("mirror/solution.py", block("python"));
});

test("the page lists each exercise once, also if the teacher's list repeats ours", () => {
  write("index.json", JSON.stringify([...ours, mirror]));
  const { status, stderr } = node(...BUILD_PAGE);
  assert.equal(status, 0, stderr);
  assert.deepEqual(JSON.parse(read("dist/exercises/index.json")), [...ours, mirror]);
  assert.equal(read("dist/exercises/mirror/solution.py"), block("python"));
  assert.equal(read("dist/exercises/raft/solution.py"), read("www/content/exercises/raft/solution.py"));
});

test("a list of the wrong shape is refused with its file name", () => {
  write("index.json", JSON.stringify(mirror));
  const { status, stderr } = grade();
  assert.match(stderr, /exercises.index\.json, line 1, column 1: Expected a list/);
  assert.equal(status, 2);
});

test("the build and the grader give the same place of a mistake", () => {
  write("index.json", JSON.stringify([mirror]));
  write(
    "mirror/exercise.json",
    Buffer.from(block("json").replace("{", '\ufeff{\r\n  "hint": [],'), "utf16le"),
  );
  for (const { status, stderr } of [grade(), node(...BUILD_PAGE)]) {
    assert.match(stderr, /exercises.mirror.exercise\.json, line 2, column 3, at hint: This field is unknown/);
    assert.notEqual(status, 0);
  }
});

test("a missing file is named in the folder of its exercise", () => {
  write("index.json", JSON.stringify([mirror]));
  write("mirror/exercise.json", block("json"));
  for (const [id, folder] of Object.entries({ mirror: "exercises", echo: "www/content/exercises" })) {
    const path = join(folder, id, "solution.py");
    const text = read(path);
    rmSync(join(root, path));
    const { stderr } = node("tools/grade.js", join(folder, id, "solution.js"), id);
    writeFileSync(join(root, path), text);
    assert.ok(stderr.includes(`${join(root, path)}”`), stderr);
  }
});
