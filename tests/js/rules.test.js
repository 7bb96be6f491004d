// What the page says of each ready scenario: it has an answer, and a rule whose absence is seen in this very run.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { bothWays, without } from "../../www/run/story/rules.js";
import { started } from "./modules.js";

const read = (/** @type {string} */ path) => JSON.parse(readFileSync(path, "utf8"));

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

for (const file of readdirSync("www/content/points")) {
  const protocol = file.replace(".json", "");
  test(`a rule of each scenario of ${protocol} is needed, and that is seen`, async () => {
    const runs = await started(protocol);
    const points = read(`www/content/points/${file}`);
    const names = read(`www/content/scenarios/${protocol}/index.json`);
    assert.deepEqual(Object.keys(points), names);
    /** @type {string[]} */
    const wrong = [];
    for (const name of names) {
      const scenario = read(`www/content/scenarios/${protocol}/${name}.json`);
      const { answer, rules } = points[name];
      const whole = outcomeOf(runs, scenario);
      if (!answer || rules.length === 0 || rules.length > 2) wrong.push(`${name} lacks an answer or a rule`);
      for (const rule of rules) {
        const changed = without(scenario, rule);
        const { broken, sees } = outcomeOf(runs, changed);
        const said = `${name}, “${rule.rule}”`;
        const [first = Infinity] = broken.sort((a, b) => a - b);
        if (rule.missing ? broken.length > 0 : broken.length === 0 && sees === whole.sees)
          wrong.push(`${said}: nothing is seen of it, or it does not help`);
        if (rule.missing && whole.broken.length === 0 && sees === whole.sees)
          wrong.push(`${said}: it changes nothing`);
        const [kept, leftOut] = bothWays(scenario, rule);
        if (isDeepStrictEqual({ ...kept, title: "", about: "" }, { ...leftOut, title: "", about: "" }))
          wrong.push(`${said}: it is compared with itself`);
        if (first < (changed.open_ms ?? 0)) wrong.push(`${said}: it breaks at ${first} ms, before it opens`);
      }
    }
    assert.deepEqual(wrong, []);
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

for (const file of readdirSync("www/content/points")) {
  const protocol = file.replace(".json", "");
  test(`where a run of ${protocol} stops, its box tells what has happened by then`, async () => {
    const runs = await started(protocol);
    /** @type {string[]} */
    const early = [];
    for (const [name, { rules }] of Object.entries(read(`www/content/points/${file}`)))
      for (const rule of rules) {
        const { violations, milestones } = runs.run(
          without(read(`www/content/scenarios/${protocol}/${name}.json`), rule),
        );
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
        if (wrong || undone.length > 0) early.push(`${name} at ${stop} ms: ${rule.then}`);
      }
    assert.deepEqual(early, []);
  });
}

test("no ready scenario sends its reader to the options for a rule that its own button leaves out", () => {
  for (const file of readdirSync("www/content/points"))
    for (const name of Object.keys(read(`www/content/points/${file}`)))
      assert.doesNotMatch(
        read(`www/content/scenarios/${file.replace(".json", "")}/${name}.json`).about,
        /“Break a rule”/,
        name,
      );
});

/** The last response of a scenario, with its first rule and without it. @param {string} protocol @param {string} name */
async function lastResponses(protocol, name) {
  const runs = await started(protocol);
  const [rule] = read(`www/content/points/${protocol}.json`)[name].rules;
  const pair = bothWays(read(`www/content/scenarios/${protocol}/${name}.json`), rule);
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
  for (const [name, { rules }] of Object.entries(read("www/content/points/locks.json")))
    for (const rule of rules) assert.equal(rule.without.options?.machine?.mutant, undefined, name);
});
