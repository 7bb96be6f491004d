// The picture of the logs: one row for each node, and one column for each index.

import { CLIENT_SIZE, drawCard, drawClient } from "../../run/picture/cards.js";
import { boxAround, centreOf, clamp, columnsOf, grown } from "../../run/picture/geometry.js";
import { lineLayout } from "../../run/picture/layout.js";
import { textWidth } from "../../run/picture/measure.js";
import { cardLook, drawValue } from "./card.js";
import { GAP, drawIndices, drawLog, indicesFrom } from "./cells.js";
import { drawHarm, harmOf } from "./harm.js";
import { checkOf, drawCheck, drawCommitMarks, drawConflicts, drawQuorums } from "./log-marks.js";
import { quorumsOf } from "./quorums.js";
import { LOGS_MAX, Scene } from "./scene.js";

/** @typedef {import("./cells.js").Slot} Slot */

/**
 * @typedef {object} Table
 * @property {Map<number, { stripe: Box, slots: Slot[] }>} rows by node
 * @property {Box} lane the room beside the logs, for notes and messages
 */

const [HEAD, FOOT] = [32, 26];
const ROW = { min: 26, max: 76 };
const CELL_WIDTH_MAX = 124;
const COLUMNS_MIN = 3;
/** The card of a node that has no row. */
const SPARE = { width: 28, height: 20 };

/** @type {Picture<RaftView>} */
export const logsPicture = {
  title: "Logs",
  draw(drawing, moment) {
    const scene = new Scene(moment);
    const harm = harmOf(scene);
    const quorums = quorumsOf(scene);
    const { ids, room } = chooseRows(drawing, scene);
    const check = checkOf(scene, ids);
    const stressed = [harm, check, ...quorums].flatMap((each) => each?.index ?? []);
    const table = drawTable(drawing, scene, ids, room, stressed);
    drawClients(drawing, moment, table);
    routeMessages(drawing, table);
    drawHarm(drawing, scene, harm);
    drawCommitMarks(drawing, scene, table);
    if (scene.focus?.conflicts ?? !scene.focus) drawConflicts(drawing, scene, table);
    if (check) drawCheck(drawing, scene, table, check);
    drawQuorums(drawing, table, quorums);
  },
};

/** Chooses the nodes that get a row, and draws the others as small cards below. @param {Drawing} drawing @param {Scene} scene */
function chooseRows(drawing, scene) {
  const { area } = drawing;
  const { nodes, leaders, candidates, moment } = scene;
  const room = { ...area, y: area.y + HEAD, height: area.height - HEAD - FOOT };
  const fitting = (/** @type {number} */ height) => clamp(Math.floor(height / ROW.min), 1, LOGS_MAX);
  if (nodes.length <= fitting(room.height)) return { ids: nodes.map(({ id }) => id), room };
  const across = Math.floor(area.width / (SPARE.width + 2));
  const strip = Math.ceil(nodes.length / across) * (SPARE.height + 2);
  const ranked = [
    ...(moment.violations[0]?.nodes ?? []),
    ...[...leaders, ...candidates.slice(0, 2), ...nodes].map(({ id }) => id),
  ];
  const ids = [...new Set(ranked)].slice(0, fitting((room.height - strip) * 0.8)).sort((a, b) => a - b);
  nodes
    .filter(({ id }) => !ids.includes(id))
    .forEach((node, k) => {
      const x = area.x + (k % across) * (SPARE.width + 2);
      const y = room.y + room.height - strip + 2 + Math.floor(k / across) * (SPARE.height + 2);
      drawCard(drawing, node, { x, y, ...SPARE }, cardLook(scene, node));
    });
  return { ids, room: { ...room, height: room.height - strip - 4 } };
}

/** @param {Drawing} drawing @param {Scene} scene @param {number[]} ids @param {Box} room @param {number[]} stressed @returns {Table} */
function drawTable(drawing, scene, ids, room, stressed) {
  const { moment, key } = scene;
  const height = Math.min(room.height, ids.length * (ROW.max + 22));
  const how = { area: { ...room, height }, ids, vertical: true, gap: 6, wallGap: 14 };
  const stripes = lineLayout(drawing, moment, { width: room.width, height: ROW.max + 16 }, how);
  const low = Math.min(...[...stripes.values()].map((stripe) => stripe.height));
  const card = room.width >= 1000 ? 236 : room.width >= 700 ? (low >= 46 ? 140 : 204) : low >= 46 ? 122 : 84;
  const value = key && !drawing.isNarrow ? 76 : 0;
  const left = room.x + card + 12;
  const spare = drawing.isNarrow ? 44 : clamp(room.width * 0.27, 170, 340);
  const columns = columnsFor(scene, ids, stressed, left, room.x + room.width - spare - value - left);
  /** @type {Table["rows"]} */
  const rows = new Map();
  const end = Math.max(...columns.map(({ x, width }) => x + width));
  for (const [id, stripe] of stripes) {
    const node = moment.nodes[id];
    const inner = grown(stripe, 0, -clamp((stripe.height - 20) / 5, 0, 9));
    const slots = columns.map(({ index, x, width }) => ({ index, box: { ...inner, x, width } }));
    drawing.on("bands", () => drawing.rect(stripe, { fill: "grid", opacity: 0.35, radius: 10 }));
    const box = { ...(card < 170 && stripe.height < 64 ? stripe : inner), width: card };
    drawCentredCard(drawing, scene, node, box);
    drawing.faded(node.status === "crashed" ? 0.6 : 1, () => drawLog(drawing, scene, id, slots));
    if (key && value && node.status !== "crashed")
      drawValue(drawing, scene, id, key, { ...inner, x: end + 8, width: value - 12 });
    drawing.part(`node ${id} log`, { ...inner, x: left, width: end + value - left });
    rows.set(id, { stripe, slots });
  }
  const [{ slots }] = rows.values();
  const y = room.y - 11;
  const isNamed = drawIndices(drawing, slots, y, stressed, slots[0].box.width >= 40 ? 15 : 13);
  const caption = ["Entry (cells show its term)", "Entry"];
  if (!isNamed)
    drawing.text(caption, { x: left - 8, y }, { size: 13, colour: "soft", align: "end", room: card });
  const x = end + value + 10;
  return { rows, lane: { x, y: room.y, width: room.x + room.width - x, height } };
}

