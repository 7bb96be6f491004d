// The experiments page: a list of questions, and for each a chart that grows as its runs finish.

import { html, keyed, nothing, render, saveFile } from "../../lib/dom.js";
import { drawControls } from "./controls.js";
import { csvOfRuns } from "./csv.js";
import { drawAnswer, drawDiscussion } from "./discussion.js";
import { drawFailures } from "./failures.js";
import { experimentOf } from "./index.js";
import { chooseAmongPoints, drawLines, legendOf } from "./lines.js";
import { drawList } from "./list.js";
import { drawMatrix } from "./matrix.js";
import { saveChart } from "./picture.js";
import { Pool, poolSize } from "./pool.js";
import { changedSettings, effective, fitted, readSetting, readSettings, settingOf } from "./settings.js";
import { NARROW } from "./sizes.js";
import { Study } from "./study.js";
import { drawTable } from "./table.js";
import { placeWords, withUnit } from "./words.js";
import { choice } from "../../lib/fields.js";
import { drawWithin } from "../../lib/frames.js";
import { menuButton } from "../../lib/menu.js";
import { notice } from "../../lib/notices.js";
import { writeRoute } from "../../run/links/address-bar.js";
import { routeHash } from "../../run/links/route.js";
import "./experiments.css";

/** @typedef {import("./experiment.js").Experiment} Experiment */
/** @typedef {import("./experiment.js").Measure} Measure */

/** The page's name in addresses. */
const PAGE = "experiments";
/** The height of a chart: it fills the window below the answer, within these limits. In pixels. */
const HEIGHT = { min: 360, max: 620, around: 290 };
/** A saved chart has the same size on every device. */
const SAVED = { width: 860, height: 480 };

