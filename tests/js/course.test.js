// The course in Node: every step can be done as its chapter tells, by quick readers and slow ones, and leads to where it says.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { experimentOf } from "../../www/features/experiments/index.js";
import { pictureOf } from "../../www/features/course/chapter.js";
import { GoalWatch, matches } from "../../www/features/course/goal.js";
import { recordDone, stepsLeft } from "../../www/features/course/progress.js";
import { SETTLED_MS, canFinish, obstacleOf } from "../../www/features/course/stuck.js";
import { beginningOf, nodesIn, runBefore, walkStep } from "../../www/features/course/walk.js";
import { Frame } from "../../www/run/stage/frame.js";
import { parseRoute } from "../../www/run/links/route.js";
import { pictureName } from "../../www/run/picture/paint.js";
import { directorOf } from "./lessons.js";
import { started } from "./modules.js";

/** @typedef {import("../../www/features/course/chapter.js").Chapter} Chapter */

/** How long readers think, in virtual milliseconds: at the page's speed this is up to twenty seconds. */
const THINKING = [0, 90, 700];

/** @param {string} name @returns {any} */
const read = (name) => JSON.parse(readFileSync(`www/content/course/${name}.json`, "utf8"));

/** @type {string[]} */
const names = read("chapters/index");

for (const name of names) {
  /** @type {Chapter} */
  const chapter = read(`chapters/${name}`);

  test(`each step of “${chapter.title}” can be done`, async () => {
    assert.ok(chapter.steps.length >= 5 && chapter.steps.length <= 8, "five to eight steps");
    for (const { task, way } of chapter.steps) assert.ok(way?.length, `the reader does nothing in “${task}”`);
    for (const slow_ms of THINKING) await walk(chapter, slow_ms);
  });

  test(`the pictures and the thumbnail of “${chapter.title}” exist`, async () => {
    assert.ok(chapter.steps[chapter.thumbnail - 1]);
    for (const [number, { task }] of chapter.steps.entries()) {
      const { run } = chapter.steps[beginningOf(chapter, number)];
      const { view } = await directorOf(run);
      const wanted = pictureOf(chapter, number);
      if (wanted) assert.equal(pictureName(view, run.options, wanted), wanted, task);
    }
  });

  test(`“${chapter.title}” ends with something that is there`, () => {
    assert.ok(chapter.next.some(({ href }) => /^#\/(exercises|experiments)/.test(href)));
    for (const { href } of chapter.next) assertThere(href);
  });
}

test("the chapter that the documentation shows can be done", async () => {
  const [, example] = /(^ {4}\{[^]*?^ {4}\}$)/m.exec(readFileSync("docs/COURSE.md", "utf8")) ?? [];
  const chapter = JSON.parse(String(example));
  for (const slow_ms of THINKING) await walk(chapter, slow_ms);
  for (const { href } of chapter.next) assertThere(href);
});

test("the course goes through all six systems", () => {
  const runs = names.flatMap((name) =>
    read(`chapters/${name}`).steps.map((/** @type {any} */ { run }) => run),
  );
  const protocols = new Set(runs.filter(Boolean).map(({ protocol }) => protocol));
  assert.deepEqual([...protocols].sort(), ["kv", "locks", "paxos", "pbft", "raft", "sequence"]);
});

test("the front door's steps can be done", async () => {
  for (const slow_ms of THINKING) await walk(read("door"), slow_ms);
});

/** The run with which a step begins. @param {any} step */
async function begin({ run, open_ms = 0 }) {
  const runs = await started(run.protocol);
  const sim = new runs.Simulation(run);
  sim.seek_ms(open_ms);
  return { runs, info: runs.describe(run.protocol), sim };
}

/** The same run at the same moment, apart. @param {any} runs @param {any} sim @returns {any} */
function copyOf(runs, sim) {
  const copy = new runs.Simulation(sim.scenario());
  copy.seek_ms(sim.now_ms);
  return copy;
}

/** What the cluster lacks to decide anything; empty for nothing. @param {any} sim @param {any} info */
function lackIn(sim, info) {
  const frame = new Frame(info.glance, info.roles, info.conducts).read(sim.frame());
  return obstacleOf(info.name, frame.everyNode(), frame.everyCut());
}

test("nobody who does a step as its chapter tells hears that it cannot be done", async () => {
  let lacks = 0;
  for (const name of [...names.map((each) => `chapters/${each}`), "door"]) {
    const chapter = read(name);
    let at = /** @type {any} */ (null);
    for (const [number, step] of chapter.steps.entries()) {
      if (step.run) at = await begin(step);
      const { runs, info, sim } = at;
      walkStep(sim, info, chapter, number, 0, (goal) => {
        const [later, watch] = [copyOf(runs, sim), goal.copy()];
        let done = false;
        while (later.now_ms < sim.now_ms + SETTLED_MS && !(done = watch.look(later, nodesIn(later, info))))
          later.advance_ms(2);
        assert.ok(done || canFinish(() => copyOf(runs, later), info, chapter, number, watch), step.task);
        if (!lackIn(sim, info)) return;
        lacks++;
        assert.ok(
          canFinish(() => copyOf(runs, sim), info, chapter, number, goal),
          step.task,
        );
      });
    }
  }
  assert.ok(lacks > 2, "some steps take a majority away");
});

test("a cluster without a majority says so, and a step that needs one cannot be done in it", async () => {
  const door = read("door");
  const { runs: raft, info, sim } = await begin(door.steps[0]);
  const goal = () => new GoalWatch(door.steps[1].goal, sim.position);
  const canStill = () => canFinish(() => copyOf(raft, sim), info, door, 1, goal());
  const nodes = nodesIn(sim, info);
  const leader = Number(nodes.find(({ role }) => role === "leader")?.id);
  const others = nodes.map(({ id }) => id).filter((id) => id !== leader);
  sim.apply({ do: "crash", node: leader });
  assert.equal(lackIn(sim, info), "");
  assert.ok(canStill());
  for (const node of others.slice(0, 2)) sim.apply({ do: "crash", node });
  assert.equal(lackIn(sim, info), "No majority is left: 2 of 5 servers are up, and 3 must agree.");
  assert.ok(!canStill());
  sim.apply({ do: "restart", node: leader });
  assert.equal(lackIn(sim, info), "");
  sim.apply({ do: "isolate", node: others[3] });
  assert.match(lackIn(sim, info), /^No majority is left: no server can reach more than 2 of 5/);
});

test("where no majority is needed, a step may still need all servers", async () => {
  const text = read("chapters/shared-text");
  const { runs, info, sim } = await begin(text.steps[0]);
  assert.equal(lackIn(sim, info), "");
  sim.apply({ do: "isolate", node: 2 });
  assert.equal(lackIn(sim, info), "Not all servers are up and connected.");
  const goal = new GoalWatch(text.steps[0].goal, sim.position);
  assert.ok(!canFinish(() => copyOf(runs, sim), info, text, 0, goal));
});

/** @param {Chapter} chapter @param {number} slow_ms */
async function walk(chapter, slow_ms) {
  let at = /** @type {any} */ (null);
  for (const [number, step] of chapter.steps.entries()) {
    if (step.run) at = await begin(step);
    assert.equal(
      walkStep(at.sim, at.info, chapter, number, slow_ms),
      "",
      `“${step.task}”, after ${slow_ms} ms`,
    );
  }
}

/** @param {string} href */
function assertThere(href) {
  const { page, lesson, question, counterexample, protocol, mutant } = parseRoute(href);
  const stored = (/** @type {string} */ of, /** @type {string} */ rule) =>
    existsSync(`www/content/counterexamples/${of}/mutant-${rule.replaceAll("_", "-")}.json`);
  if (page === "experiments") return assert.ok(experimentOf(String(question)), href);
  if (page === "hunt") return assert.ok(stored(String(protocol), String(mutant)), href);
  if (counterexample !== null) return assert.ok(stored(page, counterexample), href);
  if (page === "exercises")
    return assert.ok(existsSync(`www/content/exercises/${lesson}/exercise.json`), href);
  if (lesson !== null) return assert.ok(existsSync(`www/content/scenarios/${page}/${lesson}.json`), href);
  assert.ok(["editor", "histories"].includes(page), href);
}

test("a step whose explanation depends on the order is not done in another order", async () => {
  for (const [name, number, order] of /** @type {const} */ ([
    ["always-open", 1, [1, 2, 0]],
    ["always-open", 4, [1, 0]],
    ["liars", 1, [1, 0]],
  ])) {
    /** @type {Chapter} */
    const chapter = read(`chapters/${name}`);
    const { runs, info } = await begin(chapter.steps[0]);
    const { sim } = runBefore(chapter, number, (scenario) => ({ sim: new runs.Simulation(scenario), info }));
    const step = chapter.steps[number];
    const { way = [] } = step;
    step.way = order.map((k) => ({ ...way[k], until: undefined }));
    assert.equal(walkStep(sim, info, chapter, number, 700), "its goal is not reached", step.task);
  }
});

test("a step in the middle finds the run as those before it left it", async () => {
  /** @type {Chapter} */
  const chapter = read("chapters/two-leaders");
  const raft = await started("raft");
  const info = raft.describe("raft");
  const number = chapter.steps.findIndex(({ task }) => task.startsWith("Heal"));
  assert.equal(beginningOf(chapter, number), 0);
  const { sim } = runBefore(chapter, number, (scenario) => ({ sim: new raft.Simulation(scenario), info }));
  assert.deepEqual(
    sim.scenario().script?.map((/** @type {any} */ entry) => entry.do),
    ["timeout", "request", "partition", "request", "request"],
  );
});

test("progress counts each step, and keeps what another tab has stored", () => {
  let stored = '{"locks":[0,1,2]}';
  const value = {
    getItem: () => stored,
    setItem: (/** @type {string} */ _, /** @type {string} */ text) => (stored = text),
  };
  Object.defineProperty(globalThis, "localStorage", { value });
  recordDone("liars", 4);
  assert.deepEqual(JSON.parse(stored), { locks: [0, 1, 2], liars: [4] });
  assert.deepEqual(stepsLeft("locks", Array(5)), [3, 4]);
  assert.deepEqual(stepsLeft("liars", Array(5)), [0, 1, 2, 3], "a link to the last step skips the others");
});

test("a pattern matches the fields of an event, and not its sentence", () => {
  /** @type {any} */
  const event = { kind: "answer", text: "put x 1", data: { op: { put: ["x", 10] }, result: null } };
  assert.ok(matches({ kind: "answer", data: { op: { put: ["x"] } } }, event));
  assert.ok(!matches({ data: { op: { put: ["x", 1] } } }, event));
  assert.ok(!matches({ data: { result: [] } }, event));
});

test("a goal asks for what happens since the step began, and for as long as it says", () => {
  const event = (/** @type {string} */ name) => ({ kind: "milestone", name, text: `it is ${name}` });
  /** @type {any[]} */
  const events = [event("elected")];
  const at = (/** @type {number} */ now_ms) => ({
    now_ms,
    position: events.length,
    trace: (/** @type {number} */ from, /** @type {number} */ to) => events.slice(from, to),
  });
  const leader = { role: "leader", status: "up" };
  const goal = new GoalWatch(
    {
      happens: [{ name: "elected" }],
      never: { name: "stopped" },
      nodes: [{ role: "leader", least: 1 }],
      for_ms: 50,
    },
    1,
  );
  assert.equal(goal.look(at(0), [leader]), false, "that was before the step");
  events.push(event("elected"));
  assert.equal(goal.look(at(100), [leader]), false);
  assert.equal(goal.look(at(140), [{ ...leader, status: "crashed" }]), false);
  assert.equal(goal.look(at(160), [leader]), false, "it has to stay so all the time");
  assert.equal(goal.look(at(210), [leader]), true);
  events.push(event("stopped"));
  assert.equal(goal.look(at(300), [leader]), false, "all counts from the beginning again");
});
