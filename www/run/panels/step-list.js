// Draws the list of what has happened, in the band of the headline. step-list.css decides between its two forms.
// A guide calls its steps *stops*, because the simulator has steps too.

import { repeat } from "lit-html/directives/repeat.js";
import { openDialog } from "../../lib/dialog.js";
import { html, nothing, render } from "../../lib/dom.js";
import { drawSoon } from "../../lib/frames.js";
import { lowerFirst } from "../../lib/format.js";
import { textWidth, wrapText } from "../picture/measure.js";
import { clockWords } from "../player/pace.js";
import { StepLogs } from "../story/step-log.js";

/** @import { FreeStop, Row, StepLog } from "../story/types" */

/** A screen reader hears at most so many new lines at once. */
const SPOKEN_MAX = 5;
/** In a wide band, in letters' heights: a line's dot, "All steps", the marks of a gap and of a shared line, and a line's height. */
const [DOT, LINK, MARKS, LINE] = [1.3, 5, 3, 1.23];
/** A narrower list is on a phone, in pixels. */
const PHONE_MAX = 400;

/** @param {FreeStop} stop */
const kindOf = ({ kind, broken }) => (broken ? "is-violation" : kind === "action" ? "is-action" : "");

/** "You crashed node 0", "healed all links". Only the first of a series keeps its subject. @param {Row[]} actions @param {"headline" | "name"} form */
function phrasesOf(actions, form) {
  const all = actions.map(({ stop }) => stop[form]);
  return all.map((words, k) =>
    k === 0
      ? words
      : all[k - 1].startsWith("You ")
        ? lowerFirst(words.replace(/^You /, ""))
        : lowerFirst(words),
  );
}

export class StepList {
  host = Object.assign(document.createElement("div"), { className: "step-list", ariaLive: "off" });
  /** A screen reader hears each new line from here, also if the list has no room for it. */
  voice = Object.assign(document.createElement("div"), { className: "hidden", ariaLive: "polite" });
  /** The stops that the list is made of. @type {FreeStop[]} */
  stops = [];
  /** The width for the actions and for the steps, the size of the letters, and the number of lines. */
  space = { actions: 0, width: 0, size: 0, lines: 0 };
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
  update({ isStanding, isUrgent, watch }) {
    const { band, stops: before } = this;
    const director = this.director();
    const stops = (this.stops = director.listedStops);
    const live = director.player.playing && isStanding ? "off" : "polite";
    if (band.ariaLive !== live) band.ariaLive = live;
    band.classList.toggle("has-lines", stops.length > 0);
    band.classList.toggle(
      "list-first",
      Boolean(isStanding && (!watch || (director.explainedStop && !isUrgent))),
    );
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
    const [isWide, size] = [own.position === "absolute", parseFloat(own.fontSize)];
    const left = isWide ? band.clientWidth / 2 + DOT * size : parseFloat(outer.paddingLeft);
    const width = band.clientWidth - left - parseFloat(outer.paddingRight);
    const height = band.clientHeight - parseFloat(outer.paddingTop) - parseFloat(outer.paddingBottom);
    const lines = isWide ? Math.floor((height + 1) / (LINE * size)) : Infinity;
    const space = { actions: width - LINK * size, width, size, lines };
    if (JSON.stringify(space) === JSON.stringify(this.space)) return;
    const linesOf = (/** @type {string} */ text, less = 0) =>
      wrapText(text, width - less * size, size).length;
    this.space = space;
    this.logs = new StepLogs({
      hasActions: (actions) => this.fits(actions, "name"),
      hasRows: ({ actions, rows, explained }) =>
        rows.reduce((sum, { stop }) => sum + linesOf(stop.headline, MARKS), actions.length > 0 ? 1 : 0) +
          (explained ? linesOf(explained.why, 1) : 0) <=
        lines,
    });
  }

  /** Whether some actions fit into their line. A phone gives them two. @param {Row[]} actions @param {"headline" | "name"} form */
  fits(actions, form) {
    const { size, width } = this.space;
    let [left, lines] = [this.space.actions, this.space.lines === Infinity && width < PHONE_MAX ? 2 : 1];
    for (const [k, phrase] of phrasesOf(actions, form).entries()) {
      const needed = textWidth(
        `${k > 0 ? " → " : ""}${actions[k].gap >= 0 ? "… " : ""}${phrase}`,
        size,
        true,
      );
      if (needed > left) [left, lines] = [width, lines - 1];
      left -= needed;
    }
    return lines > 0 && left >= 0;
  }

  /** @param {StepLog} log */
  template({ last, acted, actions, rows, explained }) {
    const gap = html`<span class="step-mark" title="“All steps” has what is left out here">… </span>`;
    const gapBefore = (/** @type {Row} */ row) => (row.gap >= (last[0]?.from ?? 0) ? gap : nothing);
    // The class "term" gives a line the tooltip that definitions have.
    const button = (/** @type {FreeStop} */ stop, words = stop.headline) =>
      html`<button class="term" data-means=${stop.why || stop.headline} @click=${() => this.goTo(stop)}>
        <span>${words}</span>
      </button>`;
    const phrases = phrasesOf(actions, this.fits(actions, "headline") ? "headline" : "name");
    const action = (/** @type {Row} */ row, /** @type {number} */ k) => [
      k > 0 ? " → " : "",
      row.gap >= 0 ? gap : nothing,
      button(row.stop, phrases[k]),
    ];
    const newest = rows.at(-1)?.stop;
    const main = explained ?? (newest === this.stops.at(-1) && newest);
    const item = (/** @type {Row} */ { stop, count }, /** @type {number} */ k) =>
      html`<li class="${kindOf(stop)} ${stop === main ? "is-main" : ""}">
        ${gapBefore(rows[k])}${button(stop)}
        ${count > 1 ? html`<span class="step-mark" title="Similar steps before this one">+${count - 1}</span>` : nothing}
        ${stop === explained ? html`<span class="step-reason">${stop.why}</span>` : nothing}
      </li>`;
    return html`<button class="all-steps" aria-haspopup="dialog" @click=${() => this.openAll()}>
        All steps
      </button>
      <ol aria-label="What has happened">
        ${actions.length > 0 ? html`<li class="step-actions is-action">${actions.map(action)}${actions.at(-1)?.stop === acted ? nothing : [" → ", gap]}</li>` : nothing}
        ${repeat(rows, ({ stop }) => stop, item)}
      </ol>`;
  }

  /** Opens every step so far, each with its reason. */
  openAll() {
    const director = this.director();
    let stops = director.passedStops;
    openDialog("All steps", (close, redraw) => {
      const choose = (/** @type {FreeStop} */ stop) => {
        close();
        this.goTo(stop);
      };
      const extend = () => {
        director.findEarlierStops();
        stops = director.passedStops;
        redraw();
      };
      const item = (/** @type {FreeStop} */ stop) =>
        html`<li class=${kindOf(stop)}>
          <button class="link" ?autofocus=${stop === stops.at(-1)} @click=${() => choose(stop)}>
            ${stop.headline}
          </button>
          <small class="soft">${clockWords(stop.place.now)}</small>
          <p class="soft">${stop.why}</p>
        </li>`;
      return html`<h1>All steps</h1>
        ${director.hasEarlierStops ? html`<button @click=${extend}>Find earlier steps</button>` : nothing}
        <ol class="every-step">
          ${stops.map(item)}
        </ol>`;
    });
  }
}
