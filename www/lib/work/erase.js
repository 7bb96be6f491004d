// Deletes all that Synod has stored, for a shared computer. Open tabs would store their work again, so they all start anew.

import { openDB } from "idb";
import { remember, storedKeys } from "../session.js";
import { forgetWork } from "./store.js";

/** All our keys and databases begin so. Another site may share the origin. */
const OURS = "synod";
const CHANNEL = "synod-erase";
/** How long the other tabs get to leave. */
const LEAVING_MS = 500;

/** @param {import("../session.js").Place} place */
function clearKeys(place) {
  for (const key of storedKeys(OURS, place)) remember(key, null, place);
}

/** Goes to the start page, and keeps all code from saving anything on the way. @param {import("../session.js").Place[]} places */
function startAnew(places) {
  forgetWork(true);
  const silence = (/** @type {Event} */ event) => {
    event.stopImmediatePropagation();
    places.forEach(clearKeys);
  };
  for (const type of ["beforeunload", "pagehide"]) addEventListener(type, silence, { capture: true });
  // A frame goes with its host.
  if (top !== window) return;
  location.replace("#/");
  location.reload();
}

/** @type {BroadcastChannel | undefined} */
let channel;

/** Lets another tab erase this one. */
export function followErasure() {
  try {
    channel = new BroadcastChannel(CHANNEL);
    // A frozen tab hears of it late, so it must not touch what the next user has stored.
    channel.onmessage = () => startAnew(["sessionStorage"]);
  } catch {
    // This browser has no messages between tabs.
  }
}

/** Rejects if a database cannot be cleared. Otherwise the page reloads. */
export async function deleteEverything() {
  channel?.postMessage("erase");
  await new Promise((resolve) => setTimeout(resolve, LEAVING_MS));
  forgetWork(true);
  clearKeys("localStorage");
  // Where storage is blocked, there is nothing to delete.
  const databases = await (async () => indexedDB.databases())().catch(() => []);
  // An open tab of an earlier release would block the deletion of a database, but it cannot block this.
  for (const { name } of databases.filter((each) => each.name?.startsWith(OURS))) {
    const db = await openDB(String(name));
    const stores = [...db.objectStoreNames];
    const tx = db.transaction(stores, "readwrite", { durability: "strict" });
    await Promise.all([...stores.map((each) => tx.objectStore(each).clear()), tx.done]);
    db.close();
  }
  startAnew(["sessionStorage", "localStorage"]);
}
