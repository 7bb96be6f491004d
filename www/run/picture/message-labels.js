// The labels of messages: their words, their sizes, and a free place for each.

import {
  between,
  boundsOf,
  boxAround,
  centreOf,
  clamp,
  distance,
  gapBetween,
  grown,
  nearestIn,
  overlap,
  pointOn,
} from "./geometry.js";
import { fitText, textWidth } from "./measure.js";
import { findPlace, isFree } from "./places.js";
import { drawPointer } from "./pointers.js";

/** @typedef {import("./messages.js").Routed} Routed */
/** @typedef {{ words: string, cells: { text: string, colour: Colour, width: number }[], size: Size }} Shape */
/** `isAside` says that the label does not touch its message's line. @typedef {Shape & { box: Box, isAside: boolean }} Place */
/** @typedef {(typeof FORMS)[number]} Form */

const HEIGHT = 26;
const TEXT_SIZE = 13;
const TEXT_WIDTH_MAX = 230;
const CARGO_MAX = 4;
/** The room for the pause sign of a held message. */
const SIGN = 10;
/** The forms of a held message's label, from the largest to the smallest. */
const FORMS = /** @type {const} */ (["full", "plain", "short", "word", "sign"]);
/** More held messages than this have the sign alone in place of the word "Held". */
const FULL_MAX = 4;
const SHORT_WIDTH = 84;
/** The smallest forms are as small as a finger can hit. */
const SMALL = 24;
/** A label stays this near to its line, unless it must be shown. */
const REACH = 48;
/** Where on its line a label may stand. */
const SHARES = Array.from({ length: 15 }, (_, k) => 0.15 + k * 0.05);

/** The loss of the user's value is told in words beside its cross. @param {Routed} message */
const isLostValue = ({ label, isLost, isWrong }) => isLost && Boolean(label.subject) && !isWrong;

/** The words on a message's label. @param {Routed} message */
export function nameOf(message) {
  const { label, isLost, isHeld } = message;
  if (isLostValue(message)) return `${label.subject} is lost`;
  return `${isLost ? "Lost: " : isHeld ? "Held: " : ""}${label.text}`;
}

/** @param {Drawing} drawing @param {Routed} message */
export function spokenOf({ names }, message) {
  const [from, to] = [message.from, message.to].map((part) => names.get(part) ?? part);
  const { words, cells } = shapeOf(message, "full");
  return `${[words, ...cells.map(({ text }) => text)].join(" ")}, from ${from} to ${to}`;
}

/** @param {Routed} message */
export const lookOf = ({ label, isLost }) => ({
  colour: isLost ? "bad" : (label.colour ?? "soft"),
  isHollow: isLost || label.hollow,
});

/** @param {Routed} message @param {Form} form @returns {Shape} */
function shapeOf(message, form) {
  const { label, isHeld } = message;
  if (form === "sign") return { words: "", cells: [], size: { width: SMALL, height: SMALL } };
  if (form === "word") {
    const word = fitText(label.subject ?? label.text.split(/[ :]/)[0], SHORT_WIDTH * 0.65, TEXT_SIZE, true);
    return {
      words: word,
      cells: [],
      size: { width: textWidth(word, TEXT_SIZE, true) + SMALL + 2, height: SMALL },
    };
  }
  const text = form === "full" ? nameOf(message) : label.text;
  const words =
    form === "short"
      ? fitText([text, label.subject ?? text.split(/[,:] /)[0]], SHORT_WIDTH, TEXT_SIZE, true)
      : fitText(text, TEXT_WIDTH_MAX, TEXT_SIZE, true);
  const bare = textWidth(words, TEXT_SIZE, true);
  if (isLostValue(message)) return { words, cells: [], size: { width: bare + 4, height: 20 } };
  const cargo = form === "short" ? [] : (label.cargo ?? []);
  const kept =
    cargo.length > CARGO_MAX
      ? [...cargo.slice(0, CARGO_MAX - 1), { text: `+${cargo.length - CARGO_MAX + 1}`, colour: "soft" }]
      : cargo;
  const cells = kept.map((cell) => ({
    ...cell,
    width: clamp(textWidth(cell.text, TEXT_SIZE, true) + 8, 20, 120),
  }));
  const width = cells.reduce((sum, cell) => sum + cell.width + 3, bare + 22 + (isHeld ? SIGN : 0));
  return { words, cells, size: { width, height: HEIGHT } };
}

/**
 * Finds a place for each label that has room, and takes it.
 * @param {Drawing} drawing
 * @param {Routed[]} messages the most important first
 * @param {boolean} isStill
 */
