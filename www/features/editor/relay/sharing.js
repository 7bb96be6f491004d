// Keeps an open text connected to the room that its stored keys name, and runs the owner's actions.

import { relayUrl } from "../../../lib/relay/address.js";
import { newKeys, readToken, tokenOf } from "../../../lib/relay/keys.js";
import { fieldsOf } from "../../../lib/unchecked.js";
import { IDENTITY } from "../storage/catalog.js";
import { storeIdentity } from "../storage/copies.js";
import { StoredLog, forgetLogs } from "../storage/relay-log.js";
import { roomState, shareOf, storeShare, tieShare, untieShare, updateRoomState } from "../storage/shares.js";
import { markUnsent, othersMarks, removeMark } from "../storage/unsent.js";
import { successorProofs, withKeys } from "./links.js";
import { deleteRoom, replaceRoom, retireAgain } from "./room-actions.js";
import { TextSync } from "./text-sync.js";

/** @import { SharedText } from "../shared-text.js" */

const RETRY_MS = 2000;

/**
 * @typedef {object} RelayState
 * @property {import("./text-sync.js").Status} status
 * @property {string} why the relay's reason for a refusal
 * @property {boolean} hasUnsent
 * @property {boolean} readOnly
 * @property {boolean} hasCopy false while this browser has nothing of the text, and waits for the relay
 * @property {import("../../../lib/relay/connection.js").Progress | null} progress set while the room is downloaded
 * @property {number} damaged how many records could not be read
 */

/** @type {WeakMap<SharedText, Sharing>} */
const sharings = new WeakMap();

/** @param {SharedText} text */
export function sharingOf(text) {
  const sharing = sharings.get(text) ?? new Sharing(text);
  sharings.set(text, sharing);
  return sharing;
}

class Sharing {
  /** @type {TextSync | null} */
  sync = null;
  /** The replacement of the links that is in progress. @type {Promise<void> | null} */
  replacing = null;
  relay = relayUrl() ?? "";
  /** Whether the ended rooms were checked since the connection was last lost. */
  hasCheckedEnded = false;
  /** Null if the relay has all changes, or can no longer get them. @type {import("../storage/unsent.js").Unsent | null} */
  unsent = null;
  wasConnected = false;

  /** @param {SharedText} text */
  constructor(text) {
    this.text = text;
    this.share = shareOf(text.doc);
    this.ended = this.share ? roomState(this.share.room).ended : undefined;
    text.setReadOnly(this.share?.role === "read");
    text.subscribe(() => this.disconnectIfIdle());
  }

  /** Null if the text is not shared. @returns {RelayState | null} */
  get state() {
    const { share, sync, ended } = this;
    if (!share || (ended === "deleted" && share.role === "owner")) return null;
    const status = ended ?? sync?.status ?? (this.relay ? "connecting" : "offline");
    return {
      status: status === "replaced" && share.next ? "connecting" : status,
      why: sync?.why ?? "",
      hasUnsent: sync?.hasUnsent ?? false,
      damaged: sync?.damaged ?? 0,
      readOnly: this.text.readOnly,
      hasCopy: !this.awaitsCopy,
      progress: sync?.progress ?? null,
    };
  }

  /** Whether the editor would be empty only because the text has not arrived. */
  get awaitsCopy() {
    const { sync, text } = this;
    if (!sync || sync.hasLoaded || text.replica.historyLength > 0) return false;
    // Each shared text has a title. With that, the text may really be empty.
    const isExpected = sync.status === "offline" && text.online && !text.annotations.get("title");
    return sync.status === "connecting" || isExpected;
  }

  /**
   * Reads the stored keys, and connects with them. The text must be open.
   * @param {import("../storage/unsent.js").Mark[]} [marks] other pages' marks of changes that the text has read from the storage
   */
  connect(marks = this.wasConnected ? [] : othersMarks(this.text.doc)) {
    const { text, relay } = this;
    if (text.closed) return;
    // An empty text has nothing to leak, and gets its content back from the relay.
    if (!this.wasConnected && text.annotations.wasRead && text.replica.historyLength > 0)
      untieShare(text.doc, text.annotations.get(IDENTITY));
    this.wasConnected = true;
    const share = shareOf(text.doc);
    const { confirmed, ended } = share ? roomState(share.room) : {};
    // An ended room stays ended, even if a backup brings it back to the relay.
    if (ended || share?.token !== this.share?.token) this.disconnect();
    [this.share, this.ended] = [share, ended];
    text.setReadOnly(share?.role === "read");
    if (share && relay && !ended)
      this.sync ??= new TextSync(text, {
        relay,
        keys: readToken(share.token),
        log: new StoredLog(text.doc, share.room),
        confirmed,
        onState: () => this.onState(),
      });
    this.mark();
    // This page now answers for those changes. A page that is still open sets its mark again.
    // An offline text has read only its draft, and a text in the background has read no draft.
    const read = marks.filter(({ kind }) => (kind === "held" ? !text.suspended : text.online));
    if (text.shelf.wasRead && text.annotations.wasRead) read.forEach(removeMark);
    if (ended) void forgetLogs(text.doc);
    this.disconnectIfIdle();
    this.finishReplacing();
    if (ended === "deleted" && relay && text.online) this.keepRoomsEnded();
    text.hooks.onStatus();
  }

