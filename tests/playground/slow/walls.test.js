// A partition leaves the cards in their places, messages die at its wall, and held messages stay in the picture.
import assert from "node:assert/strict";
import { test } from "node:test";
import { cutAlong } from "../../../www/run/picture/drawn-line.js";
import {
  between,
  centreOf,
  contains,
  crossingsOf,
  distanceToLine,
  grown,
  straight,
  stretchIn,
} from "../../../www/run/picture/geometry.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint, picturesOf } from "../../../www/run/picture/paint.js";
import { groupsOf } from "../../../www/run/groups.js";
import { FREE_SIZES, freePlay } from "../../common/free-play.js";
import { SIZES, directorOf, faultsOf, guided, lessonsOf, painted } from "../../common/lessons.js";
import { LONG } from "../../common/sample.js";

const { laptop, phone } = SIZES;

/** A Raft cluster that has a leader. `draw` paints its moment without a story. */
async function cluster({ nodes = 5, clients = 0, protocol = "raft", ms = 600, options = {} } = {}) {
  const scenario = { version: 2, protocol, nodes, seed: 1, clients: { count: clients }, options };
  const { player, view } = await directorOf(scenario);
  player.seek(ms);
  const moment = (story) => (player.frame(), momentOf(player, story));
  const draw = (size = laptop, picture = undefined, own = view) => paint(own, picture, moment(), size);
  const leader = moment().nodes.find(({ role }) => role === "leader")?.id;
  return { player, view, moment, draw, leader };
}

const cardsOf = ({ parts }) => [...parts].filter(([name]) => /^node \d+$/.test(name)).sort();
const wallsBetween = ({ parts, walls }, a, b) =>
  crossingsOf(walls, straight(centreOf(parts.get(a)), centreOf(parts.get(b)))).length;
const notesOf = ({ notes }) => notes.map(({ text }) => text);

/** Each way to divide some nodes into groups. */
function divisionsOf(count) {
  if (count === 0) return [[]];
  return divisionsOf(count - 1).flatMap((groups) => [
    [...groups, [count - 1]],
    ...groups.map((_, k) => groups.with(k, [...groups[k], count - 1])),
  ]);
}

test("a line in any direction leaves each card in its place, and a wall parts whom the line has parted", async () => {
  const run = await cluster({ clients: 1 });
  for (const size of [laptop, phone]) {
    const before = run.draw(size);
    const { x, y } = centreOf(before.wallRooms[0]);
    const middle = { x: x + 9, y: y + 7 };
    for (let angle = 0; angle < Math.PI; angle += Math.PI / 9) {
      const end = { x: middle.x + 50 * Math.cos(angle), y: middle.y + 50 * Math.sin(angle) };
      const { actions } = cutAlong(before, run.moment(), middle, end);
      run.player.act(actions);
      const after = run.draw(size);
      assert.deepEqual(cardsOf(after), cardsOf(before));
      assert.deepEqual(faultsOf(after), []);
      const [left, right] = actions[0].groups;
      for (const a of left)
        for (const b of right) assert.ok(wallsBetween(after, `node ${a}`, `node ${b}`) > 0);
      const cut = run.moment().clientCuts.get(0);
      assert.deepEqual(
        [cut],
        actions[0].groups.filter((group) => group.includes(cut[0])),
      );
      for (const id of cut) assert.ok(wallsBetween(after, "client 0", `node ${id}`) > 0);
      run.player.act({ do: "heal" });
    }
    assert.deepEqual(run.draw(size).walls, []);
  }
});

test("a second line adds a wall and says so, and the cuts that are there stay", async () => {
  const run = await cluster();
  const drawing = run.draw();
  /** A line that cuts off one node of the ring. */
  const lineAround = (id) => {
    const centres = cardsOf(drawing).map(([, box]) => centreOf(box));
    const [from, to] = [1, 4].map((k) => between(centres[id], centres[(id + k) % 5], 0.5));
    return cutAlong(drawing, run.moment(), from, to);
  };
  run.player.act({ do: "cut", from: 3, to: 4, one_way: true });
  assert.equal(lineAround(0).words, "cut off node 0 from nodes 1, 2, 3 and 4");
  run.player.act(lineAround(0).actions);
  assert.equal(lineAround(0), null);
  assert.match(lineAround(2).words, /^add a wall: cut off node 2 from .*\. That makes 3 groups$/);
  run.player.act(lineAround(2).actions);
  assert.deepEqual(groupsOf(run.moment()), [[0], [1, 3, 4], [2]]);
  assert.ok(run.moment().cuts.some(([from, to]) => from === 3 && to === 4));
});

