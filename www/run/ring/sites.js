// A ring whose nodes are in sites. The frames of the sites stand in two columns, and the left one is filled first:
//
//   +- You ---- East -+  10 ms  +- Central ---+       Each frame has its part of the ring, bent away from the middle. So
//   |           (0)   |         | (3)         |       the links run through the free middle, as they do in a plain ring.
//   |                 |         |       (4)   |
//   |  (1)            |         +-------------+       A client's card may be far from its site, so the client also has a
//   |                 |                 10 ms         small seat in the frame's head. Its messages begin and end there.
//   |                 |         +-------------+
//   |           (2)   |         |       (5)   |       The names and the distances stand at the ring's outside, where no link
//   +-----------------+  20 ms  +- West ------+       passes. So a frame in the lower half has its head at the bottom.

import { span } from "../../lib/format.js";
import { drawClient } from "../picture/cards.js";
import { xy } from "../picture/drawing.js";
import { boxAround, centreOf, clamp, columnsOf, distance, grown, rowsOf } from "../picture/geometry.js";
import { packed, spread } from "../picture/layout.js";
import { SITE_HEAD, drawSiteFrame } from "../picture/sites.js";
import { siteOf } from "../catalog/sites.js";
import { noteResult } from "./clients.js";
import { DISC, HALO, ROLE, SITES } from "./sizes.js";

/**
 * A site's frame, and its part of the ring, in half turns from the top. On the left they are negative.
 * @typedef {{ box: Box, head: Box, body: Box, from: number, turn: number }} Frame
 */

/**
 * @param {Box} room
 * @param {number} count of sites
 * @returns {Frame[]}
 */
const framesIn = (room, count) =>
  columnsOf(room, 2, SITES.across).flatMap((column, side) => {
    const rows = Math.floor((count + side) / 2);
    const turn = (side === 0 ? -1 : 1) / rows;
    return rowsOf(column, rows, SITES.down).map((box, k) => {
      const isUpper = k < rows / 2;
      const head = { ...box, y: isUpper ? box.y : box.y + box.height - SITE_HEAD, height: SITE_HEAD };
      const body = { ...box, y: box.y + (isUpper ? SITE_HEAD - 4 : 0), height: box.height - SITE_HEAD + 4 };
      return { box, head, body, from: k * turn, turn };
    });
  });

/**
 * Returns the boxes of discs on a frame's arc, or null if they come too close.
 * @param {Frame} frame
 * @param {number} count
 * @param {number} side of a disc
 */
function onArc({ box, body, from, turn }, count, side) {
  // A low frame has the roles beside its discs. So two discs stand in its corners, and a single one at its outer side.
  const isLow = box.height < SITES.low * Math.min(count, 2);
  const room = grown(body, -HALO - 4, -HALO - 2 - (isLow ? 0 : ROLE.line));
  const step = (isLow && count === 2 ? clamp(turn, -0.5, 0.5) : turn) / count;
  const angles = Array.from({ length: count }, (_, k) => Math.PI * (from + (k + 0.5) * step));
  const across = room.width - side;
  const xs = isLow && count === 1 ? [(Math.sign(turn) * across) / 2] : spread(angles.map(Math.sin), across);
  const ys = spread(angles.map(Math.cos), Math.min(room.height - side, count * 1.2 * side));
  const { x, y } = centreOf(room);
  const boxes = xs.map((dx, k) => boxAround({ x: x + dx, y: y - ys[k] }, { width: side, height: side }));
  const isApart = boxes.slice(1).every((each, k) => distance(each, boxes[k]) >= side + SITES.apart);
  return isApart && side <= Math.min(room.height, room.width / 2.2) ? boxes : null;
}

/**
 * Draws the sites with their clients and distances, and returns the seats of the discs.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Box} ring
 * @param {Pick<import("./types").Ring, "hasClients">} how
 * @returns {Map<number, Box>}
 */
