// The panels that open on demand. The browser remembers which are open.

import { X } from "lucide";
import { byId, html, render } from "../../lib/dom.js";
import { toggle } from "../../lib/fields.js";
import { icon } from "../../lib/icons.js";
import { dropPassing } from "../../lib/notices.js";
import { preference } from "../../lib/preferences.js";

/** The label of each panel, by its `data-panel` in index.html. "time" adds the time bar to a lesson's steps. */
export const PANEL_LABELS = {
  about: "About this run",
  inspect: "Inspector",
  events: "Events",
  tables: "Tables",
  time: "Speed and time",
};
/** @typedef {keyof typeof PANEL_LABELS} PanelName */

/** The panels that share the drawer "Details". @type {PanelName[]} */
const DETAILS = ["inspect", "events", "tables"];

/** The names of the open panels, separated by spaces. */
export const rememberedPanels = () => preference("panels");

const panelElements = () =>
  /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-panel]"));

/** Shows the open panels, and sets the attributes by which the style sheets lay out the page. @param {RunPage} run */
export function layOut(run) {
  const { face, legend, presents, panels } = run.shown;
  Object.assign(document.body.dataset, { face, panels });
  // The class is not to read what the lecturer was just told.
  if (presents && !document.body.classList.contains("presents")) dropPassing();
  document.body.classList.toggle("presents", presents);
  for (const element of panelElements())
    element.hidden = !run.isOpen(/** @type {PanelName} */ (element.dataset.panel));
  byId("details").hidden = !hasDetails(run);
  byId("spacetime-legend").hidden = !legend;
}

/** @param {RunPage} run */
export const hasDetails = (run) => DETAILS.some((name) => run.isOpen(name));

/**
 * Shows one panel in the drawer, or closes the drawer.
 * @param {RunPage} run
 * @param {PanelName} [only]
 */
export function showDetails(run, only) {
  if (only) run.togglePanel(only, true);
  for (const name of DETAILS) run.togglePanel(name, name === only);
}

/** A click on an event opens the inspector below it, so two tabs can be pressed. @type {Panel} */
export const drawTabs = (run) =>
  DETAILS.map((name) => toggle(PANEL_LABELS[name], run.isOpen(name), () => showDetails(run, name)));

/** Gives each drawer a button that closes it. @param {RunPage} run */
export function addCloseButtons(run) {
  for (const element of /** @type {NodeListOf<HTMLElement>} */ (
    document.querySelectorAll(".run-body > .drawer")
  )) {
    const close = () => {
      if (element.id === "details") showDetails(run);
      else run.togglePanel("about", false);
      document.getElementById("more")?.focus();
    };
    const button = html`<button
      class="quiet drawer-close"
      aria-label=${`Close: ${element.getAttribute("aria-label")}`}
      @click=${close}
    >
      ${icon(X)}
    </button>`;
    render(button, element, { renderBefore: element.firstChild });
  }
}

/** @param {RunPage} run @param {PanelName} name @param {unknown} label @param {string} [kind] the CSS class */
export const panelButton = (run, name, label, kind = "") =>
  html`<button
    class=${kind}
    title=${PANEL_LABELS[name]}
    aria-expanded=${run.isOpen(name)}
    @click=${() => run.togglePanel(name)}
  >
    ${label}
  </button>`;
