// Deletes all that Synod has stored, for a shared computer. Open tabs would store their work again, so they all start anew.
//
// Three things are out of a deletion's reach: the entries of a tab's history, the pages in the back/forward cache, and the
// `sessionStorage` of a tab that is closed or on another site. Each can hold a key. So a deletion leaves its time in
// `localStorage`, and whatever is older gives itself up when it returns.

import { openDB } from "idb";
import { recall, remember, storedKeys } from "../session.js";
import { forgetWork, waitAtMost } from "./store.js";

/** All our keys and databases begin so. Another site may share the origin. */
const OURS = "synod";
/** For a browser that cannot list its databases. */
const DATABASES = [
  "synod-work",
  "synod-text",
  "synod-annotations",
  "synod-relay-logs",
  "synod-secrets",
  "synod-raft-log",
];
/** The storage keys for the times of the last deletion of a key, and of everything. A tab notes the second in its session. */
const [DELETED, ERASED] = ["synod-deleted-at", "synod-erased-at"];
const CHANNEL = "synod-erase";
/** How long the other tabs get to leave. */
const LEAVING_MS = 500;
/** How long the tasks in `beforeErasure` get. The work is deleted also if they fail. */
const TASKS_MS = 10_000;

/** Tasks that need a key before it is deleted. @type {(() => Promise<unknown>)[]} */
export const beforeErasure = [];

/** When a key was last deleted from this browser; 0 for never. */
export const lastDeletion = () =>
  Math.max(Number(recall(DELETED, "localStorage")) || 0, Number(window.name.split(DELETED)[1]) || 0);

/** Notes that a key is deleted. Where storage is blocked, only the window's name outlasts a reload. */
export function noteDeletion() {
  const time = Math.max(Date.now(), lastDeletion() + 1);
  if (!remember(DELETED, time, "localStorage")) window.name = DELETED + time;
}

/** @param {import("../session.js").Place} place */
function clearKeys(place) {
  for (const key of storedKeys(OURS, place))
    if (key !== DELETED && key !== ERASED) remember(key, null, place);
}

let isStopped = false;

/** A page lives on until its reload has an answer, and its timers and connections would store its work again. */
function stopSaving() {
  isStopped = true;
  forgetWork(true);
  const refuse = () => {
    throw new DOMException("The work in this browser is being deleted.", "InvalidStateError");
  };
  Storage.prototype.setItem = IDBObjectStore.prototype.put = IDBObjectStore.prototype.add = refuse;
}

/** Goes to the start page, and saves nothing on the way. */
function startAnew() {
  stopSaving();
  clearKeys("sessionStorage");
  // A frame goes with its host.
  if (top !== window) return;
  location.replace("#/");
  location.reload();
}

/** @type {BroadcastChannel | undefined} */
let channel;

/** Lets another tab erase this one, also while it is away. Call this before a page listens for the tab's events. */
export function followErasure() {
  const erased = recall(ERASED, "localStorage");
  if (erased !== null && erased !== recall(ERASED)) {
    clearKeys("sessionStorage");
    remember(ERASED, erased);
  }
  let deletionAtLeaving = 0;
  addEventListener("pagehide", () => (deletionAtLeaving = lastDeletion()));
  addEventListener("pageshow", ({ persisted }) => {
    if (!persisted || deletionAtLeaving === lastDeletion()) return;
    stopSaving();
    document.documentElement.style.display = "none";
    location.reload();
  });
  for (const type of ["beforeunload", "pagehide", "pageshow"])
    addEventListener(type, (event) => isStopped && event.stopImmediatePropagation());
  try {
    channel = new BroadcastChannel(CHANNEL);
    // A frozen tab hears of it late, so it must not touch what the next user has stored.
    channel.onmessage = () => {
      noteDeletion();
      startAnew();
    };
  } catch {
    // This browser has no messages between tabs.
  }
}

/** An open tab of an earlier release would block the deletion of a database, but it cannot block this. @param {string} name */
async function clearDatabase(name) {
  let db;
  try {
    // A database that is created here would lack its stores for good.
    db = await openDB(name, undefined, { upgrade: (_db, _from, _to, tx) => void abandon(tx) });
  } catch (error) {
    // If it is missing or the storage is blocked, there is nothing to delete.
    if (!(error instanceof DOMException) || ["AbortError", "SecurityError"].includes(error.name)) return;
    throw error;
  }
  const stores = [...db.objectStoreNames];
  const tx = db.transaction(stores, "readwrite", { durability: "strict" });
  await Promise.all([...stores.map((each) => tx.objectStore(each).clear()), tx.done]);
  db.close();
}

/** @param {{ done: Promise<void>, abort: () => void }} tx */
const abandon = (tx) => Promise.allSettled([tx.done, tx.abort()]);

/** Rejects if a database cannot be cleared. Otherwise the page reloads. */
export async function deleteEverything() {
  await waitAtMost(Promise.allSettled(beforeErasure.map((task) => task())), TASKS_MS);
  // The other tabs must find the times when they start again, and a full storage has no room for them.
  clearKeys("localStorage");
  noteDeletion();
  remember(ERASED, lastDeletion(), "localStorage");
  stopSaving();
  channel?.postMessage("erase");
  await new Promise((resolve) => setTimeout(resolve, LEAVING_MS));
  clearKeys("localStorage");
  const listed = await (async () => indexedDB.databases())().catch(() => null);
  const names = listed?.map(({ name }) => String(name)) ?? DATABASES;
  await Promise.all(names.filter((name) => name.startsWith(OURS)).map(clearDatabase));
  startAnew();
}
