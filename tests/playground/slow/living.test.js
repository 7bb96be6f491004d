// A cluster that runs: its times on screen, its clock, and its clients.
import assert from "node:assert/strict";
import { test } from "node:test";
import { STEADY, setStopsAtSteps } from "../../../www/run/player/pace.js";
import { holdMessage } from "../../../www/run/frame.js";
import { Film, FRAME_MS } from "../../common/film.js";
import { FREE_SIZES, FreeRun, RELEASED_RAFT, freePlay } from "../../common/free-play.js";
import { directorOf } from "../../common/lessons.js";

const request = (op, more) => ({ do: "request", client: 0, op, ...more });
const write = (value, node) => request({ put: ["x", value] }, { node });
const secondsOf = (frames) => (frames.length * FRAME_MS) / 1000;
const isIdle = ({ moment }) => moment.clientStates().every(({ waiting }) => !waiting);
const leads = ({ moment }) => moment.nodes.some(({ role, status }) => role === "leader" && status === "up");
const cardOf = ({ drawing }) => drawing.cardTexts.get(0);

async function running(protocol, variant) {
  const run = await freePlay(protocol, variant);
  const film = new Film(run, run.view.play.picture, FREE_SIZES.laptop);
  run.player.play();
  film.take(200);
  return { run, film, player: run.player };
}

for (const [protocol, action] of Object.entries({
  raft: write(42, 0),
  pbft: write(42),
  paxos: request({ propose: "A" }, { node: 0 }),
  kv: request({ put: ["drink", "tea"] }, { node: 0 }),
  locks: request({ acquire: ["a"] }),
}))
  test(`${protocol}: a request takes a few seconds at one speed, and something moves in each frame`, async () => {
    const { film, player } = await running(protocol);
    player.act(action);
    const frames = film.take(20_000, isIdle);
    assert.ok(secondsOf(frames) > 2.5 && secondsOf(frames) < 5, `${secondsOf(frames)} s`);
    const moving = frames.map(({ drawing: { markup } }) => markup.messages + markup.live);
    assert.ok(moving.filter((markup, k) => markup !== moving[k - 1]).length >= 0.9 * frames.length);
    for (const [k, { moment }] of frames.slice(1).entries())
      assert.ok(Math.abs(moment.now - frames[k].moment.now - FRAME_MS * STEADY) < 0.002);
  });

test("a new Raft cluster mostly has another leader 4 to 8 s after a crash", async () => {
  const seconds = [];
  for (let k = 0; k < 15; k++) {
    const { player } = await freePlay("raft");
    player.seek(player.now + 23 * k);
    const { now } = player;
    player.act({ do: "crash", node: 0 });
    while (!leads({ moment: { nodes: player.frame().everyNode() } })) player.seek(player.now + 2);
    seconds.push((player.now - now) / STEADY / 1000);
  }
  assert.ok(seconds.filter((each) => each >= 3.5 && each <= 8.5).length >= 12, String(seconds));
});

for (const [what, protocol, first, faults, isOver] of [
  ["a request gives up", "raft", [], [{ do: "isolate", node: 0 }, write(42, 0)], isIdle],
  ["PBFT has a new view", "pbft", [], [{ do: "crash", node: 0 }, write(42)], isIdle],
  [
    "a paused holder loses its lease",
    "locks",
    [request({ acquire: ["a"] })],
    [{ do: "pause_client", client: 0 }],
    ({ log }) => /lease has expired/.test(log.explained?.headline),
  ],
])
  test(`in a new cluster, ${what} within 15 s`, async () => {
    const { film, player } = await running(protocol);
    player.act(first);
    player.seek(player.now + 90);
    for (const action of faults) player.act(action);
    assert.ok(isOver(film.take(15_000, isOver).at(-1)));
  });

test("a stored cluster speeds up smoothly while something waits, and only then", async () => {
  const { film, player } = await running("raft", RELEASED_RAFT);
  assert.ok(film.take(3000).every(({ moment }) => moment.haste === 1));
  player.act({ do: "crash", node: 0 });
  const frames = film.take(9000, leads);
  assert.ok(leads(frames.at(-1)));
  const factors = frames.map(({ moment }) => moment.haste);
  assert.ok(Math.max(...factors) > 2 && factors[0] === 1 && factors.at(-1) === 1);
  assert.ok(factors.slice(1).every((factor, k) => Math.abs(Math.log(factor / factors[k])) < 0.1));
});

