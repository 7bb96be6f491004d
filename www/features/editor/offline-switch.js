// The state of an editor's Offline switch.

import { recall, remember } from "../../lib/session.js";
import { holdOfflineLock } from "./offline-lock.js";
import { isCounts } from "./version.js";

/** The start of the session storage key. */
const OFFLINE = "synod-offline/";

export class OfflineSwitch {
  unlock = () => {};

  /** @param {string} doc @param {boolean} remembered whether the switch survives a reload */
  constructor(doc, remembered) {
    this.doc = doc;
    this.remembered = remembered;
    const away = remembered && recall(OFFLINE + doc);
    /**
     * Null while online. While offline, it has an entry for each replica that this tab has used: the number of
     * operations that the replica made before the tab went offline.
     */
    this.away = isCounts(away) ? away : null;
  }

  /** @param {Record<string, number> | null} away */
  set(away) {
    this.away = away;
    if (this.remembered) remember(OFFLINE + this.doc, away);
    this.lock();
  }

  /** Counts the operations of a new replica too. @param {string} replica */
  addReplica(replica) {
    if (this.away) this.set({ ...this.away, [replica]: 0 });
  }

  /** Holds the offline lock if the switch is on. */
  lock() {
    this.unlock();
    this.unlock = this.away ? holdOfflineLock(this.doc) : () => {};
  }

  /** How many operations were made since the switch was turned on. @param {Map<string, number>} made */
  waiting(made) {
    return Object.entries(this.away ?? {}).reduce(
      (sum, [name, known]) => sum + (made.get(name) ?? 0) - known,
      0,
    );
  }
}
