// The names and colours of ballots. The core writes a ballot as "2.4": round 2, begun by node 4.

import { colourOf } from "../../run/picture/drawing.js";

/** A number that is ordered as ballots are. It is the core's epoch. @param {string} ballot */
export function orderOf(ballot) {
  const [round, node] = ballot.split(".").map(Number);
  return round * 1002 + node + 1;
}

/** All ballots of a proposer have the same colour. @param {string | null} [ballot] */
export const ballotColour = (ballot) => colourOf(ballot ? orderOf(ballot) : 0);

/** "ballot 2", for a sentence that names the proposer. @param {string | null} ballot */
export const shortName = (ballot) => `ballot ${String(ballot).split(".")[0]}`;

/** "ballot 2 of node 4". Shared ballots belong to no node. @param {string | null} ballot @param {ProtocolOptions} [options] */
export const fullName = (ballot, options) =>
  options?.mutant === "shared_ballots"
    ? shortName(ballot)
    : `${shortName(ballot)} of node ${String(ballot).split(".")[1]}`;
