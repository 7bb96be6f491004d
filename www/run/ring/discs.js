// The nodes of a ring: discs with their names, epochs and timers, their roles beside them, and the links between them.

import { Check, Crown } from "lucide";
import { colourOf, xy } from "../picture/drawing.js";
import { boxAround, centreOf, clamp, columnsOf, encloses, grown, overlap } from "../picture/geometry.js";
import { inRing, ringLayout } from "../picture/layout.js";
import { textWidth, wrapText } from "../picture/measure.js";
import { drawTimerArc } from "../picture/timers.js";
import { BEYOND_FENCE, isOffWalls } from "../picture/walls.js";
import { DISC, FLAT, HALO, LIST, NODES_MAX, ROLE, VOTE, sizesFor } from "./sizes.js";

/** @import { Disc } from "./types" */
/** @import { Rooms } from "./rooms.js" */

/**
 * Seats the largest discs that leave room for the messages between them, and for the halos and roles around them.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {number[]} ids
 * @param {Rooms} rooms
 * @returns {Map<number, Box>}
 */
export function seatDiscs(drawing, moment, ids, { ring, rows, isList }) {
  const square = (/** @type {number} */ side) => ({ width: side, height: side });
  drawing.wallRooms.push(ring);
  if (isList) {
    const x = ring.x + ring.width - LIST.role - (LIST.disc + HALO) / 2;
    return new Map(
      [...rows].map(([id, row]) => [
        id,
        boxAround({ x, y: centreOf(row).y }, square(Math.min(LIST.disc, row.height - 5))),
      ]),
    );
  }
  const sizes = sizesFor(ids.length);
  const isFlat = ring.height < FLAT.height && ring.width > FLAT.width;
  const beside = isFlat && ids.length <= NODES_MAX.roles ? ROLE.beside : sizes.side;
  const inner = grown(ring, -HALO - beside, -HALO - (isFlat ? 0 : ROLE.line));
  const area = boxAround(centreOf(inner), {
    width: inner.width,
    height: Math.min(inner.height, inner.width * sizes.tall),
  });
  const gap = isFlat ? Math.min(FLAT.gap, sizes.gap) : sizes.gap;
  // On a phone, the messages need the room more than the word "Node" does.
  let side = drawing.isNarrow && ring.height < sizes.good + DISC.phone ? DISC.phone : sizes.disc;
  while (side > DISC.least && !inRing(ids.length, area, square(side), side * gap)) side -= DISC.step;
  return ringLayout(drawing, moment, [square(side)], { area, ids, gap: 2 });
}

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Map<number, Disc>} discs
 * @param {Map<number, Box>} seats
 * @param {Rooms} rooms
 */
export function drawDiscs(drawing, moment, discs, seats, rooms) {
  if (!rooms.isList && seats.size <= NODES_MAX.linked) drawLinks(drawing, moment, seats);
  const all = [...seats].map(([id, seat]) => {
    const box = drawing.take(drawing.part(`node ${id}`, { ...seat, isRound: true }));
    return { node: moment.nodes[id], box, look: lookOf(moment.nodes[id], discs.get(id)) };
  });
  // The roles that say most choose their places first.
  for (const { node, box, look } of all.sort((a, b) => Number(b.look.isStrong) - Number(a.look.isStrong))) {
    drawDisc(drawing, moment, node, box, look);
    // The words around a disc stay in the frame of its site.
    const frame = drawing.sites.find(({ site }) => site.nodes.includes(node.id))?.box;
    const ring = frame ? grown(frame, -4) : rooms.ring;
    const { votes } = discs.get(node.id) ?? {};
    if (votes && node.status !== "crashed")
      drawVotes(drawing, moment, node.id, box, votes, look.colour, ring);
    const isCrowded = frame
      ? seats.size > NODES_MAX.linked || box.height < DISC.epoch
      : seats.size > NODES_MAX.roles;
    if (!look.isStrong && isCrowded) continue;
    const write = (walls = drawing.walls) => drawRole(drawing, node.id, box, look, { ...rooms, ring, walls });
    // Only `paint` draws walls. A role that has no place off them gets a gap in one.
    if (drawing.later && !drawing.sides && moment.cuts.length > 0)
      drawing.besideWalls.push(() => write() || write([]));
    else write();
  }
}

/**
 * What a node is called, longest first. A recorded run has names of its own.
 * @param {Drawing} drawing
 * @param {number} id
 */
