// Draws messages. Those that the moment is about get a line and a label, and all others are dots or left out.

import { FLAG } from "../stage/frame.js";
import { xy } from "./drawing.js";
import {
  boxAround,
  centreOf,
  clamp,
  distance,
  nearestIn,
  pointOn,
  pointsAlong,
  startOf,
} from "./geometry.js";
import { fitText, textWidth } from "./measure.js";
import { findPlace, isFree } from "./places.js";
import { endName, routeOf } from "./routes.js";
import { chooseMessages } from "./chosen-messages.js";

/** @typedef {import("./geometry.js").Curve} Curve */
/** @typedef {import("./chosen-messages.js").Chosen & { curve: Curve }} Routed */

const HEIGHT = 26;
const TEXT_SIZE = 13;
const TEXT_WIDTH_MAX = 230;
const CARGO_MAX = 4;
const DOT = 4;
/** A dot can be hit within this square. */
const DOT_TARGET = { width: 24, height: 24 };
const CROSS = { width: 12, height: 12 };
/** A lost message gets this far, unless a wall stops it earlier. */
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
    const curve = routeOf(
      drawing,
      ...drawing.endsOf(chosen.from, chosen.to, Boolean(chosen.label.hollow), chosen.id),
    );
    if (!curve && moment.isStep) drawing.problems.push(`no route from ${chosen.from} to ${chosen.to}`);
    return curve
      ? [{ ...chosen, curve: chosen.isLost ? startOf(curve, lossOn(drawing, curve)) : curve }]
      : [];
  });
  if (moment.hasDots) drawDots(drawing, moment, new Set(routed.map(({ id }) => id)));
  for (const { curve, isLost } of routed) {
    if (isLost) drawing.take(boxAround(curve[2], CROSS));
    if (moment.isStill) drawing.linePoints.push(...pointsAlong(curve));
  }
  return () =>
    drawing.on("messages", () => {
      const labelled = routed.filter((each) => drawLabel(drawing, each, moment, entrance));
      // One label is enough for all copies of a broadcast.
      const names = new Set(labelled.map(nameOf));
      for (const message of routed) {
        const isNamed = names.has(nameOf(message));
        if (moment.isStep && !isNamed) drawing.problems.push(`no room for the message “${nameOf(message)}”`);
        if (isNamed || moment.hasDots) drawLine(drawing, message);
        if ((isNamed || moment.hasDots) && !labelled.includes(message))
          drawUnlabelled(drawing, message, moment);
      }
    });
}

/** The words on a message's label. @param {Routed} message */
const nameOf = ({ label, isLost, isHeld }) => `${isLost ? "Lost: " : isHeld ? "Held: " : ""}${label.text}`;

/** @param {Drawing} drawing @param {Routed} message */
const spokenOf = ({ names }, message) => {
  const [from, to] = [message.from, message.to].map((part) => names.get(part) ?? part);
  const { words, cells } = measure(message);
  return `${[words, ...cells.map(({ text }) => text)].join(" ")}, from ${from} to ${to}`;
};

/** @param {Routed} message */
const lookOf = ({ label, isLost }) => ({
  colour: isLost ? "bad" : (label.colour ?? "soft"),
  isHollow: isLost || label.hollow,
});

/** @param {Drawing} drawing @param {Routed} message */
function drawLine(drawing, { curve, label, isLost }) {
  const style = isLost ? { stroke: "bad", dash: "5 4" } : { stroke: label.colour, arrow: true };
  drawing.on("lines", () => drawing.curve(curve, { ...style, width: 2, opacity: 0.8 }));
  if (isLost) drawing.cross(curve[2]);
}

/** Lets the user click a message whose label has no room. @param {Drawing} drawing @param {Routed} message @param {Moment} moment */
function drawUnlabelled(drawing, message, { hasDots }) {
  const at = pointOn(message.curve, 0.5);
  const { colour, isHollow } = lookOf(message);
  const style = { fill: isHollow ? "panel" : colour, stroke: colour };
  if (hasDots) drawing.on("lines", () => drawing.circle(at, DOT + 1, style));
  drawing.messages.push({
    id: message.id,
    box: boxAround(at, DOT_TARGET),
    label: spokenOf(drawing, message),
  });
}

/** How far along its route a lost message gets. @param {Drawing} drawing @param {Curve} curve */
function lossOn({ walls }, curve) {
  const shares = walls.map(([wall, , end]) => {
    const axis = wall.x === end.x ? "x" : "y";
    return (wall[axis] - curve[0][axis]) / (curve[2][axis] - curve[0][axis]);
  });
  return Math.min(LOST_AT, ...shares.filter((share) => share > 0));
}

