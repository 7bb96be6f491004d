// The workbench: an exercise's text, an editor, the stage, and the checks that run while the learner types.

import { html, nothing, onFile, render, saveFile } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { counted } from "../../lib/format.js";
import { followPersistence, lastExport, mayBeDeleted, noteExport } from "../../lib/persistence.js";
import { prefer, preference } from "../../lib/preferences.js";
import { drawChecks, drawHelp, drawHunt, drawText } from "./drawing.js";
import { readExercise, textOf } from "./format.js";
import { Grader } from "./grader.js";
import { Hunter } from "./hunter.js";
import { StagePanel } from "./stage-panel.js";
import { WorkStore, readWorks } from "./work.js";
import { fetchText } from "../../protocols/custom/sandbox.js";
import { errorWords, notice } from "../../lib/notices.js";
import { onRoute, routeHash } from "../../run/links/route.js";

/** @typedef {import("./work.js").Work} Work */

const LANGUAGES = { python: "Python", javascript: "JavaScript" };
/** The pause in typing after which the checks run, in milliseconds. */
const PAUSE_MS = 250;
/** The preference for the language that was chosen last. */
const LANGUAGE = "exercises-language";

export class ExercisesPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.shelf = new WorkStore();
    /** @type {{ id: string, title: string }[]} */
    this.list = [];
    /** @type {Exercise | null} */
    this.exercise = null;
    /** @type {Language} */
    this.language = preference(LANGUAGE) === "javascript" ? "javascript" : "python";
    this.grader = new Grader(() => this.graded());
    this.hunter = new Hunter(() => this.draw());
    /** @type {import("./code-editor.js").CodeEditor | null} */
    this.editor = null;
    /** @type {Work} */
    this.work = { code: "", hints: 0, shown: false, passed: [] };
    /** The ID of the exercise that the learner chose last. */
    this.wanted = "";
    this.panel = new StagePanel(this);
    this.stage = this.panel.stage;
    this.draw();
    onRoute(() => this.stage.pause());
    followPersistence(() => this.draw());
    this.shelf.onChange(() => {
      if (this.exercise && this.savedWork(this.exercise).code !== this.work.code) this.turn(this.language);
    });
  }

  /** @param {Route} route */
  async go(route) {
    document.title = "Exercises · Synod";
    try {
      if (this.list.length === 0) this.list = JSON.parse(await read("index.json"));
      if (!this.editor) {
        const { CodeEditor } = await import("./code-editor.js");
        this.editor = new CodeEditor(
          /** @type {HTMLElement} */ (this.host.querySelector(".exercise-editor")),
          (code) => this.typed(code),
        );
      }
      const exists = this.list.some(({ id }) => id === route.lesson);
      if (route.lesson !== null && !exists)
        notice(`There is no exercise “${route.lesson}” here.`, { bad: true, stays: true });
      const id = (exists ? route.lesson : this.exercise?.id) ?? this.list[0].id;
      this.wanted = id;
      if (id !== this.exercise?.id) await this.open(id);
    } catch (error) {
      notice(`The exercise cannot be opened. ${errorWords(error)}`, { bad: true, stays: true });
    }
  }

  /** @param {string} id */
  async open(id) {
    const exercise = await readExercise(id, read);
    if (id !== this.wanted) return;
    this.exercise = exercise;
    this.turn(this.language);
  }

  /** Switches to a language, and shows the learner's work in it. @param {Language} language */
  turn(language) {
    const { exercise } = this;
    if (!exercise) return;
    this.language = language;
    this.panel.clear();
    prefer(LANGUAGE, language);
    this.work = this.savedWork(exercise);
    this.editor?.show(this.work.code, language);
    this.grade(0);
    this.draw();
  }

  /** The saved work, or else the starter. @param {Exercise} exercise @returns {Work} */
  savedWork({ id, source }) {
    const code = textOf(source[this.language], "starter");
    return this.shelf.workOn(id, this.language) ?? { code, hints: 0, shown: false, passed: [] };
  }

  /** @param {string} code */
  typed(code) {
    const linesMoved = code.split("\n").length !== this.work.code.split("\n").length;
    this.work.code = code;
    this.keep();
    this.grade(PAUSE_MS);
    if (linesMoved) this.draw(); // the “Go to” links hold line numbers
  }

  keep() {
    if (this.exercise && !this.shelf.keep(this.exercise.id, this.language, this.work))
      notice("Your code cannot be saved in this browser. Export it before you leave.", { bad: true });
  }

  /** @param {number} after_ms */
  grade(after_ms) {
    this.hunter.stop();
    if (this.exercise) this.grader.grade(this.exercise, this.language, this.work.code, after_ms);
  }

  /** Called when grading begins, and after each check. */
  graded() {
    const { exercise, grader } = this;
    if (!exercise) return;
    // The saved work keeps the previous results until all checks have finished.
    if (grader.state === "done") {
      this.work.passed = grader.verdicts.filter(({ passed }) => passed).map(({ name }) => name);
      // Do not save unedited starter code, and do not overwrite newer code from another tab.
      if (this.shelf.workOn(exercise.id, this.language)?.code === this.work.code) this.keep();
    }
    this.editor?.mark(grader.verdicts.find(({ failure }) => failure?.line)?.failure);
    this.draw();
    // The stage waits for the first verdict, so that it does not delay it.
    if (grader.verdicts.length > 0) void this.panel.preview();
  }

  export() {
    if (this.shelf.isEmpty) return notice("There is nothing to export yet. Write some code first.");
    saveFile("synod-exercises.json", this.shelf.toFile());
    noteExport("exercises");
    this.draw();
  }

  reset() {
    if (!this.exercise || !confirm("Start this exercise over? Your code for it is deleted.")) return;
    this.shelf.keep(this.exercise.id, this.language, null);
    this.turn(this.language);
  }

  /** @param {File | undefined} file */
  async import(file) {
    if (!file) return;
    try {
      const known = this.list.map(({ id }) => id);
      const { works, left } = readWorks(await file.text(), known);
      const replaced = this.shelf
        .differing(works)
        .map((id) => this.list.find((it) => it.id === id)?.title ?? id);
      if (
        replaced.length > 0 &&
        !confirm(`This replaces your code for: ${replaced.join(", ")}. Import the file?`)
      )
        return;
      this.shelf.take(works);
      const imported = `${counted(Object.keys(works).length, "exercise")} imported.`;
      notice([imported, ...left].join(" "), { bad: left.length > 0 });
      this.turn(this.language);
    } catch (error) {
      notice(errorWords(error), { bad: true });
    }
  }

  /** Shows one more hint, or the solution. @param {Partial<Work>} change */
  help(change) {
    Object.assign(this.work, change);
    this.keep();
    this.draw();
  }

  /**
   * Draws the storage warning. It takes up space even while hidden, so that typing does not move the editor.
   */
  drawStorage() {
    if (!mayBeDeleted()) return nothing;
    const when = lastExport("exercises");
    return html`<p class="note exercise-storage ${this.shelf.isEmpty ? "unused" : ""}">
      The browser may delete your work.
      ${when ? `Last exported on ${when}.` : "You have not exported it yet."}
    </p>`;
  }

  draw() {
    const { exercise, work, grader, language, panel } = this;
    const goTo = (/** @type {number} */ line) => this.editor?.goTo(line);
    render(
      html`<main class="exercises">
        <nav class="exercise-list" aria-label="Exercises">
          ${this.list.map(
            ({ id, title }, place) =>
              html`<a
                class="pick"
                href=${routeHash("exercises", { lesson: id })}
                aria-current=${id === exercise?.id ? "page" : nothing}
                >${place + 1} ${title}</a
              >`,
          )}
        </nav>
        <section class="exercise-task" aria-label="The task">
          ${exercise ? drawText(exercise, grader, language, work.code, goTo) : html`<h1>Loading the exercises</h1>`}
        </section>
        <section class="exercise-code" aria-label="Your code">
          <div class="exercise-bar">
            ${choice("Language", language, Object.entries(LANGUAGES), (chosen) => this.turn(/** @type {Language} */ (chosen)))}
            <button @click=${() => this.export()}>Export</button>
            <label class="pick file"
              >Import<input
                class="hidden"
                type="file"
                accept=".json,application/json"
                @change=${onFile((file) => this.import(file))}
            /></label>
            <button @click=${() => this.reset()}>Start over</button>
          </div>
          ${this.drawStorage()}
          <div class="exercise-editor"></div>
          ${exercise ? drawHelp(exercise, language, work, grader, (change) => this.help(change)) : nothing}
        </section>
        <section class="exercise-checks" aria-label="Checks">
          ${
            exercise
              ? drawChecks(exercise, grader, panel.watched, {
                  watch: (name) => void panel.watch(name),
                  goTo,
                })
              : nothing
          }
          ${
            exercise?.hunt
              ? drawHunt(exercise.hunt, this.hunter, {
                  start: () => void this.hunter.start(exercise, language, work.code),
                  stop: () => {
                    this.hunter.stop();
                    this.draw();
                  },
                  watch: () => void panel.show("Hunt", async () => this.hunter.verdict ?? {}),
                })
              : nothing
          }
        </section>
        ${panel.draw()}
      </main>`,
      this.host,
    );
  }
}

const read = (/** @type {string} */ path) => fetchText(`exercises/${path}`);
