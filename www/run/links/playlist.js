// A playlist is a list of moments with notes, for a lecture. It can be saved as a file or a link. A tab remembers the
// playlist that it is presenting.

import { fieldsOf } from "../../lib/unchecked.js";
import { counted, formatCount } from "../../lib/format.js";
import { recall, remember } from "../../lib/session.js";
import { NOTE_MAX, TITLE_MAX, wrongIn } from "./greeting.js";
import { parseRoute } from "./route.js";
import { pack } from "./share.js";

/** The version of the format. */
export const VERSION = 1;
export const ITEMS_MAX = 200;
/** The maximum length of an address, in characters. */
const LINK_MAX = 200_000;
/** The `sessionStorage` key of the playlist that this tab presents. */
const PRESENTED = "synod-presented";

/**
 * @typedef {object} Item
 * @property {string} link the part of an address from "#" on
 * @property {string} title
 * @property {string} note
 */
/** @typedef {{ title: string, items: Item[] }} Playlist */
/**
 * The playlist that a tab presents, and the index of the current item.
 * @typedef {{ playlist: Playlist, at: number }} Presented
 */

/** @param {Playlist} playlist */
export const packPlaylist = (playlist) => pack({ playlist: VERSION, ...playlist });

/** @param {unknown} input @returns {Playlist} */
export function readPlaylist(input) {
  const data = fieldsOf(input);
  if (data.playlist !== VERSION || !Array.isArray(data.items))
    throw new Error(`This is not a playlist of version ${VERSION}.`);
  if (data.items.length > ITEMS_MAX)
    throw new Error(
      `The playlist is too long: it has ${counted(data.items.length, "moment")}, and the limit is ${ITEMS_MAX}.`,
    );
  const { title } = wordsOf(data, "The playlist");
  return {
    title,
    items: data.items.map(fieldsOf).map((item, k) => {
      const name = `Moment ${k + 1} of the playlist`;
      return { link: linkOf(item.link, name), ...wordsOf(item, name) };
    }),
  };
}

/** @param {Record<string, unknown>} said @param {string} name */
function wordsOf({ title = "", note = "" }, name) {
  if (typeof title !== "string" || typeof note !== "string")
    throw new Error(`${name} is damaged: its title and its note must be texts.`);
  if (title.length > TITLE_MAX || note.length > NOTE_MAX)
    throw new Error(
      `${name} is too long: the limit is ${TITLE_MAX} characters for a title and ${formatCount(NOTE_MAX)} for a note.`,
    );
  return { title, note };
}

/**
 * Returns the part of an address from "#/" on. Throws if the address has no such part or is too long.
 * @param {unknown} address
 * @param {string} name the subject of the error message
 */
function linkOf(address, name) {
  const text = String(address ?? "").trim();
  const at = text.indexOf("#/");
  if (at < 0) throw new Error(`${name} has no link to a page of Synod.`);
  if (text.length > LINK_MAX) throw new Error(`${name} has a link that is too long.`);
  return text.slice(at);
}

/**
 * Converts a link to an item, with the title and note from its address. Throws if the link is invalid.
 * @param {string} address
 * @returns {Item}
 */
export function itemOf(address) {
  const link = linkOf(address, "It");
  const route = parseRoute(link);
  const wrong = wrongIn(route);
  if (wrong) throw new Error(wrong);
  const [path] = link.split("?");
  const fields = new URLSearchParams(route.query);
  fields.delete("title");
  fields.delete("note");
  const query = fields.toString();
  return { link: query ? `${path}?${query}` : path, title: route.title ?? "", note: route.note ?? "" };
}

/** @param {string} page of a route */
export const nameOfPage = (page) => (page === "learn" ? "course" : page || "start page");

/** Returns an item's title, or a default such as "raft, leader crash, 700 ms". @param {Item} item */
export function nameOfItem({ title, link }) {
  const { page, lesson, question, counterexample, mutant, query, example, rule, step, at } = parseRoute(link);
  const subject =
    lesson ?? example ?? question ?? counterexample ?? mutant ?? new URLSearchParams(query).get("chapter");
  const place = step ? (Number(step) ? `step ${step}` : step.replaceAll("-", " ")) : at && `${at} ms`;
  const parts = [nameOfPage(page), subject?.replaceAll(/[-_]/g, " "), rule && `rule ${rule}`, place];
  return title || parts.filter(Boolean).join(", ");
}

/** @param {Playlist} playlist */
export const nameOfPlaylist = ({ title, items }) => title || (items[0] ? nameOfItem(items[0]) : "A playlist");

/** Returns the playlist that this tab presents, or null. @returns {Presented | null} */
export function presented() {
  const { playlist, at } = fieldsOf(recall(PRESENTED));
  try {
    return { playlist: readPlaylist(playlist), at: Number(at) || 0 };
  } catch {
    return null;
  }
}

/** @param {Presented | null} next null ends the presentation */
export function present(next) {
  remember(PRESENTED, next && { playlist: { playlist: VERSION, ...next.playlist }, at: next.at });
}
