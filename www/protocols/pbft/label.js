// The labels of messages in the picture of the cluster and in the timeline.

import { capital } from "../../lib/format.js";
import { primaryOf } from "./cluster.js";
import { CHANGES, lieOf, linesOf } from "./messages.js";
import { resultText } from "./record.js";
import { requestOf, roundOf } from "./round.js";

/** @type {Record<string, string>} */
const NAMES = { Fetch: "Send me your state", Relay: "Forwarded request", Whisper: "Between liars" };

/** @param {MessageDetail} message @param {Moment<PbftView>} moment @returns {MessageLabel} */
export function label(message, moment) {
  const [said] = linesOf(message);
  if (!said) return otherLabel(message);
  const round = roundOf(moment);
  const { phase, claims, view, lie } = said;
  const request = requestOf(round, said);
  const colour = lie ? "bad" : (request?.colour ?? "soft");
  const own = request && !CHANGES.includes(phase) && round.record.withId(request.id ?? said.request).name;
  if (own) return { colour, ...ownLabel(said, request) };
  if (phase === "reply" && request)
    return { text: `Reply to ${request.letter}: ${resultText(request, said.result)}`, colour, routine: true };
  const carried = CHANGES.includes(phase)
    ? claims.slice(-3).map(({ digest }) => round.named(digest))
    : [request ?? []].flat();
  const name = { "view change": `change to view ${view}`, "new view": `new view ${view}` }[phase] ?? phase;
  const isAside = phase === "view change" && said.to !== primaryOf(moment, view);
  const isToldApart = lie && !moment.isStep;
  return {
    text: isToldApart ? `False ${name}` : capital(name),
    colour,
    cargo: carried.map((each) => ({ text: each.letter, colour: each.colour })),
    routine: !isToldApart && (isAside || ["prepare", "commit", "acknowledgement"].includes(phase)),
  };
}

/** A message about a request of the user shows its value. @param {import("./messages.js").Line} said @param {import("./record.js").Request} request @returns {MessageLabel} */
function ownLabel({ phase, seq, lie, result, from, by, words }, request) {
  const { name = request.op, op } = request;
  if (phase === "request") return { text: capital(op), subject: name };
  if (phase === "reply")
    return { text: `${lie ? "Lie" : "Reply"}: ${resultText(request, result)}`, subject: "the reply" };
  if (lie === "forged_request") return { text: `Forged: ${words}`, subject: "the forgery" };
  if (phase === "pre-prepare" && by !== from && !lie) return { text: `No. ${seq} is ${name}`, routine: true };
  if (phase === "pre-prepare")
    return { text: `${lie ? "Lie: no." : "No."} ${seq} is ${name}`, subject: name };
  return { text: `${lie ? `False ${phase}` : capital(phase)} ${name}` };
}

/** @param {MessageDetail} message @returns {MessageLabel} */
function otherLabel(message) {
  const { kind, body } = message;
  if (kind !== "Checkpoint" && kind !== "State")
    return { text: NAMES[kind] ?? kind, colour: "soft", routine: kind !== "Fetch" };
  const lie = lieOf(message);
  const name = `${lie ? "false " : ""}${kind.toLowerCase()} at ${body?.seq}`;
  return { text: capital(name), colour: lie ? "bad" : "soft", routine: kind === "Checkpoint" };
}
