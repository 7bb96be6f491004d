// Draws a syntax error once, in place of the checks. They all fail with it, and none has a run to watch.

import { html, nothing } from "../../lib/dom.js";
import { capital } from "../../lib/format.js";
import { syntaxErrorOf } from "../common/words.js";
import { withPlaces } from "../code/bundle.js";
import { drawHelp } from "./help.js";
import { drawMark } from "./results.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "change" | "code" | "goOn" | "goTo" | "guide" | "help" | "language" | "lineWords" | "work"
 * >} Workbench
 */

/**
 * @param {import("../engine.js").Failure} failure
 * @param {import("../engine.js").Exercise} exercise
 * @param {Workbench} workbench
 */
export function drawSyntaxError(failure, exercise, workbench) {
  const { line } = failure;
  return html`<h2 class="hidden">Checks</h2>
    <ol class="first-failure">
      <li>
        ${drawMark(false)}
        <h3>No check can run</h3>
        <div class="exercise-acts">
          ${line ? html`<button class="link" @click=${() => workbench.goTo(line)}>${workbench.lineWords(line)}</button>` : nothing}
        </div>
        <p class="failure bad">${capital(withPlaces(syntaxErrorOf(failure), workbench.code))}</p>
      </li>
    </ol>
    ${drawHelp(exercise, workbench)}`;
}
