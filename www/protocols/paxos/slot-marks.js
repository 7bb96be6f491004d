// What the picture of slots points out: a violation, or else the quorum that matters now. A caption names it.

import { counted } from "../../lib/format.js";
import { drawBand } from "../../run/picture/bands.js";
import { boundsOf, centreOf, clamp, grown } from "../../run/picture/geometry.js";
import { drawOutline } from "../../run/picture/marks.js";
import { textWidth } from "../../run/picture/measure.js";
import { ballotFacts } from "./cluster.js";
import { recordOf } from "./history.js";
import { ballotColour, ballotName, sharesBallots } from "./names.js";
import { ballotOf } from "./standing.js";

/** @typedef {import("./slots.js").Columns} Columns */
/** @typedef {{ texts: string[], colour: Colour, under: Box }} Caption */

/**
 * @param {Drawing} drawing
 * @param {Moment<PaxosView>} moment
 * @param {Columns | null} columns null if the rows are too low for cells
 * @param {Box} foot the room for the caption and the legend
 */
export function drawFoot(drawing, moment, columns, foot) {
  const caption =
    (columns && (markConflict(drawing, moment, columns) ?? markDisorder(drawing, moment))) ??
    markStaleRead(drawing, moment) ??
    markQuorum(drawing, moment, columns !== null);
  const box = caption ? drawCaption(drawing, caption, foot) : { ...foot, width: 0 };
  const [left, right] = [box.x - foot.x, foot.x + foot.width - box.x - box.width];
  const room = {
    ...foot,
    x: left > right ? foot.x : box.x + box.width + 20,
    width: Math.max(left, right) - 20,
  };
  drawLegend(
    drawing,
    columns ? legendOf(moment, columns) : [{ text: "executed", look: "solid", colour: "mark" }],
    room,
    left > right,
  );
}

/** @param {Drawing} drawing @param {Caption} caption @param {Box} foot */
function drawCaption(drawing, { texts, colour, under }, foot) {
  const size = drawing.width > 1000 ? 17 : drawing.isNarrow ? 13 : 15;
  const half = Math.min(foot.width, textWidth(texts[0], size, true)) / 2;
  const x = clamp(centreOf(under).x, foot.x + half, foot.x + foot.width - half);
  return drawing.text(
    texts,
    { x, y: centreOf(foot).y },
    { size, bold: true, colour, align: "middle", room: foot.width },
  );
}

/** @param {Moment<PaxosView>} moment @param {Columns} columns @returns {Drawing["key"]} */
function legendOf({ nodes, detail, options }, { first, last }) {
  const shown = nodes.flatMap(({ id }) =>
    detail(id).view.slots.filter(({ slot }) => slot >= first && slot <= last),
  );
  const owners = new Map(
    shown.flatMap(({ ballot }) => (ballot ? [[ballot.split(".")[1], ballotColour(ballot)]] : [])),
  );
  const colour = owners.size === 1 ? [...owners.values()][0] : "soft";
  /** @type {Drawing["key"]} */
  const legend = [
    { look: "open", colour, text: "accepted" },
    { look: "solid", colour, text: "known as chosen" },
  ];
  if (owners.size > 1 && !sharesBallots(options))
    for (const [id, own] of owners) legend.push({ look: "solid", colour: own, text: `from node ${id}` });
  return legend;
}

/** Draws as many entries as fit. @param {Drawing} drawing @param {Drawing["key"]} legend @param {Box} room @param {boolean} isLeft */
function drawLegend(drawing, legend, room, isLeft) {
  const widthOf = (/** @type {Drawing["key"]} */ entries) =>
    entries.reduce((sum, { text }) => sum + textWidth(text, 13) + 34, -14);
  const shown = [legend, legend.slice(0, 2)].find((entries) => widthOf(entries) <= room.width) ?? [];
  let x = isLeft ? room.x : room.x + room.width - widthOf(shown);
  const { y } = centreOf(room);
  for (const { look, colour, text } of shown) {
    drawing.cell({ x, y: y - 8, width: 16, height: 16 }, "", { look, colour });
    x += drawing.text(text, { x: x + 20, y }, { size: 13, colour: "soft" }).width + 34;
  }
}

/** Outlines cells in red. @param {Drawing} drawing @param {string[]} parts @param {string} text @returns {Caption | null} */
function markWrong(drawing, parts, text) {
  const boxes = parts.flatMap((name) => drawing.parts.get(name) ?? []);
  for (const box of boxes) drawOutline(drawing, box, "bad");
  return boxes.length > 0 ? { texts: [text], colour: "bad", under: boundsOf(boxes) } : null;
}

