// Draws messages. Those that the moment is about get a line and a label, and all others are dots or left out.

import { FLAG } from "../stage/frame.js";
import { DOOMED, chooseMessages } from "./chosen-messages.js";
import { xy } from "./drawing.js";
import { boxAround, centreOf, clamp, pointOn, pointsAlong, startOf } from "./geometry.js";
import { drawLabel, lookOf, nameOf, placeLabels, spokenOf } from "./message-labels.js";
import { endName, routeOf } from "./routes.js";
import { areApart, drawBridges, wallOn } from "./walls.js";

/** @typedef {import("./geometry.js").Curve} Curve */
/** `curve` ends where the message does. @typedef {import("./chosen-messages.js").Chosen & { curve: Curve, isStopped: boolean }} Routed */

const DOT = 4;
/** A dot can be hit within this square. */
const DOT_TARGET = { width: 24, height: 24 };
const CROSS = { width: 12, height: 12 };
/** A lost message gets this far, unless a wall stops it. */
const LOST_AT = 0.8;

/**
 * Draws the dots of messages. Returns a function that draws the lines and labels, after notes have taken their places.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {StageView} view
 * @param {number} entrance from 0 to 1 while the labels glide from their senders to their places
 */
export function drawMessages(drawing, moment, view, entrance) {
  const routed = chooseMessages(drawing, moment, view).flatMap((chosen) => {
    const { id, from, to, label, isLost, isHeld } = chosen;
    const route = routeOf(drawing, ...drawing.endsOf(from, to, Boolean(label.hollow), id));
    if (!route && chosen.isNamed && moment.isStep) drawing.problems.push(`no route from ${from} to ${to}`);
    const isStopped = isLost || (isHeld && areApart(drawing, from, to));
    if (!route) return [];
    const curve = isStopped ? startOf(route, lossOn(drawing, route, from, to)) : route;
    return [{ ...chosen, curve, isStopped }];
  });
  if (moment.hasDots) drawDots(drawing, moment, new Set(routed.map(({ id }) => id)));
  for (const { curve, isLost } of routed) {
    if (isLost) drawing.take(boxAround(curve[2], CROSS));
    if (moment.isStill) drawing.linePoints.push(...pointsAlong(curve));
  }
  return () =>
    drawing.on("messages", () => {
      const places = placeLabels(drawing, routed, moment.isStill);
      // One label is enough for all copies of a broadcast.
      const names = new Set([...places.keys()].map(nameOf));
      const shown = routed.filter((message) => moment.hasDots || names.has(nameOf(message)));
      for (const message of routed)
        if (moment.isStep && message.isNamed && !names.has(nameOf(message)))
          drawing.problems.push(`no room for the message “${nameOf(message)}”`);
      for (const message of shown) drawLine(drawing, message, places.get(message));
      for (const message of shown) {
        const place = places.get(message);
        if (place) drawLabel(drawing, message, place, entrance);
        else drawUnlabelled(drawing, message, moment);
      }
    });
}

/** @param {Drawing} drawing @param {Routed} message @param {import("./message-labels.js").Place} [place] of its label */
function drawLine(drawing, { curve, label, isLost, isHeld, isStopped }, place) {
  const way = isHeld && place?.isAside ? bentThrough(curve, centreOf(place.box)) : curve;
  const style = isLost
    ? { stroke: "bad", dash: "5 4" }
    : { stroke: label.colour, arrow: !isStopped, dash: isHeld ? "2 4" : undefined };
  if (!isStopped) drawBridges(drawing, way);
  drawing.on("lines", () => drawing.curve(way, { ...style, width: 2, opacity: 0.8 }));
  if (isLost) drawing.cross(curve[2]);
}

/** A curve with the same ends that has its middle at a point. @param {Curve} curve @param {Point} middle @returns {Curve} */
const bentThrough = ([from, , to], { x, y }) => [
  from,
  { x: 2 * x - (from.x + to.x) / 2, y: 2 * y - (from.y + to.y) / 2 },
  to,
];

/** Lets the user click a message whose label has no room. @param {Drawing} drawing @param {Routed} message @param {Moment} moment */
function drawUnlabelled(drawing, message, { hasDots, isStill }) {
  const { id, curve, share, isLost } = message;
  const at = pointOn(curve, isStill ? 0.5 : 0.06 + 0.88 * share);
  const { colour, isHollow } = lookOf(message);
  const style = { fill: isHollow ? "panel" : colour, stroke: colour };
  if (hasDots && !isLost) drawing.on("lines", () => drawing.circle(at, DOT + 1, style));
  const box = boxAround(isLost ? curve[2] : at, DOT_TARGET);
  drawing.messages.push({ id, box, label: spokenOf(drawing, message) });
}

/** How far along its route a lost message gets. @param {Drawing} drawing @param {Curve} route @param {string} from @param {string} to */
const lossOn = (drawing, route, from, to) =>
  wallOn(drawing, route) ?? (areApart(drawing, from, to) ? 0.5 : LOST_AT);

/** One path draws all dots of a look, because a large cluster has thousands. @param {Drawing} drawing @param {Moment} moment @param {Set<number>} labelled */
function drawDots(drawing, { flights, now }, labelled) {
  /** @type {Map<string, string>} */
  const paths = new Map();
  /** @type {Set<Curve>} */
  const bridged = new Set();
  const { sides } = drawing;
  for (const { id, from, to, sent, due, epoch, flags } of flights) {
    const [sender, receiver] = [endName(from), endName(to)];
    const ends = drawing.endsOf(sender, receiver, (flags & FLAG.reply) !== 0, id);
    const curve = labelled.has(id) ? null : routeOf(drawing, ...ends);
    if (!curve) continue;
    const isLost = (flags & DOOMED) !== 0;
    const share = flags & FLAG.held ? 0.5 : clamp((now - sent) / (due - sent || 1), 0, 1);
    const at = pointOn(
      curve,
      (0.06 + 0.88 * share) * (isLost ? lossOn(drawing, curve, sender, receiver) : 1),
    );
    const look = isLost
      ? "lost bad"
      : `${flags & FLAG.reply ? "hollow" : "filled"} ${drawing.colourOfEpoch(epoch)}`;
    const shape = isLost
      ? `m${-DOT} ${-DOT}l${2 * DOT} ${2 * DOT}m0 ${-2 * DOT}l${-2 * DOT} ${2 * DOT}`
      : `m${-DOT} 0a${DOT} ${DOT} 0 1 0 ${2 * DOT} 0a${DOT} ${DOT} 0 1 0 ${-2 * DOT} 0`;
    paths.set(look, `${paths.get(look) ?? ""}M${xy(at)}${shape}`);
    drawing.messages.push({ id, box: boxAround(at, DOT_TARGET), label: "" });
    if (!isLost && drawing.walls.length > 0 && !(sides?.has(sender) && sides.has(receiver)))
      bridged.add(curve);
  }
  for (const curve of bridged) drawBridges(drawing, curve);
  for (const [look, data] of paths) {
    const [kind, colour] = look.split(" ");
    const fill = { filled: colour, hollow: "panel" }[kind];
    drawing.on("messages", () => drawing.path(data, { fill, stroke: colour, opacity: 0.75 }));
  }
}
