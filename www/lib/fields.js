// Form controls that show a value and report the user's changes.

import { live } from "lit-html/directives/live.js";
import { html, nothing, valueOf } from "./dom.js";

/**
 * A drop-down list.
 * @param {string | null} label null if a `<label>` element wraps the list
 * @param {string | number} value
 * @param {[value: string | number, words: unknown][]} options
 * @param {(value: string) => void} choose
 * @param {{ id?: string, name?: string, disabled?: boolean }} [how]
 */
export const choice = (label, value, options, choose, { id, name, disabled = false } = {}) =>
  html`<select
    id=${id ?? nothing}
    name=${name ?? nothing}
    aria-label=${label ?? nothing}
    ?disabled=${disabled}
    @change=${(/** @type {Event} */ event) => choose(valueOf(event))}
  >
    ${options.map(([key, words]) => html`<option value=${key} .selected=${String(key) === String(value)}>${words}</option>`)}
  </select>`;

/** The nodes of a cluster, as options. @param {number} count @returns {[value: string, words: string][]} */
export const nodeOptions = (count) => Array.from({ length: count }, (_, id) => [String(id), `node ${id}`]);

/**
 * A checkbox.
 * @param {unknown} words
 * @param {boolean} ticked
 * @param {(ticked: boolean) => void} change
 * @param {{ kind?: string, title?: string, disabled?: boolean }} [how] `kind`: the CSS class
 */
export const tick = (words, ticked, change, { kind, title, disabled = false } = {}) =>
  html`<label class=${kind ?? nothing} title=${title ?? nothing}
    ><input
      type="checkbox"
      .checked=${live(ticked)}
      ?disabled=${disabled}
      @change=${(/** @type {Event} */ event) =>
        change(/** @type {HTMLInputElement} */ (event.currentTarget).checked)}
    />
    ${words}</label
  >`;

/**
 * A toggle button.
 * @param {unknown} words
 * @param {boolean} pressed
 * @param {() => void} press
 * @param {{ kind?: string, title?: string }} [how] `kind`: the CSS class
 */
export const toggle = (words, pressed, press, { kind, title } = {}) =>
  html`<button
    class=${kind ?? nothing}
    title=${title ?? nothing}
    aria-pressed=${pressed ? "true" : "false"}
    @click=${press}
  >
    ${words}
  </button>`;

/** @param {Event} event */
const chooseFiles = ({ currentTarget }) =>
  /** @type {HTMLElement} */ (/** @type {HTMLElement} */ (currentTarget).nextElementSibling).click();

/** The shell opens the chosen files (www/app/files). */
export const fileButton = () =>
  html`<button @click=${chooseFiles}>Open a file</button> <input type="file" multiple hidden />`;
