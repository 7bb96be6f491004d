// What the default picture writes in rows and on messages, from a protocol's description alone.

import { capital, shortened, spaced } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { fieldsOf, valueWords } from "./state.js";

/** @typedef {import("./picture.js").Row} Row */

const REQUEST_ID = /^c\d+#\d+$/;
/** Longer values are cut before they are measured. */
const LETTERS_MAX = 60;
const CARGO_MAX = 2;
/** The fields of so many nodes are compared, to find those that differ. */
const COMPARED = 7;

/** Replaces the IDs of requests with words: "c0#1" becomes "request 1 of client 0". @param {string} text */
const withoutIds = (text) => text.replace(/\bc(\d+)#(\d+)/g, "request $2 of client $1");

/** A value in a few words. A map by request gives only its values. @param {unknown} value */
export function briefWords(value) {
  const keys = value && typeof value === "object" ? Object.keys(value) : [];
  const isByRequest = keys.length > 0 && keys.every((key) => REQUEST_ID.test(key));
  const words = valueWords(isByRequest ? Object.values(Object(value)) : value);
  return withoutIds(shortened(words.slice(0, 2 * LETTERS_MAX), LETTERS_MAX)).replace(/\s+/g, " ");
}

/** Returns the colour of a kind of message, or of a value with the same name. @param {string[]} kinds @param {string} name */
function kindColour(kinds, name) {
  const place = kinds.findIndex((kind) => kind.toLowerCase() === name.toLowerCase());
  return place < 0 ? undefined : colourOf(place + 1);
}

/**
 * Returns a function that chooses a node's rows. If not all fit, it prefers the fields in which the nodes differ.
 * @param {string[]} kinds of messages
 * @param {Record<string, string>} [labels] the fields to show, in order, with their labels; the default is all fields
 * @returns {(moment: Moment, id: number, count: number) => Row[]}
 */
export const fieldRows = (kinds, labels) => (moment, id, count) => {
  const wordsAt = (/** @type {number} */ node) =>
    new Map(fieldsOf(moment.detail(node)).map(({ name, value }) => [name, briefWords(value)]));
  const own = wordsAt(id);
  let names = (labels ? Object.keys(labels).map(spaced) : [...own.keys()]).filter((name) => own.get(name));
  if (names.length > count) {
    const others = moment.nodes.slice(0, COMPARED).filter(({ status }) => status !== "crashed");
    const states = others.map((node) => wordsAt(node.id));
    const isShared = (/** @type {string} */ name) =>
      states.every((state) => state.get(name) === own.get(name));
    const kept = names.toSorted((a, b) => Number(isShared(a)) - Number(isShared(b))).slice(0, count);
    names = names.filter((name) => kept.includes(name));
  }
  // An empty row would look unfinished, so it says what the node does not have yet.
  if (names.length === 0) names = (labels ? Object.keys(labels).map(spaced) : [...own.keys()]).slice(-1);
  return names.map((key) => {
    const value = own.get(key) || "none";
    const label = labels?.[key.replaceAll(" ", "_")];
    const name = label ? [label, capital(key)] : shortened(key, LETTERS_MAX);
    return { key, name, value, colour: kindColour(kinds, value) };
  });
};

/**
 * Labels a message with its kind and its first fields.
 * @param {MessageDetail} message
 * @param {ProtocolInfo} info
 * @returns {MessageLabel}
 */
export function messageLabel({ kind, body, from, to }, { kinds, details }) {
  if (from.node == null || to.node == null)
    return { text: capital(briefWords(body)) || kind, colour: "soft" };
  const content = Object.hasOwn(Object(body), kind) ? Object(body)[kind] : body;
  const isRecord = content !== null && typeof content === "object" && !Array.isArray(content);
  const cargo = (isRecord ? Object.entries(content) : [["", content]])
    .filter(([name, value]) => name !== "type" && value !== kind && briefWords(value))
    .filter(([, value]) => typeof value !== "string" || !REQUEST_ID.test(value))
    .slice(0, CARGO_MAX)
    .map(([name, value]) => `${spaced(name)} ${briefWords(value)}`.trim());
  const colour = kindColour(kinds, kind) ?? "t1";
  return {
    text: capital(details.messages.find(({ name }) => name === kind)?.label ?? spaced(kind)),
    colour,
    cargo: cargo.map((text) => ({ text, colour })),
    routine: details.heartbeats.includes(kind),
  };
}
