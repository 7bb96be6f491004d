// A text's metadata: its title, comments, version names and edit times. Each entry has a key, and the newest revision
// of an entry wins. So tabs and files can be merged in any order.
// synod-file.js lists the keys. src/text/sync/annotations.rs decides when tabs send entries.

import { openDB } from "idb";
import { hashOf, wins } from "../../../lib/entries.js";
import { ENTRIES_MAX, isEntry } from "../model/entries.js";
import { EarlierAnnotations } from "./migrate.js";
import { reader, transaction } from "./transaction.js";

/** @typedef {import("../../../lib/entries.js").Entry} Entry */

/**
 * A separate database, so that tabs with an earlier version of Synod can still open the database of texts.
 * @param {() => void} [onLost] called when the browser has cleared the storage
 * @returns {Promise<import("idb").IDBPDatabase>}
 */
export const openAnnotations = (onLost) =>
  openDB("synod-annotations", 1, {
    upgrade(db) {
      db.createObjectStore("entries", { keyPath: ["doc", "key"] }).createIndex("doc", "doc");
      db.createObjectStore("texts", { keyPath: "doc" });
    },
    blocking(_from, _to, event) {
      /** @type {IDBDatabase} */ (event.target).close();
    },
    terminated: onLost,
  });

export class Annotations {
  /** @type {Map<string, Entry>} */
  entries = new Map();
  earlier = new EarlierAnnotations(this);
  /** A hash of all entries, for comparing them with another tab's. */
  digest = 0;
  /** @type {Promise<import("idb").IDBPDatabase> | null} */
  database = null;
  /** Why the last write failed; null if it succeeded. @type {unknown} */
  failure = null;
  /** Whether the last read of the storage has succeeded. */
  wasRead = false;
  /** Set while the user is on another site: a write would keep the page out of the back/forward cache. */
  paused = false;
  /** Entries that are not stored yet. @type {Map<string, Entry>} */
  waiting = new Map();
  /** The write in progress. */
  work = Promise.resolve();
  /** Throws if the user may only read. */
  checkWritable = () => {};
  /** Gets the entries that have arrived, before `onChange` is called. @type {(entries: Entry[]) => void} */
  onTake = () => {};

  /**
   * @param {string} doc
   * @param {string} by the name of this tab's replica
   * @param {(own?: Entry) => void} onChange gets the entry if this tab changed it and must send it
   */
  constructor(doc, by, onChange) {
    this.doc = doc;
    /** Where the entries are stored: under the text's address, or in a draft. */
    this.key = doc;
    this.by = by;
    this.onChange = onChange;
  }

  /** @param {string} key @returns {unknown} */
  get(key) {
    return this.entries.get(key)?.value ?? undefined;
  }

  /**
   * Lists the entries whose key starts with a prefix.
   * @param {string} prefix
   * @returns {[string, unknown][]} each key without the prefix, and its value
   */
  under(prefix) {
    return [...this.entries.values()]
      .filter(({ key, value }) => key.startsWith(prefix) && value !== null)
      .map(({ key, value }) => [key.slice(prefix.length), value]);
  }

  /** @param {string} key @param {unknown} value null deletes it */
  set(key, value) {
    this.checkWritable();
    const entry = { key, rev: (this.entries.get(key)?.rev ?? 0) + 1, by: this.by, value };
    if (!isEntry(entry)) throw new RangeError("This is too long to be stored.");
    this.put(entry);
    void this.store([entry]);
    this.onChange(entry);
  }

  /**
   * Applies entries from another tab, a file or the storage. Throws and changes nothing if one of them is invalid.
   * @param {unknown} entries
   * @returns {Entry[]} the new ones
   */
  take(entries) {
    if (!Array.isArray(entries) || !entries.every(isEntry)) throw new TypeError("invalid annotations");
    const newer = entries.filter((entry) => wins(entry, this.entries.get(entry.key)));
    if (this.entries.size + newer.length > ENTRIES_MAX)
      throw new RangeError("there are too many annotations");
    for (const { key, rev, by, value } of newer) this.put({ key, rev, by, value });
    this.onTake(newer);
    if (newer.length > 0) this.onChange();
    return newer;
  }

  /** Applies entries and stores them, in case their sender could not store them. @param {unknown} entries */
  merge(entries) {
    return this.store(this.take(entries));
  }

  /** @param {Entry} entry */
  put(entry) {
    const before = this.entries.get(entry.key);
    if (before) this.digest ^= hashOf(before);
    this.digest ^= hashOf(entry);
    this.entries.set(entry.key, entry);
  }

  all() {
    return [...this.entries.values()];
  }

  // Storage.

  get db() {
    return (this.database ??= openAnnotations(() => {
      this.database = null;
      void this.store(this.all());
    }));
  }

  async read(from = this.key) {
    try {
      this.take(
        await reader(await this.db, "entries")
          .index("doc")
          .getAll(from),
      );
      this.wasRead = true;
    } catch {
      this.wasRead = false;
      this.database = null;
    }
  }

  /** @param {Entry[]} entries */
  store(entries) {
    for (const entry of entries) this.waiting.set(entry.key, entry);
    return (this.work = this.work.then(() => this.write()));
  }

  async write() {
    const entries = [...this.waiting.values()];
    if (entries.length === 0 || this.paused) return;
    const [hadFailed, { key }] = [this.failure !== null, this];
    try {
      const tx = transaction(await this.db, ["entries"], "readwrite");
      await Promise.all([putNewer(tx, key, entries), tx.done]);
      const isDone = (/** @type {Entry} */ entry) =>
        key === this.key && this.waiting.get(entry.key) === entry;
      for (const entry of entries.filter(isDone)) this.waiting.delete(entry.key);
      this.failure = null;
    } catch (error) {
      this.database = null;
      this.failure = error;
    }
    if (hadFailed !== (this.failure !== null)) this.onChange();
  }

  /** Moves the entries of a draft to the stored text, in one transaction. @param {string} draft */
  async publish(draft) {
    const tx = transaction(await this.db, ["entries"], "readwrite");
    const store = tx.objectStore("entries");
    const entries = await store.index("doc").getAll(draft);
    await putNewer(tx, this.doc, entries);
    await Promise.all([...entries.map(({ key }) => store.delete([draft, key])), tx.done]);
  }

  async close() {
    await this.store([]);
    const { database } = this;
    this.database = null;
    // The database may have failed to open.
    await database?.then((db) => db.close()).catch(() => {});
  }
}

/**
 * Stores entries, unless another tab has stored newer revisions.
 * @param {ReturnType<typeof transaction<"readwrite">>} tx
 * @param {string} doc
 * @param {Entry[]} entries
 */
async function putNewer(tx, doc, entries) {
  const store = tx.objectStore("entries");
  const stored = await Promise.all(entries.map(({ key }) => store.get([doc, key])));
  const newer = entries.filter((entry, k) => wins(entry, stored[k]));
  await Promise.all(newer.map((entry) => store.put({ ...entry, doc })));
}
