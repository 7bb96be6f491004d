// Free play with PBFT: liars and their audience, the stops of a request, and the run without a commit phase.
import assert from "node:assert/strict";
import { test } from "node:test";
import { momentOf } from "../../../www/run/picture/moment.js";
import { waitingWords } from "../../../www/run/story/waiting.js";
import { FREE_SIZES, FreeRun, freePlay } from "../../common/free-play.js";
import { guided, lessonsOf } from "../../common/lessons.js";
import { judgeRun } from "../../common/oracle.js";
import { textsOfNode } from "../../common/reading.js";
import { oracle } from "../oracle.js";

const write = (value) => ({ do: "request", client: 0, op: { put: ["x", value] } });
const headlinesOf = (run) => run.stops().map(({ headline }) => headline);
const viewsOf = ({ player }) => [0, 1, 2, 3].map((id) => player.simulation.node(id).view);
const textsOf = (run, picture = "cluster") =>
  run.paint(picture, FREE_SIZES.laptop).texts.map(({ text }) => text);

const makeLiar = (run, id, values) => run.fillDialog(id, "conduct", values);

test("a request takes six stops, and its value lands in every row", async () => {
  const run = await freePlay("pbft");
  run.act(write(42));
  assert.deepEqual(headlinesOf(run), [
    "Node 0, the primary, proposes your x = 42 as number 1",
    "Nodes 1, 2 and 3 accept your x = 42 as number 1",
    "All 4 replicas have prepared your x = 42 as number 1",
    "All 4 replicas commit and execute your x = 42 as number 1",
    "Node 0 replies to you: “ok”",
    "You accept the result “ok” for your x = 42",
  ]);
  const drawing = run.paint("cluster", FREE_SIZES.laptop);
  for (const id of [0, 1, 2, 3]) assert.deepEqual(textsOfNode(drawing, id).slice(-3), ["42", "42", "1"]);
});

test("one request is enough for two stories, and the lying primary is replaced", async () => {
  const run = await freePlay("pbft");
  makeLiar(run, 0);
  run.act(write(42));
  assert.match(run.next().watch, /tells node 1 that it is number 1, and nodes 2 and 3 that it is number 2/);
  const { messages } = run.paint("cluster", FREE_SIZES.laptop);
  assert.equal(messages.filter(({ label }) => label.includes("Lie: no. 2 is x = 42")).length, 2);
  assert.equal(run.next().headline, "The backups accept your x = 42 under different numbers");
  assert.ok(textsOf(run, "phases").includes("no. 2"));
  const rest = headlinesOf(run);
  assert.ok(rest.includes("Node 1 becomes the primary of view 1"), rest.join("\n"));
  assert.deepEqual(
    viewsOf(run)
      .slice(1)
      .map(({ view, executed, machine }) => [view, executed, machine.x]),
    Array(3).fill([1, 2, 42]),
  );
  assert.deepEqual(run.player.simulation.violations(), []);
});

/** Lets time pass, and has the oracle judge words and table every few milliseconds. Returns the headlines. */
function judged(run, ms) {
  return Array.from({ length: ms / 5 }, () => {
    run.player.seek(run.player.now + 5.01);
    const story = run.story();
    const drawing = run.paint("cluster", FREE_SIZES.laptop, story);
    judgeRun(oracle, run, story, [{ picture: "cluster", size: "laptop", drawing }]);
    return story.headline;
  });
}

