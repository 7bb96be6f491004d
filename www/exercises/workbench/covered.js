// Says what the passing checks have covered: the situations in their runs, and the learner's lines.

import { html, nothing } from "../../lib/dom.js";
import { counted } from "../../lib/format.js";
import { lineInRaft } from "../common/own-raft.js";
import { isExtra, linesNotRun, summaryOf } from "../engine.js";

/** @typedef {import("./workbench.js").Part<"goTo" | "grader" | "hunter" | "raft" | "work">} Workbench */
/** @import { Exercise } from "../engine.js" */
/** @typedef {import("./outline.js").Lines} Lines */

/** More links than this would hide the rest. The editor marks all lines. */
const LINKS_MAX = 12;

/** The editor's lines that no check has run, with neighbours joined. @param {Workbench} workbench @returns {Lines[]} */
export function unreachedLines({ grader, raft, work }) {
  const texts = work.code.split("\n");
  const own = linesNotRun(grader.verdicts).filter(
    (line) => line <= texts.length && !(raft && lineInRaft(raft, work.code, line)),
  );
  const runnable = new Set(grader.verdicts.flatMap(({ coverage }) => coverage?.runnable ?? []));
  /** @type {Lines[]} */
  const stretches = [];
  for (const line of own) {
    const previous = stretches.at(-1);
    const between = previous ? texts.slice(previous.last, line - 1) : [];
    if (previous && between.every((text, at) => text.trim() && !runnable.has(previous.last + at + 1)))
      previous.last = line;
    else stretches.push({ first: line, last: line });
  }
  return stretches;
}

/** @param {Workbench} workbench */
function drawLines(workbench) {
  const stretches = unreachedLines(workbench);
  if (stretches.length === 0) return "Every line of your code ran.";
  const link = (/** @type {Lines} */ { first, last }) => {
    const words = first === last ? `${first}` : `${first}–${last}`;
    return html`<button class="link" aria-label="Line ${words}" @click=${() => workbench.goTo(first)}>
      ${words}
    </button> `;
  };
  const more = stretches.length - LINKS_MAX;
  return html`These never ran: ${stretches.slice(0, LINKS_MAX).map(link)}
  ${more > 0 ? `and ${more} more` : nothing}`;
}

/** @param {string[]} reached @param {string[]} missed */
const drawSituations = (reached, missed) =>
  html`<dt>Coverage goals</dt>
    <dd>
      <details>
        <summary>${reached.length} of ${reached.length + missed.length} reached</summary>
        <ul class="exercise-situations">
          ${reached.map((name) => html`<li>${name}</li>`)}
        </ul>
      </details>
    </dd>
    ${
      missed.length > 0
        ? html`<dt>Not reached</dt>
            <dd>
              <ul class="exercise-situations">
                ${missed.map((name) => html`<li>${name}</li>`)}
              </ul>
            </dd>`
        : nothing
    }`;

/**
 * A count of those that pass would take a check without a verdict for a failing one.
 * @param {Exercise} exercise
 * @param {Workbench} workbench
 */
export function extraWords(exercise, { grader, hunter }) {
  const { passed, total } = summaryOf(exercise, grader.verdicts).extra;
  const open = exercise.checks.filter((it) => isExtra(exercise, it) && grader.isPending(it.name)).length;
  if (open > 0 && (hunter.isBusy || grader.state !== "done")) return "The extra checks are still running.";
  const rest = open > 0 ? `, and ${open} ${open === 1 ? "has" : "have"} not run` : "";
  return `${passed} of ${counted(total, "extra check")} passed${rest}.`;
}

/** @param {Exercise} exercise @param {Workbench} workbench */
export function drawCoverage(exercise, workbench) {
  const { verdicts } = workbench.grader;
  const { reached, missed, extra } = summaryOf(exercise, verdicts);
  const measured = verdicts.filter(({ figures }) => figures);
  return html`<section class="exercise-card exercise-coverage" aria-label="What the checks covered">
    <h3>What the checks covered</h3>
    <dl>
      ${
        measured.length > 0
          ? html`<dt>Figures</dt>
              <dd>
                ${measured.map(({ name, figures }) => html`<p>${measured.length > 1 ? `${name}: ` : ""}${figures}</p>`)}
              </dd>`
          : nothing
      }
      <dt>Lines</dt>
      <dd>${drawLines(workbench)}</dd>
      ${reached.length + missed.length > 0 ? drawSituations(reached, missed) : nothing}
      ${
        extra.total > 0
          ? html`<dt>Extra</dt>
              <dd>
                ${extraWords(exercise, workbench)} The exercise is done without
                ${extra.total === 1 ? "it" : "them"}.
              </dd>`
          : nothing
      }
    </dl>
  </section>`;
}
