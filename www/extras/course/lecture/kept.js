// Keeps a lecture in the lecturer's browser, so that it outlasts its tab. One tab leads it at a time.

import { recall, remember } from "../../../lib/session.js";
import { askTabs } from "../../../lib/tabs.js";
import { fieldsOf } from "../../../lib/unchecked.js";
import { LED_LECTURE } from "../../../common/lecture/controls.js";
import { LIFETIME } from "../../../common/lecture/lecturer.js";

/**
 * @typedef {object} Kept
 * @property {import("../../../lib/relay/address.js").Relay} relay
 * @property {string} token the owner's
 * @property {number} [number] of the last slide
 * @property {import("./asking.js").Asked} [asked]
 */
/** @typedef {import("./screen.js").Screen} Screen */

/** A longer screen would take the room of other things in `localStorage`. In characters. */
const SHARED_SIZE_MAX = 1_000_000;
/** The `localStorage` key of the lecturer's screen. It is large, so the lecture must not depend on it. */
const SCREEN = "synod-led-screen";

/** @param {unknown} value @returns {value is Kept & { at: number }} */
const isKept = (value) =>
  typeof fieldsOf(value).token === "string" && typeof fieldsOf(fieldsOf(value).relay).url === "string";

/** Whether this tab led a lecture before it was reloaded, or is a copy of a tab that did. */
export const wasLedHere = () => isKept(recall(LED_LECTURE));

/** Returns the lecture that nobody has ended, if any. @returns {Kept | null} */
export function keptLecture() {
  const [own, shared] = [recall(LED_LECTURE), recall(LED_LECTURE, "localStorage")];
  const recent = [own, shared].filter(isKept).filter(({ at }) => !(Date.now() - at > LIFETIME * 1000));
  if (recent.length === 0) forgetLecture();
  return recent.at(-1) ?? null;
}

/** The tab's own copy marks it as the leading one, and serves if `localStorage` fails. @param {Kept} lecture */
export function keepLecture(lecture) {
  const record = { ...lecture, at: Date.now() };
  remember(LED_LECTURE, record);
  if (!remember(LED_LECTURE, record, "localStorage")) remember(LED_LECTURE, null, "localStorage");
}

/** A screen that is too large replaces the earlier one by nothing. @param {Screen} screen */
export function keepScreen(screen) {
  const isStored =
    JSON.stringify(screen).length <= SHARED_SIZE_MAX && remember(SCREEN, screen, "localStorage");
  if (!isStored) remember(SCREEN, null, "localStorage");
}

/** @returns {Screen | null} */
export function keptScreen() {
  const screen = recall(SCREEN, "localStorage");
  return typeof fieldsOf(screen).hash === "string" ? /** @type {Screen} */ (screen) : null;
}

export function forgetLecture() {
  stopLeadingHere();
  for (const key of [LED_LECTURE, SCREEN]) remember(key, null, "localStorage");
}

export const stopLeadingHere = () => void remember(LED_LECTURE, null);

// The tabs agree on a channel, because a page on plain HTTP has no Web Locks.

/** Makes this tab the leading one. Returns a function that gives up the lead. @param {() => void} onLost called when another tab takes it */
export function takeLead(onLost) {
  const channel = new BroadcastChannel(LED_LECTURE);
  channel.onmessage = ({ data }) => {
    if (data === "ask") channel.postMessage("leading");
    if (data === "take") onLost();
  };
  channel.postMessage("take");
  return () => channel.close();
}

/** Whether another tab leads the lecture now. */
export const isLedElsewhere = () => askTabs(LED_LECTURE);
