// Formats numbers and lists as text.

/** Formats milliseconds: `620.4 ms`. @param {number} ms @param {number} [decimals] */
export function inMs(ms, decimals = 1) {
  return `${ms.toFixed(decimals)} ms`;
}

/** Formats a rounded duration: `41 ms`, `1.2 s`. @param {number} ms */
export function duration(ms) {
  if (ms >= 10_000) return `${Math.round(ms / 1000)} s`;
  if (ms >= 1000) return `${(ms / 1000).toFixed(1)} s`;
  if (ms >= 10 || ms === 0) return `${Math.round(ms)} ms`;
  return `${ms.toFixed(1)} ms`;
}

/** The range of some durations that somebody has set: `5 to 15 ms`, or `10 ms` if they are equal. @param {number[]} all in milliseconds */
export function span(all) {
  const [least, most] = [Math.min, Math.max].map((pick) => duration(pick(...all)).replace(".0", ""));
  return least === most ? most : `${most.endsWith(" ms") ? least.slice(0, -3) : least} to ${most}`;
}

/** `a`, `a and b`, `a, b and c`. @param {(string | number)[]} items @param {string} [last] */
export function listed(items, last = "and") {
  if (items.length <= 1) return items.join("");
  return `${items.slice(0, -1).join(", ")} ${last} ${items.at(-1)}`;
}

/** `node 3`, `nodes 1 and 2`, `no node`. @param {number[]} ids @param {string} [last] */
export function nodesListed(ids, last = "and") {
  if (ids.length === 0) return "no node";
  if (ids.length > 7) return `${ids.length} nodes`;
  return `${ids.length === 1 ? "node" : "nodes"} ${listed(ids, last)}`;
}

/** Groups the digits in the same way in every locale: `12,345`. @param {number} count */
export const formatCount = (count) => count.toLocaleString("en");

/** @param {number} count @param {string} noun @param {string} [plural] */
export function counted(count, noun, plural = `${noun}s`) {
  return `${formatCount(count)} ${count === 1 ? noun : plural}`;
}

/** @param {string} text */
export function capital(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Lets a sentence continue another. @param {string} text */
export function lowerFirst(text) {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

/** Turns an identifier into words: `log_matching` -> `log matching`. @param {string} name */
export function spaced(name) {
  return name.replaceAll("_", " ");
}

/** Turns words into a file name: `raft-the-leader-crashes`. @param {string} words */
export function fileName(words) {
  const plain = words.toLowerCase().replace(/[^a-z0-9]+/g, "-");
  return plain.replace(/^-|-$/g, "") || "run";
}

/** `node 3` or `client 1`. @param {{ node?: number, client?: number }} peer */
export function peerName(peer) {
  return peer.node != null ? `node ${peer.node}` : `client ${peer.client}`;
}

/** @param {number} bytes */
export function megabytes(bytes) {
  return `${(bytes / 2 ** 20).toFixed(1)} MiB`;
}

/**
 * Truncates a text with an ellipsis.
 * @param {string} text
 * @param {number} most the maximum length, including the ellipsis
 */
export function shortened(text, most) {
  const letters = [...text];
  return letters.length > most ? `${letters.slice(0, most - 1).join("")}…` : text;
}
