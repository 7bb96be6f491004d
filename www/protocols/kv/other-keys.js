// The keys that a node stores beside the shown one. They stay on its card, so that nothing seems to vanish.

import { rowsOf } from "../../run/picture/geometry.js";
import { offerToResolve } from "./siblings.js";
import { cardText, splitOff } from "./version-cards.js";

/** @typedef {import("./scene.js").Scene} Scene */

export const KEY_ROW = 26;
const ROWS_MAX = 2;
/** The height of the shown key's name. */
const NAME = 16;

/** The other keys of a node, those with siblings first. @param {Scene} scene @param {number} id */
const othersAt = ({ moment, key }, id) =>
  moment
    .detail(id)
    .view.keys.filter((each) => each.key !== key)
    .sort((a, b) => Number(b.conflict) - Number(a.conflict));

/** How many rows the cards of some nodes need for their other keys. @param {Scene} scene @param {number[]} ids */
export const otherRows = (scene, ids) =>
  Math.min(ROWS_MAX, Math.max(0, ...ids.map((id) => othersAt(scene, id).length)));

/** A key with its values, longest first. @param {KvView["keys"][number]} kept */
function textsOf({ key, versions }) {
  const full = `${key} = ${versions.map(({ value }) => cardText(value)).join(" | ") || "deleted"}`;
  const count = versions.length;
  return count > 1
    ? [full, `${key}: ${count} siblings`, `${key} ×${count}`, `${count}× ${key}`]
    : [full, key];
}

/**
 * Draws the name of the shown key at the top of a card's body, and the other keys at its bottom. Each is the part
 * "KEY at N". Returns the room between them.
 * @param {Drawing} drawing
 * @param {Scene} scene
 * @param {number} id
 * @param {Box} body
 * @param {number} rows
 */
export function drawOtherKeys(drawing, scene, id, body, rows) {
  const others = othersAt(scene, id);
  const name = { size: 13, bold: true, room: body.width };
  drawing.text(scene.key, { x: body.x + 2, y: body.y + NAME / 2 - 3 }, name);
  const [rest, strip] = splitOff(
    { ...body, y: body.y + NAME, height: body.height - NAME },
    rows * KEY_ROW - 2,
  );
  rowsOf(strip, rows, 2).forEach((box, k) => {
    const [kept, more] = [others[k], k === rows - 1 ? others.length - rows : 0];
    if (!kept) return;
    const texts = textsOf(kept).map((text) => (more > 0 ? `${text}, +${more}` : text));
    const part = `${kept.key} at ${id}`;
    const look = kept.owed.length > 0 ? "dashed" : "open";
    drawing.part(part, drawing.cell(box, texts, { look, colour: kept.conflict ? "ink" : "soft", size: 13 }));
    if (kept.conflict) offerToResolve(drawing, scene.moment, box, { name: part, key: kept.key, node: id });
  });
  return rest;
}
