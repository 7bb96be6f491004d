// The state of the nodes in aligned rows, so that agreement is a column that looks the same.

import { Crown } from "lucide";
import { boundsOf, centreOf, grown } from "../picture/geometry.js";
import { drawArrowhead } from "../picture/marks.js";
import { textWidth } from "../picture/measure.js";
import { cellWords } from "./as-text.js";
import { drawCell, drawCells } from "./cells.js";
import { placeColumns } from "./columns.js";
import { lookOf, namesOf } from "./discs.js";
import { HEAD, LIST, ROW_HEAD } from "./sizes.js";

/** @import { Disc, Log, Ring } from "./types" */
/** @import { Placed } from "./columns.js" */

/**
 * @param {Placed} place
 * @param {Box} row
 */
const boxOf = ({ x, width }, row) =>
  grown({ ...row, x, width }, width > 40 ? -2 : -1, -Math.min(5, row.height / 12));

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Ring} ring
 * @param {Map<number, Disc>} discs
 * @param {import("./rooms.js").Rooms} rooms
 */
export function drawRows(drawing, moment, ring, discs, { table, rows, isList }) {
  const hasNames = table.width >= ROW_HEAD.namedFrom || drawing.typedNames.length > 0;
  const indent = isList ? 0 : hasNames ? ROW_HEAD.named : ROW_HEAD.numbered;
  const room = { ...table, x: table.x + indent, width: table.width - indent };
  const places = (drawing.columns = placeColumns(ring, room));
  const numbered = places.filter(({ column }) => !column);
  const end = Math.max(room.x, ...places.map(({ x, width }) => x + width));
  drawing.cellAt = (id, x) => {
    const [row, place] = [rows.get(id), places.findLast((each) => each.x <= x)];
    return row && place && { box: boxOf(place, row), ...cellWords(drawing, ring, id, place) };
  };
  const width = isList ? LIST.role : indent;
  drawTitles(drawing, ring, places, { x: room.x - width, y: table.y - HEAD, width, height: HEAD });
  const taken = drawing.taken.length;
  for (const [id, row] of rows) {
    const node = moment.nodes[id];
    const head = { ...row, width: indent };
    if (!isList) drawHead(drawing, node, lookOf(node, discs.get(id)), head);
    const start = row.x - (isList ? LIST.role : 0);
    drawing.rows.set(id, { ...row, x: start, width: end - start });
    const whole = ring.instead?.(id);
    drawing.faded(node.status === "crashed" ? 0.6 : 1, () => {
      if (whole) return drawCell(drawing, { ...row, x: room.x, width: end - room.x }, whole);
      for (const place of places) {
        if (place.column?.part) drawing.part(place.column.part(id), boxOf(place, row));
        if (place.column) drawCells(drawing, boxOf(place, row), [place.column.cells(id)].flat());
      }
      if (ring.log) drawLog(drawing, ring.log, id, numbered, row);
    });
    for (const [level, { column: key, colour, nodes }] of (ring.quorums ?? []).entries()) {
      if (!nodes.includes(id)) continue;
      // Two rivals of one term differ as their halos do.
      const isRival = level > 0 && colour === ring.quorums?.[0].colour;
      const style = isRival ? { stroke: colour, width: 2, opacity: 0.55 } : { fill: colour, opacity: 0.22 };
      const { x, width } = places.find(({ column, index }) => key && key === (column?.key ?? index)) ?? head;
      drawing.on("bands", () => drawing.rect(grown({ ...row, x, width }, 2, 0), { ...style, radius: 3 }));
    }
  }
  // One box stands for all cells, so the search for free places stays quick. In a small box, a step needs the empty cells.
  if (!moment.isStep || (!isList && drawing.width >= ROW_HEAD.namedFrom)) {
    drawing.taken.length = taken;
    drawing.take({ x: table.x, y: table.y - HEAD, width: end - table.x, height: table.height + HEAD });
  }
  if (rows.size < discs.size)
    drawing.note(`${rows.size} of ${discs.size} rows`, table, { optional: true, isQuiet: true });
}

