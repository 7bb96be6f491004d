// The readings of a doubtful text, each with its answer. Choosing one replaces the text, so that a link keeps the choice.

import { html, nothing } from "../../lib/dom.js";

/** The page shows this many of the answers that differ between the readings. */
const DIFFERENCES_MAX = 2;

/** @param {import("./view.js").PositionView} view */
export function drawReadings({ draft, isEditable }) {
  const { readings, unclear } = draft;
  if (readings.length === 0) return nothing;
  /**
   * @param {import("../../wasm/position-types").Alternative} reading
   * @param {number} place
   */
  const drawReading = ({ choice, text, headline, differences }, place) =>
    html`<li>
      <button ?disabled=${!isEditable} @click=${() => draft.write(text)}>
        <span>${choice}${place === 0 ? ", as shown below" : ""}:</span>
        <b>${headline?.text}</b>
        <span class="soft">${differences.slice(0, DIFFERENCES_MAX).join(" ")}</span>
      </button>
    </li>`;
  return html`<section class="analysis-readings" aria-label="Readings of the text">
    <p>${unclear.join(" ") || "The answers depend on which lines are nodes. Choose a reading."}</p>
    <ul>
      ${readings.map(drawReading)}
    </ul>
  </section>`;
}
