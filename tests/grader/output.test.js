// An output option replaces only a file of its own format.

import assert from "node:assert/strict";
import { linkSync, readFileSync, symlinkSync } from "node:fs";
import { devNull } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { AUTOGRADER_FORMAT } from "../../www/exercises/grader/autograder.js";
import { gradeCommand } from "../../www/exercises/grader/command.js";
import { GRADESCOPE_FORMAT, gradescopeOf } from "../../www/exercises/grader/gradescope.js";
import { CSV_FORMAT, csvOf } from "../../www/exercises/grader/reports.js";
import { checkOutput } from "../../www/system/output.js";
import { GOOD, exported, folderWith, zipOf } from "./handed-in.js";

const ROWS = [{ student: "Zoë", file: "a.py", problem: "Damaged." }];
const TABLE = csvOf(ROWS);
const SCRIPTS = { "setup.sh": "#", run_autograder: "#" };

const OWN = new Map([
  [
    CSV_FORMAT,
    [
      TABLE,
      Buffer.from(TABLE.slice(1).replaceAll(",", ";"), "latin1"),
      Buffer.from(TABLE.replaceAll(",", "\t"), "utf16le"),
      TABLE.replace(/^.*/, (line) => line.replaceAll(/\w+/g, '"$&"')).replaceAll("\r\n", "\r"),
      `sep=,\r\n${TABLE.slice(1)}`,
    ],
  ],
  [GRADESCOPE_FORMAT, [gradescopeOf(ROWS, []), '{ "score": 0, "output": "The grader has stopped." }']],
  [AUTOGRADER_FORMAT, [await zipOf({ ...SCRIPTS, options: "", "synod/package.json": "{}" })]],
]);
const OTHERS = [
  "student,email\nann,ann@example.org\n",
  TABLE.replace("note", "note,bonus"),
  exported({ own: { javascript: { code: GOOD } } }),
  '{ "score": 3, "team": "red" }',
  "null",
  GOOD,
  await zipOf({ "ann/own.js": GOOD }),
  await zipOf({ ...SCRIPTS, "tests.py": "" }),
];

const fileWith = (content) => join(folderWith({ out: content }), "out");

for (const [format, own] of OWN)
  test(`only ${format.name} is replaced, or what has nothing to lose`, async () => {
    const harmless = [fileWith(""), devNull, join(folderWith({}), "new/out")];
    for (const path of [...own.map(fileWith), ...harmless]) await checkOutput(path, format);
    const ours = [...OWN.values()].filter((it) => it !== own).flat();
    for (const content of [...OTHERS, ...ours])
      await assert.rejects(checkOutput(fileWith(content), format), /is not .*, so it is not overwritten/);
  });

test("an input is not replaced under another name", async () => {
  const input = fileWith(TABLE);
  for (const link of [linkSync, symlinkSync]) {
    link(input, `${input}-${link.name}`);
    await assert.rejects(checkOutput(`${input}-${link.name}`, CSV_FORMAT, [input]), /is an input file/);
  }
});

test("each option of the grader refuses a download and a submission, and leaves them whole", async () => {
  const files = { "one.zip": await zipOf({ "ann/own.js": GOOD }), "class/ann/own.js": Buffer.from(GOOD) };
  const folder = folderWith(files);
  const input = join(folder, "class");
  for (const [name, content] of Object.entries(files))
    for (const option of ["csv", "gradescope", "autograder"]) {
      const options = { exercise: ["own"], [option]: join(folder, name) };
      await assert.rejects(
        gradeCommand(option === "autograder" ? undefined : input, options),
        /not overwritten/,
      );
      assert.deepEqual(readFileSync(join(folder, name)), content);
    }
  const both = { csv: join(folder, "out"), gradescope: join(folder, "out") };
  await assert.rejects(gradeCommand(input, both), /name the same file/);
});
