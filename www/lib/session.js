// What a tab remembers for as long as it is open, also when it is loaded anew; or with `localStorage` what the browser does.
// Where it stores nothing, that is forgotten when the page is left.

/** @typedef {"sessionStorage" | "localStorage"} Place */

/** @param {string} key @param {Place} [place] @returns {unknown} what was remembered; null for nothing */
export function recall(key, place = "sessionStorage") {
  try {
    return JSON.parse(globalThis[place].getItem(key) ?? "null");
  } catch {
    return null;
  }
}

/** Answers whether it will last. @param {string} key @param {unknown} value null forgets it @param {Place} [place] */
export function remember(key, value, place = "sessionStorage") {
  try {
    if (value === null) globalThis[place].removeItem(key);
    else globalThis[place].setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false; // No room, or not allowed.
  }
}
