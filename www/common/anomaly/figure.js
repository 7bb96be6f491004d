// An anomaly of transactions: the checker's drawing, and a sentence for each arrow.

import { unsafeHTML } from "lit-html/directives/unsafe-html.js";
import { guard, html } from "../../lib/dom.js";
import { drawAnomaly } from "../../wasm/check.js";

/** The checker escapes all text in its drawings. The style sheet shows the one that fits. @param {AnomalyExample} example */
const drawPictures = (example) =>
  html`<div class="anomaly-wide">${unsafeHTML(drawAnomaly(example))}</div>
    <div class="anomaly-narrow">${unsafeHTML(drawAnomaly(example, true))}</div>`;

/** The checker's module must be loaded. @param {AnomalyExample} example */
export const drawExample = (example) =>
  html`<div class="anomaly">
    ${guard([example], () => drawPictures(example))}
    <ol>
      ${example.edges.map(
        ({ kind, text }) =>
          html`<li data-kind=${kind}>
            <span>${text} <code>${kind}</code></span>
          </li>`,
      )}
    </ol>
    <p>${example.text}</p>
  </div>`;
