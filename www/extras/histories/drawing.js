// Draws a history as intervals, with a row for each process. It draws only the visible part, so long histories stay fast.

import { Canvas, cross, pointOn, setFont, setPen, stroke } from "../../lib/canvas.js";
import { currentPalette } from "../../lib/color.js";
import { drawSoon } from "../../lib/frames.js";
import { drawMargins, drawTimes } from "../../lib/process-lines.js";
import { intervalsOf, rowsOf, thinned } from "./intervals.js";
import { fitted, labelExcerpt, shadeFaults } from "./overlays.js";
import { withRoom } from "./points.js";
import { moment } from "./words.js";

/**
 * The input of the drawing.
 * @typedef {object} Picture
 * @property {Judgement} judgement
 * @property {string | null} key the selected key; null for all
 * @property {number[]} order the linearization, or the part of it that was found
 * @property {number[]} bad the operations that cannot be ordered
 * @property {number} worst the operation whose return completes the invalid prefix; or -1
 * @property {number[]} beside the operations that overlap it
 * @property {HistoryExhibit[]} excerpt the few operations that prove the violation
 * @property {number | null} cut the end time of the shortest prefix that has no linearization
 */

/** @typedef {ReturnType<typeof intervalsOf>[number]} Interval */

/** The height of a row and of the time axis, and the width of the names, before enlargement. */
const ROW = 48;
const TOP = 26;
const LABEL = 80;
/** The drawing enlarges a short history on a wide screen, so that a class can read it. */
const ENLARGED = { size: 1.6, operationsMax: 16, rowsMax: 4, widthMin: 900 };
/** Browsers do not scroll further than some millions of pixels. */
const WIDTH_MAX = 8_000_000;
/** The shortest interval, with its two ticks, covers this many pixels after its call. */
const COVER = 3;
const NUMBER_WIDTH_MIN = 15;
/** How many operations stay visible before and after the selected one. */
const NEIGHBOURS = 6;
/** The share of the width that the excerpt takes when the drawing opens on it. */
const EXCERPT_SHARE = 0.6;
/** The pointer selects an operation within this many pixels. */
const NEAR = 14;

export class Drawing {
  /** @type {Picture | null} */
  picture = null;
  /** @type {Interval[]} */
  intervals = [];
  /** The intervals of each row in order of their calls. @type {Interval[][]} */
  rows = [];
  /** The process of each row. @type {number[]} */
  processes = [];
  zoom = 1;
  chosen = -1;
  hovered = -1;
  from = 0;
  to = 1;
  font = "sans-serif";
  /** The factor by which text, marks and rows are enlarged. */
  size = 1;

  /** @param {HTMLElement} host @param {(place: number) => void} onChoose */
  constructor(host, onChoose) {
    this.host = host;
    this.onChoose = onChoose;
    this.spacer = document.createElement("div");
    /** The width of the whole history at the last layout, in pixels. */
    this.laidOutWidth = 1;
    this.canvas = new Canvas(host, () => this.refit());
    const { element } = this.canvas;
    this.spacer.append(element);
    host.replaceChildren(this.spacer);
    host.addEventListener("scroll", () => this.redraw());
    host.addEventListener("keydown", (event) => this.onKey(event));
    host.addEventListener("wheel", (event) => this.onWheel(event), { passive: false });
    element.addEventListener("pointermove", (event) => this.hover(this.placeAt(event)));
    element.addEventListener("pointerleave", () => this.hover(-1));
    element.addEventListener("click", (event) => this.choose(this.placeAt(event)));
  }

  /** @param {Picture} picture @param {boolean} fresh whether this is a new history */
  show(picture, fresh) {
    this.picture = picture;
    const { operations } = picture.judgement;
    const first = operations.reduce((least, { call }) => Math.min(least, call), Infinity);
    const last = operations.reduce((most, { call, return: end }) => Math.max(most, end ?? call), -Infinity);
    this.from = operations.length > 0 ? first : 0;
    // Leave room for pending operations to extend past the last response.
    this.to = this.from + 1.04 * (last > first ? last - first : 1);
    this.processes = rowsOf(picture);
    this.intervals = intervalsOf(picture, last, this.to, this.processes);
    this.rows = this.processes.map(() => []);
    for (const interval of this.intervals) this.rows[interval.row].push(interval);
    for (const row of this.rows) row.sort((a, b) => a.call - b.call);
    if (fresh) {
      this.zoom = 1;
      this.chosen = this.hovered = -1;
      this.host.scrollTo(0, 0);
    }
    this.layOut();
    if (picture.excerpt.length > 1) this.frame(picture.excerpt.map(({ operation }) => operation));
    else if (picture.worst >= 0) this.reveal(picture.worst);
  }

