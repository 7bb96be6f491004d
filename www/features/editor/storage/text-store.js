// Stores texts in IndexedDB. For each text it holds a whole document, the pieces added since, and how many operations
// of each replica these cover. A tab stores its own changes at once. It stores another tab's changes if that tab could
// not. Compaction happens in one transaction, so that no other tab's piece gets lost.
//
// A draft is stored like a text, under its own key. Only its counts are elsewhere: in `documents`, under `[key]`.
// Earlier releases would list it as a text if they were in `covered`.

import { openDB } from "idb";
import { readVersion, writeVersion } from "../model/version-vector.js";
import { docOfKey, isDraft } from "./offline/drafts.js";
import { forgetLogs } from "./relay-log.js";
import { reader, transaction } from "./transaction.js";

/** The store compacts a text that has more pieces than this. */
const PIECES_MAX = 400;
/** The timeout for a storage request. */
const TIMEOUT_MS = 3000;
const STORES = ["documents", "pieces", "covered"];

/** @typedef {import("idb").IDBPDatabase} Database */
/** @template {IDBTransactionMode} Mode @typedef {import("idb").IDBPTransaction<unknown, string[], Mode>} Transaction */
/** @typedef {import("../model/people/names.js").Person & { replica: string }} Author */

/**
 * Whether the text is stored. If the state is `failed`, `why` gives the reason in plain words.
 * @typedef {{ state: "kept" | "keeping" | "failed", why: string }} StorageState
 */

export class TextStore {
  /** @type {Promise<Database> | null} */
  database = null;
  /** The write in progress. @type {Promise<void> | null} */
  work = null;
  /** Receives the stored changes. @type {(changes: Uint8Array[]) => void} */
  take = () => {};
  /** Whether the stored text has been read. Until then the text does not count as stored. */
  wasRead = false;
  /** The text, if it may have changed since the last write began. @type {TextReplica | null} */
  wanted = null;
  /** The version of the text that is stored, as far as this tab knows. @type {Uint8Array} */
  stored = writeVersion(new Map());
  /** How many pieces were stored at the last check. */
  pieces = 0;
  failing = false;
  closed = false;
  /** Set when the text closes. No more states are reported then. */
  leaving = false;

  /** @param {string} doc @param {(keeping: StorageState) => void} onKeeping */
  constructor(doc, onKeeping) {
    this.doc = doc;
    /** Where the text is stored: under its address, or in a draft. */
    this.key = doc;
    this.onKeeping = onKeeping;
  }

  /** @returns {Promise<Database>} */
  get db() {
    const forget = () => (this.database = null);
    this.database ??= openDB("synod-text", 1, {
      upgrade(db) {
        db.createObjectStore("documents", { keyPath: "doc" });
        db.createObjectStore("pieces", { autoIncrement: true }).createIndex("doc", "doc");
        db.createObjectStore("covered", { keyPath: ["doc", "replica"] }).createIndex("doc", "doc");
        db.createObjectStore("authors", { keyPath: "replica" });
      },
      // Close the connection, so that a newer version of the page can upgrade the database.
      blocking(_from, _to, event) {
        /** @type {IDBDatabase} */ (event.target).close();
        forget();
      },
      terminated: forget,
    });
    return this.database;
  }

  /**
   * Reads the stored text. If the storage is slow, this returns after the timeout and calls `take` later.
   * @param {(changes: Uint8Array[]) => void} take
   */
  async read(take) {
    this.take = take;
    try {
      await withTimeout(() => this.readIn());
    } catch (error) {
      this.fail(error);
    }
  }

  /**
   * Reads the stored document and pieces.
   * @param {TextReplica} [text] if it has all stored operations already, they are not read
   * @param {string} [from]
   */
  async readIn(text, from = this.key) {
    const { key } = this;
    const tx = transaction(await this.db, STORES, "readonly");
    this.stored = writeVersion(await this.covered(tx, from));
    if (text) {
      if (this.closed || key !== this.key) return;
      this.wasRead = text.behind(this.stored) === 0;
      if (this.wasRead) return;
    }
    const [whole, pieces] = await Promise.all([
      tx.objectStore("documents").get(from),
      tx.objectStore("pieces").index("doc").getAll(from),
    ]);
    if (this.closed) return;
    this.pieces = pieces.length;
    this.wasRead = key === this.key;
    this.failing = false;
    this.say("kept");
    this.take([whole, ...pieces].filter(Boolean).map(({ bytes }) => bytes));
  }

