// What a line that the user draws across a picture cuts.

import { listed, nodesListed } from "../../lib/format.js";
import { centreOf } from "./geometry.js";
import { sidesAlong, sidesOf } from "./sides.js";

/**
 * Returns the actions that put a wall along a line, and the same in words; null if the line parts nobody who is still
 * together. The line has no ends. The walls and cuts that are there stay.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Point} from
 * @param {Point} to
 * @returns {{ actions: Action[], words: string } | null}
 */
export function cutAlong({ parts, wallsClients, hasCards }, moment, from, to) {
  /** The numbers of the nodes or clients on each side. @param {string} kind */
  const split = (kind) => {
    /** @type {number[][]} */
    const sides = [[], []];
    for (const [name, box] of parts) {
      const [, word, id] = name.match(/^(node|client) (\d+)$/) ?? [];
      const { x, y } = centreOf(box);
      const isLeft = (to.x - from.x) * (y - from.y) < (to.y - from.y) * (x - from.x);
      if (word === kind) sides[isLeft ? 0 : 1].push(Number(id));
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
