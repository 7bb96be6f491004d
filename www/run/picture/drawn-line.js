// What a line that the user draws across a picture cuts.

import { listed, nodesListed } from "../../lib/format.js";
import { centreOf } from "./geometry.js";

/**
 * Returns the actions that put a wall along a line, and the same in words; null if the line parts nobody. The line has no
 * ends. A wall between nodes replaces the one that is there.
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
  const isPartition = groups.every(({ length }) => length > 0);
  const clients = isPartition && !wallsClients ? [[], []] : split("client");
  /** @type {Action[]} */
  const cuts = [0, 1].flatMap((side) => {
    const nodes = groups[1 - side];
    return nodes.length > 0 ? clients[side].map((client) => ({ do: "cut_client", client, nodes })) : [];
  });
  if (!isPartition && cuts.length === 0) return null;
  /** @type {Action[]} */
  const mends = clients
    .flat()
    .flatMap((client) => (moment.clientCuts.has(client) ? [{ do: "mend_client", client }] : []));
  /** @param {number} side */
  const wordsFor = (side) => {
    const named = isPartition || groups[side].length === 0 ? clients[side] : [];
    const others = named.filter((id) => !hasCards || id !== moment.you);
    return [
      ...(others.length < named.length ? ["you"] : []),
      ...(others.length > 2 ? [`${others.length} clients`] : others.map((id) => `client ${id}`)),
      ...(groups[side].length > 0 ? [nodesListed(groups[side])] : []),
    ];
  };
  const [few, many] = groups[0].length <= groups[1].length ? [0, 1] : [1, 0];
  return {
    actions: isPartition ? [{ do: "partition", groups }, ...mends, ...cuts] : cuts,
    words: `cut off ${listed(wordsFor(few))} from ${listed(wordsFor(many))}`,
  };
}
