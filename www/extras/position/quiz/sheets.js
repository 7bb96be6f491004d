// The teacher's page: different sheets for a class, and their key, as they will be printed.

import { live } from "lit-html/directives/live.js";
import { copyText } from "../../../lib/copying.js";
import { guard, html, nothing, render, valueOf } from "../../../lib/dom.js";
import { notice } from "../../../lib/notices.js";
import { nextTask } from "../../../lib/tasks.js";
import { homeworkHash } from "../../../common/lecture/homework.js";
import { pageAddress } from "../../../run/links/route.js";
import { SHEETS_MAX, newSeed, newSheetsSeed, quizHash } from "./address.js";
import { drawHead } from "./head.js";
import { shownHash } from "./hidden-seed.js";
import { drawKey, drawSheet } from "./paper.js";

/** @import { Look } from "../../../common/position/types" */
/** @import { Engine } from "./sitting.js" */
/** @import { Address, Order, Task } from "./types" */

export class SheetsView {
  /** @param {HTMLElement} host @param {Engine} engine */
  constructor(host, engine) {
    this.host = host;
    this.engine = engine;
    /** The sheets that were made last, and the address of their quiz. @type {{ id: string, sheets: Task[][] }} */
    this.made = { id: "", sheets: [] };
    /** What the user has asked for last. A click can follow a typed number before the page has drawn that. @type {Address | null} */
    this.asked = null;
    /** The address of the sheets that are ready on the page, and of those that the user wants to print. */
    this.ready = this.toPrint = "";
  }

  /**
   * Makes the sheets that are missing, and shows them one by one. Drawing all at once would block the page.
   * @param {Look} look
   * @param {Address} address
   * @param {() => boolean} isShown whether the page still shows this address
   */
  async show(look, address, isShown) {
    this.asked = address;
    if (this.toPrint !== quizHash(address)) this.toPrint = "";
    const order = { ...address.order, sheet: 0 };
    const id = quizHash({ order });
    if (this.made.id !== id) this.made = { id, sheets: [] };
    const { sheets } = this.made;
    for (let count = 0; count < address.sheets; count++) {
      this.draw(look, address, count);
      const tasks = sheets[count] ?? (await this.make({ ...order, sheet: count + 1 }));
      await nextTask();
      if (!tasks || !isShown()) return;
      sheets[count] = tasks;
    }
    this.draw(look, address, address.sheets);
    this.printIfReady();
  }

  printIfReady() {
    if (this.toPrint !== this.ready) return;
    this.toPrint = "";
    print();
  }

  /**
   * Makes one sheet. Paper cannot play the run that leads to a position, so the key tells its story.
   * @param {Order} order
   * @returns {Promise<Task[] | null>} null if the engine has been asked for something else meanwhile
   */
  async make(order) {
    /** @type {Task[] | undefined} */
    const tasks = (await this.engine.quiz(order))?.tasks;
    for (const { text, solution } of tasks ?? []) {
      const [remark] = solution.remarks;
      if (remark.run?.ask !== "possible") continue;
      /** @type {import("../../../common/lesson/built.js").BuiltRun | null} */
      const built = await this.engine.run({ protocol: order.protocol, text }, remark.run);
      if (!built) return null;
      remark.why += ` ${built.story}`;
    }
    return tasks ?? null;
  }

  /** @param {Look} look @param {Address} address @param {number} count of the sheets to show */
  draw(look, address, count) {
    const { order, isKey } = address;
    const sheets = this.made.sheets.slice(0, count);
    const isReady = sheets.length === address.sheets;
    this.ready = isReady ? quizHash(address) : "";
    const pages = () =>
      isKey
        ? drawKey(look, order, sheets)
        : sheets.map((tasks, k) => guard([tasks], () => drawSheet(look, tasks, k + 1)));
    render(
      html`<main class="quiz-sheets">
        ${drawHead(address, "Sheets")}
        <div class="story">
          <h1>Sheets for a class</h1>
          <p>
            All sheets ask the same kinds of questions, about different positions. To get them and their key
            again, copy the link and keep it. This page’s address works only in this browser.
          </p>
        </div>
        ${drawControls(this, address)}
        <p class="soft" role="status">${isReady ? nothing : `Making sheet ${sheets.length + 1}…`}</p>
        <div class="quiz-pile" aria-busy=${isReady ? nothing : "true"}>${count > 0 ? pages() : nothing}</div>
      </main>`,
      this.host,
    );
  }
}

/** @param {SheetsView} view @param {Address} address */
function drawControls(view, address) {
  const { order, sheets, isKey } = address;
  const asked = () => view.asked ?? address;
  // These changes replace the address, so that Back leads to the quiz.
  const change = (/** @type {Partial<Address>} */ fields) =>
    location.replace(shownHash((view.asked = { ...asked(), ...fields })));
  const printAll = () => {
    view.toPrint = quizHash(asked());
    view.printIfReady();
  };
  const count = (/** @type {Event} */ event) => {
    const field = /** @type {HTMLInputElement} */ (event.currentTarget);
    if (field.reportValidity()) change({ sheets: Number(valueOf(event)) });
  };
  const copy = async () => {
    if (await copyText(pageAddress() + quizHash(asked())))
      notice("The link is copied. It also opens the answer key, so keep it from the class.");
  };
  return html`<div class="quiz-controls">
    <label>
      Sheets
      <input
        type="number"
        required
        min="1"
        max=${SHEETS_MAX}
        .value=${live(String(sheets))}
        @change=${count}
      />
    </label>
    <div class="segments" role="group" aria-label="What to print">
      <button aria-pressed=${!isKey} @click=${() => change({ isKey: false })}>Questions</button>
      <button aria-pressed=${isKey} @click=${() => change({ isKey: true })}>Answer key</button>
    </div>
    <button class="primary" @click=${printAll}>${isKey ? "Print the key" : "Print the sheets"}</button>
    <button @click=${copy}>Copy the link</button>
    <button @click=${() => change({ order: { ...order, seed: newSheetsSeed() } })}>Other positions</button>
    <a href=${quizHash({ order: { ...order, seed: newSeed(), sheet: 0 } })}>Quiz me</a>
    <a href=${homeworkHash(order.protocol)}>Set homework</a>
  </div>`;
}
