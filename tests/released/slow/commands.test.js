// The commands open what each release stored, with the same results.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { findProgram } from "../../relay/program.js";
import { copyOf, pathOf, read, readJson, withKeysOf } from "../samples.js";

const PROGRAM = await findProgram();
const RELEASE = "d60f3611";
const expected = readJson(RELEASE, "expected.json");

/** Only the long tests give the grader's deep search its whole budget. */
const env = { ...process.env, SYNOD_DEPTH: process.env.SYNOD_LONG ? "1" : "0.01" };

function run(command, args, cwd, variables = {}) {
  const { status, stdout, stderr } = spawnSync(command, args, {
    cwd,
    env: { ...env, ...variables },
    encoding: "utf8",
    maxBuffer: Infinity,
  });
  return { status, stdout, all: `${args.join(" ")}\n${stdout}${stderr}` };
}
const synod = (args, cwd = pathOf(RELEASE, "")) => run(PROGRAM, args, cwd);
const npxSynod = (args, cwd) => run(process.execPath, [resolve("www/package/synod.js"), ...args], cwd);

for (const release of [RELEASE, "debd4afc"])
  for (const { args, exit, prints = "", keys = [] } of readJson(release, "expected.json").commands)
    test(`synod ${args.join(" ")} ends with ${exit}`, (t) => {
      const { status, stdout, all } = synod(args, copyOf(t, release));
      assert.equal(status, exit, all);
      assert.ok(stdout.includes(prints), all);
      for (const key of keys) assert.ok(key in JSON.parse(stdout), key);
    });

test("a released plan, which has no version, gives the history that was stored with it", (t) => {
  const folder = copyOf(t, RELEASE);
  synod(["test", "--replay", "test-run/stored", "--bin", "test-run/forgetful.py"], folder);
  const results = (history) => history.replaceAll(/:time \d+/g, "");
  const history = readFileSync(join(folder, "store/latest/history.edn"), "utf8");
  assert.equal(results(history), results(read(RELEASE, "test-run/stored/history.edn")));
});

test("the trace of a run has the form that 27b35a5c wrote", () => {
  const linesOf = (text) => text.trimEnd().split("\n");
  const [head, ...events] = linesOf(read("27b35a5c", "trace.jsonl")).map((line) => JSON.parse(line));
  const input = JSON.stringify(head.scenario);
  const traceOf = (...args) =>
    linesOf(spawnSync(PROGRAM, ["run", "-", "--trace", "-", ...args], { input, encoding: "utf8" }).stdout);
  const [newHead, ...newEvents] = traceOf().map((line) => JSON.parse(line));
  assert.deepEqual([newHead.synod_trace, newHead.events, newHead.end_ms], [1, head.events, head.end_ms]);
  const core = ({ id, at_ms, node, client, cause, kind, name }) => [
    id,
    at_ms,
    node,
    client,
    cause,
    kind,
    name,
  ];
  assert.deepEqual(newEvents.map(core), events.map(core));
  // The log for ShiViz has one entry for each step, where that release had one for each event. Its form and its hosts stay.
  const formOf = ([pattern, , ...lines]) => {
    const entries = [...lines.join("\n").matchAll(new RegExp(pattern, "g"))];
    assert.equal(2 * entries.length, lines.length);
    return [pattern, new Set(entries.map(({ groups }) => groups.host))];
  };
  assert.deepEqual(formOf(traceOf("--shiviz")), formOf(linesOf(read("27b35a5c", "trace-shiviz.log"))));
});

for (const release of [RELEASE, "debd4afc"])
  test(`scenarios of ${release} keep their results`, () => {
    for (const { file, exit, results, violated } of readJson(release, "expected.json").scenarios) {
      const { status, stdout } = synod(["run", file, "--json"], pathOf(release, ""));
      const { history, violations } = JSON.parse(stdout);
      const names = [...new Set(violations.map(({ invariant }) => invariant))].sort();
      assert.deepEqual(
        [status, history.map(({ result }) => result), names],
        [exit, results, violated.toSorted()],
        file,
      );
    }
  });

