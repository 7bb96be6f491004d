// Marks in localStorage say which texts have changes that the relay lacks. Each page has its own marks, so no tab can
// declare another tab's changes sent. A mark outlasts its page, until another page has read the stored text.
// That page sets its own mark first, and only then removes the old one (relay/outbox.js).

import { recall, remember } from "../../../lib/session.js";
import { freshReplicaName } from "../model/people/names.js";
import { migrateUnsent } from "./migrate.js";
import { roomState, shareOf } from "./shares.js";

/**
 * - `sending`: the changes are on their way
 * - `waiting`: the relay cannot be reached, or refuses them
 * - `held`: the user has switched the text offline
 * @typedef {"sending" | "waiting" | "held"} Unsent
 */
/** @typedef {{ doc: string, page: string, kind: Unsent }} Mark */

const MARK = "synod-unsent/";
/** The name of this page load. */
export const THIS_PAGE = freshReplicaName();

const keyOf = (/** @type {string} */ page, /** @type {string} */ doc) => `${MARK}${page}/${doc}`;
export const isMarkKey = (/** @type {string | null} */ key) => key?.startsWith(MARK) ?? false;

/** Sets or removes this page's mark. @param {string} doc @param {Unsent | null} kind */
export function markUnsent(doc, kind) {
  const key = keyOf(THIS_PAGE, doc);
  if (recall(key, "localStorage") !== kind) remember(key, kind, "localStorage");
}

/** @param {Mark} mark */
export function removeMark({ doc, page }) {
  remember(keyOf(page, doc), null, "localStorage");
}

/** Lists the marks of all pages. @returns {Mark[]} */
export function allMarks() {
  migrateUnsent((doc) => remember(keyOf(freshReplicaName(), doc), "waiting", "localStorage"));
  return markKeys().map((key) => {
    const [page, ...doc] = key.slice(MARK.length).split("/");
    return { doc: doc.join("/"), page, kind: /** @type {Unsent} */ (recall(key, "localStorage")) };
  });
}

function markKeys() {
  try {
    return Object.keys(localStorage).filter(isMarkKey);
  } catch {
    return [];
  }
}

/** The marks that other pages have set for a text. @param {string} doc */
export const othersMarks = (doc) => allMarks().filter((mark) => mark.doc === doc && mark.page !== THIS_PAGE);

/** Whether this browser can still send changes of a text. @param {string} doc */
export function canSend(doc) {
  const share = shareOf(doc);
  return share !== null && share.role !== "read" && !roomState(share.room).ended;
}

/** The texts whose changes the user should know to be unsent, and whether each is switched offline. */
export function unsentTexts() {
  /** @type {Map<string, { isHeld: boolean }>} */
  const texts = new Map();
  for (const { doc, page, kind } of allMarks()) {
    const isTypingElsewhere = kind === "sending" && page !== THIS_PAGE;
    if (isTypingElsewhere || !canSend(doc) || texts.get(doc)?.isHeld) continue;
    texts.set(doc, { isHeld: kind === "held" });
  }
  return texts;
}
