// Measures code that passes all checks, and the reference solution in the same runs. It draws both beside the target.

import { html, nothing } from "../../lib/dom.js";
import { errorWords } from "../../lib/notices.js";
import { seedsOf } from "./checks.js";
import { beats, checkOfTarget, meanCost } from "./cost.js";
import { textOf } from "./format.js";
import { inLanguage } from "./values.js";

/** @typedef {import("./cost.js").Cost} Cost */

/** @type {[figure: keyof Cost, name: string, unit: string][]} */
const ROWS = [
  ["messages", "Messages per request", ""],
  ["latency_ms", "Mean latency", " ms"],
];

export class Meter {
  /** Increases when the code changes, so that an outdated measurement can stop. */
  turn = 0;
  /** The cost of the current code. @type {Cost | null} */
  own = null;
  /** The costs of the reference solutions, by their code. @type {Map<string, Cost>} */
  references = new Map();
  /** Why the current code has no cost, or "". */
  errorText = "";

  /** @param {import("./page.js").ExercisesPage} page */
  constructor(page) {
    this.page = page;
  }

  get isBeaten() {
    const target = this.page.exercise?.target;
    return Boolean(this.own && target && beats(this.own, target));
  }

  get referenceCode() {
    const { exercise, language } = this.page;
    return textOf(exercise?.source[language] ?? "", "solution");
  }

  clear() {
    Object.assign(this, { own: null, errorText: "" });
    return ++this.turn;
  }

  async measure() {
    const { page, referenceCode } = this;
    const turn = this.clear();
    try {
      const own = await this.costOf(page.work.code, turn);
      const reference = this.references.get(referenceCode) ?? (await this.costOf(referenceCode, turn));
      if (turn !== this.turn || !reference) return;
      this.references.set(referenceCode, reference);
      this.own = own;
    } catch (error) {
      if (turn !== this.turn) return;
      this.errorText = `The measured run fails. ${errorWords(error)}`;
    }
    page.draw();
  }

  /** Runs one seed at a time, so that the checks of newer code need not wait. @param {string} code @param {number} turn */
  async costOf(code, turn) {
    const { exercise, language, grader } = this.page;
    if (!exercise?.target) return null;
    const check = checkOfTarget(exercise.target);
    const costs = [];
    for (const seed of seedsOf(check)) {
      if (turn !== this.turn) return null;
      const verdict = await grader.sandbox.ask("check", { exercise, check, language, code, seeds: [seed] });
      if (!verdict.cost) throw new Error(inLanguage(verdict, language).failure?.text);
      costs.push(verdict.cost);
    }
    return meanCost(costs);
  }

  /** @param {boolean} isGreen whether the latest verdicts all pass */
  statusWords(isGreen) {
    if (!isGreen) return "Your code is measured once all checks pass.";
    if (!this.own) return this.errorText || "Measuring…";
    return this.isBeaten ? "You beat the target." : "To beat the target, get both figures below it.";
  }

  /** @param {import("./cost.js").Target} target @param {boolean} isGreen @param {() => void} watch */
  draw({ below }, isGreen, watch) {
    const { own, errorText } = this;
    const reference = this.references.get(this.referenceCode);
    const row = (/** @type {typeof ROWS[number]} */ [figure, name, unit]) => {
      const text = (/** @type {Cost | null | undefined} */ cost) =>
        cost ? cost[figure].toFixed(1) + unit : "–";
      return html`<tr>
        <th scope="row">${name}</th>
        <td><strong>${text(own)}</strong></td>
        <td>${text(reference)}</td>
        <td>below ${below[figure]}${unit}</td>
      </tr>`;
    };
    return html`<div class="exercise-cost">
      <table aria-label="Your cost and the reference's, in the same runs">
        <tr>
          <td></td>
          ${["Yours", "Reference", "Target"].map((name) => html`<th scope="col">${name}</th>`)}
        </tr>
        ${ROWS.map(row)}
      </table>
      <div>
        <p role="status" class=${errorText ? "bad" : this.isBeaten ? "good" : nothing}>
          ${this.statusWords(isGreen)}
        </p>
        <button class="link" @click=${watch}>Watch a measured run</button>
      </div>
    </div>`;
  }
}
