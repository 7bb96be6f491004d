// Tells whether a value in a file is an older copy of this browser's work, or has grown from it.
//
// Dates cannot tell: an export has none, and another computer's clock may be wrong. The store's stamps cannot either, because
// each key makes one. So whenever a value goes into a file or comes from one, its shelf notes the value's print, which is a
// hash. A backup carries these notes as `from`.
//
// For example, a student backs up the code X at home, and opens that backup in the lab. Both browsers have now noted X. In the
// lab she edits it to Y. There, the first backup is an older copy, because X is noted. At home, a backup from the lab has
// grown from the code, because its `from` has X.

import { hashOf } from "../text.js";
import { fieldsOf } from "../unchecked.js";
import { withoutSecrets } from "./link-secrets.js";

/** @typedef {import("./shelf.js").Shelf<any>} Shelf */

/**
 * It leaves out the secrets of links, as a file does.
 * @param {Shelf} shelf
 * @param {{ id: string, value: unknown }} entry
 */
export async function printOf({ kind }, { id, value }) {
  return hashOf(await withoutSecrets(JSON.stringify((await kind.contentOf?.(value, id)) ?? value)));
}

/**
 * Notes that a value goes into a file. Returns the prints of the copies from which it grew, if there are any.
 * @param {Shelf} shelf
 * @param {{ id: string, value: unknown }} entry
 */
export async function noteCopy(shelf, entry) {
  const print = await printOf(shelf, entry);
  shelf.addCopies(entry.id, [print]);
  const from = shelf.copiesOf(entry.id).filter((each) => each !== print);
  return from.length > 0 ? from : undefined;
}

/** @param {unknown} list of a backup */
export const entriesIn = (list) => [list ?? []].flat().map(fieldsOf);

/** @param {unknown} from of a backup's entry */
export const printsIn = (from) => (Array.isArray(from) ? from.map(String) : []);

/**
 * Gives a backup's entries, and their earlier versions, the ids that the same things have here. Two browsers that open the
 * same playlist from its file give it different ids.
 *
 * An entry belongs to an equal thing, unless the backup is about to replace that; or else to the thing with its id. Failing
 * that, it belongs to a thing that is its older or newer form, if no other entry claims that one.
 * @param {Shelf} shelf of a kind with random ids
 * @param {Record<string, unknown>} kinds the backup's
 */
export async function withOwnIds(shelf, kinds) {
  const { name } = shelf.kind;
  // A damaged entry has a print of its own, so that it is refused under its own id.
  const withPrint = async (/** @type {any} */ it) => ({
    ...it,
    print: await printOf(shelf, it).catch(() => it),
  });
  const own = await Promise.all(shelf.list().map(withPrint));
  const theirs = await Promise.all(entriesIn(kinds[name]).map(withPrint));
  const staying = own.filter(
    (it) => !theirs.some(({ id, print, time }) => id === it.id && print !== it.print && time > it.time),
  );
  let free = own.filter((it) => !theirs.some(({ id, print }) => id === it.id || print === it.print));
  /** @type {Map<unknown, string>} */
  const ids = new Map();
  for (const entry of theirs) {
    const equal = staying.filter(({ print }) => print === entry.print);
    const home =
      (equal.length > 0 ? equal : own).find(({ id }) => id === entry.id) ??
      equal[0] ??
      free.find(
        (it) => printsIn(entry.from).includes(it.print) || shelf.copiesOf(it.id).includes(entry.print),
      );
    if (home) ids.set(entry.id, home.id);
    else staying.push(entry);
    free = free.filter((it) => it !== home);
  }
  const versions = entriesIn(kinds[`${name}-earlier`]).map((entry) => {
    const value = fieldsOf(entry.value);
    const of = ids.get(value.of);
    return of ? { ...entry, id: String(entry.id).replace(/^\S*/, of), value: { ...value, of } } : entry;
  });
  return {
    [name]: theirs.map((it) => ({ ...it, id: ids.get(it.id) ?? it.id })),
    [`${name}-earlier`]: versions,
  };
}
