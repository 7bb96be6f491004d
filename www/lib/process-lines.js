// The kit of drawings in which time runs to the right and each process has a line: where a moment is, the times above, and
// the names at the left.

import { setFont, setPen, stroke } from "./canvas.js";

/**
 * The place of a drawing, and the time that it shows.
 * @typedef {object} Plot
 * @property {number} width
 * @property {number} height
 * @property {number} left where lines begin, right of their names
 * @property {number} top where they begin, below the times
 * @property {number} from the time at the left end of the lines
 * @property {number} to at their right end
 * @property {string} font
 */

/** @param {Plot} plot @param {number} time */
export function xOf({ left, width, from, to }, time) {
  return left + ((width - left) * (time - from)) / (to - from);
}

/** Times worth a line: as many as have room, in steps of 1, 2 or 5. @param {Pick<Plot, "from" | "to" | "width" | "left">} plot */
export function timesOf({ from, to, width, left }) {
  const least = (to - from) / Math.max(2, (width - left) / 90);
  const unit = 10 ** Math.floor(Math.log10(least));
  const step = unit * ([1, 2, 5].find((times) => times * unit >= least) ?? 10);
  const times = [];
  for (let n = Math.ceil(from / step); n * step <= to; n++) times.push(Number((n * step).toFixed(6)));
  return { step, times };
}

/** Lines down from the times. @param {Pen} pen @param {Plot} plot @param {Palette} palette */
export function drawTimes(pen, plot, { grid }) {
  setPen(pen, grid);
  for (const time of timesOf(plot).times) {
    const x = Math.round(xOf(plot, time)) + 0.5;
    stroke(pen, x, plot.top, x, plot.height);
  }
}

/**
 * Says the times and the names, over whatever was drawn too far.
 * @param {Pen} pen
 * @param {Plot} plot
 * @param {Palette} palette
 * @param {(time: number, step: number) => string} sayTime `step`: how far the times are apart
 * @param {{ name: string, y: number, color?: string }[]} lines
 * @param {number} [size] of the letters of their names
 */
export function drawMargins(pen, plot, { paper, soft, ink }, sayTime, lines, size = 12.5) {
  const { width, height, left, top, font } = plot;
  setPen(pen, paper);
  pen.fillRect(0, 0, left - 6, height);
  setFont(pen, `${size}px ${font}`, "right");
  for (const { name, y, color = ink } of lines) {
    if (y <= top - 4 || y >= height + 4) continue;
    pen.fillStyle = color;
    pen.fillText(name, left - 12, y);
  }
  pen.fillStyle = paper;
  pen.fillRect(0, 0, width, top - 2);
  pen.fillStyle = soft;
  setFont(pen, `11px ${font}`, "center");
  const { step, times } = timesOf(plot);
  for (const time of times) {
    const x = xOf(plot, time);
    if (x > left + 4 && x < width - 24) pen.fillText(sayTime(time, step), x, top - 12);
  }
}
