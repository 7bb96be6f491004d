// Older encodings: which one a text is in cannot be known, so the likeliest ones are offered.

import { analyse } from "chardet";

/** What browsers can read, with the names that people know. @type {[label: string, name: string][]} */
const NAMES = [
  ["windows-1252", "Western European (Windows-1252)"],
  ["windows-1250", "Central European (Windows-1250)"],
  ["windows-1251", "Cyrillic (Windows-1251)"],
  ["windows-1253", "Greek (Windows-1253)"],
  ["windows-1254", "Turkish (Windows-1254)"],
  ["windows-1255", "Hebrew (Windows-1255)"],
  ["windows-1256", "Arabic (Windows-1256)"],
  ["windows-1257", "Baltic (Windows-1257)"],
  ["windows-1258", "Vietnamese (Windows-1258)"],
  ["windows-874", "Thai (Windows-874)"],
  ["iso-8859-2", "Central European (ISO 8859-2)"],
  ["iso-8859-15", "Western European (ISO 8859-15)"],
  ["koi8-r", "Cyrillic (KOI8-R)"],
  ["ibm866", "Cyrillic (DOS)"],
  ["macintosh", "Western European (Mac)"],
  ["gb18030", "Chinese, simplified (GB 18030)"],
  ["big5", "Chinese, traditional (Big5)"],
  ["shift_jis", "Japanese (Shift JIS)"],
  ["euc-jp", "Japanese (EUC-JP)"],
  ["euc-kr", "Korean (EUC-KR)"],
];

/** @param {Uint8Array} bytes the encodings that it may be in, the likeliest first */
export function encodingsFor(bytes) {
  const all = NAMES.filter(([label]) => decode(bytes, label) !== null);
  // What browsers read as Latin 1 is Windows-1252, and so on: the decoder knows.
  const guesses = analyse(bytes).map(({ name }) => labelOf(name));
  const rank = (/** @type {string} */ label) => [...guesses, label].indexOf(label);
  return all.sort(([a], [b]) => rank(a) - rank(b));
}

/** @param {string} name */
function labelOf(name) {
  try {
    return new TextDecoder(name).encoding;
  } catch {
    return "";
  }
}

/** @param {Uint8Array} bytes @param {string} label @returns {string | null} null where some bytes mean nothing in it */
export function decode(bytes, label) {
  try {
    return new TextDecoder(label, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Letters that are shown, and how many of them before the first that tells encodings apart. */
const [PREVIEW, BEFORE] = [600, 120];

/** The part of a text that shows whether the encoding is right. @param {string} text */
export function sampleOf(text) {
  const start = Math.max(0, text.search(/[^\0-\x7f]/) - BEFORE);
  return `${start > 0 ? "…" : ""}${text.slice(start, start + PREVIEW)}`;
}
