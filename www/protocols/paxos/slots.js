// Multi-Paxos: a row for each node, a column for each slot.

import { drawCard } from "../../run/picture/cards.js";
import { boundsOf, centreOf, clamp, grown } from "../../run/picture/geometry.js";
import { lineLayout } from "../../run/picture/layout.js";
import { drawClients } from "./clients.js";
import { commandWords } from "./commands.js";
import { drawLeases } from "./leases.js";
import { ballotColour, ballotName, ballotNumber } from "./names.js";
import { drawFoot } from "./slot-marks.js";
import { ballotOf } from "./standing.js";

/** The slots that are drawn, and the place of each one. @typedef {{ first: number, last: number, x: number, pitch: number }} Columns */

const HEAD = 24;
const FOOT = 28;
/** Lower rows show only what the node has executed, which needs no details. */
const ROW_MIN = 14;
/** The widths of the columns, by the least width of the picture. Clients and messages are in the margin. */
const WIDTHS = [
  { from: 1000, margin: 290, card: 220, slot: 114, lease: 350 },
  { from: 700, margin: 204, card: 150, slot: 82, lease: 236 },
  { from: 520, margin: 110, card: 150, slot: 82, lease: 150 },
  { from: 0, margin: 30, card: 96, slot: 68, lease: 70 },
];
/** The same where the clients have their cards. The margin holds only messages. */
const WIDTHS_BESIDE_CARDS = [
  { from: 900, margin: 170, card: 200, slot: 96, lease: 236 },
  { from: 600, margin: 140, card: 150, slot: 78, lease: 110 },
  ...WIDTHS.slice(-1),
];

/** @type {Picture<PaxosView>} */
export const slots = {
  title: "Slots",
  when: ({ mode }) => mode !== "single",
  draw(drawing, moment) {
    const { area } = drawing;
    const [all, width] = drawing.hasCards ? [WIDTHS_BESIDE_CARDS, area.width] : [WIDTHS, drawing.width];
    const widths = /** @type {(typeof WIDTHS)[0]} */ (all.find(({ from }) => width >= from));
    const { margin, card } = widths;
    const areClientsAbove = margin < 200 && !drawing.hasCards;
    const top = area.y + HEAD + (areClientsAbove ? 34 : 0);
    const bottom = area.y + area.height - FOOT;
    const rows = { x: area.x + margin, y: top, width: area.width - margin, height: bottom - top };
    const how = { area: rows, vertical: true, gap: 6, wallGap: 20 };
    const lanes = lineLayout(drawing, moment, { width: rows.width, height: 64 }, how);
    const isDetailed = [...lanes.values()].every(({ height }) => height >= ROW_MIN);
    const lease = isDetailed && moment.options.reads === "lease" ? widths.lease : 0;
    const table = { ...rows, x: rows.x + card + 12, width: rows.width - card - 12 - lease };
    const columns = columnsFor(moment, table, widths.slot);
    drawHeads(drawing, columns, top);
    for (const [id, lane] of lanes) {
      drawNode(drawing, moment, moment.nodes[id], { ...lane, width: card });
      if (isDetailed) drawLog(drawing, moment, moment.detail(id), columns, lane);
      else drawExecuted(drawing, moment.nodes[id], columns, lane);
    }
    if (lease > 0) drawLeases(drawing, moment, lanes, { ...rows, x: table.x + table.width, width: lease });
    drawFoot(drawing, moment, isDetailed ? columns : null, { ...area, y: bottom + 6, height: FOOT - 6 });
    if (!drawing.hasCards)
      drawClients(
        drawing,
        moment,
        areClientsAbove ? { ...area, height: 30 } : { ...rows, x: area.x, width: 92 },
      );
  },
};

/** The newest slots, or those from the step's `focus.from` on. @param {Moment<PaxosView>} moment @param {Box} table @param {number} pitch @returns {Columns} */
function columnsFor({ nodes, mark }, table, pitch) {
  const count = Math.max(1, Math.floor(table.width / pitch));
  const { from, slot = 0 } = mark.focus ?? {};
  const newest = Math.max(...nodes.map(({ glance }) => glance.last));
  const wanted = from ?? newest - count + 1;
  // The slot that a step is about stays in sight.
  const first = Math.max(1, slot > 0 ? clamp(wanted, slot - count + 1, slot) : wanted);
  return { first, last: first + count - 1, x: table.x, pitch: table.width / count };
}

