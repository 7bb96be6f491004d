// Back, Play and Next, and the named steps of a run. The page of a run and each scene show them.

import { Pause, Play } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";

/** How many steps the slider shows at a time, and how many of them it names. */
const [SHOWN, NAMED] = [25, 7];

/** @typedef {Pick<Guide, "reached" | "index" | "isRecap" | "namesMax"> & { steps: { name: string, mark?: Mark }[] }} Standing */
/** A move through a run. @typedef {{ label: string, isPossible: boolean, run: () => void, isGliding?: boolean, isPlain?: boolean }} Move */

/** What Next does. @param {Omit<Guide, "story">} guide @param {() => void} run @returns {Move} */
export function nextMove(guide, run) {
  const { label = "Next step", hasNext, isGliding, isPlain } = guide;
  return { label, isPossible: hasNext, isGliding, isPlain, run };
}

/**
 * @param {{ player: Pick<Player, "playing">, togglePlay: () => void }} session
 * @param {Move} back
 * @param {Move} next
 * @param {boolean} [isPrimary] whether Next is the page's dark button
 */
export function drawTransport(session, back, next, isPrimary = true) {
  const plays = session.player.playing && !next.isGliding;
  // A disabled button would lose the focus, and with it the keyboard's place.
  const button = (/** @type {Move} */ { label, isPossible, run }, /** @type {string} */ kind) =>
    html`<button class=${kind} aria-disabled=${!isPossible} @click=${() => isPossible && run()}>
      ${label}
    </button>`;
  return html`${button(back, "back")}
    <button class="play" aria-label=${plays ? "Pause" : "Play"} @click=${() => session.togglePlay()}>
      ${icon(plays ? Pause : Play)} <span>${plays ? "Pause" : "Play"}</span>
    </button>
    ${button(next, isPrimary && !next.isPlain ? "next primary" : "next")}`;
}

/** Returns "4 of 9", or "Recap". @param {Standing} guide */
export function stepCount({ steps, reached, isRecap }) {
  return isRecap ? "Recap" : `${Math.max(0, reached + 1)} of ${steps.length}`;
}

/**
 * The named steps as one slider: a click or an arrow key chooses a step. A guide without such steps has none.
 * @param {Standing} guide
 * @param {(index: number) => void} goTo
 */
export function drawSteps(guide, goTo) {
  const { steps, reached, index, namesMax: named = NAMED } = guide;
  if (steps.length === 0) return nothing;
  const at = Math.max(0, Math.min(reached, steps.length - 1));
  const firstNamed = Math.max(0, Math.min(at - 2, steps.length - named));
  const first = Math.max(0, Math.min(firstNamed - (SHOWN - NAMED) / 2, steps.length - SHOWN));
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    const to = {
      ArrowRight: at + 1,
      ArrowDown: at + 1,
      ArrowLeft: at - 1,
      ArrowUp: at - 1,
      Home: 0,
      End: steps.length - 1,
    }[event.key];
    if (to === undefined || event.shiftKey) return;
    event.preventDefault();
    goTo(Math.max(0, Math.min(steps.length, to)));
  };
  return html`<div
      class="steps"
      role="slider"
      tabindex="0"
      aria-label="Steps"
      aria-valuemin="1"
      aria-valuemax=${steps.length}
      aria-valuenow=${at + 1}
      aria-valuetext=${`${stepCount(guide)}: ${steps[at].name}`}
      @keydown=${onKey}
    >
      ${steps.slice(first, first + SHOWN).map(({ name, mark }, offset) => {
        const k = first + offset;
        const isNamed = k >= firstNamed && k < firstNamed + named;
        const kind = [
          k <= reached && "passed",
          k === index && "current",
          mark?.wrong?.length && "harm",
          isNamed && "named",
        ];
        return html`<div
          class=${kind.filter(Boolean).join(" ")}
          title=${name}
          data-step=${k + 1}
          @click=${() => goTo(k)}
        >
          ${isNamed ? html`<span>${name.replaceAll(" = ", "\u00a0=\u00a0")}</span>` : nothing}
        </div>`;
      })}
    </div>
    <span class="step-count">${stepCount(guide)}</span>`;
}
