// Holds what the page says of a run against what the run does. A protocol lists its claims in a table: words that
// the page may say, and when they are so. Every run that we have of the protocol is played, lessons and mutants,
// each mutant also with its rule in force and each lesson without its rules, and whatever the page says at many moments is held against the table.
// Outside the long tests, a sample of those runs is played.
//
//     holdClaims("raft", [
//       {
//         says: /^Node (\d+) leads term (\d+)$/,
//         holds: ({ state }, id, term) => state.nodes[id].role === "leader" && state.nodes[id].epoch === term,
//       },
//     ]);
//
// `says` may match any part of a sentence, and more than once. What its groups caught comes to `holds`, as numbers
// where it is digits. `holds` sees the moment and what the whole run comes to, so that it knows what comes later.
// Words that no run says are refused: a claim goes when its sentence goes. With `lesson: true` a claim is about what
// the lessons say themselves, in `about` and `watch`; it is held where the lesson opens.

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { viewOf } from "../../www/app/views.js";
import { without } from "../../www/run/story/rules.js";
import { lessonsOf } from "./lessons.js";
import { started } from "./modules.js";
import { momentOf } from "./moments.js";
import { numbersIn } from "./reading.js";
import { LONG, sampleOf } from "./sample.js";

/** The number of moments to check in each run. */
const MOMENTS = 60;
/** At one moment in so many, every node is asked for its own words too. */
const ASKED = 6;

/**
 * @typedef {object} Run
 * @property {string} name
 * @property {any} scenario
 * @property {any} report of the whole run
 */

/**
 * What is said, and when.
 * @typedef {object} Moment
 * @property {"headline" | "watch" | "node" | "lesson"} where the headline, the sentence below it, what a node says of
 *   itself, or the scenario's own words as it opens
 * @property {string} text
 * @property {string} headline of the moment
 * @property {number} id the node that speaks of itself; -1 for none
 * @property {import("../../www/types.js").StageState} state as the page has it
 * @property {Run} run
 */

/**
 * @typedef {object} Claim
 * @property {RegExp} says
 * @property {boolean} [lesson] whether it is the lesson that says it, and not the page
 * @property {(moment: Moment, ...caught: any[]) => boolean} holds
 */

/**
 * Tests the claims of a protocol in all its runs.
 * @param {string} protocol
 * @param {Claim[]} claims
 */
export function holdClaims(protocol, claims) {
  const table = claims.map((claim) => ({ ...claim, says: new RegExp(claim.says, "g"), said: 0 }));
  test(`what the page says of ${protocol} is so`, async () => {
    /** @type {Map<string, string>} the first of each kind */
    const wrong = new Map();
    const runs = await started(protocol);
    for (const run of await runsOf(protocol, sampleOf))
      play(runs, run, (moment) => {
        for (const claim of table.filter(({ lesson }) => (moment.where === "lesson") === Boolean(lesson)))
          for (const [words, ...caught] of moment.text.matchAll(claim.says)) {
            claim.said++;
            const kind = `${claim.says} ${run.name}`;
            if (!wrong.has(kind) && !claim.holds(moment, ...caught.map(numbered)))
              wrong.set(kind, `${run.name} at ${moment.state.now} ms: “${words}” in “${moment.text}”`);
          }
      });
    assert.deepEqual([...wrong.values()], [], "what is said and is not so");
    // A sample of the runs does not make every claim.
    if (LONG.skip) return assert.ok(table.some(({ said }) => said > 0));
    const unsaid = table.filter(({ said }) => said === 0).map(({ says }) => says.source);
    assert.deepEqual(unsaid, [], "claims that no run makes");
  });
}

/** @param {string | undefined} text what was caught */
function numbered(text) {
  return text && /^\d+$/.test(text) ? Number(text) : text;
}

/**
 * The numbers in a list: "0, 1 and 2".
 * @param {string} text
 */

/**
 * The milestones of a kind after one moment and up to another.
 * @param {Pick<Run, "report">} run
 * @param {string} kind
 * @param {number} [after]
 * @param {number} [upTo]
 * @returns {any[]}
 */
export function milestones({ report }, kind, after = -1, upTo = Infinity) {
  return report.milestones.filter(
    (/** @type {any} */ it) => it.kind === kind && it.at_ms > after && it.at_ms <= upTo,
  );
}

/**
 * The last moment before something is done to the run from outside again: until then, "it cannot" has to hold.
 * @param {Moment} moment
 */
export function nextAction({ run, state }) {
  const next = run.scenario.script?.find((/** @type {any} */ { at_ms }) => at_ms > state.now);
  return next ? next.at_ms - 0.001 : Infinity;
}

/**
 * What a lesson comes to under other options.
 * @param {string} protocol
 * @param {string} name
 * @param {Record<string, any>} options
 */
export async function lessonWith(protocol, name, options) {
  const runs = await started(protocol);
  const scenario = JSON.parse(readFileSync(`www/content/scenarios/${protocol}/${name}.json`, "utf8"));
  return runs.run({ ...scenario, options: { ...scenario.options, ...options } });
}

