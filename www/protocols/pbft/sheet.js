// The grid of the picture of phases: one row for each participant, one column for each phase, and the arrows in it.

import { capital } from "../../lib/format.js";
import { between, boxAround, clamp, grown, pointsAlong, straight } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { isFree } from "../../run/picture/places.js";
import { DOOMED } from "../../run/picture/chosen-messages.js";
import { wallOn } from "../../run/picture/walls.js";
import { FLAG } from "../../run/stage/frame.js";
import { LETTER, drawLetter } from "./pieces.js";
import { requestOf } from "./round.js";

/** @typedef {import("./messages.js").Said} Said */
/** @typedef {import("./round.js").Round} Round */

/**
 * A column has a place for the senders' labels, then the arrows, then a place for the receivers' labels.
 * @typedef {object} Column
 * @property {string} phase
 * @property {string[]} [titles] the default is the phase
 * @property {number} before the width of the senders' labels
 * @property {number} after the width of the receivers' labels
 * @property {number} share its share of the room for arrows
 */

export const HEADING = 26;
const PAD = 4;
/** The margin around the area of a drawing. */
const MARGIN = 6;
const ARROWS_MIN = 16;
/** A lie ends this far below its row, so that a true message on the same link does not hide it. */
const LIE_SHIFT = 7;
const OPACITY = { strong: 0.95, pale: 0.4, minor: 0.16 };
const TARGET = { width: 24, height: 24 };

/** The width that the clients' cards leave to the picture. @param {Drawing} drawing */
export const widthOf = ({ width, area }) => width - area.x + MARGIN;

/** @param {number[]} values */
const sum = (values) => values.reduce((a, b) => a + b, 0);

/** Divides a width among columns. A column that is too narrow for its heading borrows from the others. @param {Column[]} columns @param {number} total @param {number} size of the headings */
function widthsOf(columns, total, size) {
  const fixed = columns.map(({ before, after }) => before + after + 2 * PAD);
  const unit = (total - sum(fixed)) / sum(columns.map(({ share }) => share));
  const widths = columns.map(({ share }, k) => fixed[k] + unit * share);
  const spare = columns.map(({ phase, titles = [capital(phase)], share }, k) =>
    share > 0
      ? widths[k] -
        Math.max(fixed[k] + ARROWS_MIN, textWidth(titles[titles.length - 1], size, true) + 2 * PAD)
      : 0,
  );
  const [lent, lacking] = [1, -1].map((sign) => sum(spare.map((each) => Math.max(0, sign * each))));
  if (lacking === 0 || lacking > lent) return widths;
  return widths.map((width, k) => width - spare[k] * (spare[k] > 0 ? lacking / lent : 1));
}

export class Sheet {
  /** @param {Drawing} drawing @param {Round} round @param {Map<number, Box>} rows the cards; clients have negative numbers @param {Box} area */
  constructor(drawing, round, rows, area) {
    this.drawing = drawing;
    this.round = round;
    this.rows = rows;
    this.area = area;
    /** The width of the whole picture, without the clients' cards. */
    this.width = widthOf(drawing);
    /** @type {Map<string, Column & Box>} */
    this.columns = new Map();
    /** The messages in flight that are drawn. @type {Set<number>} */
    this.drawn = new Set();
    /** Whether one of them is held back. */
    this.showsHeld = false;
  }

