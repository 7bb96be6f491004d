// An exercise's nodes on the ring. A test node has no state, so its row names the last message that it has sent.

import { drawRing } from "../../run/ring/ring.js";
import { messagesOf } from "./traffic.js";

/**
 * @param {Drawing} drawing
 * @param {import("./types").Cluster<unknown>} cluster
 * @param {import("../../run/ring/types").Ring} ring
 */
export function drawCluster(drawing, { moment, states, testNodes, label }, ring) {
  drawRing(drawing, moment, {
    ...ring,
    first: [...states.keys()],
    disc: (node) =>
      states.has(node.id)
        ? ring.disc(node)
        : { role: testNodes.includes(node.id) ? ["Test node", "Test"] : [], colour: "soft" },
    instead(id) {
      if (states.has(id)) return undefined;
      const sent = testNodes.includes(id)
        ? messagesOf(moment).filter(({ from, to }) => from.node === id && to.node != null)
        : [];
      const [last] = sent
        .sort((a, b) => b.id - a.id)
        .slice(0, 1)
        .map(label);
      return last ? ["Sent:", last.text, ...(last.cargo ?? []).map(({ text }) => text)].join(" ") : "";
    },
  });
}
