// What the default picture shows of two-phase commit, of counters and sets, and of any state.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint } from "../../../www/run/picture/paint.js";
import { fieldRows } from "../../../www/protocols/default/contents.js";
import { clusterPicture } from "../../../www/protocols/default/picture.js";
import { Program } from "../../../www/exercises/runtime/program.js";
import { setOwnCodeLoader } from "../../../www/wasm/simulator.js";
import { SIZES, directorOf, faultsOf, lessonsOf, painted } from "../../common/lessons.js";
import { textsOfNode } from "../../common/reading.js";

async function at(protocol, name, ms) {
  const director = await directorOf(lessonsOf(protocol).find((lesson) => lesson.name === name).scenario);
  director.player.seek(ms);
  return director;
}

const wordsOf = ({ texts }) => texts.map(({ text }) => text).join(" | ");

test("nodes show roles and labelled fields, and messages what they carry", async () => {
  const asking = painted(await at("commit", "all-agree", 25), SIZES.laptop);
  assert.deepEqual(textsOfNode(asking, 0), ["Node 0", "Coordinator", "none"]);
  assert.ok(asking.messages.some(({ label }) => label === "Vote request places 2, from node 0 to node 1"));
  const voted = painted(await at("commit", "all-agree", 35), SIZES.laptop);
  assert.deepEqual(textsOfNode(voted, 1), ["Node 1", "In doubt", "7", "2"]);
  assert.match(wordsOf(voted), /Decision \| Free places \| Places reserved/);
});

test("a counter shows its value and each node's changes", async () => {
  const drawing = painted(await at("crdt", "two-payments", 400), SIZES.laptop);
  assert.equal(textsOfNode(drawing, 0).slice(2).join(" "), "−60 +100 −80 −80");
  assert.match(
    wordsOf(drawing),
    /account \| Added at node 0 \| Subtracted at node 1 \| Subtracted at node 2/,
  );
});

test("any state stays text and stays in its cell, and the field that differs is kept", async () => {
  const { player } = await at("commit", "all-agree", 0);
  player.frame();
  const same = Object.fromEntries([..."abcdefgh"].map((key) => [`<i>${key.repeat(90)}`, "<b>W".repeat(500)]));
  const detail = (id) => ({ status: "up", view: { saved: null, memory: { ...same, count: id + 40 } } });
  const view = { pictures: { cluster: clusterPicture(fieldRows([])) } };
  for (const size of Object.values(SIZES)) {
    const moment = { ...momentOf(player), detail, memoUntilEvent: (read) => read(moment) };
    const drawing = paint(view, "cluster", moment, size);
    assert.deepEqual(faultsOf(drawing), []);
    assert.doesNotMatch(drawing.markup.cards, /<[ib]>/);
    assert.ok(textsOfNode(drawing, 2).includes("42"), `${size.width} px: ${textsOfNode(drawing, 2)}`);
  }
});

test("the steps of a learner's own code show its variables and messages", async () => {
  // The code runs in this process instead of the sandbox.
  const shownRun = (Simulation, scenario) => new Simulation(scenario);
  setOwnCodeLoader(async () => ({ known: new Program({ traced: true }), shownRun }));
  const read = (path) => JSON.parse(readFileSync(`www/content/${path}/pass-it-on.json`, "utf8"));
  const lesson = { scenario: read("exercises/free"), guide: read("steps/custom"), rules: [] };
  const director = await directorOf(lesson.scenario, lesson);
  const drawings = director.steps.map((_, k) => (director.goTo(k), painted(director, SIZES.laptop)));
  assert.deepEqual(drawings.flatMap(faultsOf), []);
  assert.deepEqual(textsOfNode(drawings[1], 1), ["Node 1", "1"]);
  assert.match(wordsOf(drawings[1]), /\| count \|/);
  assert.ok(drawings[1].messages.some(({ label }) => label === "Pass count 2, from node 1 to node 2"));
});