  /** Zooms and scrolls so that some operations in the first rows fill the view. @param {number[]} places */
  frame(places) {
    const intervals = places.map((place) => this.intervals[place]);
    const times = intervals.flatMap(({ call, end, isOpen }) => (isOpen ? [call] : [call, end]));
    const [from, to] = [Math.min(...times), Math.max(...times)];
    const zoom = (EXCERPT_SHARE * (this.to - this.from)) / (to - from || this.unit);
    // A short history stays whole.
    this.zoomTo(zoom < 2 ? 1 : zoom);
    const middle = (this.left + this.host.clientWidth) / 2;
    this.host.scrollTo(this.host.scrollLeft + this.x((from + to) / 2) - middle, 0);
  }

  get left() {
    return LABEL * this.size;
  }

  get top() {
    return TOP * this.size;
  }

  get rowHeight() {
    return ROW * this.size;
  }

  /** How many units of time a pixel shows. */
  get unit() {
    return (this.to - this.from) / this.width;
  }

  get width() {
    const { clientWidth } = this.host;
    return Math.min(WIDTH_MAX, Math.max(100, clientWidth - this.left - 12) * this.zoom);
  }

  /** Lays out for a new size, and keeps the time at the left edge. */
  refit() {
    const { host, laidOutWidth } = this;
    const share = host.scrollLeft / laidOutWidth;
    this.layOut();
    if (this.laidOutWidth !== laidOutWidth) host.scrollLeft = share * this.laidOutWidth;
  }

  layOut() {
    const { clientWidth } = this.host;
    if (clientWidth === 0) return;
    const { size, operationsMax, rowsMax, widthMin } = ENLARGED;
    const isShort = this.intervals.length <= operationsMax && this.rows.length <= rowsMax;
    this.size = isShort && clientWidth >= widthMin ? size : 1;
    const tall = this.top + this.rows.length * this.rowHeight + 8;
    // Fit the rows, up to the maximum height in the style sheet.
    this.host.style.height = `${tall + 18}px`;
    this.laidOutWidth = this.width;
    this.spacer.style.width = `${this.width + this.left + 12}px`;
    this.spacer.style.height = `${tall}px`;
    const { style } = this.canvas.element;
    style.width = `${clientWidth}px`;
    style.height = `${this.host.clientHeight}px`;
    this.redraw();
  }

  redraw = () => drawSoon(this.draw);

  /** @param {number} moment */
  x(moment) {
    return this.left + (moment - this.from) / this.unit - this.host.scrollLeft;
  }

  /** @param {number} row */
  y(row) {
    return this.top + (row + 0.6) * this.rowHeight - this.host.scrollTop;
  }

  draw = () => {
    const { clientWidth: width, clientHeight: height, scrollLeft } = this.host;
    if (!this.picture || width === 0) return;
    const { cut, judgement } = this.picture;
    const pen = this.canvas.begin(width, height);
    const palette = { ...currentPalette(), paper: currentPalette().panel };
    this.font = getComputedStyle(this.host).fontFamily;
    const from = this.from + scrollLeft * this.unit;
    const to = from + (width - this.left) * this.unit;
    const { size, font } = this;
    const plot = { width: width / size, height: height / size, left: LABEL, top: TOP, from, to, font };
    this.enlarged(() => drawTimes(pen, plot, palette));
    shadeFaults(this, judgement.faults ?? []);
    /** @type {{ name: string, y: number }[]} */
    const lines = [];
    const { first, last } = this.visibleRows();
    for (let row = first; row <= last; row++) {
      const y = this.y(row);
      setPen(pen, palette.grid);
      stroke(pen, this.left, y, width, y);
      const intervals = thinned(this.visibleIntervals(row), COVER * this.unit, [this.chosen, this.hovered]);
      const taken = labelExcerpt(this, intervals);
      intervals.forEach((interval, n) => this.drawInterval(interval, intervals[n + 1], taken));
      // Draw the points last, so that no interval covers them.
      const hasRoom = this.numbersWithRoom(intervals);
      intervals.forEach((interval, n) => this.drawPoint(interval, hasRoom[n]));
      setFont(pen, `13px ${font}`);
      lines.push({ name: fitted(pen, this.nameOf(row), LABEL - 14), y: y / size });
    }
    if (cut !== null) {
      setPen(pen, palette.bad, { width: size, dash: [4 * size, 4 * size] });
      stroke(pen, this.x(cut), this.top, this.x(cut), height);
    }
    this.enlarged(() => drawMargins(pen, plot, palette, (time) => moment(time, judgement.unit), lines, 13));
  };

  /** Calls `draw` with an enlarged pen. @param {() => void} draw */
  enlarged(draw) {
    const { context } = this.canvas;
    context.save();
    context.scale(this.size, this.size);
    draw();
    context.restore();
  }

