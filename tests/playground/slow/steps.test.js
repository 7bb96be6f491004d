// Each ready scenario has steps whose events happen, and each step has a picture that shows what it marks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { stepsPath } from "../../../tools/lessons.js";
import { picturesOf } from "../../../www/run/picture/paint.js";
import { scenarioOf } from "../../../www/run/story/director.js";
import { dataFileAt } from "../../../www/system/data-file.js";
import { PROTOCOLS, SIZES, directorOf, faultsOf, guided, lessonsOf, painted } from "../../common/lessons.js";

const WORDS_MAX = { name: 3, headline: 10, why: 24, opening: 24, recap: 40, firstScreen: 85 };
const MANUAL = "docs/authoring/scenario.md";
const PBFT_NODES_MAX = 31;
const wordsIn = (text) => text.split(" ").length;

/** A fault is the path of a field in the steps of a variant, and what to do about it. */
function wordFaults({ steps, recap, rule }) {
  const faults = steps.flatMap((step, k) =>
    ["name", "headline", "why"]
      .filter((field) => wordsIn(step[field]) > WORDS_MAX[field])
      .map((field) => [["steps", k, field], `Shorten this to ${WORDS_MAX[field]} words.`]),
  );
  if (steps.length < 2) return [[["steps"], "Write at least two steps."]];
  if (wordsIn(`${steps[0].headline} ${steps[0].why}`) > WORDS_MAX.opening)
    faults.push([
      ["steps", 0],
      `Shorten the first step's “headline” and “why” to ${WORDS_MAX.opening} words in all.`,
    ]);
  if (wordsIn(recap) > WORDS_MAX.recap || /^(Yes|No)[.,:]|^$/.test(recap))
    faults.push([
      [rule < 0 ? "answer" : "then"],
      `Write a statement of at most ${WORDS_MAX.recap} words that does not begin with “Yes” or “No”.`,
    ]);
  return faults;
}

function pictureFaults(director, index) {
  director.goTo(index);
  const path = ["steps", index];
  const offered = picturesOf(director.view, director.player.scenario.options).map(([picture]) => picture);
  const own = director.picture ?? offered[0];
  if (!offered.includes(own))
    return [[path, `There is no picture “${own}”. Choose one of: ${offered.join(", ")}.`]];
  return Object.entries(SIZES).flatMap(([where, size]) =>
    offered.flatMap((picture) => {
      const drawing = painted(director, size, picture);
      // A step marks the parts of its own picture. A small picture may leave out a note or a label.
      if (picture !== own || !["laptop", "presented"].includes(where)) drawing.problems = [];
      return faultsOf(drawing).map((fault) => [
        path,
        `In the picture “${picture}” at the size “${where}”, ${fault}. Change this step's “mark” or “when”.`,
      ]);
    }),
  );
}

/** The steps of the scenario, or of its variant without a rule. */
async function variantFaults(lesson, rule) {
  const director = await guided(lesson, rule).catch((error) => error);
  if (director instanceof Error) return [await startFault(lesson, rule, director)];
  const faults = [...wordFaults(director), ...director.steps.flatMap((_, k) => pictureFaults(director, k))];
  const { player } = director;
  const shown = player.violationNow;
  player.seek(player.scenario.until_ms);
  player.frame();
  player.judge(0);
  if (player.violationNow && !shown)
    faults.push([
      ["steps"],
      `The steps end before the violation at ${player.violationNow.at_ms} ms. Add a step that shows it.`,
    ]);
  player.simulation.free();
  return faults;
}

/** Finds the first step that cannot be placed. If none is to blame, the simulator has refused the run. */
async function startFault(lesson, rule, { message }) {
  const { steps } = rule < 0 ? lesson.guide : lesson.rules[rule];
  const starts = (count) =>
    guided({ scenario: scenarioOf(lesson, rule), rules: [], guide: { steps: steps.slice(0, count) } }).then(
      () => true,
      () => false,
    );
  let count = 0;
  while (count < steps.length && (await starts(count))) count++;
  if (count === 0) return [rule < 0 ? [] : ["without"], `The simulator refuses this run: ${message}`];
  const advice =
    "Select an event that follows the previous step's, and comes before “until_ms”. Check the spelling of its names.";
  return [["steps", count - 1, "when"], `${message} ${advice}`];
}

