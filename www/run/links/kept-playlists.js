// The playlists of this browser. A teacher may prepare a lecture over several days and in several tabs.

import { counted } from "../../lib/format.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { Shelf } from "../../lib/work/shelf.js";
import { ITEMS_MAX, itemOf, nameOfPlaylist, readPlaylist, VERSION } from "./playlist.js";
import { routeHash } from "./route.js";

/** @typedef {import("./playlist.js").Playlist} Playlist */
/** A playlist with the id that addresses in this browser use for it. @typedef {Playlist & { id: string }} Kept */

const OLD_KEY = "synod-playlists";
/** The `localStorage` key of the id of the playlist that the user has chosen last; "" for a new one that is still empty. */
const CURRENT = "synod-current-playlist";

const oldPlaylists = () => [recall(OLD_KEY, "localStorage") ?? []].flat();

/** @param {Playlist} playlist */
export const isEmpty = ({ title, items }) => title === "" && items.length === 0;

/** @type {Shelf<Playlist>} */
export const playlists = new Shelf({
  name: "playlists",
  title: "Playlists",
  hasRandomIds: true,
  read(value) {
    const playlist = readPlaylist({ playlist: VERSION, ...fieldsOf(value) });
    return isEmpty(playlist) ? null : playlist;
  },
  describe: (playlist, id) => ({
    title: nameOfPlaylist(playlist),
    detail: counted(playlist.items.length, "moment"),
    href: routeHash("playlist", { mine: id }),
  }),
  old: {
    key: OLD_KEY,
    read: () => oldPlaylists().map((each) => [String(fieldsOf(each).id), each]),
    remove(id) {
      const rest = oldPlaylists().filter((each) => fieldsOf(each).id !== id);
      if (rest.length < oldPlaylists().length) remember(OLD_KEY, rest, "localStorage");
    },
  },
});

/** Returns all playlists. The first is the current one, which receives new moments. @returns {Kept[]} */
export function keptPlaylists() {
  const current = recall(CURRENT, "localStorage");
  const all = playlists.list().map(({ id, value }) => ({ id, ...value }));
  if (current === "") return [newPlaylist(), ...all];
  return all.sort((a, b) => Number(b.id === current) - Number(a.id === current));
}

/** Saves a playlist as the current one. @param {Kept} playlist */
export function keepPlaylist({ id, title, items }) {
  const isNew = isEmpty({ title, items });
  playlists.put(id, isNew ? null : { title, items });
  // Without other playlists, one from a backup may become the current one.
  remember(CURRENT, isNew ? (playlists.list().length > 0 ? "" : null) : id, "localStorage");
}

/** @returns {Kept} */
export const newPlaylist = () => ({ id: Math.random().toString(36).slice(2, 10), title: "", items: [] });

/**
 * Adds a moment to the current playlist, or to a new one if there is none. Throws if the playlist is full.
 * @param {string} address
 */
export function collect(address) {
  const [playlist = newPlaylist()] = keptPlaylists();
  const { items } = playlist;
  if (items.length >= ITEMS_MAX)
    throw new Error(
      `The playlist is full: it has ${ITEMS_MAX} moments. Start another one on the Playlist page.`,
    );
  keepPlaylist({ ...playlist, items: [...items, itemOf(address)] });
}

/** Whether the page shows a moment of a playlist. */
export const isInPlaylist = () => document.body.classList.contains("lecturing");
