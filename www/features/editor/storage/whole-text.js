// Reads all that this browser has of a text, without opening it in an editor.

import { startTexts, textReplica } from "../../../wasm/text.js";
import { freshReplicaName } from "../model/people/names.js";
import { Annotations } from "./annotations.js";
import { inMemory } from "./catalog.js";
import { docOfKey } from "./offline/drafts.js";
import { rescued, rescuedKeys } from "./rescue.js";
import { TextStore } from "./text-store.js";

/** @typedef {{ replica: TextReplica, shelf: TextStore, annotations: Annotations }} Parts */

/**
 * Lends `work` an empty replica, and the storage of a text.
 * @template T
 * @param {string} doc
 * @param {(parts: Parts) => Promise<T>} work
 */
export async function withParts(doc, work) {
  await startTexts();
  const name = freshReplicaName();
  const [replica, shelf, annotations] = [
    textReplica(name),
    new TextStore(doc, () => {}),
    new Annotations(doc, name, () => {}),
  ];
  shelf.take = (pieces) => {
    for (const piece of pieces)
      try {
        replica.applyQuietly(piece);
      } catch {
        // The editor skips a damaged piece too, and tells the user.
      }
  };
  try {
    return await work({ replica, shelf, annotations });
  } finally {
    await Promise.all([shelf.close(), annotations.close()]);
    replica.free();
  }
}

/**
 * Lends `use` the stored text, merged with the drafts of offline tabs, with what closed tabs have left, and with what only
 * this page has.
 * @template T
 * @param {string} doc
 * @param {(parts: Parts) => T | Promise<T>} use
 */
export function readWhole(doc, use) {
  return withParts(doc, async (parts) => {
    const open = inMemory.texts().filter((text) => text.doc === doc);
    for (const text of open) {
      parts.replica.applyQuietly(text.replica.encode());
      parts.annotations.take(text.entries);
    }
    await readStored(parts).catch((error) => open.length > 0 || Promise.reject(error));
    return use(parts);
  });
}

/** @param {Parts} parts */
async function readStored({ replica, shelf, annotations }) {
  const others = [...(await shelf.drafts()).keys(), ...rescuedKeys()];
  for (const key of new Set([shelf.doc, ...others.filter((each) => docOfKey(each) === shelf.doc)])) {
    await Promise.all([shelf.readIn(undefined, key), annotations.read(key)]);
    if (!annotations.wasRead) throw new Error("Its comments cannot be read.");
    for (const [, changes, entries] of rescued(key)) {
      replica.applyQuietly(changes);
      annotations.take(entries);
    }
  }
}
