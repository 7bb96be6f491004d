// Shows what has just changed. A cell with a new value or look lights up with its node, and the value that a message brings goes into it.

import { between, boxAround, centreOf, encloses, grown } from "./geometry.js";
import { RADIUS } from "./message-labels.js";

/** How long a value takes from the card's edge to its cell, and how long the cell is lit, in real milliseconds. */
const [LANDING_MS, LIT_MS] = [320, 700];
/** If more cells change at once, the picture has turned to something else. */
const CHANGED_MAX = 14;

/** Call it after the cards. @param {Drawing} drawing @param {import("./messages.js").Routed[]} messages */
export function drawArrivals(drawing, messages) {
  const { motion, cells, parts, rows } = drawing;
  if (!motion.passed) return;
  const names = cells.map(({ box, look }) => `${Math.round(box.x)} ${Math.round(box.y)} ${look}`);
  const isCalm = !motion.isGliding && names.filter((name) => motion.isNew(name)).length <= CHANGED_MAX;
  const lit = cells.flatMap(({ box, colour }, k) => {
    const done = motion.fade(names[k], 1, isCalm ? LIT_MS : 0);
    return done < 1 ? { box, colour, done } : [];
  });
  for (const { box, colour, done } of lit)
    drawing.rect(grown(box, 1 + 5 * done), {
      stroke: colour,
      width: 3,
      radius: 8,
      opacity: 0.8 * (1 - done),
    });
  for (const [id, row] of rows) {
    const [disc, cell] = [parts.get(`node ${id}`), lit.findLast(({ box }) => encloses(row, box))];
    if (!disc || !cell) continue;
    const style = { stroke: cell.colour, width: 3, opacity: 0.8 * (1 - cell.done) };
    drawing.circle(centreOf(disc), disc.height / 2 + 1 + 5 * cell.done, style);
  }
  for (const { id, to, at, label, state } of messages) {
    const done = state === "arrived" ? motion.fade(`arrival ${id}`, 1, LANDING_MS) : 1;
    const card = parts.get(to);
    if (done === 1 || !card) continue;
    const { colour, hollow, cargo, subject } = label;
    drawing.circle(at, RADIUS + 12 * done, { stroke: colour, width: 2, opacity: 0.6 * (1 - done) });
    drawing.circle(at, RADIUS * (1 - done), { fill: hollow ? "panel" : colour, stroke: colour, width: 2 });
    const homes =
      cargo?.length || subject ? [(to.startsWith("node") && rows.get(Number(to.slice(5)))) || card] : [];
    const cell = lit.findLast(
      ({ box, done: since }) => since <= done && homes.some((home) => encloses(grown(home, 6), box)),
    );
    if (!cell) continue;
    // The value has the shape of its cell, so that it does not pass for another message.
    const size = { width: cell.box.width * (0.3 + 0.7 * done), height: cell.box.height * (0.3 + 0.7 * done) };
    const value = boxAround(between(at, centreOf(cell.box), done * (2 - done)), size);
    drawing.rect(value, { fill: cell.colour, opacity: 0.6 * (1 - done ** 3) });
  }
}