for (const [protocol, options] of [
  ["raft"],
  ["paxos", { mode: "single" }],
  ["pbft"],
  ["kv"],
  ["locks"],
  ["sequence"],
])
  test(`${protocol}: each partition has a wall between any two nodes that it parts`, async () => {
    const nodes = LONG.skip ? 4 : 5;
    const run = await cluster({ protocol, nodes, options });
    for (const groups of divisionsOf(nodes).filter(({ length }) => length > 1)) {
      run.player.act({ do: "partition", groups });
      for (const [picture] of picturesOf(run.view, options))
        for (const size of [laptop, phone]) {
          const drawing = run.draw(size, picture);
          const where = `${JSON.stringify(groups)} in “${picture}”, ${size.width} px`;
          drawing.problems = [];
          assert.deepEqual(faultsOf(drawing), [], where);
          const names = groups.map((group) =>
            group.map((id) => `node ${id}`).filter((name) => drawing.parts.has(name)),
          );
          for (const [k, own] of names.entries())
            for (const a of own)
              for (const b of names.slice(0, k).flat())
                assert.ok(wallsBetween(drawing, a, b) > 0, `${a}, ${b}: ${where}`);
        }
    }
  });

/** The words that a wall, a bridge or a message's disc covers. Those of the layer "notes" lie above the discs. */
function coveredWords({ texts, markup, discs, parts }) {
  const linesOf = (style) =>
    [...markup.lines.matchAll(new RegExp(`<path d="([^"]+)"[^>]*${style}`, "g"))]
      .flatMap(([, data]) => data.split("M").slice(1))
      .map((line) => line.split("L").map((point) => point.split(" ").map(Number)))
      .flatMap((line) => line.slice(1).map((to, k) => [line[k], to].map(([x, y]) => ({ x, y }))));
  const [walls, rails] = [linesOf('"11 7"'), linesOf('--soft\\)" stroke-width="2"')];
  const roles = [...parts].flatMap(([name, box]) => (name.endsWith(" role") ? [box] : []));
  return texts.flatMap(({ text, box }) => {
    const isHit = (lines, reach) => lines.some(([a, b]) => stretchIn(grown(box, reach), a, b));
    const isRole = roles.some((role) => contains(role, centreOf(box)));
    const isBelow = isRole && !markup.notes.includes(`>${text}<`);
    return [
      ...(isHit(walls, isRole ? 4 : 1) ? [`the wall touches “${text}”`] : []),
      ...(isHit(rails, 0) ? [`a bridge covers “${text}”`] : []),
      ...(isBelow && discs.some(({ at }) => contains(grown(box, 4), at)) ? [`a disc covers “${text}”`] : []),
    ];
  });
}

for (const [protocol, op] of Object.entries({
  raft: { put: ["x", 1] },
  paxos: { propose: "A" },
  pbft: { put: ["x", 1] },
  kv: { put: ["drink", "tea"] },
  locks: { acquire: ["a"] },
  sequence: { insert: { at: 0, text: "Hello" } },
}))
  test(`${protocol}: walls, bridges and messages cover no words, and the wall keeps its label`, async () => {
    const faults = new Set();
    for (const node of [0, 1]) {
      const run = await freePlay(protocol);
      run.act({ do: "isolate", node });
      for (let k = 0; k < 20; k++) {
        if (k % 10 === 0) run.act({ do: "request", client: 0, node: k / 10, op });
        run.player.seek(run.player.now + 11);
        for (const [name, size] of Object.entries({ ...FREE_SIZES, high: { width: 1232, height: 545 } })) {
          const drawing = run.paint(run.view.play.picture, size);
          const isNamed = drawing.labels.some(({ text }) => text.startsWith("Partition"));
          for (const fault of [...coveredWords(drawing), ...(isNamed ? [] : ["no label"])])
            faults.add(`${name}, node ${node} cut off: ${fault}`);
        }
      }
    }
    assert.deepEqual([...faults], []);
  });

test("a wall leaves a gap for each button in its way", async () => {
  const run = await freePlay("raft", { nodes: 5 });
  const rest = [1, 2, 3, 4];
  run.act([
    { do: "partition", groups: [[0], rest] },
    { do: "cut_client", client: 0, nodes: rest },
  ]);
  const { markup, controls, walls } = run.paint(undefined, FREE_SIZES.laptop);
  const button = grown(controls.find(({ name }) => name === "add Client").box, -1);
  assert.ok(walls.some(([from, , to]) => stretchIn(button, from, to)));
  const [, dashed] = /<path d="([^"]+)"[^>]*"11 7"/.exec(markup.lines);
  for (const piece of dashed.split("M").slice(1)) {
    const [x, y, endX, endY] = piece.split(/[ L]/).map(Number);
    assert.ok(!stretchIn(button, { x, y }, { x: endX, y: endY }), piece);
  }
});

test("an isolated node keeps its place in a row, and interleaved groups swap only two seats", async () => {
  const run = await cluster();
  const order = () =>
    cardsOf(run.draw(laptop, "logs"))
      .sort(([, a], [, b]) => a.y - b.y)
      .map(([name]) => name);
  const [rows, ring] = [order(), cardsOf(run.draw())];
  run.player.act({ do: "isolate", node: 2 });
  assert.deepEqual(order(), rows);
  run.player.act({
    do: "partition",
    groups: [
      [0, 2],
      [1, 3, 4],
    ],
  });
  assert.equal(
    cardsOf(run.draw()).filter(([, { x, y }], k) => x !== ring[k][1].x || y !== ring[k][1].y).length,
    2,
  );
});

