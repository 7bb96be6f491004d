// Measures code that passes the quick checks, and the reference solution in the same runs. It draws both beside the target.

import { html, nothing } from "../../lib/dom.js";
import { beats, checkOfTarget, measure, scenarioOf, textOf } from "../engine.js";
import { standingOf } from "./standing.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "code" | "draw" | "exercise" | "grader" | "hunter" | "language" | "panel"
 * >} Workbench
 */
/** @typedef {import("../engine.js").Cost} Cost */

/** @type {[figure: keyof Cost, name: string, unit: string][]} */
const ROWS = [
  ["messages", "Messages per request", ""],
  ["latency_ms", "Mean latency", " ms"],
];

export class Meter {
  /** The cost of the current code. @type {Cost | null} */
  own = null;
  /** The costs of the reference solutions, by their code. @type {Map<string, Cost>} */
  references = new Map();
  /** Why the current code has no cost, or "". */
  errorText = "";

  /** @param {Workbench} workbench */
  constructor(workbench) {
    this.workbench = workbench;
  }

  /** Low figures count only once the deep search has found no fault. */
  get isBeaten() {
    const { exercise, grader, hunter } = this.workbench;
    if (!this.own || !exercise?.target || !beats(this.own, exercise.target)) return false;
    return standingOf(exercise, grader, hunter).phase === "done";
  }

  get referenceCode() {
    const { exercise, language } = this.workbench;
    return textOf(exercise?.source[language] ?? "", "solution");
  }

  clear() {
    Object.assign(this, { own: null, errorText: "" });
  }

  async measure() {
    const { workbench, referenceCode } = this;
    const { turn } = workbench.grader;
    const own = await this.costOf(workbench.code, turn);
    const reference = own && (this.references.get(referenceCode) ?? (await this.costOf(referenceCode, turn)));
    if (reference) this.references.set(referenceCode, reference);
    if (turn !== workbench.grader.turn) return;
    this.own = own;
    workbench.draw();
  }

  /** Returns null if a run fails, or if the learner edits the code meanwhile. @param {string} code @param {number} turn */
  async costOf(code, turn) {
    const { exercise, language, grader } = this.workbench;
    if (!exercise?.target) return null;
    const { cost, failure } = await measure(exercise.target, (check, seed) =>
      grader.check(turn, exercise, check, language, code, seed),
    );
    if (turn !== grader.turn) return null;
    if (failure) this.errorText = `The measured run fails. ${failure.text}`;
    return cost ?? null;
  }

  /** @param {import("../engine.js").Target} target @param {import("./standing.js").Phase} phase */
  statusWords(target, phase) {
    if (phase === "fails") return "The target counts once all checks pass.";
    if (!this.own) return this.errorText || "Measuring…";
    if (!target.below) return target.why;
    if (!beats(this.own, target)) return "To beat the target, get both figures below it.";
    return this.isBeaten
      ? "You beat the target."
      : "These figures count once the deep search has found no fault.";
  }

  /** @param {import("../engine.js").Target} target */
  watch(target) {
    const { exercise, language, code, panel } = this.workbench;
    if (!exercise) return;
    const scenario = scenarioOf(exercise, checkOfTarget(target), language, code);
    void panel.show("Measured run", async () => ({ scenario }));
  }

  /** @param {import("../engine.js").Target} target @param {import("./standing.js").Phase} phase */
  draw(target, phase) {
    const { below } = target;
    const { own, errorText } = this;
    const reference = this.references.get(this.referenceCode);
    const row = (/** @type {typeof ROWS[number]} */ [figure, name, unit]) => {
      const text = (/** @type {Cost | null | undefined} */ cost) =>
        cost ? cost[figure].toFixed(1) + unit : "–";
      return html`<tr>
        <th scope="row">${name}</th>
        <td><strong>${text(own)}</strong></td>
        <td>${text(reference)}</td>
        ${below ? html`<td>below ${below[figure]}${unit}</td>` : nothing}
      </tr>`;
    };
    return html`<div class="exercise-card exercise-cost">
      <table aria-label="Your cost and the reference's, in the same runs">
        <tr>
          <td></td>
          ${["Yours", "Reference", ...(below ? ["Target"] : [])].map((name) => html`<th scope="col">${name}</th>`)}
        </tr>
        ${ROWS.map(row)}
      </table>
      <div class="exercise-acts">
        <p role="status" class=${errorText ? "bad" : this.isBeaten ? "good" : nothing}>
          ${this.statusWords(target, phase)}
        </p>
        <button class="link" @click=${() => this.watch(target)}>Watch a measured run</button>
      </div>
    </div>`;
  }
}
