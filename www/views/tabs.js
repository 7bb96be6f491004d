// A view's diagrams as tabs, of which one is shown.

import { html, nothing } from "../lib/dom.js";
import { toggle } from "../lib/fields.js";

/**
 * @template {string} Tab
 * @param {[Tab, string][]} tabs with their names
 * @param {{ tab: Tab }} look which is shown; changed here
 * @param {DiagramData} data
 * @param {unknown} [action] what stands beside them
 */
export function drawTabs(tabs, look, { callbacks }, action = nothing) {
  const show = (/** @type {Tab} */ tab) => {
    look.tab = tab;
    callbacks.redraw();
  };
  return html`<div class="diagram-tabs diagram-head">
    ${tabs.map(([tab, name]) => toggle(name, tab === look.tab, () => show(tab)))} ${action}
  </div>`;
}
