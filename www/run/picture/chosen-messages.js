// Chooses the messages that get a label: those that a step names, or else the few that are not routine.

import { capital, peerName } from "../../lib/format.js";
import { FLAG } from "../stage/frame.js";
import { isMessage } from "../story/selector.js";
import { colourOf } from "./drawing.js";
import { clamp } from "./geometry.js";

/**
 * @typedef {object} Chosen
 * @property {number} id
 * @property {string} from the name of the sender's part
 * @property {string} to
 * @property {MessageLabel} label
 * @property {number} share how far it has come, from 0 to 1
 * @property {boolean} isLost
 * @property {boolean} [isWrong] whether a step marks it in red
 * @property {boolean} isHeld whether it waits until the user delivers it
 */

const LABELS_MAX = 8;
/** Among more messages than this, none gets a label unless the mark names it. */
const FLIGHTS_MAX = 40;

/** @param {Drawing} drawing @param {Moment} moment @param {StageView} view @returns {Chosen[]} */
export function chooseMessages(drawing, moment, view) {
  const { flights, mark, isStep, isStill, now } = moment;
  const flying = () => flights.map(({ id }) => moment.message(id));
  /** @param {MessageDetail} message @returns {Chosen} */
  const chosen = (message) => {
    const { id, from, to, sent_ms, due_ms, fate, reply, epoch } = message;
    const flags = flights.find((flight) => flight.id === id)?.flags ?? 0;
    const own = view.label?.(message, moment) ?? plainLabel(message, view);
    return {
      id,
      from: peerName(from),
      to: peerName(to),
      label: { colour: colourOf(epoch), hollow: reply, ...own },
      share: due_ms === null ? 0.5 : clamp((now - sent_ms) / (due_ms - sent_ms || 1), 0, 1),
      isLost: fate === "lost" || (flags & FLAG.lost) !== 0,
      isHeld: fate === "waiting",
    };
  };
  /** @param {import("./types").MessagePattern} pattern */
  const selected = (pattern) => {
    if (pattern.id !== undefined) return [moment.message(pattern.id)];
    const found = (pattern.past ? pastMessages(moment) : flying()).filter((each) => isMessage(pattern, each));
    if (found.length === 0) drawing.problems.push(`no message matches ${JSON.stringify(pattern)}`);
    return pattern.past ? latestOfEachLink(found) : found;
  };
  if (isStep) {
    const named = (mark.messages ?? []).flatMap((pattern) =>
      selected(pattern).map((each) => /** @type {const} */ ([each, pattern.wrong])),
    );
    return [...new Map(named)].map(([each, isWrong]) => (isWrong ? inRed(chosen(each)) : chosen(each)));
  }
  if (flights.length > FLIGHTS_MAX)
    return (mark.messages ?? [])
      .filter(({ id }) => id !== undefined)
      .flatMap(selected)
      .map(chosen);
  // A paused run also shows the message that has just arrived: it explains what changed.
  const last = isStill ? moment.recent().findLast(({ message }) => message != null) : undefined;
  const arrived = last?.message != null && last.at_ms === now ? [moment.message(last.message)] : [];
  const notable = [...new Set([...arrived, ...flying()])]
    .map(chosen)
    .filter(({ label, isHeld }) => isHeld || !label.routine);
  const isDrawn = (/** @type {string} */ name) => drawing.parts.has(name);
  return notable
    .filter(({ from, to }) => isDrawn(from) && isDrawn(to))
    .slice(0, drawing.isNarrow ? LABELS_MAX / 2 : LABELS_MAX);
}

/** A cross says the same as the colour. @param {Chosen} message @returns {Chosen} */
const inRed = (message) => ({
  ...message,
  isWrong: true,
  label: { ...message.label, text: `✕ ${message.label.text}`, colour: "bad" },
});

/** The label of a message that the protocol does not describe. @param {MessageDetail} message @param {StageView} view @returns {MessageLabel} */
export function plainLabel({ kind, from, to, request }, view) {
  if (from.node != null && to.node != null) return { text: capital(view.message(kind).label) };
  return { text: request?.words ?? kind, colour: "soft" };
}

/** The messages that have recently arrived or were lost, oldest first. @param {Moment} moment */
const pastMessages = (moment) =>
  moment.recent().flatMap(({ message }) => (message == null ? [] : [moment.message(message)]));

/** @param {MessageDetail[]} messages oldest first */
const latestOfEachLink = (messages) => [
  ...new Map(messages.map((each) => [`${peerName(each.from)}>${peerName(each.to)}`, each])).values(),
];
