// The entries of the browser's history, so that Back returns to each run as the user left it.
//
// An address names a run, but neither the user's changes nor the moment. So each frame notes a bookmark for the current
// entry. Suppose that the user changes one scenario, and then opens another from the list. That adds an entry. Back finds
// the bookmark of the old one, which names the changed branch and its place.

import {
  currentEntry,
  currentVisit,
  hasReturned,
  writeFields,
  writeRoute,
} from "../../run/links/address-bar.js";
import { isInPlaylist } from "../../run/links/kept-playlists.js";
import { simulateVisibly } from "../../run/panels/progress.js";
import { isFramed } from "./reload.js";

/** @import { PlaygroundSession } from "../../run/session/playground.js" */
/** @typedef {PlaygroundSession["bookmark"]} Bookmark */

export class Entries {
  /** @type {Map<string | undefined, Bookmark>} */
  #bookmarks = new Map();
  /** The navigation whose run is shown. It is -1 while one opens. */
  #visit = -1;
  /** @type {string | undefined} */
  #entry;

  /** Whether the address is that of the shown run, and may be changed. A playlist recognises its moments by their addresses. */
  get #isOwner() {
    return this.#visit === currentVisit() && !isInPlaylist();
  }

  /** An address is about to open. Returns its bookmark, if Back or Forward has led there. */
  leave() {
    this.#visit = -1;
    return hasReturned() && !isInPlaylist() ? this.#bookmarks.get(currentEntry()) : undefined;
  }

  /** The address has opened. */
  arrive() {
    this.#visit = currentVisit();
    this.#entry = currentEntry();
  }

  /** @param {PlaygroundSession} session */
  note(session) {
    if (this.#isOwner) this.#bookmarks.set(this.#entry, session.bookmark);
  }

  /** The page is about to show another run by itself. Returns whether it must then write that run's address. */
  add() {
    if (!this.#isOwner) return false;
    // A frame shares the history of its page. An entry that has shown no run yet can take this one.
    if (!isFramed() && this.#bookmarks.has(this.#entry)) writeRoute(location.hash, { addsEntry: true });
    this.arrive();
    return true;
  }

  /**
   * Names the chosen picture in the address, for a reload.
   * @param {PlaygroundSession} session
   * @param {string} clocks
   */
  writePicture({ selection: { picture }, situation, view }, clocks) {
    const isUsual = situation && picture === view.play?.picture;
    if (this.#isOwner && !isFramed()) writeFields({ view: isUsual ? "" : picture, clocks });
  }
}

/**
 * Shows a bookmark's run. Returns an error message, or nothing.
 * @param {PlaygroundSession} session
 * @param {Bookmark} bookmark
 * @param {() => Promise<string | void>} open opens the entry's address
 * @param {() => boolean} isLeft
 */
export async function returnToRun(session, bookmark, open, isLeft) {
  const { player, info } = session;
  const branch = player.branches.find(({ id, isOwn }) => id === bookmark.branch && !isOwn);
  if (branch && branch === player.branch && player.sim?.isForgotten !== true) return session.resume();
  // The session keeps only runs that the user has changed. The own cluster keeps itself, and a user's code must run again.
  if (branch && info.name !== "custom") await simulateVisibly({ ...branch, end: branch.end_ms }, isLeft);
  else {
    const error = await open();
    if (error || info.name === "custom" || (bookmark.spot.isChanged && !player.isOwn)) return error;
  }
  if (!isLeft()) session.returnToRun(bookmark);
}