test("after a long partition, Paxos acts within 10 s of the heal, and the sentence names the timer", async () => {
  for (const cut_ms of [430, 860, 1300, 1700]) {
    const { film, player } = await running("paxos");
    player.act({ do: "isolate", node: 0 });
    player.act(request({ propose: "A" }, { node: 0 }));
    player.seek(player.now + cut_ms);
    player.act({ do: "heal" });
    const frames = film.take(10_000, ({ story }) => /is chosen/.test(story.headline));
    assert.match(frames.at(-1).story.headline, /^A is chosen/, `${cut_ms} ms`);
    for (const { story } of frames.filter(({ moment }) => moment.haste > 2))
      assert.match(story.watch, /messages were lost.*waits for node 0’s ballot timer\.$/);
  }
});

test("a cluster at rest keeps its speed, although a tombstone's timer runs", async () => {
  const { film, player } = await running("kv");
  for (const op of [{ put: ["drink", "tea"] }, { delete: ["drink"] }]) {
    player.act(request(op, { node: 0 }));
    player.seek(player.now + 80);
  }
  player.seek(player.now + 9500);
  const frames = film.take(5000);
  assert.match(frames.at(-1).story.headline, /tombstone stays/);
  assert.ok(frames.every(({ moment }) => moment.haste === 1));
});

for (const [protocol, actions, variant, note, sentence] of [
  [
    "locks",
    [{ do: "skew_client", client: 0, drift_ppm: -500_000 }],
    {},
    /Clock 50% slow/,
    /Your clock runs 50% slow/,
  ],
  [
    "paxos",
    [{ do: "skew", node: 1, drift_ppm: 250_000 }],
    {},
    /Clock 25% fast/,
    /Node 1’s clock runs 25% fast/,
  ],
  [
    "raft",
    [0, 1].map((from) => ({ do: "cut", from, to: 2, one_way: true })),
    {},
    /Cannot hear/,
    /Node 2 cannot hear.*Node 2 keeps starting/,
  ],
  [
    "kv",
    [0, 1].map((to) => ({ do: "cut", from: 2, to, one_way: true })),
    {},
    /Cannot be heard/,
    /Node 2 cannot be heard/,
  ],
  ["raft", [write(42, 0)], { options: { reads: "lease" } }, /has a read lease/, /Node 0 has a read lease/],
])
  test(`${protocol}: what is in force stays in sight: ${note.source}`, async () => {
    const run = await freePlay(protocol, variant);
    run.act(actions);
    run.player.seek(run.player.now + 500);
    assert.match(run.story().watch, sentence);
    const { texts } = run.paint(run.view.play.picture, FREE_SIZES.laptop);
    assert.match(texts.map(({ text }) => text).join(" "), note);
  });

test("a wrong clock is not shown at an earlier step of the same time", async () => {
  const run = await freePlay("raft");
  const words = () => run.paint(run.view.play.picture, FREE_SIZES.laptop).texts.map(({ text }) => text);
  run.act({ do: "crash", node: 2 });
  const { place } = run.player;
  run.act({ do: "skew", node: 1, drift_ppm: 250_000 });
  assert.ok(words().includes("Clock 25% fast"));
  run.player.seekPlace(place);
  assert.ok(!words().includes("Clock 25% fast"));
});

test("a read lease leaves the picture when it ends", async () => {
  const { film, player } = await running("raft", { options: { reads: "lease" } });
  player.act({ do: "isolate", node: 0 });
  const frames = film.take(5000);
  for (const { drawing, moment } of frames) {
    const isDrawn = drawing.texts.some(({ text }) => /lease/.test(text));
    if (moment.nodes.every(({ epoch }) => epoch === 1))
      assert.equal(isDrawn, moment.now < moment.detail(0).view.lease_until_ms);
  }
});

test("time stands still while the user aims, and does not catch up", async () => {
  const { film, player, run } = await running("raft");
  const { now } = player;
  player.listener.isInterrupted = () => true;
  film.take(500);
  assert.deepEqual([player.now, player.playing], [now, true]);
  player.listener.isInterrupted = () => false;
  run.director.guide.tick(player.lastTick + 60_000);
  assert.ok(player.now > now && player.now < now + 1);
});

