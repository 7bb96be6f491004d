// Draws what the learner reads: the choice of exercise and part, the task, and the list of calls.

import { Check as Tick, Gauge } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { menuButton } from "../../lib/menu.js";
import { PROTOCOLS } from "../../run/catalog/titles.js";
import { routeHash } from "../../run/links/route.js";
import { MISSES, MISSES_TITLE } from "../common/words.js";
import { CALLS, HANDLERS, PYTHON_NOTES } from "./api.js";
import { openHomework } from "./homework.js";
import { groupsOf } from "./list.js";
import { partCommentsIn } from "./outline.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "change" | "choose" | "editor" | "exercise" | "guide" | "list" | "meter" | "work"
 * >} Workbench
 */
/** @import { Exercise, Language } from "../engine.js" */
/** @typedef {import("./parts.js").Part} Part */

const TEST_LINES =
  "The checks skip tests, and lines that make objects of your class. The editor marks them, and “Run the test lines” runs them once.";

/** Renders the parts of a text between backquotes as code. @param {string} text */
export const withCode = (text) =>
  text.split("`").map((part, place) => (place % 2 === 1 ? html`<code>${part}</code>` : part));

/** @param {string[]} texts */
export const paragraphs = (texts) => texts.map((text) => html`<p>${withCode(text)}</p>`);

/** @param {Part} part */
export const titleOf = ({ number, title, isTarget, extra }) =>
  isTarget ? title : `${extra ? "Extra part" : "Part"} ${number}: ${title}`;

/** @param {Workbench} workbench */
export function drawExerciseMenu({ list, exercise, change }) {
  const items = () => [
    ...groupsOf(list).flatMap(([group, entries]) =>
      entries.map(({ id, title }) => ({
        group,
        label: title,
        run: () => void (location.hash = routeHash("exercises", { lesson: id })),
      })),
    ),
    ...(exercise && !change ? [{ label: "Set homework…", run: () => openHomework(exercise) }] : []),
  ];
  return menuButton(exercise?.title ?? "Exercises", items, { id: "exercise-menu", title: "Exercises" });
}

/** @param {Workbench} workbench */
export function drawSteps(workbench) {
  const { guide } = workbench;
  if (guide.parts.length === 0) return nothing;
  const step = (/** @type {Part} */ part) => {
    const isDone = part.isTarget ? workbench.meter.isBeaten : guide.stateOf(part) === "passes";
    const label = `${titleOf(part)}${isDone ? " (done)" : ""}`;
    return html`<button
      aria-pressed=${part === guide.part ? "true" : "false"}
      aria-label=${label}
      title=${label}
      class="${isDone ? "done" : ""} ${part.extra ? "extra" : ""}"
      @click=${() => workbench.choose(part)}
    >
      ${part.isTarget ? icon(Gauge) : part.number}${isDone ? icon(Tick) : nothing}
    </button>`;
  };
  return html`<nav class="segments exercise-steps" aria-label="Parts">${guide.parts.map(step)}</nav>`;
}

/** @param {Exercise} exercise @param {Workbench} workbench */
export function drawTask(exercise, workbench) {
  const { part } = workbench.guide;
  const heading = html`<h1 tabindex="-1">${part ? titleOf(part) : exercise.goal}</h1>`;
  if (!part)
    return html`${heading} ${drawPartLinks(workbench)}
      <div class="exercise-text">${paragraphs(exercise.text)} ${drawReading(exercise.reading)}</div>`;
  return html`<p class="soft">${part.extra ? "The exercise is done without this part." : exercise.goal}</p>
    ${heading}
    <dl class="exercise-brief">
      <dt>Why</dt>
      <dd>${withCode(part.why)}</dd>
      <dt>What</dt>
      <dd>${withCode(part.what)}</dd>
    </dl>
    ${part.number === 1 ? drawReading(exercise.reading) : nothing}`;
}

/** @param {Exercise["reading"]} reading */
function drawReading(reading) {
  if (!reading) return nothing;
  const { label, chapter, step } = reading;
  return html`<p class="exercise-text"><a href=${routeHash("learn", { chapter, step })}>${label}</a></p>`;
}

/** Links to the "Part N:" comments, for an exercise that shows all its parts at once. @param {Workbench} workbench */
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

/** A link to the page that checks a program of this protocol in any language, if there is one. @param {string} id */
export function drawTool(id) {
  const tool = Object.values(PROTOCOLS).find(({ exercise }) => exercise === id)?.tool;
  return tool && html`<a href=${routeHash(tool.page)}>${tool.label} in any language</a>`;
}

/** The pane "How it works". A class has no handlers, and the exercise's text says what it can call. @param {Exercise} exercise @param {Language} language */
export function drawAbout({ id, goal, text, reading, isClass }, language) {
  const calls = html`<h2>What a node can do</h2>
    <dl class="exercise-calls">
      ${[...HANDLERS, ...CALLS].map(
        ([, form, help]) =>
          html`<dt><code>${form}</code></dt>
            <dd>${help}</dd>`,
      )}
    </dl>`;
  const python = html`<h2>How this Python differs</h2>
    ${paragraphs(isClass ? [PYTHON_NOTES[0], TEST_LINES] : PYTHON_NOTES)}`;
  return html`<p><strong>${goal}</strong></p>
    ${paragraphs(text)} ${drawReading(reading)} ${drawTool(id)} ${isClass ? nothing : calls}
    ${language === "python" ? python : nothing}
    <h2 id="exercise-misses" tabindex="-1">${MISSES_TITLE}</h2>
    ${paragraphs(MISSES)}`;
}
