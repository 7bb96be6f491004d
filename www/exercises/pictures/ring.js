// An exercise's nodes on the ring. A test node has no state, so its row names the last messages that it has sent.

import { shortened } from "../../lib/format.js";
import { drawRing } from "../../run/ring/ring.js";
import { messagesOf } from "./traffic.js";

/** A test node's row has two different messages of its latest ones. */
const SENT_MAX = 8;

/** @param {MessageLabel} label */
const sentWords = ({ text, cargo = [] }) => ["Sent:", text, ...cargo.map((cell) => cell.text)].join(" ");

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
      const labels = sent
        .sort((a, b) => b.id - a.id)
        .slice(0, SENT_MAX)
        .map(label);
      const [text = "", earlier] = new Set(labels.map(sentWords));
      return { text, sub: earlier ? [earlier, shortened(earlier, 36)] : [], colour: "soft" };
    },
  });
}
