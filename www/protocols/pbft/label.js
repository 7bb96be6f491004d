// The labels of messages in the picture of the cluster.

import { capital } from "../../lib/format.js";
import { CHANGES, linesOf } from "./messages.js";
import { isLie, requestOf, roundOf } from "./round.js";

/** @type {Record<string, string>} */
const NAMES = { Fetch: "Send me your state", Relay: "Forwarded request", Note: "Between liars" };

/** @param {MessageDetail} message @param {Moment<PbftView>} moment @returns {MessageLabel} */
export function label(message, moment) {
  const [said] = linesOf(message);
  if (!said) return otherLabel(message, moment.nodes[message.from.node ?? -1]);
  const round = roundOf(moment);
  const { phase, claims, view, words } = said;
  const request = requestOf(round, said);
  const colour = isLie(round, said) ? "bad" : (request?.colour ?? "soft");
  if (phase === "reply") return { text: `Reply to ${request?.letter}: ${words}`, colour, routine: true };
  const carried = CHANGES.includes(phase)
    ? claims.map(({ digest }) => round.named(digest))
    : [request ?? []].flat();
  return {
    text:
      { "view change": `Change to view ${view}`, "new view": `New view ${view}` }[phase] ?? capital(phase),
    colour,
    cargo: carried.map((each) => ({ text: each.letter, colour: each.colour })),
    routine: ["prepare", "commit", "acknowledgement"].includes(phase),
  };
}

/** @param {MessageDetail} message @param {NodeSummary} [sender] @returns {MessageLabel} */
function otherLabel({ kind, body }, sender) {
  if (kind !== "Checkpoint" && kind !== "State")
    return { text: NAMES[kind] ?? kind, colour: "soft", routine: kind !== "Fetch" };
  const isFalse = sender?.conduct.includes("false_checkpoint");
  const name = `${isFalse ? "false " : ""}${kind.toLowerCase()} at ${body?.seq}`;
  return { text: capital(name), colour: isFalse ? "bad" : "soft", routine: kind === "Checkpoint" };
}
