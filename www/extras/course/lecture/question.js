// Draws a prediction for a lecture: the question, the picture with its answers, and the tally.

import { html, nothing, render } from "../../../lib/dom.js";
import { drawSoon } from "../../../lib/frames.js";
import { Stage } from "../../../run/stage/stage.js";
import { viewOf } from "../../../run/catalog/views.js";
import { prepareReadyRun } from "../../../wasm/simulator.js";
import { ClockFigure } from "../article/clock-figure.js";
import { chapterShape } from "../article/format.js";
import { GuidedRun } from "../article/guided-run.js";
import { scenarioOf } from "../article/parts.js";
import { inline } from "../article/prose.js";
import { placeAnswer } from "../article/target.js";
import { loadProtocolsOf } from "../chapters.js";
import { fetchData } from "../fetch-data.js";

/** @typedef {{ run: GuidedRun, data: import("../article/types").Prediction }} LoadedQuestion */
/**
 * @typedef {object} Parts
 * @property {(realNow: number) => void} tick advances playback
 * @property {() => number[] | null} counts the tally, once it is shown
 * @property {() => unknown} footer
 * @property {{ chosen: () => number, choose: (answer: number) => void }} [student]
 */

/** @param {{ chapter: string, step: string }} name @returns {Promise<LoadedQuestion>} */
export async function loadQuestion(name) {
  /** @type {import("../article/types").Article} */
  const chapter = (await fetchData(`chapters/${name.chapter}`)).read(chapterShape);
  const index = chapter.steps.findIndex((step) => step.name === name.step);
  const data = chapter.steps[index]?.predict;
  if (!data) throw new Error("This version of the course lacks the question. Reload the page.");
  await loadProtocolsOf(chapter);
  await prepareReadyRun(scenarioOf(chapter, data.run));
  return { data, run: new GuidedRun({ chapter, viewOf }, data, ["steps", index, "predict"]) };
}

export class QuestionView {
  host = Object.assign(document.createElement("div"), { className: "class-question" });

  /** @param {LoadedQuestion} question @param {Parts} parts */
  constructor({ run, data }, parts) {
    this.run = run;
    this.data = data;
    this.parts = parts;
    const ignore = () => {};
    this.stage = new Stage(
      Object.assign(document.createElement("div"), { className: "stage", inert: true }),
      {
        ...{ openNode: ignore, focusNode: ignore, openMessage: ignore, openClient: ignore, hold: ignore },
        redraw: () => this.redraw(),
      },
    );
    this.timeline = data.clocks ? new ClockFigure(run, () => this.redraw()) : null;
    run.session.listen({ onChange: () => this.redraw(), isInterrupted: this.stage.isInUse });
    this.redraw();
  }

  get isAsked() {
    return this.run.tour.reached >= this.data.stops.length - 1;
  }

  get isAtQuestion() {
    return this.run.tour.index === this.data.stops.length - 1;
  }

  /** Whether the run has shown the right answer. */
  get isSolved() {
    return this.run.tour.reached === this.run.tour.stops.length - 1;
  }

  redraw() {
    drawSoon(this.draw);
  }

  /** @type {import("../../../lib/frames.js").Draw} */
  draw = (realNow) => {
    const { run, stage, timeline, host, parts } = this;
    if (!run.player.sim || !host.isConnected) return;
    parts.tick(realNow);
    run.player.frame();
    const caption = run.caption();
    // The stage needs its size before it draws, and the targets need the drawing.
    if (!(timeline ?? stage).host.isConnected) render(this.template(caption.say), host);
    if (timeline) timeline.drawFigure();
    else stage.draw(run, caption, realNow, { presents: !parts.student, keepsDetails: true });
    render(this.template(caption.say), host);
    if (run.player.playing || stage.isMoving) this.redraw();
  };

  /** The stage is inert, so its description stands outside it. @param {string} say */
  template(say) {
    const { data, stage, isAsked } = this;
    return html`<div class="class-words" aria-live="polite">
        <h1>${inline(isAsked ? data.question : say)}</h1>
        <p>${isAsked ? inline(say) : "A question follows."}</p>
      </div>
      <div class="class-picture">
        ${(this.timeline ?? stage).host}
        ${this.isAtQuestion && stage.drawing ? this.drawTargets(stage.drawing) : nothing}
      </div>
      ${stage.description.root}
      <div class="class-answers" role="group" aria-label="Answers">
        ${isAsked ? data.guesses.map((_, k) => this.drawAnswer(k)) : nothing}
      </div>
      ${this.parts.footer()}`;
  }

  /** The keyboard and screen readers use the list of answers. @param {Drawing} drawing */
  drawTargets(drawing) {
    const { student } = this.parts;
    return this.data.guesses.map((_, k, guesses) => {
      const place = placeAnswer(drawing, guesses, k);
      if (!place) return nothing;
      return html`<div class="class-answer-place" aria-hidden="true" @click=${() => student?.choose(k)}>
        <div .style=${place.target}></div>
        <div class="class-target ${student?.chosen() === k ? "chosen" : ""}" .style=${place.frame}></div>
      </div>`;
    });
  }

  /** @param {number} index */
  drawAnswer(index) {
    const { student } = this.parts;
    const [guess, counts] = [this.data.guesses[index], this.parts.counts()];
    const isRight = this.isSolved && this.run.isRight(guess);
    const kind = `class-answer ${isRight ? "right" : ""}`;
    const style = `--share: ${percentOf(counts, index)}%`;
    const content = html`<span>${isRight ? "✓ " : ""}${guess.label}</span> <b>${counts?.[index]}</b>`;
    if (!student) return html`<div class=${kind} .style=${style}>${content}</div>`;
    return html`<button
      class=${kind}
      .style=${style}
      aria-pressed=${student.chosen() === index}
      aria-disabled=${counts !== null}
      @click=${() => student.choose(index)}
    >
      ${content}
    </button>`;
  }
}

/** Returns an answer's share of the votes, in percent. @param {number[] | null} counts @param {number} index */
function percentOf(counts, index) {
  if (!counts) return 0;
  const total = counts.reduce((sum, count) => sum + count, 0);
  return Math.round((100 * counts[index]) / total) || 0;
}
