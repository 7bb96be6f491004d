// Turns a failure into the stops of its run on the stage: first the broken rule, and then the harm that follows.
// A stop's `mark.focus.failure` has its words, so that the picture can keep in sight what they name.

import { capital } from "../../lib/format.js";
import { formatValue, isEqual } from "../engine.js";
import { LeadUp, SAME_MS } from "./lead-up.js";

/** @import { Session } from "../../run/session/session.js" */
/** @import { Failure } from "../engine.js" */
/** @typedef {import("../../run/story/stepper.js").Stop} Stop */
/** @typedef {import("../engine.js").BrokenStep} BrokenStep */

/** The kind of event in which a node takes each kind of input. */
const EVENTS = { start: "boot", message: "deliver", request: "deliver", timer: "fire" };
/** The stops of a long run: at most so many before the failure, and so many between it and its harm. */
const [BEFORE_MAX, BETWEEN_MAX] = [5, 2];

/**
 * Moves the player while it searches.
 * @param {Session} session it has simulated the whole run
 * @param {Failure} failure
 * @returns {Stop[]}
 */
export function stopsOf(session, { rule, step, harm, text, detail, at_ms }) {
  const first = rule && step && ruleStop(session, rule, step, at_ms);
  if (!first && rule && detail) return [symptomStop(session, ruleHeadline(rule), detail, at_ms)];
  if (!first) return [symptomStop(session, "The check fails here", text, at_ms)];
  if (!harm) return [first];
  const second = {
    ...symptomStop(session, "Later in this run", harm.text, harm.at_ms),
    label: "Play on",
  };
  return second.place.now > first.place.now ? [first, second] : [first];
}

/**
 * Like `stopsOf`, with the few steps that lead up to the failure and to its harm. For the long runs of a search.
 * @param {Session} session
 * @param {Failure} failure
 * @returns {Stop[]}
 */
export function storyOf(session, failure) {
  const [failed, harm] = stopsOf(session, failure);
  const { position } = failed.place;
  const leadUp = new LeadUp(session, failure, position, (harm ?? failed).place.position);
  const why = [failed.why, leadUp.lateness(leadUp.failing)];
  const stops = [
    ...leadUp.between(0, position, BEFORE_MAX),
    {
      ...failed,
      name: failure.kind === "error" ? "Error" : failure.step || failure.detail ? "Broken rule" : "Failure",
      why: why.join(" ").trim(),
    },
  ];
  if (!harm) return stops;
  return [
    ...stops,
    ...leadUp.between(position, harm.place.position, BETWEEN_MAX),
    { ...harm, name: "Later" },
  ];
}

const ruleHeadline = (/** @type {string} */ rule) => `Broken rule: ${rule.replace(/\.$/, "")}`;

/** @param {Player} player @param {number} at_ms */
function eventsAt({ simulation }, at_ms) {
  return simulation.trace(0, simulation.length).filter((event) => Math.abs(event.at_ms - at_ms) < SAME_MS);
}

/** @param {Session} session @param {string} rule @param {BrokenStep} step @param {number} at_ms @returns {Stop | undefined} */
function ruleStop(session, rule, { node, action, input, output }, at_ms) {
  const { player } = session;
  const { simulation } = player;
  const events = eventsAt(player, at_ms).filter((it) => it.node === node && it.kind === EVENTS[input.kind]);
  const isInput = (/** @type {TraceEvent} */ { message }) =>
    message !== null &&
    isMessage(simulation.message(message), "from", input.who, JSON.parse(input.text || "null"));
  const event = events.find(isInput) ?? events[0];
  if (!event) return undefined;
  session.seekEvent(event.id);
  const copies = player
    .frame()
    .everyFlight()
    .map(({ id }) => simulation.message(id))
    .filter((it) => output && it.sent_by === event.id && isMessage(it, "to", output.to, output.value));
  const sent = copies.find(({ why }) => why === null) ?? copies[0];
  const cause = (sent ? null : quotedRequest(player, node, action)) ?? event.message;
  const isCauseWrong = !sent && cause !== null && isMeant(simulation.message(cause), `${rule} ${action}`);
  const messages = [
    ...(sent ? [{ id: sent.id, wrong: true }] : []),
    ...(cause === null ? [] : [{ id: cause, wrong: isCauseWrong }]),
  ];
  const mark = { wrong: [`node ${node}`], messages, focus: { failure: action } };
  return { place: player.place, headline: ruleHeadline(rule), why: action, mark };
}

/**
 * Whether a failure's words can be about a message that the node has received. Other messages of nodes only woke it up.
 * @param {MessageDetail} message
 * @param {string} words
 */
function isMeant({ from, body }, words) {
  const kind = String(Object(body).type).replaceAll("_", " ");
  return (
    from.node == null || words.includes(`node ${from.node}`) || words.replace(/[_-]/g, " ").includes(kind)
  );
}

/** The ID of the latest request to a node that a sentence quotes. The node may have received it many steps ago. @param {Player} player @param {number} node @param {string} sentence */
function quotedRequest({ simulation, position }, node, sentence) {
  const isQuoted = (/** @type {TraceEvent} */ { name, node: receiver, message }) =>
    name === "Request" &&
    receiver === node &&
    message !== null &&
    sentence.includes(formatValue(simulation.message(message).body));
  return simulation.trace(0, position).findLast(isQuoted)?.message;
}

/**
 * @param {MessageDetail} message
 * @param {"from" | "to"} end
 * @param {number | string | null} peer the node or the request's ID at that end; null for any node
 * @param {unknown} value
 */
function isMessage(message, end, peer, value) {
  const { request } = message;
  if (typeof peer === "string")
    return request !== undefined && peer === `c${request.client}#${request.serial}`;
  return (
    "node" in message[end] && (peer === null || message[end].node === peer) && isEqual(message.body, value)
  );
}

/** A stop at an error in the code, at a wrong answer, or after a silence. @param {Session} session @param {string} headline @param {string} why @param {number} at_ms @returns {Stop} */
function symptomStop(session, headline, why, at_ms) {
  const { player } = session;
  const events = eventsAt(player, at_ms);
  const failed = events.find(({ kind, name }) => kind === "milestone" && name === "failed");
  const event = failed ?? events.find(({ kind }) => kind === "answer" || kind === "refused");
  const focus = { failure: why };
  if (!event) {
    session.seek(at_ms);
    return { place: player.place, headline, why, mark: { focus } };
  }
  session.seekEvent(event.id);
  const id = events.find((cause) => cause.id === event.cause)?.message ?? null;
  const mark = {
    wrong: [failed ? `node ${event.node}` : `client ${event.client}`],
    messages: id === null ? [] : [{ id, wrong: !failed }],
    focus,
  };
  if (!failed) return { place: player.place, headline, why, mark };
  const error = capital(why.replace(/^The code of node \d+ has failed: /, ""));
  return { place: player.place, headline: `The code of node ${event.node} fails`, why: error, mark };
}
