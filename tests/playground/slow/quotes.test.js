// A reader of a search hit or a definition sees nothing around it. So each must be true alone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readLessons } from "../../../tools/lessons.js";
import { searchIndex } from "../../../tools/search-entries.js";
import { Finder } from "../../../www/common/search/finder.js";
import { MEANINGS } from "../../../www/common/search/glossary.js";
import { passagesOf } from "../../../www/common/search/passages.js";
import { figuresOf, scenarioOf } from "../../../www/extras/course/article/parts.js";
import { verifyChapter } from "../../../www/extras/course/article/verify.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { violationsOf } from "../../../www/run/story/goal.js";
import { readJson } from "../../../www/system/files.js";
import { startRuns, withSimulation } from "../../../www/wasm/simulator.js";
import { started } from "../../common/modules.js";
import { chapterFile, sourceOf } from "../../course/chapter-player.js";

const index = searchIndex(assert.ifError);
const { entries } = index;

async function reportOf(scenario) {
  await started(scenario.protocol);
  await startRuns(scenario.protocol);
  return withSimulation(scenario.protocol, scenario, (simulation) => {
    simulation.advance_ms(scenario.until_ms);
    return simulation.report();
  });
}

test("no quote of the course begins by pointing back", () => {
  const pointsBack =
    /^(That|This(?! chapter)|These|Those|It|They|Then|Such|So(?! far)|But|And|Yet|The same|Both)\b/;
  const quotes = entries.flatMap(({ kind, passages }) => (kind === "section" ? passages : []));
  assert.deepEqual(
    quotes.filter((quote) => pointsBack.test(quote)),
    [],
  );
});

/** A step and a scenario in which the protocol is correct, and an assumption fails: of the clocks, and of the liars. */
const LIMITS = ["clock", "wrong-reply"];

for (const name of readJson("www/content/course/chapters/index.json"))
  test(`in “${name}”, each quote of a wrong answer or of a figure that breaks a rule says so`, async () => {
    const source = await sourceOf(chapterFile(name));
    const { chapter } = source;
    const violating = new Set();
    verifyChapter(source, ({ player }, path) => {
      if (violationsOf(player).length > 0) violating.add(chapter.steps[path[1]]);
    });
    const silent = figuresOf(chapter).filter(({ figure, step }) => {
      const entry = entries.find(({ href }) => href === `#/learn?chapter=${name}&step=${step.name}`);
      if (!entry) return false;
      assert.equal(entry.passages.length, passagesOf(step).length);
      if (step.choice) {
        const quote = entry.passages.find((each) => each.includes(figure.why.replaceAll(/[*`]/g, "")));
        const question = step.choice.question.replaceAll(/[*`]/g, "");
        return !quote.startsWith(`${question} ${figure.breaks ? "A wrong answer" : "Right"}:`);
      }
      const isBroken = violating.has(step) || scenarioOf(chapter, figure.run).options?.mutant;
      const told = entry.passages.slice(0, entry.passages.length - (step.then?.length ?? 0));
      return isBroken && !LIMITS.includes(step.name) && !told.every((each) => /deliberate bug/.test(each));
    });
    assert.deepEqual(
      silent.map(({ step }) => step.name),
      [],
    );
  });

test("a hit on a run says which rule it lacks, and opens at the recap that it quotes", async () => {
  const finder = await Finder.of(index);
  const lessonsOf = new Map();
  const silent = [];
  for (const entry of entries.filter(({ kind }) => kind === "run" || kind === "variant")) {
    const { href, passage } = finder.hitOf(entry, [[["any", 1]]]);
    const { page, lesson: name, rule, step, counterexample } = parseRoute(href);
    if (rule || counterexample) assert.ok(entry.change, href);
    if (!name) continue;
    const lessons = lessonsOf.getOrInsertComputed(page, () => readLessons(page, assert.ifError));
    const { scenario, answer, rules, guide } = lessons.find((each) => each.name === name);
    assert.equal(passage, step === "recap" ? (rule ? rules[rule - 1].then : answer) : scenario.about, href);
    if (step) assert.ok((rule ? rules[rule - 1] : guide).steps.length > 0, href);
    if (entry.change || page === "custom" || LIMITS.includes(name)) continue;
    if (scenario.options?.mutant || (await reportOf(scenario)).violations.length > 0) silent.push(href);
  }
  assert.deepEqual(silent, []);
});

const meaningOf = (term) => MEANINGS.find((each) => each.term === term).means;

test("the retry of an idempotent write is safe only with sessions, as the glossary says", async () => {
  const scenario = readJson("tests/data/retried-write.json");
  assert.equal((await reportOf(scenario)).linearizable, false);
  assert.equal((await reportOf({ ...scenario, options: { sessions: true } })).linearizable, true);
  assert.match(meaningOf("idempotent"), /does not make a retry safe/);
});
