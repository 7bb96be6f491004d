// The learner's own test lines, which the checks skip. The editor marks them, and a button runs them once.

import { html, nothing } from "../../lib/dom.js";
import { errorWords } from "../../lib/notices.js";
import { withPlaces } from "../runtime/bundle.js";

export class TestLines {
  /** Whether the code has such lines. */
  exist = false;
  /** The code whose lines were sought last. */
  sought = "";
  /** What they print; null while they run. @type {{ code: string, result: ReturnType<typeof import("../runtime/by-hand.js").runByHand> | null } | null} */
  output = null;

  /** @param {import("./page.js").ExercisesPage} page */
  constructor(page) {
    this.page = page;
  }

  /** Call this when the editor gets another work. */
  clear() {
    Object.assign(this, { exist: false, sought: "", output: null });
  }

  /** Finds and marks the lines. It waits for the first verdict, so that it does not delay it. */
  async find() {
    const { page } = this;
    const { code, grader, exercise } = page;
    if (code === this.sought || (exercise?.isClass && !(grader.sandbox.hasPython && grader.hasRun))) return;
    this.sought = code;
    // Code with a syntax error keeps its marks.
    const lines = exercise?.isClass ? await grader.sandbox.ask("skippedLines", code).catch(() => null) : [];
    if (!lines || code !== page.code) return;
    this.exist = lines.length > 0;
    page.editor?.markSkipped(lines.map(([first, last]) => ({ first, last })));
    page.draw();
  }

  async run() {
    const { page } = this;
    const { sandbox } = page.grader;
    /** @type {NonNullable<TestLines["output"]>} */
    const output = (this.output = { code: page.code, result: null });
    page.draw();
    try {
      await sandbox.load("python");
      output.result = await sandbox.ask("runByHand", page.code);
    } catch (error) {
      output.result = { prints: [], error: { text: errorWords(error), line: null } };
    }
    page.draw();
  }

  drawButton() {
    if (!this.exist) return nothing;
    return html`<button class="quiet" @click=${() => this.output?.result !== null && void this.run()}>
      Run the test lines
    </button>`;
  }

  drawOutput() {
    const { page, output } = this;
    if (!output) return nothing;
    const { prints = [], error } = output.result ?? {};
    const close = () => {
      this.output = null;
      page.draw();
    };
    const empty = output.result
      ? "They have ended without output. To see a value, print it."
      : "They are running…";
    const where = error?.line ? `${page.lineWords(error.line)}: ` : "";
    return html`<section class="exercise-card exercise-output" aria-label="What the test lines print">
      <div tabindex="0" role="log">
        ${output.code === page.code ? nothing : html`<p class="soft">The code has changed since this run.</p>`}
        ${prints.length > 0 ? html`<pre>${prints.join("\n")}</pre>` : error ? nothing : html`<p class="soft">${empty}</p>`}
        ${error ? html`<p class="bad">${where}${withPlaces(error.text, page.code)}</p>` : nothing}
      </div>
      <button class="link" @click=${close}>Close</button>
    </section>`;
  }
}
