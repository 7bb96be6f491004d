// The colours of a position's terms or ballots. The usual colours repeat, so terms 1 and 7 would look alike.

import { TONES } from "../../lib/color.js";
import { colourOf } from "../../run/picture/drawing.js";

/**
 * Returns a function that gives each number its usual colour. If a lower number has that colour, it gives an unused one.
 * Colours repeat only after all are used.
 * @param {number[]} numbers
 * @returns {(number: number) => Colour}
 */
export function distinctColours(numbers) {
  const sorted = [...new Set(numbers)].filter((number) => number > 0).sort((a, b) => a - b);
  const usual = sorted.map(colourOf);
  const unused = Array.from({ length: TONES }, (_, k) => colourOf(k + 1)).filter((it) => !usual.includes(it));
  const clashing = sorted.filter((_, k) => usual.indexOf(usual[k]) < k);
  return (number) => unused[clashing.indexOf(number)] ?? colourOf(number);
}
