// The engine: it turns a student's code into verdicts. The workbench, the grader and the student's own folder all come in here.
//
// Take a student whose Raft votes twice in one term, and the check "Any faults" in www/content/exercises/raft/exercise.json.
//
// 1. `readExercise` reads and validates that folder. The result is plain data, so it can go to a worker. It only has names for
//    code, such as `"search": "raft"`. raft/index.js, the exercise's *descriptor*, has the code behind them (descriptors.js).
// 2. `exerciseFor` takes the checks for handlers, or those for a Python class if the code defines it.
// 3. The caller runs one check at a time. `mayRun` holds back the deep ones until the quick ones pass.
// 4. `relayCheck` runs a check. judge/checks.js says which runs that takes: one for each seed, or the plans of a search
//    (judge/search/search.js).
// 5. Each run is played twice, in two workers that the caller supplies: sandbox/ in a page, and grader/subprocess.js in Node.
//    The *recorder* runs the student's code (runtime/program.js), and only writes down what the nodes do. The *examiner* plays
//    that record, so the code cannot forge its verdict (judge/examiner.js).
// 6. There, judge/trial.js shows each step to the check's monitor, and compares the answers with `expect`. Raft's monitor throws
//    at the second vote, and judge/rules/line.js finds the line that has sent it.
// 7. The search shrinks that run, and `relayCheck` returns a `Verdict` with the failure and a scenario that repeats it.
//    `summaryOf` adds up the verdicts of all checks.
//
// What must stay true:
//
// - A verdict depends only on the code, on seeds and on limits that count steps. Real time only guards against code that hangs.
// - The engine draws nothing and stores nothing, so it is the same in a page and in Node. Words and formats that its callers
//   share are in common/.
// - This module loads all monitors and strategies. A page that checks no code uses only code/, which reads code as text, and
//   parts of common/. tests/project/layers.test.js lists the few files that reach past this one.

import "./descriptors.js";

// An exercise, with its starter, its solution and the scenarios of its checks.
export { readExercise } from "./judge/read.js";
export { exerciseFor, scenarioOf, textOf } from "./judge/format.js";

// Which checks run and count, and the verdicts of those that do not run.
export { inStages, isExtra, mayRun, notRun, skipped, undecided, withDepth } from "./judge/stages.js";
export { isHunt } from "./judge/search/strategies.js";

// One check's verdict.
export { relayCheck, unfinished } from "./judge/relay.js";

// What the verdicts add up to.
export { linesNotRun, requirementsOf, summaryOf } from "./judge/stages.js";

// For showing a failure: its values as the judge writes and compares them, and the steps of its run.
export { formatValue } from "./judge/judge.js";
export { inLanguage } from "./judge/values.js";
export { isEqual } from "./judge/rules/monitor.js";
export { hasPlaces } from "./judge/rules/places.js";
export { StepReader } from "./judge/rules/steps.js";

// Two other questions about working code: what it costs, and whether it stays safe with a changed rule.
export { beats, checkOfTarget, measure } from "./judge/cost.js";
export { forOutcomes, outcomesOf, waivedExtras } from "./judge/search/outcomes.js";

/** @typedef {import("./judge/checks.js").Progress} Progress */
/** @typedef {import("./judge/checks.js").Verdict} Verdict */
/** @typedef {import("./judge/cost.js").Cost} Cost */
/** @typedef {import("./judge/cost.js").Target} Target */
/** @typedef {import("./judge/examiner.js").Attempt} Attempt */
/** @typedef {import("./judge/format.js").Check} Check */
/** @typedef {import("./judge/format.js").CodeScenario} CodeScenario */
/** @typedef {import("./judge/format.js").Exercise} Exercise */
/** @typedef {import("./judge/format.js").Language} Language */
/** @typedef {import("./judge/format.js").Task} Task */
/** @typedef {import("./judge/judge.js").Failure} Failure */
/** @typedef {import("./judge/relay.js").Sides} Sides */
/** @typedef {import("./judge/rules/index.js").BrokenStep} BrokenStep */
/** @typedef {import("./judge/rules/places.js").Place} Place */
/** @typedef {import("./judge/search/outcomes.js").Base} Base */
/** @typedef {ReturnType<typeof import("./runtime/by-hand.js").runByHand>} RunByHand */
/** @typedef {import("./runtime/tree.js").State} State */
/** @typedef {import("./runtime/walk/types").Change} Change */
/** @typedef {import("./runtime/walk/types").Walk} Walk */
/** @typedef {import("./runtime/walk/types").WalkedLine} WalkedLine */
/** @typedef {import("./runtime/walk/types").WalkedRun} WalkedRun */