  /**
   * Reads how many operations of each replica are stored.
   * @param {Transaction<"readonly" | "readwrite">} tx
   * @param {string} key
   * @returns {Promise<Map<string, number>>}
   */
  async covered(tx, key) {
    if (isDraft(key)) return new Map((await tx.objectStore("documents").get([key]))?.counts);
    const covered = await tx.objectStore("covered").index("doc").getAll(key);
    return new Map(covered.map(({ replica, count }) => [replica, count]));
  }

  /**
   * Reads the changes that other tabs have stored, then stores the operations that are missing.
   * @param {TextReplica} text
   */
  catchUp(text) {
    this.wasRead = false;
    return this.keep(text);
  }

  /** Stores the text's new operations, after any write in progress. @param {TextReplica} text */
  keep(text) {
    this.wanted = text;
    this.work ??= this.write().finally(() => (this.work = null));
    return this.work;
  }

  async write() {
    if (!this.failing) this.say("keeping");
    try {
      while (this.wanted) {
        const text = this.wanted;
        this.wanted = null;
        if (!this.wasRead) await withTimeout(() => this.readIn(text));
        await withTimeout(() => this.add(text));
        if (this.pieces > PIECES_MAX) await withTimeout(() => this.tidy(text));
      }
      this.failing = false;
      this.say("kept");
    } catch (error) {
      // The next try finds the missing operations again.
      this.fail(error);
    }
  }

  /**
   * Stores the remaining operations before the text closes. Returns true if the whole text is stored.
   * @param {TextReplica} text
   */
  async finish(text) {
    this.leaving = true;
    await this.keep(text);
    return !this.failing;
  }

  /** Starts a write transaction, and reads which operations are stored. The caller must not write if it `isOver`. */
  async begin() {
    const { key } = this;
    const tx = transaction(await this.db, STORES, "readwrite");
    const pieces = tx.objectStore("pieces");
    const [covered, keys] = await Promise.all([this.covered(tx, key), pieces.index("doc").getAllKeys(key)]);
    this.pieces = keys.length;
    this.stored = writeVersion(covered);
    return { tx, pieces, covered, keys, key, isOver: () => this.closed || key !== this.key };
  }

  /** @param {TextReplica} text */
  async add(text) {
    const { tx, pieces, covered, key, isOver } = await this.begin();
    if (isOver()) return;
    const [known, version] = [writeVersion(covered), text.version()];
    const piece = text.ahead(known) > 0 && pieces.add({ doc: key, bytes: text.changesSince(known) });
    // The counts also show that the draft of an empty text exists.
    await Promise.all([piece, ...this.cover(tx, key, readVersion(version), covered), tx.done]);
    if (!piece) return;
    this.stored = version;
    this.pieces++;
  }

  /**
   * Records that these operations are stored.
   * @param {Transaction<"readwrite">} tx
   * @param {string} key
   * @param {Map<string, number>} counts
   * @param {Map<string, number>} before
   */
  cover(tx, key, counts, before) {
    const higher = higherCounts(counts, before);
    if (isDraft(key))
      return [tx.objectStore("documents").put({ doc: [key], counts: [...new Map([...before, ...higher])] })];
    return higher.map(([replica, count]) => tx.objectStore("covered").put({ doc: key, replica, count }));
  }

  /** Replaces all pieces by one document, if the text contains them all. @param {TextReplica} text */
  async tidy(text) {
    const { tx, pieces, covered, keys, key, isOver } = await this.begin();
    // The document would lack pieces that this tab has not received yet, and changes that it holds back.
    if (isOver() || text.behind(writeVersion(covered)) > 0 || text.heldBack > 0) return;
    await Promise.all([
      tx.objectStore("documents").put({ doc: key, bytes: text.encode(), saved: Date.now() }),
      ...keys.map((each) => pieces.delete(each)),
      ...this.cover(tx, key, readVersion(text.version()), covered),
      tx.done,
    ]);
    this.pieces = 0;
  }

