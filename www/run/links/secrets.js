// Keeps the secret of a link, such as a key, once it has left the address. An address gets printed, projected and copied.
//
// The secret goes to two places. The entry of the tab's history has it for a reload, for Back and for a duplicate of the
// tab, also where storage is blocked. A database has it under a name that stays in the address, for a bookmark or a new
// tab. `localStorage` would not do: Chromium writes that to the disk up to a minute later.

import { openDB } from "idb";
import { fieldsOf } from "../../lib/unchecked.js";

const STORE = "secrets";
/** A database can hang. A slow write goes on after its wait, but a slow read counts as a missing secret. */
const WRITE_MS = 1000;
const READ_MS = 5000;

/** Returns the `secret` in the state of the current history entry, or null. */
export function entrySecret() {
  const { secret } = fieldsOf(history.state);
  return typeof secret === "string" ? secret : null;
}

/**
 * Resolves once the secret is on the disk, or the storage has failed.
 * @param {string} name
 * @param {string} secret
 * @param {(stored: string) => boolean} [isBetter] whether a secret that already has this name stays
 */
export function storeSecret(name, secret, isBetter = () => false) {
  return withSecrets(WRITE_MS, async (db) => {
    const { store, done } = db.transaction(STORE, "readwrite", { durability: "strict" });
    const write = async () => {
      const stored = await store.get(name);
      if (stored === undefined || !isBetter(stored)) await store.put(secret, name);
    };
    await Promise.all([write(), done]);
  });
}

/** @param {string} name @returns {Promise<string | null>} */
export const storedSecret = (name) => withSecrets(READ_MS, async (db) => (await db.get(STORE, name)) ?? null);

/** @param {string} name */
export const forgetSecret = (name) => withSecrets(WRITE_MS, (db) => db.delete(STORE, name));

/**
 * @template T
 * @param {number} waitMs
 * @param {(db: import("idb").IDBPDatabase) => Promise<T>} work
 * @returns {Promise<T | null>} null if the storage is blocked, full or late
 */
function withSecrets(waitMs, work) {
  const run = async () => {
    const db = await openDB("synod-secrets", 1, { upgrade: (empty) => void empty.createObjectStore(STORE) });
    return work(db).finally(() => db.close());
  };
  return Promise.race([run().catch(() => null), new Promise((done) => setTimeout(done, waitMs, null))]);
}
