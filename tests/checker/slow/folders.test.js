// The folder of a test gets one verdict from the program, the npm package and the page.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { after, test } from "node:test";
import { OUTSIDE } from "../../../tools/public-data.js";
import { answer } from "../../../www/extras/histories/answer.js";
import { readFolder } from "../../../www/extras/histories/folder.js";
import { headline, objectWords, summary } from "../../../www/extras/histories/words.js";
import { checkFile, checkFolder } from "../../../www/package/node.js";
import { findProgram } from "../../relay/program.js";

const PROGRAM = await findProgram();
const scratch = mkdtempSync(join(tmpdir(), "synod-folders-"));
after(() => rmSync(scratch, { recursive: true }));

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath ?? entry.path, entry.name));

function byProgram(folder, args = []) {
  const { stdout } = spawnSync(PROGRAM, ["check", folder, "--json", ...args], { encoding: "utf8" });
  const { judgement, error } = JSON.parse(stdout);
  if (error) throw error;
  return judgement;
}

function byPackage(folder, options) {
  const files = filesIn(folder).map((file) => [
    file.slice(folder.length + 1).replaceAll("\\", "/"),
    readFileSync(file),
  ]);
  return checkFolder(folder, Object.fromEntries(files), options);
}

/** As a browser, this gives the page only the last name of the folder's path. */
async function byPage(path, options) {
  const fileAt = async (name) =>
    existsSync(join(path, name)) ? new File([readFileSync(join(path, name))], name) : undefined;
  const { file, folder } = await readFolder({ name: basename(path), file: fileAt });
  const bytes = new Uint8Array(await file.arrayBuffer());
  return (await answer({ text: "", bytes, folder, options })).judgement;
}

async function outcomeOf(judge) {
  try {
    const { verdict, model, keys, transactions } = await judge();
    const causes = [transactions?.summary, ...keys.map(({ blame }) => blame?.text)].filter(Boolean);
    return { verdict: `${verdict} ${model}`, causes };
  } catch (error) {
    if (!error.expected) throw error;
    return { verdict: "refused" };
  }
}

/** Returns the verdict and the model on which all three agree. */
async function verdictOn(folder, { args, options } = {}) {
  const program = await outcomeOf(() => byProgram(folder, args));
  assert.deepEqual(await outcomeOf(() => byPackage(folder, options)), program, `the package on ${folder}`);
  assert.deepEqual(await outcomeOf(() => byPage(folder, options)), program, `the page on ${folder}`);
  return program.verdict;
}