/** Marks a slot in which two nodes know different commands as chosen. @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {Columns} columns */
function markConflict(drawing, { nodes, detail, violations }, { first, last }) {
  for (let slot = first; slot <= last && violations.length > 0; slot++) {
    const known = nodes.flatMap(({ id }) =>
      detail(id).view.slots.flatMap((each) =>
        each.slot === slot && each.chosen ? [{ id, value: each.value }] : [],
      ),
    );
    const other = known.find(({ value }) => value !== known[0].value);
    if (!other) continue;
    const parts = [known[0], other].map(({ id }) => `slot ${slot} of node ${id}`);
    return markWrong(drawing, parts, `Two commands are chosen for slot ${slot}`);
  }
  return null;
}

/** Marks two slots that a node has executed in the wrong order. @param {Drawing} drawing @param {Moment} moment */
function markDisorder(drawing, { violations }) {
  const { nodes, subject } = violations.at(-1) ?? {};
  if (!nodes || subject?.case !== "too_early") return null;
  const [[node], { slot: early, skipped: late }] = [nodes, subject];
  const parts = [early, late].map((slot) => `slot ${slot} of node ${node}`);
  return markWrong(drawing, parts, `Node ${node} executed slot ${early} before slot ${late}`);
}

/** Marks the state that a stale read came from, and the newest state. @param {Drawing} drawing @param {Moment} moment */
function markStaleRead(drawing, moment) {
  const { violations, nodes } = moment;
  const stale = violations.find(({ invariant }) => invariant === "linearizability");
  const reader = stale && recordOf(moment).reads.findLast(({ event }) => event <= stale.event)?.node;
  if (reader == null) return null;
  const newest = nodes.reduce((best, node) => (node.glance.executed > best.glance.executed ? node : best));
  if (newest.glance.executed === nodes[reader].glance.executed) return null;
  return markWrong(
    drawing,
    [`state ${reader}`, `state ${newest.id}`],
    `Stale read: node ${reader} returned an old value`,
  );
}

/**
 * Marks the votes for the latest leader's oldest open slot, or else the promises for its ballot. A step chooses with
 * `focus.ballot` and `focus.slot`; slot 0 stands for the promises, and null for no quorum.
 * @param {Drawing} drawing
 * @param {Moment<PaxosView>} moment
 * @param {boolean} hasCells
 * @returns {Caption | null}
 */
function markQuorum(drawing, moment, hasCells) {
  const named = moment.mark.focus?.ballot;
  const [latest] = moment.nodes
    .filter(({ status, role }) => status !== "crashed" && (role === "leader" || role === "preparing"))
    .filter((node) => !named || ballotOf(node) === named)
    .sort((a, b) => b.epoch - a.epoch);
  const view = latest && moment.detail(latest.id).view;
  if (!view?.proposer || moment.mark.focus?.slot === null) return null;
  const { ballot, promised, phase } = view.proposer;
  const own = hasCells && phase === 2 ? view.slots.filter((each) => each.ballot === ballot) : [];
  const slot = moment.mark.focus?.slot ?? (own.find(({ chosen }) => !chosen) ?? own.at(-1))?.slot;
  if (slot) return markVotes(drawing, moment, view, slot);
  const colour = ballotColour(ballot);
  drawBand(drawing, { nodes: promised, colour, pad: 6, name: "promises" });
  const text =
    phase === 2
      ? `Quorum that promised ${ballotName(ballot, moment.options)}: ${promised.length} of ${view.acceptors}`
      : `Promises for ${ballotName(ballot, moment.options)}: ${promised.length} received, ${view.quorums[0]} needed`;
  return { texts: [text], colour, under: /** @type {Box} */ (drawing.parts.get(`node ${latest.id}`)) };
}

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {PaxosView} leader @param {number} slot @returns {Caption | null} */
function markVotes(drawing, moment, { proposer, slots }, slot) {
  const { voters, needed, is_chosen } = ballotFacts(moment, String(proposer?.ballot), slot);
  const cells = voters.flatMap((id) => drawing.parts.get(`slot ${slot} of node ${id}`) ?? []);
  const isChosenElsewhere = !is_chosen && slots.some((each) => each.slot === slot && each.chosen);
  // A snapshot hides the votes that it covers.
  if (cells.length === 0 || cells.length < voters.length || isChosenElsewhere) return null;
  const colour = ballotColour(proposer?.ballot);
  const under = boundsOf(cells);
  drawing.on("bands", () =>
    drawing.faded(0.22, () => {
      for (const cell of cells) drawing.rect(grown(cell, 6, 7), { fill: colour, radius: 11 });
      drawing.rect(grown(under, -under.width / 3, 0), { fill: colour });
    }),
  );
  const votes = counted(voters.length, "vote");
  const text = is_chosen ? `a quorum: ${votes}, ${needed} needed` : `${votes} and needs ${needed}`;
  return { texts: [`Slot ${slot} has ${text}`], colour, under };
}