  /** @param {number} row */
  nameOf(row) {
    const { processes, form } = /** @type {Picture} */ (this.picture).judgement;
    const name = processes[this.processes[row]];
    if (!/^\d+$/.test(name)) return name;
    const word = form === "report" ? "client" : "process";
    // There is no room for a word and several digits.
    return processes.some((each) => /^\d\d+$/.test(each)) ? `${word[0]}${name}` : `${word} ${name}`;
  }

  visibleRows() {
    const { scrollTop, clientHeight } = this.host;
    const first = Math.max(0, Math.floor((scrollTop - this.rowHeight) / this.rowHeight));
    const last = Math.min(this.rows.length - 1, Math.ceil((scrollTop + clientHeight) / this.rowHeight));
    return { first, last };
  }

  /** The intervals of a row that are visible. @param {number} row */
  visibleIntervals(row) {
    const left = this.from + (this.host.scrollLeft - this.left) * this.unit;
    const right = left + (this.left + this.host.clientWidth) * this.unit;
    return this.rows[row].filter(({ call, end }) => call <= right && end >= left);
  }

  /** The left and right edge of an interval. @param {Interval} interval */
  extent({ call, end }) {
    const x = this.x(call);
    return { x, end: Math.max(this.x(end), x + 2) };
  }

  /** Which of a row's intervals have room for their numbers. @param {Interval[]} intervals */
  numbersWithRoom(intervals) {
    return withRoom(
      intervals.map((interval) => {
        const { x, end } = this.extent(interval);
        const { isOpen, point, number } = interval;
        const fits =
          point !== undefined && (end - x) / this.size >= NUMBER_WIDTH_MIN + 4 * String(number).length;
        const span = { from: x, to: end, goesOn: isOpen };
        return fits ? { ...span, number: { at: this.x(point), half: halfOf(number) * this.size } } : span;
      }),
    );
  }

  /**
   * @param {Interval} interval
   * @param {Interval | undefined} next the next one in its row
   * @param {[number, number][]} taken the edges of the labels that its row has already
   */
  drawInterval(interval, next, taken) {
    const { context } = this.canvas;
    const colors = currentPalette();
    const { place, row, isOpen, isShown, isBad, isBeside, alpha, words, label } = interval;
    const color = isBad ? colors.bad : isBeside ? colors.accent : colors.ink;
    const { x, end } = this.extent(interval);
    const y = this.y(row);
    const { size } = this;
    const tick = 6 * size;
    setPen(context, color, {
      width: (isBad || label !== undefined ? 5 : 3) * size,
      dash: isOpen ? [tick, 4 * size] : [],
      alpha,
    });
    stroke(context, x, y, end, y);
    setPen(context, color, { width: 2 * size, alpha });
    stroke(context, x, y - tick, x, y + tick);
    if (!isOpen) stroke(context, end, y - tick, end, y + tick);
    if (place === this.chosen || place === this.hovered) {
      setPen(context, colors.accent, { width: 1.5, alpha });
      context.strokeRect(x - 4 * size, y - 10 * size, end - x + 8 * size, 20 * size);
    }
    const left = Math.max(x, this.left);
    if (!isShown || end - left < 24 || label !== undefined) return;
    setPen(context, isBad ? colors.bad : colors.ink, { alpha });
    setFont(context, `${isBad ? 600 : 400} ${13 * size}px ${this.font}`);
    // The label may go on above the gap behind its interval.
    const right = Math.max(end, (next ? this.x(next.call) : this.host.clientWidth) - tick);
    const free = Math.min(right, ...taken.flatMap(([from, to]) => (to > left ? [from - tick] : [])));
    context.fillText(fitted(context, words, free - left), left, y - 18 * size);
  }

  /**
   * Draws the linearization point of an operation, with its number if that fits, or a cross for the blamed one.
   * @param {Interval} interval
   * @param {boolean} hasRoom
   */
  drawPoint(interval, hasRoom) {
    const { context } = this.canvas;
    const colors = currentPalette();
    const { place, row, alpha, point, number } = interval;
    const { size } = this;
    const y = this.y(row);
    if (place === this.picture?.worst) {
      const { x, end } = this.extent(interval);
      setPen(context, colors.bad, { width: 3 * size, alpha });
      cross(context, Math.min(end - 1, Math.max(x, this.left + 8)), y, 7 * size);
    }
    if (point === undefined) return;
    const x = this.x(point);
    setPen(context, colors.good, { alpha });
    context.beginPath();
    const [across, down] = hasRoom ? [halfOf(number), 8] : [3.5, 3.5];
    context.ellipse(x, y, across * size, down * size, 0, 0, 2 * Math.PI);
    context.fill();
    if (!hasRoom) return;
    context.fillStyle = colors.paper;
    setFont(context, `600 ${11 * size}px ${this.font}`, "center");
    context.fillText(String(number), x, y + 0.5);
  }