/** Writes a folder, and returns its path. */
function write(name, files) {
  const folder = join(mkdtempSync(join(scratch, "store-")), name);
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** A history in which one client runs these operations in turn. Each has a name, a request and a reply. */
const edn = (...operations) =>
  operations
    .flatMap(([name, request, reply = request]) => [
      ["invoke", name, request],
      ["ok", name, reply],
    ])
    .map(([type, name, value]) => `{:process 0, :type :${type}, :f :${name}, :value ${value}}\n`)
    .join("");
const log = (flags) => `INFO jepsen.core: Command line:\nlein run test ${flags}\n`;
const utf16 = (text) => Buffer.from(`\ufeff${text}`, "utf16le");

const LAGGING_SET = edn(["add", 1], ["read", "nil", "[]"], ["read", "nil", "[1]"]);
const LAGGING_COUNTER =
  "0 :invoke :add 2\n0 :ok :add 2\n1 :invoke :read nil\n1 :ok :read 0\n1 :invoke :read nil\n1 :ok :read 2\n";
const UNWRITTEN = edn(["read", "nil", 0]);
const STALE = edn(["txn", "[[:w 1 2]]"], ["txn", "[[:r 1 nil]]"]);
const SEND = ["send", '[[:send "k" 7]]', '[[:send "k" [0 7]]]'];
const POLL = ["poll", "[[:poll]]", '[[:poll {"k" [[0 7]]}]]'];
const G_SET = log("-w g-set --bin a.rb");
const stored = (valid) => `{:synod {:valid? ${valid}, :reason "Two leaders."},\n :valid? ${valid}}`;
const SET_RESULTS = "{:net {:all {:msg-count 4}}, :workload {:stable-count 1}}";

for (const [what, name, files, verdict] of [
  ["its path names the workload", "g-set/1", { "history.edn": LAGGING_SET }, "yes eventual_set"],
  ["its path names a counter", "g-counter/1", { "history.txt": LAGGING_COUNTER }, "yes eventual_counter"],
  ["its path names kafka", "kafka/1", { "history.edn": edn(SEND, POLL) }, "yes workload"],
  ["kafka loses a message", "kafka/1", { "history.edn": edn(SEND) }, "no workload"],
  [
    "only its long log has the messages of a poll",
    "copy",
    {
      "history.edn": edn(SEND, ["poll", "[[:poll]]"]),
      "jepsen.log":
        "a line of a long log\n".repeat(60_000) +
        [SEND, POLL].map(([f, call, end]) => `0 :invoke :${f} ${call}\n0 :ok :${f} ${end}\n`).join(""),
    },
    "yes workload",
  ],
  ["the test is in `latest`", "g-set", { "latest/history.edn": LAGGING_SET }, "yes eventual_set"],
  [
    "its log names the workload",
    "copy",
    { "history.edn": LAGGING_SET, "jepsen.log": G_SET },
    "yes eventual_set",
  ],
  [
    "its results show the workload",
    "copy",
    { "history.edn": LAGGING_SET, "results.edn": SET_RESULTS },
    "yes eventual_set",
  ],
  [
    "its files are in UTF-16",
    "copy",
    { "history.edn": utf16(LAGGING_SET), "jepsen.log": utf16(G_SET.replaceAll("\n", "\r\n")) },
    "yes eventual_set",
  ],
  [
    "its log is long",
    "copy",
    { "history.edn": LAGGING_SET, "jepsen.log": utf16(`${G_SET}-${"😀".repeat(300_000)}`) },
    "yes eventual_set",
  ],
  ["nothing names a workload", "copy", { "history.edn": LAGGING_SET }, "no set"],
  ["it is a Jepsen test of a set", "sets/1", { "history.edn": LAGGING_SET, "jepsen.log": log("") }, "no set"],
  [
    "a Jepsen test may have an initial value",
    "zk/1",
    { "history.edn": UNWRITTEN, "results.edn": "{}" },
    "unknown cas_register",
  ],
  [
    "a crash left an empty file",
    "t",
    {
      "history.edn": "",
      "history.txt": "0 :invoke :add 1\n0 :ok :add 1\n0 :invoke :read nil\n0 :ok :read []",
    },
    "no set",
  ],
  [
    "its log names a level",
    "t",
    { "history.edn": STALE, "jepsen.log": log("--consistency-models 'read-committed , serializable'") },
    "yes rw_register",
  ],
  ["its log names no level", "t", { "history.edn": STALE, "jepsen.log": log("") }, "no rw_register"],
  [
    "its level is not supported",
    "t",
    { "history.edn": STALE, "jepsen.log": log("--consistency-models read-atomic") },
    "refused",
  ],
  [
    "its run of `synod test` broke a rule of Raft",
    "t",
    { "history.edn": edn(SEND, POLL), "results.edn": stored("false") },
    "no workload",
  ],
  [
    "its run of `synod test` had no verdict",
    "t",
    { "history.edn": edn(SEND, POLL), "results.edn": stored(":unknown") },
    "unknown workload",
  ],
  ["it has no history", "t", { "results.edn": "{}" }, "refused"],
])
  test(`a folder gets one verdict if ${what}`, async () =>
    assert.equal(await verdictOn(write(name, files)), verdict));

test("the user's options replace what a folder says", async () => {
  const set = write("g-set/1", { "history.edn": LAGGING_SET });
  assert.equal(await verdictOn(set, { args: ["--model", "set"], options: { model: "set" } }), "no set");
  const stale = write("t", { "history.edn": STALE, "jepsen.log": log("--consistency-models read-atomic") });
  const level = { args: ["-c", "serializable"], options: { consistency: "serializable" } };
  assert.equal(await verdictOn(stale, level), "yes rw_register");
});

for (const root of ["tests/data", OUTSIDE])
  test(
    `each sample folder in ${root} gets one verdict`,
    { skip: !existsSync(root) && `SYNOD_DATA names no folder: ${root}` },
    async () => {
      const histories = filesIn(root).filter((file) =>
        /^(history\.(edn|txt)|jepsen\.log)$/.test(basename(file)),
      );
      assert.ok(histories.length > 0);
      for (const folder of new Set(histories.map(dirname))) await verdictOn(folder);
    },
  );

test("the page says when it has inferred the workload, because the browser hides the path", async () => {
  const notesOf = async (files) =>
    (await byPage(write("g-set/1", files))).notes.map(({ text }) => text).join();
  assert.match(await notesOf({ "history.edn": LAGGING_SET }), /taken to be Maelstrom’s g-set/);
  assert.doesNotMatch(await notesOf({ "history.edn": LAGGING_SET, "jepsen.log": G_SET }), /taken to be/);
});

test("the page names a workload, and the failure of its test", async () => {
  const lost = await byPage(write("kafka/1", { "history.edn": edn(SEND) }));
  assert.deepEqual([headline(lost), objectWords(lost)], ["Not valid", "Maelstrom’s workload kafka"]);
  assert.match(summary(lost), /No poll returned it/);
  const refused = edn(POLL).replace(":ok", ":fail");
  const files = {
    "history.edn": edn(SEND, POLL) + refused,
    "jepsen.log": log("-w kafka --bin a --availability total"),
  };
  const unavailable = await byPage(write("t", files));
  assert.equal(headline(unavailable), "Not valid");
  assert.match(summary(unavailable), /succeed/);
  const failed = await byPage(write("t", { "history.edn": "", "results.edn": stored("false") }));
  assert.deepEqual([headline(failed), summary(failed)], ["Not valid", "The test failed: Two leaders."]);
});

test("the package refuses files that are neither bytes nor text", () => {
  assert.throws(() => checkFolder("t", null), { name: "HistoryError", path: "files" });
  assert.throws(() => checkFolder("t", { "history.edn": 7 }), { path: "history.edn" });
  assert.equal(checkFolder("g-set/1", { "history.edn": LAGGING_SET }).verdict, "yes");
});

test("the package takes a file as an ArrayBuffer", () => {
  const bytes = new TextEncoder().encode(
    "{:type :invoke, :f :read, :process 0}\n{:type :ok, :f :read, :value 2, :process 0}",
  );
  assert.equal(checkFile(bytes.buffer).linearizable, checkFile(bytes).linearizable);
  const judged = (file) => checkFolder("register/1", { "history.edn": file }).linearizable;
  assert.equal(judged(bytes.buffer), judged(bytes));
});
