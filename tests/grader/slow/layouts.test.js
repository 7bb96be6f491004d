// Whose each file is, and which files make a work: the downloads of Moodle and Canvas, outer folders, and projects.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { requireWorks } from "../../../www/exercises/grader/neighbours.js";
import { splitFiles } from "../../../www/exercises/code/bundle.js";
import { classIn } from "../../../www/exercises/code/classes.js";
import { starterWork } from "../../../www/exercises/common/styles.js";
import {
  GOOD,
  exerciseOf,
  exercises,
  exported,
  folderWith,
  notebook,
  rowsAt,
  rowsOf,
  zipOf,
} from "../handed-in.js";

const PAXOS = "class PaxosNode:\n    pass\n";
const RAFT = "class RaftNode:\n    pass\n";
const LOCKS = "class DistributedLockManager:\n    pass\n";
const WITH_MODULE = `from messages import Proposal\n${PAXOS}`;
const MESSAGES = "class Proposal: pass\n";

/** A work with the number of its files, or whether the row is skipped or not graded. */
const brief = ({ student, exercise, code, isMinor }) =>
  `${student}: ${code ? `${exercise.id} ${splitFiles(code).files.length}` : isMinor ? "skipped" : "not graded"}`;
const briefsOf = async (files, ...ids) => (await rowsOf(files, ...ids)).map(brief);
const rowsOfZip = async (files, options) =>
  rowsAt(join(folderWith({ "given.zip": await zipOf(files) }), "given.zip"), [], options);
const inFolder = (folder, files) =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]));

/** A class gives the same rows as a folder, as a zip, and inside other folders and zips. */
async function assertClass(files, expected) {
  const zip = await zipOf(files);
  assert.deepEqual(await briefsOf(files), expected);
  assert.deepEqual((await rowsOfZip(files)).map(brief), expected, "zip");
  assert.deepEqual(await briefsOf(inFolder("downloads/week 3", files)), expected, "outer folders");
  assert.deepEqual(await briefsOf({ "all.zip": zip }), expected, "zip in a folder");
  assert.deepEqual(
    (await rowsOfZip({ "a/all.zip": zip, "__MACOSX/a/._all.zip": "x" })).map(brief),
    expected,
    "zip in a zip",
  );
}

test("names that differ only in a student's number are a class, and dated copies are not", async () => {
  const numbered = { "hw_1_20231_paxos.py": PAXOS, "hw_1_20232_paxos.py": PAXOS, "hw_1_20233.pdf": "%PDF" };
  const studentsOf = async (files) => new Set((await rowsOfZip(files)).map(({ student }) => student)).size;
  assert.equal(await studentsOf(numbered), 3);
  assert.equal(await studentsOf({ "paxos_20261201.py": PAXOS, "paxos_20261202.py": PAXOS }), 1);
});

test("Moodle's download with folders", async () => {
  await assertClass(
    {
      "Ann Lee_11_assignsubmission_file/paxos.py": WITH_MODULE,
      "Ann Lee_11_assignsubmission_file/messages.py": MESSAGES,
      "Ann Lee_11_assignsubmission_onlinetext/onlinetext.html": "<html><body><p>Sorry!</p></body></html>",
      "Ann Lee_12_assignsubmission_file_/hw.zip": await zipOf({
        "hw/a.py": WITH_MODULE,
        "hw/messages.py": MESSAGES,
      }),
      "Group B_7_assignsubmission_file/report.pdf": "%PDF",
      "Zoë 李_13_assignsubmission_file/Übung.ipynb": notebook(RAFT),
    },
    [
      "Ann Lee (11): paxos 2",
      "Ann Lee (11): skipped",
      "Ann Lee (12): paxos 2",
      "Group B: not graded",
      "Zoë 李: raft 1",
    ],
  );
});

