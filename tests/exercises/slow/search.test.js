// The adversary's search: what it finds, that its runs are plain scenarios, and that only counts decide its verdict.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { scenarioOf, textOf } from "../../../www/exercises/judge/format.js";
import { readExercise } from "../../../www/exercises/engine.js";
import { stepsOf } from "../../../www/exercises/judge/rules/steps.js";
import { Corpus } from "../../../www/exercises/judge/search/corpus.js";
import { LiveRun } from "../../../www/exercises/judge/search/live-run.js";
import { Random } from "../../../www/exercises/judge/search/random.js";
import { mayRun, requirementsOf, summaryOf } from "../../../www/exercises/judge/stages.js";
import { judgeRun } from "../../../www/exercises/judge/trial.js";
import { Grader } from "../../../www/exercises/grader/pool.js";
import { exerciseOf, program, run, startPython } from "../run.js";
import { withMistake } from "../wrong.js";

const echo = await exerciseOf("echo", 0.1);
const searchOf = ({ checks }) => checks.find(({ search }) => search);

/** Node 0 sends each request to all nodes, which log what arrives. */
const SPREADER = `
  function on_request(client, op) { broadcast({ op }); reply(client, op); }
  function on_message(sender, message) { if (sender !== me) log(message.op); }`;
const CLUSTER = {
  protocol: "custom",
  nodes: 3,
  options: { language: "javascript", code: SPREADER },
  network: { latency_ms: [3, 3] },
  clients: { latency_ms: [1, 1] },
};

test("each message gets the fate that the route gives it, and the plain scenario repeats the run", () => {
  const live = new LiveRun(program, CLUSTER);
  const fates = { lost: "drop", held: "hold", twice: "twice", copied: "copy", slow: 20 };
  live.route = ({ to, message }) => (to === 2 ? fates[message.op] : undefined);
  const requests = Object.keys(fates).map((op) => live.request(0, op));
  assert.ok(live.settle(100));
  for (const packet of live.held) live.release(packet);
  const arrivals = (node) =>
    live.steps.filter((it) => it.node === node && it.message.op).map((it) => it.message.op);
  assert.deepEqual(arrivals(1), Object.keys(fates));
  assert.deepEqual(arrivals(2), ["twice", "twice", "copied", "slow", "held", "copied"]);
  assert.deepEqual(
    requests.map(({ result }) => result),
    Object.keys(fates),
  );
  const { report, scenario } = live.end();
  live.free();
  assert.equal(run(scenario).trace_hash, report.trace_hash);
});

test("a step has the run's time, also on a skewed clock", () => {
  const script = [
    { at_ms: 10, do: "skew", node: 0, ahead_ms: 500, drift_ppm: 100_000 },
    { at_ms: 109, do: "request", node: 0, op: 1 },
  ];
  const scenario = { ...CLUSTER, script, until_ms: 200 };
  const { at_ms, clock_ms } = [...stepsOf(run(scenario).states, scenario)].find(
    ({ kind }) => kind === "request",
  );
  assert.deepEqual([at_ms, clock_ms], [110, 620]);
});

test("the corpus opens a lock that random plans do not", () => {
  const SECRET = [3, 1, 4, 1, 5, 2, 6];
  const strategy = { length: [4, 8], setup: () => ({}), move: (random) => ({ digit: random.below(8) }) };
  const triesWith = (isGuided) => {
    const corpus = new Corpus(strategy, new Random(1));
    for (let tries = 1; tries <= 3000; tries++) {
      const plan = corpus.nextPlan();
      const right = SECRET.findIndex((digit, at) => plan.moves[at]?.digit !== digit);
      if (right < 0) return tries;
      const situations = SECRET.slice(0, right).map((_, at) => ["digits", at, at + 1]);
      if (isGuided) corpus.learn(plan, { branches: [], situations });
    }
    return Infinity;
  };
  assert.ok(triesWith(true) < 500, `${triesWith(true)}`);
  assert.equal(triesWith(false), Infinity);
});

test("the search finds a proposer that trusts equal values, and its small run fails as a plain scenario", async () => {
  await startPython();
  const { classes } = await exerciseOf("paxos", 0.1);
  const shortcut = `if [it.value for it in earlier].count(value) >= self.majority:
            return True
        last = max(`;
  const code = withMistake(textOf(classes.source.python, "solution"), { change: ["last = max(", shortcut] });
  const check = classes.checks.find(({ deep }) => deep);
  const { failure, scenario, plan } = runCheck(run, classes, check, "python", code);
  assert.match(failure.rule, /only when a majority has accepted the same proposal/);
  assert.equal(code.split("\n")[failure.line - 1].trim(), "return True");
  assert.ok(plan.moves.length <= 6, JSON.stringify(plan));
  assert.equal(judgeRun(run, scenario, check).failure.rule, failure.rule);
});

