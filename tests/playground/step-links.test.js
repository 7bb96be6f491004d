// A link names a step by its id, so it survives new words and new steps. Each released link still finds its step.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { stepsPath } from "../../tools/lessons.js";
import { findStep, goToPlace, lessonFields, ruleIndex, stepField } from "../../www/run/links/place.js";
import { parseRoute } from "../../www/run/links/route.js";
import { guided, lessonsOf } from "../common/lessons.js";
import { names } from "../common/link-names.js";

const splitVote = lessonsOf("raft").find(({ name }) => name === "split-vote");
const reworded = (steps) => steps.map((step) => ({ ...step, name: "Other words" }));

test("each released name of a step is the id of that step", () => {
  const lessons = {};
  for (const [link, released] of Object.entries(names.steps)) {
    const { page, lesson: name, rule } = parseRoute(link);
    const lesson = (lessons[page] ??= lessonsOf(page)).find((each) => each.name === name);
    const variant = lesson && (rule ? lesson.rules[ruleIndex(lesson, rule)] : lesson.guide);
    const steps = reworded(variant?.steps ?? []);
    const ids = released.split(" ");
    assert.deepEqual(
      steps.filter((_, k) => ids.some((id) => findStep(steps, id) === k)).map(({ id }) => id),
      ids,
      `${stepsPath(page, name)}: links to #/${link} carry the ids ${ids.join(", ")}. Keep them in this order, and add a new rule last.`,
    );
  }
});

test("each released step of a chapter keeps its name, which links, lectures and stored answers carry", () => {
  for (const [chapter, released] of Object.entries(names.chapters)) {
    const file = `www/content/course/chapters/${chapter}.json`;
    const { steps } = JSON.parse(readFileSync(file, "utf8"));
    const lost = released.filter((name) => !steps.some((step) => step.name === name));
    assert.deepEqual(lost, [], `${file}: keep the names ${lost.join(", ")}. Reword the “title” instead.`);
  }
});

test("a link to a step opens it after the steps were reworded and one was added", async () => {
  const before = await guided(splitVote);
  before.goTo(2);
  const fields = lessonFields(before);
  assert.equal(fields.step, "no-majority");
  const added = { id: "added", name: "No majority", when: "start", headline: "A", why: "B" };
  const after = await guided({ ...splitVote, guide: { steps: [added, ...reworded(splitVote.guide.steps)] } });
  assert.equal(goToPlace(after, { step: fields.step }), "");
  assert.deepEqual([after.guide.index, after.player.now], [3, before.player.now]);
  assert.deepEqual(lessonFields(after), fields);
});

test("a link can also have a step's number, its visible name, or the recap", () => {
  const steps = [
    { id: "a", name: "First" },
    { id: "b", name: "Node 2 wins" },
  ];
  const found = ["1", "2", "node-2-wins", "recap", "3", "0", "c", ""].map((it) => findStep(steps, it));
  assert.deepEqual(found, [0, 1, 1, 2, -1, -1, -1, -1]);
});

test("steps with the same id, or without one, get links of their own", () => {
  const steps = [{ id: "tie", name: "A" }, { name: "Tie" }, { name: "Recap" }, { name: "1" }];
  const indexes = [0, 1, 2, 3, 4];
  const fields = indexes.map((k) => stepField(steps, k));
  assert.deepEqual(fields, ["tie", "tie.2", "3", "4", "recap"]);
  assert.deepEqual(
    fields.map((field) => findStep(steps, field)),
    indexes,
  );
});

test("a link with a time opens paused at that time", async () => {
  const director = await guided(splitVote);
  director.player.play();
  assert.equal(goToPlace(director, parseRoute("#/raft?lesson=split-vote&at=123")), "");
  assert.deepEqual([director.player.now, director.player.playing], [123, false]);
});

test("a link names the rule that is left out, counted from 1", async () => {
  const { rule } = lessonFields(await guided(splitVote, 0));
  assert.deepEqual([rule, ruleIndex(splitVote, rule)], ["1", 0]);
});