const fifth = readJson("4fefe6d5", "expected.json");

/** Runs a command with `--json`, and checks its exit code and the released part of its output. Returns the output. */
function assertJson(args, exit, released, cwd = pathOf("4fefe6d5", "")) {
  const { status, stdout, all } = synod([...args, "--json"], cwd);
  assert.equal(status, exit, all);
  assert.deepEqual(withKeysOf(released, JSON.parse(stdout)), released);
  return JSON.parse(stdout);
}

test("scenarios of 4fefe6d5 meet their expectations, and keep their results", () => {
  for (const { file, results } of fifth.scenarios)
    assertJson(["run", file], 0, results ? { history: results.map((result) => ({ result })) } : {});
});

test("positions of 4fefe6d5 keep their answers", () => {
  for (const { protocol, file, exit, answers } of fifth.positions)
    assertJson(["analyse", protocol, file], exit, answers);
});

test("positions and histories of a49579a7 keep their answers", () => {
  const [{ positions, history }, cwd] = [readJson("a49579a7", "expected.json"), pathOf("a49579a7", "")];
  for (const { protocol, file, answers } of positions)
    assertJson(["analyse", protocol, file], 0, answers, cwd);
  for (const file of Object.values(history))
    assertJson(["check", file], 1, { judgement: { verdict: "no" } }, cwd);
});

test("positions of 8caf3ed1 keep their answers, and its history its faults", () => {
  const [{ positions, history }, cwd] = [readJson("8caf3ed1", "expected.json"), pathOf("8caf3ed1", "")];
  for (const { protocol, file, answers } of positions)
    assertJson(["analyse", protocol, file], 0, answers, cwd);
  const { judgement } = JSON.parse(synod(["check", history.file, "--json"], cwd).stdout);
  assert.deepEqual(withKeysOf(history.faults, judgement.faults), history.faults);
});

const eighth = readJson("88185d29", "expected.json");

for (const { protocol, file, answers } of eighth.positions)
  test(`${file} of 88185d29 keeps its nodes and answers`, () => {
    const { stdout } = synod(["analyse", protocol, file, "--json"], pathOf("88185d29", ""));
    assert.deepEqual(withKeysOf(answers, JSON.parse(stdout)), answers);
  });

for (const { files, exit, verdict, findings, nodes } of eighth.raft_logs)
  test(`${files[0]} of 88185d29 keeps its findings and its last states`, () =>
    void assertJson(
      ["check", ...files],
      exit,
      { raft: { verdict, findings, nodes } },
      pathOf("88185d29", ""),
    ));

test("a plan of 88185d29 finds the bug in a Raft without `--raft`", (t) => {
  const { folder, bin, exit, rule, operations } = eighth.replay;
  const { problems } = assertJson(
    ["test", "--replay", folder, "--bin", bin],
    exit,
    { operations },
    copyOf(t, "88185d29"),
  );
  assert.ok(problems[0].headline.includes(rule), problems[0].headline);
});

test("the grader passes the finished exercise in an export of 88185d29", (t) => {
  const { status, stdout, all } = npxSynod(["grade", eighth.exercise.file], copyOf(t, "88185d29"));
  assert.equal(status, 0, all);
  assert.match(stdout, /echo/i);
});

const ninth = readJson("9c451347", "expected.json");

test("each run in a log of 9c451347 keeps its verdict, its findings and its last states", () => {
  const { file, exit, runs } = ninth.raft_log;
  const { status, stdout, all } = synod(["check", file, "--json"], pathOf("9c451347", ""));
  assert.equal(status, exit, all);
  const lines = stdout.trim().split("\n");
  const found = lines.map((line) => JSON.parse(line)).map(({ run, raft }) => ({ ...raft, run }));
  assert.deepEqual(withKeysOf(runs, found), runs);
});

test("a plan of 9c451347 is valid with its second final reads, and so is its folder", (t) => {
  const [{ folder, bin, operations }, copy] = [ninth.replay, copyOf(t, "9c451347")];
  assert.equal(synod(["check", folder], copy).status, 0);
  assertJson(["test", "--replay", folder, "--bin", bin], 0, { operations }, copy);
});

