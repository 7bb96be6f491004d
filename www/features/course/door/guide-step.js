// Draws a step of the front door: its task, and the explanation afterwards.

import { html, nothing } from "../../../lib/dom.js";
import { withTerms } from "../../../lib/terms.js";

/** @typedef {import("./guide.js").Guide} Guide */

/**
 * @param {Guide} guide
 * @param {unknown} end the content to show when the last step is done
 */
export function drawStep(guide, end) {
  const { step, done, scene } = guide;
  const explained = (/** @type {string} */ text) => withTerms(text, scene.view?.terms ?? []);
  return html`<section class="step" aria-label="What to do">
    <p class="step-task" tabindex="-1" aria-live="polite">${step.task}</p>
    <p class="step-text">${explained(step.text)}</p>
    <div class="step-end" role="status">
      ${done && step.then !== undefined ? html`<p><b>✓ Done.</b> ${explained(step.then)}</p>` : nothing}
      ${guide.stuck ? html`<p class="step-stuck">${guide.stuck} ${stuckAdvice(guide)}</p>` : nothing}
    </div>
    ${done ? end : nothing}
    <div class="step-help">
      ${done || !step.way ? nothing : html`<button class="link" @click=${() => guide.show()}>Show me</button>`}
      ${guide.stuck ? html`<button class="primary" @click=${() => guide.again()}>Start this step again</button>` : nothing}
    </div>
  </section>`;
}

/** Advice for a reader who can no longer finish the step. @param {Guide} guide */
function stuckAdvice({ scene }) {
  const isDown = scene.player
    ?.frame()
    .everyNode()
    .some(({ status }) => status === "crashed");
  return isDown ? "Click a crashed node and restart it, or start this step again." : "Start this step again.";
}

/**
 * Moves the focus. When a step is done, the focus goes to the button that continues, so that Enter works. When a step
 * begins and the focused element is gone, the focus goes to the task, so that a screen reader reads it.
 * @param {HTMLElement} host
 * @param {Guide} guide
 */
export function moveFocus(host, { done, stuck }) {
  const next = /** @type {HTMLElement | null} */ (host.querySelector(done ? ".step .follows" : ".step-task"));
  const isLost = document.activeElement === document.body;
  if (done || isLost) next?.focus({ preventScroll: true });
  // On a phone the reader may have scrolled down to the cluster.
  if (done || stuck || isLost)
    host.querySelector(done || stuck ? ".step-end" : ".step")?.scrollIntoView({ block: "nearest" });
}
