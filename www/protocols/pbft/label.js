// The labels of messages in the picture of the cluster.

import { capital } from "../../lib/format.js";
import { CHANGES, parseLine } from "./messages.js";
import { isLie, requestOf, roundOf } from "./round.js";

/** @type {Record<string, string>} */
const NAMES = { Fetch: "Send me your state", Relay: "Forwarded request", Note: "Between liars" };

/** @param {MessageDetail} message @param {Moment<PbftView>} moment @returns {MessageLabel} */
export function label({ kind, from, to, text }, moment) {
  const end = (/** @type {Peer} */ peer) => (peer.node != null ? `n${peer.node}` : `c${peer.client}`);
  const [said] = parseLine(`${end(to)} <- ${end(from)} ${text}`);
  if (!said) return otherLabel(kind, text, moment.nodes[from.node ?? -1]);
  const round = roundOf(moment);
  const { phase, claims, view, words } = said;
  const request = requestOf(round, said);
  const colour = isLie(round, said) ? "bad" : (request?.colour ?? "soft");
  if (phase === "reply") return { text: `Reply to ${request?.letter}: ${words}`, colour, routine: true };
  const carried = CHANGES.includes(phase)
    ? claims.map(({ digest }) => round.record.named(digest))
    : [request ?? []].flat();
  return {
    text:
      { "view change": `Change to view ${view}`, "new view": `New view ${view}` }[phase] ?? capital(phase),
    colour,
    cargo: carried.map((each) => ({ text: each.letter, colour: each.colour })),
    routine: ["prepare", "commit", "acknowledgement"].includes(phase),
  };
}

/** @param {string} kind @param {string} text @param {NodeSummary} [sender] @returns {MessageLabel} */
function otherLabel(kind, text, sender) {
  if (kind !== "Checkpoint" && kind !== "State")
    return { text: NAMES[kind] ?? kind, colour: "soft", routine: kind !== "Fetch" };
  const isFalse = sender?.conduct.includes("false_checkpoint");
  const name = `${isFalse ? "false " : ""}${kind.toLowerCase()} at ${/\bn=(\d+)/.exec(text)?.[1]}`;
  return { text: capital(name), colour: isFalse ? "bad" : "soft", routine: kind === "Checkpoint" };
}
