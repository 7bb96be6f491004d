// Keeps the checked files over a reload of their tab. They can be far too large for `sessionStorage`, so that has only
// their key in a database. A closed tab cannot clean up, so each new entry deletes all but the last few.

import { openDB } from "idb";
import { recall, remember } from "../../../lib/session.js";

/** Files, one after another. `synod open` sends them so too. @typedef {{ content: Blob, logs: { name: string, size: number }[] }} Bundle */

/** Of the database, and of the key in `sessionStorage`. */
const NAME = "synod-raft-log";
const STORE = "bundles";
const OTHER_TABS_MAX = 2;

/** @type {Promise<import("idb").IDBPDatabase> | undefined} */
let database;
const open = async () =>
  (database ??= openDB(NAME, 1, { upgrade: (db) => void db.createObjectStore(STORE) }));

export const hasKept = () => recall(NAME) !== null;

/** Replaces this tab's files. It never rejects: without storage, only a reload loses them. @param {Bundle | null} bundle */
export async function keep(bundle) {
  const old = recall(NAME);
  // A duplicated tab has the same key, so other files must get a new one.
  const key = `${Date.now()} ${Math.random()}`;
  remember(NAME, bundle && key);
  if (!bundle && !old) return;
  try {
    const { store, done } = (await open()).transaction(STORE, "readwrite");
    const others = (await store.getAllKeys()).filter((it) => it !== old);
    const deleted = [String(old), ...others.slice(0, -OTHER_TABS_MAX)].map((it) => store.delete(it));
    await Promise.all([done, ...deleted, bundle && store.put(bundle, key)]);
  } catch {
    // Storage is full or blocked.
  }
}

/** @returns {Promise<Bundle>} */
export async function kept() {
  const bundle = await open()
    .then((db) => db.get(STORE, String(recall(NAME))))
    .catch(() => null);
  if (bundle) return bundle;
  remember(NAME, null);
  throw new Error("The browser has not kept the last log. Open it again.");
}
