// The nodes in a row. A large cluster has cards for the nodes that store the key, and small boxes for the others.

import { drawCard } from "../../run/picture/cards.js";
import { lineLayout, ringLayout } from "../../run/picture/layout.js";

/** @typedef {import("./scene.js").Scene} Scene */

const CARDS_MAX = 7;
/** The least room for a card with a name and a value. */
const SLOT_MIN = 68.5;
const CARD_WIDTH_MAX = 400;
/** @type {Record<string, string>} */
const MEMBERSHIP = { newcomer: "Joining", leaving: "Leaving", left: "Has left" };

/**
 * Divides the nodes into those with a card and the others.
 * @param {Scene} scene
 * @param {number} width
 */
export function chooseNodes({ moment, replicas, holders }, width) {
  const all = moment.nodes.map(({ id }) => id);
  const max = Math.max(1, Math.min(CARDS_MAX, Math.floor((width - 10) / SLOT_MIN)));
  if (all.length <= max) return { ids: all, others: [] };
  const ranked = [...new Set([...replicas, ...holders])].filter((id) => id < all.length);
  const ids = (ranked.length > 0 ? ranked : all).slice(0, max).sort((a, b) => a - b);
  return { ids, others: all.filter((id) => !ids.includes(id)) };
}

/**
 * Returns the boxes of cards.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {number[]} ids
 * @param {Box} row
 */
export function seatNodes(drawing, moment, ids, row) {
  const slot = row.width / ids.length;
  const [gap, wallGap] = slot < 100 ? [2, 10] : slot < 200 ? [12, 24] : [28, 56];
  const size = { width: CARD_WIDTH_MAX, height: row.height };
  const seats = lineLayout(drawing, moment, size, { area: row, ids, gap, wallGap });
  return [...seats].map(([id, box]) => ({
    node: moment.nodes[id],
    box: { ...box, y: row.y, height: row.height },
  }));
}

/** The height that the small boxes need. @param {number} count @param {number} width */
export const heightOfOthers = (count, width) => Math.min(72, 26 * Math.ceil((count * 38) / width));

/** Draws nodes as small boxes. @param {Drawing} drawing @param {Moment} moment @param {number[]} ids @param {Box} area */
export function drawOthers(drawing, moment, ids, area) {
  if (ids.length === 0) return;
  const isRow = ids.length * 38 <= area.width;
  const seats = isRow
    ? lineLayout(drawing, moment, { width: 96, height: 26 }, { area, ids, gap: 6, wallGap: 16 })
    : ringLayout(drawing, moment, [], { area, ids });
  for (const [id, box] of seats) drawCard(drawing, moment.nodes[id], box, {});
}

/** Returns the words for a node that joins or leaves. @param {NodeSummary} node */
export const standingOf = ({ role }) => (role in MEMBERSHIP ? [MEMBERSHIP[role]] : []);
