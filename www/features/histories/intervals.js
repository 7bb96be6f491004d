// Converts the operations of a history to the intervals that the drawing shows. Pure.

import { pointsOf } from "./points.js";

/**
 * @param {import("./drawing.js").Picture} picture
 * @param {number} last the time of the last response
 * @param {number} to the time at which the drawing ends
 */
export function intervalsOf({ judgement, key, order, bad, worst, beside, cut }, last, to) {
  const points = pointsOf(judgement.operations, order, last);
  const numbers = new Map(order.map((place, k) => [place, k + 1]));
  const [blamed, under] = [new Set(bad), new Set(beside)];
  return judgement.operations.map(({ process, call, return: end, status, op, result, key: own }, place) => {
    const isShown = key === null || own === key;
    const said = { ok: result ?? "ok", fail: "refused", unknown: "?" }[status];
    return {
      place,
      process,
      call,
      end: status === "unknown" ? to : (end ?? to),
      isOpen: status === "unknown",
      isShown,
      isBad: blamed.has(place),
      isBeside: under.has(place),
      alpha: !isShown ? 0.16 : cut !== null && call > cut ? 0.32 : status === "fail" ? 0.4 : 1,
      words: said === "ok" || said === "done" ? op : `${op} → ${said}`,
      /** The linearization point. */
      point: isShown && place !== worst ? points.get(place) : undefined,
      number: numbers.get(place) ?? 0,
    };
  });
}
