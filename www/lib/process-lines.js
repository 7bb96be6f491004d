// Helpers for diagrams in which time runs to the right and each process has a line. They draw the time axis at the top
// and the process names on the left.

import { setFont, setPen, stroke } from "./canvas.js";

/**
 * The size of a diagram, and the time range that it shows.
 * @typedef {object} Plot
 * @property {number} width
 * @property {number} height
 * @property {number} left the x at which the lines begin, to the right of the names
 * @property {number} top the y at which the lines begin, below the time axis
 * @property {number} from the time at the left end of the lines
 * @property {number} to the time at the right end
 * @property {string} font
 */

/** The width of a digit in the label of a tick. */
const DIGIT_WIDTH = 7;

/** @param {Plot} plot @param {number} time */
export function xOf({ left, width, from, to }, time) {
  return left + ((width - left) * (time - from)) / (to - from);
}

/**
 * The ticks of the time axis: as many as fit, in steps of 1, 2 or 5 times a power of ten.
 * @param {Pick<Plot, "from" | "to" | "width" | "left">} plot
 */
export function timesOf({ from, to, width, left }) {
  const least = (to - from) / Math.max(2, (width - left) / 90);
  const unit = 10 ** Math.floor(Math.log10(least));
  const step = unit * ([1, 2, 5].find((times) => times * unit >= least) ?? 10);
  const times = [];
  for (let n = Math.ceil(from / step); n * step <= to; n++) times.push(Number((n * step).toFixed(6)));
  return { step, times };
}

/** Draws a vertical grid line at each tick. @param {Pen} pen @param {Plot} plot @param {Palette} palette */
export function drawTimes(pen, plot, { grid }) {
  setPen(pen, grid);
  for (const time of timesOf(plot).times) {
    const x = Math.round(xOf(plot, time)) + 0.5;
    stroke(pen, x, plot.top, x, plot.height);
  }
}

/**
 * Draws the tick labels and the process names. They cover anything that was drawn into the margins.
 * @param {Pen} pen
 * @param {Plot} plot
 * @param {Palette} palette
 * @param {(time: number, step: number) => string} formatTime formats a tick; `step` is the time between ticks
 * @param {{ name: string, y: number, color?: string }[]} lines
 * @param {number} [size] the font size of the names
 */
export function drawMargins(pen, plot, { paper, soft, ink }, formatTime, lines, size = 12.5) {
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
  // A long label, such as a time in nanoseconds, takes the room of the next ticks.
  let free = 0;
  for (const time of times) {
    const [x, label] = [xOf(plot, time), formatTime(time, step)];
    const half = (label.length * DIGIT_WIDTH) / 2;
    if (x <= left + 4 || x - half < free || x + Math.max(24, half) >= width) continue;
    pen.fillText(label, x, top - 12);
    free = x + half + 12;
  }
}
