// What a protocol adds to a space-time diagram: the role of each node along its line, and the quorum of each decision.

import { setPen, stroke } from "../../lib/canvas.js";
import { toneOf } from "../../lib/color.js";
import { xOf } from "../../lib/process-lines.js";
import { firstWhere } from "../../lib/search.js";
import { MARK, placeOf } from "./data.js";

/** @typedef {import("./draw.js").Scene} Scene */
/** @typedef {import("./draw.js").Arrow} Arrow */

/**
 * @typedef {object} Role
 * @property {string | string[]} text of a list, the first one that fits
 * @property {number} [epoch] gives the role a bar in the colour of this term, ballot or view; 0 is grey
 * @property {boolean} [leads] makes the bar stronger
 * @property {boolean} [isFault] draws the text in red
 */

/**
 * @typedef {object} Quorum
 * @property {string} text
 * @property {number[]} nodes the nodes that count
 * @property {(message: MessageDetail) => boolean} [counts] by default, messages of the same kind as the deciding one count
 */

/**
 * Both functions get the events of `Moment.facts`. The moment may be a later one: use only its options.
 * @typedef {object} TimelineView
 * @property {(event: TraceEvent, moment: Moment) => Role | null | undefined} [role] the role of the event's node or
 *   client from this event on. Null ends the role, and undefined keeps it
 * @property {(event: TraceEvent, moment: Moment) => Quorum | null | undefined} [quorum] the quorum that has made a decision
 */

/** @typedef {Quorum & { id: number, cause: number | null, at: number, place: number }} Decision */
/**
 * @typedef {object} Past
 * @property {Map<number, { at: number, role: Role | null }[]>} roles by place, in order
 * @property {Decision[]} decisions in order
 * @property {number} until the time of the last event that was read
 */

/** @type {Role} */
const CRASHED = { text: "Crashed", isFault: true };
/** Among more decisions in sight than this, none shows its quorum. */
const DECISIONS_MAX = 40;
/** The same holds if the decisions of one line have less room than this each, in pixels. */
const DECISION_WIDTH = 140;
/** A shorter role is not drawn, in pixels. */
const ROLE_MIN = 2;

/** A cache. @type {WeakMap<TimelineView, import("../picture/types").Reader<Past>>} */
const readers = new WeakMap();

/** Returns the roles and decisions of a run. @param {TimelineView} view @param {Moment} moment */
export function pastOf(view, moment) {
  const reader = readers.get(view) ?? readerFor(view);
  readers.set(view, reader);
  return moment.fold(reader);
}

/** @param {TimelineView} view @returns {import("../picture/types").Reader<Past>} */
const readerFor = (view) => ({
  readsAhead: true,
  start: () => ({ roles: new Map(), decisions: [], until: 0 }),
  take(past, event, moment) {
    const { id, cause, at_ms: at, kind, name } = event;
    const place = placeOf(event);
    const turns = past.roles.get(place) ?? [];
    const before = turns.at(-1)?.role ?? null;
    let role = view.role?.(event, moment);
    if (kind === "action" && name === "crash") role = CRASHED;
    else if (kind === "boot" && before === CRASHED) role ??= null;
    if (role !== undefined && JSON.stringify(role) !== JSON.stringify(before)) {
      turns.push({ at, role });
      past.roles.set(place, turns);
    }
    const quorum = view.quorum?.(event, moment);
    if (quorum) past.decisions.push({ ...quorum, id, cause, at, place });
    past.until = at;
  },
});

/** The roles in sight, each with the stretch of its line. @param {Scene} scene */
export function rolesInSight(scene) {
  const { past, lanes, from, top, height } = scene;
  if (!past) return [];
  const end = Math.min(scene.to, Math.max(scene.now, past.until));
  return lanes.flatMap(({ place, y }) => {
    const turns = (y >= top && y <= height && past.roles.get(place)) || [];
    const spans = [];
    const first = Math.max(0, firstWhere(turns.length, (k) => turns[k].at > from) - 1);
    for (let k = first; k < turns.length && turns[k].at <= end; k++) {
      const { at, role } = turns[k];
      const [left, right] = [Math.max(from, at), Math.min(end, turns[k + 1]?.at ?? end)].map((ms) =>
        xOf(scene, ms),
      );
      const isLast = k === turns.length - 1;
      if (role && (isLast || right - left >= ROLE_MIN)) spans.push({ role, left, right, y, isLast });
    }
    return spans;
  });
}

/** @param {Pen} pen @param {Scene} scene @param {Palette} palette */
export function drawRoleBars(pen, scene, { tones }) {
  for (const { role, left, right, y } of rolesInSight(scene)) {
    if (role.epoch === undefined) continue;
    const height = Math.min(role.leads ? 10 : 6, scene.laneHeight * 0.6);
    setPen(pen, tones[toneOf(role.epoch)], { alpha: role.leads ? 0.55 : 0.3 });
    pen.fillRect(left, y - height / 2, right - left, height);
  }
}

/** The decisions in sight, each with the messages that have made it. @param {Scene} scene @param {Arrow[]} arrows */
export function quorumsInSight({ past, from, to, width, stretch, parts, messageOf }, arrows) {
  if (!past || parts) return [];
  const { decisions } = past;
  const first = firstWhere(decisions.length, (k) => decisions[k].at >= from);
  const end = firstWhere(decisions.length, (k) => decisions[k].at > to);
  if (end - first > DECISIONS_MAX) return [];
  const seen = decisions.slice(first, end);
  const isCrowded = (/** @type {Decision} */ { place }) =>
    seen.filter((other) => other.place === place).length * DECISION_WIDTH > width;
  return (seen.some(isCrowded) ? [] : seen).map((decision) => {
    const { id, cause, place, nodes, counts } = decision;
    const arrived = arrows
      .filter(({ flight }) => flight.to === place && flight.endedBy >= 0 && flight.endedBy <= id)
      .filter(({ flight }) => !(flight.flags & MARK.lost))
      .sort((a, b) => b.flight.endedBy - a.flight.endedBy);
    const deciding = stretch.flights.find(({ endedBy }) => endedBy === id || endedBy === cause);
    /** @param {Arrow} arrow */
    const isVote = ({ flight }) =>
      counts && messageOf ? counts(messageOf(flight.id)) : flight.kind === deciding?.kind;
    const votes = nodes.flatMap(
      (node) => arrived.find((each) => each.flight.from === node && isVote(each)) ?? [],
    );
    return { decision, votes };
  });
}

/** Draws a band along each message of a quorum. @param {Pen} pen @param {ReturnType<typeof quorumsInSight>} quorums @param {Scene} scene @param {Palette} palette */
export function drawQuorumBands(pen, quorums, { laneHeight }, { good }) {
  setPen(pen, good, { width: Math.min(8, laneHeight / 4), alpha: 0.3 });
  for (const { x0, y0, x1, y1 } of new Set(quorums.flatMap(({ votes }) => votes)))
    stroke(pen, x0, y0, x1, y1);
}
