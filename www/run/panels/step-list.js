// Draws the short list of what has happened, beside the headline. It has only titles. A narrow band has no room for it.
// A guide calls its steps *stops*, because the simulator has steps too.

import { repeat } from "lit-html/directives/repeat.js";
import { html, nothing, render } from "../../lib/dom.js";
import { drawSoon } from "../../lib/frames.js";
import { wrapText } from "../picture/measure.js";
import { StepLogs } from "../story/step-log.js";

/** @import { FreeStop, Row, StepLog } from "../story/types" */

/** A screen reader hears at most so many new lines at once. */
const SPOKEN_MAX = 5;
/** The list's share of the band's width, as in step-list.css. */
const SHARE = 0.4;
/** In letters' heights: a line's dot, and a line's height. */
const [DOT, LINE] = [1.3, 1.23];
/** The actions leave so many lines to the steps. */
const STEP_LINES_MIN = 2;

/** The class of a step's line. @param {{ kind?: string, broken?: boolean }} stop */
export const kindOf = ({ kind, broken }) => (broken ? "is-violation" : kind === "action" ? "is-action" : "");

export class StepList {
  host = Object.assign(document.createElement("div"), { className: "step-list", ariaLive: "off" });
  /** A screen reader hears each new line from here, also if the list has no room for it. */
  voice = Object.assign(document.createElement("div"), { className: "hidden", ariaLive: "polite" });
  /** The stops that the list is made of. @type {FreeStop[]} */
  stops = [];
  /** The list's width, the size of its letters, and its number of lines. */
  space = { width: 0, size: 0, lines: 0 };
  logs = new StepLogs();

  /**
   * @param {HTMLElement} band it holds the headline and its sentence
   * @param {() => Director} director
   * @param {(stop: FreeStop) => void} goTo
   */
  constructor(band, director, goTo) {
    this.band = band;
    this.director = director;
    this.goTo = goTo;
    band.append(this.host, this.voice);
    const draw = () => this.draw();
    new ResizeObserver(() => drawSoon(draw)).observe(band);
  }

  /** Call this when the words have changed. Returns whether the list has changed too. @param {Caption} caption */
  update({ isStanding }) {
    const { band, stops: before } = this;
    const director = this.director();
    const stops = (this.stops = director.listedStops);
    const live = director.player.playing && isStanding ? "off" : "polite";
    if (band.ariaLive !== live) band.ariaLive = live;
    band.classList.toggle("has-lines", stops.length > 0);
    if (stops.length === before.length && stops.at(-1) === before.at(-1)) return false;
    // At a paused step, the headline is read out instead.
    const news = live === "off" ? stops.slice(-SPOKEN_MAX).filter((line) => !before.includes(line)) : [];
    render(news.map(({ headline }) => `${headline}.`).join(" "), this.voice);
    this.draw();
    return true;
  }

  draw() {
    if (this.stops.length > 0) this.measure();
    render(this.stops.length > 0 ? this.template(this.logs.after(this.stops)) : nothing, this.host);
  }

  /** Reads the band's size. The words are measured without the browser, because each earlier list counts too. */
  measure() {
    const { band, host } = this;
    const [outer, own] = [band, host].map((each) => getComputedStyle(each));
    const size = parseFloat(own.fontSize);
    const width = SHARE * band.clientWidth - DOT * size - parseFloat(outer.paddingRight);
    const height = band.clientHeight - parseFloat(outer.paddingTop) - parseFloat(outer.paddingBottom);
    const lines = Math.floor((height + 1) / (LINE * size));
    const space = { width, size, lines };
    if (JSON.stringify(space) === JSON.stringify(this.space)) return;
    const linesOf = (/** @type {Row[]} */ rows) =>
      rows.reduce((sum, { stop }) => sum + wrapText(stop.headline, width, size).length, 0);
    this.space = space;
    this.logs = new StepLogs({
      hasActions: (actions) => linesOf(actions) <= lines - STEP_LINES_MIN,
      hasRows: ({ actions, rows }) => linesOf([...actions, ...rows]) <= lines,
    });
  }

  /** @param {StepLog} log */
  template({ actions, rows }) {
    const shown = new Set([...actions, ...rows].map(({ stop }) => stop));
    const stops = [...shown].sort((a, b) => a.from - b.from);
    // The class "term" gives a line the tooltip that definitions have.
    const item = (/** @type {FreeStop} */ stop) =>
      html`<li class=${kindOf(stop)}>
        <button class="term" data-means=${stop.why || stop.headline} @click=${() => this.goTo(stop)}>
          ${stop.headline}
        </button>
      </li>`;
    return html`<ol aria-label="What has happened">
      ${repeat(stops, (stop) => stop, item)}
    </ol>`;
  }
}
