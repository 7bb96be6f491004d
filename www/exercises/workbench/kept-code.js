// The learner's code as a kind of the store: one item for each exercise and language, with the code that was replaced.

import { once } from "../../lib/once.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { Shelf, earlierId } from "../../lib/work/shelf.js";
import { routeHash } from "../../run/links/route.js";
import { CLASSES, classIn } from "../code/classes.js";
import { fetched } from "../sandbox/python-files.js";
import { CHECKS_VERSION, isMarkOf } from "../common/mark.js";
import { assembled } from "../common/own-raft.js";
import { isWritten, starters } from "./starters.js";
import { LANGUAGES, codesOf, readWorks, workIn } from "../common/work.js";

/** @import { Work, Works } from "../common/work.js" */
/** @import { Language } from "../engine.js" */

const [OLD_WORKS, OLD_EARLIER] = ["synod.exercises", "synod.exercises-earlier"];
const oldFields = (/** @type {string} */ key) => fieldsOf(recall(key, "localStorage"));

/** An id is "paxos python". @param {string} id */
export const partsOf = (id) => /** @type {[string, Language]} */ (id.split(/ (?=\w+$)/));
/**
 * An earlier version has only its code, and its mark if that code is done.
 * @param {unknown} code
 * @param {Work["mark"]} [mark]
 */
const bare = (code, mark) => workIn({ code, mark });

export const STYLE_NAMES = { python: "Python", class: "Python class", javascript: "JavaScript" };

/** @type {() => Promise<{ id: string, title: string }[]>} */
export const exercises = once(async () => (await fetched("exercises/index.json")).json());

/** @param {string} id of an exercise */
export const titleOf = async (id) =>
  (await exercises().catch(() => [])).find((it) => it.id === id)?.title ?? id;

/**
 * Finds the mark that some code has earned.
 * @param {string} id
 * @param {string} code
 * @param {(Work | null)[]} [works] by default, the stored work and its earlier code
 */
export function markFor(id, code, works = [keptCode.get(id), ...keptCode.earlier(id).map((it) => it.value)]) {
  const [exercise, language] = partsOf(id);
  const name = Object.keys(CLASSES).find((it) => CLASSES[it] === exercise);
  const whole = assembled({ id: exercise, class: name }, language, code, new WorkStore()).code;
  return works.map((work) => work?.mark).find((mark) => isMarkOf(mark, whole));
}

/** The starter of a style at which the learner has only looked is no work. @type {(work: Work, id: string) => string[]} */
const gist = (work, id) =>
  codesOf(work)
    .filter((code) => isWritten(partsOf(id)[0], code))
    .sort();

/** @type {Shelf<Work>} */
export const keptCode = new Shelf({
  name: "code",
  title: "Exercises",
  read: (value, id) => (LANGUAGES.includes(partsOf(id)[1]) ? workIn(value) : null),
  gist,
  async contentOf(work, id) {
    if (work.set_aside !== undefined) await keptCode.kind.prepare?.(id);
    return gist(work, id);
  },
  async describe(_, id) {
    const [lesson, language] = partsOf(id);
    const href = `${routeHash("exercises", { lesson })}&language=${language}`;
    return { title: await titleOf(lesson), detail: STYLE_NAMES[language], href };
  },
  merge,
  async prepare(id) {
    const [exercise] = partsOf(id);
    // Without its exercise, a starter counts as written code.
    if (!starters.has(exercise))
      await import("./fetch-exercise.js")
        .then(({ fetchExercise }) => fetchExercise(exercise))
        .catch(() => {});
  },
  handIn: {
    write: () => new WorkStore().works,
    async read(file) {
      const ids = (await exercises()).map(({ id }) => id);
      const { works, left } = readWorks(JSON.stringify(file), ids);
      return { found: entriesOf(works), left };
    },
  },
  old: {
    key: OLD_WORKS,
    gist: (work) => codesOf(work).sort(),
    read: () => entriesOf(oldFields(OLD_WORKS)),
    remove(id) {
      const [all, [exercise, language]] = [oldFields(OLD_WORKS), partsOf(id)];
      if (language in fieldsOf(all[exercise]) && delete fieldsOf(all[exercise])[language])
        remember(OLD_WORKS, all, "localStorage");
    },
  },
  oldEarlier: {
    key: OLD_EARLIER,
    read: () => oldVersions().map(({ id, of, code, cause }) => [id, { of, value: bare(code), cause }]),
    remove(id) {
      /** @type {Record<string, unknown[]>} */
      const all = {};
      for (const { id: own, of, ...version } of oldVersions()) if (own !== id) (all[of] ??= []).push(version);
      remember(OLD_EARLIER, Object.keys(all).length > 0 ? all : null, "localStorage");
    },
  },
});

