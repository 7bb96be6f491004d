// An event as a row that goes to it.

import { html } from "../../../lib/dom.js";

/** @typedef {import("../../../run/session/playground.js").Part<"player" | "selection">} Session */

/** Draws an event. `sentence` takes the place of its time and its words. @typedef {(event: TraceEvent, sentence?: string) => unknown} EventRow */

/**
 * @param {Session} session
 * @param {(id: number) => void} openEvent
 * @returns {EventRow}
 */
export const eventRow =
  ({ player, selection }, openEvent) =>
  (event, sentence) => {
    const isShown =
      event.id === selection.event || (event.message != null && event.message === selection.message);
    return html`<button
      class=${`rowbutton is-${event.kind} ${sentence ? "why" : ""} ${event.id >= player.position ? "future" : ""}`}
      aria-current=${isShown ? "true" : "false"}
      data-event=${event.id}
      title=${event.text}
      @click=${() => openEvent(event.id)}
    >
      ${sentence ? html`<span>${sentence}</span>` : html`<time>${event.at_ms.toFixed(1)}</time><span>${event.text}</span>`}
    </button>`;
  };
