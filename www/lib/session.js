// Stores JSON in `sessionStorage`, which survives a reload of the tab, or in `localStorage`.

/** @typedef {"sessionStorage" | "localStorage"} Place */

/** @param {string} key @param {Place} [place] @returns {unknown} the stored value, or null */
export function recall(key, place = "sessionStorage") {
  try {
    return JSON.parse(globalThis[place].getItem(key) ?? "null");
  } catch {
    return null;
  }
}

/**
 * Stores a value. Returns false if storage failed.
 * @param {string} key
 * @param {unknown} value null removes the key
 * @param {Place} [place]
 */
export function remember(key, value, place = "sessionStorage") {
  try {
    if (value === null) globalThis[place].removeItem(key);
    else globalThis[place].setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false; // Storage is full or blocked.
  }
}

/** The stored keys that begin in some way. @param {string} start @param {Place} [place] */
export function storedKeys(start, place = "localStorage") {
  try {
    return Object.keys(globalThis[place]).filter((key) => key.startsWith(start));
  } catch {
    return [];
  }
}
