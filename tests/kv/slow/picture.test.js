// What the pictures of the key-value store must show.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint } from "../../../www/run/picture/paint.js";
import { SIZES, directorOf, faultsOf, guided, lessonsOf, painted } from "../../common/lessons.js";
import { quorumAt, textsIn, textsOfNode } from "../../common/reading.js";
import { sampleOf } from "../../common/sample.js";

const lessons = lessonsOf("kv");

/** Paints a moment between steps, so that only the state decides what is drawn. */
async function drawn(lesson, ms, { rule = -1, picture = "replicas" } = {}) {
  const director = await guided(
    lessons.find(({ name }) => name === lesson),
    rule,
  );
  director.player.seek(ms);
  director.player.frame();
  director.player.judge(0);
  return painted(director, SIZES.laptop, picture);
}

test("the quorums hold the nodes that have responded, and the shared one is named", async () => {
  const drawing = await drawn("quorums-overlap", 280);
  assert.deepEqual(quorumAt(drawing, "write quorum"), [0, 1, 2]);
  assert.deepEqual(quorumAt(drawing, "read quorum"), [2, 3, 4]);
  assert.deepEqual(
    [0, 1, 2, 3, 4].filter((id) => textsOfNode(drawing, id).includes("In both quorums")),
    [2],
  );
  assert.deepEqual(textsIn(drawing, "client 1"), ["Client 1", "read Rome"]);
});

test("a stale read stands beside the write that it missed", async () => {
  const drawing = await drawn("quorums-overlap", 270, { rule: 0 });
  assert.deepEqual(quorumAt(drawing, "read quorum"), [3, 4]);
  assert.deepEqual(textsIn(drawing, "client 1"), ["Client 1", "read Paris", "missed Rome"]);
});

test("a read that misses an unconfirmed write is not stale", async () => {
  assert.deepEqual(textsIn(await drawn("seen-then-unseen", 600), "client 1"), ["Client 1", "read 10"]);
});

test("siblings have their whole vectors, and a dropped one says so", async () => {
  const kept = await drawn("two-themes", 400);
  assert.deepEqual(
    [1, 2].map((k) => textsIn(kept, `version ${k} at 0`).at(-1)),
    ["node 0: 1", "node 1: 1"],
  );
  const lost = await drawn("two-themes", 285, { rule: 0 });
  assert.deepEqual(textsIn(lost, "version 1 at 0"), ["theme dark", "Dropped"]);
});

test("a hint names its node", async () => {
  assert.ok(textsOfNode(await drawn("stand-in", 900), 2).includes("Holds a hint for node 4"));
});

test("vectors are compared cell by cell, or by their dots where cells would mislead", async () => {
  const plain = await drawn("what-came-before", 700, { picture: "vectors" });
  const signs = plain.texts.map(({ text }) => text).filter((text) => /^\d [<=>] \d$/.test(text));
  assert.deepEqual(signs, ["1 < 2", "0 = 0", "0 = 0", "2 > 1", "0 < 1", "0 < 1"]);
  assert.deepEqual(
    [1, 2].map((k) => textsIn(plain, `result ${k}`)[0]),
    ["“draft, mended” is newer", "Concurrent"],
  );
  const dotted = await drawn("sibling-cure", 170, { picture: "vectors" });
  assert.equal(textsIn(dotted, "result 1")[0], "Concurrent");
});

test("both pictures are whole at any moment, and at any size of the cluster", async () => {
  const busy = [
    [1, { n: 1, r: 1, w: 1 }],
    [3, { clocks: "client_vv" }],
    [5, { clocks: "server_vv" }],
    [7, { resolver: "lww" }],
    [13, { n: 13, r: 7, w: 7 }],
    [100, {}],
  ].map(([nodes, options]) => ({
    ...{
      version: 2,
      protocol: "kv",
      nodes,
      options,
      until_ms: 700,
      clients: { count: Math.min(nodes + 1, 9) },
    },
    script: [...Array(nodes).keys()].map((node) => ({ at_ms: 600, do: "crash", node })),
  }));
  const folder = "www/content/counterexamples/kv";
  const broken = readdirSync(folder).map((file) => JSON.parse(readFileSync(`${folder}/${file}`, "utf8")));
  const faults = [];
  for (const scenario of sampleOf([...busy, ...broken, ...lessons.map((lesson) => lesson.scenario)])) {
    const director = await directorOf(scenario);
    for (const share of [0, 0.3, 0.55, 1]) {
      director.player.seek(share * scenario.until_ms);
      for (const picture of ["replicas", "vectors"])
        for (const [where, size] of Object.entries(SIZES)) {
          const drawing = painted(director, size, picture);
          const missing = [...Array(scenario.nodes ?? 0).keys()].filter(
            (id) => !drawing.parts.has(`node ${id}`),
          );
          for (const fault of [...faultsOf(drawing), ...missing.map((id) => `no node ${id}`)])
            faults.push(`${scenario.title ?? scenario.nodes}, ${share}, ${picture}, ${where}: ${fault}`);
        }
    }
    director.player.simulation.free();
  }
  assert.deepEqual(faults.slice(0, 20), []);
});

test("both pictures show what a client has read", async () => {
  const director = await guided(lessons.find(({ name }) => name === "quorums-overlap"));
  director.goTo(director.steps.findIndex(({ name }) => name === "Client gets Rome"));
  const replicas = painted(director, SIZES.presented);
  assert.deepEqual(
    replicas.messages.flatMap(({ label }) => label || []),
    ["Result Rome, from node 4 to client 1", "I have Rome, from node 2 to node 4"],
  );
  for (const { texts } of [replicas, painted(director, SIZES.presented, "vectors")])
    assert.match(texts.map(({ text }) => text).join(" "), /Client 1 read Rome/);
});

test("a step can hide the vectors, or the result of their comparison", async () => {
  const { player, view } = await directorOf(lessons.find(({ name }) => name === "what-came-before").scenario);
  player.seek(390);
  player.frame();
  const words = (picture, focus) =>
    paint(view, picture, momentOf(player, { mark: { focus } }), SIZES.laptop)
      .texts.map(({ text }) => text)
      .join();
  for (const [picture, focus, hidden] of [
    ["replicas", { vectors: false }, /vector/],
    ["vectors", { results: false }, /newer|replaced/],
  ]) {
    assert.match(words(picture, {}), hidden);
    assert.doesNotMatch(words(picture, focus), hidden);
  }
});

test("the steps show the quorums overlap, and then compare the vectors", async () => {
  const director = await guided(lessons.find(({ name }) => name === "quorums-overlap"));
  const drawnAt = (step) => {
    director.goTo(step);
    return painted(director, SIZES.laptop)
      .texts.map(({ text }) => text)
      .join(" ");
  };
  const overlap = drawnAt(4);
  assert.match(director.guide.story().headline, /Node 2 is in both quorums/);
  for (const words of [/Write quorum for “Rome”/, /Read quorum/, /In both quorums/])
    assert.match(overlap, words);
  assert.match(drawnAt(5), /“Rome” is newer/);
});
