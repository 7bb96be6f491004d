// Divides a picture among its parts. There are three arrangements:
//
//   Beside, in a wide box                  Below, in a narrow one     List, in one that is low too
//   +---------+---------+-----------+      +---------------+          +---------------------+
//   | clients |   (0)   | block     |      | clients       |          | clients             |
//   |         |  /   \  | 0 [][][]  |      |      (0)      |          | block               |
//   |         | (2)-(1) | 1 [][][]  |      |    (2)-(1)    |          | (0) Leader   [][][] |
//   |         |         | 2 [][][]  |      | block         |          | (1) Follower [][][] |
//   |         |         | captions  |      | 0 [][][] ...  |          | (2) Follower [][][] |
//   |         +---------+-----------+      | captions      |          | captions            |
//   |         | foot                |      | foot          |          | foot                |
//   +---------+---------------------+      +---------------+          +---------------------+
//
// The block and the foot are the protocol's own, such as the locks and their storage. Without rows and a block, the ring
// has all the room above the captions.
//
// The clients and the foot are cut off first, and then the ring. The block, the rows and the captions share the rest, called
// the side. Only the box, the number of nodes and the presence of each part decide. The state of the nodes has no say, so
// nothing moves while the cluster runs. sizes.js has the numbers.

import { clamp, rowsOf, transposed } from "../picture/geometry.js";
import { lineLayout } from "../picture/layout.js";
import { hasRequests } from "../picture/uses.js";
import {
  BESIDE,
  CAPTION,
  CLIENTS,
  GAP,
  HEAD,
  LEGEND,
  LIST,
  NODES_MAX,
  RING,
  ROW,
  SITES,
  sizesFor,
} from "./sizes.js";

/** @import { Ring } from "./types" */
/** @typedef {ReturnType<typeof roomsOf>} Rooms */
/** @typedef {ReturnType<typeof needsOf>} Needs */

/**
 * Whether a ring seats its nodes in the frames of their sites. A frame would be false if one of its nodes stood elsewhere,
 * as the lock manager's storage does.
 * @param {Moment} moment
 * @param {number[]} ids those on the ring
 */
export const framesSites = ({ sites, nodes }, ids) =>
  sites.length > 1 && sites.length <= SITES.most && ids.length === nodes.length;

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
 * @param {Pick<Ring, "client" | "hasClients">} ring
 * @returns {[Box | null, Box]}
 */
export function cutClients({ area, hasCards }, moment, ring) {
  const { clients, scenario, uses } = moment;
  const isAsked = () =>
    uses ? hasRequests(moment) : scenario.script?.some((entry) => entry.do === "request");
  if (hasCards || ring.hasClients === false || !(clients > 0 || isAsked())) return [null, area];
  const { least, share, most } = CLIENTS.lined;
  const [strip, rest] =
    area.width < BESIDE.always
      ? cutTop(area, ring.client ? CLIENTS.linedStrip : CLIENTS.strip, GAP)
      : cutLeft(area, ring.client ? clamp(area.width * share, least, most) : CLIENTS.column, 1.5 * GAP);
  return [strip, rest];
}

/**
 * The heights that the parts of the side need: at least, and to look good. `table` includes the titles and the captions.
 * @param {Ring} ring
 * @param {number[]} ids
 */
function needsOf({ log, columns, instead, block, quorums }, ids) {
  const hasRows = log || columns?.length || ids.some((id) => instead?.(id));
  const rows = hasRows ? Math.min(ids.length, NODES_MAX.rows) : 0;
  const captions = quorums ? 2 * CAPTION + 2 : 0;
  const tableAt = (/** @type {number} */ row) => (rows && HEAD + rows * row) + captions;
  const [least, good] = block?.height ?? [0, 0];
  // A block that comes first has half of what it wants beyond its least, before there are any rows.
  const isFirst = Boolean(block && !block.yields);
  return {
    rows,
    captions,
    table: { least: tableAt(ROW.least), good: tableAt(ROW.good) },
    block: { least: isFirst ? (least + good) / 2 : least, good, isFirst },
  };
}