export class ExperimentsPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.pool = new Pool(poolSize());
    /** @type {Study | null} */
    this.study = null;
    /** @type {Measure | null} */
    this.measure = null;
    /** The error message for each invalid field, by its control's key. @type {Record<string, string>} */
    this.wrong = {};
    /** Counts the opened addresses. Each address gets new fields, so that no typed text carries over. */
    this.visits = 0;
    /** How long the last drawing took, in milliseconds. */
    this.drawnIn = 0;
    this.drawIfSeen = () => {
      // The browser drops a click if its target is replaced while the button is down.
      if (host.querySelector("#experiment-chart:active")) this.drawSoon();
      else if (!host.hidden) this.draw();
    };
    // Pause the runs while the page is hidden.
    document.addEventListener("visibilitychange", () => this.workIfSeen());
    new MutationObserver(() => this.workIfSeen()).observe(host, { attributeFilter: ["hidden"] });
    new ResizeObserver(() => this.drawSoon()).observe(host);
  }

  workIfSeen() {
    if (document.hidden || this.host.hidden) this.pool.pause();
    else this.pool.resume();
  }

  /** @param {import("../../run/links/route.js").Route} route */
  async go({ question, query }) {
    const experiment = question === null ? undefined : experimentOf(question);
    if (question !== null && !experiment)
      notice(`There is no experiment “${question}” here.`, { bad: true, stays: true });
    // Scroll to the top for a new question. In a narrow window, the window scrolls instead of the host.
    if (experiment !== this.study?.experiment) for (const area of [this.host, window]) area.scrollTo(0, 0);
    if (!experiment) {
      this.study = null;
      this.pool.play([], () => {});
      return this.draw();
    }
    document.title = `${experiment.question} – Synod`;
    const fields = new URLSearchParams(query);
    const { settings, wrong } = readSettings(experiment.controls, fields);
    for (const words of wrong) notice(words, { bad: true, stays: true });
    const shown = fields.get("show");
    const { measures } = experiment;
    this.measure = measures.find(({ key }) => key === shown) ?? measures[0];
    if (shown !== null && this.measure.key !== shown)
      notice(`This page has no chart “${shown}”. It shows: ${this.measure.label}.`, { bad: true });
    // Keep the results when the user comes back from a run.
    const same = this.study?.experiment === experiment && sameSettings(this.study.settings, settings);
    this.wrong = {};
    this.visits++;
    if (same) this.draw();
    else this.begin(experiment, settings);
  }

  /**
   * @param {Experiment} experiment
   * @param {import("./experiment.js").Settings} settings
   * @param {Record<string, string>} [wrong] the errors of fields that still hold an invalid value
   */
  begin(experiment, settings, wrong = {}) {
    const study = new Study(experiment, settings);
    this.study = study;
    this.wrong = wrong;
    this.pool.play(study.tasks, async (done) => {
      await study.take(done);
      if (this.study === study) this.drawSoon();
    });
    this.workIfSeen();
    this.draw();
  }

  /** Writes the question, the settings and the measure into the address. */
  note() {
    if (!this.study || !this.measure) return;
    const { experiment, settings } = this.study;
    /** @type {Record<string, string>} */
    const show = this.measure === experiment.measures[0] ? {} : { show: this.measure.key };
    const fields = { question: experiment.id, ...changedSettings(experiment.controls, settings), ...show };
    writeRoute(routeHash(PAGE, fields));
  }

  /** @param {import("./experiment.js").Control} control @param {string} text */
  change(control, text) {
    if (!this.study) return;
    const { experiment, settings: before } = this.study;
    const read = readSetting(control, text);
    if ("wrong" in read) {
      this.wrong = { ...this.wrong, [control.key]: read.wrong };
      return this.draw();
    }
    const { [control.key]: _, ...wrong } = this.wrong;
    this.begin(experiment, fitted(experiment.controls, { ...before, [control.key]: read.value }), wrong);
    this.note();
  }

  /** @param {Measure} measure */
  show(measure) {
    this.measure = measure;
    this.note();
    this.draw();
  }

  // Drawing.

  /**
   * Schedules a redraw. Drawing uses at most a fifth of this thread's time, because the workers get their tasks from
   * it.
   */
  drawSoon() {
    drawWithin(this.drawIfSeen, 4 * this.drawnIn);
  }

  draw() {
    const start = performance.now();
    render(this.study && this.measure ? this.drawStudy(this.study, this.measure) : drawList(), this.host);
    if (this.study) this.drawChart(this.study);
    // Draw the first result without delay.
    this.drawnIn = this.study?.results.count ? performance.now() - start : 0;
  }

  /** @param {Study} study @param {Measure} measure */
  drawStudy(study, measure) {
    return html`<main class="experiment">
      <a class="back" href=${routeHash(PAGE)}>All questions</a>
      <h1 id="experiment-question">${study.experiment.question}</h1>
      ${drawAnswer(study, measure)}
      <div class="experiment-columns">
        <section aria-label="Chart">
          ${drawFailures(study)}
          <figure id="experiment-chart" @click=${chooseAmongPoints}></figure>
          <p class="experiment-note">${this.legend(study)} ${study.caption(measure)} ${study.unfinished}</p>
        </section>
        <div class="experiment-side">
          ${this.drawMeasures(study.experiment, measure)} ${this.drawSettings(study)}
          ${this.drawActions(study, measure)}
        </div>
      </div>
      ${drawDiscussion(study, measure)} ${this.drawTable(study)}
    </main>`;
  }

  /** @param {Study} study */
  drawSettings({ experiment, settings }) {
    const controls = effective(experiment.controls, settings);
    return keyed(
      this.visits,
      drawControls(controls, settings, this.wrong, (control, text) => this.change(control, text)),
    );
  }

  /** @param {Experiment} experiment @param {Measure} measure */
  drawMeasures({ measures }, measure) {
    if (measures.length < 2) return nothing;
    const show = (/** @type {string} */ key) =>
      this.show(measures.find((each) => each.key === key) ?? measure);
    const list = choice(
      null,
      measure.key,
      measures.map(({ key, label }) => [key, label]),
      show,
      { id: "experiment-measure" },
    );
    return html`<div><label for="experiment-measure">Show</label>${keyed(this.visits, list)}</div>`;
  }

  /** @param {Study} study @param {Measure} measure */
  drawActions(study, measure) {
    const { results, order } = study;
    const { title, link } = study.featured(measure);
    const formats = () => [
      { label: "Chart as SVG", run: () => this.saveSvg() },
      { label: "Runs as CSV", run: () => this.saveCsv() },
    ];
    return html`<div class="experiment-bar">
      ${link ? html`<a class="button" href=${link} title=${title}>Watch a run</a>` : html`<button disabled>Watch a run</button>`}
      ${menuButton("Save", formats)}
      <span id="experiment-progress"
        >${study.unfinished ? `${results.count} of ` : ""}${order.length} runs</span
      >
    </div>`;
  }

  /** @param {Study} study */
  drawChart(study) {
    const host = /** @type {HTMLElement} */ (this.host.querySelector("#experiment-chart"));
    const width = host.clientWidth;
    if (!this.measure || width === 0) return;
    const room = width > NARROW ? innerHeight - HEIGHT.around : 0;
    const height = Math.max(HEIGHT.min, Math.min(HEIGHT.max, room));
    const chart = chartOf(study, this.measure, { width, height });
    // Plot labels its groups "line" or "dot", which tells a screen reader nothing.
    for (const group of chart.querySelectorAll("g[aria-label]")) group.removeAttribute("aria-label");
    chart.setAttribute("role", "group");
    chart.setAttribute("aria-label", `${this.nameOfChart(study)}. The same numbers are in the table below.`);
    host.replaceChildren(chart);
    if (!this.measure.matrix && width <= NARROW)
      host.append(legendOf(study.experiment.series(study.settings)));
  }

  /** Explains the marks of a matrix or the dotted lines; empty if the chart has none. @param {Study} study */
  legend({ experiment, settings }) {
    if (this.measure?.matrix) return experiment.marks ?? "";
    const forms = experiment.forms?.(settings, this.measure?.key ?? "") ?? [];
    return forms.length > 0
      ? `Dotted: ${forms.map(({ label }) => label.replaceAll(/ ([−+]) /g, "\u00a0$1\u00a0")).join("; ")}.`
      : "";
  }

  /** @param {Study} study */
  nameOfChart({ experiment, settings }) {
    return `${this.measure?.label}, by ${experiment.x(settings).label.toLowerCase()}`;
  }

  /** @param {Study} study */
  drawTable(study) {
    const { experiment, settings } = study;
    if (!this.measure) return nothing;
    const { names, rows } = study.table(this.measure);
    return drawTable(
      `${withUnit(this.measure)}. ${settingsWords(study)} Each cell opens a run. ${study.unfinished}`,
      experiment.x(settings),
      names,
      rows,
    );
  }

  get fileName() {
    const { experiment, unfinished } = /** @type {Study} */ (this.study);
    return `synod-${experiment.id}-${this.measure?.key}${unfinished && "-unfinished"}`;
  }

  saveSvg() {
    const { study, measure } = this;
    if (!study || !measure) return;
    const caption = [study.experiment.question, settingsWords(study), this.legend(study), study.unfinished];
    saveChart(this.fileName, chartOf(study, measure, SAVED), caption.filter(Boolean));
  }

  saveCsv() {
    if (this.study) saveFile(`${this.fileName}.csv`, csvOfRuns(this.study), "text/csv");
  }
}

/** @param {Study} study @param {Measure} measure @param {{ width: number, height: number }} size */
function chartOf(study, measure, { width, height }) {
  const axis = study.experiment.x(study.settings);
  return measure.matrix
    ? drawMatrix(axis, ...study.matrix(), width, height)
    : drawLines(axis, measure, study.lines(measure), width, height);
}

/** @param {Study} study */
function settingsWords({ experiment, settings }) {
  const parts = effective(experiment.controls, settings).map((control) => {
    const value = settingOf(control, settings);
    return control.choices ? `${control.label}: ${value}` : placeWords(control, Number(value));
  });
  return `${parts.join(". ")}.`;
}

/**
 * @param {import("./experiment.js").Settings} a
 * @param {import("./experiment.js").Settings} b
 */
const sameSettings = (a, b) => Object.keys(a).every((key) => a[key] === b[key]);
