// What the views and diagrams of several protocols are made of.

import { html, nothing } from "../../lib/dom.js";

/**
 * A part that scrolls by itself.
 * @param {string} kind its class in the style sheet
 * @param {string} label
 * @param {unknown} content
 * @param {number} [height] in pixels, where the style sheet does not say it
 */
export const region = (kind, label, content, height) =>
  html`<div
    class=${kind}
    style=${height === undefined ? nothing : `height: ${height}px`}
    tabindex="0"
    role="region"
    aria-label=${label}
  >
    ${content}
  </div>`;

/** That there is more than is shown. @param {number} count how much more @param {string} [what] */
export const more = (count, what = "") =>
  count > 0 ? html`<p class="note">and ${count} more ${what}</p>` : nothing;

/**
 * A table of what the nodes hold.
 * @param {string} label
 * @param {string} kind its class in the style sheet
 * @param {unknown} heads of its columns
 * @param {unknown} rows
 * @param {unknown} [groups] a row above the heads
 */
export const logTable = (label, kind, heads, rows, groups = nothing) =>
  region(
    "log-scroll",
    label,
    html`<table class=${`logs ${kind}`}>
      <thead>
        ${groups}
        <tr>
          ${heads}
        </tr>
      </thead>
      <tbody>
        ${rows}
      </tbody>
    </table>`,
  );

/** The head of the column that names the nodes. */
export const NODE_HEAD = html`<th scope="col"><span class="hidden">node</span></th>`;

/** An entry of a log. @param {string} look @param {string} title @param {unknown} content @param {string} [spoken] */
export const cell = (look, title, content, spoken = "") =>
  html`<span class=${`cell ${look}`} title=${title}>${content}<span class="hidden"> ${spoken}</span></span>`;

/** Where the snapshot stands for the entries of a log. @param {number} index @param {number} last */
export const snapshotCell = (index, last) =>
  cell("snap", `in the snapshot up to ${last}`, index === last ? "S" : "");

/** The heads of numbered columns: the first, the last, and every fifth. @param {number[]} numbers */
export const numberHeads = (numbers) =>
  numbers.map((n, k) =>
    n % 5 === 0 || k === 0 || k === numbers.length - 1 ? html`<th scope="col">${n}</th>` : html`<td></td>`,
  );

/** The end of each diagram that was shown last. @type {WeakMap<HTMLElement, string>} */
const followed = new WeakMap();

/**
 * Calls back where a diagram has another end than when it was drawn last, to bring that into sight.
 * @param {HTMLElement} host
 * @param {string} end
 * @param {(scroller: Element) => void} show
 */
export function followEnd(host, end, show) {
  const scroller = host.querySelector("[role=region]");
  const shown = `${end} ${host.clientWidth}`;
  if (!scroller || followed.get(host) === shown) return;
  followed.set(host, shown);
  show(scroller);
}
