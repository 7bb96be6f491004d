// The quiz without a browser: its addresses, a learner's sitting, and what the pictures mark.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { beforeEach, test } from "node:test";
import { quizHash, readAddress } from "../../../www/extras/position/quiz/address.js";
import { askedMark, partsOf, remarkMark, solvedMark } from "../../../www/extras/position/quiz/marks.js";
import { Sitting, unfinishedHash } from "../../../www/extras/position/quiz/sitting.js";
import { forgetWork } from "../../../www/lib/work/store.js";
import { loadLook } from "../../../www/protocols/positions.js";
import { POSITION_PROTOCOLS, parseRoute } from "../../../www/run/links/route.js";
import { paintStill } from "../../../www/common/position/paint.js";
import { testEngine } from "../engine.js";

const LEVELS = [null, "easy", "medium", "hard"];
const engine = await testEngine();
const orderOf = (protocol, level = null) => ({ protocol, seed: 2014, level, sheet: 3 });

beforeEach(() => {
  const kept = new Map();
  const value = { getItem: (key) => kept.get(key) ?? null, setItem: (key, text) => kept.set(key, text) };
  Object.defineProperty(globalThis, "sessionStorage", { value, configurable: true });
  forgetWork();
});

for (const protocol of POSITION_PROTOCOLS) {
  test(`${protocol}: a seed gives the same quiz in wasm as natively`, async () => {
    const pinned = JSON.parse(readFileSync("tests/data/quizzes.json", "utf8"))[protocol];
    for (const [k, level] of LEVELS.entries()) {
      const { tasks } = await engine.quiz(orderOf(protocol, level));
      assert.deepEqual(
        tasks.map(({ topic, text }) => `${topic}: ${text.trim().replaceAll("\n", " / ")}`),
        pinned[k],
      );
    }
  });

  test(`${protocol}: a reason does not repeat its claim`, async () => {
    for (const level of LEVELS)
      for (const { solution } of (await engine.quiz(orderOf(protocol, level))).tasks)
        for (const { claim, why } of solution.remarks)
          assert.ok(!why.toLowerCase().includes(claim.toLowerCase()), `${claim}. ${why}`);
  });

  test(`${protocol}: the picture has each part that one picks or that is marked`, async () => {
    const look = await loadLook(protocol);
    for (const level of LEVELS)
      for (const task of (await engine.quiz(orderOf(protocol, level))).tasks) {
        const scene = { look, sheet: look.sheetOf(task.position) };
        const { spots, drawing } = paintStill(scene, { width: 390, height: 270 });
        const choices = task.choices.flatMap(partsOf);
        assert.equal(new Set(choices).size, choices.length, "a part stands for one choice");
        for (const part of choices)
          assert.ok(
            spots.some((spot) => spot.part === part),
            part,
          );
        const marks = [
          askedMark(task),
          solvedMark(task),
          ...task.solution.remarks.map((it) => remarkMark(task, it, [])),
        ];
        for (const part of marks.flatMap(({ outline = [], good = [] }) => [...outline, ...good]))
          assert.ok(drawing.parts.has(part), part);
      }
  });
}

test("an address reads back as it was written", () => {
  const order = { protocol: "paxos", seed: 0, level: "hard", sheet: 0 };
  const usual = { order, question: 1, sheets: 0, isKey: false };
  for (const address of [
    usual,
    { ...usual, order: { ...order, seed: 2 ** 32 - 1, level: null, sheet: 7 }, question: 9 },
    { ...usual, sheets: 60, isKey: true },
  ])
    assert.deepEqual(readAddress(parseRoute(quizHash(address)).query), { ...address, hasSeed: true });
});

test("an address with a wrong value names the field", () => {
  for (const field of [
    "seed=-1",
    "seed=1.5",
    "seed=4294967296",
    "sheets=61",
    "question=x",
    "level=constructor",
  ])
    assert.throws(() => readAddress(field), new RegExp(`“${field.split("=")[0]}” must be`));
});

