// Refuses an exercise with a mistake in it. Otherwise a check could always pass, or blame the learner for the teacher's mistake.

import { DataFile } from "../../lib/data/file.js";
import { Mistake, anything, fields, flag, listOf, object, oneOf } from "../../lib/data/shapes.js";
import { amount, positive, positiveWhole, requireUnique, formerly, shape } from "../../lib/data/shapes.js";
import { CLASSES } from "../code/classes.js";
import { GENERATORS, RETIRED } from "./generators/index.js";
import { MONITORS } from "./rules/index.js";
import { ACTIVE, READ_MS } from "./search/hunt.js";
import { HUNT, STRATEGIES } from "./search/strategies.js";

/** @import { Path, Shape } from "../../lib/data/shapes.js" */
/** @import { Check, Exercise } from "./format.js" */
/** @typedef {Omit<Exercise, "id" | "source" | "library" | "parts" | "classes">} ExerciseFile */

/** An exercise may leave any text empty. */
const text = shape("a text", (value) => typeof value === "string");
const list = listOf(anything);
const model = oneOf("consensus", "key_value");
/**
 * Reads the names only when it checks a value, because the descriptors fill their tables after this module has loaded.
 * @type {(table: object) => Shape}
 */
const nameIn = (table) => (value, path) => oneOf(...Object.keys(table))(value, path);

const expect = fields(
  {},
  {
    ...{ results: list, same: listOf(list), figures: oneOf("locks") },
    monitor: formerly("rules", nameIn(MONITORS)),
    ...{ extra_fields: flag, responds: flag, linearizable: flag, answered: flag, prefixes: flag },
    ...{ busy: positiveWhole, longest: positiveWhole, messages: positiveWhole },
  },
);

const wait = fields(
  { at_ms: amount, do: text, for: text, within_ms: positive },
  { rule: text, optional: flag },
);
/** The simulator checks all other entries. @type {Shape} */
const entry = (value, path) => (value?.do === "wait" ? wait : object)(value, path);

const scenario = fields(
  { nodes: positiveWhole, script: listOf(entry), until_ms: positiveWhole },
  { parts: object, model, network: object, clients: object },
);

const EXPLANATION = { why: text, what: text, hints: listOf(text) };
const task = fields(
  { title: text, ...EXPLANATION },
  { methods: listOf(text), shows: listOf(text), matches: listOf(positiveWhole), extra: flag },
);

const exerciseFields = fields(
  { title: text, goal: text, text: listOf(text), checks: listOf(check, 1) },
  {
    uses: text,
    reading: fields({ label: text, chapter: text, step: text }),
    hunt,
    hints: listOf(text),
    tasks: listOf(task),
    requirements: listOf(fields({ text, checks: listOf(text, 1) }, { run: text, code: text, note: text })),
    target,
    class: nameIn(CLASSES),
  },
);

/**
 * Throws an error with the place of the first mistake.
 * @param {string} name of the file, for errors
 * @param {string} content
 * @param {Partial<ExerciseFile>} [base] the fields that the file need not repeat
 * @returns {ExerciseFile}
 */
export function parseExercise(name, content, base = {}) {
  const file = new DataFile(name, content);
  const exercise = { ...base, ...file.value };
  file.read(() => checkExercise(exercise));
  return { hints: [], ...exercise };
}

/** @param {ExerciseFile} exercise */
function checkExercise(exercise) {
  exerciseFields(exercise, []);
  const { tasks = [], requirements = [], checks } = exercise;
  requireUnique(checks, "name", ["checks"]);
  const known = oneOf(...checks.map(({ name }) => name));
  for (const [index, requirement] of requirements.entries())
    listOf(known)(requirement.checks, ["requirements", index, "checks"]);
  const hunting = checks.findIndex(({ search }) => search === HUNT);
  if (hunting >= 0 && !exercise.hunt)
    throw new Mistake(["checks", hunting, "search"], "This search needs the exercise's field “hunt”.");
  if (checks.every(({ extra, part = 0 }) => extra ?? tasks[part - 1]?.extra))
    throw new Mistake(["checks"], "All checks are extra. At least one must count.");
  const unused = tasks.findIndex((_, index) => !checks.some(({ part }) => part === index + 1));
  if (unused >= 0) throw new Mistake(["tasks", unused], `No check has “part” ${unused + 1}.`);
  const lost = checks.findIndex(({ part }) => (part ? part > tasks.length : tasks.length > 0));
  if (lost >= 0)
    throw new Mistake(
      ["checks", lost, "part"],
      `The check “${checks[lost].name}” needs a “part” that is the number of a task.`,
    );
}

