// The picture of a cluster: its clients, its nodes as discs on a ring, and a row of state for each node.
// The ring shows who talks, and the rows show who knows what. types.d.ts says what a protocol supplies,
// and rooms.js where each part goes.

import { centreOf, grown, rowsOf } from "../picture/geometry.js";
import { SITE_STRIP } from "../picture/sites.js";
import { rowWords } from "./as-text.js";
import { drawClients } from "./clients.js";
import { drawDiscs, seatDiscs } from "./discs.js";
import { framesSites, roomsOf } from "./rooms.js";
import { drawRows } from "./rows.js";
import { drawSites } from "./sites.js";
import { CAPTION, HALO, NODES_MAX } from "./sizes.js";

/** @import { Quorum, Ring } from "./types" */

/** More quorums would hide each other. */
const QUORUMS_MAX = 2;

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Ring} ring
 */
export function drawRing(drawing, moment, ring) {
  const ids = ring.ids ?? moment.nodes.map(({ id }) => id);
  const discs = new Map(ids.map((id) => [id, ring.disc(moment.nodes[id])]));
  const quorums = (ring.quorums ?? []).filter(({ nodes }) => nodes.length > 0).slice(0, QUORUMS_MAX);
  const hasFrames = framesSites(moment, ids);
  if (hasFrames) drawing.area = { ...drawing.area, height: drawing.area.height + SITE_STRIP };
  const rooms = roomsOf(drawing, moment, ring, ids, drawClients(drawing, moment, ring, hasFrames));
  if (rooms.lacks !== undefined) drawing.wantedHeight = Math.ceil(drawing.height + rooms.lacks);
  const seats = hasFrames
    ? drawSites(drawing, moment, rooms.ring, ring)
    : seatDiscs(drawing, moment, ids, rooms);
  const from = drawing.texts.length;
  drawDiscs(drawing, moment, discs, seats, rooms);
  if (rooms.rows.size > 0) drawRows(drawing, moment, { ...ring, quorums }, discs, rooms);
  // Reading each node of a large cluster would take longer than a frame.
  const said = ids.length > NODES_MAX.rows ? [...rooms.rows.keys()] : ids;
  const lines = () => said.map((id) => rowWords(drawing, ring, moment.nodes[id], discs.get(id)));
  drawing.rowsAsText.push({ from, to: drawing.texts.length, lines });
  ring.block?.draw(rooms.block);
  ring.foot?.draw(rooms.foot);
  quorums.forEach((quorum, k) => drawHalos(drawing, quorum, seats, k));
  drawCaptions(drawing, quorums, rooms.captions, ring.remark);
}

/**
 * The second quorum lies around the first, so a node in both has two rings.
 * @param {Drawing} drawing
 * @param {Quorum} quorum
 * @param {Map<number, Box>} seats
 * @param {number} level
 */
function drawHalos(drawing, { nodes, colour, label }, seats, level) {
  drawing.quorum([label].flat()[0], nodes);
  for (const seat of nodes.flatMap((id) => seats.get(id) ?? [])) {
    const box = grown(seat, Math.min(HALO, seat.height / 8));
    const style = level === 0 ? { fill: colour, opacity: 0.25 } : { stroke: colour, width: 4, opacity: 0.55 };
    drawing.on("bands", () => drawing.rect(box, { ...style, radius: box.height / 2 }));
  }
}

/**
 * @param {Drawing} drawing
 * @param {Quorum[]} quorums
 * @param {Box} room
 * @param {Ring["remark"]} remark
 */
function drawCaptions(drawing, quorums, room, remark) {
  const lines = rowsOf(room, Math.floor(room.height / CAPTION));
  const style = {
    size: room.width > 400 ? 15 : 13,
    room: room.width,
    align: /** @type {const} */ ("middle"),
  };
  const free = remark && lines.length > quorums.length && lines.pop();
  if (remark && free) drawing.text(remark, centreOf(free), { ...style, size: 13, colour: "soft" });
  quorums.slice(0, lines.length).forEach(({ label, colour, part }, k) => {
    const wordings = [label].flat().map((each) => each.split("\n"));
    const isAlone = quorums.length < lines.length;
    const texts = wordings.flatMap((each) => (isAlone ? each[0] : [each.join(". "), each[0]]));
    const box = drawing.text(texts, centreOf(lines[k]), { ...style, bold: true, colour });
    if (part) drawing.part(part, grown(box, 3, 1));
    const [, reason = ""] = wordings[0];
    if (isAlone)
      drawing.text([reason, reason.split(": ").at(-1) ?? ""], centreOf(lines[1]), {
        ...style,
        size: 13,
        colour: "soft",
      });
  });
}
