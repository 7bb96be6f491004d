// Archives of submissions: their formats, their names and their limits.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { DEPTH_MAX } from "../../../www/exercises/grader/entries.js";
import { folderWith, root, rowsAt, rowsOf, zipOf } from "../handed-in.js";

const PAXOS = "class PaxosNode:\n    pass\n";
const brief = ({ student, code, problem }) => `${student}: ${code ? "work" : problem}`;
const briefsOf = async (files) => (await rowsOf(files)).map(brief);

function tarOf(folder, flags = "-czf") {
  const file = join(folderWith({}), "made");
  execFileSync("tar", [flags, file, "-C", folder, "."], { env: { ...process.env, COPYFILE_DISABLE: "1" } });
  return readFileSync(file);
}

test("tar files work as zips do, also inside a zip", async () => {
  const folder = folderWith({
    "hw/paxos.py": PAXOS,
    "hw/venv/a.py": PAXOS,
    "hw/b.zip": await zipOf({ "b.py": PAXOS }),
  });
  symlinkSync("../../bob/paxos.py", join(folder, "hw/link.py"));
  const [packed, plain] = [tarOf(folder), tarOf(folder, "-cf")];
  const files = {
    "ann.tar.gz": packed,
    "bob.tgz": plain,
    "cat.zip": await zipOf({ "a.TAR.GZ": packed }),
    "dan.tar": plain,
  };
  const causes = [
    "work",
    "work",
    "This is a link, and Synod follows none.",
    "This folder holds installed packages.",
  ];
  assert.deepEqual(
    await briefsOf(files),
    ["ann", "bob", "cat", "dan"].flatMap((student) => causes.map((cause) => `${student}: ${cause}`)),
  );
});

test("names are read as Windows and macOS write them", async () => {
  const raw = (...bytes) => ({
    content: PAXOS,
    useUnicodeFileNames: false,
    encodeText: (text) =>
      text ? new Uint8Array(Buffer.concat([Buffer.from(...bytes), Buffer.from("/a.py")])) : undefined,
  });
  const zip = await zipOf({
    "code page 437": raw([0x4a, 0x94, 0x72, 0x67]),
    "UTF-8 without its flag": raw("Łukasz"),
    ["Zoë/a.py".normalize("NFD")]: PAXOS,
    "ann\\src\\a.py": PAXOS,
    "/bob/a.py": PAXOS,
    "__MACOSX/ann/._a.py": "\0",
  });
  assert.deepEqual(
    await briefsOf({ "all.zip": zip }),
    ["ann", "bob", "Jörg", "Łukasz", "Zoë"].map((it) => `${it}: work`),
  );
});

test("a bad archive costs only its own rows, and nothing is written", async () => {
  const good = await zipOf({ "paxos.py": PAXOS });
  const stored = await zipOf({ "paxos.py": { content: PAXOS, level: 0 } });
  const folder = folderWith({
    "all.zip": await zipOf({
      "ann.zip": good,
      "bob.zip": good.subarray(0, 60),
      "cat.zip": Buffer.from(stored.toString("latin1").replace("pass", "fail"), "latin1"),
      "dan.zip": await zipOf({ "paxos.py": { content: PAXOS, password: "secret", zipCrypto: true } }),
      "eve.zip": await zipOf({ "../../ann/paxos.py": PAXOS }),
      "fay.zip": await zipOf({ "paxos.py": { content: "../ann/paxos.py", unixMode: 0o120777 } }),
      "gus.zip": await zipOf({}),
      "hal.tar.gz": tarOf(folderWith({ "paxos.py": PAXOS })).subarray(0, 60),
      "ivy.tar": "no tar ".repeat(200),
      "jon.zip": await zipOf({ "paxos.py": PAXOS.padEnd(1e6 + 1) }),
      "kim.zip": good,
    }),
  });
  const before = readdirSync(root, { recursive: true });
  const rows = (await rowsAt(join(folder, "all.zip"))).map(brief);
  const expected = [
    /^ann: work/,
    /^bob.*damaged/,
    /^cat.*damaged/,
    /^dan.*password/,
    /^eve.*leads out/,
    /^fay.*link/,
    /^gus.*no file/,
    /^hal.*damaged/,
    /^ivy.*damaged/,
    /^jon.*larger than 1 MB/,
    /^kim: work/,
  ];
  assert.equal(rows.length, expected.length, rows.join("\n"));
  for (const [place, row] of rows.entries()) assert.match(row, expected[place]);
  assert.deepEqual(readdirSync(root, { recursive: true }), before);
});

test("a file that is larger than its archive says is not unpacked", async () => {
  const zip = await zipOf({
    "paxos.py": { content: PAXOS.padEnd(2e6), zip64: false, dataDescriptor: false },
  });
  zip.writeUInt32LE(100, 22);
  zip.writeUInt32LE(100, zip.lastIndexOf("PK\x01\x02") + 24);
  assert.match((await briefsOf({ "ann.zip": zip }))[0], /^ann: .*damaged/);
});

test("archives have limits on their depth, their code and their number of files", async () => {
  const nested = async (depth, files) =>
    zipOf(depth === 1 ? files : { "in.zip": await nested(depth - 1, files) });
  const many = (count, content) =>
    Object.fromEntries(Array.from({ length: count }, (_, n) => [`${n}.txt`, content]));
  const rows = await briefsOf({
    "ann.zip": await nested(DEPTH_MAX, { "a.py": PAXOS }),
    "bob.zip": await nested(DEPTH_MAX + 1, { "a.py": PAXOS }),
    "cat.zip": await nested(DEPTH_MAX, many(2, PAXOS.padEnd(1e6))),
    "dan.zip": await nested(DEPTH_MAX, many(313, { content: "", level: 0 })),
    "eve.zip": await nested(2, { "a.py": PAXOS }),
  });
  assert.deepEqual(
    [...new Set(rows.filter((row) => !row.includes("is no .py")))],
    [
      "ann: work",
      "bob: This archive is inside 4 others. Synod opens none that deep.",
      "cat: work",
      "cat: This was not read, because the limit is 1 MB of code.",
      "dan: This was not read, because the limit is 312 files.",
      "eve: work",
    ],
  );
});

/** The rows of a class whose archive is so deep that it may hold 312 files. */
async function briefsOfDeep(files) {
  let archive = { "class.tar": tarOf(folderWith(files), "-cf") };
  for (let depth = 1; depth < DEPTH_MAX; depth++) archive = { "in.zip": await zipOf(archive) };
  return briefsOf(archive);
}

test("a folder that exceeds the limit is not read, and the rest of the class is", async () => {
  const many = (folder) => Array.from({ length: 320 }, (_, n) => [`${folder}/${n}.py`, PAXOS]);
  const files = Object.fromEntries([...many("all/ann"), ...many("all/bob/data")]);
  const refused = "This was not read, because the limit is 312 files.";
  assert.deepEqual(await briefsOfDeep({ ...files, "all/bob/a.py": PAXOS, "all/cat/a.py": PAXOS }), [
    `ann: ${refused}`,
    "bob: work",
    `bob: ${refused}`,
    "cat: work",
  ]);
});

test("in a class that exceeds the limit, each student has a row", async () => {
  const files = Object.fromEntries(Array.from({ length: 320 }, (_, n) => [`s${n}.py`, PAXOS]));
  const rows = await briefsOfDeep(files);
  assert.deepEqual([rows.length, rows.filter((row) => row.includes("was not read")).length], [320, 8]);
});
