// The page `#/quiz`: questions about positions, on the screen or on paper.

import { html, render } from "../../../lib/dom.js";
import { onPrint } from "../../../lib/paper.js";
import { loadLook } from "../../../protocols/positions.js";
import { parseRoute } from "../../../run/links/route.js";
import { PositionEngine } from "../../../wasm/position-engine.js";
import { quizHash, readAddress } from "./address.js";
import { quizzes } from "./answers.js";
import { hideSeed, hideSeedForPrint, withSeed } from "./hidden-seed.js";
import { QuestionsView } from "./questions.js";
import { SheetsView } from "./sheets.js";
import { Sitting, unfinishedHash } from "./sitting.js";
import "../page.css";
import "./quiz.css";

export class QuizPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.engine = new PositionEngine();
    this.sheets = new SheetsView(host, this.engine);
    /** @type {QuestionsView | null} */
    this.questions = null;
    /** Counts the addresses that the page has opened. */
    this.turns = 0;
    onPrint(() => !host.hidden, hideSeedForPrint);
    quizzes.onChange(async (id) => {
      const { questions } = this;
      if (questions?.sitting.id !== id || !questions.isShown()) return;
      await questions.sitting.load();
      if (questions.isShown()) questions.show(questions.place);
    });
  }

  /** Rejects if the address names no quiz. @param {Route} route @returns {Promise<void>} */
  async go({ query }) {
    const turn = ++this.turns;
    const isShown = () => turn === this.turns && parseRoute(location.hash).page === "quiz";
    const address = resumed(readAddress(await withSeed(query)));
    if (isShown()) await hideSeed(address);
    const look = await loadLook(address.order.protocol);
    if (!isShown()) return;
    if (address.sheets > 0) return this.sheets.show(look, address, isShown);
    if (this.questions?.sitting.id !== quizHash({ order: address.order })) {
      render(html`<p class="quiz-waiting soft" role="status">Making the questions…</p>`, this.host);
      const sitting = await Sitting.open(this.engine, address.order);
      if (!sitting || !isShown()) return;
      this.questions = new QuestionsView(this.host, look, sitting);
    } else {
      await this.questions.sitting.load();
      if (!isShown()) return;
    }
    this.questions.isShown = isShown;
    this.questions.turnTo(address.question - 1);
  }
}

/** An address that names only the system continues an unfinished quiz. @param {ReturnType<typeof readAddress>} address */
function resumed(address) {
  const { order, hasSeed, sheets } = address;
  const left = hasSeed || order.level || order.sheet || sheets > 0 ? null : unfinishedHash(order.protocol);
  return left ? readAddress(parseRoute(left).query) : address;
}