  // Selection and zoom.

  /** @param {MouseEvent} event @returns {number} -1 for none */
  placeAt(event) {
    const { x, y } = pointOn(this.canvas.element, event);
    const row = Math.round((y - this.y(0)) / this.rowHeight);
    if (!this.rows[row] || x < this.left) return -1;
    const far = (/** @type {Interval} */ { call, end }) => Math.max(this.x(call) - x, x - this.x(end), 0);
    // Among overlapping intervals, the latest call wins.
    const [nearest] = this.visibleIntervals(row)
      .reverse()
      .sort((a, b) => far(a) - far(b));
    return nearest && far(nearest) < NEAR ? nearest.place : -1;
  }

  /** @param {number} place */
  hover(place) {
    if (place === this.hovered) return;
    this.hovered = place;
    this.onChoose(place >= 0 ? place : this.chosen);
    this.redraw();
  }

  /** @param {number} place */
  choose(place) {
    this.chosen = place;
    this.onChoose(place);
    this.redraw();
  }

  /** Zooms by a factor. @param {number} times @param {number} [at] the x that stays fixed */
  scale(times, at = this.host.clientWidth / 2) {
    const moment = this.from + (this.host.scrollLeft + at - this.left) * this.unit;
    this.zoomTo(this.zoom * times);
    this.host.scrollLeft = (moment - this.from) / this.unit + this.left - at;
  }

  /** @param {number} zoom 1 shows the whole history */
  zoomTo(zoom) {
    this.zoom = Math.max(1, Math.min(100_000, zoom));
    this.layOut();
  }

  /** @param {WheelEvent} event */
  onWheel(event) {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    this.scale(Math.exp(-event.deltaY / 300), pointOn(this.canvas.element, event).x);
  }

  /** Scrolls to an operation, and zooms in until it is readable. @param {number} place */
  reveal(place) {
    const { call, end, row, isOpen } = this.intervals[place];
    const span = Math.max(end - call, this.unit);
    const { clientWidth, clientHeight } = this.host;
    if (span / this.unit < 40 && !isOpen) {
      // Keep its neighbours visible, unless that makes it too small.
      const near = (clientWidth - this.left) / this.around(this.intervals[place]);
      this.zoomTo(this.zoom * this.unit * Math.max(12 / span, Math.min(90 / span, near)));
    }
    const left = this.x(call);
    if (left < this.left + 8 || left + span / this.unit > clientWidth)
      this.host.scrollLeft += left - this.left - (clientWidth - this.left) / 3;
    const y = this.y(row);
    if (y < this.top + 20 || y > clientHeight - 20) this.host.scrollTop += y - clientHeight / 2;
  }

  /** The time span of an interval and its neighbours. @param {Interval} interval */
  around({ call, end }) {
    const shown = this.intervals.filter(({ isShown }) => isShown);
    const calls = shown.map(({ call }) => call).sort((a, b) => a - b);
    const at = calls.indexOf(call);
    const after = calls[Math.min(calls.length - 1, at + NEIGHBOURS)];
    return Math.max(after - calls[Math.max(0, at - NEIGHBOURS)], end - call, 1e-9);
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { key } = event;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (key === "+" || key === "=") this.scale(1.5);
    else if (key === "-") this.scale(1 / 1.5);
    else if (key === "0") this.zoomTo(1);
    else {
      const next = this.towards(key);
      if (!next) return;
      this.choose(next.place);
      this.reveal(next.place);
    }
    event.preventDefault();
  }

  /** The interval that a navigation key selects, if any. @param {string} key */
  towards(key) {
    if (!["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Home", "End"].includes(key)) return undefined;
    const rows = this.rows.map((row) => row.filter(({ isShown }) => isShown));
    const chosen = this.intervals[this.chosen];
    if (!chosen?.isShown) return this.intervals[this.picture?.worst ?? -1] ?? rows.flat()[0];
    const row = rows[chosen.row];
    const at = row.indexOf(chosen);
    if (key === "ArrowLeft") return row[Math.max(0, at - 1)];
    if (key === "ArrowRight") return row[Math.min(row.length - 1, at + 1)];
    if (key === "Home") return row[0];
    if (key === "End") return row.at(-1);
    const others = key === "ArrowUp" ? rows.slice(0, chosen.row).reverse() : rows.slice(chosen.row + 1);
    const far = (/** @type {Interval} */ { call }) => Math.abs(call - chosen.call);
    const next = others.find(({ length }) => length > 0) ?? [chosen];
    return next.reduce((a, b) => (far(b) < far(a) ? b : a));
  }
}

/** Half the width of the badge that shows a number. @param {number} number */
function halfOf(number) {
  return Math.max(8, 6 + 2.6 * (String(number).length - 1));
}
