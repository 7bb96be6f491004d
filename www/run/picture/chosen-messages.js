// Chooses the messages that get a label: those that the mark names, those that are held or carry the user's value, and
// a few others that are not routine.

import { capital, peerName } from "../../lib/format.js";
import { FLAG } from "../stage/frame.js";
import { isMessage } from "../story/selector.js";
import { colourOf } from "./drawing.js";
import { clamp } from "./geometry.js";
import { areApart } from "./walls.js";

/**
 * @typedef {object} Chosen
 * @property {number} id
 * @property {string} from the name of the sender's part
 * @property {string} to
 * @property {MessageLabel} label
 * @property {number} share how far it has come, from 0 to 1
 * @property {boolean} isLost whether it is lost, or will be on the way
 * @property {boolean} [isNamed] whether the mark names it
 * @property {boolean} [isWrong] whether the mark draws it in red
 * @property {boolean} isHeld whether it waits until the user delivers it
 */

/** The flags of a flight that dies on its way. */
export const DOOMED = FLAG.lost | FLAG.blocked;
const LABELS_MAX = 8;
/** More held messages than this are dots. */
const HELD_MAX = 24;
/** Among more messages than this, only the special ones get a label. */
const FLIGHTS_MAX = 40;
/** The search for the user's value looks at this many of the newest flights, and of the latest losses. */
const [SEARCHED_MAX, LOSSES_MAX] = [64, 8];
/** How long the cross of a lost value stays, in virtual milliseconds. */
const LOSS_SHOWN_MS = 150;

/** Returns the messages to label, the most important first. @param {Drawing} drawing @param {Moment} moment @param {StageView} view @returns {Chosen[]} */
export function chooseMessages(drawing, moment, view) {
  const { flights, mark, isStep } = moment;
  const chosen = describer(moment, view);
  const named = namedMessages(drawing, moment).map(([message, isWrong]) => {
    const own = { ...chosen(message.id), isNamed: true };
    return isWrong ? inRed(own) : own;
  });
  if (isStep && !mark.live) return named;
  const held = flights.filter(({ flags }) => flags & FLAG.held).slice(0, HELD_MAX);
  const isCrowded = flights.length > FLIGHTS_MAX;
  const hasRequests = moment.scenario.script?.findLast((entry) => entry.do === "request") !== undefined;
  const searched = isCrowded && !hasRequests ? [] : flights.slice(-SEARCHED_MAX);
  const flying = searched.filter(({ flags }) => !(flags & FLAG.held)).map(({ id }) => chosen(id));
  const arrived = justArrived(moment)
    .map(chosen)
    .filter(({ from, to, isLost }) => isLost || !areApart(drawing, from, to));
  const passing = [...arrived, ...flying];
  const own = passing.filter(({ label }) => label.subject);
  const lost = hasRequests ? lostValues(moment, chosen, own) : [];
  const others = isStep || isCrowded ? [] : passing.filter(({ label }) => !label.routine);
  /** @type {Set<number>} */
  const seen = new Set(named.map(({ id }) => id));
  /** @param {Chosen} message */
  const isNew = ({ id, from, to }) =>
    !seen.has(id) && drawing.parts.has(from) && drawing.parts.has(to) && seen.add(id);
  const room = Math.max(2, (drawing.isNarrow ? LABELS_MAX / 2 : LABELS_MAX) - named.length);
  return [
    ...named,
    ...held.map(({ id }) => chosen(id)).filter(isNew),
    ...[...own, ...lost, ...others].filter(isNew).slice(0, room),
  ];
}

/** Returns a function that describes a message by its id. @param {Moment} moment @param {StageView} view */
function describer(moment, view) {
  /** @param {number} id @returns {Chosen} */
  return (id) => {
    const message = moment.message(id);
    const { from, to, sent_ms, due_ms, fate, reply, epoch } = message;
    const flags = moment.flights.find((flight) => flight.id === id)?.flags ?? 0;
    const isHeld = fate === "waiting";
    const own = view.label?.(message, moment) ?? plainLabel(message, view);
    return {
      id,
      from: peerName(from),
      to: peerName(to),
      label: { colour: colourOf(epoch), hollow: reply, ...own },
      share: due_ms === null ? 0.5 : clamp((moment.now - sent_ms) / (due_ms - sent_ms || 1), 0, 1),
      isLost: !isHeld && (fate === "lost" || (flags & DOOMED) !== 0),
      isHeld,
    };
  };
}

/** The messages that the mark names, each with whether it is wrong. @param {Drawing} drawing @param {Moment} moment */
function namedMessages(drawing, moment) {
  const { flights, mark, isStep } = moment;
  /** @param {import("./types").MessagePattern} pattern */
  const selected = (pattern) => {
    if (pattern.id !== undefined) return [moment.message(pattern.id)];
    const searched = isStep ? flights : flights.slice(-SEARCHED_MAX);
    const all = pattern.past ? pastMessages(moment) : searched.map(({ id }) => moment.message(id));
    const found = all.filter((each) => isMessage(pattern, each));
    if (found.length === 0 && isStep) drawing.problems.push(`no message matches ${JSON.stringify(pattern)}`);
    return pattern.past ? latestOfEachLink(found) : found;
  };
  const named = (mark.messages ?? []).flatMap((pattern) =>
    selected(pattern).map((each) => /** @type {const} */ ([each, pattern.wrong])),
  );
  // A mark stays while time goes on. A message that has ended by then is gone.
  const isThere = (/** @type {MessageDetail} */ { id }) => flights.some((flight) => flight.id === id);
  const shown = named.filter(([each]) => isStep || moment.isStill || isThere(each));
  return [...new Map(shown)].slice(0, isStep ? Infinity : LABELS_MAX);
}

/** A paused run also shows the message that has just arrived: it explains what changed. @param {Moment} moment */
function justArrived(moment) {
  const last = moment.isStill ? moment.recent().findLast(({ message }) => message != null) : undefined;
  return last?.message != null && last.at_ms === moment.now ? [last.message] : [];
}

/**
 * The messages with the user's value that were lost a moment ago, unless a later one has taken the same link.
 * @param {Moment} moment
 * @param {(id: number) => Chosen} chosen
 * @param {Chosen[]} later
 */
function lostValues(moment, chosen, later) {
  const events = moment.recent().filter(({ at_ms }) => moment.now - at_ms <= LOSS_SHOWN_MS);
  const losses = events.filter(({ kind }) => kind === "lose").slice(-LOSSES_MAX);
  const links = new Set(later.map(({ from, to }) => `${from}>${to}`));
  return losses.reverse().flatMap((loss) => {
    if (loss.message == null) return [];
    const lost = chosen(loss.message);
    const link = `${lost.from}>${lost.to}`;
    if (!lost.label.subject || links.has(link)) return [];
    links.add(link);
    const isMended = events.some(
      ({ id, kind, message }) =>
        id > loss.id && kind !== "lose" && message != null && linkOf(moment.message(message)) === link,
    );
    return isMended ? [] : [lost];
  });
}

/** @param {MessageDetail} message */
const linkOf = ({ from, to }) => `${peerName(from)}>${peerName(to)}`;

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
const latestOfEachLink = (messages) => [...new Map(messages.map((each) => [linkOf(each), each])).values()];
