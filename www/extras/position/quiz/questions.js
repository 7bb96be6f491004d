// A quiz on the screen: one question at a time, answered on the board.

import { html, nothing, onFirstClick, render } from "../../../lib/dom.js";
import { notice, noticeError } from "../../../lib/notices.js";
import { runHash } from "../../../common/lesson/built.js";
import { positionHash } from "../../../run/links/route.js";
import { Board } from "../../../common/position/board.js";
import { partOf } from "../../../common/position/marks.js";
import { LEVELS, newSeed, newSheetsSeed, quizHash } from "./address.js";
import { quizzes } from "./answers.js";
import { drawHead } from "./head.js";
import { shownHash, writeAddress } from "./hidden-seed.js";
import { answerWords, askedMark, isPointed, partsOf, pickedParts, remarkMark, solvedMark } from "./marks.js";
import { assumptionsOf } from "./notes.js";
import { drawResults, drawVerdict, signOf, stateOf } from "./verdict.js";

/** @import { Look } from "../../../common/position/types" */
/** @import { Sitting } from "./sitting.js" */
/** @import { Remark, Task } from "./types" */

/** How many sheets the teacher sees first. */
const SHEETS_USUAL = 4;

export class QuestionsView {
  /** @param {HTMLElement} host @param {Look} look @param {Sitting} sitting */
  constructor(host, look, sitting) {
    this.host = host;
    this.look = look;
    this.sitting = sitting;
    this.boardHost = document.createElement("div");
    this.board = new Board(this.boardHost, { onPick: (part) => this.pickPart(part) });
    /** The task that is shown, from 0. The place after the last one has the results. */
    this.place = 0;
    /** The remark that the board shows. @type {Remark | null} */
    this.remark = null;
    /** Whether the page still shows this view. An answer of the worker may come later. */
    this.isShown = () => true;
  }

  /** @returns {Task | undefined} */
  get task() {
    return this.sitting.tasks[this.place];
  }

  get address() {
    return { order: this.sitting.order, question: this.place + 1 };
  }

  /** Shows a task or the results, and writes that into the address. @param {number} place */
  show(place) {
    this.place = Math.min(place, this.sitting.tasks.length);
    const verdict = this.sitting.verdicts[this.place];
    // Several right choices speak for themselves. Their reasons are one click away.
    this.remark = verdict && !(verdict.is_right && this.task?.several) ? verdict.remarks[0] : null;
    this.sitting.keep(this.place);
    writeAddress(this.address);
    this.draw();
  }

  /** @param {number} place */
  turnTo(place) {
    this.show(place);
    this.focus("h1");
  }

  /** @param {string} selector */
  focus(selector) {
    /** @type {HTMLElement | null} */ (this.host.querySelector(selector))?.focus();
  }

  /** @param {string} part */
  pickPart(part) {
    const choice = this.task?.choices.findIndex((each) => partsOf(each).includes(part)) ?? -1;
    if (choice >= 0) this.pick(choice);
  }

  /** Where only one choice can be right, picking it is the answer. @param {number} choice */
  pick(choice) {
    this.sitting.toggle(this.place, choice);
    this.draw();
    if (!this.task?.several) this.check().catch(noticeError);
  }

  async check() {
    const { place, sitting } = this;
    await sitting.answer(place);
    sitting.keep(this.place);
    if (!this.isShown() || place !== this.place) return;
    this.show(place);
    this.focus(".quiz-verdict");
  }

  /** Takes all answers back, and offers to undo that. */
  async startAgain() {
    const { sitting } = this;
    const before = quizzes.get(sitting.id);
    const put = async (/** @type {typeof before} */ answers, /** @type {string} */ cause) => {
      quizzes.replace(sitting.id, answers, cause);
      await sitting.load();
      if (this.isShown()) this.turnTo(sitting.nextOpen(-1));
    };
    await put(null, "starting again");
    const undo = { label: "Undo", run: () => void put(before, "“Undo”") };
    notice("The quiz starts again. Your earlier answers are under “Your work”.", { actions: [undo] });
  }

  /** Opens the run that proves a remark. @param {Remark} remark */
  async watch({ run }) {
    const { task, sitting } = this;
    const hash = shownHash(this.address);
    if (!task || !run) return;
    const built = await sitting.engine.run({ protocol: sitting.order.protocol, text: task.text }, run);
    const address = built && (await runHash(built, { back: { hash } }));
    if (address && location.hash === hash) location.hash = address;
  }

  draw() {
    const { task, place, sitting } = this;
    const { order, tasks } = sitting;
    const sheet = order.sheet ? `Sheet ${order.sheet} · ` : "";
    const where = task ? `Question ${place + 1} of ${tasks.length} · ${LEVELS[task.level]}` : "Results";
    const head = drawHead({ order, question: 1, sheets: 0, isKey: false }, sheet + where);
    render(
      html`<main class="position-main">
        ${head}
        <div class="story">
          <h1 tabindex="-1">${task?.prompt ?? `${sitting.score} of ${tasks.length} answers are right`}</h1>
        </div>
        ${task ? this.drawTask(task) : drawResults(sitting, (each) => this.turnTo(each))} ${this.drawFoot()}
      </main>`,
      this.host,
    );
    if (task) this.drawBoard(task);
  }