test("Moodle's download without folders", () =>
  assertClass(
    {
      "Ann Lee_11_assignsubmission_file_paxos.py": WITH_MODULE,
      "Ann Lee_11_assignsubmission_file_messages.py": MESSAGES,
      "Default group_assignsubmission_file_my_raft.py": RAFT,
    },
    ["Ann Lee: paxos 2", "Default group: raft 1"],
  ));

test("Canvas's download", async () => {
  await assertClass(
    {
      "leeann_101_9001_paxos-1.py": WITH_MODULE,
      "leeann_101_9002_messages-3.py": MESSAGES,
      "leeann_101_9003_raft.py": RAFT,
      "de_la_cruz_LATE_102_9004_hw_1_22_final-2.zip": await zipOf({ "paxos.py": PAXOS }),
      "müllerjörg_103_9005_messages-0b9c1f3e-8a55-4c1d-9e1a-3f6d2c7b8a90.py": MESSAGES,
      "müllerjörg_103_9006_paxos.py": WITH_MODULE,
      "raybob_104_link.html": "<a href='x'>",
      "LATE_anon_Ab3xY_9007_paxos.py": PAXOS,
    },
    [
      "anon_Ab3xY: paxos 1",
      "de_la_cruz: paxos 1",
      "leeann: paxos 2",
      "leeann: raft 1",
      "müllerjörg: paxos 2",
      "raybob: not graded",
    ],
  );
  const [late] = await rowsOf({ "ann_late_1_20_paxos.py": PAXOS });
  assert.deepEqual([late.student, late.id, late.isLate], ["ann", "1", true]);
});

test("of a module that was handed in again, the last version counts", async () => {
  const versions = { "21_messages": "old", "23_messages-10": "new", "22_messages-9": "old" };
  const files = Object.entries(versions).map(([name, word]) => [`ann_1_${name}.py`, `Proposal = "${word}"`]);
  const [{ code }] = await rowsOf({ ...Object.fromEntries(files), "ann_1_20_paxos.py": WITH_MODULE });
  assert.equal(splitFiles(code).files[1].code, 'Proposal = "new"');
  assert.deepEqual(await briefsOf({ "ann/paxos (1).py": WITH_MODULE, "ann/messages (1).py": MESSAGES }), [
    "ann: paxos 2",
  ]);
});

test("a class without a platform's names is found in an outer folder", async () => {
  await assertClass({ "ann/paxos.py": PAXOS, "bob/week/raft.py": RAFT }, ["ann: paxos 1", "bob: raft 1"]);
  await assertClass({ "ann.py": PAXOS, "paxos_bob.py": PAXOS }, ["ann: paxos 1", "paxos_bob: paxos 1"]);
  // No student gets another's module.
  await assertClass({ "1001/a.py": WITH_MODULE, "1002/a.py": PAXOS, "1002/messages.py": MESSAGES }, [
    "1001: paxos 1",
    "1002: paxos 1",
    "1002: skipped",
  ]);
});

test("the folders of tutorial groups are no students, but a student's own folders are no group", async () => {
  const files = {
    "groupA/ann/paxos.py": PAXOS,
    "groupA/bob.py": PAXOS,
    "groupB/ann/paxos.py": PAXOS,
    "groupB/dan/report.pdf": "%PDF",
    "groupC/eve/report.pdf": "%PDF",
  };
  await assertClass(files, [
    "ann (groupA): paxos 1",
    "ann (groupB): paxos 1",
    "bob (groupA): paxos 1",
    "dan (groupB): not graded",
    "eve (groupC): not graded",
  ]);
  const studentsOf = async (...given) => [...new Set((await rowsOfZip(...given)).map((row) => row.student))];
  assert.deepEqual(await studentsOf(files, { layout: "plain" }), ["groupA", "groupB", "groupC"]);
  const small = { "a/ann/paxos.py": PAXOS, "a/cyd/report.pdf": "%PDF", "b/dan/paxos.py": PAXOS };
  assert.deepEqual(await studentsOf(small), ["ann (a)", "cyd (a)", "dan (b)"]);
  // These could be two students, of whom one adds a report.
  const loose = { "a/ann.py": PAXOS, "a/cyd.pdf": "%PDF", "b/dan.py": PAXOS };
  assert.deepEqual(await studentsOf(loose), ["a", "b"]);
  assert.deepEqual(await studentsOf(loose, { layout: "groups" }), ["ann (a)", "cyd (a)", "dan (b)"]);
  for (const own of [
    { "ann/quick/a.py": PAXOS, "ann/slow/a.py": PAXOS, "bob/paxos.py": PAXOS },
    { "ann/quick/a.py": PAXOS, "ann/slow/a.py": PAXOS, "bob/quick/a.py": PAXOS, "bob/slow/a.py": PAXOS },
    { "ann/ex1/a.py": PAXOS, "ann/report/a.pdf": "%PDF", "bob/bobs/a.py": PAXOS },
    { "ann/one/a.py": PAXOS, "ann/two/a.py": RAFT, "bob/eins/a.py": PAXOS, "bob/zwei/a.py": RAFT },
  ])
    assert.deepEqual(await studentsOf(own), ["ann", "bob"]);
});