test("headline and table follow the open request, although a replica is stuck at an earlier one", async () => {
  const run = await freePlay("pbft");
  run.act(write(42));
  judged(run, 35);
  run.act({ do: "crash", node: 0 });
  judged(run, 100);
  run.act({ ...write(43), node: 1 });
  judged(run, 300);
  run.act([
    { do: "restart", node: 0 },
    { do: "isolate", node: 0 },
  ]);
  run.act({ ...write(44), node: 0 });
  assert.ok(judged(run, 130).includes("Your x = 44 is prepared as number 3"));
  for (const size of Object.values(FREE_SIZES)) {
    const texts = run.paint("cluster", size).texts.map(({ text }) => text);
    for (const title of ["pre-prepare", "prepare", "commit"]) assert.ok(texts.includes(title), title);
    assert.ok(texts.some((text) => /^(number |no\. |#)3$/.test(text)));
  }
});

test("a new cluster offers a lying primary, and the votes in the words are those in the table", async () => {
  const run = await freePlay("pbft");
  const offer = (size) => run.paint("cluster", size).controls.find(({ name }) => name === "offer");
  assert.ok(offer(FREE_SIZES.phone));
  run.act(offer(FREE_SIZES.laptop).buttons[0].press());
  assert.equal(offer(FREE_SIZES.laptop), undefined);
  assert.equal(judged(run, 400).at(-1), "View 1: node 1 is the primary");
});

test("a lie reaches only the chosen nodes", async () => {
  for (const lie of ["equivocate", "forge", "silent"]) {
    const run = await freePlay("pbft");
    makeLiar(run, 0, { lie, [lie]: "2" });
    run.act(write(42));
    run.player.seek(run.player.now + 25);
    const hasFirst = viewsOf(run).map(({ log }) => Boolean(log[0]?.digest));
    assert.deepEqual(hasFirst, [true, true, false, true], lie);
  }
});

test("two liars work together, and the second request breaks agreement", async () => {
  const run = await freePlay("pbft");
  makeLiar(run, 0);
  assert.match(makeLiar(run, 3).watch, /works with node 0\. 2 of 4 replicas are faulty/);
  run.act(write(42));
  // A little later, the honest replicas would bring each other up to date.
  assert.match(run.stops(8).at(-1).headline, /^You accept the result/);
  run.act(write(43));
  assert.ok(headlinesOf(run).includes("Nodes 1 and 2 have executed different requests as number 2"));
});

test("a single replica is counted in the singular", async () => {
  const run = await freePlay("pbft", { nodes: 1 });
  assert.match(makeLiar(run, 0).watch, /1 of 1 replica is faulty/);
});

test("a crashed primary is replaced once a request waits", async () => {
  const run = await freePlay("pbft");
  assert.match(run.act({ do: "crash", node: 0 }).watch, /once a request waits too long/);
  run.act(write(42));
  const headlines = headlinesOf(run);
  assert.ok(headlines.includes("Nodes 1, 2 and 3 time out and ask for view 1"), headlines.join("\n"));
  assert.match(headlines.at(-1), /^You accept the result “ok”/);
});

test("in the first ready scenario, a crash of the primary leads to a view change", async () => {
  const director = await guided(lessonsOf("pbft")[0]);
  director.goTo(0);
  const run = new FreeRun(director);
  run.act({ do: "crash", node: 0 });
  assert.ok(headlinesOf(run).includes("Node 1 becomes the primary of view 1"));
});

test("a request that cannot finish says why, and so does each replica", async () => {
  for (const [faults, why] of [
    [
      [
        {
          do: "partition",
          groups: [
            [0, 1],
            [2, 3],
          ],
        },
      ],
      /No replica reaches more than 2 of the 4/,
    ],
    [[2, 3].map((node) => ({ do: "crash", node })), /Only 2 of 4 replicas are running/],
    [
      [
        { do: "crash", node: 3 },
        { do: "conduct", node: 2, ways: ["silent"] },
      ],
      /node 3 has crashed and node 2 withholds/,
    ],
  ]) {
    const run = await freePlay("pbft");
    run.act(faults);
    run.act(write(42));
    run.next();
    run.next();
    assert.match(
      waitingWords(run.view, momentOf(run.player), 1),
      /It has 2 of the 3 matching votes that it needs, and none from nodes 2 and 3/,
    );
    assert.match(run.stops().find(({ kind }) => kind === "stuck").why, why);
  }
});

test("without the commit phase, no commit is sent, drawn or named", async () => {
  const run = await freePlay("pbft", { options: { mutant: "no_commit_phase" } });
  run.act(write(42));
  assert.ok(headlinesOf(run).includes("All 4 replicas prepare and execute your x = 42 as number 1"));
  const { simulation, position } = run.player;
  assert.ok(!simulation.trace(0, position).some(({ name }) => /^commit/i.test(name)));
  for (const picture of ["cluster", "phases"]) assert.doesNotMatch(textsOf(run, picture).join(), /commit/i);
});

test("a fault that leaves no quorum says so at once", async () => {
  for (const second of [0, 2]) {
    const run = await freePlay("pbft");
    run.act({ do: "crash", node: 3 });
    assert.doesNotMatch(run.story().watch, /PBFT needs/);
    run.act({ do: "crash", node: second });
    assert.match(run.story().watch, /^Only 2 of 4 replicas are running\. PBFT needs 3/);
  }
  const run = await freePlay("pbft");
  run.act({
    do: "partition",
    groups: [
      [0, 1],
      [2, 3],
    ],
  });
  assert.match(run.story().watch, /^No replica reaches more than 2 of the 4/);
});

test("a replaced primary restarts in its old view", async () => {
  const run = await freePlay("pbft");
  run.act({ do: "crash", node: 0 });
  run.act(write(42));
  run.stops();
  run.act({ do: "restart", node: 0 });
  assert.match(run.story().watch, /primary of view 0\. It does not know yet that node 1 has begun view 1/);
});
