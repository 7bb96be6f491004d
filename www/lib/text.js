// String helpers.

/**
 * Returns the smallest single replacement that turns one text into another. It keeps their common prefix and suffix.
 * @param {string} from
 * @param {string} to
 * @returns {{ at: number, deleted: number, text: string }} in UTF-16 units
 */
export function minimalChange(from, to) {
  const most = Math.min(from.length, to.length);
  let start = 0;
  while (start < most && from[start] === to[start]) start++;
  let end = 0;
  while (end < most - start && from[from.length - 1 - end] === to[to.length - 1 - end]) end++;
  // Never split a surrogate pair.
  if (start > 0 && isHighSurrogate(from, start - 1)) start--;
  if (end > 0 && isLowSurrogate(from, from.length - end)) end--;
  return { at: start, deleted: from.length - start - end, text: to.slice(start, to.length - end) };
}

/** @param {string} text @param {number} at */
export function isHighSurrogate(text, at) {
  return (text.charCodeAt(at) & 0xfc00) === 0xd800;
}

/** @param {string} text @param {number} at */
export function isLowSurrogate(text, at) {
  return (text.charCodeAt(at) & 0xfc00) === 0xdc00;
}

/** Escapes control characters, so that text from a file cannot move a terminal's cursor or forge a line. @param {string} text */
export function escapeControls(text) {
  const short = /** @type {Record<string, string>} */ ({ "\n": "\\n", "\r": "\\r", "\t": "\t" });
  return text.replaceAll(/\p{Cc}/gu, (sign) => short[sign] ?? `\\u{${sign.charCodeAt(0).toString(16)}}`);
}

/** A short, non-cryptographic hash of a text. @param {string} text */
export function hashOf(text) {
  let [a, b] = [0x811c9dc5, 0x1b873593];
  for (let at = 0; at < text.length; at++) {
    a = Math.imul(a ^ text.charCodeAt(at), 0x01000193);
    b = Math.imul(b ^ a, 0x85ebca6b) ^ (b >>> 13);
  }
  return `${text.length}.${a >>> 0}.${b >>> 0}`;
}
