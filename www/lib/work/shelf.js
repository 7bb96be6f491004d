// One kind of work in the store, such as code or playlists. The kind says how its values are read, described and merged.

import { capital } from "../format.js";
import { askForPersistence } from "../persistence.js";
import { hashOf } from "../text.js";
import { fieldsOf } from "../unchecked.js";
import { itemOf, itemsOf, newItem, onAnyChange, shelves, store } from "./store.js";

/** What "Your work" shows of a value. `href` opens it, and `warning` precedes its deletion. @typedef {{ title: string, detail?: string, href: string, warning?: string }} Description */
/**
 * The keys in which earlier releases have stored a kind. One of their tabs may still be open, so the keys stay.
 * @typedef {object} OldKeys
 * @property {string} key how they begin, in `localStorage`
 * @property {() => [string, unknown][]} read their ids and values, the latest first
 * @property {(id: string) => unknown} remove
 * @property {(value: any) => unknown} [gist] the kind's, as it was in those releases. Stored stamps have its hash
 */
/** What a file's value is, if it or this browser's value grew from the other. @typedef {"older" | "newer"} Age */
/**
 * @template T
 * @typedef {object} Kind
 * @property {string} name in the database and in backups
 * @property {string} title
 * @property {(value: unknown, id: string) => T | null} read throws or returns null for a damaged value
 * @property {(value: T, id: string) => Description | Promise<Description>} describe
 * @property {(id: string) => unknown} [open] prepares its `href`
 * @property {(newer: T, older: T, keep: (lost: T, from?: T) => void, id: string, file?: { age?: Age }) => T} [merge] for two
 *   values that meet. It passes to `keep` what its result lacks, and `newer` if that had it.
 *   By default, the older one becomes an earlier version
 * @property {(id: string) => Promise<unknown>} [prepare] loads what `merge` needs
 * @property {(value: T, id: string) => unknown} [gist] the part that the user has made. A change of the rest, such as a verdict,
 *   does not make the value newer
 * @property {(value: T, id: string) => Promise<unknown>} [contentOf] what equal copies share, if their values can differ
 * @property {boolean} [hasRandomIds] whether the same thing can have another id in another browser
 * @property {(id: string, kinds: Record<string, unknown>) => boolean} [isOver] whether this browser has finished what a
 *   backup with these kinds has only begun
 * @property {(id: string, before: T | null, cause: string) => unknown} [opened] called when a file's value has been merged
 * @property {boolean} [isPassing] whether it arises by the way, so that no browser should ask the user about keeping it
 * @property {{ write: () => unknown, read: (file: unknown) => Promise<{ found: [string, unknown][], left: string[] }> }} [handIn]
 *   its form in an export
 * @property {OldKeys} [old]
 * @property {OldKeys} [oldEarlier] the same for earlier versions, whose ids `earlierId` makes
 * @property {boolean} [isSecret] whether it stays out of lists and backups
 */
/** `cause` says what replaced the value, such as "opening raft.py", or where it is "from". @template T @typedef {{ of: string, value: T, cause: string }} Earlier */

const CONCURRENT = "a change in another tab";

/** Equal versions get the same id, so none is kept twice. @param {string} id @param {unknown} value */
export const earlierId = (id, value) => `${id} ${hashOf(JSON.stringify(value))}`;

/** Such as "before Reset" or "from monday.json". @param {string} cause of an earlier version */
export const originWords = (cause) => (cause.startsWith("from ") ? cause : `before ${cause}`);

/**
 * @param {string} cause
 * @param {{ name: string, json: string | null, age?: Age }} [file] with the value that it brings
 */
const mergeFor = (cause, file) => ({
  cause,
  file,
  spare: /** @type {Set<string>} */ (new Set()),
  hasReplaced: false,
  hasYielded: false,
});

/** @template T */
export class Shelf {
  /** The merge in progress: its cause, the versions that it need not keep, and whether it has kept one. */
  merging = mergeFor(CONCURRENT);
  /** What the old keys held at the last look. @type {Map<string, T>} */
  lastOld = new Map();

  /** @param {Kind<T>} kind @param {boolean} [hasVersions] */
  constructor(kind, hasVersions = true) {
    this.kind = kind;
    /** The values that were replaced. They are work like any other. @type {Shelf<Earlier<T>> | null} */
    this.versions = hasVersions ? new Shelf(versionsOf(this), false) : null;
    shelves.set(kind.name, this);
  }