for (const protocol of PROTOCOLS) {
  const lessons = lessonsOf(protocol);

  for (const lesson of lessonsOf(protocol))
    test(`${protocol}/${lesson.name} has steps that are drawn whole, with and without its rules`, async () => {
      const path = stepsPath(protocol, lesson.name);
      assert.ok(lesson.guide, `Write the steps of this scenario into ${path}. See ${MANUAL}.`);
      const file = dataFileAt(path);
      assert.ok(file.value.answer, `Give ${path} its “answer” and its “rules”. See ${MANUAL}.`);
      const faults = [];
      for (let rule = -1; rule < lesson.rules.length; rule++)
        for (const [inner, words] of await variantFaults(lesson, rule))
          faults.push(`${file.placeOf(rule < 0 ? inner : ["rules", rule, ...inner])}: ${words}`);
      assert.ok(faults.length === 0, faults.join("\n"));
    });

  test(`${protocol}: the gallery knows the first scenarios to try`, () => {
    const ranked = lessons.filter(({ guide }) => guide?.first);
    const ranks = [1, 2, 3, 4, 5].slice(0, lessons.length);
    assert.deepEqual(
      ranked.map(({ guide }) => guide.first).sort(),
      ranks,
      `Give each of the ranks ${ranks.join(", ")} to one steps file, as “first”. They now have: ${ranked.map(({ name, guide }) => `${name} ${guide.first}`).join(", ")}.`,
    );
  });

  test(`${protocol}: small, large and partitioned clusters are drawn without overlaps`, async () => {
    const faults = [];
    for (const nodes of [4, 7, 13, protocol === "pbft" ? PBFT_NODES_MAX : 40]) {
      const ids = [...Array(nodes).keys()];
      const script = [
        {
          at_ms: 300,
          do: "partition",
          groups: [ids.filter((id) => id % 3), ids.filter((id) => id % 3 === 0)],
        },
        { at_ms: 350, do: "crash", node: 1 },
      ];
      const director = await directorOf({
        version: 2,
        protocol,
        nodes,
        seed: 1,
        clients: { count: 2 },
        script,
      });
      for (const ms of [0, 290, 420]) {
        director.player.seek(ms);
        for (const [picture] of picturesOf(director.view, director.player.scenario.options))
          for (const [where, size] of Object.entries(SIZES)) {
            const drawing = painted(director, size, picture);
            // The smallest picture may leave out a note.
            if (where === "compared") drawing.problems = [];
            for (const fault of faultsOf(drawing))
              faults.push(`${nodes} nodes, ${ms} ms, ${picture}, ${where}: ${fault}`);
          }
      }
      director.player.simulation.free();
    }
    assert.deepEqual(faults.slice(0, 20), []);
  });
}

test("a step whose event does not happen is refused by name", async () => {
  const [lesson] = lessonsOf("raft");
  const steps = [{ name: "Never", when: { name: "crash", node: 99 }, headline: "", why: "" }];
  await assert.rejects(guided({ ...lesson, guide: { steps } }), /The step “Never” .* does not happen/);
});

test("each protocol opens with few words in its headline, picture and steps", async () => {
  for (const protocol of PROTOCOLS) {
    const director = await guided(lessonsOf(protocol)[0]);
    director.start();
    const { texts } = painted(director, SIZES.laptop);
    const { headline, watch } = director.guide.story();
    const names = director.steps.map(({ name }) => name);
    // A label that repeats, such as “term 1” in each cell of a log, is read once.
    const all = [headline, watch, ...names, ...new Set(texts.map(({ text }) => text))].join(" ");
    const words = all.split(/\s+/).filter((word) => /\p{L}/u.test(word));
    assert.ok(words.length <= WORDS_MAX.firstScreen, `${protocol} opens with ${words.length} words`);
  }
});