export function namesOf({ names }, id) {
  const name = names.get(`node ${id}`) ?? String(id);
  // Addresses differ at their ends.
  return [`Node ${name}`, name, ...(name.length > 3 ? [`…${name.slice(-4)}`, name.slice(-2)] : [])];
}

/**
 * A disc with all that a fault changes.
 * @param {NodeSummary} node
 * @param {Disc} [disc]
 */
export function lookOf({ status, epoch: number, forges }, disc = {}) {
  const { epoch = [], colour = colourOf(number), lies = forges ? "Forger" : "", timer, fate } = disc;
  const roles = [disc.role ?? []].flat().filter(Boolean);
  const look = { roles, epoch, colour, tone: colour, timer, leads: Boolean(disc.leads), isStrong: true };
  const prefixed = (/** @type {string} */ word) => [...roles.map((each) => `${word} · ${each}`), word];
  if (status === "crashed") {
    const words = [...(fate ? [`Crashed, ${fate}`] : []), "Crashed", "Down"];
    return { ...look, roles: words, colour: "bad", tone: "bad", timer: null, leads: false };
  }
  if (status === "paused") return { ...look, roles: prefixed("Paused"), tone: "warn" };
  if (lies) return { ...look, roles: prefixed(lies), tone: "bad" };
  return look.leads || disc.active ? look : { ...look, tone: "soft", isStrong: false };
}

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Map<number, Box>} seats
 */
function drawLinks(drawing, { cuts }, seats) {
  let data = "";
  for (const [a, from] of seats)
    for (const [b, to] of seats)
      if (a < b && !cuts.some((link) => link.includes(a) && link.includes(b))) {
        drawing.links.push({ from: { node: a }, to: b, line: [centreOf(from), centreOf(to)] });
        data += `M${xy(centreOf(from))}L${xy(centreOf(to))}`;
      }
  drawing.on("bands", () =>
    drawing.path(data, { stroke: "mark", width: 1, opacity: cuts.length > 0 ? 0.6 : 0.25 }),
  );
}

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {NodeSummary} node
 * @param {Box} box
 * @param {ReturnType<typeof lookOf>} look
 */
function drawDisc(drawing, moment, { id, status }, box, { epoch, colour, tone, timer, leads, isStrong }) {
  const rim = clamp((box.height - DISC.least) / 5, 0, 6);
  const face = grown(box, -rim);
  drawing.rect(face, {
    fill: leads ? colour : status === "crashed" ? "paper" : "panel",
    stroke: isStrong ? tone : colour,
    width: isStrong ? 2.5 : 1.5,
    dash: status === "up" ? undefined : "5 4",
    radius: face.height / 2,
  });
  if (timer && timer.due_ms > timer.set_ms && rim > 0)
    drawTimerArc(drawing, moment, timer, drawing.part(`node ${id} timer`, box), Math.max(2, rim - 2));
  const { x, y } = centreOf(box);
  const hasEpoch = box.height >= DISC.epoch && epoch.length > 0;
  const isNamed = box.height >= DISC.named;
  const hasCrown = leads && box.height >= DISC.epoch;
  const style = { align: /** @type {const} */ ("middle"), room: face.width - (isNamed ? 6 : 1) };
  const at = { x: x + (hasCrown && !isNamed ? 8 : 0), y: y - (hasEpoch ? (isNamed ? 4 : 9) : 0) };
  if (hasCrown) drawing.icon(Crown, isNamed ? { x, y: at.y - 16 } : { x: x - 8, y: at.y }, 15, "on");
  if (face.height < 15) return;
  drawing.text([...namesOf(drawing, id).slice(isNamed ? 0 : 1), ""], at, {
    ...style,
    size: face.height > 30 ? (isNamed && box.height < DISC.large ? 14 : 15) : 13,
    bold: true,
    colour: leads ? "on" : "ink",
  });
  if (hasEpoch)
    drawing.text(
      epoch,
      { x, y: at.y + 16 },
      { ...style, room: face.width - (isNamed ? 14 : 6), size: 13, colour: leads ? "on" : colour },
    );
}

/**
 * Draws a box for each vote that a candidate needs on its disc, and ticks those that it has. They stand on the outer
 * side, where no message covers them.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {number} id
 * @param {Box} disc
 * @param {NonNullable<Disc["votes"]>} votes
 * @param {Colour} colour
 * @param {Box} ring
 */
