// The whole run as a line: marks, faults, violations, the branches below, and a handle.

import { divergedAt } from "../player/branches.js";
import { Canvas, circle, fill, pointOn, setPen, stroke } from "../../lib/canvas.js";
import { currentPalette } from "../../lib/color.js";
import { inMs } from "../../lib/format.js";
import { memoizeLast } from "../../lib/memo.js";
import { faultBands } from "./bands.js";
import { CODE, KIND } from "./spacetime-data.js";
import { drawLegendMark } from "./spacetime-marks.js";

/** @typedef {import("../fates.js").NoReturn} NoReturn */

const LINE_Y = 24;
/** What is done from outside is marked so far above the line. */
const ABOVE = 14;
/** The lanes of other branches share the room from here down. */
const LANES_TOP = LINE_Y + 10;
const LANE_MAX = 16;
const LANES_MAX = 3;
const PAD = 10;
/** A mark that would overlap the one before it is left out. */
const MARK_WIDTH = 12;
/** How high certainty stands above the line. */
const FATES_HIGH = 18;

/** Marks on the line itself, by their codes. @type {Record<number, number>} */
const ON_LINE = {
  [CODE.leadership]: KIND.leadership,
  [CODE.decision]: KIND.decision,
  [CODE.violation]: KIND.violation,
};

export class Timeline {
  /**
   * @param {HTMLElement} host
   * @param {{ seek: (ms: number) => void, show: (branch: number) => void, redraw: () => void }} callbacks
   */
  constructor(host, callbacks) {
    this.host = host;
    this.callbacks = callbacks;
    host.className = "timeline";
    this.canvas = new Canvas(host, () => callbacks.redraw());
    this.slider = document.createElement("div");
    this.slider.className = "slider";
    this.slider.tabIndex = 0;
    this.slider.setAttribute("role", "slider");
    this.slider.setAttribute("aria-label", "Time of the run");
    host.replaceChildren(this.canvas.element, this.slider);
    /** The other branches of this run, each with the moment at which it parts. @type {(Branch & { parted_ms: number })[]} */
    this.lanes = [];
    this.laneHeight = LANE_MAX;
    this.now = this.end = 0;
    /** How much time the line stands for. */
    this.span = 1;
    this.width = 0;
    /** @type {ReturnType<typeof memoizeLast<import("./bands.js").Band[]>>} */
    this.bandsOf = memoizeLast();
    this.listen();
  }

  /** @param {number} ms */
  x(ms) {
    return PAD + ((this.width - 2 * PAD) * ms) / this.span;
  }

  /** Whether the handle would be drawn visibly elsewhere at this moment. @param {number} ms */
  hasMoved(ms) {
    return Math.abs(this.x(ms) - this.x(this.now)) >= 0.25;
  }

  /**
   * @param {Player} player
   * @param {NoReturn | null} doom how often a violation comes where the run is left at an event and goes on at random
   */
  draw(player, doom) {
    const { now, end, marks, branches, current, scenario } = player;
    const { clientWidth: width, clientHeight: height } = this.host;
    if (width === 0) return;
    Object.assign(this, { now, end, width });
    const akin = branches.flatMap((branch) => {
      const parted_ms = divergedAt(branches, branch.id, current);
      return parted_ms === null ? [] : [{ ...branch, parted_ms }];
    });
    this.lanes = akin.filter(({ id }) => id !== current).slice(-LANES_MAX);
    this.laneHeight = Math.min(LANE_MAX, (height - LANES_TOP) / this.lanes.length);
    // The scenario's, or more once a run is longer.
    this.span = Math.max(1, end * 1.02, scenario.until_ms ?? 0, ...akin.map((branch) => branch.end_ms));
    const context = this.canvas.begin(width, height);
    this.drawBranches();
    // One red below the other could not be distinguished from it.
    if (doom) this.drawFates(doom);
    else this.drawBands(scenario);
    this.drawLine();
    this.drawMarks(marks);
    const { accent, panel } = currentPalette();
    setPen(context, panel, { width: 3 });
    circle(context, this.x(now), LINE_Y, 8);
    context.fillStyle = accent;
    context.fill();
    context.stroke();
    this.slider.setAttribute("aria-valuemin", "0");
    this.slider.setAttribute("aria-valuemax", end.toFixed(0));
    this.slider.setAttribute("aria-valuenow", now.toFixed(0));
    this.slider.setAttribute("aria-valuetext", `${inMs(now)} of ${inMs(end)}`);
  }

