// The start page's lesson in Node: it waits for its reader, stays true whatever the reader does, and can always be finished.

import assert from "node:assert/strict";
import { test } from "node:test";
import { StartLesson } from "../../../www/features/start/lesson.js";
import { obstacleOf } from "../../../www/features/start/stuck.js";
import { STEPS } from "../../../www/features/start/tasks.js";
import { GoalWatch } from "../../../www/run/story/goal.js";
import { FREE_SIZES, freePlay } from "../../common/free-play.js";
import { sessionOf } from "../../common/lessons.js";

const WRITE = { do: "request", client: 0, node: 0, op: { put: ["x", 42] } };
const KEY_STEPS = STEPS.filter(({ when }) => when).map(({ title }) => title);

/** A reader of the lesson. Each key step that it meets is checked against the simulator. */
async function reader() {
  const run = await freePlay("raft");
  const { player } = run;
  const lesson = new StartLesson(sessionOf(run.director));
  const pauses = [];
  /** Plays until the lesson pauses or changes its step, or until some virtual time has passed. */
  const wait = (ms) => {
    const [{ index }, end] = [lesson, player.now + ms];
    for (const _ of run.frames(Infinity)) {
      lesson.look();
      if (lesson.index !== index || player.now >= end) break;
    }
    if (player.playing) return;
    pauses.push(lesson.step.title);
    checkClaims(lesson.step.title, player);
  };
  /** Does what the panel asks for. */
  const obey = () => {
    lesson.look();
    if (lesson.obstacle) player.act(lesson.repair);
    else if (lesson.step.guesses) return lesson.choose(0);
    else if (lesson.step.way && !lesson.isDone) player.act(lesson.solution);
    wait(200);
  };
  const finish = (think_ms = 0) => {
    for (let turns = 0; lesson.step !== STEPS.at(-1); turns++) {
      assert.ok(turns < 40, `stuck at ${lesson.step.title}`);
      if (lesson.step.way && !lesson.isDone && think_ms > 0) wait(think_ms);
      obey();
    }
  };
  return { run, player, lesson, pauses, wait, obey, finish };
}

function checkClaims(title, player) {
  const nodes = player.frame().everyNode();
  const leaders = nodes.filter(({ role, status }) => role === "leader" && status === "up");
  const [leader] = leaders.toSorted((a, b) => b.epoch - a.epoch);
  const holds = {
    "One copy is not enough.": () => leaders.some(({ glance }) => glance.commit < glance.last),
    "Two of three nodes are enough.": () =>
      leaders.some(({ id }) => "x" in player.simulation.node(id).view.machine),
    "An election begins a new term.": () => nodes.some(({ role }) => role === "candidate"),
    "Your write is safe.": () => JSON.stringify(player.simulation.node(leader.id).view.log).includes("put x"),
    "A new leader adds a no-op.": () => leader.epoch > 1 && leader.glance.commit > 2,
    "Only the majority goes on.": () => leaders.length === 2,
  }[title];
  assert.ok(holds(), `${title} ${JSON.stringify(player.scenario.script)}`);
}

test("quick readers and slow ones get each key step once, at any speed", async () => {
  for (const [think_ms, speed] of [
    [0, 1 / 70],
    [90, 1 / 20],
    [700, 16 / 70],
  ]) {
    const { player, pauses, finish } = await reader();
    player.setSpeed(speed);
    finish(think_ms);
    assert.deepEqual(pauses, KEY_STEPS);
  }
});

test("after any actions, the key steps are true, and the lesson can be finished", async () => {
  for (let seed = 1; seed <= 20; seed++) {
    let state = seed;
    const random = (count) => (state = (state * 48271) % 2147483647) % count;
    const { player, lesson, wait, obey, finish } = await reader();
    player.setSpeed(1 / 12);
    for (let turn = 0; turn < 24 && lesson.step !== STEPS.at(-1); turn++) {
      const { id: node, status } = player.frame().everyNode()[random(3)];
      const fault = { up: random(3) ? "crash" : "pause", crashed: "restart", paused: "resume" }[status];
      const actions = [{ ...WRITE, node }, { do: fault, node }, { do: "isolate", node }, { do: "heal" }];
      const action = actions[random(10)];
      if (action) player.act(action);
      if (action) wait(random(120));
      else obey();
    }
    finish();
  }
});