/**
 * Chooses the arrangement. `circle` is the ring's room; a list has none. `lacks` is how much higher the area must be for a
 * good ring, and negative if it has height to spare.
 * @param {Box} area
 * @param {Needs} needs
 * @param {number} count of nodes
 * @param {number} frames how many rows of sites there are. A list cannot show those
 * @returns {{ circle?: Box, side: Box, lacks?: number }}
 */
function cutRing(area, { rows, table, block }, count, frames) {
  // The frames of up to five nodes need as much room as a ring of four.
  const sizes = sizesFor(frames > 0 && count <= 5 ? 4 : count);
  const [least, good] = [sizes.least, sizes.good].map(
    (height) => height + Math.max(0, frames - 1) * SITES.extra,
  );
  // The heights that remain for the ring above a tight side, and above a good one.
  const aboveTight = area.height - block.least - table.least;
  const aboveGood = area.height - block.good - table.good;
  const isAlone = rows === 0 && block.good === 0;
  if (!isAlone && area.width >= (aboveGood >= good ? BESIDE.always : BESIDE.can)) {
    const share = block.good > 0 ? RING.besideBlock : RING.besideRows;
    const [circle, side] = cutLeft(area, Math.min(area.width * share, area.height * RING.wide), GAP);
    return { circle, side };
  }
  const lacks = good - aboveTight;
  if (frames === 0 && !block.isFirst && rows === count && aboveTight >= 0 && aboveTight < least)
    return { side: area, lacks };
  // The rows give up their second line before the ring becomes too small.
  const height = Math.max(least, Math.min(good, aboveTight), Math.min(aboveGood, area.height * RING.above));
  const [circle, side] = cutTop(area, isAlone ? aboveGood : height);
  return { circle, side, lacks };
}

/**
 * Divides the side among the block, as many rows as fit, and the captions. The rows stand in the middle of their room.
 * @param {Box} side
 * @param {Needs} needs
 */
function cutSide(side, { rows, table, block, captions }) {
  const hasRows = rows > 0 && (!block.isFirst || side.height >= block.least + table.least);
  const [top, rest] = cutTop(
    side,
    hasRows ? clamp(side.height - table.good, block.least, block.good) : side.height - captions,
  );
  const head = hasRows ? HEAD : 0;
  const legend = rest.height >= table.good + LEGEND ? LEGEND : 0;
  const room = rest.height - head - captions - legend;
  // A rounding error must not cost a row.
  const count = clamp(Math.floor(room / ROW.least + 0.01), 0, rows);
  const height = Math.min(room, count * ROW.most);
  const body = { ...rest, y: rest.y + head + (room - height) / 2, height };
  const below = { ...rest, y: body.y + height + 2, height: Math.max(0, captions - 2) };
  return { block: top, body, count, captions: below };
}

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Ring} ring
 * @param {number[]} ids
 * @param {Box} whole the area that the clients leave
 */
export function roomsOf(drawing, moment, ring, ids, whole) {
  const gap = ring.block ? GAP : GAP / 3;
  const [area, foot] = cutTop(whole, whole.height - (ring.foot ? ring.foot.height + gap : 0), gap);
  const needs = needsOf(ring, ids);
  const frames = framesSites(moment, ids) ? Math.ceil(moment.sites.length / 2) : 0;
  const { circle, side, lacks } = cutRing(area, needs, ids.length, frames);
  const { block, body, count, captions } = cutSide(side, needs);
  const shown = [...new Set([...(ring.first ?? []), ...ids])]
    .filter((id) => ids.includes(id))
    .slice(0, count)
    .sort((a, b) => a - b);
  const isList = !circle;
  const [front, table] = cutLeft(body, isList ? LIST.width : 0);
  // Rows with discs follow them to their side of a wall.
  const rows = isList
    ? lineLayout(drawing, moment, table, { area: table, ids, vertical: true, gap: 0, wallGap: 0 })
    : new Map(rowsOf(table, count).map((box, k) => [shown[k], box]));
  return { ring: circle ?? front, isList, block, table, rows, captions, foot, lacks };
}
