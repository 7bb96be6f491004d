// Draws the help beside the editor: the hints of the current part one by one, and then its solution.

import { html, nothing } from "../../lib/dom.js";
import { textOf } from "../engine.js";
import { codeOfPart } from "./outline.js";
import { solutionView } from "./solution.js";
import { hasSolution } from "../common/styles.js";
import { paragraphs, titleOf } from "./task.js";

/** @typedef {import("./workbench.js").Part<"change" | "goOn" | "guide" | "help" | "language" | "work">} Workbench */
/** @import { Exercise } from "../engine.js" */

/** Both styles of Python share one work, but have different parts. @param {Exercise} exercise @param {{ number: number }} part */
const hintKey = ({ isClass }, { number }) => (isClass ? `class ${number}` : number);

/** The hints of the current part or of the exercise, and how many are open. @param {Exercise} exercise @param {Workbench} workbench */
function hintsOf(exercise, { guide: { part }, work }) {
  if (!part) return { hints: exercise.hints, opened: work.hints };
  return { hints: part.hints, opened: work.part_hints?.[hintKey(exercise, part)] ?? 0 };
}

/** @param {Exercise} exercise @param {Workbench} workbench */
function drawButtons(exercise, workbench) {
  const { work, language, guide } = workbench;
  const { part, next } = guide;
  const { hints, opened } = hintsOf(exercise, workbench);
  const isSolved = guide.stateOf(part ?? exercise) === "passes";
  const openHint = () =>
    workbench.help(
      part
        ? { part_hints: { ...work.part_hints, [hintKey(exercise, part)]: opened + 1 } }
        : { hints: opened + 1 },
    );
  const solutionLabel = isSolved ? "Compare with ours" : "Show the solution";
  return html`${
    next
      ? html`<button class="primary" @click=${() => workbench.goOn(next)}>
          ${next.isTarget ? titleOf(next) : `Go to part ${next.number}`}
        </button>`
      : nothing
  }
  ${
    opened < hints.length && !next
      ? html`<button @click=${openHint}>Hint ${opened + 1} of ${hints.length}</button>`
      : nothing
  }
  ${
    hasSolution(exercise, language) && (isSolved || work.shown || opened >= hints.length)
      ? html`<button
          aria-expanded=${work.shown ? "true" : "false"}
          @click=${() => workbench.help({ shown: !work.shown })}
        >
          ${work.shown ? "Hide the solution" : solutionLabel}
        </button>`
      : nothing
  }`;
}

/** @param {Exercise} exercise @param {Workbench} workbench */
export function drawHelp(exercise, workbench) {
  if (workbench.change) return nothing;
  const { hints, opened } = hintsOf(exercise, workbench);
  return html`<div class="exercise-acts">${drawButtons(exercise, workbench)}</div>
    <div class="exercise-help">
      <div aria-live="polite">${paragraphs(hints.slice(0, opened))}</div>
      ${workbench.work.shown ? drawSolution(exercise, workbench) : nothing}
    </div>`;
}

/** @param {Exercise} exercise @param {Workbench} workbench */
function drawSolution({ source }, { work, language, guide: { part } }) {
  const [starter, solution] = [textOf(source[language], "starter"), textOf(source[language], "solution")];
  if (!part || part.isTarget) return solutionView(work.code, solution);
  return solutionView(codeOfPart(work.code, starter, part), codeOfPart(solution, starter, part));
}
