// The line above a quiz and above its sheets: the system, and the level.

import { html } from "../../../lib/dom.js";
import { menuButton } from "../../../lib/menu.js";
import { POSITION_PROTOCOLS } from "../../../run/links/route.js";
import { TITLES } from "../../../run/catalog/titles.js";
import { LEVELS, RISING } from "./address.js";
import { shownHash } from "./hidden-seed.js";

/** @import { Address, Level, Order } from "./types" */

/** @param {Address} address @param {string} place where in the quiz the page is */
export function drawHead(address, place) {
  const { order } = address;
  const open = (/** @type {Partial<Order>} */ change) => () =>
    void (location.hash = shownHash({ ...address, order: { ...order, ...change }, question: 1 }));
  const systems = () =>
    POSITION_PROTOCOLS.map((protocol) => ({ label: TITLES[protocol], run: open({ protocol }) }));
  const levels = /** @type {[Level | null, string][]} */ ([[null, RISING], ...Object.entries(LEVELS)]);
  return html`<div class="run-head quiz-head">
    <div class="position-crumbs">
      ${menuButton(TITLES[order.protocol], systems, { kind: "quiet", title: "Quiz on" })}
      <span class="soft">${place}</span>
    </div>
    <div class="segments" role="group" aria-label="Level">
      ${levels.map(
        ([level, label]) =>
          html`<button aria-pressed=${level === order.level} @click=${open({ level })}>${label}</button>`,
      )}
    </div>
  </div>`;
}
