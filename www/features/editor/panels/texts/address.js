// The address of the open text. People copy it from the browser's bar, so it must be safe to pass on.
//
// A name identifies a text only within one browser, so the address also names the browser. For a shared text it names
// the room too, by which another browser finds its own copy. Neither gives any right. The key of a link leaves the address
// before the text opens (run/links/secrets.js).

import { readToken } from "../../../../lib/relay/keys.js";
import { ROLES, announcedRole } from "../../../../lib/relay/token-layout.js";
import { recall, remember } from "../../../../lib/session.js";
import { fieldsOf } from "../../../../lib/unchecked.js";
import { currentVisit, writeRoute } from "../../../../run/links/address-bar.js";
import { parseRoute, routeHash } from "../../../../run/links/route.js";
import {
  entrySecret,
  entryState,
  forgetSecret,
  storeSecret,
  storedSecret,
} from "../../../../run/links/secrets.js";
import { freshReplicaName } from "../../model/people/names.js";
import { docOfRoom, tokenIn } from "../../relay/links.js";
import { isShareUnstored, shareOf } from "../../storage/shares.js";

/** The `localStorage` key of this browser's random id. */
const BROWSER = "synod-browser";
/** How many hexadecimal digits an address has of the browser's id, and of a room's name. */
const ID_DIGITS = 12;
const OWN_FIELDS = ["doc", "browser", "room", "key"];

/** The id that serves this page if the storage refuses it. */
let unstoredId = "";

function browserId() {
  const stored = recall(BROWSER, "localStorage");
  if (typeof stored === "string") return stored;
  unstoredId ||= freshReplicaName().slice(-ID_DIGITS);
  remember(BROWSER, unstoredId, "localStorage");
  return unstoredId;
}

/** The route of one of this browser's texts. @param {string} doc @param {Record<string, string>} [more] further fields */
export function addressOf(doc, more = {}) {
  const room = shareOf(doc)?.room.slice(0, ID_DIGITS);
  return routeHash("editor", { doc, ...more, browser: browserId(), ...(room && { room }) });
}

/**
 * Returns the route under this browser's name for its text. Returns null if the text is only in another browser.
 * @param {Route} route
 * @returns {Route | null}
 */
export function localRoute(route) {
  const fields = new URLSearchParams(route.query);
  const [browser, room] = [fields.get("browser"), fields.get("room")];
  // An entry of the tab's history remembers who wrote it, even if the storage has failed or was cleared.
  const isOwn = [null, browserId(), fieldsOf(history.state).browser].includes(browser);
  // The address of a link that has not opened yet names only the room.
  if (isOwn && (route.doc !== null || room === null)) return route;
  const doc = room?.length === ID_DIGITS ? docOfRoom(room) : undefined;
  return doc === undefined ? null : { ...route, doc };
}

/** The name under which the key of a link is stored. @param {string} room its name, or the start of it */
const keyName = (room) => `text/${room.slice(0, ID_DIGITS)}`;

/** @param {string} token */
const rankOf = (token) => ROLES.indexOf(announcedRole(token) ?? "read");

/** The fields of a route that do not name its text. @param {Route} route */
const otherFields = ({ query }) =>
  Object.fromEntries([...new URLSearchParams(query)].filter(([name]) => !OWN_FIELDS.includes(name)));

/** Returns the token that a route opens, or null. A token in the address leaves it. @param {Route} route */
export async function takeToken(route) {
  const token = tokenIn(route);
  if (token === null) return hiddenToken(route);
  const visit = currentVisit();
  const room = roomOf(token);
  if (room) await storeSecret(keyName(room), token, (stored) => rankOf(stored) > rankOf(token));
  const fields = { ...otherFields(route), browser: browserId(), ...(room && { room }) };
  writeRoute(routeHash("editor", fields), { visit, state: entryState(token) });
  return token;
}

/** Returns "" for a damaged token. That leaves the address too, because it may hold the whole secret. @param {string} token */
function roomOf(token) {
  try {
    return readToken(token).room.slice(0, ID_DIGITS);
  } catch {
    return "";
  }
}

/** Returns the token that has left this address, or null. @param {Route} route */
async function hiddenToken({ query }) {
  // A script may open another route than the entry's.
  const token = entrySecret();
  if (token !== null && query === parseRoute(location.hash).query) return token;
  const room = new URLSearchParams(query).get("room");
  return room && docOfRoom(room) === undefined ? storedSecret(keyName(room)) : null;
}

/** Forgets the keys of the links by which a text was opened. @param {string} doc */
export function forgetLinks(doc) {
  const share = shareOf(doc);
  const rooms = share ? [share.room, ...share.former.map(roomOf)] : [];
  return Promise.all(rooms.map((room) => forgetSecret(keyName(room))));
}

/** Writes a text that has opened into the address. @param {string} doc */
export function writeAddress(doc) {
  const route = parseRoute(location.hash);
  if (route.page !== "editor" || tokenIn(route) !== null) return;
  const [address, secret] = [addressOf(doc, otherFields(route)), tokenForEntry(doc, route)];
  if (address !== location.hash || secret !== entrySecret())
    writeRoute(address, { state: { browser: browserId(), ...entryState(secret) } });
}

/**
 * An entry of the tab's history keeps the link to edit or to read by which it was opened. So a reload brings the text back
 * after the storage was cleared. It has the owner's token only if the storage has refused that.
 * @param {string} doc
 * @param {Route} route the entry's
 */
function tokenForEntry(doc, { query }) {
  const [share, token] = [shareOf(doc), entrySecret()];
  if (!share) return null;
  if (isShareUnstored(doc)) return share.token;
  const isSameRoom = new URLSearchParams(query).get("room") === share.room.slice(0, ID_DIGITS);
  return token && isSameRoom && announcedRole(token) !== "owner" ? token : null;
}

/** Keeps the address true when the text gets a room, unless the user is on the way to another text. @param {string} doc */
export function refreshAddress(doc) {
  const route = parseRoute(location.hash);
  if (route.doc === doc && localRoute(route) === route) writeAddress(doc);
}
