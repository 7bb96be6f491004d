// An event as a row that goes to it.

import { html } from "../../../lib/dom.js";

/**
 * @param {RunPage} run
 * @param {TraceEvent} event
 * @param {string} [sentence] what is said of it instead of its time and its words
 */
export function eventRow(run, event, sentence) {
  const { player, shown } = run;
  const isShown = event.id === shown.event || (event.message != null && event.message === shown.message);
  return html`<button
    class=${`rowbutton is-${event.kind} ${sentence ? "why" : ""} ${event.id >= player.position ? "future" : ""}`}
    aria-current=${isShown ? "true" : "false"}
    data-event=${event.id}
    title=${event.text}
    @click=${() => run.openEvent(event.id)}
  >
    ${sentence ? html`<span>${sentence}</span>` : html`<time>${event.at_ms.toFixed(1)}</time><span>${event.text}</span>`}
  </button>`;
}
