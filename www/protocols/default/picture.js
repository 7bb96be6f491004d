// The picture of a protocol that has none of its own: cards with the fields of each node.

import { drawCard, drawClientsInCorners } from "../../run/picture/cards.js";
import { ringLayout } from "../../run/picture/layout.js";

const SIZES = [
  { width: 250, height: 116 },
  { width: 190, height: 84 },
  { width: 130, height: 84 },
];

/** @type {Picture} */
export const cluster = {
  title: "Cluster",
  draw(drawing, moment) {
    for (const [id, box] of ringLayout(drawing, moment, SIZES)) {
      const node = moment.nodes[id];
      drawCard(drawing, node, box, { role: node.role, leads: node.role === "leader" });
    }
    drawClientsInCorners(drawing, moment);
  },
};
