// Draws what the learner reads: the choice of exercise and part, the task, and the list of calls.

import { Check as Tick, Gauge } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { counted } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { menuButton } from "../../lib/menu.js";
import { routeHash } from "../../run/links/route.js";
import { CALLS, HANDLERS, PYTHON_NOTES } from "./api.js";
import { partCommentsIn } from "./outline.js";

/** @typedef {import("./page.js").ExercisesPage} ExercisesPage */
/** @typedef {import("./parts.js").Part} Part */

/** Renders the parts of a text between backquotes as code. @param {string} text */
export const withCode = (text) =>
  text.split("`").map((part, place) => (place % 2 === 1 ? html`<code>${part}</code>` : part));

/** @param {string[]} texts */
export const paragraphs = (texts) => texts.map((text) => html`<p>${withCode(text)}</p>`);

/** @param {Part} part */
export const titleOf = ({ number, title, isTarget }) => (isTarget ? title : `Part ${number}: ${title}`);

/** @param {ExercisesPage} page */
export function drawExerciseMenu({ list, exercise }) {
  const items = () =>
    list.map(({ id, title }, index) => ({
      label: `${index + 1} ${title}`,
      run: () => void (location.hash = routeHash("exercises", { lesson: id })),
    }));
  const title = list.find(({ id }) => id === exercise?.id)?.title ?? "Exercises";
  return menuButton(title, items, { id: "exercise-menu", title: "Exercises" });
}

/** @param {ExercisesPage} page */
export function drawSteps(page) {
  const { guide } = page;
  if (guide.parts.length === 0) return nothing;
  const step = (/** @type {Part} */ part) => {
    const isDone = part.isTarget ? page.meter.isBeaten : guide.stateOf(part) === "passes";
    const label = `${titleOf(part)}${isDone ? " (done)" : ""}`;
    return html`<button
      aria-pressed=${part === guide.part ? "true" : "false"}
      aria-label=${label}
      title=${label}
      class=${isDone ? "done" : ""}
      @click=${() => page.choose(part)}
    >
      ${part.isTarget ? icon(Gauge) : part.number}${isDone ? icon(Tick) : nothing}
    </button>`;
  };
  return html`<nav class="segments exercise-steps" aria-label="Parts">${guide.parts.map(step)}</nav>`;
}

/**
 * Says how many checks pass, and which one to fix next. A running check does not count as failed.
 * @param {Exercise} exercise
 * @param {ExercisesPage} page
 */
function progressWords({ checks }, { grader, guide }) {
  if (grader.loaded !== null)
    return `${grader.loaded < 100 ? "Loading" : "Starting"} Python. You can read and type meanwhile.`;
  const all = checks.length;
  const inOrder = guide.parts.length > 0 ? [...new Set(guide.parts.flatMap((it) => it.checks))] : checks;
  const known = inOrder.flatMap(({ name }) => grader.verdictOf(name) ?? []);
  const passed = known.filter((verdict) => verdict.passed).length;
  const running = checks.filter(({ name }) => grader.isPending(name)).length;
  // Verdicts on earlier code must not declare the exercise solved.
  if (passed === all && running > 0)
    return `The checks are running. ${all - running} of ${all} have passed so far.`;
  if (passed === all) return "All checks pass.";
  const failed = known.find((verdict) => !verdict.passed);
  if (!failed) return `The checks are running. ${passed} of ${all} have passed so far.`;
  return `${passed} of ${counted(all, "check")} ${passed === 1 ? "passes" : "pass"}. Next: ${failed.name}.`;
}

/** @param {Exercise} exercise @param {ExercisesPage} page */
export function drawTask(exercise, page) {
  const { part } = page.guide;
  const { loaded } = page.grader;
  const heading = html`<header>
    <h1 tabindex="-1">${part ? titleOf(part) : exercise.goal}</h1>
    <p class="soft" role="status">${progressWords(exercise, page)}</p>
    ${loaded === null ? nothing : html`<progress max="100" value=${loaded} aria-label="Python loaded so far"></progress>`}
  </header>`;
  if (!part)
    return html`${heading} ${drawPartLinks(page)}
      <details open>
        <summary>How it works</summary>
        <div class="exercise-text" role="region" aria-label="How it works" tabindex="0">
          ${paragraphs(exercise.text)}
        </div>
      </details>`;
  return html`<details>
      <summary>${exercise.goal} <u>How it works</u></summary>
      ${paragraphs(exercise.text)}
    </details>
    ${heading}
    <dl class="exercise-brief">
      <dt>Why</dt>
      <dd>${withCode(part.why)}</dd>
      <dt>What</dt>
      <dd>${withCode(part.what)}</dd>
    </dl>`;
}

/** Links to the "Part N:" comments, for an exercise that shows all its parts at once. @param {ExercisesPage} page */
function drawPartLinks({ work, editor }) {
  const links = partCommentsIn(work.code)
    .filter(({ part }, index, all) => all.findIndex((other) => other.part === part) === index)
    .sort((a, b) => a.part - b.part)
    .map(
      ({ part, line }) =>
        html`<button class="link" @click=${() => editor?.goTo(line)}>Part ${part}</button> `,
    );
  return links.length > 0 ? html`<p>Go to: ${links}</p>` : nothing;
}

/** A class has no handlers, and the exercise's text says what it can call. @param {Exercise} exercise @param {Language} language */
export const drawReference = ({ isClass }, language) => (isClass ? nothing : drawCalls(language));

/** @param {Language} language */
const drawCalls = (language) =>
  html`<details>
      <summary>What a node can do</summary>
      <dl class="exercise-calls">
        ${[...HANDLERS, ...CALLS].map(
          ([, form, help]) =>
            html`<dt><code>${form}</code></dt>
              <dd>${help}</dd>`,
        )}
      </dl>
    </details>
    ${
      language === "python"
        ? html`<details>
            <summary>How this Python differs</summary>
            ${paragraphs(PYTHON_NOTES)}
          </details>`
        : nothing
    }`;