export function drawSites(drawing, moment, ring, { hasClients = true }) {
  const { sites } = moment;
  const frames = framesIn({ ...ring, height: ring.height - HALO }, sites.length);
  const from = drawing.texts.length;
  drawing.wallRooms.push(ring);
  frames.forEach((frame, k) => {
    const line = seatClients(drawing, moment, sites[k], frame, hasClients && !drawing.hasCards);
    drawSiteFrame(drawing, moment, sites[k], frame.box, line, frame.turn < 0);
  });
  drawDistances(drawing, moment, frames);
  // A screen reader gets all that with the frames.
  drawing.rowsAsText.push({ from, to: drawing.texts.length, lines: () => [] });
  let side = DISC.large;
  const arcOf = (/** @type {number} */ k) => onArc(frames[k], sites[k].nodes.length, side);
  while (side > DISC.least && !sites.every((_, k) => arcOf(k))) side -= DISC.step;
  const seats = new Map();
  sites.forEach(({ nodes }, k) => {
    const boxes = arcOf(k) ?? packed(nodes.length, grown(frames[k].body, -2));
    nodes.forEach((id, n) => seats.set(id, drawing.motion.ease(`node ${id}`, boxes[n])));
  });
  return seats;
}

/**
 * Seats the clients that the picture shows at the outer end of their site's head. Too many share one seat. Returns the rest of the head.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Moment["sites"][number]} site
 * @param {Frame} frame
 * @param {boolean} showsAll also those without a card
 */
function seatClients(drawing, moment, site, { head, turn }, showsAll) {
  const isShown = (/** @type {number | undefined} */ client) =>
    drawing.parts.has(`client ${client}`) && siteOf(moment, { client }) === site;
  const ids = showsAll ? site.clients : [...new Set([...site.clients, moment.you])].filter(isShown);
  const count = ids.length * SITES.seat.least > head.width / 2 ? 1 : ids.length;
  const width = Math.min(count * SITES.seat.most, head.width / 2);
  const x = turn < 0 ? head.x + 4 : head.x + head.width - 4 - width;
  const seats = columnsOf({ x, y: head.y + 3, width, height: SITE_HEAD - 6 }, count, 2);
  const title = count < ids.length ? `${ids.length} clients` : undefined;
  ids.forEach((id, k) => {
    const name = `client ${id}`;
    const card = drawing.parts.get(name);
    if (k < count) drawClient(drawing, moment, id, seats[k], { title });
    drawing.part(name, card ?? seats[k % count]);
    if (!card) noteResult(drawing, moment, id, seats[k % count]);
    drawing.ports.set(name, seats[k % count]);
  });
  return { ...head, x: head.x + (turn < 0 ? width : 0), width: head.width - width };
}

/**
 * Labels the gaps between neighbours. With up to three sites, that is each pair; a site's menu has all its distances.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Frame[]} frames
 */
function drawDistances(drawing, { sites }, frames) {
  const right = Math.floor(frames.length / 2);
  const x = frames[right].box.x - SITES.across / 2;
  /** @type {(a: number, b: number, at: Point, line: string) => void} */
  const label = (a, b, at, line) => {
    drawing.on("bands", () => drawing.path(`M${xy(at)}${line}`, { stroke: "mark" }));
    // A distance adds to the latency of the network.
    const text = `+${span([sites[a].distance_ms[b]])}`;
    drawing.on("notes", () =>
      drawing.text(text, at, { size: 13, colour: "soft", align: "middle", halo: true }),
    );
  };
  const across = `m${-SITES.across / 2} 11h${SITES.across}`;
  const down = `m26 ${-SITES.down / 2}v${SITES.down}`;
  label(0, right, { x, y: frames[0].box.y + SITE_HEAD / 2 }, across);
  frames.forEach(({ box }, k) => {
    const y = box.y + box.height;
    if (k === frames.length - 1 && k > 1) label(right - 1, k, { x, y: y - SITE_HEAD + 6 }, across);
    if (k === frames.length - 1 || k === right - 1) return;
    label(k, k + 1, { x: k < right ? box.x + 28 : box.x + box.width - 44, y: y + SITES.down / 2 }, down);
  });
}
