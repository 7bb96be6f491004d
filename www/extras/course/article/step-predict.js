// A step that stops a run and asks what will happen. It opens at the question, below a list of what has led there. The
// reader answers by pointing in the picture.

import { html, nothing } from "../../../lib/dom.js";
import { Figure } from "./figure.js";
import { GuidedRun } from "./guided-run.js";
import { inline } from "./prose.js";
import { drawCaptions, printTour } from "./step-watch.js";
import { StepView } from "./step.js";
import { placeAnswer } from "./target.js";
import { drawTourControls } from "./tour-controls.js";

/** @typedef {import("./types").Guess} Guess */

/** @param {import("./types").Stop[]} stops those before the question */
const drawStory = (stops) =>
  stops.length > 0
    ? html`<ol class="article-so-far" aria-label="What has happened so far">
        ${stops.map(({ say }) => html`<li>${inline(say)}</li>`)}
      </ol>`
    : nothing;

export class PredictStep extends StepView {
  data = /** @type {import("./types").Prediction} */ (this.step.predict);
  /** @type {Figure | null} */
  figure = null;
  /** The reader's guesses since the page opened, the latest last. @type {Guess[]} */
  guessed = [];
  /** Whether the last frame showed the targets. */
  hadTargets = false;

  begin() {
    /** @type {Figure} */
    const figure = (this.figure = new Figure(this.box, {
      caption: (say) => this.drawCaption(say),
      drawn: () => this.focusTargets(),
      overlay: (drawing) => this.drawTargets(drawing),
      bar: () => html`${this.drawOtherGuesses()} ${drawTourControls(figure)}`,
    }));
    const run = new GuidedRun(this.context.source, this.data, [...this.path, "predict"]);
    run.tour.goTo(run.tour.limit);
    if (this.isOpen) run.unlock();
    figure.show(run, this.rulesOf(this.data));
  }

  get run() {
    return /** @type {GuidedRun} */ (this.figure?.shown);
  }

  get isAtQuestion() {
    return this.run.tour.index === this.data.stops.length - 1;
  }

  get isAnswered() {
    return this.guessed.some((guess) => this.run.isRight(guess));
  }

  /** @param {Guess} guess */
  guess(guess) {
    const { run } = this;
    if (!this.guessed.includes(guess)) this.record(run.isRight(guess));
    this.guessed.push(guess);
    this.figure?.redraw();
    if (!run.isRight(guess)) return;
    run.unlock();
    run.session.pause();
    run.tour.glide();
    // The targets disappear, and the keyboard needs a place.
    /** @type {HTMLElement | null} */ (this.box.querySelector(".figure-next"))?.focus({
      preventScroll: true,
    });
  }

  reveal() {
    if (this.figure) this.run.unlock();
    this.figure?.redraw();
    super.reveal();
  }

  /** The targets come before the buttons that lead to them, so the Tab key alone would not find them. */
  focusTargets() {
    const targets = /** @type {HTMLElement | null} */ (this.box.querySelector(".figure-targets"));
    if (!this.hadTargets && this.box.contains(document.activeElement))
      targets?.focus({ preventScroll: true });
    this.hadTargets = targets !== null;
  }

  /** @param {string} say */
  drawCaption(say) {
    const { isAnswered, data } = this;
    const { tour } = this.run;
    const last = this.guessed.at(-1);
    if (isAnswered && tour.reached >= data.stops.length - 1)
      return html`<p>
        <b class="is-right">Right.</b> ${tour.reached < data.stops.length ? "Watch it happen." : inline(say)}
      </p>`;
    if (!this.isAtQuestion) return html`<p>${inline(say)}</p>`;
    if (last?.why) return html`<p><b class="is-wrong">No.</b> ${inline(last.why)} Try again.</p>`;
    return html`<p>${inline(say)} <b>${data.clocks ? "Choose" : "Point at"} your answer.</b></p>`;
  }

  /** @param {Guess} guess @param {unknown} content */
  drawGuess(guess, content) {
    const isWrong = this.guessed.includes(guess);
    return html`<button
      class="guess ${isWrong ? "is-wrong" : ""}"
      aria-label="${guess.label}${isWrong ? ", wrong" : ""}"
      @click=${() => this.guess(guess)}
    >
      ${content}
    </button>`;
  }

  /** @param {Drawing} drawing */
  drawTargets(drawing) {
    if (!this.isAtQuestion || this.isAnswered) return nothing;
    const targets = this.data.guesses.map((guess, k, guesses) => {
      const place = placeAnswer(drawing, guesses, k);
      if (!place) return nothing;
      return html`<div .style=${place.target}>
        ${this.drawGuess(guess, html`<i>${this.guessed.includes(guess) ? "×" : "?"}</i>`)}
      </div>`;
    });
    return html`<div class="figure-targets" tabindex="-1" role="group" aria-label=${this.data.question}>
      ${targets}
    </div>`;
  }

  /** Draws the guesses that have no place in the picture. */
  drawOtherGuesses() {
    const parts = this.figure?.stage.drawing?.parts;
    const others = this.data.guesses.filter(({ part = "" }) => !parts?.has(part));
    if (!this.isAtQuestion || this.isAnswered || others.length === 0) return nothing;
    return html`<div class="figure-moves" role="group" aria-label="Other answers">
      <span>${this.data.clocks ? "Answer:" : "Or answer:"}</span>
      ${others.map((guess) => this.drawGuess(guess, guess.label))}
    </div>`;
  }

  print() {
    this.start();
    return printTour(this.figure, this.data.stops.length - 1);
  }

  drawFigure() {
    const { data } = this;
    this.reserve(data);
    return html`${drawStory(data.stops.slice(0, -1))} ${this.drawTask("Predict", data.question)} ${this.box}
    ${drawCaptions(data.after)}`;
  }
}
