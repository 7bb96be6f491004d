// Chooses the columns that fit beside each other, and their widths.

import { clamp } from "../picture/geometry.js";

/** @import { Column, Log, Ring } from "./types" */
/** A column of the table, or the one with `index` of the log. @typedef {{ x: number, width: number, column?: Column, index: number, isBrief?: boolean }} Placed */

/** The widths of a letter, and of a log's narrow column. */
const [LETTER, BRIEF] = [7.5, 24];
/** A log shows so many columns in full, and at most so many in all. */
const [FULL_MIN, LOG_MAX] = [2, 12];

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
/**
 * @param {Column[]} columns
 * @param {0 | 1} end the least or the most
 */
const widthOf = (columns, end) => LETTER * sum(columns.map(({ letters }) => letters[end]));

/**
 * @param {Ring} ring
 * @param {Box} room
 * @returns {Placed[]}
 */
export function placeColumns({ columns = [], log }, room) {
  const logLeast = log ? FULL_MIN * log.letters * LETTER : 0;
  const logWanted = logLeast + BRIEF * Math.max(0, (log?.count ?? 0) - FULL_MIN);
  /** @type {Column[]} */
  const kept = [];
  for (const column of columns.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))) {
    const needed = widthOf([...kept, column], 0) + (column.rank ? logWanted : logLeast / 2);
    if (needed <= room.width || (!log && kept.length === 0)) kept.push(column);
  }
  const [least, most] = [widthOf(kept, 0), widthOf(kept, 1)];
  const logFull = log ? (log.count ?? FULL_MIN + 1) * log.letters * LETTER : 0;
  const total = Math.min(room.width, clamp(room.width - logFull, least, most));
  const growth = (total - least) / (most - least || 1);
  const [before, after] = [false, true].map((isAfter) =>
    columns
      .filter((column) => kept.includes(column) && Boolean(column.isAfterLog) === isAfter)
      .map((column) => ({
        column,
        index: 0,
        width: widthOf([column], 0) * (1 - growth) + widthOf([column], 1) * growth,
      })),
  );
  let { x } = room;
  return [...before, ...(log ? logColumns(log, room.width - total) : []), ...after].map((each) => {
    x += each.width;
    return { ...each, x: x - each.width };
  });
}

/**
 * @param {Log} log
 * @param {number} room
 */
function logColumns({ last, stressed = [], from, letters, count: wanted = 0 }, room) {
  const least = letters * LETTER;
  const fitting = clamp(Math.floor(room / least), 1, wanted || LOG_MAX);
  // No entry is shortened for the sake of empty columns.
  const used = Math.min(wanted, Math.max(last, ...stressed));
  const count = Math.max(fitting, Math.min(used, FULL_MIN + Math.floor((room - FULL_MIN * least) / BRIEF)));
  const full = count === fitting ? count : Math.floor((room - count * BRIEF) / (least - BRIEF));
  const point = stressed.length > 0 ? Math.min(...stressed) : last;
  const start = from ?? last - count + 1;
  const first = Math.max(
    1,
    stressed.length > 0 ? clamp(start, point - count + 1, point - Number(count > 2 && !from)) : start,
  );
  const firstFull = Math.max(first, Math.min(point, last - full + 1, first + count - full));
  return Array.from({ length: count }, (_, k) => {
    const index = first + k;
    const isBrief = index < firstFull || index >= firstFull + full;
    return { index, isBrief, width: isBrief ? BRIEF : (room - (count - full) * BRIEF) / full };
  });
}
