// Moves a text between the storage that all tabs read and the draft of an offline tab. A draft is published when its
// tab goes online, or by any online tab with that text after its own has closed.

import { recall, remember } from "../../../../lib/session.js";
import { readStorage } from "../intake.js";
import { moveRescued, rescuedKeys } from "../rescue.js";
import { withTimeout } from "../text-store.js";
import { othersMarks, removeMark } from "../unsent.js";
import { docOfKey, forgetReload, isDraft, isHeld, reloadMsLeft } from "./drafts.js";

/**
 * @typedef {import("../text").Parts<"offlineTabs" | "notify" | "online">
 *   & import("../intake.js").TextParts} TextParts
 */

/** An offline tab sends no message when it closes, so the others look this often. */
const WATCH_MS = 1000;
/** The start of the key that says that a text was deleted while an offline tab had it. */
const DELETED = "synod-deleted-but-held/";

/** Watches the drafts of the other tabs that are offline, to publish each when its tab has closed. */
export class OfflineTabs {
  /** How many there were at the last look. */
  count = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer;

  /** @param {TextParts} text */
  constructor(text) {
    this.text = text;
  }

  /** Looks soon, and again for as long as there are any. */
  watch() {
    const { text } = this;
    this.stop();
    if (!text.closed) this.timer = setTimeout(() => text.online && void readDrafts(text), WATCH_MS);
  }

  /** @param {number} count */
  found(count) {
    if (count > 0) this.watch();
    if (count === this.count) return;
    this.count = count;
    this.text.notify({ kind: "state", origin: "own" });
  }

  stop() {
    clearTimeout(this.timer);
  }
}

/** Stores the whole text in the place that its switch now names. @param {TextParts} text */
export function followSwitch(text) {
  const { shelf, annotations, offline } = text;
  const before = shelf.key;
  if (before === offline.key) return;
  shelf.key = annotations.key = offline.key;
  // The text is stored first, so that its draft need not be copied. If this fails, the next opening finds the draft.
  const writes = Promise.all([shelf.keep(text.replica), annotations.store(annotations.all())]);
  if (isDraft(before)) writes.then(() => publish(text, before)).catch(() => {});
}

/** Completes a text that the user opens, after its own place in the storage has been read. @param {TextParts} text */
export async function readDrafts(text) {
  if (text.closed || text.suspended || text.shelf.failing) return;
  // The drafts stay if the storage fails.
  await withTimeout(() => (text.online ? takeLeftDrafts(text) : fillDraft(text))).catch(() => {});
}

/** @param {TextParts} text */
async function takeLeftDrafts(text) {
  const { published, held } = await publishLeftDrafts(text);
  text.offlineTabs.found(held);
  if (published === 0 || !text.online || text.closed) return;
  await readStorage(text);
  text.room.catchUp();
  // A tab that is still offline sets its mark again.
  for (const mark of othersMarks(text.doc)) if (mark.kind === "held") removeMark(mark);
}

/**
 * Publishes the drafts of closed tabs. Returns their number, and that of the drafts whose tabs are open or may be reloading.
 * @param {TextParts} text
 */
async function publishLeftDrafts(text) {
  let [published, held] = [0, 0];
  for (const draft of await draftsOf(text)) {
    // A tab can begin or end its reload while the question is on its way.
    if (reloadMsLeft(draft) > 0 || (await isHeld(draft)) || reloadMsLeft(draft) > 0) held++;
    else {
      await publish(text, draft);
      published++;
    }
  }
  return { published, held };
}

/** Deletes the stored history of a text. @param {TextParts} text */
export async function deleteHistory(text) {
  // The draft of a closed tab would bring the text back.
  const { held } = await publishLeftDrafts(text);
  if (held > 0) remember(DELETED + text.doc, true, "localStorage");
  await text.shelf.forget();
}

/**
 * Whether a text that has just opened was deleted, and another tab will bring it back. Its address looks free. But a draft
 * merges into whatever has its address, so a new text there would get the deleted words, and might be shared by then.
 * @param {TextParts} text
 */
export const awaitsReturn = ({ doc, online, offlineTabs }) =>
  online && offlineTabs.count > 0 && recall(DELETED + doc, "localStorage") !== null;

/** An offline tab has no draft if it counted as closed, or ran an earlier release. @param {TextParts} text */
async function fillDraft(text) {
  const { shelf, annotations, doc } = text;
  if ((await shelf.drafts()).has(shelf.key)) return;
  await Promise.all([shelf.readIn(undefined, doc), annotations.read(doc)]);
  void annotations.store(annotations.all());
  text.keep();
}

/** @param {TextParts} text */
async function draftsOf({ shelf, doc }) {
  const keys = new Set([...(await shelf.drafts()).keys(), ...rescuedKeys()]);
  return [...keys].filter((key) => isDraft(key) && docOfKey(key) === doc);
}

/**
 * Each step is atomic, and the last one ends the draft. So a crash loses nothing.
 * @param {TextParts} text
 * @param {string} draft
 */
async function publish({ shelf, annotations, doc, closed }, draft) {
  if (closed) return;
  moveRescued(draft, doc);
  await annotations.publish(draft);
  await shelf.publish(draft);
  forgetReload(draft);
  remember(DELETED + doc, null, "localStorage");
}
