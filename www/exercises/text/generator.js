// Generates runs for the exercise on a shared text, for handlers and for the class.

/** @typedef {import("../judge/generators/script.js").Script} Script */

const LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

/** One person types again and again into the gap that is left, until numbers of a fixed size run out. @param {Script} script */
export function documentGaps(script) {
  const indexOf = script.inTurn([
    // Floats are dense near 0, so these gaps lie away from the first letter and from both ends.
    (/** @type {number} */ typed) => Math.min(typed, 3),
    (/** @type {number} */ typed) => (typed < 4 ? typed : typed - 1),
    () => 0,
    () => 1,
    (/** @type {number} */ typed) => Math.max(0, typed - 1),
    (/** @type {number} */ typed) => typed >> 1,
    (/** @type {number} */ typed) => typed,
  ]);
  for (const [typed, letter] of [...LETTERS].entries())
    script.request(0, { type: [indexOf(typed), letter] }, 1);
  return script.reliable(1);
}