  get isEmpty() {
    return itemsOf(this.kind.name).length === 0;
  }

  /** Returns a copy, or null. @param {string} id */
  get(id) {
    return this.parse(id, itemOf(this.kind.name, id)?.json);
  }

  /** The latest comes first. A time below 1 is unknown. @param {string} [start] of the ids @returns {{ id: string, value: T, time: number }[]} */
  list(start = "") {
    return itemsOf(this.kind.name)
      .filter(({ id }) => id.startsWith(start))
      .sort((a, b) => b.time - a.time)
      .flatMap(({ id, json, time }) => {
        const value = this.parse(id, json);
        return value === null ? [] : [{ id, value, time }];
      });
  }

  /** Stores an edit. @param {string} id @param {T | null} value */
  put(id, value, isEdit = true) {
    const here = itemOf(this.kind.name, id);
    const json = value === null ? null : JSON.stringify(value);
    if (json === (here?.json ?? null)) return;
    const { name, gist = (whole) => this.parse(id, JSON.stringify(whole)), isPassing } = this.kind;
    const item = newItem(name, id, json, here);
    const before = value !== null && this.get(id);
    const isSame = here && before && JSON.stringify(gist(before, id)) === JSON.stringify(gist(value, id));
    store(isSame ? { ...item, time: here.time } : item, isEdit);
    if (value === null) this.addCopies(id, null);
    if (isEdit && !isPassing) void askForPersistence();
  }

  /** Stores a value, and keeps the one that was there. @param {string} id @param {T | null} value @param {string} cause */
  replace(id, value, cause, isEdit = true) {
    const here = this.get(id);
    if (here !== null && JSON.stringify(here) !== JSON.stringify(value)) this.keepEarlier(id, here, cause);
    this.put(id, value, isEdit);
  }

  /**
   * Merges a value from elsewhere. Throws if it is damaged.
   * @param {string} id @param {unknown} found @param {string} cause @param {number} [time] of its last change
   * @param {string} [file] the name of the one that has it
   * @param {Age} [age] overrules `time`
   */
  mergeIn(id, found, cause, time, file, age) {
    const [here, value] = [itemOf(this.kind.name, id), this.parse(id, JSON.stringify(found))];
    if (value === null) throw new Error("It is damaged.");
    const item = newItem(this.kind.name, id, JSON.stringify(value));
    const merging = mergeFor(cause, file ? { name: file, json: item.json, age } : undefined);
    let at = time ?? Math.max(item.time, here?.time ?? 0);
    if (here && age) at = age === "older" ? here.time - 1 : Math.max(at, here.time);
    if (item.json !== here?.json) this.storeMerged({ ...item, time: at }, merging);
    const { hasReplaced, hasYielded } = merging;
    return {
      hasReplaced,
      hasYielded,
      hasChanged: hasYielded || itemOf(this.kind.name, id)?.json !== here?.json,
    };
  }

  /** @param {import("./store.js").Item} item @param {Shelf<T>["merging"]} merging */
  storeMerged(item, merging) {
    this.merging = merging;
    store(item);
    this.merging = mergeFor(CONCURRENT);
  }

  /** Deletes a value for good. @param {string} id */
  remove(id) {
    for (const version of this.earlier(id)) this.versions?.remove(version.id);
    this.put(id, null, false);
    this.kind.old?.remove(id);
  }

  /** The versions that were replaced, the latest first. @param {string} id */
  earlier(id) {
    const own = (this.versions?.list(`${id} `) ?? []).filter(({ value }) => value.of === id);
    return own.map(({ value, ...rest }) => ({ ...rest, ...value }));
  }

  /** @param {string} id @param {T} value @param {string} cause */
  keepEarlier(id, value, cause) {
    this.versions?.put(earlierId(id, value), { of: id, value, cause }, false);
  }

  /**
   * The prints of the copies in files from which a value grew: see copies.js.
   * @param {string} id
   * @returns {string[]}
   */
  copiesOf(id) {
    return JSON.parse(itemOf(`${this.kind.name}-copies`, id)?.json ?? "[]");
  }

