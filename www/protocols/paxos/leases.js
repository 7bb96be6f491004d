// Where the leader answers reads by its lease: what each node would answer, and how long the lease runs on its clock.

import { centreOf } from "../../run/picture/geometry.js";
import { valuesOf } from "../common/words.js";

/** A narrower column has the lease below the state. */
const BESIDE_WIDTH_MIN = 220;

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {Map<number, Box>} lanes @param {Box} column */
export function drawLeases(drawing, moment, lanes, column) {
  const isBeside = column.width >= BESIDE_WIDTH_MIN;
  const [x, width] = [column.x + 10, isBeside ? column.width * 0.27 : column.width - 10];
  const beside = { x: x + width + 12, width: column.width - width - 22 };
  const head = { bold: true, colour: "soft" };
  const top = column.y - 13;
  drawing.text("State", { x: x + width / 2, y: top }, { ...head, align: "middle" });
  if (isBeside)
    drawing.text(
      ["Lease, on its own clock", "Lease"],
      { x: beside.x + 6, y: top },
      { ...head, room: beside.width - 6 },
    );
  for (const [id, lane] of lanes) {
    const detail = moment.detail(id);
    if (detail.status === "crashed") continue;
    const isBelow = !isBeside && lane.height >= 52;
    const height = Math.min(isBelow ? 30 : 40, lane.height);
    const cell = { x, y: isBelow ? lane.y : centreOf(lane).y - height / 2, width, height };
    const state = valuesOf(detail.view).replace(/^none$/, "empty");
    drawing.cell(drawing.part(`state ${id}`, cell), state, { colour: "ink", look: "open", size: 16 });
    const lease = isBeside ? { ...cell, ...beside } : { ...cell, y: cell.y + height + 4, height: 18 };
    if (isBeside || isBelow) drawLease(drawing, detail, drawing.take(drawing.part(`lease ${id}`, lease)));
  }
}

/** @param {Drawing} drawing @param {NodeDetail<PaxosView>} detail @param {Box} box */
function drawLease(drawing, { view, clock_ms, drift_ppm }, box) {
  const leads = view.role === "leader";
  const left = Math.ceil(((leads ? view.lease_until_ms : view.guards_until_ms) ?? 0) - clock_ms);
  const long = box.width > 200 ? [`${leads ? "Holds" : "Grants"} it for ${left} ms more`] : [];
  const texts = left > 0 ? [...long, `Lease: ${left} ms`, `${left} ms`] : ["No lease", "None"];
  const hasDrift = drift_ppm !== 0 && box.height >= 32;
  const at = (/** @type {number} */ shift) => ({ x: box.x + 6, y: centreOf(box).y + shift });
  const style = { size: box.width > 200 ? 15 : 13, room: box.width - 6 };
  drawing.text(texts, at(hasDrift ? -9 : 0), { ...style, bold: leads && left > 0 });
  if (!hasDrift) return;
  const speed = `${Number((100 + drift_ppm / 1e4).toFixed(2))} %`;
  drawing.text([`Its clock runs at ${speed}`, `Clock at ${speed}`], at(9), {
    ...style,
    colour: "warn",
    bold: true,
  });
}
