// All work at once: its list, its backup, and its deletion.

import { saveFile } from "../dom.js";
import { counted, listed } from "../format.js";
import { errorWords } from "../notices.js";
import { askForPersistence, noteExport } from "../persistence.js";
import { fieldsOf, isRecord } from "../unchecked.js";
import { entriesIn, noteCopy, withOwnIds } from "./copies.js";
import { asideWords, mergeFromFile } from "./from-file.js";
import { KINDS } from "./kinds.js";
import { withoutSecrets } from "./link-secrets.js";
import { Shelf } from "./shelf.js";
import { hasRead, isStored, openWork } from "./store.js";

export { deleteEverything } from "./erase.js";
export { isStored };

const FORMAT = 1;
/** A notice only counts more texts than this. */
const TITLES_MAX = 10;

/** `from` is only in a backup: see copies.js. @typedef {{ id: string, value: any, time: number, from?: string[] }} Entry */
/**
 * What this file needs of a kind. A `Shelf` has it, and so do the texts, which have their own store.
 * @typedef {object} Source
 * @property {Pick<import("./shelf.js").Kind<any>, "name" | "title" | "describe" | "open" | "isSecret" | "hasRandomIds">} kind
 * @property {() => Entry[] | Promise<Entry[]>} list
 * @property {(entry: Entry, isForFile: boolean) => Promise<unknown>} [pack] its whole value, if that is not the listed one
 * @property {(id: string, value: unknown, cause: string, time: number) => Merged | Promise<Merged>} mergeIn throws for a damaged value
 * @property {(values: unknown[]) => (id: string, value: unknown, time: number) => Promise<Merged>} [mergerOf] a kind without a
 *   `Shelf` gets all its values in a backup, and returns the function that merges each
 * @property {(id: string) => unknown} remove
 */
/** @typedef {import("./from-file.js").Merged} Merged */

/** @param {string} name */
export async function shelfOf(name) {
  await openWork();
  return KINDS[name]();
}

/** All kinds but the secret ones, each followed by its earlier versions. @param {string[]} left gets those that fail to load */
export async function sources(left = []) {
  const load = async (/** @type {string} */ name) => {
    const source = await shelfOf(name).catch(
      (error) => void left.push(`The kind “${name}” is left out. ${errorWords(error)}`),
    );
    if (!source || source.kind.isSecret) return [];
    return source instanceof Shelf && source.versions ? [source, source.versions] : [source];
  };
  return /** @type {Source[]} */ ((await Promise.all(Object.keys(KINDS).map(load))).flat());
}

/**
 * Deletes a thing with its earlier versions. Returns a function that brings them back, from this tab's memory.
 * @param {Source} source
 * @param {Entry} entry
 */
async function removeForNow(source, entry) {
  const { id, time } = entry;
  const value = source.pack ? await source.pack(entry, false) : entry.value;
  const shelf = source instanceof Shelf ? source.versions : null;
  const versions = shelf?.list().filter((each) => each.value.of === id) ?? [];
  const copies = source instanceof Shelf ? source.copiesOf(id) : [];
  await source.remove(id);
  return async () => {
    const cause = "undoing a deletion";
    await source.mergeIn(id, value, cause, time);
    if (source instanceof Shelf) source.addCopies(id, copies);
    for (const each of versions) shelf?.mergeIn(each.id, each.value, cause, each.time);
  };
}

/** Each kind with its things. A kind that cannot be read has a `failure`. */
export async function listWork() {
  const listOne = async (/** @type {Source} */ source) => {
    const { name, title, describe, open, hasRandomIds } = source.kind;
    const thingOf = async (/** @type {Entry} */ { id, value, time }) => ({
      ...(await describe(value, id)),
      id,
      time,
      /** What tells the thing if it comes back. Another text may get a deleted text's id. */
      signs: hasRandomIds ? [id, JSON.stringify(value)] : [fieldsOf(value).identity || id],
      open: async () => void (await open?.(id)),
      remove: () => removeForNow(source, { id, value, time }),
    });
    try {
      return { name, title, things: await Promise.all((await source.list()).map(thingOf)), failure: "" };
    } catch (error) {
      return { name, title, things: [], failure: errorWords(error) };
    }
  };
  /** @type {string[]} */
  const left = [];
  const lists = await Promise.all((await sources(left)).map(listOne));
  return [...lists, ...left.map((failure) => ({ name: "", title: "Other work", things: [], failure }))];
}

