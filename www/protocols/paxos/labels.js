// What the messages of Paxos say in a picture.

import { counted, shortened } from "../../lib/format.js";
import { ballotColour, historyOf } from "./history.js";

/** @param {MessageDetail} message @param {Moment<PaxosView>} moment @returns {MessageLabel | undefined} */
export function paxosLabel({ kind, body }, moment) {
  const { ballot, promised, reports = [], values = [], slot, snapshot } = /** @type {any} */ (body ?? {});
  const isSingle = moment.options.mode === "single";
  const name = (/** @type {string} */ each) => historyOf(moment).name(each);
  const cargo = values.map((/** @type {string} */ value) => ({
    text: shortened(value, 12),
    colour: ballotColour(ballot),
  }));
  const slots = values.length > 1 ? `slots ${slot} to ${slot + values.length - 1}` : `slot ${slot}`;
  switch (kind) {
    case "Prepare":
      return { text: `Prepare ${name(ballot)}` };
    case "Promise":
      return isSingle ? promiseOf(reports[0], name) : promiseOfSlots(reports);
    case "Accept":
      return isSingle ? { text: "Accept", cargo } : { text: `Accept ${slots}` };
    case "Accepted":
      return isSingle ? { text: "Accepted", cargo } : { text: `Accepted ${slots}` };
    case "Refuse":
      return { text: promised ? `No: I promised ${name(promised)}` : "No" };
    case "Chosen":
      return {
        text: isSingle ? `${shortened(values[0] ?? "", 12)} is chosen` : `Chosen: ${slots}`,
        colour: "good",
      };
    case "Install":
      return { text: `Snapshot up to slot ${snapshot?.slot}` };
    case "Heartbeat":
      return { text: "Heartbeat", routine: true };
    case "HeartbeatReply":
      return { text: "Lease granted", routine: true };
    case "Ask":
      return { text: "What is chosen?", routine: true };
    default:
      return undefined;
  }
}

/** @typedef {import("../../pkg/types").PaxosReport} Report */

/** @param {Report | undefined} report @param {(ballot: string) => string} name @returns {MessageLabel} */
function promiseOf(report, name) {
  if (!report) return { text: "Promise: no vote yet" };
  const value = shortened(report.value, 8);
  if (report.chosen || !report.ballot) return { text: `Promise: ${value} is chosen`, colour: "good" };
  return { text: `I accepted ${value} in ${name(report.ballot)}`, colour: ballotColour(report.ballot) };
}

/** @param {Report[]} reports @returns {MessageLabel} */
function promiseOfSlots(reports) {
  const open = reports.filter(({ chosen }) => !chosen);
  if (open.length === 0) return { text: "Promise" };
  return { text: `I accepted ${open.length === 1 ? `slot ${open[0].slot}` : counted(open.length, "slot")}` };
}
