// A view's diagrams as tabs, of which one is shown.

import { html, nothing } from "../../lib/dom.js";
import { toggle } from "../../lib/fields.js";

/** @typedef {[id: string, name: string][]} Tabs */

/** The tab that the reader has chosen, or the first. @param {Tabs} tabs @param {Pick<TableControls, "choices">} controls */
export const shownTab = (tabs, { choices }) => (tabs.find(([id]) => id === choices.tab) ?? tabs[0])[0];

/** @param {Tabs} tabs @param {Pick<TableControls, "choices" | "choose">} controls @param {unknown} [action] what stands beside them */
export function drawTabs(tabs, controls, action = nothing) {
  const shown = shownTab(tabs, controls);
  return html`<div class="diagram-tabs diagram-head">
    ${tabs.map(([tab, name]) => toggle(name, tab === shown, () => controls.choose({ tab })))} ${action}
  </div>`;
}
