// Whole classes: the layout is decided once, each student gets exactly their own files, and the cost grows with the class.

import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { gradeCommand } from "../../../www/exercises/grader/command.js";
import { Random } from "../../../www/exercises/judge/search/random.js";
import { ONE_IN } from "../../common/sample.js";
import { GOOD, folderWith, root, rowsAt, synod, zipOf } from "../handed-in.js";

const PEOPLE = [
  "Ann Lee",
  "Ann Lee",
  "Zoë 李",
  "O'Neil, J. R.",
  "de_la_cruz",
  "Late",
  "Anon",
  "1001",
  "Lock",
];
const GROUPS = ["Project ", "Lab ", "Group ", "hw", "Team_", ""];
const COURSES = ["ds_2026_10_", "lab_3_22_", "2026_10_15_", "cs425_1_9001_", "hw1-"];

/** Each file has its owner's mark. */
const paxos = (mark, head = "") => `${head}class PaxosNode:\n    pass  # <${mark}>\n`;

/** The files of one student, by name. */
function workOf(random, mark) {
  const main = random.pick(["paxos", "main", "my solution", "hw_1_22_final", "server", `mine${mark}`]);
  if (random.chance(50)) return { [`${main}.py`]: paxos(mark) };
  return { [`${main}.py`]: paxos(mark, "import messages\n"), "messages.py": `# <${mark}>` };
}

function namesOf(random, count) {
  const set = random.pick(GROUPS);
  return random.chance(50)
    ? random.some(PEOPLE, count)
    : Array.from({ length: count }, (_, n) => set + (n + 1));
}

const prefixed = (prefixOf, files) => Object.entries(files).map(([name, code]) => [prefixOf() + name, code]);
/** Canvas keeps only the letters, digits and underscores of a name. */
const inCanvas = (name) => name.toLowerCase().replaceAll(/[^\p{L}\d_]/gu, "");

/** Each makes a function that returns the entries of one student. */
const LAYOUTS = {
  canvas(random) {
    const isAnonymous = random.chance(20);
    let number = 9000;
    return (name, mark) => {
      const late = random.chance(25) ? "LATE_" : "";
      const owner = isAnonymous ? `${late}anon_Ab3x${mark}` : `${inCanvas(name)}_${late}${100 + mark}`;
      return prefixed(() => `${owner}_${number++}_`, workOf(random, mark));
    };
  },
  moodle(random) {
    const end = random.pick(["/", "_/", "_"]);
    return (name, mark) =>
      prefixed(() => `${name}_${mark}_assignsubmission_file${end}`, workOf(random, mark));
  },
  plain(random) {
    const course = random.chance(60) ? random.pick(COURSES) : "";
    const hasNumbers = random.chance(30);
    return async (name, mark) => {
      const start = hasNumbers ? `ds_2026_${7000 + mark}_` : course;
      const own = start + (PEOPLE.includes(name) || start ? `${name} x${mark}` : name);
      const form = random.below(3);
      if (form === 0) return [[`${own}.py`, paxos(mark)]];
      const work = workOf(random, mark);
      return form === 1 ? prefixed(() => `${own}/`, work) : [[`${own}.zip`, await zipOf(work)]];
    };
  },
};

const zipPathOf = async (files) => join(folderWith({ "given.zip": await zipOf(files) }), "given.zip");

