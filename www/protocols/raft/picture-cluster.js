// The picture of the cluster: a card for each node with its log, and a band around each quorum.

import { BAND_PAD, drawBand } from "../../run/picture/bands.js";
import { drawCard } from "../../run/picture/cards.js";
import {
  boundsOf,
  boxAround,
  centreOf,
  exitOf,
  grown,
  pointsAlong,
  straight,
} from "../../run/picture/geometry.js";
import { ringLayout } from "../../run/picture/layout.js";
import { sidesOf } from "../../run/picture/sides.js";
import { drawBody, drawBodyWithoutLog } from "./card-body.js";
import { cardLook } from "./card.js";
import { clientColumn, drawClients } from "./clients.js";
import { drawHarm, drawLoss, harmOf } from "./harm.js";
import { drawLogRows, roomForLogs } from "./log-rows.js";
import { quorumsOf } from "./quorums.js";
import { Scene } from "./scene.js";
import { showsValues } from "./values.js";

const SIZES = [
  { width: 440, height: 148 },
  { width: 340, height: 140 },
  { width: 280, height: 118 },
  { width: 240, height: 112 },
  { width: 204, height: 104 },
  { width: 204, height: 78 },
  { width: 160, height: 100 },
  { width: 126, height: 94 },
];
/** Cells with values need higher cards. */
const VALUE_SIZES = [
  { width: 300, height: 140 },
  { width: 224, height: 122 },
  { width: 204, height: 92 },
  { width: 160, height: 128 },
  { width: 160, height: 104 },
  { width: 126, height: 104 },
];
/** Free play has less room, and its cards must show values also among seven nodes on a phone. */
const FREE_SIZES = [
  { width: 300, height: 140 },
  { width: 252, height: 132 },
  { width: 224, height: 122 },
  { width: 190, height: 118 },
  { width: 156, height: 126 },
  { width: 168, height: 104 },
  { width: 172, height: 88 },
  { width: 126, height: 104 },
  { width: 108, height: 100 },
];
/** Cards whose logs stand beside the cluster. */
const BARE_SIZES = [
  { width: 212, height: 92 },
  { width: 184, height: 84 },
  { width: 170, height: 72 },
  { width: 140, height: 92 },
  { width: 112, height: 88 },
];
/** The room for the legend below a few cards with values. */
const LEGEND = 26;
/** The room for a note and the clients below the cards of a large cluster, which leave no gaps. */
const NOTE = 84;
/** A larger cluster shows no links. */
const LINKED_MAX = 7;

/** @type {Picture<RaftView>} */
export const clusterPicture = {
  title: "Cluster",
  draw(drawing, moment) {
    const scene = new Scene(moment);
    const harm = harmOf(scene);
    const quorums = quorumsOf(scene);
    const stressed = scene.stressed([harm, ...quorums]);
    const whole = grown(drawing.area, drawing.isNarrow ? 0 : -BAND_PAD / 2, -BAND_PAD / 2);
    const column = clientColumn(drawing, moment);
    const logs = roomForLogs(drawing, scene, whole);
    const hasLegend = !logs && showsValues(moment) && moment.nodes.length <= 3 && !drawing.isNarrow;
    const foot = scene.isLarge ? NOTE : hasLegend ? LEGEND : 0;
    const area = logs?.cluster ?? {
      ...whole,
      x: whole.x + column,
      width: whole.width - column,
      height: whole.height - foot,
    };
    for (const [id, box] of ringLayout(drawing, moment, sizesFor(drawing, scene, area, Boolean(logs)), {
      area,
      gap: drawing.isNarrow ? 12 : 18,
    })) {
      const node = moment.nodes[id];
      drawCard(drawing, node, box, cardLook(scene, node), (body) => {
        if (logs) drawBodyWithoutLog(drawing, scene, node, body);
        else if (!scene.isLarge) drawBody(drawing, scene, node, body, stressed);
      });
    }
    if (logs) drawLogRows(drawing, scene, logs.rows, stressed);
    drawClients(drawing, moment);
    if (moment.nodes.length <= LINKED_MAX) drawLinks(drawing, scene, quorums.length > 0);
    drawHarm(drawing, scene, harm);
    drawLoss(drawing, scene);
    // On a phone, the rows show who has an entry, and a note would cover the messages.
    const hasNotes = !(logs && drawing.isNarrow);
    quorums.forEach((quorum, k) =>
      drawQuorum(drawing, quorum, BAND_PAD - (quorum.among ? 4 * k : 0), hasNotes),
    );
    noteClocks(drawing, scene);
  },
};

