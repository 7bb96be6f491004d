// The button that leaves the presentation view.
import { html } from "../../lib/dom.js";
import { Minimize } from "lucide";
import { icon } from "../../lib/icons.js";

/** @param {() => void} leave */
export const leaveButton = (leave) =>
  html`<button
    class="quiet"
    aria-label="Leave the presentation view"
    title="Leave the presentation view (Esc)"
    @click=${leave}
  >
    ${icon(Minimize)}
  </button>`;
