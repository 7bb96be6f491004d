// The package's `TabSync`. It also carries the replica's journal, which `conflicts()` needs.
import { TabSync as BareSync } from "../pkg/text.js";
import { journalOf } from "./journal.js";

export class TabSync extends BareSync {
  #journal;

  /**
   * @param {TextReplica} replica
   * @param {string} channel
   * @param {import("../pkg/text.js").TabHooks} [hooks]
   * @param {import("../pkg/text.js").TabAnnotations | null} [annotations] replaces the journal
   */
  constructor(replica, channel, hooks, annotations) {
    // The bindings would read each number as the same empty name.
    if (typeof channel !== "string") throw new TypeError("TabSync: the channel must be a string");
    const journal = annotations === undefined ? journalOf(replica) : null;
    journal?.record();
    super(replica, channel, hooks, journal ?? annotations);
    this.#journal = journal;
  }

  /** @param {Uint8Array} changes */
  share(changes) {
    const entries = this.#journal?.record();
    if (entries?.length) this.announce({ entries });
    super.share(changes);
  }
}
