// While a run moves, the headline says how things stand, and a list keeps what happened.
import assert from "node:assert/strict";
import { test } from "node:test";
import { scenarioOfCell, situationNamed } from "../../../www/common/systems/situations.js";
import { STEADY } from "../../../www/run/player/pace.js";
import { Director } from "../../../www/run/story/director.js";
import { FlickerGuard } from "../../../www/run/story/flicker-guard.js";
import { StepLogs } from "../../../www/run/story/step-log.js";
import { FREE_SIZES, FreeRun, freePlay } from "../../common/free-play.js";
import { directorOf } from "../../common/lessons.js";
import { randomMove } from "../../common/random-moves.js";
import { seeded } from "../../common/truth.js";

const request = (op, node) => ({ do: "request", client: 0, op, node });
const write = (node) => request({ put: ["x", 42] }, node);
const crash = { do: "crash", node: 0 };
const wordsOf = (lines) => lines.map(({ headline }) => headline);
const stopsIn = (rows) => rows.map(({ stop }) => stop);
const linesIn = ({ actions, rows }) => wordsOf(stopsIn([...actions, ...rows]));
const linesOf = (run) => linesIn(run.director.free.log);
/** Lists with room for so many steps and actions. */
const logsFor = (steps, actions = 4) =>
  new StepLogs({ hasRows: ({ rows }) => rows.length <= steps, hasActions: (all) => all.length <= actions });
/** Plays an experiment: actions, and the virtual milliseconds between them. */
async function played(protocol, moves, variant) {
  const run = await freePlay(protocol, variant);
  for (const move of moves)
    if (typeof move === "number") run.player.seek(run.player.now + move);
    else run.act(move);
  return run;
}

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
    /^You crashed.*You asked.*time out.*becomes the primary.*accept the result/,
    /waited too long: node 0, the primary, had crashed/,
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
    // The name of a timer joins a sentence that is already there.
    const parts = stories.flatMap((story) => story.watch.split(/ (?=The run now waits)/));
    for (const sentence of new Set(parts.filter(Boolean))) {
      const seconds = stories.filter((story) => story.watch.includes(sentence)).length / 25;
      assert.ok(seconds >= sentence.split(" ").length / 5, `${seconds} s for “${sentence}”`);
    }
    assert.match(linesOf(run).join(" | "), lines);
    assert.match(stories.at(-1).reason, reason);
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

test("a short list keeps the explained step, then the newest line", async () => {
  const run = await played("raft", [write(0), 60]);
  const [asked, added, commits, confirmed] = linesOf(run);
  const logs = [1, 2, 3].map((count) => logsFor(count).after(run.director.free.news));
  assert.deepEqual(logs.map(linesIn), [
    [asked, commits],
    [asked, commits, confirmed],
    [asked, added, commits, confirmed],
  ]);
});

test("the list keeps the last four actions, and Undo brings an older one back", async () => {
  const restart = { do: "restart", node: 0 };
  const run = await played("raft", [write(0), 60, crash, 200, restart, 100, { do: "pause", node: 0 }, 10]);
  const before = linesOf(run);
  assert.deepEqual(before.slice(0, 3), [
    "You asked to write x = 42",
    "You crashed node 0",
    "You restarted node 0",
  ]);
  run.act({ do: "resume", node: 0 });
  assert.doesNotMatch(linesOf(run).join(), /x = 42/);
  assert.equal(linesOf(run)[0], "You crashed node 0");
  run.player.undo();
  assert.deepEqual(linesOf(run), before);
});

test("where few actions fit, the fault stays, and then the newest", async () => {
  const run = await played("raft", [{ do: "isolate", node: 0 }, write(0), 100, { do: "heal" }, 100]);
  const actionsIn = (count) => wordsOf(stopsIn(logsFor(3, count).after(run.director.free.news).actions));
  assert.deepEqual([1, 2].map(actionsIn), [
    ["You cut off node 0"],
    ["You cut off node 0", "You healed all links"],
  ]);
});

