// Divides a picture among the clients, the ring and the rows. The rows stand beside the ring or below it. If neither fits,
// each disc heads its own row. The state of the nodes has no say in this, so nothing moves while the cluster runs.

import { clamp, rowsOf, transposed } from "../picture/geometry.js";
import { lineLayout } from "../picture/layout.js";

/** @import { Ring } from "./types" */
/** @typedef {ReturnType<typeof roomsOf>} Rooms */

/** The heights of the columns' titles, of a quorum's caption, and of the legend. */
export const [HEAD, CAPTION, LEGEND] = [20, 18, 24];
/** A row has room for two lines from `good` on. */
const ROW = { least: 23, good: 38, most: 62 };
/** A frame has no time to read the state of more nodes. */
const ROWS_MAX = 13;
/** From these widths on, the rows can stand beside the ring, and always do. */
const BESIDE = { can: 540, always: 700 };
/** The width of the messages, the discs and the roles in front of their rows, and of the roles alone. */
export const LIST = { width: 156, role: 72 };
const GAP = 12;

/**
 * Cuts a strip off the top of a box.
 * @param {Box} box
 * @param {number} height
 * @returns {[strip: Box, rest: Box]}
 */
const cutTop = (box, height, gap = 0) => [
  { ...box, height },
  { ...box, y: box.y + height + gap, height: Math.max(0, box.height - height - gap) },
];

/**
 * @param {Box} box
 * @param {number} width
 */
const cutLeft = (box, width, gap = 0) => cutTop(transposed(box), width, gap).map(transposed);

/**
 * A script's clients have their room before their first request.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Ring} ring
 * @returns {[Box | null, Box]}
 */
function cutClients({ area, hasCards }, { clients, scenario }, ring) {
  const hasClients =
    ring.hasClients ?? (clients > 0 || scenario.script?.some((entry) => entry.do === "request"));
  if (hasCards || !hasClients) return [null, area];
  const [strip, rest] =
    area.width < BESIDE.always
      ? cutTop(area, ring.client ? 46 : 26, GAP)
      : cutLeft(area, ring.client ? clamp(area.width * 0.17, 130, 190) : 92, area.width * 0.02);
  return [strip, rest];
}

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Ring} ring
 * @param {number[]} ids
 */
export function roomsOf(drawing, moment, ring, ids) {
  const [clients, whole] = cutClients(drawing, moment, ring);
  const [area, foot] = cutTop(whole, whole.height - (ring.foot ? ring.foot.height + 4 : 0), 4);
  const count = Math.min(ids.length, ROWS_MAX);
  const [blockLeast, blockMost] = ring.block?.height ?? [0, 0];
  const captionHeight = ring.quorums ? 2 * CAPTION + 2 : 0;
  const heightAt = (/** @type {number} */ row) => HEAD + count * row + captionHeight;
  const ringLeast = [80, 80, 120, 130, 150][count - 1] ?? 190;
  const rowsYield = ring.block && !ring.block.yields;

  const fitsBelow = area.height >= ringLeast * 1.5 + heightAt(ROW.good) + blockMost;
  const isBeside = area.width >= (fitsBelow ? BESIDE.always : BESIDE.can);
  const spare = area.height - blockLeast - heightAt(ROW.least);
  const isList = !isBeside && !rowsYield && count === ids.length && spare >= 0 && spare < ringLeast;
  const ringHeight = clamp(area.height - blockMost - heightAt(ROW.good), ringLeast, area.height * 0.62);
  const [circle, side] = isBeside
    ? cutLeft(area, Math.min(area.width * (ring.block ? 0.4 : 0.47), area.height * 1.2), GAP)
    : cutTop(area, isList ? 0 : ringHeight);

  const hasRows = !rowsYield || side.height >= (blockLeast + blockMost) / 2 + heightAt(ROW.least);
  const blockHeight = hasRows
    ? clamp(
        side.height - heightAt(ROW.good),
        rowsYield ? (blockLeast + blockMost) / 2 : blockLeast,
        blockMost,
      )
    : side.height - captionHeight;
  const [block, rest] = cutTop(side, blockHeight);
  const legend = rest.height >= heightAt(ROW.good) + LEGEND ? LEGEND : 0;
  const room = rest.height - HEAD - captionHeight - legend;
  const shown = [...new Set([...(ring.first ?? []), ...ids])]
    .filter((id) => ids.includes(id))
    .slice(0, clamp(Math.floor(room / ROW.least + 0.01), 0, count))
    .sort((a, b) => a - b);
  const height = Math.min(room, shown.length * ROW.most);
  const body = { ...rest, y: rest.y + HEAD + (room - height) / 2, height };
  const [front, table] = cutLeft(body, isList ? LIST.width : 0);
  // Rows with discs follow them to their side of a wall.
  const rows = isList
    ? lineLayout(drawing, moment, table, { area: table, ids, vertical: true, gap: 0, wallGap: 0 })
    : new Map(rowsOf(table, shown.length).map((box, k) => [shown[k], box]));
  const captions = { ...rest, y: body.y + height + 2, height: Math.max(0, captionHeight - 2) };
  return {
    clients,
    ring: isList ? front : circle,
    isList,
    block: ring.block && block,
    table,
    rows,
    captions,
    foot,
  };
}
