// A ready scenario with and without a rule: the comparison finds the steps of both runs, and shows each of them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { resultsOf } from "../../../www/features/compare/details.js";
import { DifferenceMarks } from "../../../www/features/compare/differences.js";
import { harmRows } from "../../../www/features/compare/figures.js";
import { guidesOf } from "../../../www/features/compare/guides.js";
import { Pair } from "../../../www/features/compare/pair.js";
import { bothWays, fixOf } from "../../../www/run/story/rules.js";
import { PROTOCOLS, directorOf, lessonsOf, sessionOf } from "../../common/lessons.js";
import { sampleOf } from "../../common/sample.js";

async function pairOf(scenarios, lessons) {
  const end = Math.max(...scenarios.map(({ until_ms }) => until_ms));
  const directors = [await directorOf(scenarios[0]), await directorOf(scenarios[1])];
  const guides = guidesOf(
    directors.map(({ player }) => player.scenario),
    lessons,
  );
  directors.forEach((director, side) => {
    director.begin(guides?.[side]?.lesson);
    director.player.seek(end);
  });
  const hasRecap = directors.map((_, side) => guides?.[side]?.isWhole === true);
  return new Pair(directors.map(sessionOf), hasRecap, end, 0);
}

/** Moves to one end, and returns the step of each run at every stop. */
function walk(pair, way) {
  const seen = [];
  for (;;) {
    seen.push(pair.directors.map(({ guide }) => guide.index));
    const [left, right] = pair.players.map(({ now }) => now);
    if (!pair.isRecap) assert.ok(Math.abs(left - right) < 0.001, `the runs are at ${left} and ${right} ms`);
    if (!(way > 0 ? pair.hasNext : pair.hasPrevious)) return seen;
    pair.step(way);
  }
}

for (const protocol of PROTOCOLS.filter((name) => name !== "custom"))
  test(`${protocol}: Next shows every step of both runs on one clock, and Back retraces them`, async () => {
    const lessons = lessonsOf(protocol);
    for (const lesson of sampleOf(lessons.filter(({ guide }) => guide)))
      for (const [k, rule] of lesson.rules.entries()) {
        const name = `${lesson.name}, rule ${k + 1}`;
        const pair = await pairOf(bothWays(lesson.scenario, rule), [lesson]);
        const variant = pair.directors[rule.missing ? 0 : 1];
        assert.equal(variant.steps.length, lesson.rules[k].steps.length, name);
        pair.restart();
        const forward = walk(pair, 1);
        assert.equal(variant.guide.story().watch, rule.then, name);
        pair.directors.forEach(({ steps }, side) => {
          const skipped = steps.filter((_, index) => !forward.some((stop) => stop[side] === index));
          assert.deepEqual(skipped, [], name);
        });
        assert.deepEqual(walk(pair, -1).reverse(), forward, name);
        for (const { sim } of pair.players) sim.free();
      }
  });

test("a run that gets the other run's faults keeps only its steps before them", async () => {
  const lessons = lessonsOf("pbft");
  const lesson = lessons.find(({ name }) => name === "silent-primary");
  const also = [{ at_ms: 500, do: "crash", node: 3 }];
  const changed = { ...lesson, rules: [{ ...lesson.rules[0], also }] };
  const pair = await pairOf(bothWays(lesson.scenario, changed.rules[0]), [changed]);
  assert.deepEqual(
    pair.directors[0].steps.map(({ name }) => name),
    lesson.guide.steps.slice(0, 2).map(({ name }) => name),
  );
  assert.deepEqual(pair.hasRecap, [false, true]);
});

test("a change of the time stays in the future that a step has chosen", async () => {
  const lesson = lessonsOf("raft").find(({ name }) => name === "figure-8");
  const pair = await pairOf(bothWays(lesson.scenario, lesson.rules[0]), [lesson]);
  const [left] = pair.directors;
  const branch = left.steps.findIndex(({ script }) => script);
  for (const step of [branch - 1, branch]) {
    pair.goToStep(0, step);
    pair.seek(pair.clock.now + 0.01);
    assert.equal(left.tour.loaded.scenario, left.steps[step].scenario);
    pair.step(-1);
    assert.equal(left.guide.index, step);
  }
});

test("runs that no ready scenario describes have no named steps", async () => {
  const lessons = lessonsOf("pbft");
  const scenarios = bothWays({ ...lessons[0].scenario, seed: 987 }, lessons[0].rules[0]);
  assert.equal((await pairOf(scenarios, lessons)).steps.length, 0);
});

async function resultsIn(scenarios) {
  const { players, directors } = await pairOf(scenarios, []);
  for (const player of players) player.judgeNow();
  return directors.map((director) => Object.fromEntries(resultsOf(director)));
}