  /** Draws the columns with their headings, and a line for each row. @param {Column[]} columns */
  drawColumns(columns) {
    const { drawing, area } = this;
    const size = this.width >= 1000 ? 16 : 13;
    const widths = widthsOf(columns, area.width, size);
    let { x } = area;
    columns.forEach((column, k) => {
      const { phase, titles = [capital(phase)] } = column;
      const box = { ...area, x, width: widths[k] };
      this.columns.set(phase, { ...column, ...drawing.part(phase, box) });
      const isNamed = this.round.moment.mark.focus?.phase === phase;
      const style = { fill: isNamed ? "mark" : "grid", opacity: isNamed ? 0.22 : 0.45, radius: 8 };
      if (isNamed || k % 2 === 1) drawing.on("bands", () => drawing.rect(box, style));
      const at = { x: x + box.width / 2, y: area.y + HEADING / 2 };
      drawing.text([...titles, ""], at, {
        size,
        bold: true,
        colour: isNamed ? "ink" : "soft",
        align: "middle",
        room: box.width - 2,
      });
      x += box.width;
    });
    const last = columns.findLast(({ share }) => share > 0);
    const end = last ? this.ends(last.phase)[1] : area.x;
    for (const id of this.rows.keys()) {
      const y = this.yOf(id);
      drawing.on("bands", () =>
        drawing.line({ x: area.x - 10, y }, { x: end, y }, { stroke: "mark", width: 1, opacity: 0.4 }),
      );
    }
  }

  /** @param {number} id */
  yOf(id) {
    const { y, height } = /** @type {Box} */ (this.rows.get(id));
    return y + height / 2;
  }

  /** Where the arrows of a column begin and end. @param {string} phase */
  ends(phase) {
    const { x, width, before, after } = /** @type {Column & Box} */ (this.columns.get(phase));
    return [x + PAD + before, x + width - PAD - after];
  }

  /** The place for a label in a row, if the sheet has that row and column. @param {string} phase @param {"before" | "after"} side @param {number} id @returns {Box | null} */
  place(phase, side, id, tallest = 44) {
    const [column, row] = [this.columns.get(phase), this.rows.get(id)];
    if (!column || !row || column[side] === 0) return null;
    const height = Math.min(tallest, row.height);
    const x = side === "before" ? column.x + PAD : this.ends(phase)[1];
    return { x, y: this.yOf(id) - height / 2, width: column[side], height };
  }

  /** Draws the round's messages. Repeated messages share one arrow. @param {(said: Said) => boolean} [isMinor] */
  drawArrows(isMinor = () => false) {
    /** @type {Map<string, Said>} */
    const arrows = new Map();
    for (const said of this.round.said) {
      const key = [
        said.phase,
        said.from,
        said.to,
        said.by,
        said.digest,
        said.request,
        said.flight?.id,
      ].join();
      if (arrows.get(key)?.fate !== "arrived") arrows.set(key, said);
    }
    const named = this.round.moment.mark.focus?.phase;
    const { hasDots } = this.round.moment;
    const isCrowded = this.rows.size > 7;
    for (const said of arrows.values()) {
      if (!this.columns.has(said.phase) || !this.rows.has(said.from) || !this.rows.has(said.to)) continue;
      const isOffTopic = this.round.moment.isStep && named && named !== said.phase;
      const isPale = isOffTopic && (said.flight || !said.lie);
      if (said.flight && !hasDots && (isOffTopic || isMinor(said))) continue;
      if (isMinor(said)) this.drawArrow(said, "minor", 1);
      else if (said.claims.length > 0 && !(isPale && said.flight))
        this.drawArrow(said, "strong", isCrowded ? 1.5 : 2.5);
      else this.drawArrow(said, isPale ? "pale" : "strong", isPale || isCrowded ? 1.2 : 2);
    }
    if (hasDots) this.drawOtherFlights();
  }