  /** The counts of each draft in this browser. @returns {Promise<Map<string, [string, number][]>>} */
  async drafts() {
    const records = await reader(await this.db, "documents").getAll(IDBKeyRange.lowerBound([]));
    return new Map(records.map(({ doc: [key], counts }) => [key, counts]));
  }

  /** Adds a draft to the stored text and removes it, in one transaction. @param {string} draft */
  async publish(draft) {
    const tx = transaction(await this.db, STORES, "readwrite");
    const [documents, pieces] = [tx.objectStore("documents"), tx.objectStore("pieces")];
    const [counts, before] = await Promise.all([this.covered(tx, draft), this.covered(tx, this.doc)]);
    const keys = await pieces.index("doc").getAllKeys(draft);
    const isNew = higherCounts(counts, before).length > 0;
    const parts = isNew ? [await documents.get(draft), ...(await pieces.index("doc").getAll(draft))] : [];
    await Promise.all([
      ...parts.filter(Boolean).map(({ bytes }) => pieces.add({ doc: this.doc, bytes })),
      ...this.cover(tx, this.doc, counts, before),
      ...keys.map((key) => pieces.delete(key)),
      ...[draft, [draft]].map((key) => documents.delete(key)),
      tx.done,
    ]);
  }

  /** Only earlier releases wrote this list. @returns {Promise<Author[]>} */
  authors() {
    return withTimeout(async () => reader(await this.db, "authors").getAll()).catch(() => []);
  }

  /** Lists the address of each stored text, some of them several times. A text may be only in a draft, and empty there. */
  readDocs() {
    return withTimeout(async () => {
      const keys = /** @type {[string, string][]} */ (await reader(await this.db, "covered").getAllKeys());
      return [...keys.map(([doc]) => doc), ...[...(await this.drafts()).keys()].map(docOfKey)];
    });
  }

  async forget() {
    const tx = transaction(await this.db, STORES, "readwrite");
    const writes = [tx.objectStore("documents").delete(this.doc)];
    for (const store of ["pieces", "covered"])
      for (const key of await tx.objectStore(store).index("doc").getAllKeys(this.doc))
        writes.push(tx.objectStore(store).delete(key));
    await Promise.all([...writes, tx.done]);
    void forgetLogs(this.doc);
  }

  /** @param {"kept" | "keeping"} state */
  say(state) {
    if (!this.leaving) this.onKeeping({ state, why: "" });
  }

  /** @param {unknown} error */
  fail(error) {
    // The stored logs only save traffic. The next try may fit without them.
    if (error instanceof Error && error.name === "QuotaExceededError") void forgetLogs();
    this.failing = true;
    this.database = null; // The connection may be lost, so the next try opens a new one.
    if (!this.leaving) this.onKeeping({ state: "failed", why: storageErrorWords(error) });
  }

  async close() {
    this.closed = this.leaving = true;
    const { database } = this;
    this.database = null;
    // The database may have failed to open.
    await database?.then((db) => db.close()).catch(() => {});
  }
}

/**
 * @param {Map<string, number>} counts
 * @param {Map<string, number>} before
 */
const higherCounts = (counts, before) =>
  [...counts].filter(([replica, count]) => count > (before.get(replica) ?? 0));

/**
 * Calls `run`, and rejects if it does not finish within TIMEOUT_MS.
 * @template T
 * @param {() => Promise<T>} run
 * @returns {Promise<T>}
 */
export function withTimeout(run) {
  return new Promise((resolve, reject) => {
    const late = () => reject(new DOMException("too late", "TimeoutError"));
    const timer = setTimeout(late, TIMEOUT_MS);
    run()
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

/** Why nothing can be stored, by the name of the error. @type {Record<string, string>} */
const FAILURES = {
  QuotaExceededError: "this browser's storage is full",
  SecurityError: "this browser does not let the page store anything",
  InvalidStateError: "this browser does not let the page store anything",
  UnknownError: "this browser's storage has failed",
  VersionError: "a newer version of Synod has changed this browser's storage, so reload this page",
  NotFoundError: "this browser's storage is older than this version of Synod can read, or damaged",
};

/** @param {unknown} error */
export function storageErrorWords(error) {
  if (typeof indexedDB === "undefined") return FAILURES.SecurityError;
  return FAILURES[error instanceof Error ? error.name : ""] ?? "this browser's storage does not answer";
}
