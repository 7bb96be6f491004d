// Places the linearization points from left to right, and decides which have room for their numbers. Pure.

/**
 * @param {{ call: number, return: number | null, status: string }[]} operations
 * @param {number[]} order a valid order, as indices of operations
 * @param {number} last the end time for pending operations
 * @returns {(number | undefined)[]} the time of each operation's point
 */
export function pointsOf(operations, order, last) {
  const ends = order.map((place) => {
    const { return: end, status } = operations[place];
    return end === null || status !== "ok" ? last : end;
  });
  const least = [];
  let earliest = -Infinity;
  for (const place of order) least.push((earliest = Math.max(earliest, operations[place].call)));
  const points = Array(operations.length);
  let latest = Infinity;
  for (let k = order.length - 1; k >= 0; k--) {
    latest = Math.min(latest, ends[k]);
    points[order[k]] = (least[k] + Math.max(least[k], latest)) / 2;
  }
  return points;
}

/** The minimum space around a number, in pixels. */
const GAP = 1.5;

/**
 * Returns which numbers have room. A number must not overlap the neighbouring intervals or the previous number.
 * @param {{ from: number, to: number, goesOn?: boolean, number?: { at: number, half: number } }[]} spans
 *   the intervals in one row from left to right; a pending one lies beneath the others
 * @returns {boolean[]}
 */
export function withRoom(spans) {
  let before = -Infinity;
  return spans.map(({ to, goesOn, number }, n) => {
    const next = spans[n + 1]?.from ?? Infinity;
    const fits = !!number && number.at - number.half > before + GAP && number.at + number.half < next - GAP;
    before = Math.max(before, goesOn ? -Infinity : to, fits ? number.at + number.half : -Infinity);
    return fits;
  });
}