  disconnect() {
    const { sync } = this;
    this.sync = null;
    sync?.close();
  }

  /** Tells the other pages, and later ones, whether changes are unsent. */
  mark() {
    const { sync, text, ended } = this;
    if (!sync && !ended) return;
    if (ended || !sync?.hasUnsent) this.unsent = null;
    else if (!text.online) this.unsent = "held";
    else this.unsent = sync.status === "saving" ? "sending" : "waiting";
    markUnsent(text.doc, this.unsent);
  }

  /** A text in the background needs the relay only until its changes are sent. */
  disconnectIfIdle() {
    if (!this.text.suspended) return;
    queueMicrotask(() => this.text.suspended && !this.sync?.hasUnsent && this.disconnect());
  }

  onState() {
    const { sync, share } = this;
    if (!sync || !share) return;
    const { status, confirmed } = sync;
    if (status === "offline") this.hasCheckedEnded = false;
    if (status === "saved") {
      updateRoomState(share.room, { confirmed });
      void this.tie();
      // The current room must have the text before an older one is erased.
      this.keepRoomsEnded();
    }
    if (status === "replaced" || status === "deleted") {
      this.ended = status;
      updateRoomState(share.room, { ended: status });
      void forgetLogs(this.text.doc);
      this.finishReplacing();
    }
    this.mark();
    this.disconnectIfIdle();
  }

  /** Ties the keys to the text's identity, once that is stored. */
  async tie() {
    const { annotations, doc } = this.text;
    await annotations.work;
    if (!annotations.waiting.has(IDENTITY)) tieShare(doc, annotations.get(IDENTITY));
  }

  /** A relay that was restored from a backup has forgotten which links were revoked. The owner tells it again. */
  keepRoomsEnded() {
    const { share, relay, ended } = this;
    if (!share || this.hasCheckedEnded) return;
    this.hasCheckedEnded = true;
    const rooms = [...share.former, ...(ended ? [share.token] : [])].map((token) => readToken(token));
    for (const keys of rooms.filter(({ role }) => role === "owner")) {
      const reason = roomState(keys.room).ended ?? "replaced";
      retireAgain(relay, keys, reason).catch(() => (this.hasCheckedEnded = false));
    }
  }

  /** Makes the keys, and starts to upload the text. @param {string} title */
  async start(title) {
    // Another tab may have shared the text just now.
    this.connect();
    if (this.state) return;
    const { annotations, doc } = this.text;
    storeIdentity(this.text);
    const share = withKeys(this.share, newKeys());
    await storeShare(doc, share);
    if (this.text.closed) return;
    if (!annotations.get("title")) annotations.set("title", title);
    for (const { key, value } of successorProofs(share)) annotations.set(key, value);
    void this.tie();
    this.connect();
  }

  replaceLinks() {
    return (this.replacing ??= this.moveRoom().finally(() => {
      this.replacing = null;
      setTimeout(() => this.finishReplacing(), RETRY_MS);
      this.text.hooks.onStatus();
    }));
  }

  /** Switches to the new keys if a crash came after the old room had ended. */
  finishReplacing() {
    if (this.ended !== "replaced" || !this.share?.next || this.replacing || this.text.closed) return;
    const report = () => this.text.hooks.onLinksReplaced();
    this.replaceLinks().then(report, () => {});
  }

  async moveRoom() {
    const { doc, name } = this.text;
    const before = shareOf(doc);
    // Another tab may have finished the replacement. A second one would end the links that it shows.
    if (!before || before.token !== this.share?.token) return this.connect();
    const keys = before.next ? readToken(before.next) : newKeys();
    const pending = { ...before, next: tokenOf(keys) };
    if (!before.next) await storeShare(doc, pending);
    this.share = pending;
    const after = withKeys(before, keys);
    const entries = successorProofs(after).map((proof) => ({ ...proof, rev: 1, by: name }));
    try {
      await replaceRoom(this.relay, readToken(before.token), keys, entries);
    } catch (error) {
      // Another device of the owner was first.
      if (fieldsOf(error).code === "replaced" && shareOf(doc)?.token === before.token)
        await storeShare(doc, (this.share = { ...before, next: undefined }));
      throw error;
    }
    if (shareOf(doc)?.token === before.token) await storeShare(doc, after);
    this.connect();
  }

  async deleteFromRelay() {
    const { share, relay } = this;
    if (!share) return;
    await deleteRoom(relay, readToken(share.token));
    // An unfinished replacement may have left a copy.
    if (share.next) await deleteRoom(relay, readToken(share.next));
    updateRoomState(share.room, { ended: "deleted" });
    this.connect();
  }
}
