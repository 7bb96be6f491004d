// The learner's prints beside the run. Those of the current step stand out, and a click goes to a print's step.

import { html, nothing } from "../../../lib/dom.js";
import { counted } from "../../../lib/format.js";
import { firstWhere } from "../../../lib/search.js";
import { printsOf } from "../../common/prints.js";
import { isStep } from "./steps.js";

/** @typedef {import("../../common/prints.js").Print & { step: number }} StepPrint `step` is the event in which the node took its input */

/** The list holds so many prints before the current moment, and as many after it. */
const AROUND = 100;
/** A print that lies further back belongs to an earlier step. */
const STEP_EVENTS_MAX = 2000;

export class PrintsList {
  /** @type {StepPrint[]} */
  prints = [];
  /** Identifies the trace that they come from, and how many of its events have been read. */
  source = "";
  read = 0;
  /** How many prints have happened at the current moment, and the step that ends there. */
  passed = 0;
  step = -1;

  /** @param {(print: StepPrint) => void} choose */
  constructor(choose) {
    this.choose = choose;
  }

  /**
   * Follows the player. Returns whether the list looks different.
   * @param {Player} player
   * @param {number} loads counts the runs
   * @param {number | null} node the one whose step the stage shows
   */
  follow({ simulation, scenario, current }, loads, node) {
    const look = () => `${this.source} ${this.prints.length} ${this.passed} ${this.step}`;
    const before = look();
    const { length, position } = simulation;
    // An action by hand adds to the script, and changes what follows it.
    const source = `${loads} ${current} ${scenario.script?.length}`;
    if (source !== this.source || length < this.read) Object.assign(this, { source, prints: [], read: 0 });
    const events = simulation.trace(this.read, length);
    for (const print of printsOf(scenario, events)) {
      const id = print.event ?? 0;
      this.prints.push({ ...print, step: events[id - this.read].cause ?? id });
    }
    this.read = length;
    this.passed = firstWhere(this.prints.length, (k) => Number(this.prints[k].event) >= position);
    const recent = this.prints.slice(Math.max(0, this.passed - AROUND), this.passed);
    const { step = -1, event = position } = recent.findLast((print) => print.node === node) ?? {};
    const hasMovedOn = (/** @type {TraceEvent} */ later) => later.node === node && isStep(later);
    this.step =
      position - event > STEP_EVENTS_MAX || simulation.trace(event, position).some(hasMovedOn) ? -1 : step;
    return look() !== before;
  }

  /** Scrolls the current or the latest print to the middle. @param {Element} host */
  scroll(host) {
    const list = host.querySelector(".prints");
    const row = /** @type {HTMLElement | null | undefined} */ (
      list?.querySelector("[aria-current]") ?? list?.querySelector(".latest")
    );
    if (list) list.scrollTop = row ? row.offsetTop - (list.clientHeight - row.offsetHeight) / 2 : 0;
  }

  draw() {
    const { prints, passed } = this;
    if (prints.length === 0) return nothing;
    const first = Math.max(0, passed - AROUND);
    const shown = prints.slice(first, passed + AROUND);
    const later = prints.length - first - shown.length;
    const drawRest = (/** @type {number} */ count, /** @type {string} */ kind, /** @type {number} */ next) =>
      count > 0
        ? html`<li>
            <button tabindex="-1" @click=${() => this.choose(prints[next])}>… ${counted(count, kind)}</button>
          </li>`
        : nothing;
    return html`<ol
      class="prints"
      aria-label="Your prints"
      tabindex="0"
      @keydown=${(/** @type {KeyboardEvent} */ event) => this.onKey(event)}
    >
      ${drawRest(first, "earlier print", first - 1)}
      ${shown.map((print, k) => this.drawPrint(print, first + k))}
      ${drawRest(later, "later print", first + shown.length)}
    </ol>`;
  }

  /** @param {StepPrint} print @param {number} index */
  drawPrint(print, index) {
    const isCurrent = print.step === this.step;
    return html`<li
      class="${index >= this.passed ? "future" : ""} ${index === this.passed - 1 ? "latest" : ""}"
    >
      <button tabindex="-1" aria-current=${isCurrent ? "step" : nothing} @click=${() => this.choose(print)}>
        <span>${Math.round(print.at_ms)} ms</span> <span>Node ${print.node}</span> <code>${print.text}</code>
      </button>
    </li>`;
  }

  /** The arrow keys go to the nearest print of another step. @param {KeyboardEvent} event */
  onKey(event) {
    const { prints, passed, step } = this;
    if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
    event.preventDefault();
    const first = prints.findIndex((print) => print.step === step);
    const last = prints.findLastIndex((print) => print.step === step);
    const [before, after] = first < 0 ? [passed - 1, passed] : [first - 1, last + 1];
    const print = prints[event.key === "ArrowUp" ? before : after];
    if (print) this.choose(print);
  }
}
