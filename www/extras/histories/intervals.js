// Converts the operations of a history to the intervals that the drawing shows. Pure.

import { pointsOf } from "./points.js";

/** The process of each row. Those of the excerpt come first. @param {import("./drawing.js").Picture} picture */
export function rowsOf({ judgement: { operations, processes }, excerpt }) {
  const first = excerpt.map(({ operation }) => operations[operation].process).sort((a, b) => a - b);
  return [...new Set([...first, ...processes.keys()])];
}

/**
 * @param {import("./drawing.js").Picture} picture
 * @param {number} last the time of the last response
 * @param {number} to the time at which the drawing ends
 * @param {number[]} rows the process of each row
 */
export function intervalsOf({ judgement, key, order, bad, worst, beside, cut, excerpt }, last, to, rows) {
  const points = pointsOf(judgement.operations, order, last);
  const numbers = new Uint32Array(judgement.operations.length);
  order.forEach((place, k) => (numbers[place] = k + 1));
  const [blamed, under] = [new Set(bad), new Set(beside)];
  const rowOf = new Map(rows.map((process, row) => [process, row]));
  const labels = new Map(excerpt.map(({ operation, label }) => [operation, label]));
  return judgement.operations.map(({ process, call, return: end, status, op, result, key: own }, place) => {
    const isShown = key === null || own === key;
    const said = { ok: result ?? "ok", fail: "refused", unknown: "?" }[status];
    const isAside = excerpt.length > 1 || (cut !== null && call > cut);
    const faded = !isShown ? 0.16 : isAside ? 0.32 : status === "fail" ? 0.4 : 1;
    return {
      place,
      row: rowOf.get(process) ?? 0,
      call,
      end: status === "unknown" ? to : (end ?? to),
      isOpen: status === "unknown",
      isShown,
      isBad: blamed.has(place),
      isBeside: under.has(place),
      /** Its role, if it is in the excerpt. */
      label: labels.get(place),
      alpha: labels.has(place) ? 1 : faded,
      words: said === "ok" || said === "done" ? op : `${op} → ${said}`,
      /** The linearization point. */
      point: isShown && place !== worst ? points[place] : undefined,
      number: numbers[place],
    };
  });
}

/**
 * Leaves out the intervals that an earlier one of the same look covers. A long history has hundreds in each pixel.
 * @param {ReturnType<typeof intervalsOf>} row in order of their calls
 * @param {number} cover the time that the shortest interval covers in the drawing
 * @param {number[]} kept the places of those that must stay
 */
export function thinned(row, cover, kept) {
  /** The last call that is drawn, by look. @type {Map<number, number>} */
  const drawn = new Map();
  return row.filter(({ place, call, end, alpha, isBad, isBeside, label }) => {
    if (isBad || isBeside || label !== undefined || kept.includes(place)) return true;
    return end >= (drawn.get(alpha) ?? -Infinity) + cover && drawn.set(alpha, call);
  });
}
