// Binary search.

/**
 * Returns the first index below `count` for which the predicate is true. It must also be true for all later indices.
 * @param {number} count
 * @param {(place: number) => boolean} predicate
 * @returns {number} `count` if there is no such index
 */
export function firstWhere(count, predicate) {
  let [low, high] = [0, count];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (predicate(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