for (const [layout, make] of Object.entries(LAYOUTS))
  test(`in the layout ${layout}, each student of a random class gets exactly their own work`, async () => {
    for (let seed = 1; seed <= 120 / ONE_IN; seed++) {
      const random = new Random(seed);
      const entriesOf = make(random);
      const students = [];
      for (const [mark, name] of namesOf(random, 2 + random.below(5)).entries())
        students.push(await entriesOf(name, mark));
      const outer = random.pick(["", "", "week 3/"]);
      const files = Object.fromEntries(
        random.shuffled(students.flat()).map(([name, it]) => [outer + name, it]),
      );
      const context = `seed ${seed}:\n${Object.keys(files).sort().join("\n")}`;
      let said = "";
      const path = random.chance(30) ? await zipPathOf(files) : folderWith(files);
      const rows = await rowsAt(path, ["paxos"], { onLayout: (sentence) => (said = sentence) });
      assert.ok(
        said.startsWith(`${students.length} students, in the layout ${layout} `),
        `${said} ${context}`,
      );
      assert.equal(new Set(rows.map(({ student }) => student)).size, students.length, context);
      // A module that is not in its work has a row of its own.
      const marks = rows.map(({ code }) => [...new Set(code?.match(/<\d>/g))].join());
      assert.deepEqual(
        marks.sort(),
        students.map((_, mark) => `<${mark}>`),
        context,
      );
    }
  });

const studentsOf = async (files, layout) => [
  ...new Set((await rowsAt(await zipPathOf(files), [], { layout })).map(({ student }) => student)),
];

test("the members of a group in Canvas share a file's number", async () => {
  const files = { "ann_1_90_a.py": paxos(1), "bob_2_90_a.py": paxos(1), "cat_3_91_b.py": paxos(2) };
  assert.deepEqual(await studentsOf(files), ["ann", "bob", "cat"]);
});

test("a student whose file is no work, or is not recognised, is still a student", async () => {
  for (const other of [{ "bob.pdf": "%PDF" }, { "bob/report.pdf": "%PDF" }, { "bob.js": GOOD }])
    assert.deepEqual(await studentsOf({ "ann.py": paxos(1), ...other }), ["ann", "bob"]);
  assert.deepEqual(await studentsOf({ "acceptor.py": paxos(1), "report.pdf": "%PDF" }), ["given"]);
});

test("a teacher's modules, or one student's Raft, do not join a class into one student", async () => {
  const own = { "demo.py": paxos(0, "import helper\n"), "helper.py": "" };
  const students = await studentsOf({ "ann/a.py": paxos(1), "bob/a.py": paxos(2), ...own });
  assert.deepEqual(students, ["ann", "bob", "demo", "helper"]);
  const locks = "class DistributedLockManager:\n    pass\n";
  const files = { "ann.py": `import raft\n${locks}`, "bob.py": `class RaftNode:\n    pass\n${locks}` };
  assert.deepEqual(await studentsOf(files), ["ann", "bob"]);
});

test("the teacher can say whether the names are Canvas's", async () => {
  const files = { "ann_1_90_a.py": paxos(1), "bob_2_91_a.py": paxos(2) };
  assert.deepEqual(await studentsOf(files, "plain"), ["ann_1_90_a", "bob_2_91_a"]);
  const odd = { "ann_1_90_a.py": paxos(1), "bob_1_90_b.py": paxos(2) };
  assert.deepEqual(await studentsOf(odd, "class"), ["ann_1_90_a", "bob_1_90_b"]);
  assert.deepEqual(await studentsOf(odd, "canvas"), ["ann", "bob"]);
});

test("the layout is printed, and a student without a graded file changes the exit code", async () => {
  const { status, stderr } = synod(
    await zipPathOf({ "ann.js": GOOD, "bob.pdf": "%PDF" }),
    "--exercise",
    "own",
  );
  assert.match(stderr, /^2 students, in the layout plain \(.*--layout/);
  assert.equal(status, 2);
});

test("the CSV file is not written again for each row", async (t) => {
  const folder = folderWith(Object.fromEntries(Array.from({ length: 50 }, (_, n) => [`s${n}.js`, GOOD])));
  const csv = join(root, "many.csv");
  const { mock } = t.mock.method(fs, "writeFileSync");
  for (const name of ["log", "error"]) t.mock.method(console, name, () => {});
  syncBuiltinESMExports();
  process.env.SYNOD_DEPTH = "0.01";
  assert.equal(await gradeCommand(folder, { exercise: ["own"], csv }), 0);
  assert.equal(mock.calls.filter((call) => call.arguments[0] === csv).length, 2);
  assert.equal(fs.readFileSync(csv, "utf8").match(/passes/g).length, 50);
});