test("one student's project is not taken for a class", async () => {
  for (const [files, expected] of [
    [{ "paxos.py": WITH_MODULE, "messages.py": MESSAGES }, ["paxos 2"]],
    [{ "Ex1/main.py": PAXOS, "exercise_2/main.py": RAFT }, ["paxos 1", "raft 1"]],
    [{ "v1/paxos.py": PAXOS, "final/paxos.py": PAXOS }, ["paxos 1", "paxos 1"]],
    [{ "quick.py": WITH_MODULE, "slow.py": WITH_MODULE, "messages.py": MESSAGES }, ["paxos 2", "paxos 2"]],
    [{ "one/a.py": WITH_MODULE, "two/b.py": RAFT, "shared/messages.py": MESSAGES }, ["paxos 2", "raft 1"]],
    [{ "hw_1_22_a.py": PAXOS, "hw_2_22_b.py": `import hw_1_22_a\n${RAFT}` }, ["paxos 1", "raft 2"]],
  ]) {
    const of = (student) => expected.map((it) => `${student}: ${it}`);
    assert.deepEqual(await briefsOf(inFolder("ann", files)), of("ann"));
    assert.deepEqual((await rowsOfZip(files)).map(brief), of("given"));
  }
  const [own] = await rowsOf({ "paxos.py": WITH_MODULE, "messages.py": MESSAGES });
  assert.match(brief(own), /^class-\w+: paxos 2$/);
});

test("the teacher can say whether it is a class", async () => {
  const files = { "ann.py": PAXOS, "bob.py": RAFT };
  assert.deepEqual((await rowsOfZip(files, { layout: "class" })).map(brief), ["ann: paxos 1", "bob: raft 1"]);
  const rows = await rowsAt(folderWith(files), [], { layout: "student" });
  assert.equal(new Set(rows.map(({ student }) => student)).size, 1);
});

