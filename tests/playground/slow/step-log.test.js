// While a run moves, the headline says how things stand, and a list keeps what happened.
import assert from "node:assert/strict";
import { test } from "node:test";
import { STEADY } from "../../../www/run/player/pace.js";
import { Director } from "../../../www/run/story/director.js";
import { FlickerGuard } from "../../../www/run/story/flicker-guard.js";
import { linesFor } from "../../../www/run/story/step-log.js";
import { FreeRun, freePlay } from "../../common/free-play.js";

const request = (op, node) => ({ do: "request", client: 0, op, node });
const write = (node) => request({ put: ["x", 42] }, node);
const crash = { do: "crash", node: 0 };
const wordsOf = (lines) => lines.map(({ headline }) => headline);
const linesOf = (run) => wordsOf(run.director.free.log.lines);

/** Plays some virtual time, and returns the words on screen in each frame of 40 ms. */
function watch(run, ms) {
  const [guard, end, stories] = [new FlickerGuard(), run.player.now + ms, []];
  for (const realNow of run.frames(Infinity)) {
    guard.update(run.director, realNow);
    stories.push(guard.story);
    if (run.player.now >= end) break;
  }
  return stories;
}

async function after(protocol, actions, variant) {
  const run = await freePlay(protocol, variant);
  assert.deepEqual(linesOf(run), [], "a cluster opens with an empty list");
  for (const action of actions) run.act(action);
  return run;
}

for (const [protocol, actions, state, lines, reason] of [
  ["raft", [write(0)], /copies entry 2/, /^You asked.*commits.*is confirmed$/, /that is 2 of 3/],
  [
    "raft",
    [crash],
    /node 0, has crashed/,
    /^You crashed.*times out.*elected leader of term 2$/,
    /2 of 3 votes/,
  ],
  [
    "pbft",
    [crash, write()],
    /wait for .* a number/,
    /^You asked.*on to the primary.*time out.*accept the result/,
    /3 matching votes/,
  ],
  [
    "paxos",
    [request({ propose: "A" }, 0)],
    /prepares ballot/,
    /^You asked.*so A is chosen.*learns/,
    /That is a quorum/,
  ],
  [
    "kv",
    [request({ put: ["drink", "tea"] })],
    /nodes differ/,
    /^You asked.*has a quorum.*is confirmed/,
    /W = 2/,
  ],
  ["locks", [request({ acquire: ["a"] })], /^You hold/, /^You asked.*to its log.*grants/, /fencing token 1/],
]) {
  const name = `${protocol}, ${actions.map((action) => action.do).join(" and ")}`;

  test(`${name}: the headline follows the state, no sentence flashes by, and the reason stays`, async () => {
    const run = await after(protocol, actions);
    const stories = watch(run, 300);
    assert.ok(stories.some(({ headline }) => state.test(headline)));
    for (const sentence of new Set(stories.map((story) => story.watch).filter(Boolean))) {
      const seconds = stories.filter((story) => story.watch === sentence).length / 25;
      assert.ok(seconds >= sentence.split(" ").length / 5, `${seconds} s for “${sentence}”`);
    }
    assert.match(linesOf(run).join(" | "), lines);
    assert.match(run.director.free.log.explained.why, reason);
    const idle = new Set(watch(run, 100).map(({ headline, watch }) => watch && headline));
    assert.deepEqual([...idle], [stories.at(-1).headline], "heartbeats change nothing");
  });

  test(`${name}: the lines are the same after a jump, and at any speed`, async () => {
    const jumped = await after(protocol, actions);
    jumped.player.seek(jumped.player.now + 300);
    for (const factor of [4, 16]) {
      const run = await after(protocol, actions);
      run.player.setSpeed(factor * STEADY);
      for (const _ of run.frames(Infinity)) if (linesOf(run) && run.player.now > jumped.player.now) break;
      assert.deepEqual(linesOf(run), linesOf(jumped));
    }
  });
}

test("a short list keeps the explained step, then the action, then the newest line", async () => {
  const run = await after("raft", [write(0)]);
  watch(run, 60);
  const [asked, added, commits, confirmed] = linesOf(run);
  assert.deepEqual(
    [1, 2, 3, 4].map((count) => wordsOf(linesFor(run.director.free.log, count))),
    [[commits], [asked, commits], [asked, commits, confirmed], [asked, added, commits, confirmed]],
  );
});

test("the next action begins a new list, and Undo brings the old one back", async () => {
  const run = await after("raft", [write(0)]);
  watch(run, 60);
  const before = linesOf(run);
  run.act(crash);
  assert.deepEqual([linesOf(run), run.director.free.log.explained], [["You crashed node 0"], undefined]);
  run.player.undo();
  assert.deepEqual(linesOf(run), before);
});

test("a view without `told` lists every step", async () => {
  const { player, view } = await freePlay("raft");
  const play = { ...view.play, story: { ...view.play.story, told: undefined } };
  const run = new FreeRun(new Director(player, { ...view, play }));
  run.act(write(0));
  const stops = [run.stop, ...run.stops()];
  assert.deepEqual(linesOf(run), wordsOf(stops));
});

test("a stale read stays the explained step, also if it is found after its line was read", async () => {
  const run = await after("raft", [{ do: "isolate", node: 0 }], { options: { reads: "local" } });
  const { player } = run;
  player.seek(player.now + 300);
  const leader = player
    .frame()
    .everyNode()
    .findLast(({ role }) => role === "leader");
  for (const action of [write(leader.id), [request({ get: "x" }, 0), { do: "crash", node: leader.id }]]) {
    run.act(action);
    player.seek(player.now + 200);
  }
  assert.match(run.director.free.log.explained.headline, /asks for votes/);
  player.judgeNow();
  assert.match(run.director.free.log.explained.headline, /^Stale read/);
});

test("a dropped response explains the wait, and the end does not doubt that the request arrived", async () => {
  const run = await after("raft", [write(0)]);
  run.player.seek(run.player.now + 35);
  const reply = run.player
    .frame()
    .everyFlight()
    .find(({ to }) => to < 0);
  run.act({ do: "drop", message: reply.id });
  assert.match(watch(run, 20).at(-1).watch, /^The request still waits\. The response was lost/);
  watch(run, 200);
  assert.match(run.director.free.log.lines.at(-1).why, /^A node has answered your request/);
});

test("the deprecated `narrator.toHeadline` still goes to the next step", async () => {
  const run = await after("raft", [write(0)]);
  run.director.narrator.toHeadline(1);
  assert.match(run.story().headline, /has added your x = 42/);
});
