// The one scheduler of the page. What has to be drawn is drawn in the next animation frame, and once, however often
// it was asked for. While nobody asks there are no frames.

/** @typedef {(now: number) => void} Draw gets the frame's time in milliseconds */

/** @type {Set<Draw>} */
let waiting = new Set();
/** @type {Map<Draw, ReturnType<typeof setTimeout>>} */
const later = new Map();
let frame = 0;

/** How many frames were drawn. */
export const frames = { count: 0 };

/** @param {Draw} draw */
export function drawSoon(draw) {
  waiting.add(draw);
  frame ||= requestAnimationFrame(drawAll);
}

/**
 * For what changes faster than anybody can read: it is drawn once in so many milliseconds.
 * @param {Draw} draw
 * @param {number} ms
 */
export function drawWithin(draw, ms) {
  if (!later.has(draw)) later.set(draw, setTimeout(drawSoon, ms, draw));
}

/** Draws what waits for the next frame at once: for code that has to measure it, or to put the focus into it. */
export function drawNow() {
  if (!frame) return;
  cancelAnimationFrame(frame);
  drawAll(performance.now());
}

/** @type {Draw} */
function drawAll(now) {
  const draws = waiting;
  [waiting, frame] = [new Set(), 0];
  frames.count++;
  for (const draw of draws) {
    clearTimeout(later.get(draw));
    later.delete(draw);
    // What fails must not keep the rest from being drawn.
    try {
      draw(now);
    } catch (error) {
      reportError(error);
    }
  }
}