test("each file of a project is in a work, or is listed with its cause", async () => {
  const files = inFolder("ann", {
    "src/__init__.py": "",
    "src/base.py": PAXOS,
    "src/node.py": "from . import base, messages\nclass PaxosNode(base.PaxosNode): pass",
    "src/messages.py": MESSAGES,
    "tests/test_locks.py": `import pytest\n${RAFT}`,
    "paxos.py": "from src.node import PaxosNode\nprint(PaxosNode())",
    "pbft.py": "class PbftNode: pass",
    "old.rar": "Rar!",
    "package.json": "{}",
    "env/pyvenv.cfg": "",
    "env/bin/activate_this.py": "",
    "env/lib/python3.12/site-packages/raft.py": RAFT,
    "node_modules/x/own.js": GOOD,
    "synod/py.typed": "",
    "synod/raft.py": RAFT,
    ".ipynb_checkpoints/a.ipynb": notebook(RAFT),
    "src/__pycache__/node.pyc": "",
  });
  for (const rows of [await rowsOf(files), await rowsOfZip({ ...files, "bob/a.py": PAXOS })]) {
    const [work, ...others] = rows.filter(({ student }) => student === "ann");
    assert.deepEqual(
      [work.file, work.modules],
      ["ann/src/node.py", ["ann/src/base.py", "ann/src/messages.py"]],
    );
    const causes = others
      .map((row) => `${row.file} ${row.isMinor ? "skipped" : "not graded"}: ${row.problem}`)
      .sort();
    const expected = [
      /^ann\/env skipped.*installed packages/,
      /^ann\/node_modules skipped.*installed packages/,
      /^ann\/old.rar not graded.*Unpack/,
      /^ann\/package.json skipped.*not an export/,
      /^ann\/paxos.py skipped.*only uses the class/,
      /^ann\/pbft.py not graded.*no class PBFTNode/,
      /^ann\/src\/__init__.py skipped.*empty/,
      /^ann\/tests\/test_locks.py skipped.*own tests/,
    ];
    assert.equal(causes.length, expected.length, causes.join("\n"));
    for (const [place, cause] of causes.entries()) assert.match(cause, expected[place]);
  }
});

test("a student without code gets rows too, and many files of one kind share a row", async () => {
  const pictures = Object.fromEntries(Array.from({ length: 9 }, (_, n) => [`bob/${n}.png`, ""]));
  const rows = await rowsOf({ "ann/.DS_Store": "", ...pictures });
  assert.deepEqual([rows[0].file, rows[0].problem], ["ann", "There is no file here."]);
  assert.deepEqual(
    rows.slice(1).flatMap(({ file, more = [] }) => [file, ...more]),
    Object.keys(pictures),
  );
  assert.equal(rows.length, 6);
});

test("each exercise of one file is a work with its own class", async () => {
  const rows = await rowsOf({ "ann.py": PAXOS + RAFT + LOCKS });
  assert.deepEqual(
    rows.map(({ exercise, code }) => [exercise.id, exercise.isClass, classIn(code)]),
    [
      ["paxos", true, "PaxosNode"],
      ["raft", true, "RaftNode"],
      ["locks", true, "DistributedLockManager"],
    ],
  );
  // A lock manager's own Raft is graded apart only if it is the student's work on Raft.
  assert.deepEqual(await briefsOf({ "ann/locks.py": RAFT + LOCKS }), ["ann: locks 1"]);
  assert.deepEqual(await briefsOf({ "ann/locks.py": RAFT + LOCKS }, "raft"), ["ann: raft 1", "ann: skipped"]);
});

test("a lock manager gets the student's Raft, whatever its file is called", async () => {
  const manager = `from raft import RaftNode\n${LOCKS}`;
  const hasRaft = ({ code }) => splitFiles(code).files[1]?.code.includes(RAFT);
  for (const files of [
    { "ann/locks.py": manager, "ann/raft.py": RAFT },
    { "ann/locks.py": manager, "ann/Exercise 2.ipynb": notebook(RAFT) },
    {
      "ann.json": exported({
        locks: { python: { code: manager } },
        raft: { python: { code: "", set_aside: RAFT } },
      }),
    },
  ])
    assert.ok(hasRaft((await rowsOf(files, "locks"))[0]), Object.keys(files).join());
  const [alone] = await rowsOf({ "ann/locks.py": manager, "bob/raft.py": RAFT });
  assert.match(alone.remark, /imports raft, which is missing/);
  const folder = folderWith({ "locks.py": manager, "second one.py": RAFT });
  const { works, paths } = requireWorks(join(folder, "locks.py"), { exercises, wanted: [] });
  assert.deepEqual(
    [works.map(hasRaft), paths],
    [[true], [join(folder, "locks.py"), join(folder, "second one.py")]],
  );
});

