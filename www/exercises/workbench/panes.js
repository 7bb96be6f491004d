// The panes beside the editor, and the tabs that choose among them. Where there is room, the run has a place of its own.

import { html, nothing } from "../../lib/dom.js";
import { tabAfterKey } from "../../lib/keys.js";
import { drawSoon } from "../../lib/frames.js";
import { Divider } from "./divider.js";

/** @typedef {import("./workbench.js").Part<"draw" | "exercise" | "host" | "preview" | "stage">} Workbench */
/** @typedef {"checks" | "run" | "requirements" | "about"} Pane */

/** @type {Record<Pane, string>} */
const TITLES = { checks: "Checks", run: "Run", requirements: "Requirements", about: "How it works" };
/** From this width on, the run stands beside the other panes, in pixels. */
const BOTH_WIDTH = 1000;
/** Here the page is one column, with the run at its end. exercises.css has the same query. */
const ONE_COLUMN = "(max-width: 900px), (max-height: 480px)";

export class Panes {
  /** @type {Pane} */
  chosen = "checks";

  /** @param {Workbench} workbench */
  constructor(workbench) {
    this.workbench = workbench;
    this.divider = new Divider(() => this.changed());
  }

  /** Follows the size of the page. @param {Element} main */
  observe(main) {
    const changed = () => this.changed();
    new ResizeObserver(([{ contentRect }]) => {
      if (contentRect.width === 0) return; // another page is open
      this.divider.resize(contentRect.width);
      drawSoon(changed);
    }).observe(main);
  }

  /** Whether the run needs no tab. */
  get isRunApart() {
    const { width, share } = this.divider;
    return matchMedia(ONE_COLUMN).matches || width * (1 - share / 100) >= BOTH_WIDTH;
  }

  get tabs() {
    const has = {
      run: !this.isRunApart,
      requirements: Boolean(this.workbench.exercise?.requirements?.length),
    };
    return /** @type {Pane[]} */ (Object.keys(TITLES)).filter((pane) => Reflect.get(has, pane) ?? true);
  }

  get current() {
    return this.tabs.includes(this.chosen) ? this.chosen : "checks";
  }

  get showsRun() {
    return this.isRunApart || this.current === "run";
  }

  /** @param {Pane} pane */
  open(pane) {
    if (this.tabs.includes(pane)) this.chosen = pane;
    this.changed();
  }

  /** Opens a pane for a control that its opening may hide, and takes the focus along. @param {Pane} pane */
  leadTo(pane) {
    const { host } = this.workbench;
    const hidesFocus =
      this.tabs.includes(pane) &&
      pane !== this.current &&
      document.activeElement?.closest(".exercise-pane, .exercise-task, .exercise-status");
    this.open(pane);
    if (hidesFocus) this.focusTab();
    host.querySelector(`#exercise-pane-${pane}`)?.scrollIntoView({ block: "nearest" });
  }

  changed() {
    const { workbench } = this;
    workbench.draw();
    if (this.showsRun) workbench.preview();
    else workbench.stage.pause();
  }

  focusTab() {
    /** @type {HTMLElement | null} */ (
      this.workbench.host.querySelector(`#exercise-tab-${this.current}`)
    )?.focus();
  }

  /** @param {KeyboardEvent} event */
  press(event) {
    const pane = tabAfterKey(event, this.tabs, this.current);
    if (!pane) return;
    this.open(pane);
    this.focusTab();
  }

  drawTabs() {
    const tab = (/** @type {Pane} */ pane) =>
      html`<button
        id="exercise-tab-${pane}"
        role="tab"
        aria-selected=${pane === this.current}
        aria-controls="exercise-pane-${pane}"
        tabindex=${pane === this.current ? 0 : -1}
        @click=${() => this.open(pane)}
      >
        ${TITLES[pane]}
      </button>`;
    return html`<div
      class="exercise-tabs"
      role="tablist"
      aria-label="Beside the code"
      @keydown=${(/** @type {KeyboardEvent} */ event) => this.press(event)}
    >
      ${this.tabs.map(tab)}
    </div>`;
  }

  /** @param {Exclude<Pane, "run">} pane @param {() => unknown} content */
  drawPane(pane, content) {
    if (!this.tabs.includes(pane)) return nothing;
    return html`<div
      id="exercise-pane-${pane}"
      class="exercise-pane exercise-${pane}"
      role="tabpanel"
      aria-labelledby="exercise-tab-${pane}"
      tabindex="0"
      ?hidden=${pane !== this.current}
    >
      ${content()}
    </div>`;
  }

  /** The hidden run keeps its size, which its frame needs. @param {unknown} content */
  drawRun(content) {
    const { isRunApart, showsRun } = this;
    return html`<div
      id="exercise-pane-run"
      class="exercise-run"
      role=${isRunApart ? nothing : "tabpanel"}
      aria-labelledby=${isRunApart ? nothing : "exercise-tab-run"}
      ?inert=${!showsRun}
    >
      ${content}
    </div>`;
  }
}
