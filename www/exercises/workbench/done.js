// Draws the card for code that passes all checks. It says what was tried, and never that the code is correct.

import { CircleCheck } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { changeHash, routeHash } from "../../run/links/route.js";
import { MISSES_TITLE, noMistakeIn } from "../common/words.js";
import { canChange } from "./change.js";
import { drawTool } from "./task.js";

/** @typedef {import("./workbench.js").Part<"grader" | "host" | "list" | "panes">} Workbench */
/** @import { Exercise } from "../engine.js" */

/**
 * @param {Exercise} exercise
 * @param {Workbench} workbench
 */
function drawFinding(exercise, { grader, panes, host }) {
  const showMisses = () => {
    panes.open("about");
    /** @type {HTMLElement | null} */ (host.querySelector("#exercise-misses"))?.focus();
  };
  return html`<p>
    ${noMistakeIn(exercise, grader.verdicts)}
    <button class="link" @click=${showMisses}>${MISSES_TITLE}</button>
  </p>`;
}

/**
 * @param {Exercise} exercise
 * @param {Workbench} workbench
 */
export function drawDone(exercise, workbench) {
  const { id, title } = exercise;
  const next = workbench.list[workbench.list.findIndex((it) => it.id === id) + 1];
  return html`<div class="exercise-done">
    ${icon(CircleCheck)}
    <div>
      <h2>${title}: done</h2>
      ${drawFinding(exercise, workbench)}
      <p class="exercise-onward">
        ${next ? html`<a href=${routeHash("exercises", { lesson: next.id })}>Next: ${next.title}</a>` : nothing}
        ${canChange(exercise) ? html`<a href=${changeHash(id)}>Change a rule</a>` : nothing} ${drawTool(id)}
      </p>
    </div>
  </div>`;
}