/** @param {Columns} columns @param {number} slot @param {Box} lane @returns {Box} */
function cellOf({ first, x, pitch }, slot, lane) {
  const height = Math.min(lane.height > 60 ? 52 : 46, lane.height);
  return { x: x + (slot - first) * pitch + 5, y: centreOf(lane).y - height / 2, width: pitch - 10, height };
}

/** @param {Drawing} drawing @param {Columns} columns @param {number} bottom */
function drawHeads(drawing, columns, bottom) {
  for (let slot = columns.first; slot <= columns.last; slot++) {
    const box = cellOf(columns, slot, { x: 0, y: bottom - HEAD, width: 0, height: HEAD - 2 });
    drawing.text([`Slot ${slot}`, String(slot)], centreOf(drawing.part(`slot ${slot}`, box)), {
      bold: true,
      colour: "soft",
      align: "middle",
      room: box.width,
    });
  }
}

/** @param {Drawing} drawing @param {Moment} moment @param {NodeSummary} node @param {Box} lane */
function drawNode(drawing, { options }, node, lane) {
  const word = { leader: "Leader", preparing: "Prepares", learner: "Learner" }[node.role] ?? "Follower";
  const ballots = [ballotName, ballotNumber].map((name) => `${word} · ${name(ballotOf(node), options)}`);
  const role = node.glance.round > 0 ? [...ballots, word] : word;
  const box = lane.height < 15 ? { ...lane, width: 40 } : grown(lane, 0, -Math.max(0, lane.height - 46) / 2);
  drawCard(drawing, node, box, { role, leads: node.role === "leader", active: node.role === "preparing" });
  // Messages leave at the left edge, so that they never cross a log.
  drawing.ports.set(`node ${node.id}`, { ...box, width: 4 });
}

/** @param {Drawing} drawing @param {Moment} moment @param {NodeDetail<PaxosView>} detail @param {Columns} columns @param {Box} lane */
function drawLog(drawing, moment, { id, status, view }, columns, lane) {
  const { first, last } = columns;
  const upTo = (/** @type {number} */ end) =>
    boundsOf([first, end].map((slot) => cellOf(columns, slot, lane)));
  if (view.last < first - 1) {
    const words =
      view.last === 0 ? ["Its log is empty"] : [`Its log ends at slot ${view.last}`, `Ends at ${view.last}`];
    return void drawing.cell(drawing.part(`log ${id}`, upTo(last)), words, { look: "dashed", size: 15 });
  }
  const draw = () => {
    if (view.snapshot >= first) {
      const box = drawing.part(`snapshot ${id}`, upTo(Math.min(last, view.snapshot)));
      drawing.cell(box, [`Snapshot up to slot ${view.snapshot}`, "Snapshot", "Saved"], { size: 14 });
    }
    for (let slot = Math.max(first, view.snapshot + 1); slot <= last; slot++)
      drawSlot(
        drawing,
        moment,
        view,
        slot,
        drawing.part(`slot ${slot} of node ${id}`, cellOf(columns, slot, lane)),
      );
  };
  if (status === "crashed") drawing.faded(0.5, draw);
  else draw();
}

/** @param {Drawing} drawing @param {Moment} moment @param {PaxosView} view @param {number} number @param {Box} box */
function drawSlot(drawing, moment, { slots, last, executed }, number, box) {
  const slot = slots.find((each) => each.slot === number);
  const size = box.width > 100 ? 15 : 13;
  if (slot) {
    drawing.cell(box, commandWords(moment, slot.value), {
      colour: ballotColour(slot.ballot),
      look: slot.chosen ? "solid" : "open",
      size,
    });
  } else if (number < last && number > executed)
    drawing.cell(box, "gap", { colour: "ink", look: "dashed", size });
  else drawing.cell(box, "", { look: "empty" });
}

/** @param {Drawing} drawing @param {NodeSummary} node @param {Columns} columns @param {Box} lane */
function drawExecuted(drawing, { glance }, { first, last, x, pitch }, lane) {
  const width = (clamp(glance.executed, first - 1, last) - first + 1) * pitch;
  drawing.rect(drawing.take({ ...lane, x, width }), { fill: "mark", radius: 2 });
}