function drawVotes(drawing, moment, id, disc, { count, needed }, colour, ring) {
  const side = clamp(disc.height / Math.max(4, needed), VOTE.least, VOTE.most);
  if (needed * side > disc.width + 2 * HALO) return;
  const { x, y } = centreOf(disc);
  const centre = { x, y: y + ((y <= centreOf(ring).y ? -1 : 1) * (disc.height + HALO - side)) / 2 };
  const all = drawing.part(`node ${id} votes`, boxAround(centre, { width: needed * side, height: side }));
  // The marks lie on the timer's arc.
  drawing.live(moment, () =>
    columnsOf(all, needed).forEach((box, k) => {
      drawing.rect(grown(box, -1), { fill: k < count ? colour : "panel", stroke: colour, radius: 2 });
      if (k < count) drawing.icon(Check, centreOf(box), side - 2, "on");
    }),
  );
}

/**
 * Writes the longest wording that has a free place on the outer side of its disc, or beyond a fence around it. Messages pass
 * behind it. Returns whether there is such a place.
 * @param {Drawing} drawing
 * @param {number} id
 * @param {Box} disc
 * @param {ReturnType<typeof lookOf>} look
 * @param {Rooms & Pick<Drawing, "walls">} rooms
 */
function drawRole(drawing, id, disc, { roles, epoch, tone, isStrong }, { ring, isList, walls }) {
  const epochs = disc.height < DISC.epoch ? epoch.slice(-1) : [];
  const wordings = [
    ...roles.flatMap((role) => epochs.map((each) => `${role}, ${each}`)),
    ...roles,
    ...epochs,
  ];
  const [{ x, y }, middle] = [centreOf(disc), centreOf(ring)];
  const [across, down] = [isList || x >= middle.x - 1 ? 1 : -1, y <= middle.y ? -1 : 1];
  const room = isList ? { ...ring, y: disc.y - 3, height: disc.height + 6 } : grown(ring, 3);
  const isFree = (/** @type {Box} */ box) =>
    encloses(room, box) &&
    isOffWalls(walls, box) &&
    !drawing.taken.some((other) => overlap(other, grown(box, isList ? 0 : 4, 0)));
  const isTop = Math.abs(x - middle.x) < 1 && !isList;
  // In the frame of a site, the outer side is often too narrow.
  const isFramed = drawing.sites.length > 0;
  for (const words of wordings)
    for (const most of isTop ? [ring.width, ROLE.most] : [ring.width / 3, ring.width / 2 - 4, ROLE.beside]) {
      const wrapped = wrapText(words, most, 13, isStrong);
      const lines =
        wrapped.length > 1 && words.includes(", ") ? words.replace(", ", ",\n").split("\n") : wrapped;
      const width = Math.max(...lines.map((line) => textWidth(line, 13, isStrong)));
      if (lines.length > 2 || width > most || lines.join(" ") !== words) continue;
      const size = { width, height: lines.length * ROLE.line };
      const outside = [x, x + (across * disc.width) / 2].map((each) => ({
        x: clamp(each, ring.x + width / 2, ring.x + ring.width - width / 2),
        y: y + down * ((disc.height + size.height) / 2 + HALO),
      }));
      const beside = (isTop ? [1, -1] : isFramed ? [across, -across] : [across]).map((side) => ({
        x: x + side * ((disc.width + width) / 2 + HALO),
        y,
      }));
      // In a flat ring, the place above a disc belongs to the role of its neighbour.
      const centres =
        ring.height < FLAT.height ? [...beside, outside[0]] : [outside[0], ...beside, outside[1]];
      if (isFramed) centres.push({ x: outside[0].x, y: 2 * y - outside[0].y });
      const away = (/** @type {number} */ offset) =>
        offset + Math.sign(Math.round(offset)) * (BEYOND_FENCE - HALO);
      if (walls.length > 0)
        centres.push(...centres.map((at) => ({ x: x + away(at.x - x), y: y + away(at.y - y) })));
      const box = centres.map((centre) => boxAround(centre, size)).find(isFree);
      if (!box) continue;
      drawing.part(`node ${id} role`, box);
      const style = {
        size: 13,
        bold: isStrong,
        colour: tone,
        align: /** @type {const} */ ("middle"),
        halo: true,
      };
      for (const [k, line] of lines.entries())
        drawing.on("notes", () =>
          drawing.text(line, { x: centreOf(box).x, y: box.y + (k + 0.5) * ROLE.line }, style),
        );
      return true;
    }
  return false;
}
