// Restores an earlier version while others edit the text too.

import { readJournal } from "../../../lib/entries.js";
import { textReplica } from "../../../wasm/text.js";
import { freshReplicaName } from "../model/people/names.js";
import { countOf, readVersion, writeVersion } from "../model/version-vector.js";
import { lastRestoresOf, recordLastRestore, recordRestore } from "../model/versions/records.js";
import { lossesOf } from "./losses.js";

/** @import { Range } from "../model/passages.js" */
/**
 * @typedef {import("../model/text").Parts<"author" | "people">
 *   & import("../model/versions/records.js").TextParts} TextParts
 */

/** A record names at most this many people who lost words, so that it fits into an annotation. */
const LOST_MAX = 300;

/** @param {Range[]} ranges */
const endsOf = (ranges) => Uint32Array.from(ranges.flatMap(({ from, to }) => [from, to]));

/**
 * Restores versions, and repairs one conflict. Suppose two tabs restore at once, and one undoes its restore before it
 * receives the other's. Then one tab has deleted the old text and the other the new text, so the merge would have
 * neither. The tab that undid its restore repairs this, and the other tab's restore wins.
 */
export class Restores {
  /** Our operation count and the text before our last restore. @type {{ count: number, text: string } | null} */
  before = null;
  /** The version at which we undid that restore. @type {Uint8Array | null} */
  undoneAt = null;

  /** @param {TextParts} text */
  constructor(text) {
    this.text = text;
  }

  /** The words of others that a restore would remove now. @param {Uint8Array} version @param {Uint8Array} seen */
  preview(version, seen) {
    return lossesOf(this.text, this.text.replica.version(), this.tryOut(version, seen, []).patches);
  }

  /**
   * Makes a restore on a copy. Returns its patches, and the text that it gives.
   * @param {Uint8Array} version
   * @param {Uint8Array} seen
   * @param {Range[]} spared
   */
  tryOut(version, seen, spared) {
    const copy = textReplica(freshReplicaName());
    try {
      copy.applyQuietly(this.text.replica.encode());
      readJournal(copy, this.text.annotations.all());
      return { patches: copy.revertSparing(version, seen, endsOf(spared)), words: copy.text() };
    } finally {
      copy.free();
    }
  }

  /**
   * Restores a version. What it keeps, it keeps with the whole edit (see src/text/merge/restore.rs).
   * @param {Uint8Array} version
   * @param {Uint8Array} seen text inserted after this version is kept
   * @param {Range[]} [spared] so are these ranges
   */
  restore(version, seen, spared = []) {
    const { replica } = this.text;
    const [earlier, words] = [replica.version(), replica.text()];
    const patches = replica.revertSparing(version, seen, endsOf(spared));
    if (patches.length === 0) return patches;
    [this.before, this.undoneAt] = [{ count: countOf(earlier, replica.name), text: words }, null];
    recordLastRestore(this.text);
    this.record("restore", earlier, patches);
    return patches;
  }

  /** @param {"undo" | "redo"} which */
  goBack(which) {
    const { replica } = this.text;
    const earlier = replica.version();
    const isAsBefore = () => this.before !== null && this.before.text === replica.text();
    if (which === "redo" && isAsBefore()) this.undoneAt = null;
    const patches = replica[which]();
    if (which === "undo" && isAsBefore()) this.undoneAt ??= replica.version();
    const isRestore = which === "undo" ? replica.hasUndoneRevert : replica.hasReverted;
    if (isRestore && patches.length > 0) this.record(which, earlier, patches);
    return patches;
  }

  /**
   * @param {import("../model/versions/records.js").Restore["kind"]} kind
   * @param {Uint8Array} earlier
   * @param {TextPatch[]} patches
   */
  record(kind, earlier, patches) {
    const { text } = this;
    const lost = lossesOf(text, earlier, patches).map(({ person }) => text.people.current(person));
    recordRestore(text, { kind, lost: lost.slice(0, LOST_MAX) });
  }

  /** Repairs the conflict if it has happened. Call this after changes or annotations arrive. */
  repair() {
    const { text, before, undoneAt } = this;
    if (!before || !undoneAt) return [];
    const { replica, annotations } = text;
    const now = readVersion(replica.version());
    const isConcurrent = lastRestoresOf(annotations).some(([other, counts]) => {
      const count = counts.get(other) ?? 0;
      const isNew = count > countOf(undoneAt, other) && count <= (now.get(other) ?? 0);
      return isNew && (counts.get(replica.name) ?? 0) <= before.count;
    });
    if (!isConcurrent) return [];
    this.before = this.undoneAt = null;
    // What we have typed since then replaces nothing, so it must not keep the old text away.
    return replica.revertDeletions(writeVersion(now.set(replica.name, before.count)));
  }
}
