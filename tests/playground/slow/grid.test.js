// The rows beside the ring stand still, and a lesson has only the parts that it uses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { distance } from "../../../www/run/picture/geometry.js";
import { routeOf } from "../../../www/run/picture/routes.js";
import { Film } from "../../common/film.js";
import { FREE_SIZES, FreeRun, freePlay } from "../../common/free-play.js";
import { SIZES, guided, lessonsOf, painted } from "../../common/lessons.js";
import { textsIn } from "../../common/reading.js";
import { seeded } from "../../common/truth.js";

const STAGES = { ...FREE_SIZES, projector: SIZES.presented };
const request = (op, node) => ({ do: "request", client: 0, op, node });
const lessonOf = (protocol, name) => lessonsOf(protocol).find((each) => each.name === name);
const partsLike = ({ parts }, name) => [...parts.keys()].filter((part) => name.test(part));

const gridOf = ({ columns, rows }) =>
  [
    ...columns.map(({ x, width, isBrief }) => `${x.toFixed()}+${width.toFixed()}${isBrief ? " brief" : ""}`),
    ...[...rows.values()].map(({ y, height }) => `${y.toFixed()}+${height.toFixed()}`),
  ].join(", ");

const REQUESTS = {
  raft: (key, value) => request({ put: [key, value] }),
  pbft: (key, value) => request({ put: [key, value] }),
  kv: (key, value) => request({ put: [key, `tea ${value}`] }),
  paxos: (_, value) => request({ propose: String(value) }, value % 3),
};

for (const [protocol, requestOf] of Object.entries(REQUESTS))
  for (const [seed, [where, size]] of Object.entries(STAGES).entries())
    test(`${protocol} on a ${where}: no column moves, and no entry changes its words`, async () => {
      const [run, random] = [await freePlay(protocol), seeded(seed + 1)];
      const [grids, words] = [new Set(), new Map()];
      const pick = (list) => list[Math.floor(random() * list.length)];
      for (let k = 0; k < 12; k++) {
        run.player.play();
        for (const { drawing } of new Film(run, run.view.play.picture, size).take(100)) {
          assert.ok(drawing.columns.length > 0);
          grids.add(gridOf(drawing));
          for (const part of partsLike(drawing, /^node \d entry/)) {
            const text = textsIn(drawing, part).join();
            assert.equal(text, words.get(part) || text, part);
            words.set(part, text);
          }
        }
        run.act(requestOf(pick(["x", "x", "y", "colour"]), pick([7, 42, 123, 98765])));
        run.player.seek(run.player.now + pick([65, 80, 95]));
      }
      assert.equal(grids.size, 1, [...grids].join("\n"));
    });

test("PBFT's columns keep their places and titles in a view change, and the picture says why it came", async () => {
  const run = await freePlay("pbft");
  run.act({ do: "crash", node: 0 });
  run.act(request({ put: ["x", 42] }));
  const [grids, texts] = [new Set(), new Set()];
  while ((run.next(), run.stop)) {
    const drawing = run.paint("cluster", FREE_SIZES.laptop);
    grids.add(`${gridOf(drawing)} ${drawing.columns.slice(1).map(({ column }) => column?.title)}`);
    for (const { text } of drawing.texts) texts.add(text);
    assert.ok(drawing.parts.has("report 1"));
  }
  assert.equal(grids.size, 1, [...grids].join("\n"));
  const drawing = run.paint("cluster", FREE_SIZES.laptop);
  assert.match([...texts].join("\n"), /^Why view 1\? .*ode 0.*had crashed/m);
  assert.match(textsIn(drawing, "prepares 1").join(), /v(iew )?1/);
});

test("a version of the store keeps its cell and its vector through a conflict and a join", async () => {
  const run = await freePlay("kv");
  const put = (value, node, client) => ({ ...request({ put: ["drink", value] }, node), client });
  const seen = new Set();
  for (const action of [put("tea", 0, 0), put("coffee", 2, 1), { do: "join" }]) {
    run.act(action);
    run.player.seek(run.player.now + 400);
    const drawing = run.paint("replicas", FREE_SIZES.laptop);
    const { x, width } = drawing.parts.get("version 1 at 0");
    seen.add(`${x} ${width} ${textsIn(drawing, "version 1 at 0")}`);
  }
  assert.equal(seen.size, 1, [...seen].join("\n"));
  assert.match([...seen][0], /tea,node 0: 1$/);
});

for (const protocol of ["raft", "paxos", "locks", "pbft"])
  test(`the grid of each scenario of ${protocol} is the same at all its steps`, async () => {
    for (const lesson of lessonsOf(protocol)) {
      const director = await guided(lesson);
      const grids = new Map();
      for (const step of director.steps.keys()) {
        director.goTo(step);
        const grid = gridOf(painted(director, SIZES.laptop));
        const key = `${director.picture} ${director.player.frameReader.nodes}`;
        assert.equal(grid, grids.get(key) ?? grid, `${lesson.name}, step ${step + 1}`);
        grids.set(key, grid);
      }
      director.player.close();
    }
  });

