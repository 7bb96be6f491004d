// Writes and opens the export that a learner hands in. It has the exercises and the course, and never a text or a key.

import { saveFile } from "../dom.js";
import { listed } from "../format.js";
import { errorWords, notice } from "../notices.js";
import { askForPersistence, noteExport } from "../persistence.js";
import { FILE_VERSION, resultsFile } from "../results.js";
import { fieldsOf, isRecord } from "../unchecked.js";
import { noteCopy } from "./copies.js";
import { asideWords, mergeFromFile } from "./from-file.js";
import { KINDS } from "./kinds.js";
import { withoutSecrets } from "./link-secrets.js";
import { Shelf } from "./shelf.js";
import { openWork } from "./store.js";

/** The kind in each field of the file. Unless the kind has `handIn`, the field has the values by their ids. */
const FIELDS = { works: "code", chapters: "chapters", earlier: "first-course" };

/** @returns {Promise<[field: string, shelf: Shelf<unknown>][]>} */
async function fieldsAndShelves() {
  await openWork();
  const shelves = await Promise.all(Object.values(FIELDS).map((name) => KINDS[name]?.()));
  return Object.keys(FIELDS).flatMap((field, k) =>
    shelves[k] instanceof Shelf ? [[field, shelves[k]]] : [],
  );
}

/** The text of the export, or null if there is no work for it. */
export async function exportText() {
  const all = await fieldsAndShelves();
  if (all.every(([, shelf]) => shelf.isEmpty)) return null;
  const noted = all.flatMap(([, shelf]) => shelf.list().map((entry) => noteCopy(shelf, entry)));
  const written = all.map(([field, shelf]) => [
    field,
    shelf.kind.handIn?.write() ?? Object.fromEntries(shelf.list().map(({ id, value }) => [id, value])),
  ]);
  await Promise.all(noted);
  return withoutSecrets(resultsFile(Object.fromEntries(written)));
}

export async function handIn() {
  try {
    const text = await exportText();
    if (!text) return notice("There is nothing to export yet. Begin a chapter or an exercise first.");
    saveFile("synod-exercises.json", text);
    noteExport("exercises");
  } catch (error) {
    notice(`The export could not be made. ${errorWords(error)}`, { bad: true, stays: true });
  }
}

/**
 * Merges an export. It has no dates, so its code counts as the newer one, unless this browser's code grew from it. Throws a
 * sentence, and changes nothing, if the file is damaged.
 * @param {unknown} json
 * @param {string} name the file's
 * @returns {Promise<{ words: string, left: string[], href: string, hrefs: string[] }>} `hrefs` show its parts, and `href` the first
 */
export async function takeExport(json, name) {
  const file = fieldsOf(json);
  if (file.synod_exercises !== FILE_VERSION || !isRecord(file.works))
    throw new Error("This is not an export of exercises, or it comes from a later version.");
  const left = [];
  const parts = [];
  for (const [field, shelf] of await fieldsAndShelves()) {
    const entries = Object.entries(fieldsOf(file[field]));
    if (entries.every(([, value]) => typeof value === "object" && Object.keys(value ?? {}).length === 0))
      continue;
    const read = (await shelf.kind.handIn?.read(file)) ?? { found: entries, left: [] };
    left.push(...read.left);
    for (const [id, found] of read.found)
      parts.push({ shelf, id, value: shelf.parse(id, JSON.stringify(found)) });
  }
  const [titles, hrefs] = [/** @type {Set<string>} */ (new Set()), /** @type {string[]} */ ([])];
  const merged = [];
  for (const { shelf, id, value } of parts.filter((part) => part.value !== null)) {
    merged.push(await mergeFromFile(shelf, id, value, name));
    const { title, href } = await shelf.kind.describe(value, id);
    titles.add(shelf.kind.handIn ? `“${title}”` : "the progress in the course");
    hrefs.push(href);
  }
  if (titles.size === 0) throw new Error(["This file has no work in it.", ...left].join(" "));
  void askForPersistence();
  const words = [`Opened ${name}: ${listed([...titles])}.`, ...asideWords(merged)].join(" ");
  return { words, left, href: hrefs[0], hrefs };
}
