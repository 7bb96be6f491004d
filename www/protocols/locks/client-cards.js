// A client's card in the pictures of waits and leases.

import { drawClient } from "../../run/picture/cards.js";

/**
 * @typedef {object} ClientCard
 * @property {number} client
 * @property {string} [title] the default is "Client N"
 * @property {string | string[]} [role]
 * @property {Colour} [colour]
 */

/** @param {number} number */
export const ordinal = (number) =>
  `${number}${(Math.floor(number / 10) % 10 !== 1 && ["", "st", "nd", "rd"][number % 10]) || "th"}`;

/** Draws one card. Messages go to a client's first card. @param {Drawing} drawing @param {import("./scene.js").Scene} scene @param {ClientCard} card @param {Box} place */
export function drawClientCard(drawing, { moment, blamed }, { client, title, role, colour }, place) {
  const name = `client ${client}`;
  const first = drawing.parts.get(name);
  const box = first ? place : drawing.motion.ease(name, place);
  const scale = place.width >= 260 ? 1.55 : place.width >= 160 && place.height >= 66 ? 1.3 : 1;
  drawClient(drawing, moment, client, box, {
    title,
    role,
    colour: blamed.has(client) ? "bad" : colour,
    scale,
  });
  if (first) drawing.part(name, first);
  return box;
}
