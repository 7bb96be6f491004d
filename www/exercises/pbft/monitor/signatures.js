// Signs and verifies the messages of the PBFT exercise, as its nodes do.

import { Commands } from "../../runtime/commands.js";
import { keyOf } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */

/** @param {number} node @param {object} body */
export const signatureOf = (node, body) => Commands.prototype.sign(keyOf(body), node);

/** @param {number} from @param {object} body @returns {Json} */
export const signed = (from, body) => ({ ...body, from, signature: signatureOf(from, body) });

/** @param {Json} message */
export const isGenuine = ({ from, signature, ...body }) => signature === signatureOf(from, body);

/** How many nodes have signed the prepare that a proof claims. @param {Json} prepared */
export function signersOf({ view, number, request, proof }) {
  const body = { type: "prepare", view, number, request };
  return Object.keys(proof ?? {}).filter((node) => proof[node] === signatureOf(Number(node), body)).length;
}

/** @param {number} nodes */
export const faultyOf = (nodes) => Math.floor((nodes - 1) / 3);