test("the results do not call one value chosen when two are", async () => {
  const { scenario, rules } = lessonsOf("paxos").find(({ name }) => name === "second-adopts");
  const [kept, broken] = await resultsIn(bothWays(scenario, rules[0]));
  assert.equal(kept.Violations, "none");
  assert.match(broken.Violations, /Two values are chosen/);
  assert.doesNotMatch(Object.keys(broken).join("\n"), /^Chosen/m);

  const stored = JSON.parse(
    readFileSync("www/content/counterexamples/paxos/mutant-keeps-own-value.json", "utf8"),
  );
  const { mutant, ...options } = stored.options;
  const results = await resultsIn([{ ...stored, options }, stored]);
  assert.deepEqual(
    results.map((rows) => rows["Learned by running nodes"]),
    ["A", "A and B"],
  );
});

const faster = (part) => (fixed, plain) => fixed.latency_ms[part] < 0.9 * plain.latency_ms[part];
const answersMore = (fixed, plain) => fixed.answered > plain.answered;

/** For each scenario with a fix: the row of harm that the fix clears, or how the figures of the two runs must differ. */
const CURES = {
  "kv/cart-last-writer": "Writes lost to a later timestamp",
  "kv/clock-skew": "Writes lost to a later timestamp",
  "kv/fast-and-stale": "Stale reads",
  "kv/seen-then-unseen": "Reads gone back",
  "paxos/duel": answersMore,
  "raft/disruptive-returner": (fixed, plain) => fixed.outage.length_ms < plain.outage.length_ms / 2,
  "raft/far-leader": faster("p50"),
  "raft/partial-partition": faster("p90"),
  "raft/two-sites": answersMore,
};

for (const protocol of PROTOCOLS)
  for (const lesson of lessonsOf(protocol).filter((each) => fixOf(each) >= 0))
    test(`${protocol}/${lesson.name}: the table of “Try the fix” shows the trouble, and that it is gone`, async () => {
      const scenarios = bothWays(lesson.scenario, lesson.rules[fixOf(lesson)]);
      const { players, directors, end } = await pairOf(scenarios, []);
      for (const player of players) player.judgeNow();
      const rows = harmRows(directors);
      for (const [name, fixed] of rows) assert.match(fixed, /^(none|0)$/, name);
      const cure = CURES[`${protocol}/${lesson.name}`] ?? "First violation";
      if (typeof cure === "string")
        assert.ok(rows.map(([name]) => name).includes(cure), `Add it to CURES: ${rows}`);
      else assert.ok(cure(...players.map(({ simulation }) => simulation.availability(end))));
      for (const { sim } of players) sim.free();
    });

test("the results need no report, whose cost grows with the run", async (context) => {
  const { players, directors } = await pairOf(Array(2).fill(lessonsOf("raft")[0].scenario), []);
  const report = context.mock.method(players[0].simulation, "report");
  assert.ok(new Map(resultsOf(directors[0])).has("Leader in the end"));
  assert.equal(report.mock.callCount(), 0);
});

/** The parts that get a mark in a comparison of two Raft runs, in which node 0 stands for election at once. */
async function markedAt(ms, picture, ...changes) {
  const directors = [];
  for (const { script = [], ...change } of changes) {
    const director = await directorOf({
      ...{ protocol: "raft", nodes: 3, network: { latency_ms: [10, 10] }, clients: { count: 0 }, ...change },
      script: [{ at_ms: 0, do: "timeout", node: 0, timer: "election" }, ...script],
    });
    director.player.seek(ms);
    directors.push(director);
  }
  const scene = { state: { now: { picture } } };
  return DifferenceMarks.prototype.differingParts.call({ scene }, directors, { width: 620, height: 350 });
}

test("sites alone mark nothing", async () => {
  const sites = [
    { name: "East", nodes: [0] },
    { name: "Central", nodes: [1], distance_ms: { East: 10 } },
    { name: "West", nodes: [2], distance_ms: { East: 20, Central: 10 } },
  ];
  assert.deepEqual(await markedAt(5, "cluster", {}, { sites }), []);
});

test("more nodes mark no node whose state is the same", async () => {
  const marked = await markedAt(5, "cluster", {}, { nodes: 9 });
  assert.ok(marked.includes("node 8"));
  assert.deepEqual(
    marked.filter((name) => /^node [12]/.test(name)),
    [],
  );
});

for (const picture of ["cluster", "logs"])
  test(`${picture}: a log that has only scrolled gets no mark`, async () => {
    const write = (k) => ({ at_ms: 50 + 5 * k, do: "request", client: k, node: 0, op: { put: ["x", k] } });
    const runOf = (length) => ({
      script: [{ at_ms: 45, do: "crash", node: 2 }, ...Array.from({ length }, (_, k) => write(k))],
    });
    const marked = await markedAt(300, picture, runOf(2), runOf(20));
    assert.ok(marked.includes("node 0"));
    assert.deepEqual(
      marked.filter((name) => /^(node 2|entry)/.test(name)),
      [],
    );
  });