test("with “Stop at each step”, Play pauses where Next goes", async (context) => {
  const [{ film, player, run }, stepped] = [await running("raft"), await running("raft")];
  setStopsAtSteps(true);
  context.after(() => setStopsAtSteps(false));
  for (const each of [run, stepped.run]) each.act(write(42, 0));
  for (const { place } of stepped.run.stops()) {
    player.play();
    film.take(5000, () => !player.playing);
    assert.deepEqual([player.place, player.playing], [place, false]);
  }
});

test("a write goes at once to the new leader on the card, and the one before it stays as lost", async () => {
  const { film, player } = await running("raft");
  player.act({ do: "crash", node: 0 });
  player.act(write(42, 0));
  const { drawing, moment } = film.take(9000, leads).at(-1);
  const button = drawing.controls.flatMap((form) => form.buttons).find(({ label }) => label === "Write");
  player.act(button.press({ value: "43" }));
  assert.equal(moment.nodes[player.clients[0].waiting.target].role, "leader");
  assert.match(cardOf(film.take(4000).at(-1)), /42: lost.*43: ok, after \d+ ms$/);
});

test("a second request waits for the first, and both are answered", async () => {
  const { film, player } = await running("raft");
  for (const value of [42, 43, 44]) player.act(write(value));
  assert.match(cardOf(film.frame()), /42: waiting….*43: next.*44: next$/);
  const fields = film.last.drawing.controls.flatMap(({ fields = [] }) => fields);
  assert.equal(fields.find(({ name }) => name === "value").value, "45");
  const frames = film.take(13_000);
  assert.match(cardOf(frames.at(-1)), /42: ok.*43: ok.*44: ok, after \d+ ms$/);
  for (const value of [42, 43, 44])
    assert.ok([...film.lines.values()].includes(`Your x = ${value} is confirmed`));
  // The script alone gives the same run.
  const again = new FreeRun(await directorOf(player.scenario));
  again.player.seek(player.now);
  assert.deepEqual(again.player.requestsOf(0), player.requestsOf(0));
});

test("a request keeps waiting through a fault, a pause of its client and a reload", async () => {
  const { film, player, run } = await running("raft");
  player.act(write(42, 0));
  player.act(write(43, 0));
  player.act([{ do: "pause", node: 0 }]);
  player.act({ do: "pause_client", client: 0 });
  player.seek(player.now + 30);
  player.restore(JSON.parse(JSON.stringify(player.snapshot())));
  assert.match(cardOf(film.frame()), /42: waiting….*43: next$/);
  run.act([
    { do: "resume", node: 0 },
    { do: "resume_client", client: 0 },
  ]);
  player.seek(player.now + 150);
  assert.match(cardOf(film.frame()), /42: ok.*43: ok, after \d+ ms$/);
});

test("a second change of the members waits for the first, and so does a request for a second lock", async () => {
  const { film, player } = await running("raft");
  for (const action of [{ do: "join" }, { do: "join" }, { do: "leave", node: 1 }]) player.act(action);
  assert.match(cardOf(film.frame()), /add a node: next, remove node 1: next$/);
  player.seek(player.now + 600);
  assert.deepEqual(player.simulation.node(0).view.config.voters, [0, 2, 3, 4]);
  const locks = await running("locks");
  for (const name of ["Acquire a", "Acquire b"]) {
    const buttons = locks.film.frame().drawing.controls.flatMap((form) => form.buttons);
    const { blocked, press } = buttons.find(({ label }) => label === name);
    assert.equal(blocked, undefined);
    locks.player.act(press({}));
  }
  locks.player.seek(locks.player.now + 120);
  assert.match(cardOf(locks.film.frame()), /lock a: token 1.*lock b: token 2, after 40 ms$/);
});

test("Undo takes back the request that waits, and leaves the open one", async () => {
  const { player } = await running("raft");
  player.act(write(42));
  player.act(write(43));
  player.undo();
  player.seek(player.now + 200);
  assert.deepEqual(
    player.requestsOf(0).map(({ op, status }) => [op.put[1], status]),
    [[42, "answered"]],
  );
});

