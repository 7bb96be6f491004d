// The forms in which the playlist page reads a playlist: a file, a link, and pasted links. Other pages do not load this.

import { DataFile } from "../../lib/data/file.js";
import { errorWords } from "../../lib/notices.js";
import { VERSION, itemOf, readPlaylist } from "../../run/links/playlist.js";
import { unpack } from "../../run/links/share.js";

/** @import { Item, Playlist } from "../../run/links/playlist.js" */

/** How many characters of an invalid line an error message quotes. */
const QUOTE_LENGTH_MAX = 40;

/** @param {Playlist} playlist */
export const playlistText = (playlist) => JSON.stringify({ playlist: VERSION, ...playlist }, null, 2);

/** Throws if the link is damaged. @param {string} packed */
export const unpackPlaylist = async (packed) => readPlaylist(await unpack(packed, "list"));

/** Throws if the file is damaged. @param {string} text */
export function parsePlaylist(text) {
  try {
    JSON.parse(text);
  } catch {
    throw new Error("The file is not a playlist: it is not JSON.");
  }
  return readPlaylist(new DataFile("The playlist", text).read());
}

/**
 * Parses one link per line. Returns the items, and an error message for each invalid line.
 * @param {string} text
 * @returns {{ items: Item[], left: string[], wrong: string[] }} `left`: the invalid lines
 */
export function itemsOf(text) {
  /** @type {{ items: Item[], left: string[], wrong: string[] }} */
  const read = { items: [], left: [], wrong: [] };
  for (const [k, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    try {
      read.items.push(itemOf(line));
    } catch (error) {
      read.left.push(line);
      const start = line.trim().slice(0, QUOTE_LENGTH_MAX);
      const quoted = start === line.trim() ? start : `${start}…`;
      read.wrong.push(`Line ${k + 1}, “${quoted}”, was not added. ${errorWords(error)}`);
    }
  }
  return read;
}
