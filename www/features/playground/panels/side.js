// The column beside the picture, its tabs, and the button that opens it. To add a tab, add an entry to `TABS`.

import { byId, html, nothing, render } from "../../../lib/dom.js";
import { drawNow } from "../../../lib/frames.js";
import { tabAfterKey } from "../../../lib/keys.js";
import { recall, remember } from "../../../lib/session.js";
import { writeRoute } from "../../../run/links/address-bar.js";
import { isInPlaylist } from "../../../run/links/kept-playlists.js";
import { parseRoute, routeHash, withFields } from "../../../run/links/route.js";
import { drawAllSteps } from "../../../run/panels/all-steps.js";
import { drawCode, hasCode } from "../../../run/panels/code.js";
import { clamp } from "../../../run/picture/geometry.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "caption" | "director" | "goToFoundStep" | "goToStep" | "guide" | "player" | "pseudocode" | "view"
 * >} Session
 */

/**
 * @typedef {object} Tab
 * @property {string} name the value of the field `side` in a link
 * @property {string} label
 * @property {(session: Session, redraw: () => void) => unknown} draw
 * @property {(session: Session) => boolean} [isOffered]
 * @property {string} [width] in CSS, if the tab needs more than the usual width
 */

/** @type {Tab[]} */
const TABS = [
  { name: "steps", label: "Steps", draw: drawAllSteps },
  { name: "pseudocode", label: "Pseudocode", draw: drawCode, isOffered: hasCode },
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

  /** @param {() => Session} current @param {import("../layout.js").Layout} layout */
  constructor(current, layout) {
    this.current = current;
    this.layout = layout;
    this.#roomy.addEventListener("change", layout.changed);
  }

  /** The fields that a link needs. A column that has opened by itself may not fit on the receiver's screen. */
  get fields() {
    return { side: String(this.#chosen ?? "") };
  }

  /** Opens the tab that an address names. @param {Route} route */
  follow({ side }) {
    if (TABS.some(({ name }) => name === side)) this.#keep(side);
  }

  /** @param {string | null} name */
  #keep(name) {
    this.#chosen = name;
    remember(KEPT, name);
    this.layout.changed();
  }

  /** Opens a tab, or closes the column with "". @param {string} name */
  #choose(name) {
    const { page, query } = parseRoute(location.hash);
    const { side: _, ...others } = Object.fromEntries(new URLSearchParams(query));
    // A playlist recognises its moments by their addresses.
    if (!isInPlaylist()) writeRoute(withFields(routeHash(page, others), { side: name }));
    this.#keep(name);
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
    this.#keepInSight(host.querySelector("[aria-current], .lit"));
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

  /** @param {Tab[]} tabs @param {Tab} shown */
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
        ${shown.draw(this.current(), this.layout.changed)}
      </div>`;
  }
}
