// The title and the note of a link: its receiver sees them before anything else.

import { byId, html, nothing } from "../../../lib/dom.js";
import { openDialog } from "../../../lib/dialog.js";

/** @param {{ title: string, note: string }} said @param {() => void} closed */
export function openGreeting({ title, note }, closed) {
  openDialog(
    title || "A note",
    (close) =>
      html`<h1>${title || "A note"}</h1>
        ${note ? html`<p class="greeting-note">${note}</p>` : nothing}
        <div class="actions"><button class="primary" autofocus @click=${close}>Continue</button></div>`,
  );
  byId("dialog").addEventListener("close", closed, { once: true });
}
