// A question on the lecturer's screen. It covers the page, so the run or the playlist behind it stays as it was.

import { html } from "../../../lib/dom.js";
import { isKeyOf } from "../../../lib/keys.js";
import { counted } from "../../../lib/format.js";
import { lectureControls } from "../../../common/lecture/controls.js";
import { positionOf } from "../../../common/lecture/mirror.js";
import { Poll } from "../../../common/lecture/poll.js";
import { control } from "../article/figure.js";
import { QuestionView } from "./question.js";

/** @typedef {import("../../../common/lecture/poll.js").Vote} Vote */
/** @typedef {{ chapter: string, step: string, poll: string, votes: Vote[], isOpen: boolean, reached: number }} Asked */

export class Asking {
  dialog = Object.assign(document.createElement("dialog"), {
    className: "class-asking",
    ariaLabel: "A question for the class",
  });

  /** @param {import("./question.js").LoadedQuestion} question @param {Asked} asked @param {{ onChange: () => void, onClose: () => void }} callbacks */
  constructor(question, { chapter, step, poll, votes, isOpen, reached }, { onChange, onClose }) {
    const { run, data } = question;
    this.name = { chapter, step, poll };
    this.run = run;
    this.tour = run.tour;
    this.onChange = onChange;
    this.poll = new Poll(poll, data.guesses.length, votes);
    /** @type {QuestionView} */
    this.view = new QuestionView(question, {
      tick: (realNow) => run.tick(realNow),
      counts: () => this.counts,
      footer: () => this.drawBar(),
    });
    if (!isOpen) this.closePoll();
    run.tour.goTo(reached);
    const { dialog } = this;
    dialog.append(this.view.host);
    // After another dialog has closed, the focus can be outside this one.
    const onKey = (/** @type {KeyboardEvent} */ event) => this.onKey(event);
    document.addEventListener("keydown", onKey);
    dialog.onclose = () => {
      document.removeEventListener("keydown", onKey);
      onClose();
      run.close();
      dialog.remove();
    };
    document.body.append(dialog);
    dialog.showModal();
  }

  /** The tally is hidden while the class votes, because the class sees this screen. */
  get counts() {
    return this.poll.isOpen ? null : this.poll.counts;
  }

  /** @returns {Asked} */
  get asked() {
    const { name, poll, tour } = this;
    return { ...name, votes: [...poll.votes.values()], isOpen: poll.isOpen, reached: tour.reached };
  }

  /** @returns {import("../../../common/lecture/slide.js").Slide} */
  get slide() {
    const { reached, isAtStop } = this.tour;
    return {
      content: { runs: [], question: { ...this.name, counts: this.counts } },
      positions: [positionOf(this.run.player, { reached, isAtStep: isAtStop }, this.run.picture)],
    };
  }

  /** @param {unknown} vote @param {string} connection */
  count(vote, connection) {
    this.poll.add(vote, connection);
    this.view.redraw();
    this.onChange();
  }

  closePoll() {
    this.poll.isOpen = false;
    this.run.unlock();
    this.view.redraw();
  }

  /** @returns {{ label: string, run: () => void }} */
  get next() {
    const { tour, view, poll } = this;
    if (view.isSolved) return { label: "Back to the lecture", run: () => this.dialog.close() };
    if (!view.isAtQuestion || this.run.player.playing) return { label: "Next step", run: () => tour.step(1) };
    if (poll.isOpen) return { label: "Show the tally", run: () => this.closePoll() };
    return { label: "Play on", run: () => this.run.toggle() };
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    if (document.querySelector("#dialog[open]")) return;
    if (isKeyOf(event, "next", "on")) this.next.run();
    else if (isKeyOf(event, "previous", "back")) this.tour.step(-1);
    else return;
    // The page behind the question must not move.
    event.preventDefault();
  }

  drawBar() {
    const { tour, next, view, poll } = this;
    return html`<div class="class-bar">
      ${control("Back", tour.hasPrevious, () => tour.step(-1))}
      ${control(next.label, true, () => this.next.run(), { kind: "primary" })}
      <b role="status">${view.isAsked ? counted(poll.votes.size, "answer") : ""}</b>
      ${lectureControls("question")} ${control("Close", true, () => this.dialog.close(), { kind: "quiet" })}
    </div>`;
  }
}
