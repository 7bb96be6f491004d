// Multi-Paxos: a row for each node, a column for each slot.

import { drawBand } from "../../run/picture/bands.js";
import { drawCard, drawClientsInCorners } from "../../run/picture/cards.js";
import { boundsOf, centreOf, clamp, grown } from "../../run/picture/geometry.js";
import { lineLayout } from "../../run/picture/layout.js";
import { drawOutline } from "../../run/picture/marks.js";
import { ballotColour } from "./history.js";

/** The slots that are drawn, and the place of each one. @typedef {{ first: number, last: number, x: number, pitch: number }} Columns */

const HEAD = 24;
const FOOT = 30;
/** Lower rows show only what the node has executed, which needs no details. */
const ROW_MIN = 14;

/** @type {Picture<PaxosView>} */
export const slots = {
  title: "Slots",
  when: ({ mode }) => mode !== "single",
  draw(drawing, moment) {
    const { area, isNarrow, width } = drawing;
    // Messages travel in the margin to the left of the cards.
    const [margin, card] = isNarrow
      ? [22, 104]
      : width > 1000
        ? [200, 240]
        : width > 700
          ? [170, 150]
          : [90, 130];
    const top = area.y + HEAD + (isNarrow ? 30 : 0);
    const rows = {
      x: area.x + margin,
      y: top,
      width: area.width - margin,
      height: area.y + area.height - FOOT - top,
    };
    const lanes = lineLayout(
      drawing,
      moment,
      { width: rows.width, height: 64 },
      { area: rows, vertical: true, gap: 6, wallGap: 20 },
    );
    const table = drawing.take({ ...rows, x: rows.x + card + 16, width: rows.width - card - 16 });
    const columns = columnsFor(moment, table, width > 1000 ? 124 : isNarrow ? 68 : 88);
    for (let slot = columns.first; slot <= columns.last; slot++) {
      const box = drawing.part(
        `slot ${slot}`,
        cellOf(columns, slot, { ...rows, y: top - HEAD, height: HEAD - 2 }),
      );
      drawing.text([`Slot ${slot}`, String(slot)], centreOf(box), {
        bold: true,
        colour: "soft",
        align: "middle",
        room: box.width,
      });
    }
    for (const [id, lane] of lanes) {
      drawNode(drawing, moment.nodes[id], { ...lane, width: card });
      if (lane.height >= ROW_MIN) drawLog(drawing, moment.detail(id), columns, lane);
      else drawExecuted(drawing, moment.nodes[id], columns, lane);
    }
    drawQuorum(drawing, moment, { x: isNarrow ? area.x : rows.x, y: area.y + area.height - 10 });
    markDisorder(drawing, moment);
    drawing.key.push(
      { look: "solid", colour: "soft", text: "known as chosen" },
      { look: "open", colour: "soft", text: "accepted" },
    );
    drawClientsInCorners(drawing, moment);
  },
};

/** The newest slots, or those from the step's `focus.from` on. @param {Moment<PaxosView>} moment @param {Box} table @param {number} pitch @returns {Columns} */
function columnsFor({ nodes, mark }, table, pitch) {
  const count = Math.max(1, Math.floor(table.width / pitch));
  const first =
    mark.focus?.from ?? Math.max(1, Math.max(...nodes.map(({ glance }) => glance.last)) - count + 1);
  return { first, last: first + count - 1, x: table.x, pitch: table.width / count };
}

/** @param {Columns} columns @param {number} slot @param {Box} lane @returns {Box} */
function cellOf({ first, x, pitch }, slot, lane) {
  const height = Math.min(48, lane.height);
  return { x: x + (slot - first) * pitch + 4, y: centreOf(lane).y - height / 2, width: pitch - 8, height };
}

/** @param {Drawing} drawing @param {NodeSummary} node @param {Box} box */
function drawNode(drawing, node, box) {
  const word = { leader: "Leader", preparing: "Prepares", learner: "Learner" }[node.role] ?? "Follower";
  const role = node.glance.round > 0 ? [`${word} · ballot ${node.glance.round}`, word] : word;
  const look = { role, leads: node.role === "leader", active: node.role === "preparing" };
  if (box.height < 15) return drawCard(drawing, node, { ...box, x: box.x + box.width - 40, width: 40 }, look);
  drawCard(drawing, node, grown(box, 0, -Math.max(0, box.height - 46) / 2), look);
}

