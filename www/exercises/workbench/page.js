// The exercises' page. It lays out the panels of the workbench, which has the state and the commands (workbench.js).

import { html, nothing, render } from "../../lib/dom.js";
import { choice, tick } from "../../lib/fields.js";
import { changeStyles } from "./change.js";
import { drawChange, drawChangeTask } from "./change-view.js";
import { drawRequirements } from "./requirements.js";
import { drawResults, drawStatus } from "./results.js";
import { stylesOf } from "../common/styles.js";
import { drawSyntaxError } from "./syntax-error.js";
import { drawAbout, drawExerciseMenu, drawSteps, drawTask } from "./task.js";
import { notice } from "../../lib/notices.js";
import { isStored } from "../../lib/work/store.js";
import { Workbench } from "./workbench.js";
import "./exercises.css";
import "./code-editor.css";
import "./stage.css";
import "./walk/walk.css";

/** @import { Exercise } from "../engine.js" */
/** @import { Style } from "../common/styles.js" */

export class ExercisesPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.workbench = new Workbench(host, () => this.draw());
    // For users' scripts (docs/reference/links.md), and for opening files.
    const { hunter, grader, stage, files } = this.workbench;
    Object.assign(this, { hunter, grader, stage, files });
    this.draw();
    this.workbench.panes.observe(/** @type {Element} */ (host.querySelector("main")));
    addEventListener("keydown", (event) => this.press(event));
  }

  get editor() {
    return this.workbench.editor;
  }

  /** @param {Route} route */
  go(route) {
    return this.workbench.go(route);
  }

  /** The browser would search only the lines in view, and save the page. @param {KeyboardEvent} event */
  press(event) {
    const { workbench } = this;
    const { key, ctrlKey, metaKey, altKey, shiftKey, target } = event;
    if (this.host.hidden || !(ctrlKey || metaKey) || altKey || shiftKey || event.defaultPrevented) return;
    const isReading = target instanceof Element && target.closest(".exercise-pane, .exercise-run, dialog");
    if (key === "f" && !isReading) workbench.editor?.find();
    else if (key === "s") void this.tellOfStorage();
    else return;
    event.preventDefault();
  }

  async tellOfStorage() {
    const way = this.workbench.change ? "“Share the change” makes a link" : "“Save” writes it to a file";
    if (await isStored()) notice(`Your code is kept in this browser as you type. ${way}.`);
    else notice(`This browser cannot store your code. ${way}.`, { bad: true });
  }

  drawHead() {
    const { workbench } = this;
    const { guide } = workbench;
    const toggleAll = () => {
      guide.toggleAll();
      workbench.draw();
    };
    const styles = workbench.change ? changeStyles(workbench.change.original) : stylesOf(workbench.whole);
    return html`<div class="exercise-head">
      ${drawExerciseMenu(workbench)} ${drawSteps(workbench)}
      <div>
        ${guide.part ? tick("All code", guide.showsAll, toggleAll, { title: "Unfold the given code" }) : nothing}
        ${choice("Language", workbench.style, styles, (chosen) => workbench.chooseStyle(/** @type {Style} */ (chosen)), { disabled: !workbench.whole })}
      </div>
    </div>`;
  }

  drawBar() {
    const { workbench } = this;
    const { files } = workbench;
    const drawOwn = () =>
      html`${files.drawButtons()}
        <button class="quiet" @click=${() => workbench.reset()}>Reset</button>
        ${files.drawStorage()}`;
    return html`<div class="exercise-bar">
      <button
        class="quiet"
        title="Find and replace"
        aria-keyshortcuts="Control+F Meta+F"
        @click=${() => workbench.editor?.find()}
      >
        Find
      </button>
      ${workbench.testLines.drawButton()} ${workbench.change ? nothing : drawOwn()}
    </div>`;
  }

  draw() {
    const { workbench } = this;
    const { exercise, change, panes, panel } = workbench;
    const { syntaxError } = workbench.grader;
    const drawPanes = (/** @type {Exercise} */ it) => [
      panes.drawPane("checks", () => [
        change ? drawChange(change, workbench) : nothing,
        syntaxError ? drawSyntaxError(syntaxError, it, workbench) : drawResults(it, workbench),
      ]),
      panes.drawPane("requirements", () => drawRequirements(it, workbench)),
      panes.drawPane("about", () => drawAbout(it, workbench.language)),
    ];
    render(
      html`<main
        class="exercises ${panes.isRunApart ? "run-apart" : ""}"
        style="--editor-share: ${panes.divider.share}%"
      >
        ${this.drawHead()}
        <section
          class="exercise-task ${panes.current === "checks" ? "" : "covered"}"
          aria-label="The task"
          tabindex=${panes.current === "checks" ? 0 : nothing}
        >
          ${change ? drawChangeTask(change) : exercise ? drawTask(exercise, workbench) : html`<h1>Loading the exercises</h1>`}
        </section>
        <section class="exercise-code" aria-label="Your code">
          <div class="exercise-editor"></div>
          ${exercise ? drawStatus(exercise, workbench) : nothing} ${panel.drawWalk()}
          ${workbench.testLines.drawOutput()} ${this.drawBar()}
        </section>
        ${panes.divider.draw()} ${exercise ? [panes.drawTabs(), drawPanes(exercise)] : nothing}
        ${panes.drawRun(panel.draw())}
      </main>`,
      this.host,
    );
  }
}