test("a step that a healthy run lacks outranks routine ones, unless `told` has no such rank", async () => {
  const moves = [{ do: "partition", groups: [[0, 1]] }, write(), 250, { do: "heal" }, 400];
  const { director, player, view } = await played("pbft", moves);
  const log = logsFor(3).after(director.free.news);
  assert.match(
    linesIn(log).join(" | "),
    /^You cut off.*write.*healed.*time out.*becomes the primary.*accept/,
  );
  assert.match(log.explained.why, /waited too long while links were cut/);
  // The picture follows the run all the same.
  assert.match(log.deciding.headline, /have prepared/);
  const story = { ...view.play.story, told: { ...view.play.story.told, unusual: undefined } };
  const plain = new Director(player, { ...view, play: { ...view.play, story } }).free.news;
  assert.doesNotMatch(logsFor(3).after(plain).explained.headline, /becomes the primary/);
});

test("three replicas that keep the same siblings share a line, whose reason compares the vectors", async () => {
  const put = (value, node, client) => ({ ...request({ put: ["drink", value] }, node), client });
  const { log } = (await played("kv", [put("tea", 0, 0), put("coffee", 2, 1), 100])).director.free;
  const shared = log.rows.filter(({ stop }) => /as siblings/.test(stop.headline));
  assert.deepEqual(stopsIn(shared), [log.explained]);
  assert.match(log.explained.why, /“tea” has seen node 0’s first write, and “coffee” has not/);
});

test("the reason below the headline is never one of an earlier action, or of another request", async () => {
  const run = await played("raft", [crash, 300]);
  assert.match(run.story().reason, /^Node \d is elected leader of term 2\. .*2 of 3 votes/);
  run.act({ do: "restart", node: 0 });
  run.player.seek(run.player.now + 1);
  assert.doesNotMatch(run.story().reason ?? "", /elected/);
  const other = { ...request({ put: ["x", 43] }, 0), client: 1 };
  const two = await played("raft", [write(0), 15, other, 22]);
  assert.match(two.director.free.log.explained.headline, /commits.*x = 42/);
  two.player.seek(two.player.now + 5);
  assert.match(two.director.free.log.explained.headline, /x = 42/);
  assert.doesNotMatch(two.story().reason ?? "", /x = 42/);
});

test("the reason is never that of a node which the headline's node cannot reach", async () => {
  const cutOff = { do: "isolate", node: 2 };
  for (const faults of [[cutOff], [cutOff, { do: "crash", node: 1 }]]) {
    const run = await played("raft", [...faults, 300]);
    const { headline, watch, reason } = run.story();
    assert.match(linesOf(run).join(), /Node 2 times out/);
    assert.match(headline, /^Node 0 leads term 1/);
    assert.doesNotMatch(reason ?? watch, /times out/);
  }
});

test("a lost write no longer waits, in the list or below the headline", async () => {
  const run = await played("raft", [{ do: "isolate", node: 0 }, write(0), 100, { do: "heal" }, 70]);
  assert.ok(run.player.waiting.length > 0);
  assert.match(run.director.free.log.explained.headline, /is lost/);
  assert.doesNotMatch([run.story().watch, ...linesOf(run)].join(), /still waits|cannot finish/);
});

const loop = [
  { do: "isolate", node: 0 },
  { do: "cut_client", client: 0, nodes: [0] },
];
const acquire = (client) => ({ ...request({ acquire: ["a"] }), client });
const pausedHolder = [acquire(0), 80, { do: "pause_client", client: 0 }, acquire(1), 400];
const lateWrite = [{ do: "resume_client", client: 0 }, 30, request({ write: ["a", 1, 5] }, 3), 200];

for (const [name, protocol, moves, outcome, reason] of [
  ["behind a wall", "raft", [loop, write(0), 100, { do: "heal" }, 500], /x = 42 is lost$/, /link was cut/],
  ["to a crashed leader", "raft", [write(0), 5, crash, 500], /x = 42 is lost$/, /had crashed/],
  [
    "overwritten before the timeout",
    "raft",
    [loop[0], write(0), 150, { do: "heal" }, 500],
    /is lost:/,
    /never committed/,
  ],
  [
    "overwritten after it",
    "raft",
    [loop[0], write(0), 300, { do: "heal" }, 500],
    /is lost:/,
    /never committed/,
  ],
  [
    "without a quorum",
    "raft",
    [{ ...crash, node: 1 }, { ...crash, node: 2 }, write(0), 500],
    /give up/,
    /1 of 3/,
  ],
  ["to a crashed coordinator", "kv", [write(0), 5, crash, 500], /give up/, /had crashed/],
  ["after an election", "raft", [crash, 300, write(1), 200], /is confirmed/, /have confirmed|has confirmed/],
  ["with an old token", "locks", [...pausedHolder, ...lateWrite], /storage confirms/, /not seen token 2 yet/],
])
  test(`${protocol}: the outcome of a write ${name} replaces its waits, and has the reason`, async () => {
    const { rows, explained } = logsFor(3).after((await played(protocol, moves)).director.free.news);
    const own = stopsIn(rows).filter((stop) => stop.request);
    assert.match(own.at(-1).headline, outcome);
    assert.match(explained.why, reason);
    assert.doesNotMatch(wordsOf(own.slice(0, -1)).join(), /cannot finish|not arrive|give up/);
  });

