// The picture "Waits": clients and locks, with the edges of the wait-for graph. A cycle is red.

import { Lock, LockOpen } from "lucide";
import { drawCuts } from "../../run/picture/cuts.js";
import {
  between,
  boxAround,
  centreOf,
  contains,
  distance,
  exitOf,
  grown,
  pointOn,
  pointsAlong,
} from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { findPlace, isFree } from "../../run/picture/places.js";
import { drawClientCard } from "./client-cards.js";
import { sceneOf } from "./scene.js";
import { drawServiceOnTop } from "./service.js";
import { drawLockControl } from "./verbs.js";
import { graphOf } from "./wait-graph.js";
import { seatsOf } from "./wait-seats.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./wait-graph.js").Edge} Edge */
/** @typedef {ReturnType<typeof graphOf>} Graph */
/** @typedef {import("../../run/picture/geometry.js").Curve} Curve */
/** @typedef {(client: number) => { title?: string, role: string | string[] }} CardOf */

const WORDS = { holds: "held by", waits: "waits for", refused: "refused" };
/** Two edges between the same boxes bend this far apart. */
const BEND = 34;
const FOOT = 22;
const LABELS_MAX = 10;

/** @type {Picture<import("./scene.js").LocksView>} */
export const waitsPicture = {
  title: "Waits",
  draw(drawing, moment) {
    const scene = sceneOf(moment);
    const graph = graphOf(scene);
    const below = drawServiceOnTop(drawing, scene);
    drawGraph(drawing, scene, graph, below, (client) => ({ role: roleOf(graph, client) }));
    drawCuts(drawing, moment);
  },
};

/** @param {Graph} graph @param {number} client */
function roleOf({ edges, victim }, client) {
  const waits = edges.some((edge) => edge.client === client && edge.kind === "waits");
  return client === victim ? "Victim" : waits ? "Blocked" : "Running";
}

/** @param {Drawing} drawing @param {Scene} scene @param {Graph} graph @param {Box} below the room down to the picture's edge @param {CardOf} cardOf */
export function drawGraph(drawing, scene, graph, below, cardOf) {
  const area = { ...below, y: below.y + 4, height: below.height - FOOT - 12 };
  const { seats, hidden } = seatsOf(scene, graph, area, drawing.isNarrow && area.width < 2 * area.height);
  const boxes = new Map(
    [...seats].map(([name, seat]) => [name, drawVertex(drawing, scene, graph, name, seat, cardOf)]),
  );
  const drawn = graph.edges.flatMap((edge) => {
    const curve = curveOf(boxes, graph, edge);
    return curve ? [{ edge, curve }] : [];
  });
  for (const { edge, curve } of drawn) drawEdge(drawing, edge, curve, graph.cycle.length > 0);
  drawLegend(drawing, hidden);
  drawVerdict(drawing, scene, graph, area, seats.size);
  // In a crowded graph, the legend names the edges outside a cycle.
  for (const { edge, curve } of drawn)
    if (edge.inCycle || drawn.length <= LABELS_MAX)
      drawEdgeLabel(drawing, edge, curve, graph.cycle.length > 0);
}

/** Returns the box of the vertex. @param {Drawing} drawing @param {Scene} scene @param {Graph} graph @param {string} name @param {Box} seat @param {CardOf} cardOf */
function drawVertex(drawing, scene, { cycle }, name, seat, cardOf) {
  if (name.startsWith("client ")) {
    const client = Number(name.slice("client ".length));
    return drawClientCard(
      drawing,
      scene,
      { client, ...cardOf(client), colour: cycle.includes(client) ? "bad" : undefined },
      seat,
    );
  }
  const box = drawing.take(drawing.part(name, drawing.motion.ease(name, seat)));
  const mode = scene.table.locks.find((lock) => `lock ${lock.name}` === name)?.holders[0]?.mode;
  const colour = mode ? "on" : "soft";
  drawing.rect(box, mode ? { fill: "soft", radius: 4 } : { fill: "grid", stroke: "mark", radius: 4 });
  const { x, y } = centreOf(box);
  const style = { colour, align: /** @type {const} */ ("middle"), room: box.width - 28 };
  const title = drawing.text(
    [`L${name.slice(1)}`, name.slice("lock ".length)],
    { x: x + 9, y: y - 9 },
    { ...style, bold: true, size: box.width > 120 ? 18 : 15 },
  );
  drawing.icon(mode ? Lock : LockOpen, { x: title.x - 11, y: y - 9 }, 15, colour);
  drawing.text(mode ?? "free", { x, y: y + 11 }, { ...style, size: 13 });
  drawLockControl(drawing, scene, name.slice("lock ".length), box);
  return box;
}

