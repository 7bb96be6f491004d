// The pages of a text's journal as the annotations of a `TabSync`. Entries and digest have the editor's format, so such a
// sync can join an editor.
import { toBase64 } from "../lib/bytes.js";
import { hashOf, readJournal, wins } from "../lib/entries.js";
import { fieldsOf, isInteger } from "../lib/unchecked.js";

/** @typedef {import("../lib/entries.js").Entry} Entry */

/** A replica keeps its pages from one sync to the next. @type {WeakMap<TextReplica, Journal>} */
const journals = new WeakMap();

/** @param {TextReplica} replica */
export function journalOf(replica) {
  const journal = journals.get(replica) ?? new Journal(replica);
  journals.set(replica, journal);
  return journal;
}

class Journal {
  /** @type {Map<string, Entry>} */
  entries = new Map();
  digest = 0;

  /** @param {TextReplica} replica */
  constructor(replica) {
    this.replica = replica;
  }

  all() {
    return [...this.entries.values()];
  }

  /** Records the replica's latest edits, and returns the changed entries. */
  record() {
    const by = this.replica.name;
    return this.replica.takeJournalForSync().map(([page, bytes]) => {
      const key = `journal/${by}/${page}`;
      // A page only grows, so its length orders its revisions.
      const entry = { key, rev: bytes.length, by, value: toBase64(Uint8Array.from(bytes)) };
      this.put(entry);
      return entry;
    });
  }

  beforeChanges() {
    this.record();
  }

  /** Skips what is no entry, because a program may have its own use for the field. @param {unknown} entries */
  merge(entries) {
    for (const entry of Array.isArray(entries) ? entries.filter(isEntry) : []) {
      if (!wins(entry, this.entries.get(entry.key))) continue;
      readJournal(this.replica, [entry]);
      this.put(entry);
    }
  }

  /** @param {Entry} entry */
  put(entry) {
    const old = this.entries.get(entry.key);
    this.digest ^= hashOf(entry) ^ (old ? hashOf(old) : 0);
    this.entries.set(entry.key, entry);
  }
}

/** @param {unknown} entry @returns {entry is Entry} */
function isEntry(entry) {
  const { key, rev, by } = fieldsOf(entry);
  return typeof key === "string" && isInteger(rev) && typeof by === "string";
}
