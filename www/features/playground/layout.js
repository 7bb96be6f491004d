// What the playground shows beside the picture: the open panels, which the browser remembers, and whether the
// presentation view is on.

import { X } from "lucide";
import { byId, html, render } from "../../lib/dom.js";
import { toggle } from "../../lib/fields.js";
import { drawNow } from "../../lib/frames.js";
import { icon } from "../../lib/icons.js";
import { dropPassing } from "../../lib/notices.js";
import { prefer, preference } from "../../lib/preferences.js";
import { Store } from "../../lib/store.js";

/** The label of each panel that opens on demand, by its `data-panel` in index.html. "time" adds the time bar to a lesson's steps. */
export const PANEL_LABELS = {
  about: "About this run",
  inspect: "Inspector",
  events: "Events",
  tables: "Tables",
  time: "Speed and time",
};
/** @typedef {keyof typeof PANEL_LABELS} PanelName */
/** @typedef {ReturnType<Layout["panel"]>} PanelSwitch */

/** The panels that share the drawer "Details". @type {PanelName[]} */
const DETAILS = ["inspect", "events", "tables"];

export const isPlaygroundShown = () => document.body.dataset.page === "run";

/** @param {string} selector */
const elements = (selector) => /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector));

/** @typedef {{ panels: string, presents: boolean }} LayoutState */

/** `panels` has the names of the open panels, separated by spaces. @extends {Store<LayoutState>} */
export class Layout extends Store {
  /** @param {() => void} refresh draws the panels in the next frame */
  constructor(refresh) {
    super({ panels: preference("panels"), presents: false }, () => {
      this.#apply();
      refresh();
    });
    for (const drawer of elements(".run-body > .drawer")) this.#addCloseButton(drawer);
    this.#apply();
  }

  /** @param {PanelName} name */
  isOpen(name) {
    return this.now.panels.split(" ").includes(name);
  }

  /** The presentation view hides the open panels. @param {PanelName} name */
  shows(name) {
    return this.isOpen(name) && !this.now.presents;
  }

  get hasDetails() {
    return DETAILS.some((name) => this.isOpen(name));
  }

  /** The commands of one panel, for code that needs no others. @param {PanelName} name */
  panel(name) {
    return {
      isOpen: () => this.isOpen(name),
      toggle: () => this.toggle(name),
      reveal: () => this.reveal(name),
    };
  }

  /** @param {PanelName} name @param {boolean} [open] the default is the opposite of now */
  toggle(name, open = !this.isOpen(name)) {
    if (open === this.isOpen(name)) return;
    const others = this.now.panels.split(" ").filter((other) => other !== "" && other !== name);
    this.set({ panels: [...others, ...(open ? [name] : [])].join(" ") });
    prefer("panels", this.now.panels);
    if (open) this.reveal(name);
  }

  /** Opens a panel, and scrolls to it if it is below the picture. @param {PanelName} name */
  reveal(name) {
    if (!this.isOpen(name)) return void this.toggle(name);
    this.changed();
    drawNow();
    document.querySelector(`[data-panel="${name}"]`)?.scrollIntoView({ block: "nearest" });
  }

  /** Shows one panel in the drawer, or closes the drawer. @param {PanelName} [only] */
  showDetails(only) {
    if (only) this.toggle(only, true);
    for (const name of DETAILS) this.toggle(name, name === only);
  }

  /** @param {boolean} presents */
  present(presents) {
    this.set({ presents });
  }

  /** The style sheets swap the picture for the timeline. @param {string} picture */
  showPicture(picture) {
    if (document.body.dataset.face !== picture) document.body.dataset.face = picture;
  }

  /** Shows the open panels, and sets the attributes by which the style sheets lay out the page. */
  #apply() {
    const { presents, panels } = this.now;
    document.body.dataset.panels = panels;
    // The class is not to read what the lecturer was just told.
    if (presents && !document.body.classList.contains("presents")) dropPassing();
    document.body.classList.toggle("presents", presents);
    for (const element of elements("[data-panel]"))
      element.hidden = !this.isOpen(/** @type {PanelName} */ (element.dataset.panel));
    byId("details").hidden = !this.hasDetails;
  }

  /** @param {HTMLElement} drawer */
  #addCloseButton(drawer) {
    const close = () => {
      if (drawer.id === "details") this.showDetails();
      else this.toggle("about", false);
      document.getElementById("more")?.focus();
    };
    const label = `Close: ${drawer.getAttribute("aria-label")}`;
    const button = html`<button class="quiet drawer-close" aria-label=${label} @click=${close}>
      ${icon(X)}
    </button>`;
    render(button, drawer, { renderBefore: drawer.firstChild });
  }
}

/** A click on an event opens the inspector below it, so two tabs can be pressed. @param {Layout} layout */
export const drawTabs = (layout) =>
  DETAILS.map((name) => toggle(PANEL_LABELS[name], layout.isOpen(name), () => layout.showDetails(name)));
