// Draws what an exercise requires, each requirement with its checks and their state.

import { html, nothing } from "../../lib/dom.js";
import { drawMark } from "./results.js";
import { requirementsOf } from "../engine.js";
import { withCode } from "./task.js";

/** @typedef {import("./workbench.js").Part<"grader" | "showCheck">} Workbench */
/** @import { Check, Exercise } from "../engine.js" */

/** @param {Exercise} exercise @param {Workbench} workbench */
export function drawRequirements(exercise, workbench) {
  const { grader } = workbench;
  const verdicts = exercise.checks.flatMap(({ name }) => grader.verdictOf(name) ?? []);
  const requirements = requirementsOf(exercise, verdicts).map(({ text, checks, isExtra, state }) => ({
    text,
    checks: exercise.checks.filter(({ name }) => checks.includes(name)),
    extra: isExtra,
    passed: state === "open" ? undefined : state === "passes",
  }));
  const drawCheck = (/** @type {Check} */ check) => {
    const verdict = grader.verdictOf(check.name);
    const look = !verdict ? "" : verdict.passed ? "passes" : "fails";
    const state = verdict ? !verdict.passed && " (fails)" : html`<span class="hidden"> (not run yet)</span>`;
    return html`<button class="link ${look}" @click=${() => workbench.showCheck(check)}>
      ${check.name}${state || nothing}
    </button>`;
  };
  const drawList = (/** @type {typeof requirements} */ list) =>
    html`<ul>
      ${list.map(
        ({ text, checks, passed }) =>
          html`<li>
            ${drawMark(passed)}
            <div>
              <p>${withCode(text)}</p>
              <div class="exercise-acts">${checks.map(drawCheck)}</div>
              ${checks.flatMap(({ name }) => grader.verdictOf(name)?.figures ?? []).map((it) => html`<p class="soft figures">${it}</p>`)}
            </div>
          </li>`,
      )}
    </ul>`;
  const [needed, extras] = [false, true].map((extra) => requirements.filter((it) => it.extra === extra));
  return html`<h2>Required: ${needed.filter(({ passed }) => passed).length} of ${needed.length} met</h2>
    ${drawList(needed)}
    ${
      extras.length > 0
        ? html`<h2>Extra</h2>
            <p class="soft">The exercise is done without these.</p>
            ${drawList(extras)}`
        : nothing
    }`;
}
