// The learner's own test lines, which the checks skip. The editor marks them, and a button runs them once.

import { html, nothing } from "../../lib/dom.js";
import { errorWords } from "../../lib/notices.js";
import { withPlaces } from "../code/bundle.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "code" | "draw" | "editor" | "exercise" | "grader" | "lineWords"
 * >} Workbench
 */

export class TestLines {
  /** Whether the code has such lines. */
  exist = false;
  /** The code whose lines were sought last. */
  sought = "";
  /** What they print; null while they run. @type {{ code: string, result: import("../engine.js").RunByHand | null } | null} */
  output = null;

  /** @param {Workbench} workbench */
  constructor(workbench) {
    this.workbench = workbench;
  }

  /** Call this when the editor gets another work. */
  clear() {
    Object.assign(this, { exist: false, sought: "", output: null });
  }

  /** Finds and marks the lines. It waits for the first verdict, so that it does not delay it. */
  async find() {
    const { workbench } = this;
    const { code, grader, exercise } = workbench;
    if (code === this.sought || (exercise?.isClass && !(grader.sandbox.hasPython && grader.hasRun))) return;
    this.sought = code;
    // Code with a syntax error keeps its marks.
    const lines = exercise?.isClass ? await grader.sandbox.ask("skippedLines", code).catch(() => null) : [];
    if (!lines || code !== workbench.code) return;
    this.exist = lines.length > 0;
    workbench.editor?.markSkipped(lines.map(([first, last]) => ({ first, last })));
    workbench.draw();
  }

  async run() {
    const { workbench } = this;
    const { sandbox } = workbench.grader;
    /** @type {NonNullable<TestLines["output"]>} */
    const output = (this.output = { code: workbench.code, result: null });
    workbench.draw();
    try {
      await sandbox.load("python");
      output.result = await sandbox.ask("runByHand", workbench.code);
    } catch (error) {
      output.result = { prints: [], error: { text: errorWords(error), line: null } };
    }
    workbench.draw();
  }

  drawButton() {
    if (!this.exist) return nothing;
    return html`<button class="quiet" @click=${() => this.output?.result !== null && void this.run()}>
      Run the test lines
    </button>`;
  }

  drawOutput() {
    const { workbench, output } = this;
    if (!output) return nothing;
    const { prints = [], error } = output.result ?? {};
    const close = () => {
      this.output = null;
      workbench.draw();
    };
    const empty = output.result
      ? "They have ended without output. To see a value, print it."
      : "They are running…";
    const where = error?.line ? `${workbench.lineWords(error.line)}: ` : "";
    return html`<section class="exercise-card exercise-output" aria-label="What the test lines print">
      <div tabindex="0" role="log">
        ${output.code === workbench.code ? nothing : html`<p class="soft">The code has changed since this run.</p>`}
        ${prints.length > 0 ? html`<pre>${prints.join("\n")}</pre>` : error ? nothing : html`<p class="soft">${empty}</p>`}
        ${error ? html`<p class="bad">${where}${withPlaces(error.text, workbench.code)}</p>` : nothing}
      </div>
      <button class="link" @click=${close}>Close</button>
    </section>`;
  }
}
