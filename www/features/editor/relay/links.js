// Makes the links of a shared text, and finds the text that a link opens.

import { findRelay } from "../../../lib/relay/address.js";
import { isSuccessor, readToken, signSuccessor, tokenOf } from "../../../lib/relay/keys.js";
import { routeHash } from "../../../run/links/route.js";
import { storedDocs } from "../storage/catalog.js";
import { RANKS, acceptShare, shareOf, sharedDocs } from "../storage/shares.js";
import { peek } from "./room-actions.js";

/** @typedef {import("../storage/shares.js").Share} Share */
/** @typedef {import("../storage/shares.js").Role} Role */
/** @typedef {import("../../../lib/relay/keys.js").Keys} Keys */

/** The token in a route; null if the route is not a link to a shared text. @param {Route} route */
export const tokenIn = ({ query }) => new URLSearchParams(query).get("key");

/** @param {string} base the page's address @param {Share} share @param {Role} role */
export const linkOf = (base, share, role) =>
  base + routeHash("editor", { key: tokenOf(readToken(share.token), role) });

/** Returns the share with new keys. @param {Share | null} before @param {Keys} keys @returns {Share} */
export function withKeys(before, keys) {
  const ended = before && before.room !== keys.room ? [before.token] : [];
  return {
    token: tokenOf(keys),
    room: keys.room,
    role: keys.role,
    former: [...(before?.former ?? []), ...ended],
    identity: before?.identity,
  };
}

const proofKey = (/** @type {string} */ from, /** @type {string} */ to) => `successor/${from}/${to}`;

/**
 * Returns annotations in which the owner of each earlier room confirms that the text has moved to the share's room.
 * Without them, anybody with an old link could make a link that takes over other people's copies.
 * @param {Share} share
 */
export function successorProofs({ former, room }) {
  return former
    .map((token) => readToken(token))
    .filter(({ role }) => role === "owner")
    .map((keys) => ({ key: proofKey(keys.room, room), value: signSuccessor(keys, room) }));
}

/** @param {(share: Share) => boolean} matches */
function findShare(matches) {
  for (const doc of sharedDocs()) {
    const share = shareOf(doc);
    if (share && matches(share)) return { doc, share };
  }
  return null;
}

/** @param {Share} share @param {string} room its name, or the start of it */
const wasInRoom = ({ former }, room) => former.some((token) => readToken(token).room.startsWith(room));

/** Returns this browser's text that is in a room, or once was. @param {string} room the start of its name */
export const docOfRoom = (room) =>
  (findShare((share) => share.room.startsWith(room)) ?? findShare((share) => wasInRoom(share, room)))?.doc;

/**
 * Finds or adds the text of a link. Only keys identify a text, never its title. A failure stores nothing, and its error
 * has a `code`.
 * @param {string} token
 * @param {import("../../../lib/relay/connection.js").RoomOptions["onProgress"]} [onProgress]
 * @returns {Promise<{ doc: string, note?: string }>}
 */
export async function resolveLink(token, onProgress) {
  const keys = readLink(token);
  const known = findShare(({ room }) => room === keys.room);
  if (known) {
    const { doc, share } = known;
    if (RANKS[keys.role] >= RANKS[share.role]) await acceptShare(doc, { ...share, ...withKeys(share, keys) });
    const hasMoreRights = keys.role === "read" && share.role !== "read";
    return {
      doc,
      note: hasMoreRights
        ? "This is a link to read. You can edit because this browser already has that right."
        : "",
    };
  }
  const moved = findShare((share) => wasInRoom(share, keys.room));
  if (moved)
    return {
      doc: moved.doc,
      note: "This link no longer works. This browser has a newer one, and uses that.",
    };
  const annotations = await peek(await reachRelay(), keys, { onProgress });
  const earlier = findShare((share) => {
    const proof = annotations.get(proofKey(share.room, keys.room));
    // A writer's copy may have edits that a reader can never send, so it stays a separate text.
    if (typeof proof !== "string" || (keys.role === "read" && share.role !== "read")) return false;
    return isSuccessor(readToken(share.token), keys.room, proof);
  });
  const doc = earlier?.doc ?? (await freeLinkAddress(keys.room));
  await acceptShare(doc, withKeys(earlier?.share ?? null, keys));
  return { doc };
}

/**
 * The address for the text of a link. A text that has lost its keys may still have the usual one, and the link must not
 * publish what the user has written into that since.
 * @param {string} room
 */
async function freeLinkAddress(room) {
  const stored = await storedDocs().catch(() => /** @type {string[]} */ ([]));
  const usual = `shared-${room.slice(0, 32)}`;
  let doc = usual;
  // Another tab may have opened the same link just now.
  for (let number = 2; stored.includes(doc) && shareOf(doc)?.room !== room; number++)
    doc = `${usual}-${number}`;
  return doc;
}

/** @param {string} token */
function readLink(token) {
  try {
    return readToken(token);
  } catch (error) {
    throw Object.assign(/** @type {Error} */ (error), { code: "invalid-link" });
  }
}

async function reachRelay() {
  const relay = await findRelay().catch((error) => Promise.reject(Object.assign(error, { code: "offline" })));
  if (!relay) throw Object.assign(new Error("This page has no relay."), { code: "no-relay" });
  return relay.url;
}