test("the wall stays when a node joins, and the picture says who reaches both sides", async () => {
  const run = await cluster({ clients: 1 });
  run.player.act({
    do: "partition",
    groups: [
      [0, 1, 2],
      [3, 4],
    ],
  });
  run.player.act({ do: "join" });
  const drawing = run.draw();
  assert.deepEqual(
    drawing.breaks.map(({ label }) => label),
    ["Heal the partition"],
  );
  for (const who of ["Node 5 reaches", "Clients reach"])
    assert.ok(notesOf(drawing).includes(`${who} both sides`), who);
  run.player.act({ do: "cut_client", client: 0, nodes: [3, 4, 5] });
  assert.ok(notesOf(run.draw()).includes("Client 0 reaches only nodes 0, 1 and 2"));
});

/** Lets the leader send a write to its followers. The view calls each such message the user's. */
async function writing() {
  const run = await cluster();
  run.player.act({ do: "request", node: run.leader, op: { put: ["x", 42] } });
  const carries = ({ body }) => body?.entries?.length > 0;
  const appends = () => run.moment().flights.filter(({ id }) => carries(run.player.simulation.message(id)));
  while (appends().length === 0) run.player.seek(run.player.now + 1);
  const label = (message) => (carries(message) ? { text: "Store", subject: "x = 42" } : { text: "Other" });
  return { ...run, appends: appends(), own: { ...run.view, label } };
}

test("a message that is under way dies at a new wall, and the loss of the user's value stays in sight", async () => {
  const { player, draw, appends, own, leader } = await writing();
  const [{ id, to, due }] = appends;
  player.act({ do: "isolate", node: to });
  const isAtWall = ({ walls }, point, reach) =>
    walls.some(([a, , b]) => distanceToLine([a, b], point) < reach);
  player.seek(due - 0.01);
  const flying = draw(laptop, "cluster", own);
  assert.ok(isAtWall(flying, flying.discs.find((disc) => disc.id === id).at, 2));
  player.seek(due + 5);
  const drawing = draw(laptop, "cluster", own);
  const { label, box } = drawing.messages.find((message) => message.id === id);
  assert.equal(label, `x = 42 not delivered, from node ${leader} to node ${to}`);
  assert.ok(isAtWall(drawing, centreOf(box), 90));
});

test("the user's value has a label in each frame of its way, and moving labels cover nothing", async () => {
  const { player, moment, appends, own } = await writing();
  const end = Math.max(...appends.map(({ due }) => due));
  for (let ms = player.now; ms < end; ms += 0.5)
    for (const size of [laptop, phone]) {
      player.seek(ms);
      const drawing = paint(own, "cluster", { ...moment(), isStill: false }, size);
      assert.ok(
        drawing.labels.some(({ text }) => text === "Store"),
        `${ms} ms, ${size.width} px`,
      );
      assert.deepEqual(faultsOf(drawing), []);
    }
});

test("a dozen held messages are one stack for each receiver, also on a phone and at a live step", async () => {
  const { player, view, moment } = await cluster({ ms: 1 });
  player.act({ do: "manual", on: true });
  for (const node of [0, 1, 2]) player.act({ do: "timeout", node });
  const held = moment().flights.map(({ id }) => id);
  assert.equal(held.length, 12);
  for (const size of [laptop, phone])
    for (const story of [{}, { isStep: true, mark: { live: true } }]) {
      const drawing = paint(view, "cluster", moment(story), size);
      const stacked = drawing.messages.flatMap(({ stack }) => stack.map(({ id }) => id));
      assert.deepEqual(
        stacked.toSorted((a, b) => a - b),
        held,
      );
      assert.equal(drawing.labels.filter(({ text }) => text.startsWith("Held: ")).length, 5);
      assert.deepEqual(faultsOf(drawing), []);
    }
});

test("a note's line goes around the cells between the note and its part", async () => {
  const director = await guided(lessonsOf("raft").find(({ name }) => name === "figure-8"));
  director.goTo(4);
  const drawing = painted(director, { width: 366, height: 440 });
  assert.ok(drawing.labels.some(({ pointer }) => pointer?.length > 1));
  assert.deepEqual(faultsOf(drawing), []);
});

test("the labels of competing proposers cover nothing, whether time runs or stands still", async () => {
  const { player, view, moment } = await cluster({ protocol: "paxos", options: { mode: "single" }, ms: 1 });
  for (const [node, propose] of [
    [0, "A"],
    [4, "B"],
    [2, "C"],
  ])
    player.act({ do: "request", node, op: { propose } });
  let most = 0;
  for (let ms = 2; ms < 70; ms += LONG.skip ? 4 : 1) {
    player.seek(ms);
    for (const size of [laptop, phone])
      for (const isStill of [true, false]) {
        const drawing = paint(view, "quorums", { ...moment(), isStill }, size);
        assert.deepEqual(faultsOf(drawing), [], `${ms} ms`);
        most = Math.max(most, drawing.labels.length);
      }
  }
  assert.ok(most >= 6);
});