test("two clients that are told different values fail a check, although it expects no answers", async () => {
  const paxos = await exerciseOf("paxos");
  const script = ["red", "blue"].map((propose, node) => ({ at_ms: 10 + 50 * node, node, op: { propose } }));
  const check = { name: "Told", scenario: { nodes: 3, script, until_ms: 200 }, expect: { monitor: "paxos" } };
  const code = "function on_request(client, op) { reply(client, op.propose); }";
  const { harm } = judgeRun(run, scenarioOf(paxos, check, "javascript", code), check);
  assert.match(harm.text, /was told that "blue" is chosen, but an earlier request was answered with "red"/);
});

for (const cores of [1, 3])
  test(`on ${cores} cores, recorders and examiner reach the verdicts of a direct search, and report its progress`, async (t) => {
    const grader = new Grader({ depth: 1, cores });
    t.after(() => grader.stop());
    const check = searchOf(echo);
    const solution = textOf(echo.source.javascript, "solution");
    for (const code of [solution, withMistake(solution, { change: ["from: sender", "from: me"] })]) {
      const shares = [];
      const work = { file: "", exercise: echo, language: "javascript", code };
      const onProgress = ({ done, total }) => shares.push(done / total);
      const [verdict] = await grader.grade(work, { only: [check.name], onProgress });
      const direct = runCheck(run, echo, check, "javascript", code);
      assert.deepEqual(JSON.parse(JSON.stringify(verdict)), JSON.parse(JSON.stringify(direct)));
      assert.equal(verdict.passed, code === solution);
      assert.equal(shares.at(-1) === 1, verdict.passed);
    }
    const verdicts = await grader.grade({ file: "", exercise: echo, language: "javascript", code: "" });
    assert.deepEqual(verdicts.at(-1), { name: check.name, passed: false, skipped: true });
  });

test("a verdict names the lines that never ran", () => {
  const solution = textOf(echo.source.javascript, "solution").trimEnd();
  const code = `${solution}\nfunction on_timer() {\n  log("never");\n}`;
  const verdicts = echo.checks.map((check) => runCheck(run, echo, check, "javascript", code));
  const { isDone, linesNotRun } = summaryOf(echo, verdicts);
  assert.deepEqual([isDone, linesNotRun], [true, [solution.split("\n").length + 2]]);
});

test("extra checks hold back neither the deep search nor the result", () => {
  const [quick, extra, deep, deepExtra] = [
    { name: "quick", part: 1 },
    { name: "extra", part: 2 },
    { name: "deep", part: 1, deep: true },
    { name: "deep extra", part: 2, deep: true },
  ];
  const requirements = [["quick", "extra"], ["extra"], ["deep"]].map((checks) => ({ text: "", checks }));
  const exercise = { tasks: [{}, { extra: true }], checks: [quick, extra, deep, deepExtra], requirements };
  const verdicts = [
    { name: "quick", passed: true },
    { name: "extra", passed: false, failure: {} },
  ];
  assert.deepEqual(
    [mayRun(exercise, deep, []), mayRun(exercise, deep, verdicts), mayRun(exercise, deepExtra, verdicts)],
    [false, true, false],
  );
  assert.equal(summaryOf(exercise, verdicts).isDone, false);
  assert.equal(summaryOf(exercise, [...verdicts, { name: "deep", passed: true }]).isDone, true);
  assert.deepEqual(
    requirementsOf(exercise, verdicts).map(({ state }) => state),
    ["passes", "fails", "open"],
  );
});

test("a search without a budget, and a requirement without its check, are refused", async () => {
  const read = (change) =>
    readExercise("echo", async (path) => {
      const text = await readFile(`www/content/exercises/${path}`, "utf8");
      return path.endsWith(".json") ? JSON.stringify(change(JSON.parse(text))) : text;
    });
  const withoutSteps = (file) => ({
    ...file,
    checks: file.checks.map((it) => ({ ...it, steps: undefined })),
  });
  await assert.rejects(read(withoutSteps), /needs “steps” or “runs”/);
  await assert.rejects(
    read((file) => ({ ...file, hunt: undefined })),
    /needs the exercise's field “hunt”/,
  );
  await assert.rejects(
    read((file) => ({ ...file, requirements: [{ text: "Echo.", checks: ["Eco"] }] })),
    /at requirements\[0\]\.checks\[0\]/,
  );
});
