// Broken links: the wall of a partition, and single links that are cut.

import { xy } from "./drawing.js";
import { boxAround, centreOf, grown, pointOn, straight } from "./geometry.js";
import { isFree } from "./places.js";
import { routeOf } from "./routes.js";

/** More cut links than this are hairlines without a cross. */
const CROSSES_MAX = 12;
const TARGET = { width: 26, height: 26 };

/** Returns the groups of nodes between which all links are cut in both directions. @param {{ nodes: { id: number }[], cuts: Moment["cuts"] }} moment */
export function groupsOf({ nodes, cuts }) {
  let rest = nodes.map(({ id }) => id);
  if (cuts.length === 0) return [rest];
  const cut = new Set(cuts.map(([from, to]) => from * nodes.length + to));
  const areApart = (/** @type {number} */ a, /** @type {number} */ b) =>
    cut.has(a * nodes.length + b) && cut.has(b * nodes.length + a);
  const groups = [];
  while (rest.length > 0) {
    const group = rest.splice(0, 1);
    for (const member of group) {
      group.push(...rest.filter((id) => !areApart(member, id)));
      rest = rest.filter((id) => areApart(member, id));
    }
    groups.push(group.sort((a, b) => a - b));
  }
  return groups;
}

/** Draws the wall of a partition. A click on it heals all links. @param {Drawing} drawing @param {Box} line a box without width or height */
export function drawWall(drawing, line) {
  const end = { x: line.x + line.width, y: line.y + line.height };
  drawing.on("lines", () => drawing.line(line, end, { stroke: "bad", width: 4, dash: "12 7" }));
  drawing.walls.push(straight(line, end));
  drawing.take(grown(line, 1));
  drawing.breaks.push({ box: grown(line, 13), label: "Heal the partition", action: { do: "heal" } });
  if (drawing.walls.length > 1) return;
  drawing.part("wall", grown(line, 4));
  const near = boxAround(line.width > 0 ? end : line, { width: 8, height: 8 });
  drawing.note("Partition", near, { colour: "bad", optional: true });
}

/** Draws the cut links that no wall explains. @param {Drawing} drawing @param {Moment} moment */
export function drawCuts(drawing, moment) {
  const groups = drawing.walls.length > 0 ? groupsOf(moment) : [];
  const groupOf = new Map(groups.flatMap((group, k) => group.map((id) => [id, k])));
  const cut = new Set(moment.cuts.map((link) => link.join()));
  /** @type {{ from: string, to: string, oneWay: boolean, action: Action }[]} */
  const links = [];
  for (const [from, to] of moment.cuts) {
    const oneWay = !cut.has(`${to},${from}`);
    if (groupOf.get(from) === groupOf.get(to) && (oneWay || from < to))
      links.push({ from: `node ${from}`, to: `node ${to}`, oneWay, action: { do: "mend", from, to } });
  }
  for (const [client, nodes] of moment.clientCuts)
    for (const node of nodes)
      links.push({
        from: `client ${client}`,
        to: `node ${node}`,
        oneWay: false,
        action: { do: "mend_client", client },
      });
  drawing.on("lines", () => {
    if (links.length > CROSSES_MAX) return drawHairlines(drawing, links);
    for (const link of links) drawCut(drawing, link, links.length <= 3);
  });
}

/** @param {Drawing} drawing @param {{ from: string, to: string }[]} links */
function drawHairlines(drawing, links) {
  const data = links.map(({ from, to }) => {
    const [a, b] = [drawing.parts.get(from), drawing.parts.get(to)];
    return a && b ? `M${xy(centreOf(a))}L${xy(centreOf(b))}` : "";
  });
  drawing.path(data.join(""), { stroke: "bad", width: 0.6, opacity: 0.4 });
}

/** @param {Drawing} drawing @param {{ from: string, to: string, oneWay: boolean, action: Action }} link @param {boolean} isNamed */
function drawCut(drawing, { from, to, oneWay, action }, isNamed) {
  const curve = routeOf(drawing, from, to);
  if (!curve) return;
  drawing.curve(curve, { stroke: "bad", dash: "3 5", arrow: oneWay });
  const spots = [0.5, 0.35, 0.65, 0.2, 0.8].map((share) => pointOn(curve, share));
  const spot = spots.find((each) => isFree(drawing, boxAround(each, { width: 12, height: 12 }))) ?? spots[0];
  const box = drawing.take(drawing.part(`cut ${from} ${to}`, drawing.cross(spot)));
  drawing.breaks.push({ box: boxAround(spot, TARGET), label: `Mend the link from ${from} to ${to}`, action });
  if (isNamed) drawing.note(oneWay ? "Cut one way" : "Cut", box, { colour: "bad", optional: true });
}
