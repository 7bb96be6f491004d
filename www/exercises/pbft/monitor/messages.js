// The kinds of PBFT's messages, and words for them. Both styles of the exercise use these.

import { formatValue } from "../../judge/judge.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */

export const PHASES = ["pre_prepare", "prepare", "commit"];

/**
 * A phase, "view_change", "new_view", "forward" for a client's request, or "other". A class spells its types as it likes.
 * @param {Json} message @returns {string}
 */
export function kindOf({ type, view, call }) {
  if (type === "request" && !call) return "forward";
  if (!Number.isInteger(view)) return "other";
  if (PHASES.includes(type)) return type;
  return /^view_?change$/.test(type) ? "view_change" : /^new_?view$/.test(type) ? "new_view" : "other";
}

/** @param {Json} request */
export const formatRequest = (request) => (request ? formatValue(request.op ?? request) : "an empty request");
/** @param {Json} vote */
export const formatVote = ({ view, number, request }) =>
  `${formatRequest(request)} as number ${number} in view ${view}`;

/** What can be wrong with the proposals of a new view, though they have the right requests. A proof that holds one is invalid. */
export const FALSE_PROPOSALS = {
  unsigned: "a new view whose proposals have false signatures",
  misdated: "a new view whose proposals name another view",
};
