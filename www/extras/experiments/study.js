// A running experiment: its settings, its results, and the data for its chart and table.

import { packRun } from "../../run/links/share.js";
import { routeHash } from "../../run/links/route.js";
import { runsInOrder } from "./order.js";
import { scenarioOf } from "./play.js";
import { Results, Unmeasured, measuredOf } from "./results.js";
import { figure, placeWords } from "./words.js";

/** @typedef {import("./experiment.js").Experiment} Experiment */
/** @typedef {import("./experiment.js").Spot} Spot */

/** A link opens its run at the start. */
const START = { position: 0, now_ms: 0 };

/** A cell of a matrix in which a run ended in an error. @type {import("./experiment.js").Verdict} */
const FAILED = { mark: "×", words: "no result", tone: "warn" };
/** A cell whose remaining runs may still change it. @type {import("./experiment.js").Verdict} */
const OPEN = { mark: "…", words: "measuring", tone: "open" };

export class Study {
  /** @param {Experiment} experiment @param {import("./experiment.js").Settings} settings */
  constructor(experiment, settings) {
    this.experiment = experiment;
    this.settings = settings;
    this.results = new Results();
    this.order = runsInOrder(experiment, settings);
    /** The addresses of runs, by series, x and seed. @type {Map<string, string>} */
    this.links = new Map();
  }

  /** A warning to go with the chart and the table; empty when all runs are done. */
  get unfinished() {
    const { results, order } = this;
    return results.count < order.length
      ? `Unfinished: only ${results.count} of ${order.length} runs are done.`
      : "";
  }

  /** The tasks for the workers. */
  get tasks() {
    const { experiment, settings } = this;
    return this.order.map((spot) => ({ experiment: experiment.id, settings, spot }));
  }

  /** Records a finished run, and builds its link. @param {import("./results.js").Done} done */
  async take(done) {
    const { series, x, seed } = done.spot;
    const { experiment, settings } = this;
    const scenario = { title: this.titleOf(series, x), ...scenarioOf(experiment, settings, done.spot) };
    const run = await packRun({ scenario, ...START, ahead_ms: scenario.until_ms });
    this.links.set(`${series} ${x} ${seed}`, routeHash(scenario.protocol ?? "", { run }));
    this.results.add(done);
  }

  /** @param {Spot} spot */
  linkTo({ series, x, seed }) {
    return this.links.get(`${series} ${x} ${seed}`) ?? "";
  }

  /**
   * The lines of a measure, from the results so far.
   * @param {import("./experiment.js").Measure} measure
   * @returns {import("./lines.js").Line[]}
   */
  lines(measure) {
    const { experiment, settings, results } = this;
    const forms = experiment.forms?.(settings, measure.key) ?? [];
    return experiment.series(settings).map((series) => {
      const xs = experiment.xs(settings, series.key);
      /** @type {import("./lines.js").Line} */
      const line = { series, dots: [], gaps: [], form: forms.find((form) => form.series === series.key), xs };
      for (const x of xs) {
        const point = results.point(series.key, x, measure);
        if (point) line.dots.push({ ...point, link: this.linkTo(point) });
        else if (point === null) line.gaps.push({ x, why: this.whyNone(series.key, x, measure) });
      }
      return line;
    });
  }

  /** All x values that have runs, in ascending order. */
  get xs() {
    const { experiment, settings } = this;
    const all = experiment.series(settings).flatMap(({ key }) => experiment.xs(settings, key));
    return [...new Set(all)].sort((a, b) => a - b);
  }

  /**
   * The rows, columns and cells of an experiment that is a matrix.
   * @returns {[rows: string[], xs: number[], cells: import("./matrix.js").Cell[]]}
   */
  matrix() {
    const { experiment, settings, xs } = this;
    const series = experiment.series(settings);
    const cells = series.flatMap(({ key, name }) =>
      xs.flatMap((x) => {
        const { verdict, link, why } = this.cell(key, x);
        return verdict ? [{ row: name, x, verdict, link, why }] : [];
      }),
    );
    return [series.map(({ name }) => name), xs, cells];
  }

