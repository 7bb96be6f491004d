// What the reader has answered in each chapter, kept in the browser by the names of the steps. The earlier course
// stored the numbers of its steps, and they stay.

import { counted } from "../../lib/format.js";
import { once } from "../../lib/once.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf, isInteger, isRecord } from "../../lib/unchecked.js";
import { Shelf } from "../../lib/work/shelf.js";
import { routeHash } from "../../run/links/route.js";

/** `misses` counts the wrong answers before the right one. @typedef {{ done: boolean, misses: number }} Answer */
/** By the name of the step. @typedef {Record<string, Answer | undefined>} Answers */

const listedChapters = once(async () => (await import("./chapters.js")).readChapters());

/** Earlier releases stored one object, with a field for each chapter. @param {string} key */
function oldChapters(key) {
  const all = () => fieldsOf(recall(key, "localStorage"));
  const remove = (/** @type {string} */ id) =>
    id in all() && remember(key, { ...all(), [id]: undefined }, "localStorage");
  return { key, read: () => Object.entries(all()), remove };
}

/** @type {Shelf<Answers>} */
export const keptChapters = new Shelf({
  name: "chapters",
  title: "Course",
  read: (value) => (isRecord(value) ? answersIn(value) : null),
  async describe(answers, name) {
    const chapter = (await listedChapters().catch(() => [])).find((each) => each.name === name)?.chapter;
    if (!chapter) return { title: name, href: name === "Puzzles" ? "#/learn?puzzle" : routeHash("learn") };
    const detail = (await import("./standing.js")).standingWords(chapter, answers);
    return { title: chapter.title, detail, href: routeHash("learn", { chapter: name }) };
  },
  merge(newer, older) {
    // The steps keep their order, so an older copy changes nothing.
    const both = Object.entries({ ...newer, ...older, ...newer }).map(([step, answer]) => [
      step,
      {
        done: Boolean(answer?.done || older[step]?.done),
        misses: Math.max(answer?.misses ?? 0, older[step]?.misses ?? 0),
      },
    ]);
    return Object.fromEntries(both);
  },
  // A game of a puzzle that the file has solved is over.
  async opened(name, before, cause) {
    if (name !== "Puzzles") return;
    const { games } = await import("./puzzle/games.js");
    for (const { id } of games.list())
      if (answersOf(name)[id]?.done && !before?.[id]?.done) games.replace(id, null, cause, false);
  },
  old: oldChapters("synod.chapters"),
});

/** The finished steps of each chapter of the earlier course, counted from 0. @type {Shelf<number[]>} */
export const keptFirstCourse = new Shelf({
  name: "first-course",
  title: "The earlier course",
  read: (value) => (Array.isArray(value) ? value.filter(isInteger) : null),
  describe: (steps, chapter) => ({
    title: chapter,
    detail: `${counted(steps.length, "step")} done`,
    href: routeHash("learn", { chapter }),
  }),
  merge: (newer, older) => [...new Set([...older, ...newer])].sort((a, b) => a - b),
  old: oldChapters("synod-course"),
});

/** @param {unknown} stored @returns {Answers} */
function answersIn(stored) {
  const entries = Object.entries(fieldsOf(stored)).map(([step, kept]) => {
    const { done, misses } = fieldsOf(kept);
    return [step, { done: done === true, misses: isInteger(misses) ? Math.max(0, misses) : 0 }];
  });
  return Object.fromEntries(entries);
}

/** @param {string} chapter @param {unknown} [all] the chapters of an export; by default, the reader's own */
export const answersOf = (chapter, all) =>
  all === undefined ? (keptChapters.get(chapter) ?? {}) : answersIn(fieldsOf(all)[chapter]);

/** Stores answers. A step that is done stays as it is. @param {string} chapter @param {Answers} answers */
export function keepAnswers(chapter, answers) {
  const own = answersOf(chapter);
  const fresh = Object.entries(answers).filter(([step]) => !own[step]?.done);
  keptChapters.put(chapter, { ...own, ...Object.fromEntries(fresh) });
}

/** @param {string} chapter @param {string} step @param {boolean} isRight */
export function recordAnswer(chapter, step, isRight) {
  const misses = (answersOf(chapter)[step]?.misses ?? 0) + (isRight ? 0 : 1);
  keepAnswers(chapter, { [step]: { done: isRight, misses } });
}

/** The finished steps of an earlier chapter. @param {string} chapter */
export const stepsDone = (chapter) => new Set(keptFirstCourse.get(chapter));
