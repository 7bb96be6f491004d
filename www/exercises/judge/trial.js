// Runs and judges one run of a check. The caller provides the simulator, because this module runs both in a worker and in
// Node.

import { programsOf } from "../code/options.js";
import { costOf } from "./cost.js";
import { draftOf, textOf } from "./format.js";
import { FLOOD, failureOf, lockFigures } from "./judge.js";
import { audit, explainBroken } from "./rules/index.js";
import { explainSymptom } from "./rules/symptom.js";
import { clusterOf } from "./search/plan.js";
import { sequelSeeds } from "./search/sequels.js";
import { strategyOf } from "./search/strategies.js";
import { hasWaits, withoutWaits } from "./search/waits.js";

/** @import { Check, CodeScenario, Exercise, Language } from "./format.js" */
/** @import { Failure } from "./judge.js" */
/** @typedef {import("./runner.js").Run} Run */
/** @typedef {import("./runner.js").Report} Report */
/** @typedef {import("./judge.js").Symptom} Symptom */
/** @typedef {{ exercise: Exercise, check: Check, language: Language, code: string }} Attempt */
/**
 * One run of a check: that of a seed, or of a search's plan.
 * @typedef {object} Trial
 * @property {number} [seed]
 * @property {import("./search/plan.js").Plan} [plan]
 * @property {boolean} [isFirst] whether the verdict takes its figures and its example from this run
 * @property {boolean} [explains] whether a plan's failure needs its line and its scenario, which a seed's always gets
 */
/**
 * @typedef {object} TrialResult
 * @property {Failure} [failure]
 * @property {Symptom["kind"]} [harm] what a broken rule does to the clients in this run
 * @property {CodeScenario} [scenario] the run that fails
 * @property {CodeScenario} [example] a first run that was played live
 * @property {string} [figures]
 * @property {import("./cost.js").Cost} [cost]
 * @property {number} steps
 * @property {number} work what the run takes of a budget
 * @property {[name: string, detail: string, moves: number][]} situations each with the number of moves that led to it
 */
/** @typedef {TrialResult & import("./runner.js").Covered} Outcome */

/** What a symptom says about a changed rule. @type {Record<string, string>} */
const ANSWERS = {
  answer: "The change is unsafe.",
  error: "The changed code has an error.",
  progress: "The change stalls the cluster.",
  limit: "The change stalls the cluster.",
};
const TOO_HARD = "The answers of one run have too many possible orders, so Synod cannot tell if one fits.";
/** In a budget, the start of a node counts as so many steps. */
const START_STEPS = 10;
/** A failing run of a search ends so long after its broken rule, in milliseconds. */
const TAIL_MS = 30;

/** @param {Run} run @param {Attempt} attempt @param {Trial} trial @returns {Outcome} */
export function runTrial(run, attempt, { seed = 1, plan, isFirst, explains = !plan }) {
  const { exercise, check, language, code } = attempt;
  const { hunt } = exercise;
  const planned = plan && { scenario: clusterOf(strategyOf(check, hunt), plan) };
  const draft = draftOf(exercise, { ...check, ...planned }, language, code, plan?.seed ?? seed);
  const { report, scenario, failure, harm, reached, isUndecided } =
    check.judges && plan
      ? judgeOutcome(run, draft, attempt, plan)
      : judgeRun(run, draft, check, {
          code: explains ? code : undefined,
          showsHarm: plan !== undefined,
          ...(plan && { play: { search: check.search, hunt, plan }, reference: referenceOf(attempt) }),
        });
  if (isUndecided) throw new Error(TOO_HARD);
  const states = report?.states ?? [];
  const steps = Math.max(0, states.length - 1);
  const starts = states.filter(({ input }) => input.start).length;
  /** @type {Outcome} */
  const outcome = {
    ...(report?.covered ?? { branches: [], lines: [], runnable: [] }),
    steps,
    work: Math.max(1, steps + (START_STEPS - 1) * starts),
    situations: plan ? situationsOf(reached, report?.played?.ends ?? []) : [],
  };
  if (failure) {
    const shown = plan && !harm ? withoutTail(scenario, failure) : scenario;
    return { ...outcome, failure, harm: harm?.kind, ...(explains && { scenario: shown }) };
  }
  return isFirst && report ? { ...outcome, ...figuresOf(check, report, scenario) } : outcome;
}