/** @param {Map<string, Box>} boxes @param {Graph} graph @param {Edge} edge @returns {Curve | null} */
function curveOf(boxes, { edges }, { client, lock, kind }) {
  const ends = [boxes.get(`client ${client}`), boxes.get(`lock ${lock}`)];
  const [from, to] = kind === "holds" ? ends.reverse() : ends;
  if (!from || !to) return null;
  const [a, b] = [centreOf(from), centreOf(to)];
  const hasTwin = edges.some(
    (other) =>
      other.client === client && other.lock === lock && (other.kind === "holds") !== (kind === "holds"),
  );
  const bend = hasTwin ? BEND / (distance(a, b) || 1) : 0;
  const half = between(a, b, 0.5);
  const control = { x: half.x + (b.y - a.y) * bend, y: half.y + (a.x - b.x) * bend };
  return [exitOf(grown(from, 2), a, control), control, exitOf(grown(to, 5), b, control)];
}

/** @param {Pick<Edge, "kind" | "inCycle">} edge @param {boolean} hasCycle */
const styleOf = ({ kind, inCycle }, hasCycle) => ({
  stroke: inCycle ? "bad" : hasCycle ? "mark" : kind === "holds" ? "ink" : "accent",
  width: hasCycle && !inCycle ? 1.5 : kind === "holds" ? 3.5 : 2.5,
  dash: { holds: undefined, waits: "8 6", refused: "2 6" }[kind],
  arrow: true,
});

/** @param {Drawing} drawing @param {Edge} edge @param {Curve} curve @param {boolean} hasCycle */
function drawEdge(drawing, edge, curve, hasCycle) {
  drawing.on("lines", () => drawing.curve(curve, styleOf(edge, hasCycle)));
  drawing.linePoints.push(...pointsAlong(curve, 8));
  if (edge.kind === "refused") drawing.take(drawing.cross(pointOn(curve, 0.5), 9));
}

/** Names an edge beside its middle, if no line passes there. @param {Drawing} drawing @param {Edge} edge @param {Curve} curve @param {boolean} hasCycle */
function drawEdgeLabel(drawing, edge, curve, hasCycle) {
  if (hasCycle && !edge.inCycle) return;
  const size = drawing.width > 1000 ? 16 : 14;
  const text = WORDS[edge.kind];
  const shape = { width: textWidth(text, size, true), height: size };
  const away = edge.kind === "refused" ? 8 : 0;
  const [across, down] = [shape.width / 2 + 10 + away, size + away];
  const shifts = [
    [0, -down],
    [0, down],
    [across, 0],
    [-across, 0],
    [across, -down],
    [-across, -down],
    [across, down],
    [-across, down],
  ];
  const { x, y } = pointOn(curve, 0.5);
  const box = shifts
    .map(([dx, dy]) => boxAround({ x: x + dx, y: y + dy }, shape))
    .find(
      (each) => isFree(drawing, each) && !drawing.linePoints.some((point) => contains(grown(each, 4), point)),
    );
  if (box)
    drawing.text(text, centreOf(box), {
      size,
      bold: true,
      colour: styleOf(edge, hasCycle).stroke,
      align: "middle",
    });
}

/** @param {Drawing} drawing @param {number} hidden how many clients are not drawn */
function drawLegend(drawing, hidden) {
  const { area } = drawing;
  const y = area.y + area.height - 7;
  let { x } = area;
  for (const kind of /** @type {const} */ (["holds", "waits"])) {
    drawing.line({ x, y }, { x: x + 36, y }, { ...styleOf({ kind, inCycle: false }, false), stroke: "soft" });
    x += 56 + drawing.text(WORDS[kind], { x: x + 42, y }, { size: 13, colour: "soft" }).width;
  }
  const right = area.x + area.width;
  if (hidden > 0)
    drawing.text(
      `${hidden} more clients`,
      { x: right, y },
      { size: 13, colour: "soft", align: "end", room: right - x },
    );
}

/** Says in the middle of the graph whether it has a cycle. @param {Drawing} drawing @param {Scene} scene @param {Graph} graph @param {Box} area @param {number} count */
function drawVerdict(drawing, { node }, { cycle, victim, edges }, area, count) {
  const calm = !node
    ? "All nodes are down"
    : edges.some(({ kind }) => kind === "waits")
      ? "No cycle"
      : "No client waits";
  const text = cycle.length === 0 ? calm : victim === null ? "Deadlock" : "Cycle broken";
  const size = cycle.length > 0 && count <= 10 && !drawing.isNarrow ? 26 : 17;
  const shape = { width: textWidth(text, size, true), height: size };
  const middle = boxAround(centreOf(area), shape);
  const isClear =
    isFree(drawing, middle) && !drawing.linePoints.some((point) => contains(grown(middle, 4), point));
  const corner = { x: area.x, y: Math.max(drawing.area.y, area.y - 48), width: 0, height: 0 };
  const box = isClear ? middle : findPlace(drawing, [shape], corner, 60);
  if (box)
    drawing.part(
      "verdict",
      drawing.text(text, centreOf(box), {
        size,
        bold: true,
        colour: cycle.length > 0 ? "bad" : "soft",
        align: "middle",
      }),
    );
}