test("each style of an export gets a row, but not a starter that the student has only looked at", async () => {
  const starter = starterWork(exerciseOf("paxos"), "python").code;
  const stylesOf = async (code, set_aside) => {
    const rows = await rowsOf({ "ann.json": exported({ paxos: { python: { code, set_aside } } }) });
    return rows.map(({ exercise }) => (exercise.isClass ? "class" : "handlers"));
  };
  assert.deepEqual(await stylesOf(starter, PAXOS), ["class"]);
  assert.deepEqual(await stylesOf(PAXOS, starter.replaceAll("\n", "\r\n")), ["class"]);
  assert.deepEqual(await stylesOf(`${starter}# mine\n`, PAXOS), ["handlers", "class"]);
  assert.deepEqual(await stylesOf(starter, undefined), ["handlers"]);
});

test("a single file is read with the modules that it imports", async () => {
  const folder = folderWith({
    "p/__init__.py": "",
    "p/node.py": `from .messages import Proposal\nfrom synod import call_peer\n${PAXOS}`,
    "p/messages.py": MESSAGES,
    "p/raft.py": RAFT,
    "synod.py": "",
  });
  const file = join(folder, "p/node.py");
  assert.deepEqual((await rowsAt(file)).map(brief), ["node: paxos 2"]);
  assert.throws(() => requireWorks(file, { exercises, wanted: [exerciseOf("raft")] }), /has code for paxos/);
});

test("code that was pasted as online text, or saved as text, is found", async () => {
  const code = 'class PaxosNode:\n    def f(self):\n\n        return 1 < 2 & "éü"';
  const escaped = code
    .replace("&", "&amp;")
    .replace("<", "&lt;")
    .replaceAll('"', "&quot;")
    .replace("éü", "&#233;&uuml;");
  const lines = escaped.replaceAll("  ", "&nbsp; ").split("\n");
  for (const [name, text] of [
    [
      "Ann_1_assignsubmission_onlinetext/onlinetext.html",
      `<body><p>Hi</p><pre class="language-python"><code>${escaped}</code></pre></body>`,
    ],
    [
      "Ann_1_assignsubmission_onlinetext_onlinetext.html",
      `<body>${lines.map((line) => `<p dir="ltr">${line || "<br>"}</p>`).join("\r\n")}</body>`,
    ],
    [
      "ann_1_text.html",
      `<title>x</title>\n<body>\n<h1>Paxos: Ann</h1>\n<div>\n  <p>${lines.join("<br />")}</p>\n</div>\n</body>`,
    ],
    ["ann/paxos.py.txt", `Here it is:\n${code}`],
  ]) {
    const [row] = await rowsOf({ [name]: text });
    assert.deepEqual([row.code?.trim(), row.isPasted], [code, true], name);
  }
});

test("Python that Colab has saved loses its shell commands, and keeps its lines", async () => {
  const head = '"""hw.ipynb\n\nAutomatically generated by Colab.\n"""\n';
  const [{ code }] = await rowsOf({ "ann.py": `${head}!pip install numpy\n${PAXOS}` });
  assert.equal(code, `${head}pass  # !pip install numpy\n${PAXOS}`);
});

test("a work has a size limit with its modules, and a large library beside it is only listed", async () => {
  const large = "#".repeat(600_000);
  const [row] = await rowsOf({ "ann/a.py": `import b\n${PAXOS}${large}`, "ann/b.py": large });
  assert.match(row.problem, /With its modules, the code is larger than 1 MB/);
  const imports = Array.from({ length: 20 }, (_, n) => `from . import m${n * 5}`).join("\n");
  const library = Object.fromEntries(Array.from({ length: 100 }, (_, n) => [`ann/lib/m${n}.py`, imports]));
  const odd = {
    "ann/quotes.py": `x = "${'\\"'.repeat(400_000)}`,
    "ann/spaces.py": `from${" ".repeat(900_000)}`,
  };
  assert.deepEqual(
    [...new Set(await briefsOf({ "ann/a.py": PAXOS, ...library, ...odd }))],
    ["ann: paxos 1", "ann: skipped"],
  );
});