test("a fault stays while it is in force, or while its repair is among the last actions", async () => {
  const writes = [write(), 60, write(), 60, write(), 60];
  const run = await played("raft", [{ ...crash, node: 2 }, ...writes, ...writes]);
  const isShown = () => linesIn(logsFor(3, 3).after(run.director.free.news)).includes("You crashed node 2");
  assert.ok(isShown());
  const act = (action) => (run.act(action), run.player.seek(run.player.now + 60));
  for (const action of [{ do: "restart", node: 2 }, write(), write(), write()]) act(action);
  assert.ok(isShown());
  act(write());
  assert.ok(!isShown());
});

for (const system of ["raft", "paxos", "pbft", "locks"])
  test(`${system}: the list of a cell keeps the script's faults, and no outdated word`, async () => {
    const linesAt = async (name) => {
      const director = await directorOf(scenarioOfCell(situationNamed(name), system));
      director.player.seek(director.player.until);
      return linesIn(logsFor(3, 2).after(director.free.news)).join(" | ");
    };
    assert.match(await linesAt("liar"), /^Nodes 0 and \d are cut off.* \| Node \d misbehaves/);
    const split = await linesAt("split");
    assert.match(split, /^Nodes 0 and \d are cut off.* \| All links work again/);
    assert.doesNotMatch(split, /is lost|cannot finish/);
  });

for (const protocol of ["raft", "paxos", "pbft", "kv", "locks", "sequence"])
  test(`${protocol}: in random play, a line that has left does not return, and a jump gives the same list`, async () => {
    const [run, random] = [await freePlay(protocol), seeded(7)];
    for (let k = 0; k < 12; k++) {
      const drawing = run.paint(run.view.play.picture, FREE_SIZES.laptop);
      run.player.act(randomMove({ ...run, drawing }, random)?.actions ?? []);
      run.player.seek(run.player.now + 90);
    }
    // As in the page, a long reason leaves less room.
    const room = {
      hasRows: ({ rows, explained }) => rows.length + (explained?.why.length ?? 0) / 90 <= 5,
      hasActions: (all) => wordsOf(stopsIn(all)).join().length < 80,
    };
    const [logs, stops, gone] = [new StepLogs(room), run.director.free.news, new Set()];
    let shown = [];
    for (const count of stops.keys()) {
      const { actions, rows } = logs.after(stops.slice(0, count + 1));
      const now = stopsIn([...actions, ...rows]);
      assert.deepEqual(wordsOf(now.filter((stop) => gone.has(stop))), []);
      for (const stop of shown) if (!now.includes(stop)) gone.add(stop);
      shown = now;
    }
    assert.ok(gone.size > 5);
    assert.deepEqual(linesIn(new StepLogs(room).after(stops)), wordsOf(shown));
  });

for (const protocol of ["raft", "paxos", "pbft", "kv", "sequence"])
  test(`${protocol}: fast traffic has one headline, which is not the run's title`, async () => {
    const run = await freePlay(protocol);
    run.own.setSwitch("traffic", true);
    run.player.seek(run.player.now + 500);
    run.player.setSpeed(4 * STEADY);
    const headlines = new Set(watch(run, 500).map(({ headline }) => headline));
    assert.equal(headlines.size, 1, [...headlines].join(" | "));
    assert.ok(!headlines.has(run.player.scenario.title));
  });

test("a view without `told` lists every step", async () => {
  const { player, view } = await freePlay("raft");
  const play = { ...view.play, story: { ...view.play.story, told: undefined } };
  const run = new FreeRun(new Director(player, { ...view, play }));
  run.act(write(0));
  const stops = [run.stop, ...run.stops()];
  assert.deepEqual(wordsOf(run.director.free.news.filter(({ listed }) => listed)), wordsOf(stops));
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
  assert.match(run.director.free.log.rows.at(-1).stop.why, /^A node has answered your request/);
});