  /** @param {Task} task */
  drawTask(task) {
    const { sitting, place } = this;
    const controls = {
      shown: this.remark,
      show: (/** @type {Remark} */ remark) => {
        this.remark = remark === this.remark ? null : remark;
        this.draw();
      },
      watch: (/** @type {Remark} */ remark) => void this.watch(remark).catch(noticeError),
    };
    return html`<div class="quiz-task">
      <div class="quiz-picture">
        ${this.boardHost}
        <p class="soft">${assumptionsOf(this.look, [task])}</p>
      </div>
      <section class="answer-card quiz-side" aria-label="Answer">
        ${sitting.verdicts[place] ? drawVerdict(sitting, place, controls) : this.drawChoices(task)}
      </section>
    </div>`;
  }

  /** The choices that are not on the board, and the picks so far. @param {Task} task */
  drawChoices(task) {
    const picked = this.sitting.picks[this.place];
    const buttons = [...task.choices.entries()].filter(([, choice]) => partsOf(choice).length === 0);
    const how = `Pick ${task.several ? "each of them" : "it"} on the board.${buttons.length > 0 ? " You can also pick this:" : ""}`;
    return html`<h2>Your answer</h2>
      ${isPointed(task) ? html`<p>${how}</p>` : nothing}
      <div class="quiz-choices">
        ${buttons.map(
          ([place, { label }]) =>
            html`<button aria-pressed=${picked.includes(place)} @click=${() => this.pick(place)}>
              ${label}
            </button>`,
        )}
      </div>
      <p role="status"><b>${task.several && picked.length > 0 ? answerWords(task, picked) : nothing}</b></p>`;
  }

  /** @param {Task} task */
  drawBoard(task) {
    const { look, remark, sitting, place } = this;
    const [picked, scene] = [sitting.picks[place], { look, sheet: look.sheetOf(task.position) }];
    if (sitting.verdicts[place])
      return this.board.show({
        ...scene,
        mark: remark ? remarkMark(task, remark, picked) : solvedMark(task),
      });
    const pick = { parts: task.choices.flatMap(partsOf), picked: pickedParts(task, picked) };
    this.board.show({ ...scene, mark: askedMark(task), pick: isPointed(task) ? pick : undefined });
  }

  drawFoot() {
    const { task, sitting } = this;
    const { order, verdicts } = sitting;
    const go = (/** @type {string} */ hash) => () => void (location.hash = hash);
    const point = task?.cells.map(partOf)[0] ?? "";
    const onBoard = task && go(positionHash(order.protocol, { text: task.text, point }));
    // A student with this quiz's link must not get the key to the sheets.
    const sheets = () => shownHash({ order: { ...order, seed: newSheetsSeed() }, sheets: SHEETS_USUAL });
    return html`<div class="position-foot quiz-foot">
      ${this.drawNext()}
      <nav class="quiz-steps" aria-label="Questions">
        ${verdicts.map(
          (verdict, place) =>
            html`<button
              class="is-${stateOf(verdict)}"
              aria-label="Question ${place + 1}, ${stateOf(verdict)}"
              aria-current=${place === this.place ? "step" : nothing}
              @click=${() => this.turnTo(place)}
            >
              ${verdict ? signOf(verdict) : place + 1}
            </button>`,
        )}
      </nav>
      <div class="quiz-more">
        ${verdicts.some(Boolean) ? html`<button @click=${() => this.startAgain()}>Start again</button>` : nothing}
        ${onBoard ? html`<button @click=${onBoard}>Edit position</button>` : nothing}
        <button @click=${() => (location.hash = sheets())}>Sheets for a class</button>
      </div>
    </div>`;
  }

  /** The dark button. */
  drawNext() {
    const { task, place, sitting } = this;
    const button = (/** @type {string} */ label, /** @type {() => unknown} */ run, isDisabled = false) =>
      html`<button class="primary" ?disabled=${isDisabled} @click=${onFirstClick(run)}>${label}</button>`;
    if (!task) {
      const order = { ...sitting.order, seed: newSeed(), sheet: 0 };
      return button("Another quiz", () => (location.hash = quizHash({ order })));
    }
    const isOpen = !sitting.verdicts[place];
    if (isOpen && task.several)
      return button("Check", () => this.check().catch(noticeError), sitting.picks[place].length === 0);
    const next = sitting.nextOpen(place);
    return button(
      next < sitting.tasks.length ? "Next question" : "See the results",
      () => this.turnTo(next),
      isOpen,
    );
  }
}