/** Saves all work as one file. Returns a sentence for each part that could not be read. */
export async function backUp() {
  /** @type {string[]} */
  const left = [];
  /** @type {Record<string, Entry[]>} */
  const kinds = {};
  for (const source of await sources(left)) {
    const { name, title } = source.kind;
    const miss = (/** @type {string} */ what) => (/** @type {unknown} */ error) =>
      void left.push(`The backup lacks ${what}. ${errorWords(error)}`);
    for (const entry of (await (async () => source.list())().catch(miss(`“${title}”`))) ?? []) {
      const value = source.pack
        ? await source.pack(entry, true).catch(miss(`“${entry.value.title}”`))
        : entry.value;
      const from = source instanceof Shelf && source.versions ? await noteCopy(source, entry) : undefined;
      if (value !== undefined) (kinds[name] ??= []).push({ ...entry, value, from });
    }
  }
  if (!hasRead()) left.push("This browser's storage does not answer, so the backup may lack older work.");
  saveFile("synod-backup.json", `${await withoutSecrets(JSON.stringify({ synod_backup: FORMAT, kinds }))}\n`);
  if (left.length === 0) noteExport("backup");
  return { left };
}

/**
 * Merges a backup into this browser's work. Throws a sentence if the file is none.
 * @param {unknown} json
 * @param {string} file its name
 * @returns {Promise<{ words: string, left: string[] }>} `left` has a sentence for each part that was refused
 */
export async function restore(json, file) {
  const { synod_backup: format, kinds } = fieldsOf(json);
  if (Number(format) > FORMAT) throw new Error("This backup comes from a later version of Synod.");
  if (format !== FORMAT || !isRecord(kinds)) throw new Error("This backup is damaged.");
  /** @type {string[]} */
  const left = [];
  /** @type {Merged[]} */
  const merged = [];
  const known = await sources();
  const lists = { ...kinds };
  for (const source of known)
    if (source instanceof Shelf && source.kind.hasRandomIds)
      Object.assign(lists, await withOwnIds(source, kinds));
  for (const [name, entries] of Object.entries(lists)) {
    const source = known.find(({ kind }) => kind.name === name);
    const merge = source?.mergerOf?.(entriesIn(entries).map(({ value }) => value));
    if (!source) left.push(`This Synod cannot open work of the kind “${name}”.`);
    else
      for (const { id, value, time, from } of entriesIn(entries))
        try {
          if (typeof id !== "string" || typeof time !== "number") throw new Error("It is damaged.");
          // Another computer's clock may be ahead.
          const at = Math.min(time, Date.now());
          if (merge) merged.push(await merge(id, value, at));
          if (source instanceof Shelf)
            merged.push(await mergeFromFile(source, id, value, file, { time: at, from, kinds }));
        } catch (error) {
          left.push(`“${id ?? "An entry"}” of “${source.kind.title}” was not opened. ${errorWords(error)}`);
        }
  }
  if (merged.length > 0) void askForPersistence();
  if (!(await isStored())) left.push("This browser could not store it, so keep the file.");
  const count = merged.filter(({ hasChanged }) => hasChanged).length;
  const words = [
    `Opened the backup ${file}: ${count > 0 ? `${counted(count, "thing")} added or changed` : "it has nothing new"}.`,
    ...privateWords(merged.flatMap(({ privateText }) => privateText ?? [])),
    ...asideWords(merged),
  ];
  return { words: words.join(" "), left };
}

/** Such a text may be shared elsewhere, or have a copy here that it was not merged into. @param {string[]} titles */
function privateWords(titles) {
  if (titles.length === 0) return [];
  const names = titles.length > TITLES_MAX ? titles.length : listed(titles.map((title) => `“${title}”`));
  return [`${names} opened as ${titles.length > 1 ? "private texts" : "a private text"}.`];
}