export function placeLabels(drawing, messages, isStill) {
  /** @type {Map<Routed, Place>} */
  const places = new Map();
  /** @param {Routed} message @param {Form} form @param {number} reach */
  const put = (message, form, reach) => {
    const place = placeOf(drawing, message, shapeOf(message, form), reach, isStill || message.isHeld);
    if (!place) return false;
    places.set(message, place);
    drawing.take(place.box);
    return true;
  };
  const isTold = (/** @type {Routed} */ message) =>
    [...places.keys()].some((other) => nameOf(other) === nameOf(message));
  /** @param {Routed} message */
  const putFlying = (message) => {
    const isNeeded = message.isWrong || (message.label.subject && !isTold(message));
    if (isLostValue(message) && !isNeeded) return;
    // A moving label that left its line would jump about.
    if (put(message, "full", isNeeded ? Infinity : isStill ? REACH : 0)) return;
    const isWanted = isStill && message.isNamed && !isTold(message);
    if (isWanted && put(message, "full", 3 * REACH)) return;
    if ((isNeeded || isWanted) && !message.isLost) put(message, "short", Infinity);
  };
  const flying = messages.filter(({ isHeld }) => !isHeld);
  // Held labels stand still, so they do not give way to labels that move.
  const first = isStill ? flying.filter(({ isNamed, label }) => isNamed || label.subject) : [];
  first.forEach(putFlying);
  const held = messages.filter(({ isHeld }) => isHeld);
  const taken = drawing.taken.length;
  const fits = FORMS.slice(held.length > FULL_MAX ? 1 : 0, -1).some((form) => {
    if (held.every((message) => put(message, form, form === "word" ? Infinity : 2 * REACH))) return true;
    drawing.taken.length = taken;
    for (const message of held) places.delete(message);
    return false;
  });
  if (!fits) {
    // One message of each kind keeps its words.
    for (const message of held) if (!isTold(message)) put(message, "short", Infinity);
    for (const message of held) if (!places.has(message)) put(message, "sign", Infinity);
  }
  flying.filter((message) => !first.includes(message)).forEach(putFlying);
  return places;
}

/**
 * Finds a free place for a label: on its line and near the message if possible.
 * @param {Drawing} drawing
 * @param {Routed} message
 * @param {Shape} shape
 * @param {number} reach how far from its line the label may stand
 * @param {boolean} isStill
 * @returns {Place | null}
 */
function placeOf(drawing, message, shape, reach, isStill) {
  const { curve, share } = message;
  const { size } = shape;
  /** @param {Box} near */
  const beside = (near) => {
    const box = reach > 0 ? findPlace(drawing, [size], near, reach) : null;
    if (!box) return null;
    return { ...shape, box, isAside: message.isHeld || gapBetween(box, near) > REACH / 2 };
  };
  if (isLostValue(message)) return beside(boxAround(curve[2], { width: 12, height: 12 }));
  const wanted = isStill ? 0.35 + 0.3 * share : 0.08 + 0.84 * share;
  const shares = SHARES.toSorted((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted));
  const points = (isStill ? shares : [wanted, ...shares]).map((each) => pointOn(curve, each));
  const [across, down] = [size.width / 2 - 14, HEIGHT / 2];
  const range = grown(boundsOf(curve.map((point) => boxAround(point, size))), across + HEIGHT, HEIGHT);
  const { width, height } = drawing;
  const nearby = { width, height, taken: drawing.taken.filter((box) => overlap(box, range)) };
  for (const [dx, dy] of [
    [0, 0],
    [across, 0],
    [-across, 0],
    [0, -down],
    [0, down],
  ].slice(0, reach > 0 ? undefined : 1))
    for (const { x, y } of points) {
      const box = boxAround({ x: x + dx, y: y + dy }, size);
      // The arrow's head must stay in sight.
      if (isFree(nearby, box) && distance(nearestIn(box, curve[2]), curve[2]) > 10)
        return { ...shape, box, isAside: false };
    }
  return beside(boxAround(pointOn(curve, 0.5), { width: 0, height: 0 }));
}

/** @param {Drawing} drawing @param {Routed} message @param {Place} place @param {number} entrance */
export function drawLabel(drawing, message, { words, cells, size, box: goal, isAside }, entrance) {
  const { id, curve, isHeld } = message;
  const { colour, isHollow } = lookOf(message);
  // A held message is not on its way, so it does not glide.
  const box = boxAround(between(curve[0], centreOf(goal), isHeld ? 1 : entrance), size);
  const { y } = centreOf(box);
  const style = { size: TEXT_SIZE, bold: true, colour: isHollow ? colour : "on" };
  // The line of a held message bends to its label. Any other label points to its line.
  const spot = boxAround(pointOn(curve, isLostValue(message) ? 1 : 0.5), { width: 0, height: 0 });
  const pointer = isAside && !isHeld && entrance === 1 ? drawPointer(drawing, goal, spot, colour) : [];
  drawing.labels.push({ text: nameOf(message), box: goal, pointer });
  drawing.messages.push({ id, box, label: spokenOf(drawing, message) });
  if (isLostValue(message)) return void drawing.text(words, { x: box.x + 2, y }, { ...style, halo: true });
  drawing.rect(box, { fill: isHollow ? "panel" : colour, stroke: colour, radius: isHeld ? 5 : HEIGHT / 2 });
  for (const bar of isHeld ? [8, 13] : [])
    drawing.rect({ x: box.x + bar, y: y - 5, width: 3, height: 10 }, { fill: style.colour, radius: 0.5 });
  const text = drawing.text(words, { x: box.x + 11 + (isHeld ? SIGN : 0), y }, style);
  let left = text.x + text.width + 5;
  for (const cell of cells) {
    const inner = { x: left, y: box.y + 3, width: cell.width, height: HEIGHT - 6 };
    drawing.cell(inner, cell.text, { colour: cell.colour, look: isHollow ? "solid" : "open" });
    left += cell.width + 3;
  }
}
