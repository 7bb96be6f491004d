// The rows below the drawing: its legend, its controls, and the description of the selected operation.

import { ChevronLeft, ChevronRight, ZoomIn, ZoomOut } from "lucide";
import { html, nothing, valueOf } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { formatCount } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { notice } from "../../lib/notices.js";
import { blamesOrder, highlightWords, operationWords } from "./words.js";

/** @typedef {import("./page.js").HistoriesPage} HistoriesPage */

/** The value of the page's `key` that selects all keys. */
export const ALL_KEYS = "";
const ZOOM_STEP = 1.7;
/** A browser takes seconds for a list of 10,000 keys. Among more than this many, the user types one. */
const LISTED_MAX = 1000;
const MARKS = { yes: "", no: " ✕", unknown: " ?" };

/** @param {string} label @param {import("../../lib/icons.js").Icon} parts @param {() => void} press */
const iconButton = (label, parts, press) =>
  html`<button class="quiet" aria-label=${label} title=${label} @click=${press}>${icon(parts)}</button>`;

/** @param {HistoriesPage} page */
export const drawTools = (page) =>
  html`<div class="history-key">
      ${drawLegend(page)}
      <div class="history-tools">
        ${drawKeys(page)} ${drawConflicts(page)}
        <span>
          ${iconButton("Zoom out", ZoomOut, () => page.drawing.scale(1 / ZOOM_STEP))}
          ${iconButton("Zoom in", ZoomIn, () => page.drawing.scale(ZOOM_STEP))}
          <button class="quiet" @click=${() => page.drawing.zoomTo(1)}>Show all</button>
        </span>
      </div>
    </div>
    <p id="history-said" class="history-said" aria-live="polite">${selectionWords(page)}</p>`;

/** @param {HistoriesPage} page */
function drawKeys(page) {
  const keys = page.judgement?.keys ?? [];
  if (keys.length < 2) return nothing;
  if (keys.length > LISTED_MAX) return drawKeyField(page, keys);
  /** @type {[string, string][]} */
  const options = [[ALL_KEYS, `all ${formatCount(keys.length)}`]];
  for (const { key, linearizable } of keys) options.push([key, key + MARKS[linearizable ?? "yes"]]);
  return html`<label>Key ${choice("Key", page.key, options, (key) => page.showKey(key))}</label>`;
}

/** It suggests the keys that are not valid. @param {HistoriesPage} page @param {Judgement["keys"]} keys */
function drawKeyField(page, keys) {
  const doubtful = keys.filter(({ linearizable }) => MARKS[linearizable ?? "yes"]).slice(0, LISTED_MAX);
  const choose = (/** @type {string} */ typed) =>
    typed === ALL_KEYS || keys.some(({ key }) => key === typed)
      ? page.showKey(typed)
      : notice(`This history has no key “${typed}”.`, { bad: true });
  return html`<label
      >Key
      <input
        list="history-keys"
        size="10"
        placeholder="all ${formatCount(keys.length)}"
        .value=${page.key}
        @change=${(/** @type {Event} */ event) => choose(valueOf(event))}
    /></label>
    <datalist id="history-keys">
      ${doubtful.map(({ key, linearizable }) => html`<option value=${key}>${MARKS[linearizable ?? "yes"]}</option>`)}
    </datalist>`;
}

/** Buttons that step through the conflicting operations. @param {HistoriesPage} page */
function drawConflicts(page) {
  const { blamed, chosen } = page;
  if (blamed.length < 2) return nothing;
  const at = blamed.indexOf(chosen);
  return html`<span>
    ${iconButton("Previous conflicting operation", ChevronLeft, () => page.showBlamed(-1))}
    <output>${at < 0 ? "" : `${at + 1} of `}${formatCount(blamed.length)} in conflict</output>
    ${iconButton("Next conflicting operation", ChevronRight, () => page.showBlamed(1))}
  </span>`;
}

/** @param {HistoriesPage} page */
function selectionWords({ judgement, chosen, breach, order, keyed }) {
  if (!judgement || chosen < 0) return "Point at an operation or use the arrow keys to see its details.";
  const description = operationWords(judgement, chosen, order.indexOf(chosen));
  const why = breach?.operation === chosen ? breach.text : "";
  return [description, highlightWords(judgement, keyed, chosen), why].filter(Boolean).join(" ");
}

/** Explains the marks that the drawing has. @param {HistoriesPage} page */
function drawLegend({ keyed, order, judgement }) {
  const blame = keyed?.blame;
  const isOrder = judgement && blamesOrder(judgement);
  const cut = blame?.shortest ? "first point at which no order fits" : "no order fits up to this point";
  const marks = [
    [order.length, html`<i class="dot">1</i> takes effect here, in this order`],
    [blame, html`<i class="x">✕</i> ${isOrder ? "fits no order" : "breaks the promise"}`],
    [blame?.against.length, html`<i class="bar bad"></i> conflicts with ✕`],
    [blame?.under_way.length, html`<i class="bar beside"></i> concurrent with ✕`],
    [judgement?.faults?.length, html`<i class="bar fault"></i> a fault is open`],
    [blame && isOrder, html`<i class="cut"></i> ${cut}`],
    [
      judgement?.operations.some(({ status }) => status === "unknown"),
      html`<i class="bar open"></i> no response`,
    ],
  ];
  return html`<ul class="history-legend">
    ${marks.map(([isThere, words]) => (isThere ? html`<li>${words}</li>` : nothing))}
  </ul>`;
}