  /** @param {Said} said @param {keyof typeof OPACITY} weight @param {number} width */
  drawArrow(said, weight, width) {
    const { drawing, round } = this;
    const { flight, fate } = said;
    const opacity = OPACITY[weight];
    const lies = Boolean(said.lie);
    const [left, right] = this.ends(said.phase);
    const [from, to] = [
      { x: left + 1, y: this.yOf(said.from) },
      { x: right - 2, y: this.yOf(said.to) + (lies ? LIE_SHIFT : 0) },
    ];

    const stroke = lies ? "bad" : (requestOf(round, said)?.colour ?? "soft");
    const style = { stroke, width, opacity, dash: lies ? "5 3" : undefined };
    const line = (/** @type {Point} */ end, more = {}) =>
      drawing.on("lines", () => drawing.line(from, end, { ...style, ...more }));
    if (weight === "strong" && round.moment.isStep)
      drawing.linePoints.push(...pointsAlong(straight(from, to)));
    if (fate === "arrived" && weight === "strong" && said.claims.length > 0)
      this.drawCargo(said, between(from, to, 0.5));
    if (fate === "arrived") return line(to, { arrow: weight !== "minor" });
    if (!flight && weight === "minor") return;
    if (!flight) {
      const end = between(from, to, fate === "lost" ? this.lossOn(from, to) : 0.86);
      line(end, fate === "lost" ? { opacity: 0.35 } : {});
      return void drawing.on("messages", () => drawing.cross(end, 4.5));
    }
    const reach = flight.flags & DOOMED ? this.lossOn(from, to) : 1;
    // A letter starts further out than a dot, where the arrows of a broadcast are apart.
    const start = said.claims.length > 0 ? 0.45 : 0.2;
    const at = between(from, to, (start + (0.9 - start) * this.shareOf(flight)) * reach);
    line(between(from, to, reach), { opacity: Math.min(opacity, 0.18) });
    // The column names the arrow, and the legend explains the ring of a held message.
    const isHeld = (flight.flags & FLAG.held) !== 0;
    const hasDot = isHeld || round.moment.hasDots;
    this.showsHeld ||= isHeld;
    line(at, { arrow: !hasDot });
    if (hasDot)
      drawing.on("messages", () =>
        drawing.circle(at, 4.5, { fill: isHeld ? "panel" : stroke, stroke, opacity }),
      );
    if (weight === "strong" && (said.phase === "pre-prepare" || said.claims.length > 0))
      this.drawCargo(said, at);
    const request = requestOf(round, said);
    const letter = request?.name ?? request?.letter ?? "";
    const name = (/** @type {number} */ end) => (end < 0 ? `client ${-1 - end}` : `node ${end}`);
    this.offer(
      flight.id,
      at,
      `${capital(said.phase)} ${letter}`.trim() + `, from ${name(said.from)} to ${name(said.to)}`,
    );
  }

  /** Draws the letters that a message carries on its arrow, if there is room. @param {Said} said @param {Point} at */
  drawCargo({ claims, digest }, at) {
    const { drawing, round } = this;
    const digests = claims.length > 0 ? claims.slice(-2).map((claim) => claim.digest) : [digest];
    const box = boxAround(at, { width: digests.length * LETTER, height: LETTER });
    if (!isFree(drawing, grown(box, -3))) return;
    drawing.on("notes", () =>
      digests.forEach((each, k) =>
        drawLetter(drawing, round.named(each), { x: box.x + (k + 0.5) * LETTER, y: at.y }),
      ),
    );
  }

  /** How far a lost message gets: to the first wall, or half the way. @param {Point} from @param {Point} to */
  lossOn(from, to) {
    return wallOn(this.drawing, straight(from, to)) ?? 0.5;
  }

  /** @param {import("./messages.js").Flight} flight */
  shareOf({ flags, sent, due }) {
    return flags & FLAG.held ? 0.2 : clamp((this.round.moment.now - sent) / (due - sent || 1), 0, 1);
  }

  /** Lets the user click a message. @param {number} id @param {Point} at @param {string} label */
  offer(id, at, label) {
    if (!this.drawn.has(id)) this.drawing.messages.push({ id, box: boxAround(at, TARGET), label });
    this.drawn.add(id);
  }

  /** Messages about anything else are dots that pass beside the cards. */
  drawOtherFlights() {
    const { drawing, rows, area } = this;
    for (const flight of this.round.moment.flights) {
      if (this.drawn.has(flight.id) || !rows.has(flight.from) || !rows.has(flight.to)) continue;
      const [from, to] = [flight.from, flight.to].map((id) => ({ x: area.x - 5, y: this.yOf(id) }));
      const at = between(from, to, 0.1 + 0.8 * this.shareOf(flight));
      drawing.on("messages", () => drawing.circle(at, 3, { fill: "mark", opacity: 0.8 }));
      this.offer(flight.id, at, "");
    }
  }
}
