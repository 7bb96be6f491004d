// The picture of a protocol that has none of its own: cards with the role and the fields of each node.

import { capital } from "../../lib/format.js";
import { drawCard, drawClientsInCorners } from "../../run/picture/cards.js";
import { TEXT_MIN } from "../../run/picture/drawing.js";
import { boxAround, grown, rowsOf } from "../../run/picture/geometry.js";
import { lineLayout, ringLayout } from "../../run/picture/layout.js";
import { drawOutline } from "../../run/picture/marks.js";
import { textWidth } from "../../run/picture/measure.js";

/**
 * One line of a card. It is the part "node N KEY".
 * @typedef {object} Row
 * @property {string} key
 * @property {string | string[]} name of a list, the first one that fits
 * @property {string} value
 * @property {Colour} [colour] draws the value as a cell
 * @property {import("../../run/picture/drawing.js").CellLook} [look]
 * @property {boolean} [isMain] whether the name is bold too
 * @property {boolean} [isNameWhole] whether the name gets its room before the value does
 */

const SIZES = [
  { width: 300, height: 156 },
  { width: 240, height: 126 },
  { width: 200, height: 100 },
  { width: 160, height: 126 },
  { width: 160, height: 84 },
  { width: 112, height: 100 },
];
const [ROW_MIN, ROW_MAX] = [20, 48];
/** The room that a whole name leaves for its value, at least. */
const VALUE_MIN = 22;
/** The least room for messages between the coordinator and the other nodes. */
const GAP_MIN = 96;
const LEADS = /^(leader|coordinator|primary)$/;
/** Other roles than these get a coloured frame. */
const ORDINARY = /^(node|follower|participant|replica|backup|acceptor|learner)$/;

/**
 * @param {(moment: Moment, id: number, count: number) => Row[]} rowsFor returns at most `count` rows of a node
 * @param {(role: string) => string} [roleWords]
 * @param {(drawing: Drawing, moment: Moment) => Map<number, Box> | null} [seatsOf] other places for the cards
 * @returns {Picture}
 */
export const clusterPicture = (rowsFor, roleWords = (role) => role, seatsOf = undefined) => ({
  title: "Cluster",
  draw(drawing, moment) {
    // Five of the largest cards would stand in a grid, whose rows hide messages.
    const sizes = SIZES.slice(moment.nodes.length > 4 ? 1 : 0);
    const seats = starLayout(drawing, moment) ?? seatsOf?.(drawing, moment);
    for (const [id, box] of seats ?? ringLayout(drawing, moment, sizes, { gap: 48 })) {
      const node = moment.nodes[id];
      const leads = LEADS.test(node.role);
      const active = !leads && !ORDINARY.test(node.role);
      const look = { role: capital(roleWords(node.role)), leads, active, colour: active ? "warn" : "soft" };
      drawCard(drawing, node, box, look, (body) =>
        drawRows(drawing, id, body, rowsFor(moment, id, Math.max(1, Math.floor(body.height / ROW_MIN)))),
      );
    }
    drawClientsInCorners(drawing, moment);
    drawViolation(drawing, moment);
  },
});

/** Puts a coordinator above a row of the other nodes. Returns null if that does not fit. @param {Drawing} drawing @param {Moment} moment */
function starLayout(drawing, moment) {
  const { area } = drawing;
  const hubs = moment.nodes.filter(({ role }) => role === "coordinator");
  const ids = moment.nodes.filter((node) => node !== hubs[0]).map(({ id }) => id);
  const size = SIZES.find(
    ({ width, height }) => ids.length * (width + 6) <= area.width && 2 * height + GAP_MIN <= area.height,
  );
  if (hubs.length !== 1 || ids.length === 0 || !size) return null;
  const row = { ...area, y: area.y + area.height - size.height, height: size.height };
  const top = boxAround({ x: area.x + area.width / 2, y: area.y + size.height / 2 }, size);
  const seats = lineLayout(drawing, moment, size, { area: row, ids, gap: 6 });
  return seats.set(hubs[0].id, drawing.motion.ease(`node ${hubs[0].id}`, top));
}

/** @param {Drawing} drawing @param {number} id @param {Box} body @param {Row[]} rows */
function drawRows(drawing, id, body, rows) {
  const height = Math.min(body.height, ROW_MAX * rows.length);
  rowsOf({ ...body, y: body.y + (body.height - height) / 2, height }, rows.length).forEach((line, k) => {
    const { key, name, value, colour, look, isMain, isNameWhole } = rows[k];
    const size = Math.max(13, Math.min(line.height * 0.6, line.width / 11));
    const nameStyle = {
      size: isNameWhole ? TEXT_MIN : Math.min(16, size),
      bold: isMain,
      colour: isMain ? "ink" : "soft",
    };
    const nameWidth = textWidth([name].flat().at(-1) ?? "", nameStyle.size, isMain) + 6;
    const room = line.width - Math.min(nameWidth, isNameWhole ? line.width - VALUE_MIN : line.width * 0.45);
    const width = Math.min(room, textWidth(value, size, true) + 12);
    const inset = line.height > 34 ? 4 : 1.5;
    const box = { x: line.x + line.width - width, y: line.y + inset, width, height: line.height - 2 * inset };
    const y = line.y + line.height / 2;
    // A cell speaks for itself if its name has no room.
    drawing.text(
      colour && !isNameWhole ? [name, ""].flat() : name,
      { x: line.x, y },
      { ...nameStyle, room: line.width - width - 4 },
    );
    if (colour) drawing.cell(box, value, { colour, look, size });
    else
      drawing.text(value, { x: box.x + width - 6, y }, { size, bold: true, align: "end", room: width - 6 });
    drawing.part(`node ${id} ${key}`, box);
  });
}

/** Outlines the nodes of the first violation, unless a step marks the conflict itself. @param {Drawing} drawing @param {Moment} moment */
function drawViolation(drawing, { violations, mark }) {
  if (violations.length === 0 || mark.wrong?.length) return;
  const cards = violations[0].nodes.flatMap((id) => drawing.parts.get(`node ${id}`) ?? []);
  for (const card of cards) drawOutline(drawing, card, "bad");
  if (cards.length > 0)
    drawing.note(`Violated: ${violations[0].invariant}`, grown(cards[0], 6), {
      colour: "bad",
      optional: true,
    });
}