/** Draws a card that has only a head, in the middle of a row. @param {Drawing} drawing @param {Scene} scene @param {NodeSummary} node @param {Box} box */
function drawCentredCard(drawing, scene, node, box) {
  const size = { width: box.width, height: Math.min(box.height, box.width < 170 ? 60 : 46) };
  drawCard(drawing, node, boxAround(centreOf(box), size), cardLook(scene, node));
}

/** The columns show the end of the logs. If an earlier index matters, they show it too, before a gap. @param {Scene} scene @param {number[]} ids @param {number[]} stressed @param {number} left @param {number} room */
function columnsFor(scene, ids, stressed, left, room) {
  const last = Math.max(COLUMNS_MIN, scene.last);
  const least = Math.max(room > 500 ? 40 : 28, textWidth(String(last), 13, true) + 6);
  const count = clamp(Math.floor(room / least), 1, last);
  const first = last - count + 1;
  const early = Math.max(
    1,
    Math.min(
      ...(stressed.some((index) => index < first) ? stressed : ids.map((id) => scene.nodes[id].glance.last)),
    ),
  );
  const lead = count >= 12 ? 4 : 2;
  const start = Math.max(1, early - lead + 2);
  const rest = count - lead - 1;
  const indices =
    early >= first
      ? indicesFrom(first, count)
      : rest < 1
        ? indicesFrom(early, count)
        : [...indicesFrom(start, lead), GAP, ...indicesFrom(last - rest + 1, rest)];
  const gap = room / count >= 60 ? 10 : 5;
  const boxes = columnsOf(
    { x: left, y: 0, width: Math.min(room, count * (CELL_WIDTH_MAX + gap)), height: 0 },
    count,
    gap,
  );
  return indices.map((index, k) => ({ index, x: boxes[k].x, width: boxes[k].width }));
}

/** Draws the clients above the lane, or below the cards if they need more room. @param {Drawing} drawing @param {Moment} moment @param {Table} table */
function drawClients(drawing, moment, { lane }) {
  const { area, isNarrow } = drawing;
  const count = moment.clients;
  const room = isNarrow ? { ...area, y: area.y + area.height - FOOT + 4 } : { ...lane, y: area.y - 2 };
  const pitch = Math.min(CLIENT_SIZE.width + 6, room.width / count);
  const width = pitch > 12 ? pitch - 4 : pitch;
  for (let id = 0; id < count; id++) {
    const x = room.x + room.width - (count - id) * pitch + pitch - width;
    drawClient(drawing, moment, id, { x, y: room.y, width, height: 26 });
  }
}

/** Messages travel up and down the lane. Each pair of nodes has its own place in it. @param {Drawing} drawing @param {Table} table */
function routeMessages(drawing, { rows, lane }) {
  const ids = [...rows.keys()];
  const port = (/** @type {string} */ name, /** @type {number} */ x) => {
    const row = rows.get(Number(name.slice("node ".length)));
    if (!name.startsWith("node ") || !row) return name;
    drawing.ports.set(
      `${name} at ${x}`,
      boxAround({ x, y: centreOf(row.stripe).y }, { width: 24, height: 4 }),
    );
    return `${name} at ${x}`;
  };
  const width = Math.min(lane.width * 0.5, 300);
  const xOf = (/** @type {number} */ place) =>
    lane.x + lane.width - 30 - width + (width * (place + 1)) / ids.length;
  for (const [id, { stripe }] of rows)
    drawing.ports.set(
      `node ${id}`,
      boxAround({ x: lane.x + lane.width - 40, y: centreOf(stripe).y }, { width: 8, height: 4 }),
    );
  drawing.endsOf = (from, to, isReply) => {
    const client = drawing.parts.get([from, to].find((name) => name.startsWith("client ")) ?? "");
    const follower = Number((isReply ? from : to).slice("node ".length));
    const x = client
      ? clamp(centreOf(client).x, lane.x + 12, Infinity)
      : xOf(Math.max(0, ids.indexOf(follower)));
    return [port(from, x), port(to, x)];
  };
}
