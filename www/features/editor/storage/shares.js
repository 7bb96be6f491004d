// Stores the keys of shared texts. They are apart from the texts, so no file or copy of a text contains them.

import { recall, remember } from "../../../lib/session.js";
import { fieldsOf } from "../../../lib/unchecked.js";

/** @typedef {"owner" | "edit" | "read"} Role */
/**
 * @typedef {object} Share
 * @property {string} token the keys, as in a link
 * @property {string} room
 * @property {Role} role
 * @property {string[]} former the tokens of the text's earlier rooms
 * @property {string} [next] the owner's new token, while the links are being replaced
 */
/**
 * What this browser knows about a room. It has its own storage key, so that its frequent writes cannot undo another tab's
 * change of the keys.
 * @typedef {{ confirmed?: string, ended?: "replaced" | "deleted" }} RoomState
 */

const SHARE = "synod-share/";
const ROOM = "synod-share-room/";

/** The shares that the storage has refused. They last until the page closes. @type {Map<string, Share>} */
const unstored = new Map();

/** @param {string} doc @returns {Share | null} */
export function shareOf(doc) {
  const share = unstored.get(doc) ?? recall(SHARE + doc, "localStorage");
  const { token, former } = fieldsOf(share);
  return typeof token === "string" && Array.isArray(former) ? /** @type {Share} */ (share) : null;
}

/** Whether a text has links that still work, as far as this browser knows. @param {string} doc */
export function isShared(doc) {
  const share = shareOf(doc);
  return share !== null && !roomState(share.room).ended;
}

/** Throws if the storage fails: keys that exist nowhere else must not get lost. @param {string} doc @param {Share} share */
export function storeShare(doc, share) {
  if (!remember(SHARE + doc, share, "localStorage"))
    throw new Error("This browser cannot store the keys. Its storage is full or blocked.");
  unstored.delete(doc);
}

/** Stores keys from a link. The text also opens if the storage fails. @param {string} doc @param {Share} share */
export function acceptShare(doc, share) {
  if (remember(SHARE + doc, share, "localStorage")) unstored.delete(doc);
  else unstored.set(doc, share);
}

/** Whether only this page has the keys of a text, because the storage has refused them. @param {string} doc */
export const isShareUnstored = (doc) => unstored.has(doc);

/** @param {string} doc */
export function deleteShare(doc) {
  const share = shareOf(doc);
  if (!share) return;
  unstored.delete(doc);
  for (const key of [SHARE + doc, ROOM + share.room]) remember(key, null, "localStorage");
}

/** Returns the addresses of the texts that have keys. */
export function sharedDocs() {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(SHARE));
    return [...keys.map((key) => key.slice(SHARE.length)), ...unstored.keys()];
  } catch {
    return [...unstored.keys()];
  }
}

/** Calls the listener when another tab changes a text's keys. @param {() => void} listener */
export const onShareChange = (listener) =>
  addEventListener("storage", ({ key }) => key?.startsWith(SHARE) && listener());

/** @param {string} room */
export const roomState = (room) => /** @type {RoomState} */ (fieldsOf(recall(ROOM + room, "localStorage")));

/** @param {string} room @param {RoomState} fields */
export const updateRoomState = (room, fields) =>
  remember(ROOM + room, { ...roomState(room), ...fields }, "localStorage");