/** @param {Drawing} drawing @param {NodeDetail<PaxosView>} detail @param {Columns} columns @param {Box} lane */
function drawLog(drawing, { id, status, view }, columns, lane) {
  const { first, last } = columns;
  const draw = () => {
    if (view.snapshot >= first) {
      const box = boundsOf([first, Math.min(last, view.snapshot)].map((slot) => cellOf(columns, slot, lane)));
      drawing.cell(
        drawing.part(`snapshot ${id}`, box),
        [`Snapshot up to slot ${view.snapshot}`, "Snapshot"],
        { size: 14 },
      );
    }
    for (let number = Math.max(first, view.snapshot + 1); number <= last; number++) {
      const box = drawing.part(`slot ${number} of node ${id}`, cellOf(columns, number, lane));
      const slot = view.slots.find((each) => each.slot === number);
      const size = box.width > 100 ? 15 : 13;
      if (slot)
        drawing.cell(box, [slot.value, slot.value.split(" ", 2).join(" ")], {
          colour: ballotColour(slot.ballot),
          look: slot.chosen ? "solid" : "open",
          size,
        });
      else if (number < view.last && number > view.executed)
        drawing.cell(box, "gap", { colour: "ink", look: "dashed", size });
      else drawing.cell(box, "", { look: "empty" });
    }
  };
  if (status === "crashed") drawing.faded(0.5, draw);
  else draw();
}

/** @param {Drawing} drawing @param {NodeSummary} node @param {Columns} columns @param {Box} lane */
function drawExecuted(drawing, { glance }, { first, last, x, pitch }, lane) {
  const width = (clamp(glance.executed, first - 1, last) - first + 1) * pitch;
  drawing.rect({ ...lane, x, width }, { fill: "mark", radius: 2 });
}

/** Draws the promises of the latest ballot, or the votes for the step's `focus.slot`. @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {Point} caption */
function drawQuorum(drawing, moment, caption) {
  const [latest] = moment.nodes
    .filter(({ status, role }) => status !== "crashed" && (role === "leader" || role === "preparing"))
    .sort((a, b) => b.epoch - a.epoch);
  const proposer = latest && moment.detail(latest.id).view.proposer;
  if (!proposer) return;
  const { ballot, promised, needed, phase } = proposer;
  const colour = ballotColour(ballot);
  const slot = moment.mark.focus?.slot;
  let text = `Promised ballot ${latest.glance.round}: ${promised.length}${phase === 1 ? ` of ${needed} needed` : promised.length === 1 ? " node" : " nodes"}`;
  if (slot === undefined) drawBand(drawing, { nodes: promised, colour, pad: 6, name: "promises" });
  else {
    const hasVoted = (/** @type {NodeSummary} */ { id }) =>
      moment.detail(id).view.slots.some((each) => each.slot === slot && each.ballot === ballot);
    const voters = moment.nodes.filter(hasVoted);
    const cells = voters.flatMap(({ id }) => drawing.parts.get(`slot ${slot} of node ${id}`) ?? []);
    drawing.on("bands", () =>
      drawing.faded(0.22, () => cells.forEach((cell) => drawing.rect(grown(cell, 4, 9), { fill: colour }))),
    );
    text = `Votes for slot ${slot}: ${voters.length}, of which ${needed} are needed`;
  }
  drawing.text(text, caption, { size: 15, bold: true, colour, room: drawing.width - caption.x });
}

/** Outlines two slots that a node has executed in the wrong order. @param {Drawing} drawing @param {Moment} moment */
function markDisorder(drawing, { violations, trace }) {
  const event = violations.at(-1)?.event;
  const text = event === undefined ? "" : (trace(event, event + 1)[0]?.text ?? "");
  const [, node, ...pair] = /^Node (\d+) executes slot (\d+) before slot (\d+)/.exec(text) ?? [];
  for (const box of pair.flatMap((slot) => drawing.parts.get(`slot ${slot} of node ${node}`) ?? []))
    drawOutline(drawing, box, "bad");
}
