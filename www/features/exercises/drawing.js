// Draws the checks, the hunt, and the captions of the stage.

import { html, nothing } from "../../lib/dom.js";
import { counted } from "../../lib/format.js";
import { programsOf } from "../../protocols/custom/options.js";

/** @typedef {import("./grader.js").Grader} Grader */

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
 * The caption of a run: its check and its test nodes.
 * @param {string} name
 * @param {Scenario} run
 */
export function drawCaption(name, run) {
  const others = programsOf(run).flatMap(({ node }) => node ?? []);
  const note =
    others.length === 1
      ? `Node ${others[0]} is a test node: it does not run your code.`
      : `Nodes ${others.join(", ")} are test nodes: they do not run your code.`;
  return html`<p>
    <strong>${name}</strong>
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
  const crashes = "crashes" in hunt && !hunt.crashes ? "" : "crashes, ";
  const tried = counted(runs, "run");
  const status = {
    idle: `The hunt tries random ${crashes}partitions and lost messages for up to 20 seconds.`,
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
