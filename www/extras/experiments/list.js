// The list of questions. Each has a small drawing of its idea, which shows no measurements.

import { html, svg } from "../../lib/dom.js";
import { card, label, sketch } from "../../lib/sketch.js";
import { routeHash } from "../../run/links/route.js";
import { experiments } from "./index.js";

/** @param {number} x @param {string} pointers a path from the centre @param {string} kind */
const clock = (x, pointers, kind) =>
  svg`<g class=${kind}><circle cx=${x} cy="45" r="26" /><path d=${`M${x} 45${pointers}`} /></g>`;

/** Six nodes in a ring. @param {number} x @param {(from: number) => boolean} sends whether a node sends to all others @param {string} kind */
function cluster(x, sends, kind) {
  const nodes = [0, 1, 2, 3, 4, 5].map((k) => [
    x + 28 * Math.sin((k * Math.PI) / 3),
    45 - 28 * Math.cos((k * Math.PI) / 3),
  ]);
  const links = nodes.flatMap((from, k) =>
    sends(k) ? nodes.slice(k + 1).map((to) => `M${from}L${to}`) : [],
  );
  return svg`<g class=${kind}><path class="thin" d=${links.join("")} />
    ${nodes.map(([cx, cy]) => svg`<circle cx=${cx} cy=${cy} r="4.5" />`)}</g>`;
}

/** The drawings, by the ids of the experiments, for a box of 160 × 90. @type {Record<string, unknown[]>} */
const THUMBNAILS = {
  consistency: [
    svg`<path d="M42 38v14" /><path class="bad dashed" d="M82 10v70" />`,
    card(42, 26, "new", "first filled"),
    card(42, 64, "new", "first filled"),
    card(120, 45, "old", "second"),
  ],
  faults: [
    card(34, 45, "down", "bad dashed", 48),
    svg`<path d="M104 36l20 -12M104 54l20 12" />`,
    card(88, 45, "liar", "bad filled", 38),
    card(136, 22, "A", "first", 26),
    card(136, 68, "B", "second", 26),
  ],
  rules: [
    svg`<path d="M42 34l24 22M118 34l-24 22" />`,
    card(40, 24, "mine", "first filled", 48),
    card(120, 24, "mine", "second filled", 48),
    card(80, 66, "last seat", "", 72),
  ],
  clocks: [
    clock(42, "m0 -18v18h12", "first"),
    label(80, 45, "≠"),
    clock(118, "m-13 13l13 -13l10 7", "second"),
  ],
  scaling: [cluster(42, (from) => from === 0, "first"), cluster(118, () => true, "second")],
  locks: [card(42, 45, "lock", "second"), [18, 45, 72].map((y) => card(118, y, "lock", "first"))],
  free: [
    svg`<path d="M14 26h46M14 45h46M14 64h46M80 16v56h66" />
      <g class="first filled"><circle cx="26" cy="26" r="5" /><circle cx="48" cy="45" r="5" /><circle cx="34" cy="64" r="5" /></g>`,
    label(115, 43, "?", "large"),
  ],
};

export const drawList = () =>
  html`<main class="experiment experiment-list">
    <h1>Questions to answer by measurement</h1>
    <p>Each experiment simulates clusters in your browser and charts the results.</p>
    <ul>
      ${experiments.map(
        ({ id, question, teaser }) =>
          html`<li>
            <a href=${routeHash("experiments", { question: id })}>
              ${sketch(THUMBNAILS[id])}
              <span><b>${question}</b> ${teaser}</span>
            </a>
          </li>`,
      )}
    </ul>
  </main>`;
