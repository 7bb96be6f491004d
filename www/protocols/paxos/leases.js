// Where the leader answers reads by its lease: what each node would answer, and how long the lease runs on its clock.

import { centreOf } from "../../run/picture/geometry.js";
import { drawOutline } from "../../run/picture/marks.js";
import { valuesOf } from "../common/words.js";

/** A narrower column has no room for words about the lease. */
const WORDS_WIDTH_MIN = 220;

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {Map<number, Box>} lanes @param {Box} column */
export function drawLeases(drawing, moment, lanes, column) {
  const hasWords = column.width >= WORDS_WIDTH_MIN;
  const [x, width] = [column.x + 10, hasWords ? column.width * 0.27 : column.width - 10];
  const head = { bold: true, colour: "soft" };
  drawing.text("State", { x: x + width / 2, y: column.y - 13 }, { ...head, align: "middle" });
  const words = { x: x + width + 12, room: column.width - width - 22 };
  if (hasWords)
    drawing.text(
      "Lease, on its own clock",
      { x: words.x, y: column.y - 13 },
      { ...head, size: 13, room: words.room },
    );
  for (const [id, lane] of lanes) {
    const detail = moment.detail(id);
    if (detail.status === "crashed") continue;
    const { y } = centreOf(lane);
    const height = Math.min(40, lane.height);
    const cell = drawing.part(`state ${id}`, { x, y: y - height / 2, width, height });
    drawing.cell(cell, valuesOf(detail.view).replace(/^none$/, "empty"), {
      colour: "ink",
      look: "open",
      size: 16,
    });
    if (hasWords)
      drawLease(drawing, detail, drawing.part(`lease ${id}`, { ...cell, x: words.x, width: words.room }));
  }
  markStaleRead(drawing, moment);
}

/** @param {Drawing} drawing @param {NodeDetail<PaxosView>} detail @param {Box} box */
function drawLease(drawing, { view, clock_ms, drift_ppm }, box) {
  const leads = view.role === "leader";
  const left = Math.ceil(((leads ? view.lease_until_ms : view.guards_until_ms) ?? 0) - clock_ms);
  const texts =
    left <= 0
      ? [leads ? "Holds none" : "Grants none"]
      : [`${leads ? "Holds" : "Grants"} it for ${left} ms more`, `${left} ms left`];
  const hasDrift = drift_ppm !== 0 && box.height >= 32;
  const { y } = centreOf(box);
  const style = { size: box.width > 200 ? 15 : 13, room: box.width };
  drawing.text(texts, { x: box.x, y: y - (hasDrift ? 9 : 0) }, { ...style, bold: leads && left > 0 });
  const speed = `${Number((100 + drift_ppm / 1e4).toFixed(2))} %`;
  if (hasDrift)
    drawing.text(
      [`Its clock runs at ${speed}`, `Clock at ${speed}`],
      { x: box.x, y: y + 9 },
      { ...style, colour: "warn", bold: true },
    );
}

/** Outlines the state that a stale read came from, and the newest state. @param {Drawing} drawing @param {Moment<PaxosView>} moment */
function markStaleRead(drawing, { violations, nodes, facts }) {
  const stale = violations.find(({ invariant }) => invariant === "linearizability");
  const read = stale && facts().findLast(({ name, id }) => name === "read_served" && id <= stale.event);
  if (!read || read.node === null) return;
  const newest = nodes.reduce((best, node) => (node.glance.executed > best.glance.executed ? node : best));
  if (newest.glance.executed === nodes[read.node].glance.executed) return;
  for (const box of [read.node, newest.id].flatMap((id) => drawing.parts.get(`state ${id}`) ?? []))
    drawOutline(drawing, box, "bad");
}
