// Each ready scenario has steps whose events happen, and each step has a picture that shows what it marks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { picturesOf } from "../../www/run/picture/paint.js";
import { PROTOCOLS, SIZES, directorOf, faultsOf, guided, lessonsOf, painted } from "./lessons.js";

const WORDS_MAX = { name: 3, headline: 10, why: 24, opening: 24, recap: 40 };
const PBFT_NODES_MAX = 31;
const wordsIn = (text) => text.split(" ").length;

function wordFaults({ steps, recap }) {
  const faults = steps.flatMap((step) =>
    ["name", "headline", "why"].flatMap((field) =>
      step[field] && wordsIn(step[field]) <= WORDS_MAX[field]
        ? []
        : `“${step.name}”: ${field} is empty or too long`,
    ),
  );
  if (steps.length < 2) return ["fewer than two steps"];
  if (wordsIn(`${steps[0].headline} ${steps[0].why}`) > WORDS_MAX.opening)
    faults.push("the first step is too long");
  if (wordsIn(recap) > WORDS_MAX.recap || /^(Yes|No)[.,:]|^$/.test(recap))
    faults.push("the recap is no short statement");
  return faults;
}

function pictureFaults(director, index) {
  director.goTo(index);
  const { name } = director.steps[index];
  const offered = picturesOf(director.view, director.player.scenario.options).map(([picture]) => picture);
  const own = director.picture ?? offered[0];
  if (!offered.includes(own)) return [`“${name}”: no picture “${own}”`];
  return Object.entries(SIZES).flatMap(([where, size]) =>
    offered.flatMap((picture) => {
      const drawing = painted(director, size, picture);
      // A step marks the parts of its own picture. A small picture may leave out a note or a label.
      if (picture !== own || !["laptop", "presented"].includes(where)) drawing.problems = [];
      if (drawing.messages.some(({ label }) => !label)) drawing.problems.push("a message has no label");
      return faultsOf(drawing).map((fault) => `“${name}”, ${picture}, ${where}: ${fault}`);
    }),
  );
}

for (const protocol of PROTOCOLS) {
  const lessons = lessonsOf(protocol);

  for (const lesson of lessons)
    test(`${protocol}/${lesson.name} has steps that are drawn whole, with and without its rules`, async () => {
      assert.ok(lesson.guide?.idea, "it has no steps, or no idea for the gallery");
      const faults = [];
      for (let rule = -1; rule < lesson.rules.length; rule++) {
        const director = await guided(lesson, rule);
        const own = [
          ...wordFaults(director),
          ...director.steps.flatMap((_, k) => pictureFaults(director, k)),
        ];
        const { player } = director;
        const shown = player.violationNow;
        player.seek(player.scenario.until_ms);
        player.frame();
        player.judge(0);
        if (player.violationNow && !shown) own.push("the steps end before the violation");
        faults.push(...own.map((fault) => (rule < 0 ? fault : `rule ${rule + 1}: ${fault}`)));
        player.simulation.free();
      }
      assert.deepEqual(faults, []);
    });

  test(`${protocol}: the gallery knows the first scenarios to try`, () => {
    const ranks = lessons.flatMap(({ guide }) => guide?.first ?? []).sort();
    assert.deepEqual(ranks, [1, 2, 3, 4, 5].slice(0, lessons.length));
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