  /**
   * @param {string} id
   * @param {string[] | null} prints null forgets all, because the next value grows from nothing
   */
  addCopies(id, prints) {
    const [kind, known] = [`${this.kind.name}-copies`, this.copiesOf(id)];
    const all = prints ? [...new Set([...known, ...prints])] : [];
    if (all.length !== known.length) store(newItem(kind, id, JSON.stringify(all), itemOf(kind, id)), true);
  }

  /** @param {(id: string) => void} listener called for all changes but this tab's `put` and `replace` */
  onChange(listener) {
    onAnyChange(({ kind, id }) => kind === this.kind.name && listener(id));
  }

  /** @param {string} id @param {string | null | undefined} json @returns {T | null} */
  parse(id, json) {
    try {
      return json ? this.kind.read(JSON.parse(json), id) : null;
    } catch {
      return null;
    }
  }

  /** For the store. @param {string} id @param {string | null} newer @param {string | null} older */
  mergeJson(id, newer, older) {
    const [a, b] = [this.parse(id, newer), this.parse(id, older)];
    if (b === null || JSON.stringify(a) === JSON.stringify(b)) return newer;
    if (a === null) return older;
    const keep = (/** @type {T} */ lost, /** @type {T} */ from = b) => {
      const [{ merging, versions }, version] = [this, earlierId(id, lost)];
      if (!versions || merging.spare.has(version)) return;
      const isFiles = merging.file?.json === (from === a ? newer : older);
      if (!isFiles) merging.hasReplaced = true;
      if (versions.get(version)) return;
      if (isFiles) merging.hasYielded = true;
      this.keepEarlier(id, lost, isFiles ? `from ${merging.file?.name}` : merging.cause);
    };
    if (this.kind.merge) return JSON.stringify(this.kind.merge(a, b, keep, id, this.merging.file));
    keep(b);
    return newer;
  }

  /** For the store: merges what has changed under the old keys. A hash of the value is its stamp, so all tabs agree on it. */
  takeOld() {
    const { name, old, gist, merge } = this.kind;
    for (const [place, [id, found]] of (old?.read() ?? []).entries()) {
      const value = this.parse(id, JSON.stringify(found));
      if (value === null) continue;
      const [made, whole] = [(old?.gist ?? gist)?.(value, id) ?? value, value].map((part) =>
        hashOf(JSON.stringify(part)),
      );
      const stamp = `${made} ${whole}`;
      const [here, last] = [itemOf(name, id), this.lastOld.get(id)];
      this.lastOld.set(id, value);
      if (here?.old === stamp) continue;
      // An old tab that only stores a verdict must not make its stale code the newest, nor bring back deleted code.
      const isLater = here && !here.old?.startsWith(`${made} `);
      if (here?.json === null && !isLater) continue;
      const unedited = here?.stamp === here?.old ? here : undefined;
      const time = isLater ? Math.max(Date.now(), here.time) : (unedited?.time ?? -place);
      const merging = mergeFor("a change in an older Synod");
      // What the old tab itself has overwritten is no earlier version, or each key there would make one.
      if (last) merge?.(value, last, (lost) => merging.spare.add(earlierId(id, lost)), id);
      this.storeMerged(
        { ...newItem(name, id, JSON.stringify(value), unedited), stamp, old: stamp, time },
        merging,
      );
    }
  }
}

/** @template T @param {Shelf<T>} shelf @returns {Kind<Earlier<T>>} */
function versionsOf(shelf) {
  const { name, title, read, describe, open, oldEarlier, isSecret } = shelf.kind;
  return {
    name: `${name}-earlier`,
    title: `${title}: earlier versions`,
    isSecret,
    old: oldEarlier,
    read(stored) {
      const { of, value, cause } = fieldsOf(stored);
      const earlier = typeof of === "string" ? read(value, of) : null;
      return earlier === null ? null : { of: String(of), value: earlier, cause: String(cause) };
    },
    async describe({ of, value, cause }) {
      const { detail, ...rest } = await describe(value, of);
      return { ...rest, detail: detail ? `${detail}, ${originWords(cause)}` : capital(originWords(cause)) };
    },
    open(id) {
      const version = shelf.versions?.get(id);
      if (!version) return;
      const cause = "bringing back an earlier version";
      if (shelf.kind.merge) shelf.mergeIn(version.of, version.value, cause);
      else shelf.replace(version.of, version.value, cause, false);
      return open?.(version.of);
    },
  };
}