test("all cells are full on a laptop and short on a projector, and marked ones stay in sight", async () => {
  const run = await freePlay("raft");
  for (let value = 42; value < 54; value++) {
    run.act(request({ put: ["x", value] }, 0));
    run.player.seek(run.player.now + 80);
  }
  run.player.frame();
  const rowAt = (size, outline) => {
    const drawing = run.paint("cluster", size, { mark: { focus: run.view.play.focus, outline } });
    return partsLike(drawing, /^node 0 entry/)
      .map((part) => textsIn(drawing, part)[0])
      .join(" ");
  };
  assert.equal(rowAt(STAGES.laptop), "x=46 x=47 x=48 x=49 x=50 x=51 x=52 x=53");
  assert.equal(rowAt(STAGES.projector), "46 47 48 49 50 51 52 53");
  assert.equal(rowAt(STAGES.projector, ["node 0 entry 3", "node 1 entry 13"]), "42 43 44 45 46 47 48 53");
});

test("an election without requests has no table in any frame, until the user makes a request", async () => {
  const run = new FreeRun(await guided(lessonOf("raft", "split-vote")));
  run.desk = null;
  const film = new Film(run, "cluster", SIZES.laptop);
  for (const step of run.director.steps.keys()) {
    run.director.goTo(step);
    run.player.play();
    film.jump();
    for (const { drawing } of film.take(300)) assert.equal(gridOf(drawing), "");
  }
  const xs = [0, 1].map((id) => film.last.drawing.parts.get(`node ${id}`).x);
  assert.ok(xs[1] - xs[0] > SIZES.laptop.width / 2, "The ring has the room");
  run.act(request({ put: ["x", 1] }));
  assert.equal(run.paint("cluster", SIZES.laptop).rows.size, 4);
});

for (const [protocol, name, part] of [
  ["raft", "split-vote", "node 1 log"],
  ["locks", "reentrancy", "node 1 log"],
  ["locks", "reentrancy", "storage a"],
  ["kv", "newcomer", "client 0"],
  ["paxos", "one-proposer", "client 0"],
])
  test(`${name} has “${part}” at its first step only if some step marks it`, async () => {
    const lesson = structuredClone(lessonOf(protocol, name));
    const isDrawn = async () => {
      const director = await guided(lesson);
      director.goTo(0);
      return painted(director, SIZES.laptop).parts.has(part);
    };
    assert.equal(await isDrawn(), false);
    lesson.guide.steps.at(-1).mark = { outline: [part] };
    assert.equal(await isDrawn(), true);
  });

for (const [protocol, sizes] of Object.entries({
  raft: [3, 5, 7],
  pbft: [4, 7],
  paxos: [5],
  kv: [5],
  locks: [4, 6],
}))
  test(`${protocol}: the height that a ring asks of a phone gives its messages room`, async () => {
    for (const nodes of sizes) {
      const run = await freePlay(protocol, { nodes });
      const paintAt = (height) => run.paint(run.view.play.picture, { ...STAGES.phone, height });
      const { wantedHeight } = paintAt(STAGES.phone.height);
      const drawing = paintAt(Math.max(STAGES.phone.height, wantedHeight));
      assert.equal(drawing.wantedHeight, wantedHeight, "The stage would grow again");
      const [from, , to] = routeOf(drawing, "node 0", "node 2");
      assert.ok(distance(from, to) >= (nodes > 4 ? 110 : 70), `${nodes} nodes: ${distance(from, to)} px`);
    }
  });

test("the held copies of an honest backup share a label, and those of a liar have one each", async () => {
  const labelsWith = async (ways) => {
    const run = await freePlay("pbft");
    for (const actions of [
      [{ do: "conduct", node: 1, ways }, request({ put: ["x", 42] })],
      { do: "manual", on: true },
    ]) {
      run.act(actions);
      run.player.seek(run.player.now + 15);
    }
    run.player.frame();
    const { labels } = run.paint("cluster", STAGES.laptop, {
      mark: { messages: [{ from: 1, kind: "Prepare" }] },
      isStep: true,
    });
    return labels.filter(({ text }) => /^Held: \D/.test(text)).length;
  };
  assert.deepEqual([await labelsWith([]), await labelsWith(["equivocate"])], [1, 3]);
});

test("a client that has believed a liar shows its false result", async () => {
  const director = await guided(lessonOf("pbft", "wrong-reply"));
  director.goTo(director.steps.length - 1);
  assert.match(painted(director, SIZES.laptop, "cluster").spoken, /Got the result “2”/);
});
