// Draws the parts of the workbench around the editor: the task, the checks, the hints and the solution.

import { html, nothing } from "../../lib/dom.js";
import { counted } from "../../lib/format.js";
import { programsOf } from "../../protocols/custom/options.js";
import { CALLS, HANDLERS } from "./api.js";
import { textOf } from "./format.js";
import { solutionView } from "./solution.js";

/** @typedef {import("./grader.js").Grader} Grader */
/** @typedef {import("./work.js").Work} Work */

/** Renders the parts of a text between backquotes as code. @param {string} text */
const withCode = (text) =>
  text.split("`").map((part, place) => (place % 2 === 1 ? html`<code>${part}</code>` : part));

/**
 * Finds the "Part N:" comments of the starter code. Returns the last line of each; the learner writes below it.
 * @param {string} code
 */
function partsIn(code) {
  const lines = code.split("\n");
  const found = lines.flatMap((text, place) => {
    const part = /^\s*(?:#|\/\/) Part (\d+):/.exec(text);
    if (!part) return [];
    const end = lines.findIndex((line, at) => at > place && !/^\s*(?:#|\/\/)/.test(line));
    return [{ part: Number(part[1]), line: end < 0 ? lines.length : end }];
  });
  const first = found.filter(({ part }, place) => found.findIndex((other) => other.part === part) === place);
  return first.sort((a, b) => a.part - b.part);
}

/**
 * Says how many checks pass, and which one to fix next. A running check does not count as failed.
 * @param {Exercise} exercise
 * @param {Grader} grader
 */
function progressWords({ checks }, grader) {
  const all = checks.length;
  const known = checks.flatMap(({ name }) => grader.verdictOf(name) ?? []);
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

/**
 * @param {Exercise} exercise
 * @param {Grader} grader
 * @param {Language} language
 * @param {string} code
 * @param {(line: number) => void} goTo
 */
export function drawText(exercise, grader, language, code, goTo) {
  const parts = partsIn(code);
  return html`<h1>${exercise.goal}</h1>
    <p class="soft" role="status">${progressWords(exercise, grader)}</p>
    ${
      parts.length > 0
        ? html`<p class="exercise-parts">
            Go to:
            ${parts.map(({ part, line }) => html`<button class="link" @click=${() => goTo(line)}>Part ${part}</button> `)}
          </p>`
        : nothing
    }
    <details open>
      <summary>How it works</summary>
      ${exercise.text.map((paragraph) => html`<p>${withCode(paragraph)}</p>`)}
    </details>
    <details>
      <summary>What a node can do</summary>
      <dl class="exercise-calls">
        ${[...HANDLERS, ...CALLS].map(
          ([, form, help]) =>
            html`<dt><code>${form}</code></dt>
              <dd>${help}</dd>`,
        )}
      </dl>
    </details>
    ${language === "python" ? drawPythonNotes() : nothing}`;
}

const PYTHON_NOTES = [
  "Your code runs in MicroPython. Its dicts do not keep the order of insertion: use a list or an `OrderedDict` where order matters.",
  "`sorted()` keeps the order of equal items, but `list.sort()` does not.",
  "Messages and saved values are JSON. Tuples come back as lists, and the keys of a dict come back as strings.",
];

const drawPythonNotes = () =>
  html`<details>
    <summary>How this Python differs</summary>
    ${PYTHON_NOTES.map((note) => html`<p>${withCode(note)}</p>`)}
  </details>`;

/**
 * @param {Exercise} exercise
 * @param {Grader} grader
 * @param {string} playing the check whose run is on the stage
 * @param {{ watch: (name: string) => void, goTo: (line: number) => void }} act
 */
export function drawChecks(exercise, grader, playing, { watch, goTo }) {
  return html`<h2>Checks</h2>
    <ol>
      ${exercise.checks.map(({ name, demands }) => {
        const verdict = grader.verdictOf(name);
        const pending = grader.isPending(name);
        const [mark, word, look] = !verdict
          ? ["…", "not run yet", ""]
          : verdict.passed
            ? ["✓", "passes", "good"]
            : ["✗", "fails", "bad"];
        const { failure } = verdict ?? {};
        return html`<li class=${pending ? "pending" : ""}>
          <span class="mark ${look}" role="img" aria-label=${word}>${mark}</span>
          <div>
            <h3>${name}</h3>
            <p>${demands}</p>
            ${failure ? html`<p class="bad">${failure.text}</p>` : nothing}
            ${verdict?.figures ? html`<p>${verdict.figures}</p>` : nothing}
          </div>
          <div class="exercise-acts">
            ${
              failure?.line
                ? html`<button class="link" @click=${() => goTo(/** @type {number} */ (failure.line))}>
                    Line ${failure.line}
                  </button>`
                : nothing
            }
            <button aria-pressed=${playing === name ? "true" : "false"} @click=${() => watch(name)}>
              ${failure ? "Watch it fail" : "Watch"}
            </button>
          </div>
        </li>`;
      })}
    </ol>`;
}

/**
 * The caption of a run: its check, its failure, and its test nodes.
 * @param {string} name
 * @param {Scenario} run
 * @param {Failure} [failure]
 */
export function drawCaption(name, run, failure) {
  const others = programsOf(run).flatMap(({ node }) => node ?? []);
  const note =
    others.length === 1
      ? `Node ${others[0]} is a test node: it does not run your code.`
      : `Nodes ${others.join(", ")} are test nodes: they do not run your code.`;
  return html`<p>
    <strong>${name}</strong> ${failure ? html`<span class="bad">${failure.text}</span>` : nothing}
    ${others.length > 0 ? html`<span class="soft">${note}</span>` : nothing}
  </p>`;
}

/** The caption of the run that the stage shows at first. @param {string} name of its check */
export const drawPreviewCaption = (name) =>
  html`<p>
    <strong>${name}</strong>
    <span class="soft">These nodes run your code. Press Play, or choose “Watch” beside a check.</span>
  </p>`;

/**
 * The caption of a run whose code the learner has since edited.
 * @param {string} name
 * @param {(() => void) | null} again plays the check with the code in the editor
 */
export const drawOutdatedCaption = (name, again) =>
  html`<p>
    <strong>${name}</strong> You have changed your code since this run.
    ${again ? html`<button class="link" @click=${again}>Play it with the new code</button>` : nothing}
  </p>`;

/** The buttons below a run. @param {{ share?: () => void, enlarge: () => void }} act */
export const drawRunActions = ({ share, enlarge }) =>
  html`<div class="exercise-acts">
    ${share ? html`<button @click=${share}>Share</button>` : nothing}
    <button @click=${enlarge}>Open as a full page</button>
  </div>`;

/**
 * Draws the controls and the result of the hunt, which searches for failing runs beyond the checks.
 * @param {NonNullable<Exercise["hunt"]>} hunt
 * @param {import("./hunter.js").Hunter} hunter
 * @param {{ start: () => void, stop: () => void, watch: () => void }} act
 */
export function drawHunt(hunt, { isBusy, state, runs, verdict, trouble }, { start, stop, watch }) {
  const tried = counted(runs, "run");
  const status = {
    idle: "The hunt tries random crashes, partitions and lost messages for up to 20 seconds.",
    hunting: runs === 0 ? "Starting the hunt…" : `No failure in ${tried} so far.`,
    shrinking: `Run ${runs} failed. Shrinking it…`,
    over: trouble || (verdict ? `Run ${runs} failed: ${verdict.failure?.text}` : `No failure in ${tried}.`),
  }[state];
  return html`<div class="exercise-hunt">
    <div>
      <h3>Hunt for other runs that fail</h3>
      ${"demands" in hunt ? html`<p>${hunt.demands}</p>` : nothing}
      <p role="status" class=${verdict ? "bad" : ""}>${status}</p>
    </div>
    <div class="exercise-acts">
      ${verdict ? html`<button @click=${watch}>Watch it fail</button>` : nothing}
      <button @click=${isBusy ? stop : start}>
        ${isBusy ? "Stop" : state === "over" ? "Hunt again" : "Hunt"}
      </button>
    </div>
  </div>`;
}

/**
 * @param {Exercise} exercise
 * @param {Language} language
 * @param {Work} work
 * @param {Grader} grader
 * @param {(change: Partial<Work>) => void} help
 */
export function drawHelp(exercise, language, work, grader, help) {
  const { hints } = exercise;
  const source = exercise.source[language];
  const hasSolution = textOf(source, "solution") !== textOf(source, "starter");
  const solved = exercise.checks.every(({ name }) => grader.verdictOf(name)?.passed);
  return html`<div class="exercise-help">
    ${hints.slice(0, work.hints).map((hint) => html`<p>${withCode(hint)}</p>`)}
    ${
      work.hints < hints.length
        ? html`<button @click=${() => help({ hints: work.hints + 1 })}>
            Hint ${work.hints + 1} of ${hints.length}
          </button>`
        : nothing
    }
    ${
      hasSolution && (solved || work.hints >= hints.length)
        ? html`<button
            aria-expanded=${work.shown ? "true" : "false"}
            @click=${() => help({ shown: !work.shown })}
          >
            ${work.shown ? "Hide the solution" : solved ? "Compare with our solution" : "Give up and show the solution"}
          </button>`
        : nothing
    }
    ${work.shown ? solutionView(exercise, language, work.code) : nothing}
  </div>`;
}
