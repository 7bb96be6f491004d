// What the rules of both styles of Paxos know about ballots and their values.

import { isEqual } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {{ ballot: Json, value: unknown } | null} Accepted */

const FIRST_NUMBER = /^(\d+)(.*)$/s;

/**
 * Orders ballots as Python does: numbers, strings, or tuples of them. Only a string that begins with a number counts by
 * that number, so "10.a" is above "9.b". Null is below all.
 * @param {Json} a @param {Json} b @returns {number}
 */
export function compare(a, b) {
  if (a === null || b === null) return Number(b === null) - Number(a === null);
  if (Array.isArray(a) && Array.isArray(b))
    return a.map((part, at) => compare(part, b[at] ?? null)).find(Boolean) ?? a.length - b.length;
  const [left, right] = [a, b].map((it) => typeof it === "string" && FIRST_NUMBER.exec(it));
  return (left && right && Number(left[1]) - Number(right[1])) || Number(a > b) - Number(a < b);
}

/**
 * Whether a value cannot contradict an earlier choice. Either a majority has reported nothing, and a client has proposed
 * it. Or it has been proposed in a ballot that is as high as all that some majority has reported.
 * @param {unknown} value
 * @param {{ node: number, accepted: Accepted }[]} promises
 * @param {{ majority: number, isProposed: boolean, proposals: Accepted[] }} known `proposals` are those sent so far
 */
export function isSafe(value, promises, { majority, isProposed, proposals }) {
  const countUpTo = (/** @type {Json} */ ballot) =>
    new Set(
      promises
        .filter(({ accepted }) => compare(accepted?.ballot ?? null, ballot) <= 0)
        .map(({ node }) => node),
    ).size;
  if (isProposed && countUpTo(null) >= majority) return true;
  return [...promises.map(({ accepted }) => accepted), ...proposals].some(
    (it) => it && isEqual(it.value, value) && countUpTo(it.ballot) >= majority,
  );
}
