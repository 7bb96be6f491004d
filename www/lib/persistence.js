// Whether the browser keeps what this site stores. Without persistent storage it may delete everything: when the disk is full,
// and in Safari after seven days of use without a visit.

import { once } from "./once.js";
import { recall, remember } from "./session.js";
import { fieldsOf } from "./unchecked.js";

/** The storage key for the time at which each kind of work was last saved as a file. */
const EXPORTED = "synod-exported";

/** Unknown until the browser has answered. @type {boolean | undefined} */
let isPersistent;
/** @type {Set<() => void>} */
const listeners = new Set();

/** @param {"persist" | "persisted"} question */
async function ask(question) {
  // Old browsers and pages without a secure connection have no persistent storage. The listeners are called later there too,
  // because a page follows from its constructor, before it can draw.
  const answer = await navigator.storage?.[question]?.().catch(() => false);
  isPersistent ||= answer ?? false;
  for (const listener of listeners) listener();
  return isPersistent;
}

/** Asks for persistent storage. Some browsers ask the user, so call this only when the user's work is saved. */
export const askForPersistence = once(() => ask("persist"));

/** @param {() => void} listener called when `mayBeDeleted` may have changed */
export function followPersistence(listener) {
  listeners.add(listener);
  void ask("persisted");
}

export const mayBeDeleted = () => isPersistent === false;

/** Records that the user has just saved work as a file. @param {string} work the kind of work */
export function noteExport(work) {
  remember(EXPORTED, { ...fieldsOf(recall(EXPORTED, "localStorage")), [work]: Date.now() }, "localStorage");
}

/** The date and time at which the work was last saved as a file; null for never. @param {string} work */
export function lastExport(work) {
  const stored = fieldsOf(recall(EXPORTED, "localStorage"))[work];
  return typeof stored === "number" && !Number.isNaN(new Date(stored).getTime()) ? timeWords(stored) : null;
}

/** Making one costs far more than using it, and a list has a time in each row. @type {Intl.DateTimeFormat | undefined} */
let timeFormat;

/** @param {number} time */
export const timeWords = (time) =>
  (timeFormat ??= new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" })).format(time);