/** A band around two cards that stand above each other has its label between them. @param {Drawing} drawing @param {import("./quorums.js").Quorum} quorum @param {number} pad @param {boolean} [hasNote] */
export function drawQuorum(drawing, { nodes, colour, label }, pad, hasNote = true) {
  const cards = nodes.flatMap((id) => drawing.parts.get(`node ${id}`) ?? []);
  const isPair = cards.length === 2 && cards[0].x === cards[1].x;
  drawBand(drawing, { nodes, colour, pad, label: isPair || !hasNote ? "" : label });
  // Notes keep off the arms of the band.
  if (!isPair && cards.length <= LINKED_MAX)
    for (const [k, card] of cards.entries())
      for (const other of cards.slice(0, k))
        drawing.linePoints.push(...pointsAlong(straight(centreOf(card), centreOf(other)), 24));
  if (isPair || !hasNote) drawing.quorum(label, nodes);
  if (isPair && hasNote)
    drawing.note(label, boxAround(centreOf(boundsOf(cards)), { width: 0, height: 0 }), { colour });
}

/** The sizes that leave room for messages between the cards. @param {Drawing} drawing @param {Scene} scene @param {Box} area @param {boolean} isBare whether the cards have no logs */
function sizesFor({ isNarrow }, { nodes, isLarge, isFree, moment }, area, isBare) {
  if (isLarge) return [];
  if (nodes.length === 1 && showsValues(moment)) return VALUE_SIZES.slice(isNarrow ? 1 : 0);
  const wide = isFree && nodes.length > 5 ? 3.9 : 3.6;
  const [across, down] =
    nodes.length > 4 ? [wide, 3.6] : nodes.length === 4 ? [3.4, 3.2] : [isBare ? 2.4 : 2.7, 2.7];
  const sizes = isBare ? BARE_SIZES : isFree ? FREE_SIZES : showsValues(moment) ? VALUE_SIZES : SIZES;
  const fitting = sizes.filter(
    ({ width, height }) =>
      width * (isNarrow ? Math.min(across, isBare ? 2.05 : 2.2) : across) <= area.width &&
      height * down <= area.height,
  );
  return isNarrow && nodes.length > 4
    ? sizes.slice(isFree ? -2 : -1)
    : [...new Set([...fitting, ...sizes.slice(-1)])];
}

/** Draws faint lines from each leader to its followers. If single links are cut, it draws all that still work. @param {Drawing} drawing @param {Scene} scene @param {boolean} hasBand */
function drawLinks(drawing, { moment, nodes, isFree }, hasBand) {
  const { cuts, mark, isStep } = moment;
  const showsAll = cuts.length > 0 && sidesOf(moment).groups.length === 1;
  if (isStep && (mark.messages || mark.focus?.entry || mark.focus?.votes) && !showsAll) return;
  // A band takes the place of the lines. Notes still keep off the way of the messages.
  const isHidden = isFree && hasBand && !showsAll;
  const follows = (/** @type {NodeSummary} */ node, /** @type {NodeSummary} */ leader) =>
    node.glance.leader === leader.id && leader.role === "leader" && leader.status === "up";
  for (const a of nodes)
    for (const b of nodes.slice(0, a.id)) {
      const isCut = cuts.some((link) => link.includes(a.id) && link.includes(b.id));
      const [p, q] = [a, b].map(({ id }) => drawing.parts.get(`node ${id}`));
      if (!p || !q || !(showsAll || follows(a, b) || follows(b, a))) continue;
      const line = straight(exitOf(p, centreOf(p), centreOf(q)), exitOf(q, centreOf(q), centreOf(p)));
      if (!isCut && !isHidden)
        drawing.on("lines", () => drawing.curve(line, { stroke: "mark", opacity: showsAll ? 0.8 : 0.35 }));
      drawing.linePoints.push(...pointsAlong(line));
    }
}

/** Says which leader has a clock that drifts, where leases depend on it. @param {Drawing} drawing @param {Scene} scene */
function noteClocks(drawing, { moment, leaders }) {
  if (moment.options.reads !== "lease") return;
  for (const { id } of leaders) {
    const { drift_ppm: drift, clock_ms: clock, view } = moment.detail(id);
    const card = drawing.parts.get(`node ${id}`);
    if (!card || drift === 0) continue;
    const left = Math.ceil((view.lease_until_ms ?? 0) - clock);
    const lease = left > 0 ? `By that clock, its lease has ${left} ms left.` : "The lease has ended.";
    const clockWords = `Its clock is ${Math.abs(drift) / 10000} % ${drift < 0 ? "slow" : "fast"}`;
    drawing.note(`${clockWords}\n${lease}`, grown(card, 6), { colour: "warn", optional: true });
  }
}
