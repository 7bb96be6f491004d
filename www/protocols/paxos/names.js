// The names and colours of ballots, and values in sentences. The core writes a ballot as "2.4": round 2, begun by
// node 4. The ballots of a learner's code are whole numbers.

import { shortened } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";

/** A sentence quotes at most this many characters of a value. */
const QUOTED_MAX = 16;

/** A number that is ordered as ballots are. It is the core's epoch. @param {string} ballot */
export function orderOf(ballot) {
  const [round, node] = ballot.split(".").map(Number);
  return node === undefined ? round : round * 1002 + node + 1;
}

/** All ballots of a proposer have the same colour. @param {string | null} [ballot] */
export const ballotColour = (ballot) => colourOf(ballot ? orderOf(ballot) : 0);

/** Whether two proposers can use the same ballot. Pictures without a run ask this too. @param {ProtocolOptions} [options] */
export const sharesBallots = (options) => options?.mutant === "shared_ballots";

/** "2.4". A shared ballot belongs to no node, so it is only its round. @param {string | null} ballot @param {ProtocolOptions} [options] */
export const ballotNumber = (ballot, options) =>
  sharesBallots(options) ? String(ballot).split(".")[0] : String(ballot);

/** "ballot 2.4". @param {string | null} ballot @param {ProtocolOptions} [options] */
export const ballotName = (ballot, options) => `ballot ${ballotNumber(ballot, options)}`;

/** " in ballot 2.4", or "" in a design without ballots. @param {string | null} ballot @param {ProtocolOptions} options */
export const inBallot = (ballot, options) =>
  hasBallots(options) ? ` in ${ballotName(ballot, options)}` : "";

/** Whether the nodes compare ballots. The simplest designs do not, so their pictures name none. @param {ProtocolOptions} options */
export const hasBallots = ({ design }) => !["first_value", "every_value", "ask_first"].includes(design ?? "");

/** @param {ProtocolOptions} options */
export const hasPromises = (options) => hasBallots(options) && options.design !== "rising_ballots";

/** A value in a sentence: A, or “tea”. @param {string | null | undefined} value @param {number} [length] */
export const quoted = (value, length = QUOTED_MAX) =>
  /^[A-Z]\d*$/.test(String(value)) ? String(value) : `“${shortened(String(value), length)}”`;
