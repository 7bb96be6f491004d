// The workbench: an exercise's text, an editor, the stage, and the checks that run while the learner types.

import { html, nothing, onFile, render, saveFile } from "../../lib/dom.js";
import { choice, tick } from "../../lib/fields.js";
import { counted } from "../../lib/format.js";
import { followPersistence, lastExport, mayBeDeleted, noteExport } from "../../lib/persistence.js";
import { prefer, preference } from "../../lib/preferences.js";
import { checkOfTarget } from "./cost.js";
import { drawChecks, drawHunt } from "./drawing.js";
import { exerciseFor, scenarioOf } from "./format.js";
import { Grader } from "./grader.js";
import { Guide } from "./guide.js";
import { drawHelp, drawHelpButtons } from "./help.js";
import { Hunter } from "./hunter.js";
import { Meter } from "./meter.js";
import { MisplacedClass } from "./misplaced-class.js";
import { linkedPart } from "./parts.js";
import { readExercise } from "./read.js";
import { StagePanel } from "./stage-panel.js";
import { inStyle, languageOf, starterWork, styleOf, stylesOf } from "./styles.js";
import { drawExerciseMenu, drawReference, drawSteps, drawTask } from "./task.js";
import { WorkStore, readWorks } from "./work.js";
import { fetched } from "../../protocols/custom/python-files.js";
import { decodeText, fileText } from "../../lib/encoding.js";
import { errorWords, notice } from "../../lib/notices.js";
import { onRoute } from "../../run/links/route.js";

/** @typedef {import("./work.js").Work} Work */
/** @typedef {import("./styles.js").Style} Style */

/** The pause in typing after which the checks run, in milliseconds. */
const PAUSE_MS = 250;
/** The preference for the style that was chosen last. */
const LANGUAGE = "exercises-language";

