// The lessons that this browser keeps. Each is stored as its link.

import { unpack } from "../../lib/packed.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { Shelf } from "../../lib/work/shelf.js";
import { TITLES } from "../../run/catalog/titles.js";
import { routeHash } from "../../run/links/route.js";

/** @typedef {{ protocol: string, title: string, packed: string }} Linked */
/** @typedef {Linked & { id: string }} SavedLesson */

const OLD_KEY = "synod-lessons";
const oldLessons = () => [recall(OLD_KEY, "localStorage") ?? []].flat();

/** Two browsers may compress the same lesson differently. @param {string} packed */
const contentOf = (packed) => unpack(packed, "").then(JSON.stringify, () => packed);

/** @type {Shelf<Linked>} */
export const lessons = new Shelf({
  name: "lessons",
  title: "Lessons",
  hasRandomIds: true,
  contentOf: async (lesson) => ({ ...lesson, packed: await contentOf(lesson.packed) }),
  read(value) {
    const { version = 1, protocol, title, packed } = fieldsOf(value);
    const hasTexts = typeof protocol === "string" && typeof title === "string" && typeof packed === "string";
    return version === 1 && hasTexts ? { protocol, title, packed } : null;
  },
  describe: ({ protocol, title, packed }) => ({
    title,
    detail: TITLES[protocol],
    href: routeHash(protocol, { run: packed }),
  }),
  old: {
    key: OLD_KEY,
    read: () => oldLessons().map((each) => [String(fieldsOf(each).id), each]),
    remove(id) {
      const rest = oldLessons().filter((each) => fieldsOf(each).id !== id);
      if (rest.length < oldLessons().length) remember(OLD_KEY, rest, "localStorage");
    },
  },
});

/** A system's lessons, the latest first. @param {string} protocol @returns {SavedLesson[]} */
export const savedLessons = (protocol) =>
  lessons.list().flatMap(({ id, value }) => (value.protocol === protocol ? [{ id, ...value }] : []));

/**
 * A lesson as this browser has packed and saved it, if it has.
 * @param {string} protocol
 * @param {string} packed
 */
export async function savedForm(protocol, packed) {
  const content = await contentOf(packed);
  for (const saved of savedLessons(protocol))
    if ((await contentOf(saved.packed)) === content) return saved.packed;
  return packed;
}

/** Returns the lesson's id. @param {Linked} lesson @param {string} [replaced] the id of its earlier form, which stays as an earlier version */
export function saveLesson({ protocol, title, packed }, replaced) {
  const same = savedLessons(protocol).find((each) => each.packed === packed);
  const id = replaced ?? same?.id ?? Math.random().toString(36).slice(2, 10);
  lessons.replace(id, { protocol, title, packed }, "saving it again");
  return id;
}
