// Fetches the ready scenarios of a protocol, with their steps and rules.

import { once } from "../../lib/once.js";
import { loadAdvice } from "../../lib/single-file.js";
import { prepareReadyRun } from "../../wasm/simulator.js";
import { TITLES } from "../catalog/titles.js";

/**
 * A ready scenario, with what it teaches.
 * @typedef {object} Lesson
 * @property {string} name
 * @property {Scenario} scenario
 * @property {string} answer the recap: what the run shows
 * @property {import("./rules.js").Rule[]} rules
 * @property {string[]} [keywords] other words and questions by which the search finds it; only the build reads them
 * @property {import("../picture/types").LessonGuide} [guide]
 * @property {SharedPlay} [play] set if the lesson was made from free play. Its steps then have the marks of its stops
 * @property {{ back?: string, names?: string[] }} [built] set if the lesson was built from a position. `back` is the address that has opened it, and `names` are the typed names
 * @property {{ packed: string, file: object }} [source] the link and the file of a lesson of either kind. It has no name
 */

/** A cache, by protocol. @type {Map<string, () => Promise<Lesson[]>>} */
const loaders = new Map();

/** Fetches them once. After a failure, the next call tries again. @param {string} protocol */
export function lessonsOf(protocol) {
  const load = loaders.get(protocol) ?? once(() => readLessons(protocol));
  loaders.set(protocol, load);
  return load();
}

/** @param {string} protocol @returns {Promise<Lesson[]>} */
async function readLessons(protocol) {
  const failure = (/** @type {string} */ why) => (/** @type {unknown} */ cause) =>
    Promise.reject(new Error(`The scenarios of ${TITLES[protocol]} could not be loaded. ${why}`, { cause }));
  const noConnection = failure(loadAdvice("try again"));
  const path = `lessons/${protocol}/all.json`;
  const response = await fetch(new URL(path, document.baseURI)).catch(noConnection);
  const fault = response.status === 404 ? "is missing" : `was refused with status ${response.status}`;
  if (!response.ok) return failure(`The file ${path} ${fault}.`)(response);
  const text = await response.text().catch(noConnection);
  try {
    return JSON.parse(text);
  } catch (cause) {
    return failure(`The file ${path} is not valid JSON.`)(cause);
  }
}

/** If nodes have code of their own, the sandbox must run it before the page can find their steps. @param {Lesson[]} lessons */
export async function prepareSteps(lessons) {
  for (const { guide, scenario } of lessons) if (guide) await prepareReadyRun(scenario);
}

/** Returns the groups of the gallery: the first scenarios to try, and then the others by idea. @param {Lesson[]} lessons */
export function galleryGroups(lessons) {
  /** @type {Map<string, Lesson[]>} */
  const groups = new Map();
  const rank = (/** @type {Lesson} */ { guide }) => guide?.first ?? lessons.length + 1;
  for (const lesson of lessons.filter(({ guide }) => !guide?.replaced_by).sort((a, b) => rank(a) - rank(b))) {
    const title = lesson.guide?.first ? "Try these first" : (lesson.guide?.idea ?? "More");
    groups.set(title, [...(groups.get(title) ?? []), lesson]);
  }
  return groups;
}

/** @param {Lesson[]} lessons */
export const galleryOrder = (lessons) => [...galleryGroups(lessons).values()].flat();
