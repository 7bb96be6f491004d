// The walls of a partition. They run between the cards, wherever the picture has put those.
//
// A wall is straight if one fits, and otherwise a fence around the smaller group. A picture that draws its own messages calls
// `drawWalls` after its cards; `wallOn` says where a message dies. `sidesOf` in sides.js gives the groups of a partition.
//
// Words keep `CLEARANCE` from a wall, which leaves room for its bridges and for the messages that die there. The nodes' roles
// choose their places after the walls are planned, and notes and labels after they are drawn. Where words cannot move, the
// wall has a gap and no bridge.

import { xy } from "./drawing.js";
import {
  boundsOf,
  boxAround,
  centreOf,
  crossingOf,
  crossingsOf,
  distance,
  encloses,
  grown,
  overlap,
  piecesOutside,
  pointOn,
  pointsAlong,
  straight,
  stretchIn,
} from "./geometry.js";
import { MARGIN, isFree } from "./places.js";
import { sideOfClient, sidesAlong, sidesOf } from "./sides.js";
import { PAD, wallsBetween } from "./wall-shapes.js";

/** @typedef {import("./geometry.js").Curve} Curve */
/** @typedef {{ part: string, side: number, boxes: Box[] }} Member */

/** A shorter piece of a wall is left out, in pixels. */
const PIECE_MIN = 6;
const TARGET = { width: 26, height: 26 };
/** About the size of the wall's label, and of one without its advice. */
const LABEL = { width: 84, height: 38 };
const BARE_LABEL = { width: 64, height: 19 };
/** In a larger cluster, the wall has a label only if there is room near it. */
const NAMED_NODES_MAX = 20;
/** Half the width of a bridge, in pixels. */
const BRIDGE = 5;
/** How far a bridge reaches from its wall, in pixels. */
const CLEARANCE = 10;
/** Words at this distance from a card are clear of a fence around it. */
export const BEYOND_FENCE = PAD + CLEARANCE;
const PLANS_KEPT = 8;

/** A cache of the walls of the last arrangements of cards. Most frames have the same one. @type {Map<string, ReturnType<typeof wallsBetween>>} */
const plans = new Map();

/** Draws the walls, unless they are drawn already. Call it after the cards. @param {Drawing} drawing @param {Moment} moment */
export function drawWalls(drawing, moment) {
  if (drawing.sides) return;
  const lines = planWalls(drawing, moment);
  const from = drawing.texts.length;
  for (const draw of drawing.besideWalls) draw();
  // A screen reader gets the roles with the rows.
  drawing.rowsAsText.push({ from, to: drawing.texts.length, lines: () => [] });
  if (lines.length > 0) drawLines(drawing, moment, lines);
}

/**
 * Sets the drawing's `sides` and `walls`, and returns the lines of the walls.
 * @param {Drawing} drawing
 * @param {Moment} moment
 */
function planWalls(drawing, moment) {
  drawing.sides = new Map();
  const { groups, newcomers } = sidesOf(moment);
  if (groups.length === 1 && moment.clientCuts.size === 0) return [];
  const nodes = nodesOf(drawing, moment);
  const clients = clientsOf(drawing, moment);
  const isSeated = [...drawing.ports.keys()].some((name) => /^client \d+$/.test(name));
  const isMixed = drawing.hasCards && !isSeated && areInterleaved(clients);
  let members = [...nodes, ...(isMixed ? ofCommonestSide(clients) : clients)];
  // A client that stands among the cards of another side gets no wall. Its cut links are drawn instead.
  if (!planFor(drawing, members).isWhole) members = nodes;
  const plain = planFor(drawing, members);
  const guests = isMixed || isSeated ? [] : guestsOf(drawing, moment, members, plain.lines);
  const around = planFor(drawing, [...members, ...guests]);
  const { lines } = around.isWhole ? around : plain;
  if (lines.length === 0) return [];
  for (const { part, side } of members) drawing.sides.set(part, side);
  for (const id of newcomers) drawing.sides.delete(`node ${id}`);
  drawing.walls.push(...lines.map(([from, to]) => straight(from, to)));
  return lines;
}

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {import("./geometry.js").Segment[]} lines
 */