/**
 * Judges a run of changed code by what comes of it. A broken rule only leads the search.
 * @param {Run} run
 * @param {CodeScenario} draft
 * @param {Attempt} attempt
 * @param {import("./search/plan.js").Plan} plan
 * @returns {ReturnType<typeof judgeRun>}
 */
function judgeOutcome(run, draft, attempt, plan) {
  const { exercise, check, language } = attempt;
  const { search, judges, waived } = check;
  const heals = judges === "progress";
  const hasSequel = !heals && plan.seed % 3 > 0 && sequelSeeds(check.expect.monitor).length > 0;
  const play = { search, judges, waived, hunt: exercise.hunt, plan, ...(hasSequel && { sequel: plan.seed }) };
  const { failure, symptom, ...judged } = judgeRun(run, draft, check, {
    play,
    reference: referenceOf(attempt),
  });
  if (failure?.kind === "rule") judged.reached.push(["a broken rule", String(failure.rule), Infinity]);
  if (failure?.kind === "error" || failure?.unfinished) return { ...judged, failure };
  const options = {
    ...draft.options,
    code: textOf(exercise.source[language], "solution") + exercise.library[language],
  };
  const counts =
    symptom?.kind === "answer" ||
    symptom?.kind === "error" ||
    (symptom && heals && !judgeRun(run, { ...draft, options }, check, { play }).symptom);
  if (!symptom || !counts) return { ...judged, failure: null };
  // The adversary knows better than the checker what a wrong answer means.
  const own = judged.report?.played?.symptom;
  const { kind, text, at_ms } = own?.kind === "answer" ? own : symptom;
  return {
    ...judged,
    harm: undefined,
    failure: { kind, rule: ANSWERS[kind], text, at_ms, line: null },
  };
}

/** The options that run the reference solution, if a hunt compares the answers with it. @param {Attempt} attempt */
function referenceOf({ exercise: { hunt, source, library }, check, language }) {
  if (check.search !== "hunt" || !hunt || !("property" in hunt) || hunt.property !== "reference")
    return undefined;
  return { language, code: textOf(source[language], "solution") + library[language] };
}

/** @param {import("./search/live-run.js").Reached[]} reached @param {number[]} ends @returns {Outcome["situations"]} */
function situationsOf(reached, ends) {
  /** @type {Map<string, Outcome["situations"][number]>} */
  const firsts = new Map();
  for (const [name, detail, place] of reached) {
    const key = `${name}\n${detail}`;
    if (!firsts.has(key))
      firsts.set(key, [name, detail, ends.findIndex((end) => end >= place) + 1 || ends.length]);
  }
  return [...firsts.values()];
}

/** @param {CodeScenario} scenario @param {Failure} failure @returns {CodeScenario} */
function withoutTail(scenario, { kind, at_ms }) {
  if (kind !== "rule") return scenario;
  const until_ms = Math.min(scenario.until_ms, Math.ceil(at_ms) + TAIL_MS);
  return { ...scenario, until_ms, script: scenario.script.filter((entry) => entry.at_ms <= until_ms) };
}

/** @param {Check} check @param {Report} report @param {CodeScenario} scenario @returns {Partial<Outcome>} */
function figuresOf({ expect }, report, scenario) {
  const figures = report.played?.figures || (expect.figures === "locks" && lockFigures(report, scenario));
  return {
    ...(report.played && { example: scenario }),
    ...(figures && { figures }),
    ...(expect.figures === "cost" && { cost: costOf(report, scenario) }),
  };
}

