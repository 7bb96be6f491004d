// Places the cards of the replicated text's nodes, and draws those of test nodes.

import { NAMED, drawCard, drawClientsInCorners } from "../../run/picture/cards.js";
import { boxAround, centreOf, grown } from "../../run/picture/geometry.js";
import { lineLayout, ringLayout } from "../../run/picture/layout.js";
import { wrapText } from "../../run/picture/measure.js";
import { messagesOf } from "./traffic.js";

/** @typedef {import("./types").Cluster<unknown>} Cluster */
/** The size of a learner's card where there is room, and whether a legend stands below the cards. @typedef {Size & { hasLegend?: boolean }} Room */

const TEST_CARD = { width: 250, height: 96 };
const LINE = 17;
/** The room that a narrow picture leaves for the clients, above the cards. */
const CLIENT_ROW = 40;
const LEGEND = 24;

/**
 * Draws all nodes and clients.
 * @template State
 * @param {Drawing} drawing
 * @param {import("./types").Cluster<State>} cluster
 * @param {Room} largest
 * @param {(node: NodeSummary, state: State, box: Box) => void} drawNode
 */
export function drawNodes(drawing, cluster, largest, drawNode) {
  for (const [id, box] of seatsOf(drawing, cluster, largest)) {
    const state = cluster.states.get(id);
    if (state) drawNode(cluster.moment.nodes[id], state, box);
    else drawStateless(drawing, cluster, id, box);
  }
  drawClientsInCorners(drawing, cluster.moment);
}

/** @param {Drawing} drawing @param {Cluster} cluster @param {Room} largest */
function seatsOf(drawing, { moment, testNodes }, largest) {
  const { length } = moment.nodes;
  const top = length > 1 && (drawing.isNarrow || length === 2 || length === 4) ? CLIENT_ROW : 0;
  const foot = largest.hasLegend && drawing.height > 370 ? LEGEND : 0;
  const area = grown(
    { ...drawing.area, y: drawing.area.y + top, height: drawing.area.height - top - foot },
    -4,
  );
  const sizeOf = (/** @type {number} */ across, /** @type {number} */ down) => ({
    width: Math.min(largest.width, area.width * across),
    height: Math.min(largest.height, area.height * down),
  });
  const own = moment.nodes.filter(({ id }) => !testNodes.includes(id));
  if (own.length === 1 && length > 1) {
    const size = sizeOf(drawing.isNarrow ? 1 : 0.62, 0.42);
    const height = Math.min(TEST_CARD.height, area.height * 0.28);
    const row = { ...area, y: area.y + area.height - height, height };
    const seats = lineLayout(drawing, moment, TEST_CARD, { area: row, ids: testNodes, gap: 6 });
    return seats.set(own[0].id, boxAround({ x: centreOf(area).x, y: area.y + size.height / 2 }, size));
  }
  const [across, down] = sharesOf(length, drawing.isNarrow);
  const sizes = [1, 0.9, 0.8].map((share) => sizeOf(across * share, down * share));
  return ringLayout(drawing, moment, sizes, { area, gap: 14 });
}

/** The largest share of the picture's width and height for one card. @param {number} nodes @param {boolean} isNarrow */
function sharesOf(nodes, isNarrow) {
  if (nodes === 1) return [0.9, 0.45];
  if (nodes === 2) return isNarrow ? [0.9, 0.34] : [0.36, 0.5];
  if (nodes <= 4) return isNarrow ? [0.47, 0.39] : [0.39, 0.36];
  return isNarrow ? [0.45, 0.27] : [0.33, 0.26];
}

/** Draws a node whose state is not known. A test node lists the last messages that it has sent. @param {Drawing} drawing @param {Cluster} cluster @param {number} id @param {Box} box */
function drawStateless(drawing, { moment, testNodes, label }, id, box) {
  const node = moment.nodes[id];
  if (!testNodes.includes(id)) return drawCard(drawing, node, box, {});
  drawCard(drawing, node, box, { role: ["Test node", "Test"] }, (body) => {
    if (box.width < NAMED) return;
    const sent = messagesOf(moment).filter(({ from, to }) => from.node === id && to.node != null);
    const count = Math.max(1, Math.floor(body.height / LINE));
    const texts = sent
      .sort((a, b) => a.id - b.id)
      .slice(-count)
      .map((message) => {
        const { text, cargo = [] } = label(message);
        return [text, ...cargo.map((cell) => cell.text)].join(" ");
      });
    /** @type {string[]} */
    const lines = [];
    for (const text of new Set(texts.reverse())) {
      const own = wrapText(`Sent: ${text}`, body.width, 13);
      // Only the newest message may be cut short.
      if (lines.length > 0 && lines.length + own.length > count) break;
      lines.unshift(
        ...own.slice(0, count - 1),
        ...(own.length < count ? [] : [own.slice(count - 1).join(" ")]),
      );
    }
    const style = { size: 13, colour: "soft", room: body.width };
    lines.forEach((line, k) => drawing.text(line, { x: body.x, y: body.y + (k + 0.5) * LINE }, style));
  });
}