function drawLines(drawing, moment, lines) {
  const controls = drawing.controls
    .flatMap(({ items }) => items)
    .filter((item) => "field" in item || item.button.look !== "area");
  const obstacles = [...[...drawing.texts, ...controls].map(({ box }) => grown(box, 2)), ...cardsOf(drawing)];
  const pieces = lines
    .flatMap((line) => piecesOutside(obstacles, line))
    .filter(([from, to]) => distance(from, to) >= PIECE_MIN);
  const data = pieces.map(([from, to]) => `M${xy(from)}L${xy(to)}`).join("");
  drawing.on("lines", () => drawing.path(data, { stroke: "bad", width: 3.5, dash: "11 7" }));
  const dot = (/** @type {Point} */ point) => boxAround(point, { width: 2, height: 2 });
  const take = (/** @type {Box} */ box) => drawing.take(grown(box, CLEARANCE - MARGIN - 1));
  for (const [from, to] of pieces) {
    if (from.x === to.x || from.y === to.y) take(boundsOf([dot(from), dot(to)]));
    else for (const point of pointsAlong(straight(from, to), 16)) take(dot(point));
  }
  drawing.part("wall", grown(boundsOf(lines.flat().map(dot)), 3));
  nameWall(
    drawing,
    pieces.length > 0 ? pieces : lines,
    moment.isStep || moment.nodes.length > NAMED_NODES_MAX,
    sidesOf(moment).groups.length > 2 ? "Click to heal all" : "Click to heal",
  );
}

/** @param {Drawing} drawing @param {Moment} moment @returns {Member[]} */
function nodesOf({ parts }, moment) {
  const ids = moment.nodes.map(({ id }) => id).filter((id) => parts.has(`node ${id}`));
  return sidesAlong(moment, ids).map((side, k) => {
    const part = `node ${ids[k]}`;
    return { part, side, boxes: [/** @type {Box} */ (parts.get(part))] };
  });
}

/** The clients that have a card of their own. On a phone, others are small cards inside it. A client that has a seat in a site stands there. @param {Drawing} drawing @param {Moment} moment */
function standingClients({ parts, ports, wallsClients }, { clients, you }) {
  const all = [...Array(wallsClients ? Math.max(clients, (you ?? 0) + 1) : 0).keys()].flatMap((id) => {
    const box = ports.get(`client ${id}`) ?? parts.get(`client ${id}`);
    return box ? [{ id, box }] : [];
  });
  return all.filter(({ box }) => !all.some((other) => other.box !== box && encloses(other.box, box)));
}

/** The clients that belong to one side. @param {Drawing} drawing @param {Moment} moment @returns {Member[]} */
function clientsOf(drawing, moment) {
  return (moment.clientCuts.size > 0 ? standingClients(drawing, moment) : []).flatMap(({ id, box }) => {
    const side = sideOfClient(moment, id);
    return side === undefined ? [] : [{ part: `client ${id}`, side, boxes: [box] }];
  });
}

/** Whether a wall would have to wind in and out of a column of cards. @param {Member[]} clients */
function areInterleaved(clients) {
  const sides = clients.toSorted((a, b) => a.boxes[0].y - b.boxes[0].y).map(({ side }) => side);
  return sides.filter((side, k) => k > 0 && side !== sides[k - 1]).length > 1;
}

/** @param {Member[]} clients */
const ofCommonestSide = (clients) =>
  clients
    .map((client) => clients.filter(({ side }) => side === client.side))
    .reduce((most, each) => (each.length > most.length ? each : most));

/**
 * The user's cards that reach all sides, but that some walls would part from the largest group. They stand with that group.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Member[]} members
 * @param {import("./geometry.js").Segment[]} lines
 * @returns {Member[]}
 */
function guestsOf(drawing, moment, members, lines) {
  const sizes = sidesOf(moment).groups.map(({ length }) => length);
  const side = sizes.indexOf(Math.max(...sizes));
  if (!drawing.hasCards || sizes.length < 2 || sizes.lastIndexOf(sizes[side]) !== side) return [];
  const hosts = members.flatMap((member) => (member.side === side ? member.boxes.map(centreOf) : []));
  const isBehind = (/** @type {Box} */ box) =>
    hosts.every((host) => lines.some(([a, b]) => crossingOf(centreOf(box), host, a, b) > 0));
  const free = standingClients(drawing, moment).filter(({ id }) => !moment.clientCuts.has(id));
  if (!free.some(({ box }) => isBehind(box))) return [];
  return free.map(({ id, box }) => ({ part: `client ${id}`, side, boxes: [box] }));
}

/** The cards of nodes and clients. @param {Drawing} drawing */
export const cardsOf = ({ parts }) =>
  [...parts].flatMap(([name, box]) => (/^(node|client) \d+$/.test(name) ? [box] : []));

/** @param {Drawing} drawing @param {Member[]} members */
function planFor({ width, height, wallRooms, sites }, members) {
  // A wall goes around a site whose members are all on one side.
  const whole = sites
    .map(({ box }) => box)
    .filter(
      (box) =>
        new Set(members.flatMap(({ side, boxes }) => (encloses(box, boxes[0]) ? side : []))).size === 1,
    );
  // Its frame counts as smaller than it is, so that a fence stays close to it.
  const grounds = whole.map((box) => grown(box, 6 - PAD));
  const groundOf = (/** @type {Box} */ box) => grounds[whole.findIndex((site) => encloses(site, box))] ?? box;
  const groups = [...new Set(members.map(({ side }) => side))].map((own) => [
    ...new Set(members.flatMap(({ side, boxes }) => (side === own ? boxes.map(groundOf) : []))),
  ]);
  if (groups.length < 2) return { lines: [], isWhole: true };
  const room = grown(boundsOf([...wallRooms, ...groups.flat()]), 2);
  const key = JSON.stringify([groups, room, width, height]);
  if (plans.size >= PLANS_KEPT && !plans.has(key)) plans.clear();
  const plan = plans.get(key) ?? wallsBetween(groups, room, { x: 0, y: 0, width, height });
  plans.set(key, plan);
  return plan;
}

