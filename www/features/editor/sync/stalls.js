// A connection can stall without closing. People then write apart as if they were offline, and their edits may conflict.

import { reviewOf } from "../merges/review.js";
import { readVersion } from "../version.js";

/** A record that gets no response for this long has stalled. */
export const STALL_MS = 700;
/** After a stall, the edits of the others get this long to arrive. */
export const CATCH_UP_MS = 1000;

export class StallWatch {
  /** When the record that waits for a response was sent. */
  sentAt = Infinity;
  /** The version that the room had then. @type {Uint8Array} */
  base = new Uint8Array();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer;

  /** @param {SharedText} text @param {() => number} [now] */
  constructor(text, now = () => performance.now()) {
    this.text = text;
    this.now = now;
  }

  /** @param {Uint8Array} base the room's version */
  onSend(base) {
    [this.sentAt, this.base] = [this.now(), base];
  }

  /** Call this for a confirmation, and before the text takes a record. */
  onResponse() {
    const hasStalled = this.now() - this.sentAt >= STALL_MS;
    this.sentAt = Infinity;
    if (!hasStalled || this.timer) return;
    const review = reviewOf(this.text);
    const apart = { base: readVersion(this.base), mine: review.version };
    this.timer = setTimeout(() => {
      this.timer = undefined;
      review.addRejoin(apart);
      review.findConflicts();
    }, CATCH_UP_MS);
  }

  /** The next connection loads the room, which counts as a merge anyway. */
  onDisconnect() {
    this.sentAt = Infinity;
  }

  close() {
    this.onDisconnect();
    clearTimeout(this.timer);
  }
}