/**
 * Runs a scenario once, and judges it. A broken rule comes first, because a wrong answer is only its symptom.
 * @param {Run} run
 * @param {CodeScenario} draft its script may wait for conditions
 * @param {Pick<Check, "expect" | "judges"> & { demands?: string }} check
 * @param {object} [how]
 * @param {string} [how.code] the learner's code; with it, the failure names a line
 * @param {boolean} [how.showsHarm] whether a broken rule's text goes on with its harm
 * @param {import("./runner.js").Play} [how.play]
 * @param {{ language: Language, code: string }} [how.reference] code whose answers in the same run are expected
 * @returns {{ report?: Report, scenario: CodeScenario, failure: Failure | null, symptom?: Symptom | null, harm?: Symptom, isUndecided?: boolean, reached: import("./search/live-run.js").Reached[] }}
 */
export function judgeRun(run, draft, { expect, demands, judges }, { code, showsHarm, play, reference } = {}) {
  /** @type {Report} */
  let report;
  try {
    report = run(draft, play || hasWaits(draft) ? { ...play, monitor: expect.monitor } : undefined);
  } catch (error) {
    return { scenario: withoutWaits(draft), failure: failureOfError(error), reached: [] };
  }
  const { played, states } = report;
  const scenario = played?.scenario ?? draft;
  const results = reference && run({ ...scenario, options: reference }).history.map(({ result }) => result);
  const { watcher, broken, reached } = audit(expect, scenario, report);
  const isAlways = expect.monitor !== undefined || play !== undefined;
  const judged = { ...expect, ...(results && { results }), linearizable: expect.linearizable || isAlways };
  const symptom = symptomOf(judged, report, scenario, watcher);
  const found = { report, scenario, symptom, reached: [...(played?.reached ?? []), ...reached] };
  if (!broken) {
    if (!symptom && played?.trouble) throw played.trouble;
    const failure =
      symptom && explainSymptom({ ...symptom, rule: symptom.rule ?? demands }, found, watcher, code);
    // The search for an order of the answers has a budget, and so has a monitor. Its rules do not count if outcomes are judged.
    const lacksOrder = judged.linearizable && Boolean(report.model) && report.linearizable === null;
    const lacksRules = watcher.hasGivenUp && !judges;
    return { ...found, failure, isUndecided: !symptom && (lacksOrder || lacksRules) };
  }
  const failure = explainBroken(broken, states, code);
  if (!symptom || report.isUnfinished) return { ...found, failure };
  // The code may have another bug, so the words claim no cause.
  const harm = { text: symptom.text, at_ms: Math.max(failure.at_ms, symptom.at_ms) };
  const withHarm = { ...failure, text: `${failure.text} Later in this run: ${harm.text}`, harm };
  return { ...found, failure: showsHarm ? withHarm : failure, harm: symptom };
}

/**
 * What is wrong with a run, apart from its rules. A live run that has ended early cannot meet all expectations.
 * @param {import("./format.js").Expect} expect @param {Report} report @param {CodeScenario} scenario
 * @param {import("./rules/monitor.js").Watcher} watcher
 * @returns {Symptom | null}
 */
function symptomOf(expect, report, scenario, watcher) {
  const early = report.played?.symptom ?? null;
  const symptom = failureOf(early ? { linearizable: expect.linearizable } : expect, report);
  if (symptom && symptom.kind !== "progress") return symptom;
  // Test nodes can make the learner's nodes believe what no client has asked for.
  const told = programsOf(scenario).length === 1 && watcher.told?.(report.history);
  if (told) return { kind: "answer", at_ms: told.operation.return_ms ?? report.end_ms, ...told };
  return symptom ?? early;
}

/** @param {unknown} error @returns {Failure} */
function failureOfError(error) {
  const { name, message } = /** @type {Error} */ (error);
  if (!/BudgetError|ScenarioError/.test(name)) throw error;
  const text = name === "BudgetError" ? FLOOD.text : `The scenario of this check is invalid: ${message}`;
  return { kind: "limit", ...(name === "BudgetError" && { rule: FLOOD.rule }), text, at_ms: 0, line: null };
}
