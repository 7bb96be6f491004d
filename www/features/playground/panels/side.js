// The column beside the picture, its tabs, and the button that opens it. To add a tab, add an entry to `TABS`.

import { byId, html, nothing, render } from "../../../lib/dom.js";
import { drawNow } from "../../../lib/frames.js";
import { tabAfterKey } from "../../../lib/keys.js";
import { loadAdvice } from "../../../lib/single-file.js";
import { recall, remember } from "../../../lib/session.js";
import { SYSTEMS } from "../../../run/catalog/titles.js";
import { writeFields } from "../../../run/links/address-bar.js";
import { isInPlaylist } from "../../../run/links/kept-playlists.js";
import { drawAllSteps } from "../../../run/panels/all-steps.js";
import { drawCode, hasCode } from "../../../run/panels/code.js";
import { clamp } from "../../../run/picture/geometry.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "caption" | "director" | "goToFoundStep" | "goToStep" | "guide" | "info" | "player" | "pseudocode" | "seekEvent" | "stepEvent" | "view"
 * >} Session
 */

/**
 * @typedef {object} Tab
 * @property {string} name the value of the field `side` in a link
 * @property {string} label
 * @property {(session: Session, side: SideColumn) => unknown} draw
 * @property {(session: Session) => boolean} [isOffered]
 * @property {string} [width] in CSS, if the tab needs more than the usual width
 */

/** @type {Tab[]} */
const TABS = [
  { name: "steps", label: "Steps", draw: (session, side) => drawAllSteps(session, side.layout.changed) },
  { name: "pseudocode", label: "Pseudocode", draw: drawCode, isOffered: hasCode },
  {
    name: "rust",
    label: "Rust",
    draw: (_, side) => side.drawRust(),
    isOffered: ({ info }) => SYSTEMS.includes(info.name),
    width: "min(49vw, 900px)",
  },
];
/** In such a window the height limits the picture, so the column makes it no smaller. At 1920×1080 it would, by a fifth. */
const ROOMY = "(min-width: 1700px) and (min-aspect-ratio: 5/2)";
const KEPT = "synod-side";

export class SideColumn {
  /** The name of the tab that the user or a link has chosen. It is "" after closing, and null before any choice. */
  #chosen = recall(KEPT);
  /** The tab that the button opens. */
  #last = TABS[0].name;
  /** The current step or the lit line, when it was last brought into sight. @type {Element | null} */
  #followed = null;
  #roomy = matchMedia(ROOMY);
  /** The Rust that the user or a link has chosen, as in the field `code`. With "", the tab follows the run. */
  code = "";
  /** @type {import("./rust/tab.js").RustTab | undefined} */
  #rust;
  /** The tab "Rust" has a parser, so it loads when it is first shown. @type {Promise<void> | undefined} */
  #loading;
  #hasFailed = false;

  /**
   * @param {() => Session} current
   * @param {import("../layout.js").Layout} layout
   */
  constructor(current, layout) {
    this.current = current;
    this.layout = layout;
    this.#roomy.addEventListener("change", layout.changed);
  }

  /** The fields that a link needs. A column that has opened by itself may not fit on the receiver's screen. */
  get fields() {
    return { side: String(this.#chosen ?? ""), code: this.#chosen === "rust" ? this.code : "" };
  }

  /** Opens the tab that an address names. @param {Route} route */
  follow({ side }) {
    this.code = "";
    if (TABS.some(({ name }) => name === side)) this.#keep(side);
  }

  /** @param {string} code */
  showCode(code) {
    this.code = code;
    this.#rust?.reset();
    if (this.#chosen !== "rust") return;
    this.#writeAddress();
    this.layout.changed();
  }

  /** Opens the tab "Rust" at the run's mutant. */
  showBug = async () => {
    this.#choose("rust");
    await this.#loading;
    await this.#rust?.showBug();
  };

  drawRust() {
    this.#loading ??= import("./rust/tab.js")
      .then(({ RustTab }) => void (this.#rust = new RustTab(this)))
      .catch(() => void (this.#hasFailed = true))
      .finally(this.layout.changed);
    if (!this.#hasFailed) return this.#rust?.draw();
    return html`<p role="alert">This tab could not be loaded. ${loadAdvice("reload the page")}</p>`;
  }

  #writeAddress() {
    // A playlist recognises its moments by their addresses.
    if (!isInPlaylist()) writeFields(this.fields);
  }

  /** @param {string | null} name */
  #keep(name) {
    this.#chosen = name;
    remember(KEPT, name);
    this.layout.changed();
  }

  /** Opens a tab, or closes the column with "". @param {string} name */
  #choose(name) {
    this.#keep(name);
    this.#writeAddress();
    drawNow();
    const selected = byId("side").querySelector("[aria-selected=true]");
    if (selected instanceof HTMLElement) selected.focus({ preventScroll: true });
    byId("side").scrollIntoView({ block: "nearest" });
  }

  draw() {
    const [session, { layout }, host] = [this.current(), this, byId("side")];
    const tabs = TABS.filter(({ isOffered }) => isOffered?.(session) ?? true);
    // A ready scenario has its steps in the bar below.
    const hasRoom = this.#roomy.matches && !layout.hasDetails && !layout.isOpen("about");
    const isOpen = !layout.now.presents && Boolean(this.#chosen ?? (hasRoom && session.player.isOwn));
    const tab = tabs.find(({ name }) => name === this.#chosen) ?? tabs[0];
    if (isOpen) this.#last = tab.name;
    host.toggleAttribute("hidden", !isOpen);
    host.style.width = tab.width ?? "";
    byId("story").classList.toggle("has-side", isOpen && tab === TABS[0]);
    const toggle = () => this.#choose(isOpen ? "" : this.#last);
    render(isOpen ? this.#template(tabs, tab) : nothing, host);
    render(
      html`<button aria-expanded=${isOpen} aria-controls="side" @click=${toggle}>Steps</button>`,
      byId("side-button"),
    );
    this.#keepInSight(host.querySelector(".every-step [aria-current], .lit"));
  }

  /** Scrolls only the panel, and not while the user points at it. @param {Element | null} line */
  #keepInSight(line) {
    if (line === this.#followed) return;
    this.#followed = line;
    if (!(line instanceof HTMLElement)) return;
    const panel = byId("side-panel");
    const lowest = line.offsetTop + line.offsetHeight - panel.clientHeight;
    if (!panel.matches(":hover")) panel.scrollTop = clamp(panel.scrollTop, lowest, line.offsetTop);
  }

  /**
   * @param {Tab[]} tabs
   * @param {Tab} shown
   */
  #template(tabs, shown) {
    const press = (/** @type {KeyboardEvent} */ event) => {
      const next = tabAfterKey(event, tabs, shown);
      if (next) this.#choose(next.name);
    };
    const drawTab = (/** @type {Tab} */ { name, label }) =>
      html`<button
        id="side-${name}"
        role="tab"
        aria-selected=${name === shown.name}
        aria-controls="side-panel"
        tabindex=${name === shown.name ? 0 : -1}
        @click=${() => this.#choose(name)}
      >
        ${label}
      </button>`;
    return html`<div id="side-tabs" role="tablist" aria-label="Side column" @keydown=${press}>
        ${tabs.map(drawTab)}
      </div>
      <div id="side-panel" role="tabpanel" aria-labelledby="side-${shown.name}" tabindex="0">
        ${shown.draw(this.current(), this)}
      </div>`;
  }
}
