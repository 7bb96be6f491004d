// Draws the captions and buttons of the stage.

import { Share2 } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { programsOf } from "../code/options.js";

/**
 * The caption of a run: its check and its test nodes.
 * @param {string} name
 * @param {Scenario} run
 * @param {import("./stage.js").Stage} stage
 */
export function drawCaption(name, run, stage) {
  const others = programsOf(run).flatMap(({ node }) => node ?? []);
  const note =
    others.length === 1
      ? `Node ${others[0]} is a test node: it does not run your code.`
      : `Nodes ${others.join(", ")} are test nodes: they do not run your code.`;
  return html`<p>
    <strong>${name}</strong>
    ${stage.failedAt >= 0 ? drawFailureLink(stage) : nothing}
    ${others.length > 0 ? html`<span class="soft">${note}</span>` : nothing}
  </p>`;
}

/** It stays at the failure too, so that it keeps the focus and the picture its size. @param {import("./stage.js").Stage} stage */
const drawFailureLink = (stage) =>
  html`<button class="link" aria-disabled=${!stage.isAwayFromFailure} @click=${() => stage.goToFailure()}>
    Go to the failure
  </button>`;

/** Fills the stage while its nodes start, which takes seconds in Python. @param {string} [failure] what the check has found */
export const drawWaiting = (failure) =>
  html`<div class="exercise-waiting">
    <progress aria-label="Preparing the run"></progress>
    ${failure ? html`<p>${failure}<br />Synod shortens this run, so it may fail with other values.</p>` : nothing}
  </div>`;

/** The caption of the run that the stage shows at first. @param {string} name of its check */
export const drawPreviewCaption = (name) =>
  html`<p>
    <strong>${name}</strong>
    <span class="soft">These nodes run your code.</span>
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

/** The buttons beside the caption. @param {{ isWalking: boolean, walk: () => void, share: () => void, enlarge: () => void }} act */
export const drawRunActions = ({ isWalking, walk, share, enlarge }) =>
  html`<div class="exercise-acts">
    <button class="walk-opener" aria-pressed=${isWalking ? "true" : "false"} @click=${walk}>
      Walk through the lines
    </button>
    <button class="quiet" title="Send requests and cause faults, on a full page" @click=${enlarge}>
      Try it yourself
    </button>
    ${iconButton("Share", Share2, share)}
  </div>`;

/** A disabled button would lose the focus. @param {string} label @param {Parameters<typeof icon>[0]} shape @param {() => void} act */
export const iconButton = (label, shape, act, { key = "", isPossible = true } = {}) =>
  html`<button
    class="quiet"
    aria-label=${label}
    title=${key ? `${label} (${key})` : label}
    aria-disabled=${isPossible ? nothing : "true"}
    @click=${act}
  >
    ${icon(shape)}
  </button>`;