test("a request that would wait without end gives way to the next, and is not red", async () => {
  const { film, player } = await running("raft", RELEASED_RAFT);
  player.act([1, 2].map((node) => ({ do: "crash", node })));
  player.act(write(42, 0));
  player.act(write(43, 0));
  assert.match(cardOf(film.frame()), /42: outcome unknown.*43: waiting…$/);
});

test("a lost write stays lost: its client does not send it again", async () => {
  const { film, player } = await running("raft");
  player.act({ do: "isolate", node: 0 });
  player.act(write(42, 0));
  film.take(11_000);
  player.act({ do: "heal" });
  const frames = film.take(9000);
  assert.match(frames.at(-1).log.explained.headline, /^Your x = 42 is lost/);
  assert.ok(
    frames.every(({ story }) => !/cannot finish yet|sends it again/.test(story.headline + story.watch)),
  );
  assert.match(cardOf(frames.at(-1)), /42: lost, after 200 ms$/);
  assert.ok([0, 1, 2].every((id) => player.simulation.node(id).view.machine.x === undefined));
});

test("the loss of a write is told, whatever else happens at that time", async () => {
  for (const healed_ms of [95, 105, 115, 125, 135]) {
    const { film, player } = await running("raft");
    player.act({ do: "isolate", node: 0 });
    player.act(write(42, 0));
    player.seek(player.now + healed_ms);
    player.act({ do: "heal" });
    const isTold = ({ log }) => log.explained?.headline.startsWith("Your x = 42 is lost");
    assert.match(
      film.take(5000, isTold).at(-1).log.explained.why,
      /^It was never committed/,
      `${healed_ms} ms`,
    );
    assert.ok(film.take(1300).every(isTold), `${healed_ms} ms`);
  }
});

test("the messages for a paused node are one stack, which lists them", async () => {
  const { film, player } = await running("raft");
  player.act({ do: "pause", node: 1 });
  player.seek(player.now + 700);
  const { drawing, moment } = film.take(600).at(-1);
  const held = drawing.messages.filter(({ label }) => label.startsWith("Held"));
  const { waiting } = moment.nodes[1];
  assert.ok(waiting > 20);
  assert.deepEqual(
    held.map(({ label, stack }) => [label, stack.length]),
    [[`Held: ${waiting} messages for node 1`, waiting]],
  );
});

for (const [name, action] of Object.entries({
  "a wall behind it": () => ({ do: "isolate", node: 0 }),
  "a delay": (message) => ({ do: "delay", message, by_ms: 30 }),
  "a hold": holdMessage,
}))
  test(`a message does not go back for ${name}`, async () => {
    const { film, player } = await running("raft");
    const isFar = ({ share }) => share > 0.8;
    const { id, share } = film
      .take(5000, ({ drawing }) => drawing.discs.some(isFar))
      .at(-1)
      .drawing.discs.find(isFar);
    player.act(action(id));
    assert.ok(film.take(600)[0].drawing.discs.find((disc) => disc.id === id).share >= share);
  });

test("Raft's logs stand as aligned rows beside the cards, and an entry that arrives lights its cell", async () => {
  const { film, player } = await running("raft");
  player.act(write(42, 0));
  const { drawing } = film.take(3000, ({ moment }) => moment.nodes[1].glance.last === 2).at(-1);
  const cells = [0, 1, 2].map((id) => drawing.parts.get(`node ${id} entry 2`));
  assert.equal(new Set(cells.map(({ x }) => x)).size, 1);
  assert.ok(
    [0, 1, 2].map((id) => drawing.parts.get(`node ${id}`)).every(({ x, width }) => x + width < cells[0].x),
  );
  const lights = ({ markup }) => markup.messages.match(/<rect [^>]*fill="none"/g)?.length ?? 0;
  assert.deepEqual([lights(drawing) >= 2, lights(film.take(12_000).at(-1).drawing)], [true, 0]);
});

test("Back passes traffic a little at a time, and Next returns", async () => {
  const run = await freePlay("raft");
  run.own.setSwitch("traffic", true);
  run.player.seek(20_000);
  run.back();
  assert.equal(run.player.now, 19_900);
  run.next();
  assert.equal(run.player.now, 20_000);
});
