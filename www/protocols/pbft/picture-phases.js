// The picture of phases: one row for each replica, and the phases of one number or one view change as columns.

import { drawClient } from "../../run/picture/cards.js";
import { drawCuts } from "../../run/picture/cuts.js";
import { lineLayout } from "../../run/picture/layout.js";
import { drawWalls } from "../../run/picture/walls.js";
import { cluster } from "./picture-cluster.js";
import { drawChange } from "./phases-change.js";
import { drawOrdering } from "./phases-ordering.js";
import { LEGEND, drawLegend, drawReplica, drawViewTimer } from "./pieces.js";
import { DETAILED_MAX } from "./record.js";
import { roundOf } from "./round.js";
import { HEADING, Sheet, widthOf } from "./sheet.js";

const CLIENTS_MAX = 2;
/** With less height for each row, the picture of the cluster takes over. */
const ROW_MIN = 27;
const GUTTER = 12;

/** @type {Picture<PbftView>} */
export const phases = {
  title: "Phases",
  draw(drawing, moment) {
    const { area } = drawing;
    const height = area.height - HEADING - LEGEND - 4;
    const count = moment.nodes.length;
    if (count > DETAILED_MAX || height / (count + CLIENTS_MAX) < ROW_MIN)
      return cluster.draw(drawing, moment);
    const round = roundOf(moment);
    const whole = widthOf(drawing);
    const width = whole >= 1000 ? 240 : whole >= 760 ? 204 : whole >= 520 ? 116 : 70;
    const rows = drawRows(drawing, round, { ...area, y: area.y + HEADING, height }, width);
    drawWalls(drawing, moment);
    const title = titlesOf(round);
    drawing.text(
      title,
      { x: area.x + 2, y: area.y + HEADING / 2 },
      { size: width > 200 ? 16 : 13, bold: true, room: width - 2 },
    );
    const left = width + GUTTER;
    const columns = { x: area.x + left, y: area.y, width: area.width - left, height: height + HEADING };
    const sheet = new Sheet(drawing, round, rows, columns);
    (round.isChange ? drawChange : drawOrdering)(sheet);
    drawLegend(drawing, round, { ...area, y: area.y + area.height - LEGEND, height: LEGEND }, sheet);
    drawing.wantsMessages = false;
    drawCuts(drawing, moment);
  },
};

/** A chapter sets `focus.views` to false until it has explained views. @param {import("./round.js").Round} round */
function titlesOf({ isChange, seq, view, second, moment }) {
  if (moment.mark.focus?.views === false) return seq > 0 ? [`Number ${seq}`, `No. ${seq}`] : [""];
  if (isChange) return [`Change to view ${view}`, `To view ${view}`, `View ${view}`];
  if (second)
    return [
      `Number ${seq} or ${second.seq} in view ${view}`,
      `Number ${seq} or ${second.seq}`,
      `No. ${seq} or ${second.seq}`,
      `${seq} or ${second.seq}`,
    ];
  return seq > 0
    ? [`Number ${seq} in view ${view}`, `No. ${seq}, view ${view}`, `Number ${seq}`, `No. ${seq}`]
    : [`View ${view}`];
}

/** The clients of the shown requests come first. @param {import("./round.js").Round} round */
function clientsOf({ said, moment, isChange }) {
  const involved = said
    .flatMap(({ from, to }) => [from, to])
    .filter((end) => end < 0)
    .map((end) => -1 - end);
  const all = new Set([...involved, ...Array(Math.min(moment.clients, CLIENTS_MAX)).keys()]);
  const { columns } = moment.mark.focus ?? {};
  const isUnused = columns && !columns.includes("request") && !columns.includes("reply");
  return isChange || isUnused ? [] : [...all].slice(0, CLIENTS_MAX).sort((a, b) => a - b);
}

/** Draws the cards. Returns their boxes; clients have negative numbers. @param {Drawing} drawing @param {import("./round.js").Round} round @param {Box} area @param {number} width */
function drawRows(drawing, round, area, width) {
  const { moment } = round;
  const clients = clientsOf(round);
  const pitch = Math.min(
    drawing.height > 350 ? 38 : 30,
    area.height / (moment.nodes.length + clients.length),
  );
  /** @type {Map<number, Box>} */
  const rows = new Map();
  clients.forEach((id, k) => {
    const box = {
      x: area.x,
      y: area.y + k * pitch + 4,
      width: Math.min(width, 116),
      height: Math.min(30, pitch - 5),
    };
    rows.set(-1 - id, box);
    // A client that has a card beside the picture stays there for walls and marks.
    const card = drawing.parts.get(`client ${id}`);
    drawClient(drawing, moment, id, box);
    if (card) drawing.part(`client ${id}`, card);
  });
  const top = clients.length * pitch;
  const how = {
    area: { ...area, y: area.y + top, height: area.height - top },
    vertical: true,
    gap: 7,
    wallGap: 12,
  };
  for (const [id, seat] of lineLayout(drawing, moment, { width, height: 46 }, how)) {
    const box = { ...seat, x: area.x, width };
    const node = moment.nodes[id];
    rows.set(id, box);
    drawReplica(drawing, moment, node, box);
    const bar = { x: box.x + 10, y: box.y + box.height - 5, width: width - 20, height: 2 };
    if (box.height >= 34) drawViewTimer(drawing, moment, node, bar);
  }
  return rows;
}
