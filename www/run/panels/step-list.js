// Draws the list of what has happened, in the band of the headline. step-list.css decides between its two forms.

import { repeat } from "lit-html/directives/repeat.js";
import { openDialog } from "../../lib/dialog.js";
import { html, nothing, render } from "../../lib/dom.js";
import { drawSoon } from "../../lib/frames.js";
import { clockWords } from "../player/pace.js";
import { linesFor } from "../story/step-log.js";

/** @import { FreeStop, StepLog } from "../story/types" */

const LINES_MAX = 5;

/** @param {FreeStop} stop */
const kindOf = ({ kind, broken }) => (broken ? "is-violation" : kind === "action" ? "is-action" : "");

export class StepList {
  host = Object.assign(document.createElement("div"), { className: "step-list", ariaLive: "off" });
  /** A screen reader hears each new line from here, also if the list has no room for it. */
  voice = Object.assign(document.createElement("div"), { className: "hidden", ariaLive: "polite" });
  /** @type {StepLog} */
  log = { lines: [] };

  /**
   * @param {HTMLElement} band it holds the headline and its sentence
   * @param {() => Director} director
   * @param {(stop: FreeStop) => void} goTo
   */
  constructor(band, director, goTo = (stop) => director().guide.found?.goToStop(stop)) {
    this.band = band;
    this.director = director;
    this.goTo = goTo;
    band.append(this.host, this.voice);
    const draw = () => this.draw();
    new ResizeObserver(() => drawSoon(draw)).observe(band);
  }

  /** Call this when the words have changed. Returns whether the list has changed too. @param {Story} story */
  update({ isStanding, isUrgent, watch }) {
    const { band, log: before } = this;
    const { guide, player } = this.director();
    const log = guide.found?.log ?? { lines: [] };
    const { lines, explained } = log;
    const live = player.playing && isStanding ? "off" : "polite";
    if (band.ariaLive !== live) band.ariaLive = live;
    band.classList.toggle("has-lines", lines.length > 0);
    band.classList.toggle("list-first", Boolean(isStanding && (!watch || (explained && !isUrgent))));
    if (lines.length === before.lines.length && lines.at(-1) === before.lines.at(-1)) return false;
    this.log = log;
    // At a paused step, the headline is read out instead.
    const news = live === "off" ? lines.slice(-LINES_MAX).filter((line) => !before.lines.includes(line)) : [];
    render(news.map(({ headline }) => `${headline}.`).join(" "), this.voice);
    this.draw();
    return true;
  }

  /** Draws as many lines as fit. The length of the reason decides that, so it has to measure. */
  draw() {
    const { host, log } = this;
    let count = Math.min(LINES_MAX, log.lines.length);
    do render(count > 0 ? this.template(linesFor(log, count)) : nothing, host);
    while (--count > 0 && host.scrollHeight > host.clientHeight + 1);
  }

  /** @param {FreeStop[]} lines */
  template(lines) {
    const { explained } = this.log;
    // The class "term" gives a line the tooltip that definitions have.
    const item = (/** @type {FreeStop} */ stop) =>
      html`<li class="${kindOf(stop)} ${stop === (explained ?? lines.at(-1)) ? "is-main" : ""}">
        <button class="term" data-means=${stop.why || stop.headline} @click=${() => this.goTo(stop)}>
          <span>${stop.headline}</span>
        </button>
        ${stop === explained ? html`<span class="step-reason">${stop.why}</span>` : nothing}
      </li>`;
    return html`<button class="all-steps" aria-haspopup="dialog" @click=${() => this.openAll()}>
        All steps
      </button>
      <ol aria-label="What has happened">
        ${repeat(lines, (stop) => stop, item)}
      </ol>`;
  }

  /** Opens every step so far, each with its reason. */
  openAll() {
    const { found: free } = this.director().guide;
    if (!free) return;
    let stops = free.passed;
    openDialog("All steps", (close, redraw) => {
      const choose = (/** @type {FreeStop} */ stop) => {
        close();
        this.goTo(stop);
      };
      const extend = () => {
        free.finder.extendBack();
        stops = free.passed;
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
        ${free.finder.from > 0 ? html`<button @click=${extend}>Find earlier steps</button>` : nothing}
        <ol class="every-step">
          ${stops.map(item)}
        </ol>`;
    });
  }
}