  /**
   * The verdict of a matrix cell, and a link to a run with the same verdict.
   * @param {string} series
   * @param {number} x
   */
  cell(series, x) {
    const { experiment, settings, results } = this;
    const sums = results.sums(series, x);
    const why = results.errors(series, x).join("; ") || undefined;
    if (!sums) return { verdict: why ? FAILED : null, link: "", why };
    const judge = (/** @type {import("./experiment.js").Figures} */ figures) =>
      experiment.verdict?.(figures, settings, series, x) ?? null;
    const verdict = judge(sums);
    const runs = results.runs(series, x);
    const typical = runs.find(({ figures }) => figures && judge(figures)?.words === verdict?.words);
    const link = typical ? this.linkTo(typical.spot) : "";
    // One run is enough for a bad verdict. Any other verdict needs all runs.
    if (verdict?.tone === "bad") return { verdict, link, why };
    return { verdict: why ? FAILED : runs.length < experiment.seeds ? OPEN : verdict, link, why };
  }

  /** @param {import("./experiment.js").Measure} measure */
  table(measure) {
    const { experiment, settings, results } = this;
    const series = experiment.series(settings);
    const rows = this.xs.map((x) => ({
      x,
      cells: series.map(({ key }) => {
        if (!experiment.xs(settings, key).includes(x)) return { text: "" };
        if (measure.matrix) {
          const { verdict, link, why } = this.cell(key, x);
          return verdict ? { text: `${verdict.mark} ${verdict.words}`, link, why } : { text: "…" };
        }
        const point = results.point(key, x, measure);
        const why = results.errors(key, x).join("; ") || undefined;
        if (point) return { text: figure(point.value), link: this.linkTo(point), why };
        return point === null ? { text: "none", why: this.whyNone(key, x, measure) } : { text: "…" };
      }),
    }));
    return { names: series.map(({ name }) => name), rows };
  }

  /** @param {string} series @param {number} x @param {import("./experiment.js").Measure} measure */
  whyNone(series, x, { missing = "No request got a response." }) {
    return this.results.errors(series, x).join("; ") || missing;
  }

  /** How to read the chart. @param {import("./experiment.js").Measure} measure */
  caption({ matrix, of }) {
    const runs = `${this.experiment.seeds} runs`;
    if (matrix) return `A cell shows the worst of ${runs}. Click it to open that run.`;
    if (of === "maximum")
      return `A point is the highest of ${runs}, and the bar behind it is their range. Click a point to open its run.`;
    if (of) return `A point is the ${of} of ${runs}. Click it to open the worst of them.`;
    return `A point is the median of ${runs}, and the bar behind it is their range. Click a point to open its run.`;
  }

  /** The findings as sentences; null for those whose measurements are missing. */
  get findings() {
    return this.experiment.findings.map((say) => this.sentence(say));
  }

  /** The answer in one sentence; null if its measurements are missing. @param {import("./experiment.js").Measure} measure */
  answer({ key }) {
    return this.sentence((measured, settings) => this.experiment.answer(measured, settings, key));
  }

  /** @param {Experiment["findings"][number]} say @returns {string | null} */
  sentence(say) {
    const { experiment, settings, results } = this;
    try {
      return say(measuredOf(results, experiment, settings), settings);
    } catch (error) {
      if (error instanceof Unmeasured) return null;
      throw error;
    }
  }

  /** The run that the page offers first. Its link is empty until it has a result. @param {import("./experiment.js").Measure} measure */
  featured(measure) {
    const [series, x] = this.experiment.featured(this.settings);
    const point = this.results.point(series, x, measure);
    const link = measure.matrix ? this.cell(series, x).link : point && this.linkTo(point);
    return { title: this.titleOf(series, x), link: link ?? "" };
  }

  /** The title of a run. @param {string} series @param {number} x */
  titleOf(series, x) {
    const { experiment, settings } = this;
    const name = experiment.series(settings).find(({ key }) => key === series)?.name;
    return `${name}. ${placeWords(experiment.x(settings), x)}`;
  }
}
