// Places cards of clients in a box. If they do not all fit, the first and the last ones are drawn, and the rest are counted.

import { drawClient } from "../../run/picture/cards.js";
import { centreOf } from "../../run/picture/geometry.js";

/**
 * @typedef {object} ClientCard
 * @property {number} client
 * @property {string} [part] a client can have several cards, and this names one
 * @property {string} [title] the default is "Client N"
 * @property {string | string[]} [role]
 * @property {Colour} [colour]
 * @property {(body: Box) => void} [drawBody]
 */

const GAP = 12;
/** Among more cards than this, the cards do not shrink to fit. */
const SHRINK_UP_TO = 12;

/** @param {number} number */
export const ordinal = (number) =>
  `${number}${(Math.floor(number / 10) % 10 !== 1 && ["", "st", "nd", "rd"][number % 10]) || "th"}`;

/** @param {Box} box @param {Size} size */
const gridOf = (box, size) => ({
  columns: Math.floor((box.width + GAP) / (size.width + GAP)),
  rows: Math.floor((box.height + GAP) / (size.height + GAP)),
});

/**
 * Returns the places for at most `count` cards, in reading order.
 * @param {Box} box
 * @param {number} count
 * @param {Size[]} sizes largest first
 * @param {boolean} isCentred
 */
function placesIn(box, count, sizes, isCentred) {
  const capacity = (/** @type {Size} */ size) => gridOf(box, size).columns * gridOf(box, size).rows;
  const fitting = sizes.filter((size) => capacity(size) >= Math.min(count, SHRINK_UP_TO));
  const size = fitting[0] ?? sizes[sizes.length - 1];
  const shown = Math.min(count, capacity(size));
  const columns = Math.min(shown, gridOf(box, size).columns);
  const [across, down] = [size.width + GAP, size.height + GAP];
  const x = box.x + (isCentred ? (box.width + GAP - columns * across) / 2 : 0);
  const y = box.y + (box.height + GAP - Math.ceil(shown / columns) * down) / 2;
  return Array.from({ length: shown }, (_, k) => ({
    ...size,
    x: x + (k % columns) * across,
    y: y + Math.floor(k / columns) * down,
  }));
}

/** Draws one card. Messages go to a client's first card. @param {Drawing} drawing @param {import("./scene.js").Scene} scene @param {ClientCard} card @param {Box} place */
export function drawClientCard(
  drawing,
  { moment, blamed },
  { client, part, title, role, colour, drawBody },
  place,
) {
  const name = `client ${client}`;
  const first = drawing.parts.get(name);
  const box = first ? place : drawing.motion.ease(name, place);
  const scale = place.width >= 260 ? 1.55 : place.width >= 160 && place.height >= 66 && !drawBody ? 1.3 : 1;
  drawClient(
    drawing,
    moment,
    client,
    box,
    { title, role, colour: blamed.has(client) ? "bad" : colour, scale },
    drawBody,
  );
  if (first) drawing.part(name, first);
  if (part) drawing.part(part, box);
  return box;
}

/**
 * Draws cards in rows, and returns their places.
 * @param {Drawing} drawing
 * @param {import("./scene.js").Scene} scene
 * @param {ClientCard[]} cards
 * @param {Box} box
 * @param {{ sizes: Size[], total?: number, isCentred?: boolean }} how `total` includes clients after the last card
 */
export function drawClientCards(
  drawing,
  scene,
  cards,
  box,
  { sizes, total = cards.length, isCentred = false },
) {
  const places = placesIn(box, Math.min(total, cards.length + 1), sizes, isCentred);
  const hasEnd = total === cards.length && places.length > 2;
  const gap = places.length < total ? places.length - (hasEnd ? 2 : 1) : Infinity;
  places.forEach((place, k) => {
    if (k !== gap) return void drawClientCard(drawing, scene, cards[k < gap ? k : cards.length - 1], place);
    const more = total - places.length + 1;
    const texts = places.length > 1 ? [`${more} more`] : [`${more} clients`];
    drawing.text(texts, centreOf(place), { colour: "soft", bold: true, align: "middle", room: place.width });
  });
  return places;
}