/** @param {any} value @param {Path} path */
function target(value, path) {
  object(value, path);
  const below = fields({ messages: positive, latency_ms: positive });
  const goal = "below" in value || "what" in value ? { ...EXPLANATION, below } : null;
  fields({ why: text, ...goal, scenario, expect }, { seeds: positiveWhole })(value, path);
  checkRequests(value, path);
}

/** @param {any} value @param {Path} path */
function hunt(value, path) {
  object(value, path);
  const cluster = fields({ nodes: positiveWhole, model, workload: oneOf("proposals", "registers") });
  ("property" in value ? requestHunt : cluster)(value, path);
}

/** @param {import("./format.js").RequestHunt} value @param {Path} path */
function requestHunt(value, path) {
  const property = oneOf("no_errors", "convergence", "prefixes", "reference", "answers");
  const shortest = ACTIVE.to + READ_MS;
  const until_ms = shape(
    `a whole number from ${shortest} on`,
    (ms) => Number.isInteger(ms) && ms >= shortest,
  );
  const required = { nodes: positiveWhole, property, demands: text, requests: listOf(anything, 1), until_ms };
  const faults = { crashes: flag, restarts: flag };
  if (value.property === "convergence")
    fields({ ...required, read: anything }, { crashes: flag })(value, path);
  else if (value.property === "answers") fields({ ...required, answers: list }, faults)(value, path);
  else fields(required, faults)(value, path);
  if (value.answers && value.answers.length !== value.requests.length)
    throw new Mistake([...path, "answers"], "Give one answer for each request.");
}

/** @param {Check} value @param {Path} path */
function check(value, path) {
  object(value, path);
  /** @type {Record<string, Shape>} */
  const run =
    "search" in value
      ? { search: oneOf(HUNT, ...Object.keys(STRATEGIES)) }
      : "generate" in value
        ? { generate: Object.hasOwn(RETIRED, String(value.generate)) ? text : nameIn(GENERATORS) }
        : { scenario };
  /** @type {Record<string, Shape>} */
  const counts = "search" in value ? { steps: positiveWhole, runs: positiveWhole } : { seeds: positiveWhole };
  const optional = { ...counts, part: positiveWhole, deep: flag, extra: flag };
  fields({ name: text, demands: text, expect, ...run }, optional)(value, path);
  if (value.search && !value.steps && !value.runs)
    throw new Mistake(path, "A search needs “steps” or “runs”.");
  const { responds, monitor, results, same } = value.expect;
  if (responds && !monitor) throw new Mistake([...path, "expect", "responds"], "This field needs “monitor”.");
  if (!value.generate && !value.search) checkRequests(value, path);
  else if (results || same)
    throw new Mistake(
      [...path, "expect", results ? "results" : "same"],
      "A check with generated requests cannot expect this.",
    );
}

/** Refuses expectations that do not fit the scenario. @param {Pick<Check, "scenario" | "expect">} check @param {Path} path */
function checkRequests({ scenario, expect }, path) {
  const mistake = (/** @type {Path} */ inner, /** @type {string} */ words) =>
    new Mistake([...path, ...inner], words);
  if (expect.linearizable && !scenario.model)
    throw mistake(["expect", "linearizable"], "The scenario has no “model” to check against.");
  const requests = scenario.script.filter((entry) => (entry.do ?? "request") === "request");
  const times = requests.map(({ at_ms }) => Number(at_ms));
  if (times.some((at_ms) => at_ms >= scenario.until_ms))
    throw mistake(["scenario", "until_ms"], "The run ends before one of its requests. Raise this time.");
  const early = requests.find((_, index) => times[index] < times[index - 1]);
  if ((expect.results || expect.same) && early)
    throw mistake(
      ["scenario", "script", scenario.script.indexOf(early), "at_ms"],
      "List the requests in the order of “at_ms”.",
    );
  if ((expect.results?.length ?? 0) > requests.length)
    throw mistake(["expect", "results"], "There are more results than requests.");
  const missing = expect.same?.flat().find((index) => !requests[index]);
  if (missing !== undefined)
    throw mistake(["expect", "same"], `There is no request ${missing}. Requests count from 0.`);
}
