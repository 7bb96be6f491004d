// Turns what the user did in a text field into changes of a replica's text, and keeps the caret beside its letter.

/** A letter in the field. One that the user has just typed has no id yet. @typedef {{ text: string, id: string | null }} Shown */
/** @typedef {import("./types").TextChange} TextChange */

/**
 * Returns the one change that makes a text out of the letters. The caret decides which of several equal letters is new.
 * @param {Shown[]} letters
 * @param {string} text
 * @param {number} caret after the change, in UTF-16 units
 * @returns {TextChange}
 */
export function changeBetween(letters, text, caret) {
  const after = [...text];
  const shortest = Math.min(letters.length, after.length);
  const endMax = Math.min(shortest, [...text.slice(caret)].length);
  let [at, end] = [0, 0];
  while (end < endMax && letters[letters.length - 1 - end].text === after[after.length - 1 - end]) end++;
  while (at < shortest - end && letters[at].text === after[at]) at++;
  return { at, remove: letters.length - end - at, insert: after.slice(at, after.length - end).join("") };
}

/** @param {Shown[]} letters @param {TextChange} change @returns {Shown[]} */
export const changed = (letters, { at, remove, insert }) => [
  ...letters.slice(0, at),
  ...[...insert].map((text) => ({ text, id: null })),
  ...letters.slice(at + remove),
];

/** The one change that does the same as two in a row, or null if they do not touch. @param {TextChange} first @param {TextChange} next @returns {TextChange | null} */
export function joinedChange(first, next) {
  const typed = [...first.insert];
  const from = next.at - first.at;
  const to = from + next.remove;
  if (from > typed.length || to < 0) return null;
  return {
    at: Math.min(first.at, next.at),
    remove: first.remove + Math.max(0, -from) + Math.max(0, to - typed.length),
    insert: [...typed.slice(0, Math.max(0, from)), next.insert, ...typed.slice(to)].join(""),
  };
}

/** @param {Shown[]} letters */
const indexesOf = (letters) => new Map(letters.map(({ id }, k) => [id, k]));

/**
 * Moves a place between letters to a later state of the text. It stays after the nearest letter that still exists.
 * @param {Shown[]} before
 * @param {Shown[]} after
 * @param {number} place
 */
export function movedPlace(before, after, place) {
  const indexes = indexesOf(after);
  const remains = (/** @type {Shown} */ { id }) => indexes.has(id);
  // The letter before the place is new, so only the letters after it can be found again.
  if (before[place - 1]?.id === null)
    return indexes.get(before.slice(place).find(remains)?.id ?? null) ?? after.length;
  return (indexes.get(before.slice(0, place).findLast(remains)?.id ?? null) ?? -1) + 1;
}

/**
 * Moves a change to a later state of the text. Letters that others have added meanwhile stay, so it may fall into parts.
 * @param {Shown[]} before
 * @param {Shown[]} after
 * @param {TextChange} change
 * @returns {TextChange[]} to be made in this order
 */
export function movedChange(before, after, { at, remove, insert }) {
  const indexes = indexesOf(after);
  const changes = [{ at: movedPlace(before, after, at), remove: 0, insert }];
  for (const { id } of before.slice(at, at + remove)) {
    const index = indexes.get(id);
    if (index === undefined) continue;
    if (index === changes[0].at + changes[0].remove) changes[0].remove++;
    else changes.unshift({ at: index, remove: 1, insert: "" });
  }
  return changes.filter((each) => each.remove > 0 || each.insert !== "");
}