/**
 * @param {Drawing} drawing
 * @param {Ring} ring
 * @param {Placed[]} places
 * @param {Box} corner above the heads of the rows
 */
function drawTitles(drawing, { log, corner: subject }, places, corner) {
  /**
   * @param {import("./types").Words} words
   * @param {Box} box
   */
  const write = (words, box, bold = false) =>
    drawing.text(words, centreOf(box), {
      size: 13,
      bold,
      colour: bold ? "ink" : "soft",
      align: "middle",
      room: box.width - 1,
    });
  const boxes = places.map(({ x, width }) => ({ ...corner, x, width }));
  const hasNouns = places.every(
    ({ column, width }) => column || textWidth(`${log?.noun} 00`, 13, true) + 1 < width,
  );
  places.forEach(({ column, index }, k) => {
    if (column) write(column.title, boxes[k]);
    else if (log && !log.title) {
      const name = `${log.noun} ${index}`;
      const before = places[k - 1]?.index;
      const gap = before > 0 && before < index - 1 ? "…" : "";
      write(
        [gap + (hasNouns ? name : index), gap + index, String(index), ""],
        drawing.part(name, boxes[k]),
        log.stressed?.includes(index),
      );
    }
  });
  if (subject) write(subject, corner, true);
  if (log?.title) write(log.title, boundsOf(boxes.filter((_, k) => !places[k].column)));
  else if (log && !hasNouns && !places[0].column) write([log.noun, ""], grown(corner, 2, 0));
}

/**
 * @param {Drawing} drawing
 * @param {NodeSummary} node
 * @param {ReturnType<typeof lookOf>} look
 * @param {Box} head
 */
function drawHead(drawing, { id }, { leads, tone, isStrong }, head) {
  const { y } = centreOf(head);
  const typed = drawing.typedNames[id];
  const names = [...(typed && typed !== String(id) ? [`${id} (${typed})`] : []), ...namesOf(drawing, id)];
  const style = { bold: true, colour: isStrong ? tone : "ink", room: head.width - 5 };
  const { x } = drawing.text(names, { x: head.x + head.width - 5, y }, { ...style, align: "end" });
  if (leads) drawing.icon(Crown, { x: x - 10, y }, 14, tone);
}

/**
 * @param {Drawing} drawing
 * @param {Log} log
 * @param {number} id
 * @param {Placed[]} places
 * @param {Box} row
 */
function drawLog(drawing, log, id, places, row) {
  const { last, part, snapshot, mark } = log.row(id);
  const boxes = places.map((place) => boxOf(place, row));
  const whole = drawing.part(part, boundsOf(boxes));
  if (last === undefined)
    return void drawCell(drawing, whole, { text: "No report", look: "empty", colour: "ink" });
  const isBehind = places[0].index > 1 && last < places[0].index;
  const covered = isBehind
    ? places.length
    : places.filter(({ index }) => index <= (snapshot?.index ?? 0)).length;
  if (isBehind) {
    const text =
      last > 0
        ? [`Its log ends at ${log.noun} ${last}`, `Ends at ${last}`, `…${last}`]
        : ["Its log is empty", "Empty", "–"];
    drawCell(drawing, whole, { text, look: "empty", colour: "ink" });
  } else if (snapshot && covered > 0) {
    const text = [`Snapshot up to ${log.noun} ${snapshot.index}`, "Snapshot", "Snap", "S"];
    drawCell(drawing, boundsOf(boxes.slice(0, covered)), { text, look: "solid", part: snapshot.part });
  }
  places.forEach(({ index, isBrief }, k) => {
    const cell = log.cell(id, index);
    if (k < covered) for (const name of [cell.part ?? []].flat()) drawing.part(name, boxes[k]);
    else
      drawCell(
        drawing,
        boxes[k],
        isBrief && cell.brief ? { ...cell, text: cell.brief, sub: cell.briefSub } : cell,
      );
    if (index === mark?.index)
      drawing.on("live", () =>
        drawArrowhead(
          drawing,
          { x: boxes[k].x + boxes[k].width, y: boxes[k].y + boxes[k].height - 2 },
          mark.colour,
        ),
      );
  });
}
