// Texts and places as one says them. Pure: no document.

import { duration } from "../../lib/format.js";

/** A text in quotes, its end where it is too long. @param {string} text @param {number} most letters */
export function quoted(text, most) {
  const letters = [...text.replaceAll("\n", "⏎")];
  return letters.length <= most ? `“${letters.join("")}”` : `“…${letters.slice(1 - most).join("")}”`;
}

/** Typed letters as a sentence names them. Of a long text it quotes the first words. @param {string} text @param {number} most letters */
export function lettersWords(text, most) {
  if (text === " " || text === "\n") return text === " " ? "a space" : "a line break";
  const letters = [...text];
  if (letters.length <= most) return quoted(text, most);
  const space = letters.lastIndexOf(" ", most - 1);
  return quoted(`${letters.slice(0, space >= most / 2 ? space : most - 1).join("")}…`, most);
}

/** A replica's name in words: "1@700.000" is "node 1 since 700 ms". @param {string} name */
export function nameWords(name) {
  const [node, born] = name.split("@");
  return born ? `node ${node} since ${duration(Number(born))}` : `node ${node}`;
}

/**
 * A piece of a node's text, drawn in one way.
 * @typedef {object} Piece
 * @property {string} text
 * @property {number} node that inserted it
 * @property {boolean} deleted
 * @property {boolean} fresh whether not all others are known to know it
 * @property {number[]} carets the clients whose cursors stand before it
 */

/**
 * The pieces of a node's text.
 * @param {SequenceView} view
 * @param {boolean} tombstones whether deleted letters are among them
 * @returns {Piece[]}
 */
export function pieces(view, tombstones) {
  /** @type {Map<number, number[]>} */
  const carets = new Map();
  for (const { at, client } of view.carets) carets.set(at, [...(carets.get(at) ?? []), client]);
  /** @type {Piece[]} */
  const found = [];
  let index = 0;
  for (const { node, deleted, unknown_to, text } of view.runs) {
    if (deleted && !tombstones) continue;
    /** @type {Piece} */
    let piece = { text: "", node, deleted, fresh: unknown_to.length > 0, carets: [] };
    found.push(piece);
    for (const letter of text) {
      const met = deleted ? undefined : carets.get(index);
      if (met && piece.text) found.push((piece = { ...piece, text: "" }));
      if (met) piece.carets = met;
      piece.text += letter;
      if (!deleted) index += 1;
    }
  }
  const last = carets.get(view.length);
  if (last) found.push({ text: "", node: -1, deleted: false, fresh: false, carets: last });
  return found;
}

/** A letter for each text that nodes show: the same for the same text. @param {string[]} texts */
export function groupsOf(texts) {
  const known = [...new Set(texts)];
  return texts.map((text) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ"[known.indexOf(text)] ?? "…");
}