test("the first answer stands, and the browser keeps it for this quiz alone", async () => {
  const order = { ...orderOf("raft"), sheet: 0 };
  const first = await Sitting.open(engine, order);
  for (const choice of first.tasks[0].solution.picked) first.toggle(0, choice);
  await first.answer(0);
  const [right] = first.tasks[1].solution.picked;
  first.toggle(1, 1 - right);
  await first.answer(1);
  first.toggle(1, right);
  await first.answer(1);
  first.keep(1);
  assert.deepEqual([first.score, first.picks[1], first.nextOpen(1)], [1, [1 - right], 2]);
  assert.equal(unfinishedHash("raft"), quizHash({ order, question: 2 }));
  assert.deepEqual((await Sitting.open(engine, order)).verdicts, first.verdicts);
  assert.equal((await Sitting.open(engine, { ...order, sheet: 4 })).score, 0);
  (await Sitting.open(engine, orderOf("raft", "hard"))).keep(0);
  assert.equal((await Sitting.open(engine, order)).score, 1);
  sessionStorage.setItem("synod-quiz-raft", "null");
  assert.equal(unfinishedHash("raft"), quizHash({ order, question: 3 }), "A new tab goes on");
});

test("a finished quiz is not resumed", async () => {
  const sitting = await Sitting.open(engine, { ...orderOf("kv"), sheet: 0 });
  for (const [place, { solution }] of sitting.tasks.entries()) {
    for (const choice of solution.picked) sitting.toggle(place, choice);
    await sitting.answer(place);
  }
  sitting.keep(sitting.nextOpen(7));
  assert.deepEqual([sitting.score, unfinishedHash("kv")], [8, null]);
});

test("a link for practice does not resume a sheet", async () => {
  const sitting = await Sitting.open(engine, orderOf("kv"));
  sitting.toggle(0, 0);
  await sitting.answer(0);
  sitting.keep(1);
  assert.equal(unfinishedHash("kv"), null);
  sessionStorage.setItem("synod-quiz-kv", "null");
  assert.equal(unfinishedHash("kv"), null, "Nor does a new tab");
});

test("sheets never get a seed that a quiz for practice can have", (t) => {
  t.mock.method(Math, "random", () => 1 - Number.EPSILON);
  const highest = readAddress("").order.seed;
  for (const random of [0, highest, 2 ** 32 - highest - 2, 2 ** 32 - highest - 1, 2 ** 32 - 1]) {
    t.mock.method(crypto, "getRandomValues", (array) => array.fill(random));
    for (const query of ["sheets=4", "sheet=1"]) {
      const { seed } = readAddress(query).order;
      assert.ok(seed > highest && seed < 2 ** 32, `${query} has the seed ${seed}`);
    }
  }
});

test("a stored answer that does not fit its question counts as not given", async () => {
  const order = orderOf("paxos");
  const { id, tasks } = await Sitting.open(engine, order);
  const answers = [{ text: "1 A@1", picked: [0] }, { text: tasks[1].text, picked: [5] }, { picked: "0" }, 7];
  sessionStorage.setItem("synod-quiz-paxos", JSON.stringify({ id, answers }));
  forgetWork();
  const { picks, verdicts } = await Sitting.open(engine, order);
  assert.deepEqual([picks.flat(), verdicts.filter(Boolean)], [[], []]);
});

test("the answers that a tab of an earlier release has kept move in", async () => {
  const order = orderOf("paxos");
  const { id, tasks } = await Sitting.open(engine, order);
  const answers = tasks.map(({ text, solution }, k) => (k < 2 ? { text, picked: solution.picked } : null));
  sessionStorage.setItem("synod-quiz-paxos", JSON.stringify({ id, answers, resume: null }));
  forgetWork();
  (await Sitting.open(engine, order)).keep(2);
  assert.equal((await Sitting.open(engine, order)).score, 2);
});