/** @param {Record<string, unknown>} works @returns {[string, unknown][]} */
function entriesOf(works) {
  return Object.entries(works).flatMap(([exercise, languages]) =>
    LANGUAGES.map((it) => /** @type {[string, unknown]} */ ([`${exercise} ${it}`, fieldsOf(languages)[it]])),
  );
}

/** @returns {{ id: string, of: string, code: string, cause: unknown }[]} */
function oldVersions() {
  return Object.entries(oldFields(OLD_EARLIER)).flatMap(([of, list]) =>
    (Array.isArray(list) ? list : [])
      .filter((it) => typeof it?.code === "string")
      .map((it) => ({ ...it, of, id: earlierId(of, bare(it.code)) })),
  );
}

/**
 * The best code is open: see `rankOf`. Among equals, that is the newer one. The best code in the other style of Python is
 * set aside, and the rest becomes earlier versions.
 * @param {Work} newer @param {Work} older @param {(lost: Work, from: Work) => void} keep @param {string} id
 * @param {{ age?: string }} [file] if one of the two comes from a file
 */
function merge(newer, older, keep, id, file) {
  const [exercise, language] = partsOf(id);
  const isClass = (/** @type {string} */ code) =>
    language === "python" && CLASSES[classIn(code) ?? ""] === exercise;
  // Done code wins only against a rival in a file. Otherwise no tab could edit it, and no earlier version could come back.
  // Work that has the mark without the code grew from that code, and is no rival.
  const isBest = (/** @type {string} */ code) => {
    const marked = [newer, older].filter((work) => markFor(id, code, [work]));
    return file && !file.age && marked.length > 0 && marked.every((it) => codesOf(it).includes(code));
  };
  const rankOf = (/** @type {string} */ code) => (isWritten(exercise, code) ? 1 + (isBest(code) ? 1 : 0) : 0);
  const all = [newer, older].flatMap((work) =>
    codesOf(work).map((code) => ({ code, work, rank: rankOf(code) })),
  );
  const [best, ...rest] = all.sort((a, b) => b.rank - a.rank);
  const written = rest.filter(({ code, rank }) => rank > 0 && code !== best.code);
  const other = written.find(({ code }) => isClass(code) !== isClass(best.code));
  const set_aside = other?.code ?? (best.code === newer.code ? newer.set_aside : undefined);
  for (const { code, work } of written)
    if (code !== set_aside) keep(bare(code, markFor(id, code, [newer, older])), work);
  const open = best.code === best.work.code ? best.work : bare(best.code);
  const marks = [best.code, set_aside ?? ""].map((code) => markFor(id, code, [newer, older]));
  const mark = marks.find(Boolean) ?? best.work.mark;
  const part_hints = { ...older.part_hints };
  for (const [part, count] of Object.entries(newer.part_hints ?? {}))
    part_hints[part] = Math.max(count, part_hints[part] ?? 0);
  const hints = Math.max(newer.hints, older.hints);
  return workIn({ ...open, set_aside, hints, part_hints, mark });
}

/** The same work, by exercise and language. */
export class WorkStore {
  /** @returns {Works} */
  get works() {
    /** @type {Works} */
    const works = {};
    for (const { id, value } of keptCode.list().sort((a, b) => a.id.localeCompare(b.id))) {
      const [exercise, language] = partsOf(id);
      works[exercise] = { ...works[exercise], [language]: value };
    }
    return works;
  }

  /** @param {string} exercise @param {Language} language */
  workOn(exercise, language) {
    return keptCode.get(`${exercise} ${language}`);
  }

  /** @param {string} exercise @param {Language} language @param {Work | null} work */
  keep(exercise, language, work) {
    keptCode.put(`${exercise} ${language}`, work && workIn({ ...work, checks_version: CHECKS_VERSION }));
  }

  /** The latest comes first. @param {string} exercise @param {Language} language */
  earlier(exercise, language) {
    return keptCode.earlier(`${exercise} ${language}`);
  }

  /** @param {string} exercise @param {Language} language @param {string} code @param {string} cause what replaces it */
  keepEarlier(exercise, language, code, cause) {
    const id = `${exercise} ${language}`;
    keptCode.keepEarlier(id, bare(code, markFor(id, code)), cause);
  }
}