/** Labels the wall near an end that has room. The label is the button that heals all walls. @param {Drawing} drawing @param {import("./geometry.js").Segment[]} pieces @param {boolean} isOptional whether a full picture may leave the label out @param {string} advice */
function nameWall(drawing, pieces, isOptional, advice) {
  const ends = pieces.flat().sort((a, b) => Math.round(a.y - b.y) || b.x - a.x);
  const middles = pieces.map(([from, to]) => pointOn(straight(from, to), 0.5));
  const spots = [...ends, ...middles].slice(0, 12).map((point) => boxAround(point, { width: 8, height: 8 }));
  const hasRoom = (/** @type {Box} */ spot, /** @type {Size} */ size) =>
    [-1, 1].some((across) =>
      [1, 0, -1].some((down) => {
        const { x, y } = centreOf(spot);
        const centre = { x: x + across * (size.width / 2 + 12), y: y + down * (size.height / 2 + 12) };
        return isFree(drawing, boxAround(centre, size));
      }),
    );
  const roomy = spots.find((spot) => hasRoom(spot, LABEL));
  const near = roomy ?? spots.find((spot) => hasRoom(spot, BARE_LABEL));
  /** @type {Drawing["breaks"][number]} */
  const button = { box: boxAround(middles[0], TARGET), label: "Heal the partition", action: { do: "heal" } };
  drawing.breaks.push(button);
  drawing.note(drawing.canAct && (roomy || !near) ? `Partition\n${advice}` : "Partition", near ?? spots[0], {
    colour: "bad",
    // Between full rows, the label needs a line to the wall.
    optional: Boolean(near) || isOptional || drawing.isNarrow,
    onPlace: (box) => (button.box = grown(box, 3)),
  });
}

/**
 * @param {Curve[]} walls
 * @param {Box} box
 */
export const isOffWalls = (walls, box) =>
  !walls.some(([a, , b]) => stretchIn(grown(box, CLEARANCE - 1), a, b));

/** Whether a wall stands between two nodes or clients. @param {Drawing} drawing @param {string} from @param {string} to */
export function areApart({ sides }, from, to) {
  const [a, b] = [sides?.get(from), sides?.get(to)];
  return a !== undefined && b !== undefined && a !== b;
}

/** A cache. @type {WeakMap<Curve, number[]>} */
const crossings = new WeakMap();

/** @param {Drawing} drawing @param {Curve} curve */
function crossingsOn({ walls }, curve) {
  if (walls.length === 0) return [];
  const shares = crossings.get(curve) ?? crossingsOf(walls, curve);
  crossings.set(curve, shares);
  return shares;
}

/** The share of a curve at which it meets the first wall. @param {Drawing} drawing @param {Curve} curve @returns {number | undefined} */
export const wallOn = (drawing, curve) => crossingsOn(drawing, curve)[0];

/** Draws a bridge wherever a link that works passes a wall. Draw the link afterwards. @param {Drawing} drawing @param {Curve} curve */
export function drawBridges(drawing, curve) {
  for (const share of crossingsOn(drawing, curve)) {
    const [at, ahead] = [pointOn(curve, share), pointOn(curve, share + 0.01)];
    const deck = boxAround(at, { width: 2 * CLEARANCE - 1, height: 2 * CLEARANCE - 1 });
    if (drawing.texts.some(({ box }) => overlap(box, deck))) continue;
    const unit = BRIDGE / (distance(at, ahead) || 1);
    const [dx, dy] = [(ahead.x - at.x) * unit, (ahead.y - at.y) * unit];
    const corner = (/** @type {number} */ along, /** @type {number} */ aside) =>
      xy({ x: at.x + along * dx - aside * dy, y: at.y + along * dy + aside * dx });
    const rail = (/** @type {number} */ side) =>
      `M${corner(-1.4, 1.4 * side)}L${corner(-0.9, side)}L${corner(0.9, side)}L${corner(1.4, 1.4 * side)}`;
    drawing.on("lines", () => {
      drawing.path(`M${corner(-1.4, -1)}L${corner(1.4, -1)}L${corner(1.4, 1)}L${corner(-1.4, 1)}Z`, {
        fill: "paper",
      });
      drawing.path(rail(1) + rail(-1), { stroke: "soft", width: 2 });
    });
  }
}