test("Back returns to the previous key step, and Next to the same moment again", async () => {
  const { player, lesson, obey } = await reader();
  obey();
  const first = player.place;
  obey();
  const second = player.place;
  lesson.back();
  assert.deepEqual([lesson.step, player.place, player.playing], [STEPS[1], first, false]);
  obey();
  assert.deepEqual([lesson.step, player.place], [STEPS[2], second]);
  player.pauseAt(first.now + 1);
  lesson.look();
  assert.equal(lesson.step, STEPS[1], "the time bar goes back too");
  lesson.back();
  assert.equal(lesson.step, STEPS[0]);
  assert.ok(!player.scenario.script.some((entry) => entry.do === "request"));
});

test("a write that cannot be committed is asked for again, with the reason", async () => {
  const { player, lesson, wait } = await reader();
  player.act([{ do: "isolate", node: 0 }, WRITE]);
  wait(50);
  assert.equal(lesson.step, STEPS[1]);
  wait(300);
  assert.deepEqual([lesson.step, lesson.isRepeated], [STEPS[0], true]);
  player.act({ do: "heal" });
  for (let turns = 0; turns < 9 && lesson.isDone; turns++) wait(100);
  assert.match(lesson.text, /^Your last write was not committed/);
});

test("the lesson's picture has no match index, and one's own cluster has it", async () => {
  const run = await freePlay("raft");
  const hasMatch = () =>
    run.paint(run.view.play.picture, FREE_SIZES.laptop).texts.some(({ text }) => text === "match index");
  assert.ok(hasMatch());
  new StartLesson(sessionOf(run.director));
  assert.ok(!hasMatch());
});

test("a cluster without a majority says so", async () => {
  const { player } = await freePlay("raft");
  const lackAfter = (action) => {
    player.act(action);
    return obstacleOf(player.frame().everyNode(), player.frame().everyCut());
  };
  assert.equal(lackAfter({ do: "crash", node: 0 }), "");
  assert.equal(
    lackAfter({ do: "crash", node: 1 }),
    "No majority is left: 1 of 3 nodes is up, and 2 must agree.",
  );
  assert.equal(lackAfter({ do: "restart", node: 0 }), "");
  assert.match(
    lackAfter({ do: "isolate", node: 2 }),
    /^No majority is left: no node can reach more than 1 of 3/,
  );
});

test("a goal asks for what happens since the step began, and for as long as it says", () => {
  const events = [{ name: "elected", at_ms: 0 }];
  const at = (now_ms) => ({ now_ms, position: events.length, trace: (from, to) => events.slice(from, to) });
  const leader = { role: "leader", status: "up" };
  const wanted = { happens: [{ name: "elected" }], nodes: [{ role: "leader", least: 1 }], stays_ms: 50 };
  const goal = new GoalWatch(wanted, { position: 1, now: 0 });
  for (const now of [0, 90]) assert.equal(goal.look(at(now), [leader]), false, "that was before the step");
  events.push({ name: "elected", at_ms: 100 });
  assert.equal(goal.look(at(100), [leader]), false);
  assert.equal(goal.look(at(140), [{ ...leader, status: "crashed" }]), false);
  assert.equal(goal.look(at(160), [leader]), false, "it has to stay so all the time");
  assert.equal(goal.look(at(210), [leader]), true);
});

test("the step of the new leader explains a split vote", async () => {
  const { player, lesson, obey } = await reader();
  while (lesson.step.way?.do !== "crash") obey();
  player.act(lesson.solution);
  player.seek(player.now + 20);
  lesson.look();
  player.act([1, 2].map((node) => ({ do: "timeout", node, timer: "election" })));
  player.seek(player.now + 25);
  player.act({ do: "timeout", node: 1, timer: "election" });
  while (lesson.step.when?.name !== "elected") obey();
  assert.match(lesson.text, /^In term 2, two nodes asked for votes at once/);
});
