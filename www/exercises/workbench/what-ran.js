// Draws the list "What ran": the steps of a failing run. judge/rules/places.js finds them, and chooses which are folded.

import { html, nothing } from "../../lib/dom.js";
import { counted, inMs } from "../../lib/format.js";

/** @typedef {import("./workbench.js").Part<"lineWords" | "panel">} Workbench */
/** @typedef {import("../engine.js").Place} Place */

/**
 * The list arrives after the verdict. So it stands last in its check, and scrolls by itself: the check's sentences stay in view.
 * @param {import("../engine.js").Verdict} verdict
 * @param {Workbench} workbench
 */
export function drawPlaces(verdict, workbench) {
  const { places = [], line: failingLine } = verdict.failure ?? {};
  if (places.length === 0) return nothing;
  /** @param {Place} place */
  const drawStep = ({ node, at_ms, methods, words, hasLine, skipped }) => {
    /** @param {Place["methods"][number]} called */
    const drawMethod = ({ method, line, text }) => {
      const show = () =>
        void workbench.panel.show(verdict.name, async () => ({ ...verdict, place: { node, at_ms, line } }));
      return html`<code
        ><button class="link" title=${workbench.lineWords(line)} @click=${show}>${method}</button
        >${text}</code
      > `;
    };
    return html`${skipped > 0 ? html`<p class="soft">${counted(skipped, "step")} not listed</p>` : nothing}
      <p>
        <span class="soft">Node ${node}, ${inMs(at_ms)}</span>
        ${hasLine ? html`<b>${workbench.lineWords(Number(failingLine))}:</b>` : nothing}
        ${methods.map(drawMethod)} ${words}
      </p>`;
  };
  /** @type {Place[][]} */
  const stretches = [];
  for (const [at, place] of places.entries())
    if (place.isFolded === places[at - 1]?.isFolded) stretches.at(-1)?.push(place);
    else stretches.push([place]);
  const drawFold = (/** @type {Place[]} */ steps) =>
    html`<details>
      <summary>${counted(steps.length, "more step")}</summary>
      ${steps.map(drawStep)}
    </details>`;
  const total = places.reduce((sum, { skipped }) => sum + skipped + 1, 0);
  return html`<section class="exercise-places">
    <h4>What ran <span class="soft">${counted(total, "step")}, up to the failure</span></h4>
    <div tabindex="0" role="group" aria-label="The steps of the run">
      ${stretches.map((steps) => (steps[0].isFolded ? drawFold(steps) : steps.map(drawStep)))}
    </div>
  </section>`;
}
