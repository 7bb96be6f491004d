// The files of code that a learner opens and saves in the page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { filesOf, readCode, worksIn } from "../../www/exercises/workbench/opened-files.js";
import { assembled, lineInRaft } from "../../www/exercises/common/own-raft.js";
import { joinFiles, splitFiles } from "../../www/exercises/code/bundle.js";

const PAXOS = "from messages import Promise\nclass PaxosNode:\n    pass\n";
const RAFT = "import messages\nclass RaftNode:\n    pass\n";
const LOCKS = "from raft import RaftNode\nclass DistributedLockManager:\n    pass\n";
const MESSAGES = "class Promise:\n    pass\n";

function open(codes, current = "echo", stored = {}) {
  const files = Object.entries(codes).map(([name, code]) => ({ name, code, language: "python" }));
  const recognise = ({ name }) => (name === "broadcast.py" ? "broadcast" : undefined);
  return worksIn(files, { current, recognise, pythonOf: (id) => stored[id] ?? "" });
}
const homes = ({ works }) => Object.fromEntries(works.map(({ id, names }) => [id, names]));

test("a file gives the same code in each ordinary encoding", async () => {
  const text = "# Grüße\r\nx = 1\r\n";
  const utf16 = Buffer.from(`\ufeff${text}`, "utf16le");
  const encoded = [text, `\ufeff${text}`, utf16, Buffer.from(utf16).swap16()];
  for (const bytes of encoded)
    assert.deepEqual(await readCode(new File([bytes], "A.PY")), [
      { name: "A.PY", code: "# Grüße\nx = 1\n", language: "python" },
    ]);
});

test("a bad byte in a comment does not keep code from opening", async () => {
  const [{ code }] = await readCode(new File([Buffer.from("x = 1 # é", "latin1")], "a.py"));
  assert.equal(code, "x = 1 # \ufffd");
});

test("a file without code is refused with the cause", async () => {
  for (const [name, content, cause] of [
    ["a.zip", "x", /Code is in/],
    ["constructor", "x", /Code is in/],
    ["a.py", " \n", /no code/],
    ["a.py", "PK\x03\x04\0\0", /not a text file/],
    ["a.js", Buffer.from("// é\nx = 'é'", "latin1"), /line 2 .*save it as UTF-8/],
    ["a.py", "x".repeat(2 ** 20 + 1), /larger than 1.0 MiB/],
    ["a.ipynb", "{", /damaged/],
  ])
    await assert.rejects(readCode(new File([content], name)), cause);
});

test("each file goes to its exercise, with the modules that it imports", () => {
  const opened = open({
    "messages.py": MESSAGES,
    "a.py": PAXOS,
    "broadcast.py": "x = 1",
    "notes.py": "y = 1",
  });
  assert.deepEqual(homes(opened), { paxos: ["a.py", "messages.py"], broadcast: ["broadcast.py"] });
  assert.deepEqual(opened.left, ["notes.py was not opened. No opened code imports it."]);
  assert.deepEqual(filesOf("paxos", "python", opened.works[0].code), [
    { name: "a.py", code: PAXOS },
    { name: "messages.py", code: MESSAGES },
  ]);
  assert.match(open({ "a.py": PAXOS, "b.py": PAXOS }).left[0], /^b.py .* same exercise/);
});

test("code of no exercise, and a file of several, go to the open exercise", () => {
  assert.deepEqual(homes(open({ "b.py": "x = 1", "a.py": "import b" })), { echo: ["a.py", "b.py"] });
  assert.deepEqual(homes(open({ "all.py": PAXOS + RAFT }, "paxos")), { paxos: ["all.py"] });
  assert.deepEqual(homes(open({ "all.py": RAFT + LOCKS }, "raft")), { locks: ["all.py"] });
});

test("a new version of one module leaves the others of the work", () => {
  const stored = { paxos: open({ "a.py": PAXOS, "messages.py": MESSAGES }).works[0].code };
  const codesAfter = (codes) =>
    splitFiles(open(codes, "paxos", stored).works[0].code).files.map((it) => it.code);
  assert.deepEqual(codesAfter({ "messages.py": "new = 1" }), [PAXOS, "new = 1"]);
  assert.deepEqual(codesAfter({ "a.py": `${PAXOS}new = 1` }), [`${PAXOS}new = 1`, MESSAGES]);
});

test("a Raft goes to its own exercise, and the lock manager's lines lead back into it", () => {
  const opened = open({ "locks.py": LOCKS, "raft.py": RAFT, "messages.py": MESSAGES });
  assert.deepEqual(homes(opened), { locks: ["locks.py"], raft: ["raft.py", "messages.py"] });
  const stored = opened.works[1].code;
  const edited = joinFiles([
    { name: "locks.py", code: LOCKS },
    { name: "extra.py", code: "z = 1" },
  ]);
  const raftFor = (code, work) => assembled({ id: "locks" }, "python", code, { workOn: () => work }).raft;
  const raft = raftFor(edited, { code: "# handlers", set_aside: stored });
  const lineOf = (code, text) => code.split("\n").indexOf(text) + 1;
  for (const text of ["class RaftNode:", "class Promise:"])
    assert.equal(lineInRaft(raft, edited, lineOf(raft.code, text)), lineOf(stored, text));
  assert.equal(lineInRaft(raft, edited, lineOf(raft.code, "z = 1")), null);
  assert.deepEqual(raftFor(LOCKS, null), { module: "raft", stored: "", code: LOCKS });
});