test("the grader passes the finished exercise in the hand-in of 9c451347", (t) => {
  const { stdout, all } = npxSynod(
    ["grade", ninth.hand_in.file, "--exercise", "echo"],
    copyOf(t, "9c451347"),
  );
  assert.match(stdout, /passes/i, all);
});

test("a packed history of 4fefe6d5 keeps its evidence and faults, and its excerpt the verdict", () => {
  const { file, excerpt, judgement, keys } = fifth.history;
  const { evidence, faults } = assertJson(["check", file], 1, { judgement }).judgement;
  for (const [name, [first]] of Object.entries({ evidence, faults, excerpt: evidence[0].excerpt }))
    for (const key of keys[name]) assert.ok(key in first, `${name}: ${key}`);
  assertJson(["check", excerpt], 1, { judgement: { verdict: judgement.verdict } });
});

test("`synod test --json` has the result and the keys of 4fefe6d5", (t) => {
  const { result, keys } = fifth.test;
  const args = ["test", "--replay", "hunt/shrunk", "--bin", "hunt/impatient.py"];
  const printed = assertJson(args, result.exit, result, copyOf(t, "debd4afc"));
  for (const key of keys) assert.ok(key in printed, key);
});

test("a node reads its released journal", async (t) => {
  const { folder, key, value } = expected.node;
  const args = ["node", "raft", "--election-timeout", "10", "--data", join(copyOf(t, RELEASE), folder)];
  const node = spawn(PROGRAM, args, { stdio: ["pipe", "pipe", "ignore"] });
  const send = (body) => node.stdin.write(`${JSON.stringify({ src: "c1", dest: "n0", body })}\n`);
  send({ type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] });
  const answers = [];
  for await (const line of createInterface({ input: node.stdout })) {
    const { body } = JSON.parse(line);
    // The node refuses requests until it has elected itself.
    if (body.type === "init_ok" || body.code === 11) send({ type: "read", key, msg_id: 2 });
    else {
      answers.push(body.value);
      node.stdin.end();
    }
  }
  assert.deepEqual(answers, [value]);
});

for (const { file, as, flags, exit } of expected.grading)
  test(`synod grade takes ${file}`, (t) => {
    const folder = copyOf(t, RELEASE);
    mkdirSync(join(folder, "handed-in"));
    copyFileSync(join(folder, file), join(folder, "handed-in", as));
    const { status, all } = npxSynod(["grade", "handed-in", "--csv", "marks.csv", ...flags], folder);
    assert.equal(status, exit, all);
    const [head, row] = readFileSync(join(folder, "marks.csv"), "utf8").trimStart().split(/\r?\n/);
    assert.equal(head, expected.csv_head);
    const [, , , , passed, checks] = row.split(",");
    assert.ok(passed > 0 && passed === checks, row);
  });

test("a student's folder of debd4afc reaches today's grader, and replays its recording", (t) => {
  const { file, folder, work, check, keys } = readJson("debd4afc", "expected.json").workspace;
  const copy = copyOf(t, "debd4afc");
  assert.equal(run("tar", ["-xzf", file], copy).status, 0);
  const python = (...args) => run("python3", args, join(copy, folder), { SYNOD_PACKAGE: resolve(".") });
  // The folder's tests for pytest pass these arguments.
  const grade = (flag) => python("-m", "synod", "grade", work, "--for-tests", "--exercise", "echo", flag);
  const checkIn = ({ stdout }) => JSON.parse(stdout)[0].checks.find(({ name }) => name === check);
  assert.ok(checkIn(grade("--list")), check);
  const graded = grade(`--check=${check}`);
  assert.equal(graded.status, 1, graded.all);
  const verdict = checkIn(graded);
  for (const key of keys) assert.ok(key in verdict, key);
  assert.equal(verdict.result, "fails");
  const { status, stdout, all } = python(".synod/replay.py");
  assert.ok(status === 0 && stdout.includes(check), all);
});
