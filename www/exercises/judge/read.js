// Reads an exercise from its folder. docs/authoring/exercise.md describes the format. The page, the build and the grader use it.

import { placeWords } from "../../lib/data/file.js";
import { decodeText, withUnixLines } from "../../lib/encoding.js";
import { withoutComments } from "../code/comments.js";
import { asLibrary } from "../code/library.js";
import { MARK, monitorOf, textOf } from "./format.js";
import { RETIRED, generate } from "./generators/index.js";
import { clusterOf, freshPlan } from "./search/plan.js";
import { Random } from "./search/random.js";
import { HUNT, strategyOf } from "./search/strategies.js";
import { parseExercise } from "./validate.js";

/** @import { Check, Exercise, Language } from "./format.js" */
/** @typedef {import("./validate.js").ExerciseFile} ExerciseFile */
/** @typedef {(path: string) => Promise<{ name: string, text: string }>} Open */

/** Test nodes that several exercises share. Their files are outside the exercises' folders. */
const SHARED = ["accomplice", "probe", "puppet"];
/** The budget of a hunt that no check names. */
const HUNT_STEPS = 30_000;
const SOURCES = { javascript: "solution.js", python: "solution.py" };

/**
 * Throws an error with the place of the first mistake.
 * @param {string} id
 * @param {(path: string) => Promise<Uint8Array | string>} read returns the content of a file below exercises/
 * @param {(path: string) => string} [nameOf] returns that file's name in an error
 * @returns {Promise<Exercise>}
 */
export async function readExercise(id, read, nameOf = (path) => path) {
  /** @type {Open} */
  const open = async (path) => {
    const [content, name] = [await read(path), nameOf(path)];
    const language = path.endsWith(".py") ? "python" : path.endsWith(".js") ? "javascript" : undefined;
    const usedPart = (/** @type {string} */ text) => withoutComments(text, language);
    const text = typeof content === "string" ? content : decodeText(content, { name, usedPart });
    return { name, text: withUnixLines(text) };
  };
  const { name, text } = await open(`${id}/exercise.json`);
  const file = parseExercise(name, text);
  const [exercise, classes] = await Promise.all([
    withCode(id, file, SOURCES, open),
    file.class ? readClasses(id, file, open) : undefined,
  ]);
  return classes ? { ...exercise, classes } : exercise;
}

/** @param {string} id @param {ExerciseFile} handlers @param {Open} open @returns {Promise<Exercise>} */
async function readClasses(id, handlers, open) {
  // The tasks, the requirements and the target describe the handlers.
  const { uses: _uses, tasks: _tasks, requirements: _requirements, target: _target, ...base } = handlers;
  const { name, text } = await open(`${id}/classes.json`);
  return {
    ...(await withCode(id, parseExercise(name, text, base), { python: "classes.py" }, open)),
    isClass: true,
  };
}

/**
 * Adds the solutions, the library and the test nodes to an exercise.
 * @param {string} id
 * @param {ExerciseFile} file
 * @param {Partial<Record<Language, string>>} sources the file of each language's solution
 * @param {Open} open
 * @returns {Promise<Exercise>}
 */
async function withCode(id, file, sources, open) {
  const checks = [...file.checks, ...huntChecks(file)].map((check) => completed(check, file));
  const names = checks.flatMap(({ scenario, search }) => [
    ...Object.values(scenario.parts ?? {}),
    ...((search && strategyOf({ search }, file.hunt).testNodes) || []),
  ]);
  const languages = Object.keys(sources);
  /** @param {string[]} all @param {(name: string) => Promise<{ text: string }>} fileOf @returns {Promise<Record<string, string>>} */
  const textsOf = async (all, fileOf) =>
    Object.fromEntries(await Promise.all(all.map(async (name) => [name, (await fileOf(name)).text])));
  const [source, used, parts] = await Promise.all([
    textsOf(languages, (it) => open(`${id}/${Reflect.get(sources, it)}`).then(checkMarks)),
    textsOf(file.uses ? languages : [], (it) => open(`${file.uses}/${Reflect.get(sources, it)}`)),
    textsOf([...new Set(names)], (it) => open(`${SHARED.includes(it) ? "" : `${id}/`}${it}.js`)),
  ]);
  const libraryOf = (/** @type {Language} */ it) =>
    used[it] ? asLibrary(it, textOf(used[it], "library")) : "";
  const library = { javascript: libraryOf("javascript"), python: libraryOf("python") };
  return { ...file, checks, id, source: { javascript: "", python: "", ...source }, library, parts };
}

/** The check for a hunt, unless the exercise lists a search itself. It is extra, so the marks stay as they are. @param {ExerciseFile} file */
function huntChecks(file) {
  const { hunt, checks } = file;
  if (!hunt || checks.some(({ search }) => search)) return [];
  let name = "Hunt";
  for (let count = 2; checks.some((check) => check.name === name); count++) name = `Hunt ${count}`;
  const demands = "demands" in hunt ? hunt.demands : "All answers fit the model, whatever fails.";
  const part = checks.at(-1)?.part;
  const check = {
    name,
    demands,
    ...(part && { part }),
    search: HUNT,
    steps: HUNT_STEPS,
    deep: true,
    extra: true,
  };
  return [/** @type {Check} */ ({ ...check, expect: { monitor: monitorOf(file) } })];
}

/** Adds the scenario of a generator or a search, and what a hunt expects. @param {Check} check @param {ExerciseFile} file @returns {Check} */
function completed(check, file) {
  const { hunt } = file;
  const { generate: name = "", seeds = 1, ...rest } = check;
  if (Object.hasOwn(RETIRED, name))
    return completed(
      { ...rest, search: RETIRED[name], runs: seeds, expect: { monitor: check.expect.monitor } },
      file,
    );
  if (check.generate) return { ...check, scenario: generate(check.generate, 1) };
  if (!check.search) return check;
  const strategy = strategyOf(check, hunt);
  const prefixes = check.search === HUNT && hunt && "property" in hunt && hunt.property === "prefixes";
  const expect = { ...check.expect, ...(prefixes && { prefixes }) };
  return { ...check, expect, scenario: clusterOf(strategy, freshPlan(strategy, new Random(1), 0)) };
}

/** Refuses a misspelt or missing mark, which would put the solution into the starter. @param {{ name: string, text: string }} file */
function checkMarks(file) {
  const marks = [...file.text.matchAll(/(?<=^[^\S\n]*)(?:\/\/|#) ?-{3,} ?\w+(?=[^\S\n]*$)/gm)];
  const mistake = (/** @type {RegExpExecArray} */ mark, /** @type {string} */ words) =>
    new Error(`${placeWords(file.name, file.text, mark.index)}: ${words}`);
  const wrong = marks.find(([mark]) => !MARK.test(mark));
  if (wrong) throw mistake(wrong, `“${wrong[0]}” is not a known mark.`);
  const last = marks.at(-1);
  if (last && /solution|starter/.test(last[0]))
    throw mistake(last, "The mark “---- end” is missing after this one.");
  return file;
}