export class ExercisesPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.shelf = new WorkStore();
    /** @type {{ id: string, title: string }[]} */
    this.list = [];
    /** The exercise with all its styles. @type {Exercise | null} */
    this.whole = null;
    /** The form of the exercise that fits the code. @type {Exercise | null} */
    this.exercise = null;
    const preferred = preference(LANGUAGE);
    /** The style in which an exercise without saved work begins. @type {Style} */
    this.preferred = preferred === "javascript" || preferred === "class" ? preferred : "python";
    this.language = languageOf(this.preferred);
    this.grader = new Grader(() => this.graded());
    this.hunter = new Hunter(() => this.draw());
    /** @type {import("./code-editor.js").CodeEditor | null} */
    this.editor = null;
    /** @type {Work} */
    this.work = { code: "", hints: 0, shown: false, passed: [] };
    /** The ID of the exercise that the learner chose last. */
    this.wanted = "";
    this.guide = new Guide(this);
    this.meter = new Meter(this);
    this.misplaced = new MisplacedClass(this, read);
    this.panel = new StagePanel(this);
    this.stage = this.panel.stage;
    this.draw();
    onRoute(() => this.stage.pause());
    followPersistence(() => this.draw());
    this.shelf.onChange(() => {
      if (this.whole && this.savedWork(this.whole).code !== this.work.code) this.turn(this.language);
    });
  }

  /** @param {Route} route */
  async go(route) {
    document.title = "Exercises · Synod";
    try {
      if (this.list.length === 0) this.list = JSON.parse(decodeText(await read("index.json")));
      if (!this.editor) {
        const { CodeEditor } = await import("./code-editor.js");
        this.editor = new CodeEditor(
          /** @type {HTMLElement} */ (this.host.querySelector(".exercise-editor")),
          (code, isReplaced) => this.typed(code, isReplaced),
        );
      }
      const exists = this.list.some(({ id }) => id === route.lesson);
      if (route.lesson !== null && !exists)
        notice(`There is no exercise “${route.lesson}” here.`, { bad: true, stays: true });
      const { works } = this.shelf;
      const begun = this.list.find(({ id }) => works[id]);
      const id = (exists ? route.lesson : this.exercise?.id) ?? (begun ?? this.list[0]).id;
      this.wanted = id;
      if (id !== this.exercise?.id) await this.open(id);
      if (route.part !== null && route.lesson === this.exercise?.id) this.openPart(route.part);
    } catch (error) {
      notice(`The exercise cannot be opened. ${errorWords(error)}`, { bad: true, stays: true });
    }
  }

  /** @param {string} id */
  async open(id) {
    const exercise = await readExercise(id, read);
    if (id !== this.wanted) return;
    this.whole = exercise;
    this.turn(this.language);
  }

  /** @param {string} name of a part in a link */
  openPart(name) {
    const part = linkedPart(this.guide.parts, name);
    if (part) this.choose(part);
    else notice(`This exercise has no part “${name}”.`, { bad: true, stays: true });
  }

  /** Switches to a language, and shows the learner's work in it. @param {Language} language */
  turn(language) {
    const { whole } = this;
    if (!whole) return;
    this.language = language;
    if (languageOf(this.preferred) !== language) this.preferred = language;
    this.panel.clear();
    this.misplaced.withdraw();
    prefer(LANGUAGE, this.preferred);
    this.work = this.savedWork(whole);
    this.exercise = exerciseFor(whole, language, this.work.code);
    this.editor?.show(this.work.code, language);
    this.guide.open(this.exercise);
    this.grade(0);
    this.draw();
  }

  /** Switches to a language, or between the two styles of Python. @param {Style} style */
  chooseStyle(style) {
    const { whole, shelf } = this;
    const language = languageOf(style);
    const saved = whole && shelf.workOn(whole.id, language);
    if (saved) shelf.keep(whole.id, language, inStyle(whole, saved, style));
    this.preferred = style;
    this.turn(language);
  }

  /** @returns {Style} */
  get style() {
    return this.whole ? styleOf(this.whole, this.language, this.work.code) : this.language;
  }

  /** Follows code that begins or ceases to define the exercise's class. Returns whether it has. */
  refit() {
    const fitting = this.whole && exerciseFor(this.whole, this.language, this.work.code);
    if (!fitting || fitting === this.exercise) return false;
    this.exercise = fitting;
    this.work.passed = [];
    this.panel.clear();
    this.editor?.fold([]);
    this.guide.divide(fitting);
    return true;
  }

  /** The saved work, or else the starter. @param {Exercise} exercise @returns {Work} */
  savedWork(exercise) {
    return this.shelf.workOn(exercise.id, this.language) ?? starterWork(exercise, this.preferred);
  }

  /** @param {string} code @param {boolean} isReplaced whether nothing of the earlier code is left */
  typed(code, isReplaced) {
    const linesMoved = code.split("\n").length !== this.work.code.split("\n").length;
    const before = { ...this.work };
    this.work.code = code;
    const isRefitted = this.refit();
    this.misplaced.edited(before);
    this.guide.edited(isReplaced);
    this.keep();
    this.grade(PAUSE_MS);
    // The earlier verdicts say nothing about entirely different code.
    if (isReplaced) this.grader.former = [];
    if (linesMoved || isRefitted) this.draw(); // the “Go to” links hold line numbers
  }

  keep() {
    if (this.exercise && !this.shelf.keep(this.exercise.id, this.language, this.work))
      notice("Your code cannot be saved in this browser. Export it before you leave.", { bad: true });
  }

  /** @param {number} after_ms */
  grade(after_ms) {
    this.hunter.stop();
    this.meter.clear();
    const { exercise, language, work, guide } = this;
    if (exercise) this.grader.grade(exercise, language, work.code, after_ms, guide.part?.number);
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
      if (grader.verdicts.every(({ passed }) => passed)) void this.meter.measure();
    }
    this.guide.follow();
    this.markFailure();
    this.draw();
    // The stage waits for the first verdict, so that it does not delay it.
    if (grader.verdicts.length > 0) void this.panel.preview();
  }

  /** Marks the line of the first failure among the checks that the page shows. */
  markFailure() {
    const { grader } = this;
    const finished = this.guide.checks.filter(({ name }) => !grader.isPending(name));
    this.editor?.mark(finished.map(({ name }) => grader.verdictOf(name)?.failure).find((it) => it?.line));
  }

  /** @param {import("./parts.js").Part} part */
  choose(part) {
    this.guide.moveTo(part);
    this.markFailure();
    this.draw();
  }

  /** Moves to a part, and the focus to its heading. @param {import("./parts.js").Part} part */
  goOn(part) {
    this.choose(part);
    this.host.querySelector("h1")?.focus();
  }

  export() {
    if (this.shelf.isEmpty) return notice("There is nothing to export yet. Write some code first.");
    saveFile("synod-exercises.json", this.shelf.toFile());
    noteExport("exercises");
    this.draw();
  }

  reset() {
    const { whole, style } = this;
    if (!whole || !confirm("Start this exercise over? Your code for it is deleted.")) return;
    const { set_aside } = this.work;
    this.shelf.keep(whole.id, this.language, set_aside ? { ...starterWork(whole, style), set_aside } : null);
    this.preferred = style;
    this.turn(this.language);
  }

  /** @param {File | undefined} file */
  async import(file) {
    if (!file) return;
    try {
      const known = this.list.map(({ id }) => id);
      const { works, left } = readWorks(await fileText(file), known);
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
    this.guide.follows = false;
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

  drawHead() {
    const { guide } = this;
    const toggleAll = () => {
      guide.toggleAll();
      this.draw();
    };
    return html`<div class="exercise-head">
      ${drawExerciseMenu(this)} ${drawSteps(this)}
      <div>
        ${guide.part ? tick("All code", guide.showsAll, toggleAll, { title: "Unfold the given code" }) : nothing}
        ${choice("Language", this.style, stylesOf(this.whole), (chosen) => this.chooseStyle(/** @type {Style} */ (chosen)))}
      </div>
    </div>`;
  }

  drawBar() {
    return html`<div class="exercise-bar">
      ${this.exercise ? drawHelpButtons(this.exercise, this) : nothing} ${this.drawStorage()}
      <div>
        <button class="quiet" @click=${() => this.export()}>Export</button>
        <label class="pick file"
          >Import<input
            class="hidden"
            type="file"
            accept=".json,application/json"
            @change=${onFile((file) => this.import(file))}
        /></label>
        <button class="quiet" @click=${() => this.reset()}>Start over</button>
      </div>
    </div>`;
  }

  /** Draws the checks of the current part. Once all checks pass, the cost comes first. @param {Exercise} exercise */
  drawResults(exercise) {
    const { grader, guide, hunter, meter, panel, language, work } = this;
    const { target, hunt } = exercise;
    const isGreen = exercise.checks.every(({ name }) => grader.verdictOf(name)?.passed);
    const watchCost = () => {
      const scenario = target && scenarioOf(exercise, checkOfTarget(target), language, work.code);
      void panel.show("Measured run", async () => ({ scenario }));
    };
    const hunting = {
      start: () => void hunter.start(exercise, language, work.code),
      stop: () => {
        hunter.stop();
        this.draw();
      },
      watch: () => void panel.show("Hunt", async () => hunter.verdict ?? {}),
    };
    return html`${target && (isGreen || guide.part?.isTarget) ? meter.draw(target, isGreen, watchCost) : nothing}
    ${drawChecks({ ...exercise, checks: this.guide.checks }, grader, panel.watched, {
      watch: (name) => void panel.watch(name),
      goTo: (line) => this.editor?.goTo(line),
    })}
    ${hunt ? drawHunt(hunt, hunter, hunting) : nothing} ${drawReference(exercise, language)}`;
  }

  draw() {
    const { exercise } = this;
    render(
      html`<main class="exercises">
        <div class="exercise-work">
          ${this.drawHead()}
          <section class="exercise-task" aria-label="The task">
            ${exercise ? drawTask(exercise, this) : html`<h1>Loading the exercises</h1>`}
          </section>
          <section class="exercise-code" aria-label="Your code">
            <div class="exercise-editor"></div>
            ${this.drawBar()}
          </section>
        </div>
        <section class="exercise-checks" aria-label="Hints and checks">
          ${exercise ? [drawHelp(exercise, this), this.drawResults(exercise)] : nothing}
        </section>
        ${this.panel.draw()}
      </main>`,
      this.host,
    );
  }
}

const read = async (/** @type {string} */ path) =>
  new Uint8Array(await (await fetched(`exercises/${path}`)).arrayBuffer());
