// Merges one value of a backup or an export, and says what that has put aside.

import { listed } from "../format.js";
import { withSecrets } from "./link-secrets.js";

/**
 * `hasReplaced`: this browser's work has become an earlier version. `hasYielded`: the file's has. `privateText`: the title
 * of the new text that the value has become.
 * @typedef {{ hasChanged: boolean, hasReplaced?: boolean, hasYielded?: boolean, title?: string, privateText?: string }} Merged
 */

/**
 * Throws if the value is damaged.
 * @param {import("./shelf.js").Shelf<any>} shelf @param {string} id @param {unknown} found
 * @param {string} file its name @param {number} [time] of the value's last change
 * @returns {Promise<Merged>}
 */
export async function mergeFromFile(shelf, id, found, file, time) {
  const here = shelf.get(id);
  const value = await withSecrets(found, [here, ...shelf.earlier(id).map((version) => version.value)]);
  if (here !== null) await shelf.kind.prepare?.(id);
  const merged = shelf.mergeIn(id, value, `opening ${file}`, time, file);
  if (!merged.hasReplaced && !merged.hasYielded) return merged;
  return { ...merged, title: (await shelf.kind.describe(shelf.get(id), id)).title };
}

/** The sentences that name what has become an earlier version. @param {Merged[]} merged */
export function asideWords(merged) {
  const namesOf = (/** @type {keyof Merged} */ outcome) =>
    listed([...new Set(merged.filter((it) => it[outcome]).map(({ title }) => `“${title}”`))]);
  const some = (/** @type {keyof Merged} */ outcome) => merged.some((it) => it[outcome]);
  return [
    some("hasReplaced") && `The file has replaced your work on ${namesOf("hasReplaced")}.`,
    some("hasYielded") && `Your work on ${namesOf("hasYielded")} stays, and the file’s was put aside.`,
    some("title") && "“Your work” has the other versions under “earlier versions”.",
  ].filter(Boolean);
}
