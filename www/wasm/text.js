// The only file that imports the wasm module of the text types, for the editor and the lab.

import { once } from "../lib/once.js";
import { guardText } from "../lib/text-arguments.js";
import start, { TabSync, TextLab, TextReplica, labAlgorithms } from "../pkg/text.js";

guardText(TextReplica, TabSync);

export { TextLab, labAlgorithms };
export const { siteName } = TextLab;

export const startTexts = once(start);

/**
 * Creates a replica with an empty text.
 * @param {string} name 16 hexadecimal digits that no other replica has ever used
 */
export function textReplica(name) {
  return new TextReplica(name);
}

/**
 * Starts to sync a replica with the other tabs on a channel.
 * @param {TextReplica} replica
 * @param {string} channel
 * @param {import("../pkg/text.js").TabHooks} hooks
 * @param {import("../pkg/text.js").TabAnnotations} annotations
 */
export function tabSync(replica, channel, hooks, annotations) {
  return new TabSync(replica, channel, hooks, annotations);
}