/**
 * All that the page says while it plays a scenario, one sentence a line.
 * @param {any} scenario
 */
export async function saidIn(scenario) {
  const runs = await started(scenario.protocol);
  const said = new Set();
  play(runs, { name: "", scenario, report: runs.run(scenario) }, ({ text }) => said.add(text));
  return [...said].join("\n");
}

/**
 * Every run that there is of a protocol.
 * @param {string} protocol
 * @param {<T>(all: T[]) => T[]} [choose] picks some of them
 * @returns {Promise<Run[]>}
 */
async function runsOf(protocol, choose = (all) => all) {
  const runs = await started(protocol);
  const found = [];
  for (const folder of ["www/content/scenarios", "www/content/counterexamples", "tests/scenarios"].filter(
    (it) => existsSync(`${it}/${protocol}`),
  ))
    for (const file of readdirSync(`${folder}/${protocol}`).sort()) {
      if (file === "index.json") continue;
      const name = `${protocol}/${file.replace(".json", "")}`;
      const scenario = JSON.parse(readFileSync(`${folder}/${protocol}/${file}`, "utf8"));
      const { about, watch, ...bare } = scenario;
      found.push({ name, scenario: onPage(folder, file) ? scenario : bare });
      const { mutant, ...options } = scenario.options ?? {};
      if (mutant) found.push({ name: `${name} without ${mutant}`, scenario: { ...bare, options } });
    }
  for (const { name, scenario, rules } of lessonsOf(protocol)) {
    for (const rule of rules) {
      const { about: _, ...changed } = without(scenario, rule);
      found.push({ name: `${protocol}/${name}, “${rule.rule}” turned`, scenario: changed });
    }
  }
  return choose(found).map(({ name, scenario }) => {
    // The page has the options as the simulator gives them back.
    const sim = new runs.Simulation(scenario);
    const { options } = sim.scenario();
    sim.free();
    return { name, scenario: { ...scenario, options }, report: runs.run(scenario) };
  });
}

/**
 * Whether the page can open a scenario, so that its words are read: a lesson, or what shows a mutant.
 * @param {string} folder
 * @param {string} file
 */
function onPage(folder, file) {
  return folder === "www/content/scenarios" || file.startsWith("mutant-");
}

/**
 * Plays a run and tells whatever the page says at many moments of it.
 * @param {any} runs the protocol's module
 * @param {Run} run
 * @param {(moment: Moment) => void} hear
 */
export function play({ describe, Simulation }, run, hear) {
  const { scenario, report } = run;
  const info = describe(scenario.protocol);
  const view = viewOf(info);
  /** @type {import("../../www/types.js").Simulation} */
  const sim = new Simulation(scenario);
  const opens = scenario.open_ms ?? 0;
  const broken = firstViolation(report);
  const times = momentsOf(run);
  times.forEach((ms, k) => {
    sim.seek_ms(ms);
    const state = momentOf(info, sim);
    state.violation = broken && broken.at_ms <= state.now ? broken : null;
    const { headline, watch, node = null } = view.headline(state);
    const named = numbersIn(/\bnodes? \d.*/i.exec(headline)?.[0] ?? "");
    assert.ok(
      named.length === 0 || (node !== null && named.includes(node)),
      `“${headline}” is about ${node}`,
    );
    const say = (/** @type {Moment["where"]} */ where, /** @type {string} */ text, id = -1) =>
      hear({ where, text, headline, id, state, run });
    say("headline", headline);
    say("watch", watch);
    if (k % ASKED === 0)
      for (const { id } of state.nodes)
        for (const line of view.explain(state.detail(id), state.now, state.options, undefined, state.moment))
          say("node", line, id);
    if (ms === opens) for (const words of [scenario.watch, scenario.about]) if (words) say("lesson", words);
  });
  sim.free();
}

/**
 * What the page calls the first violation, be it of the protocol or of the order of the answers.
 * @param {any} report
 * @returns {import("../../www/types.js").Violation | null}
 */
function firstViolation({ violations, blamed, blame, history }) {
  const all = [...violations];
  if (blamed !== null)
    all.push({
      event: 0,
      at_ms: history[blamed].return_ms,
      invariant: "linearizability",
      nodes: [],
      text: blame,
    });
  return all.sort((a, b) => a.at_ms - b.at_ms)[0] ?? null;
}

/**
 * Where a run opens and ends, and in between moments at which something has just happened, in turn with such at which
 * it is some time ago.
 * @param {Run} run
 */
function momentsOf({ scenario, report }) {
  const end = report.end_ms;
  const reported = [...new Set(report.milestones.map((/** @type {any} */ { at_ms }) => at_ms))];
  const half = MOMENTS / 2;
  const every = Math.max(1, reported.length / half);
  const times = new Set([scenario.open_ms ?? 0, end]);
  for (let k = 0; k < Math.min(half, reported.length); k++) times.add(reported[Math.floor(k * every)]);
  for (let k = 0; k < half; k++) times.add(Math.round((end * k) / half));
  return [...times].filter((ms) => ms <= end).sort((a, b) => a - b);
}
