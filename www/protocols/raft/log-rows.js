// In free play the logs stand as aligned rows beside the cluster, so that one sees an entry spread and a conflict heal.

import { Crown } from "lucide";
import { colourOf } from "../../run/picture/drawing.js";
import { centreOf, clamp, columnsOf, rowsOf } from "../../run/picture/geometry.js";
import { drawFreeSlots } from "./card-body.js";
import { drawIndices, drawLog, indicesFrom, valueWidthOf } from "./cells.js";

/** @typedef {import("./scene.js").Scene} Scene */

/** More nodes keep their logs on their cards. */
const NODES_MAX = 7;
/** The height of the indices above the rows, and the room for the legend below them. */
const [HEAD, FOOT] = [22, 26];
/** From this width on, the rows stand to the right of the cluster. Otherwise they stand below it. */
const BESIDE_FROM = 800;
/** The least height of the cluster above the rows. */
const CLUSTER_MIN = { few: 205, many: 290 };
const ROW = { beside: 58, below: 38, least: 28 };
const GAP = 5;

/** Divides an area between the cluster and the rows. Returns null if the logs stay on the cards. @param {Drawing} drawing @param {Scene} scene @param {Box} area */
export function roomForLogs({ hasCards, isNarrow }, { nodes: { length }, isFree }, area) {
  if (!hasCards || !isFree || length > NODES_MAX) return null;
  if (area.width >= BESIDE_FROM) {
    const width = clamp(area.width * (length > 4 ? 0.3 : 0.38), 260, 460);
    const height = Math.min(area.height - FOOT, HEAD + length * ROW.beside);
    const rows = {
      x: area.x + area.width - width,
      y: area.y + (area.height - FOOT - height) / 2,
      width,
      height,
    };
    return { cluster: { ...area, width: area.width - width - 36 }, rows };
  }
  const foot = isNarrow ? 0 : FOOT;
  const spare = area.height - CLUSTER_MIN[length > 4 ? "many" : "few"] - HEAD - foot - 12;
  if (spare < length * ROW.least) return null;
  const height = HEAD + Math.min(spare, length * ROW.below);
  const rows = { ...area, y: area.y + area.height - foot - height, height };
  return { cluster: { ...area, height: rows.y - area.y - 12 }, rows };
}

/** @param {Drawing} drawing @param {Scene} scene @param {Box} room @param {number[]} stressed the indices that must be in sight */
export function drawLogRows(drawing, scene, room, stressed) {
  const { nodes, last } = scene;
  const indent = 72;
  const cells = { ...room, x: room.x + indent, width: room.width - indent };
  const least = Math.max(
    62,
    valueWidthOf(
      scene,
      nodes.map(({ id }) => id),
    ),
  );
  const count = Math.max(1, Math.floor((cells.width + GAP) / (least + GAP)));
  // The last column is free for the next entry, so the rows do not shift at the moment in which it arrives.
  const committed = Math.max(...nodes.map(({ glance }) => glance.commit));
  const end = count > 2 ? Math.max(last, committed + 1) : last;
  const first = Math.max(1, Math.min(end - count + 1, ...stressed));
  const columns = columnsOf(cells, count, GAP);
  const stripes = rowsOf({ ...room, y: room.y + HEAD, height: room.height - HEAD }, nodes.length, GAP + 1);
  const slotsIn = (/** @type {Box} */ { y, height }) =>
    indicesFrom(first, count).map((index, k) => ({ index, box: { ...columns[k], y, height } }));
  drawIndices(drawing, slotsIn(room), room.y + HEAD / 2 - 2, stressed);
  for (const { id, status, role, epoch } of nodes) {
    const stripe = stripes[id];
    const leads = role === "leader" && status !== "crashed";
    const { y } = centreOf(stripe);
    const colour = status === "crashed" ? "bad" : leads ? colourOf(epoch) : "ink";
    if (leads) drawing.icon(Crown, { x: stripe.x + 7, y }, 14, colour);
    drawing.text(
      `Node ${id}`,
      { x: stripe.x + indent - 7, y },
      { size: 13, bold: true, colour, align: "end" },
    );
    const slots = slotsIn(stripe);
    drawing.faded(status === "crashed" ? 0.55 : 1, () => {
      drawFreeSlots(drawing, slots, scene.view(id).log.last);
      drawLog(drawing, scene, id, slots);
    });
    drawing.part(`node ${id} log`, { ...stripe, x: cells.x, width: cells.width });
  }
  drawing.take(room);
}