/** One path draws all dots of a look, because a large cluster has thousands. @param {Drawing} drawing @param {Moment} moment @param {Set<number>} labelled */
function drawDots(drawing, { flights, now }, labelled) {
  /** @type {Map<string, string>} */
  const paths = new Map();
  for (const { id, from, to, sent, due, epoch, flags } of flights) {
    const ends = drawing.endsOf(endName(from), endName(to), (flags & FLAG.reply) !== 0, id);
    const curve = labelled.has(id) ? null : routeOf(drawing, ...ends);
    if (!curve) continue;
    const share = flags & FLAG.held ? 0.5 : clamp((now - sent) / (due - sent || 1), 0, 1);
    const at = pointOn(curve, (0.06 + 0.88 * share) * (flags & FLAG.lost ? lossOn(drawing, curve) : 1));
    const look =
      flags & FLAG.lost
        ? "lost bad"
        : `${flags & FLAG.reply ? "hollow" : "filled"} ${drawing.colourOfEpoch(epoch)}`;
    const shape =
      flags & FLAG.lost
        ? `m${-DOT} ${-DOT}l${2 * DOT} ${2 * DOT}m0 ${-2 * DOT}l${-2 * DOT} ${2 * DOT}`
        : `m${-DOT} 0a${DOT} ${DOT} 0 1 0 ${2 * DOT} 0a${DOT} ${DOT} 0 1 0 ${-2 * DOT} 0`;
    paths.set(look, `${paths.get(look) ?? ""}M${xy(at)}${shape}`);
    drawing.messages.push({ id, box: boxAround(at, DOT_TARGET), label: "" });
  }
  for (const [look, data] of paths) {
    const [kind, colour] = look.split(" ");
    const fill = { filled: colour, hollow: "panel" }[kind];
    drawing.on("messages", () => drawing.path(data, { fill, stroke: colour, opacity: 0.75 }));
  }
}

/** Returns the text, the cells and the size of a label. @param {Routed} message */
function measure(message) {
  const { cargo = [] } = message.label;
  const kept =
    cargo.length > CARGO_MAX
      ? [...cargo.slice(0, CARGO_MAX - 1), { text: `+${cargo.length - CARGO_MAX + 1}`, colour: "soft" }]
      : cargo;
  const cells = kept.map((cell) => ({
    ...cell,
    width: clamp(textWidth(cell.text, TEXT_SIZE, true) + 8, 20, 120),
  }));
  const words = fitText(nameOf(message), TEXT_WIDTH_MAX, TEXT_SIZE, true);
  const width = cells.reduce((sum, cell) => sum + cell.width + 3, textWidth(words, TEXT_SIZE, true) + 22);
  return { words, cells, size: { width, height: HEIGHT } };
}

/** Finds a free place for a label: on its line and near the message if possible. @param {Drawing} drawing @param {Routed} message @param {Size} size */
function placeOf(drawing, { curve, share, isWrong }, size) {
  const wanted = 0.35 + 0.3 * share;
  const shares = Array.from({ length: 15 }, (_, k) => 0.15 + k * 0.05).sort(
    (a, b) => Math.abs(a - wanted) - Math.abs(b - wanted),
  );
  const [across, down] = [size.width / 2 - 14, HEIGHT / 2];
  for (const [dx, dy] of [
    [0, 0],
    [across, 0],
    [-across, 0],
    [0, -down],
    [0, down],
  ])
    for (const each of shares) {
      const { x, y } = pointOn(curve, each);
      const box = boxAround({ x: x + dx, y: y + dy }, size);
      // The arrow's head must stay in sight.
      if (isFree(drawing, box) && distance(nearestIn(box, curve[2]), curve[2]) > 10) return box;
    }
  return findPlace(
    drawing,
    [size],
    boxAround(pointOn(curve, 0.5), { width: 0, height: 0 }),
    isWrong ? Infinity : 48,
  );
}

/** Returns false if the label has no room. @param {Drawing} drawing @param {Routed} message @param {Moment} moment @param {number} entrance */
function drawLabel(drawing, message, { isStill }, entrance) {
  const { id, curve, share } = message;
  const { words, cells, size } = measure(message);
  const place = isStill
    ? placeOf(drawing, message, size)
    : boxAround(pointOn(curve, 0.08 + 0.84 * share), size);
  if (!place) return false;
  const { colour, isHollow } = lookOf(message);
  drawing.take(place);
  const { x, y } = centreOf(place);
  const box = boxAround(
    { x: curve[0].x + (x - curve[0].x) * entrance, y: curve[0].y + (y - curve[0].y) * entrance },
    size,
  );
  drawing.rect(box, { fill: isHollow ? "panel" : colour, stroke: colour, radius: HEIGHT / 2 });
  const text = drawing.text(
    words,
    { x: box.x + 11, y: box.y + HEIGHT / 2 },
    { size: TEXT_SIZE, bold: true, colour: isHollow ? colour : "on" },
  );
  let left = text.x + text.width + 5;
  for (const cell of cells) {
    const look = isHollow ? "solid" : "open";
    drawing.cell({ x: left, y: box.y + 3, width: cell.width, height: HEIGHT - 6 }, cell.text, {
      colour: cell.colour,
      look,
    });
    left += cell.width + 3;
  }
  drawing.messages.push({ id, box, label: spokenOf(drawing, message) });
  return true;
}