  drawLine() {
    const { context } = this.canvas;
    const { line, faint, accent } = currentPalette();
    const bar = (/** @type {number} */ to, /** @type {string} */ color) => {
      setPen(context, color);
      context.fillRect(PAD, LINE_Y - 3, Math.max(0, to - PAD), 6);
    };
    bar(this.width - PAD, line);
    bar(this.x(this.end), faint);
    bar(this.x(this.now), accent);
  }

  /** Bands where something was broken, as far as the run has come. @param {Scenario} scenario */
  drawBands({ script = [], nodes = 0 }) {
    const { context } = this.canvas;
    const { end } = this;
    setPen(context, currentPalette().bad, { alpha: 0.1 });
    for (const [from, to] of this.bandsOf(script, () => faultBands(script, nodes))) {
      if (from > end) break;
      context.fillRect(this.x(from), LINE_Y - 15, this.x(Math.min(to, end)) - this.x(from), 30);
    }
  }

  /**
   * How likely the violation was from each moment on, as a slope above the line, with a stroke where it
   * could be avoided no more.
   * @param {NoReturn} doom
   */
  drawFates({ fates, point, done }) {
    const { context } = this.canvas;
    const { bad } = currentPalette();
    const last = fates.at(-1);
    if (!last) return;
    const foot = LINE_Y - 3;
    const slope = fates.flatMap(({ at_ms, tried, violated }) => [
      this.x(at_ms),
      foot - (FATES_HIGH * violated) / Math.max(1, tried),
    ]);
    setPen(context, bad, { width: 1.5 });
    stroke(context, ...slope);
    setPen(context, bad, { alpha: 0.22 });
    fill(context, ...slope, this.x(last.at_ms), foot, this.x(fates[0].at_ms), foot);
    if (!done || !point) return;
    setPen(context, bad, { width: 1.5, dash: [4, 3] });
    stroke(context, this.x(point.at_ms), foot - FATES_HIGH, this.x(point.at_ms), LINE_Y + 15);
  }

  /** @param {number[]} marks triples of event, time and code */
  drawMarks(marks) {
    const { context } = this.canvas;
    /** Where the last mark stands on the line and above it. A violation is always drawn. */
    const taken = new Map();
    for (let k = 0; k < marks.length; k += 3) {
      const x = this.x(marks[k + 1]);
      const code = marks[k + 2];
      const y = code in ON_LINE ? LINE_Y : LINE_Y - ABOVE;
      const row = code === CODE.decision ? "decisions" : y;
      if (code !== CODE.violation && Math.abs(x - taken.get(row)) < (code === CODE.decision ? 3 : MARK_WIDTH))
        continue;
      taken.set(row, x);
      drawLegendMark(context, currentPalette(), ON_LINE[code] ?? KIND.done + code, x, y);
    }
  }

  /** The other branches of this run, each in a lane below, from where it parts from the one shown. */
  drawBranches() {
    const { context } = this.canvas;
    setPen(context, currentPalette().line, { width: 5 });
    this.lanes.forEach(({ parted_ms, end_ms }, lane) => {
      const y = LANES_TOP + (lane + 0.5) * this.laneHeight;
      const [from, to] = [this.x(parted_ms), this.x(end_ms)];
      context.beginPath();
      context.moveTo(from, LINE_Y);
      context.bezierCurveTo(from + 10, LINE_Y, from + 4, y, from + 18, y);
      context.lineTo(Math.max(from + 18, to), y);
      context.stroke();
    });
  }

  listen() {
    const canvas = this.canvas.element;
    const seek = (/** @type {PointerEvent} */ event) => {
      const x = pointOn(canvas, event).x - PAD;
      this.callbacks.seek(Math.max(0, Math.min(this.end, (x / (this.width - 2 * PAD)) * this.span)));
    };
    let dragging = false;
    canvas.addEventListener("pointerdown", (event) => {
      const { y } = pointOn(canvas, event);
      const chosen = this.lanes[Math.floor((y - LANES_TOP) / this.laneHeight)];
      if (chosen) return this.callbacks.show(chosen.id);
      dragging = true;
      canvas.setPointerCapture(event.pointerId);
      seek(event);
    });
    canvas.addEventListener("pointermove", (event) => {
      if (dragging) seek(event);
    });
    for (const end of ["pointerup", "pointercancel"]) canvas.addEventListener(end, () => (dragging = false));
    this.slider.addEventListener("keydown", (event) => {
      const { now, end } = this;
      /** @type {Record<string, number>} */
      const goals = {
        ArrowRight: now + 5,
        ArrowUp: now + 5,
        ArrowLeft: now - 5,
        ArrowDown: now - 5,
        Home: 0,
        End: end,
      };
      if (!(event.key in goals)) return;
      event.preventDefault();
      this.callbacks.seek(Math.max(0, Math.min(end, goals[event.key])));
    });
  }
}
