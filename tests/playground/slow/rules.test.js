// What the page says of each ready scenario: it has an answer, and a rule whose absence is seen in this very run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { stepsPath } from "../../../tools/lessons.js";
import { bothWays, without } from "../../../www/run/story/rules.js";
import { PROTOCOLS, lessonsOf } from "../../common/lessons.js";
import { started } from "../../common/modules.js";

const NO_CHANGE =
  "the run ends alike with and without this rule. Choose another “without”, or add the faults that show the harm to “also”.";
const STILL_BROKEN = "this rule is “missing”, so its “without” must put it back and prevent the violation.";

/** What a run comes to, as far as somebody who watches it sees it. @param {any} runs @param {any} scenario */
function outcomeOf(runs, scenario) {
  const sim = new runs.Simulation(scenario);
  sim.advance_ms(scenario.until_ms);
  const { violations, linearizable, blamed, history, availability, final } = sim.report();
  const elections = sim
    .trace(0, sim.length)
    .filter((/** @type {any} */ event) => event.class === "leadership").length;
  const tallies = sim.tallies();
  sim.free();
  const broken = [
    ...violations.map((/** @type {any} */ { at_ms }) => at_ms),
    ...(linearizable === false ? [history[blamed].return_ms] : []),
  ];
  const state = final.map(
    (/** @type {any} */ { view }) =>
      view.decided ??
      view.disk ??
      view.text ??
      view.keys?.map((/** @type {any} */ { values }) => values) ??
      view.role,
  );
  return { broken, sees: JSON.stringify([availability.answered, elections, state, tallies]) };
}

const lessons = PROTOCOLS.flatMap((protocol) =>
  lessonsOf(protocol).map((lesson) => ({ protocol, ...lesson })),
);

for (const { protocol, name, scenario, rules } of lessons) {
  test(`${protocol}/${name}: each rule is needed, and that is seen`, async () => {
    const runs = await started(protocol);
    /** @type {string[]} */
    const wrong = [];
    const file = stepsPath(protocol, name);
    const whole = outcomeOf(runs, scenario);
    if (rules.length === 0 || rules.length > 2) wrong.push(`${file}: give it one or two “rules”.`);
    for (const rule of rules) {
      const changed = without(scenario, rule);
      const said = `${file}, “${rule.rule}”`;
      assert.doesNotThrow(() => new runs.Simulation(changed).free(), `${said}: change its “without”.`);
      const { broken, sees } = outcomeOf(runs, changed);
      const [first = Infinity] = broken.sort((a, b) => a - b);
      if (rule.missing ? broken.length > 0 : broken.length === 0 && sees === whole.sees)
        wrong.push(`${said}: ${rule.missing ? STILL_BROKEN : NO_CHANGE}`);
      if (rule.missing && whole.broken.length === 0 && sees === whole.sees)
        wrong.push(`${said}: ${NO_CHANGE}`);
      const [kept, leftOut] = bothWays(scenario, rule);
      if (isDeepStrictEqual({ ...kept, title: "", about: "" }, { ...leftOut, title: "", about: "" }))
        wrong.push(`${said}: both sides of its comparison are the same run. Change “without”.`);
      if (first < (changed.open_ms ?? 0))
        wrong.push(
          `${said}: the run breaks at ${first} ms, before it opens. Put a lower “open_ms” into “without”.`,
        );
    }
    assert.ok(wrong.length === 0, wrong.join("\n"));
  });
}

/**
 * Results that a box may tell, and what has to have happened for them where playback stops.
 * @type {[says: RegExp, has: (happened: { broken: string[], reported: string }) => boolean][]}
 */
const RESULTS = [
  [
    /(?:Two|Both) values are chosen\.|gets? (?:B|its own one) chosen/,
    ({ broken }) => broken.includes("at most one value chosen"),
  ],
  [/chooses A while the others choose B/, ({ reported }) => / B is chosen/.test(reported)],
  [/Acceptors .* accept B/, ({ reported }) => new Set(reported.match(/Node \d+ accepts B/g)).size > 1],
  [/[Ee]xecuted? .*as number 1(?:,|\.)/, ({ broken }) => broken.includes("agreement")],
  [
    /(?:overwrites it|drop theirs|removes them|entries are lost|they are lost)/,
    ({ broken }) => broken.includes("state machine safety"),
  ],
  [/their logs diverge/, ({ broken }) => broken.includes("log matching")],
  [/writes disappear/, ({ broken }) => broken.includes("acknowledged is never lost")],
];

/** The actions that a box may name with their node, as the run tells them. */
const ACTIONS = /Node \d+ (?:accepts|proposes|executes slot) \w+/g;

for (const { protocol, name, scenario, rules } of lessons) {
  test(`${protocol}/${name}: where the run stops, its box tells what has happened by then`, async () => {
    const runs = await started(protocol);
    /** @type {string[]} */
    const early = [];
    for (const rule of rules) {
      const { violations, milestones } = runs.run(without(scenario, rule));
      if (violations.length === 0) continue;
      const stop = Math.min(...violations.map((/** @type {any} */ { at_ms }) => at_ms));
      const byThen = (/** @type {any} */ { at_ms }) => at_ms <= stop;
      const broken = violations.filter(byThen).map((/** @type {any} */ { invariant }) => invariant);
      const facts = [...milestones, ...violations].filter(byThen);
      const reported = facts.map((/** @type {any} */ { text }) => text).join("\n");
      // What may follow is no result.
      const said = rule.then.replaceAll(/\bIf [^.]*\./g, "");
      const wrong = RESULTS.some(([says, has]) => says.test(said) && !has({ broken, reported }));
      const undone = (said.match(ACTIONS) ?? []).filter(
        (/** @type {string} */ action) => !reported.includes(action),
      );
      if (wrong || undone.length > 0)
        early.push(
          `${stepsPath(protocol, name)}: playback stops at ${stop} ms. Let “then” say only what has happened by then: ${rule.then}`,
        );
    }
    assert.ok(early.length === 0, early.join("\n"));
  });
}

test("no ready scenario sends its reader to the options for a rule that its own button leaves out", () => {
  for (const { name, scenario } of lessons)
    assert.doesNotMatch(
      scenario.about ?? "",
      /“Break a rule”/,
      `Remove “Break a rule” from the “about” of ${name}.`,
    );
});

/** The last response of a scenario, with its first rule and without it. @param {string} protocol @param {string} name */
async function lastResponses(protocol, name) {
  const runs = await started(protocol);
  const { scenario, rules } = lessonsOf(protocol).find((lesson) => lesson.name === name);
  const pair = bothWays(scenario, rules[0]);
  return pair.map((scenario) => runs.run(scenario).history.at(-1).result ?? null);
}

test("where no property breaks without the rule, a client sees the harm", async () => {
  const values = async (/** @type {string} */ name) =>
    (await lastResponses("kv", name)).map(({ found }) => found.values);
  assert.deepEqual(await values("newcomer"), [[0], []]);
  assert.deepEqual(await values("clock-skew"), [[12, 15], [10]]);
  assert.deepEqual(await lastResponses("pbft", "slow-primary"), ["ok", null]);
});

test("a rule names its mutant where the headlines look for it", () => {
  for (const { name, rules } of lessonsOf("locks"))
    for (const rule of rules)
      assert.equal(
        rule.without.options?.machine?.mutant,
        undefined,
        `${name}: move “mutant” from “machine” to “options”.`,
      );
});
