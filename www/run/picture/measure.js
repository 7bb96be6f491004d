// Measures text in the font Inter without a browser, so that a picture is the same on the page, in a file and in a test.

/** @param {string} table */
const numbers = (table) => table.trim().split(/\s+/).map(Number);

/** The widths of the characters from " " to "~", in percent of the font size. */
const REGULAR = numbers(`
  28 29 47 63 64 98 64 30 36 36 50 66 29 46 29 36 63 41 61 62 65 59 62 57 62 62 29 30 66 66 66 51
  97 69 65 73 72 60 59 75 74 27 57 67 57 90 75 76 64 76 64 64 65 74 69 99 68 68 63 36 36 36 47 46
  32 56 61 57 61 58 37 61 59 24 24 55 24 88 59 60 61 61 38 53 33 59 56 82 55 56 55 43 33 43 66`);
const BOLD = numbers(`
  25 32 52 64 65 100 66 33 37 37 54 67 32 47 32 38 66 42 62 64 67 61 64 58 64 64 32 33 67 67 67 54
  100 73 66 74 72 61 59 75 75 28 58 70 57 92 76 77 65 77 65 65 66 74 73 102 72 71 65 37 38 37 48 47
  35 57 62 58 62 59 39 63 61 26 26 57 26 90 61 61 62 62 40 55 35 61 59 84 57 59 57 45 36 45 67`);
const FIRST_CODE = 32;
/** @type {Record<string, number>} */
const OTHERS = { "·": 32, "–": 50, "“": 50, "”": 50, "’": 28, "×": 67, "−": 67, "…": 92 };

/** @param {string} letter @param {number[]} table */
function letterWidth(letter, table) {
  const code = letter.codePointAt(0) ?? 0;
  // The estimates for other scripts are generous: a font of the system draws them.
  return table[code - FIRST_CODE] ?? OTHERS[letter] ?? (code < 0x2000 ? 70 : code < 0x10000 ? 100 : 130);
}

/** Returns the width in pixels. @param {string} text @param {number} size @param {boolean} [bold] */
export function textWidth(text, size, bold = false) {
  let width = 0;
  for (const letter of text) width += letterWidth(letter, bold ? BOLD : REGULAR);
  return (width * size) / 100;
}

/**
 * Returns the first text that fits. If none does, shortens the last one with an ellipsis.
 * @param {string | string[]} texts from the longest to the shortest
 * @param {number} room in pixels
 * @param {number} size
 * @param {boolean} [bold]
 */
export function fitText(texts, room, size, bold = false) {
  const all = [texts].flat();
  const whole = all.find((text) => textWidth(text, size, bold) <= room + 0.01);
  if (whole !== undefined) return whole;
  let [kept, width] = ["", textWidth("…", size, bold)];
  if (width > room) return "";
  for (const letter of all.at(-1) ?? "") {
    width += textWidth(letter, size, bold);
    if (width > room) break;
    kept += letter;
  }
  return `${kept.trimEnd()}…`;
}

/** Splits a text where a line may end. "node 2" and "x = 42" stay together. @param {string} text */
export const wordsOf = (text) => text.split(/ (?!-?\d+\b|= )/);

/** Breaks a text into lines at spaces. @param {string} text @param {number} room @param {number} size @param {boolean} [bold] */
export function wrapText(text, room, size, bold = false) {
  /** @type {string[]} */
  const lines = [];
  for (const word of wordsOf(text)) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && textWidth(longer, size, bold) <= room) lines[lines.length - 1] = longer;
    else lines.push(fitText(word, room, size, bold));
  }
  return lines;
}
