// The columns of a view change: what each replica reports, and what the new view begins with.

import { duration } from "../../lib/format.js";
import { centreOf } from "../../run/picture/geometry.js";
import { logColumn } from "./phases-ordering.js";
import { drawCertificate, drawClaims, drawLog } from "./pieces.js";
import { isLie, viewChangesAt } from "./round.js";

/** @typedef {import("./sheet.js").Sheet} Sheet */

/** @param {Sheet} sheet @returns {import("./sheet.js").Column[]} */
function columnsOf({ drawing: { width }, round }) {
  const [claims, meter] =
    width >= 1000 ? [132, 112] : width >= 760 ? [100, 92] : width >= 520 ? [72, 60] : [52, 46];
  const last = round.moment.mark.focus?.timeouts
    ? { phase: "timeout", before: 0, after: 76, share: 0 }
    : logColumn(round);
  const acks = { phase: "acknowledgement", titles: ["Acknowledge", "Ack"], before: 0, after: 0, share: 0.8 };
  const hasAcks = round.moment.options.auth === "macs";
  const hasRoom = width >= (hasAcks ? 1000 : 520);
  // A step about the last column gets it even on a phone, in place of the reports.
  const isNeeded = last.phase === "timeout" || round.moment.mark.focus?.phase === last.phase;
  const columns = [
    { phase: "prepared", titles: ["Has prepared", "Prepared", "Has"], before: 0, after: claims, share: 0 },
    { phase: "view change", before: 0, after: meter, share: 1 },
    ...(hasAcks ? [acks] : []),
    { phase: "new view", before: 0, after: claims, share: 0.8 },
  ];
  return hasRoom ? [...columns, last] : isNeeded ? [...columns.slice(1), last] : columns;
}

/** @param {Sheet} sheet */
export function drawChange(sheet) {
  const { drawing, round } = sheet;
  const { views, view } = round;
  const leads = (/** @type {number} */ id) => views[id].replica === view % views[id].replicas;
  sheet.drawColumns(columnsOf(sheet));
  sheet.drawArrows(({ phase, to }) => phase === "view change" && !leads(to));
  for (const id of sheet.rows.keys()) {
    drawReport(sheet, id);
    drawStart(sheet, id);
    const [meter, log, timeout] = ["view change", "executed", "timeout"].map((phase) =>
      sheet.place(phase, "after", id),
    );
    if (meter && leads(id))
      drawCertificate(drawing, viewChangesAt(round, id), drawing.part(`view changes ${id}`, meter));
    if (log) drawLog(drawing, round, id, log);
    if (timeout)
      drawing.text(duration(views[id].patience_ms), centreOf(timeout), {
        bold: true,
        align: "middle",
        room: timeout.width,
      });
  }
}

/** What a replica's view change carries. @param {Sheet} sheet @param {number} id */
function drawReport(sheet, id) {
  const { drawing, round } = sheet;
  const box = sheet.place("prepared", "after", id, 32);
  const own = round.said.find(
    ({ phase, from, by }) => phase === "view change" && from === id && by === round.views[id].replica,
  );
  if (box && own)
    drawClaims(
      drawing,
      round,
      own.claims,
      drawing.part(`report ${id}`, box),
      isLie(round, own) ? "bad" : "mark",
    );
}

/** What the new view begins with, at its primary and at each replica that has received it. @param {Sheet} sheet @param {number} id */
function drawStart(sheet, id) {
  const { drawing, round } = sheet;
  const box = sheet.place("new view", "after", id, 32);
  const own = round.said.find(
    ({ phase, from, to, fate }) =>
      phase === "new view" && (from === id || (to === id && ["arrived", "refused"].includes(fate))),
  );
  if (!box || !own) return;
  drawing.part(`start ${id}`, box);
  if (own.to === id && own.fate === "refused")
    drawing.cell(box, ["refused", "no"], { colour: "ink", look: "open", size: 14 });
  else if (own.to === id && (round.record.entered[id] ?? 0) < round.view && round.views[id].view > round.view)
    drawing.cell(box, ["too late", "late"], { look: "dashed", size: 14 });
  else drawClaims(drawing, round, own.claims, box, isLie(round, own) ? "bad" : "mark");
}
