// The nodes of the lock service, as a strip of cards. The strip is small until Raft matters.

import { drawCard } from "../../run/picture/cards.js";
import { lineLayout } from "../../run/picture/layout.js";

/** @typedef {import("./scene.js").Scene} Scene */

const FOLDED = { width: 104, height: 28 };
const NAMED = { width: 220, height: 32 };
const TITLE_WIDTH = 92;
const NARROW = 560;

/** @param {Scene} scene */
export const disagree = ({ moment }) =>
  moment.violations.findLast(({ invariant }) => invariant === "replicas agree");

/** Whether Raft matters now. A step asks for it with `focus.nodes`. @param {Scene} scene */
function isOpen(scene) {
  const { nodes, cuts, mark } = scene.moment;
  const hasFault = cuts.length > 0 || nodes.some(({ status }) => status !== "up");
  return Boolean(mark.focus?.nodes || hasFault || disagree(scene));
}

/**
 * The size that the strip wants.
 * @param {Drawing} drawing
 * @param {Scene} scene
 */
function serviceSize(drawing, scene) {
  const { length } = scene.moment.nodes;
  const card = isOpen(scene) ? NAMED : FOLDED;
  const width = Math.min(drawing.area.width, TITLE_WIDTH + length * (card.width + 12));
  return { width, height: card.height, card };
}

/** @param {Drawing} drawing @param {Scene} scene @param {Box & { card: Size }} strip */
function drawService(drawing, scene, { card, ...box }) {
  const { moment } = scene;
  const indent = drawing.area.width < NARROW - 12 ? 0 : TITLE_WIDTH;
  if (indent > 0)
    drawing.text("Lock service", { x: box.x, y: box.y + box.height / 2 }, { size: 13, colour: "soft" });
  const area = { ...box, x: box.x + indent, width: box.width - indent };
  const conflict = disagree(scene);
  for (const [id, seat] of lineLayout(drawing, moment, card, { area })) {
    const node = moment.nodes[id];
    const name = node.role.replace(/^./, (letter) => letter.toUpperCase());
    const isWrong = Boolean(conflict && (conflict.nodes.includes(id) || id === scene.node?.id));
    if (node === scene.storage) {
      drawCard(drawing, node, seat, { title: "Storage", colour: "soft" });
      continue;
    }
    const role = card === FOLDED ? "" : [`${name} · term ${node.epoch}`, name];
    const look = { role, leads: node.role === "leader", colour: isWrong ? "bad" : "soft", active: isWrong };
    drawCard(drawing, node, seat, look);
  }
}

/**
 * Draws the strip at the top of a picture that has no messages, and returns the room below it.
 * @param {Drawing} drawing
 * @param {Scene} scene
 * @returns {Box}
 */
export function drawServiceOnTop(drawing, scene) {
  const { area } = drawing;
  const size = serviceSize(drawing, scene);
  drawService(drawing, scene, { ...size, x: area.x + area.width - size.width, y: area.y });
  drawing.wantsMessages = false;
  return { ...area, y: area.y + size.height + 12, height: area.height - size.height - 12 };
}
