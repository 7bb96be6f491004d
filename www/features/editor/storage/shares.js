// Stores the keys of shared texts. They are apart from the texts, so no file or copy of a text contains them.

import { recall, remember, storedKeys } from "../../../lib/session.js";
import { hashOf } from "../../../lib/text.js";
import { fieldsOf } from "../../../lib/unchecked.js";
import { Shelf } from "../../../lib/work/shelf.js";
import { isStored, itemOf } from "../../../lib/work/store.js";

/** @typedef {"owner" | "edit" | "read"} Role */
/**
 * @typedef {object} Share
 * @property {string} token the keys, as in a link
 * @property {string} room
 * @property {Role} role
 * @property {string[]} former the tokens of the text's earlier rooms
 * @property {unknown} [identity] that of the text, which tells it from a later text of the same name
 * @property {string} [next] the owner's new token, while the links are being replaced
 */
/**
 * What this browser knows about a room. It has its own storage key, so that its frequent writes cannot undo another tab's
 * change of the keys.
 * @typedef {{ confirmed?: string, ended?: "replaced" | "deleted" }} RoomState
 */

export const RANKS = { read: 0, edit: 1, owner: 2 };
const SHARE = "synod-share/";
const ROOM = "synod-share-room/";

/** The texts whose keys the storage has refused. Those last until the page closes. @type {Set<string>} */
const unstored = new Set();

/** By the text's address. @type {Shelf<Share>} */
const shares = new Shelf({
  name: "shares",
  title: "Keys of shared texts",
  isSecret: true,
  read(share) {
    const { token, former } = fieldsOf(share);
    return typeof token === "string" && Array.isArray(former) ? /** @type {Share} */ (share) : null;
  },
  describe: (_, title) => ({ title, href: "" }),
  // No key may get lost. If two tabs have shared a text at once, the owner ends the other room like a former one.
  merge(newer, older) {
    const isBehind =
      older.former.includes(newer.token) ||
      (older.room === newer.room && RANKS[older.role] > RANKS[newer.role]);
    const [share, other] = isBehind ? [older, newer] : [newer, older];
    if (share.room === other.room) return { ...share, next: share.next ?? other.next };
    return { ...share, former: [...new Set([...other.former, other.token, ...share.former])] };
  },
  old: {
    key: SHARE,
    read: () => storedKeys(SHARE).map((key) => [key.slice(SHARE.length), recall(key, "localStorage")]),
    remove: (doc) => remember(SHARE + doc, null, "localStorage"),
  },
});

/** Whether a text's keys are still as a tab of an earlier release has stored them. @param {string} doc */
function isOld(doc) {
  const { stamp, old } = itemOf("shares", doc) ?? {};
  return old !== undefined && stamp === old;
}

/** @param {string} doc */
export function shareOf(doc) {
  // A tab of an earlier release has deleted the text. A new text of the same name must not be sent to its readers.
  if (isOld(doc) && recall(SHARE + doc, "localStorage") === null) shares.remove(doc);
  return shares.get(doc);
}

/** Notes which text the keys belong to. @param {string} doc @param {unknown} identity its stored one */
export function tieShare(doc, identity) {
  const share = shareOf(doc);
  if (share && identity && !isOld(doc)) shares.put(doc, { ...share, identity }, false);
}

/**
 * Takes the keys from a text that only has the name of the shared one. A tab of an earlier release does not know these
 * keys, so it can delete their text and reuse the name. The keys get a new address, where their text comes back from the relay.
 * @param {string} doc @param {unknown} identity of the text that has this address
 */
export function untieShare(doc, identity) {
  const share = shareOf(doc);
  if (!share?.identity || share.identity === identity) return;
  shares.put(`shared-${share.room.slice(0, 16)}-${hashOf(doc)}`, share, false);
  shares.remove(doc);
}

/** Whether an address is of the kind that only the text of a link gets. @param {string} doc */
export const isLinkAddress = (doc) => /^shared-[\da-f]{16}/.test(doc);

/** Whether a text has links that still work, as far as this browser knows. @param {string} doc */
export function isShared(doc) {
  const share = shareOf(doc);
  return share !== null && !roomState(share.room).ended;
}

/**
 * Resolves once the keys are on the disk, and rejects if that fails: keys that exist nowhere else must not get lost.
 * @param {string} doc @param {Share} share
 */
export async function storeShare(doc, share) {
  const before = shareOf(doc);
  shares.put(doc, share);
  if (await isStored()) return void unstored.delete(doc);
  if (shareOf(doc)?.token === share.token) shares.put(doc, before);
  throw new Error("This browser cannot store the keys. Its storage is full or blocked.");
}

/** Stores keys from a link. The text also opens if the storage fails. @param {string} doc @param {Share} share */
export async function acceptShare(doc, share) {
  shares.put(doc, share);
  if (await isStored()) unstored.delete(doc);
  else unstored.add(doc);
}

/** Whether only this page has the keys of a text, because the storage has refused them. @param {string} doc */
export const isShareUnstored = (doc) => unstored.has(doc);

/** @param {string} doc */
export function deleteShare(doc) {
  const share = shareOf(doc);
  if (!share) return;
  unstored.delete(doc);
  shares.remove(doc);
  remember(ROOM + share.room, null, "localStorage");
}

/** Returns the addresses of the texts that have keys. */
export const sharedDocs = () =>
  shares
    .list()
    .map(({ id }) => id)
    .filter(shareOf);

/** Calls the listener when another tab changes a text's keys. @param {() => void} listener */
export const onShareChange = (listener) => shares.onChange(listener);

/** @param {string} room */
export const roomState = (room) => /** @type {RoomState} */ (fieldsOf(recall(ROOM + room, "localStorage")));

/** @param {string} room @param {RoomState} fields */
export const updateRoomState = (room, fields) =>
  remember(ROOM + room, { ...roomState(room), ...fields }, "localStorage");
