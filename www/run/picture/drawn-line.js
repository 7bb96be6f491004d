// What a line or a loop that the user draws in a picture cuts.

import { listed, nodesListed } from "../../lib/format.js";
import { centreOf, distance } from "./geometry.js";
import { sidesAlong, sidesOf } from "./sides.js";

/** The actions of a gesture, and the same in words. @typedef {{ actions: Action[], words: string }} Outcome */

/**
 * Puts a wall along a line. The line has no ends.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Point} from
 * @param {Point} to
 */
export const cutAlong = (drawing, moment, from, to) =>
  cutApart(drawing, moment, ({ x, y }) => (to.x - from.x) * (y - from.y) < (to.y - from.y) * (x - from.x));

/**
 * Whether a stroke has turned back to its start. A hand neither closes a loop exactly nor stops there, so the ends only have
 * to be near, compared with the length of the stroke. Three quarters of a circle count.
 * @param {Point[]} path
 */
export function isLoop(path) {
  const length = path.slice(1).reduce((sum, point, k) => sum + distance(path[k], point), 0);
  return distance(path[0], path[path.length - 1]) < length / 3;
}

/**
 * Puts a wall around all that a loop encloses. Seen from inside, the angles of the loop's pieces add up to a full turn, or
 * to several. Seen from outside, they add up to 0.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Point[]} loop
 */
export const cutAround = (drawing, moment, loop) =>
  cutApart(drawing, moment, (centre) => {
    const turns = loop.map(({ x, y }) => Math.atan2(y - centre.y, x - centre.x) / (2 * Math.PI));
    const pieces = turns.map((turn, k) => turns[(k + 1) % turns.length] - turn);
    return Math.abs(pieces.reduce((sum, piece) => sum + piece - Math.round(piece), 0)) > 0.5;
  });

/**
 * Cuts the link between two nodes, or heals it if it is cut in both directions.
 * @param {Moment} moment
 * @param {number} from
 * @param {number} to
 * @returns {Outcome}
 */
export function toggleLink({ cuts }, from, to) {
  const isCut = cuts.filter((ends) => ends.includes(from) && ends.includes(to)).length === 2;
  return {
    actions: [{ do: isCut ? "mend" : "cut", from, to }],
    words: `${isCut ? "heal" : "cut"} the link between node ${from} and node ${to}`,
  };
}

/**
 * Puts a wall between two sides of the picture. Returns null if that parts nobody who is still together. The walls and cuts
 * that are there stay.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {(point: Point) => boolean} isOnFirstSide
 * @returns {Outcome | null}
 */
function cutApart({ parts, ports, wallsClients, hasCards }, moment, isOnFirstSide) {
  /** The numbers of the nodes or clients on each side. @param {string} kind */
  const split = (kind) => {
    /** @type {number[][]} */
    const sides = [[], []];
    for (const [name, box] of parts) {
      const [, word, id] = name.match(/^(node|client) (\d+)$/) ?? [];
      if (word === kind) sides[isOnFirstSide(centreOf(ports.get(name) ?? box)) ? 0 : 1].push(Number(id));
    }
    return sides.map((ids) => ids.sort((a, b) => a - b));
  };
  const groups = split("node");
  const isBetweenNodes = groups.every(({ length }) => length > 0);
  const clients = isBetweenNodes && !wallsClients ? [[], []] : split("client");
  const { groups: old } = sidesOf(moment);
  const sides = sidesAlong(moment, [...moment.nodes.keys()]);
  // The groups that the line divides come first, so that the story names them.
  const pieces = old
    .map((_, k) =>
      groups.map((ids) => ids.filter((id) => sides[id] === k)).filter(({ length }) => length > 0),
    )
    .sort((a, b) => b.length - a.length);
  const isPartition = pieces[0].length > 1;
  /** @type {Action[]} */
  const cuts = [0, 1].flatMap((side) => {
    const nodes = groups[1 - side];
    const parted = clients[side].filter((id) =>
      nodes.some((node) => !moment.clientCuts.get(id)?.includes(node)),
    );
    return parted.map((client) => ({ do: "cut_client", client, nodes }));
  });
  if (!isPartition && cuts.length === 0) return null;
  const all = pieces.flat();
  const groupOf = (/** @type {number} */ id) => all.find((group) => group.includes(id));
  /** A partition heals the links within its groups, so they are cut again. @type {Action[]} */
  const again = moment.cuts.flatMap(([a, b]) =>
    groupOf(a) === groupOf(b) ? [{ do: "cut", from: a, to: b, one_way: true }] : [],
  );
  /** @param {number} side */
  const wordsFor = (side) => {
    const named = isBetweenNodes || groups[side].length === 0 ? clients[side] : [];
    const others = named.filter((id) => !hasCards || id !== moment.you);
    return [
      ...(others.length < named.length ? ["you"] : []),
      ...(others.length > 2 ? [`${others.length} clients`] : others.map((id) => `client ${id}`)),
      ...(groups[side].length > 0 ? [nodesListed(groups[side])] : []),
    ];
  };
  const [few, many] = groups[0].length <= groups[1].length ? [0, 1] : [1, 0];
  const words = `cut off ${listed(wordsFor(few))} from ${listed(wordsFor(many))}`;
  return {
    actions: isPartition ? [{ do: "partition", groups: all }, ...again, ...cuts] : cuts,
    words: isPartition && old.length > 1 ? `add a wall: ${words}. That makes ${all.length} groups` : words,
  };
}
