// Merges one value of a backup or an export, and says what that has put aside.

import { listed } from "../format.js";
import { printOf, printsIn } from "./copies.js";
import { withSecrets } from "./link-secrets.js";

/**
 * `hasReplaced`: this browser's work has become an earlier version. `hasYielded`: the file's has. `privateText`: the title
 * of the new text that the value has become.
 * @typedef {{ hasChanged: boolean, hasReplaced?: boolean, hasYielded?: boolean, title?: string, privateText?: string }} Merged
 */

/**
 * Throws if the value is damaged.
 * @param {import("./shelf.js").Shelf<any>} shelf @param {string} id @param {unknown} found
 * @param {string} file its name
 * @param {{ time: number, from: unknown, kinds: Record<string, unknown> }} [backup] the time of the value's last change, the
 *   copies from which it grew, and all else in the file
 * @returns {Promise<Merged>}
 */
export async function mergeFromFile(shelf, id, found, file, backup) {
  const [{ kind }, here, cause] = [shelf, shelf.get(id), `opening ${file}`];
  const whole = await withSecrets(found, [here, ...shelf.earlier(id).map((version) => version.value)]);
  const value = shelf.parse(id, JSON.stringify(whole));
  // An earlier version grows no further, and `mergeIn` refuses a damaged value.
  if (!shelf.versions || value === null) return shelf.mergeIn(id, whole, cause, backup?.time, file);
  if (backup && kind.isOver?.(id, backup.kinds)) {
    shelf.keepEarlier(id, value, `from ${file}`);
    return { hasChanged: false };
  }
  if (here !== null) await kind.prepare?.(id);
  const ownPrint = () => printOf(shelf, { id, value: shelf.get(id) });
  const [print, from] = [await printOf(shelf, { id, value }), printsIn(backup?.from)];
  const own = here === null ? "" : await ownPrint();
  const [isOlder, isNewer] = [own === print || shelf.copiesOf(id).includes(print), from.includes(own)];
  shelf.addCopies(id, [...from, print]);
  if (own === print && !kind.merge) return { hasChanged: false };
  // Both hold if the user has gone back to a former value. Then the dates decide.
  const age = !own || isOlder === isNewer ? undefined : isOlder ? "older" : "newer";
  const merged = shelf.mergeIn(id, value, cause, backup?.time, file, age);
  if (age === "older") merged.hasChanged = own !== (await ownPrint());
  await kind.opened?.(id, here, cause);
  if (!merged.hasReplaced && !merged.hasYielded) return merged;
  return { ...merged, title: (await kind.describe(shelf.get(id), id)).title };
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
