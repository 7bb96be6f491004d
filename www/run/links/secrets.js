// Keeps the secret of a link, such as a key, once it has left the address. An address gets printed, projected and copied.
//
// The secret goes to two places. The entry of the tab's history has it for a reload, for Back and for a duplicate of the
// tab, also where storage is blocked. A database has it under a name that stays in the address, for a bookmark or a new
// tab. `localStorage` would not do: Chromium writes that to the disk up to a minute later.
//
// No page can change the other entries of a history. So an entry notes the last deletion of a key that it has seen, and
// any later one voids its secret. If that secret was not the deleted one, the database still has it.

import { openDB } from "idb";
import { fieldsOf } from "../../lib/unchecked.js";
import { lastDeletion, noteDeletion } from "../../lib/work/erase.js";
import { writeRoute } from "./address-bar.js";

const STORE = "secrets";
/** A database can hang. A slow write goes on after its wait, but a slow read counts as a missing secret. */
const WRITE_MS = 1000;
const READ_MS = 5000;

/** The state of a history entry that keeps a secret. @param {string | null} secret */
export const entryState = (secret) => ({ secret, since: lastDeletion() });

/** Returns the secret of the current history entry, or null. A void one leaves the entry. */
export function entrySecret() {
  // Earlier releases hid only the owner's token of a text.
  const { ownerToken, secret = ownerToken, since = 0 } = fieldsOf(history.state);
  if (typeof secret !== "string") return null;
  if (Number(since) >= lastDeletion()) return secret;
  writeRoute(location.href);
  return null;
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
export function forgetSecret(name) {
  noteDeletion();
  return withSecrets(WRITE_MS, (db) => db.delete(STORE, name));
}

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
