// Draws the whole list of a run's steps, with their times and reasons.

import { guard } from "lit-html/directives/guard.js";
import { repeat } from "lit-html/directives/repeat.js";
import { html, nothing } from "../../lib/dom.js";
import { clockWords } from "../player/pace.js";
import { kindOf } from "./step-list.js";

/** @import { Session } from "../session/session.js" */
/** @import { Stop } from "../story/stepper.js" */
/** @import { FreeStop } from "../story/types" */

/** A long run has thousands of steps. The list has so many before and after the current one, until the user asks for more. */
let reach = 100;

/**
 * The named steps of a lesson, or else those that have been played. Steps that lie ahead keep their reasons to themselves.
 * @param {Pick<Session, "caption" | "director" | "goToFoundStep" | "goToStep" | "guide">} session
 * @param {() => void} redraw
 * @param {(stop: FreeStop) => void} [goTo]
 */
export function drawAllSteps(session, redraw, goTo = (stop) => session.goToFoundStep(stop)) {
  const { director, guide, caption } = session;
  const isNamed = !director.findsStops;
  const passed = director.newStops;
  const ahead = director.playedStops?.slice(director.passedStops.length) ?? [];
  /** @type {readonly Stop[]} */
  const stops = isNamed ? guide.steps : [...passed, ...ahead];
  const at = isNamed ? Math.min(guide.reached, stops.length - 1) : passed.length - 1;
  const first = Math.max(0, at - reach);
  // A reason stands once.
  const sentence = caption.reason ?? caption.watch;
  const told = stops.findLast(({ why }, k) => k <= at && why && sentence.includes(why));
  const item = (/** @type {Stop} */ stop, /** @type {number} */ k) =>
    html`<li class=${kindOf(stop)} aria-current=${first + k === at ? "step" : nothing}>
      <button @click=${() => (isNamed ? session.goToStep(first + k) : goTo(/** @type {FreeStop} */ (stop)))}>
        ${stop.headline}
      </button>
      <small class="soft">${clockWords(stop.place.now)}</small>
      ${stop === told || first + k > at ? nothing : html`<p class="soft">${stop.why}</p>`}
    </li>`;
  const extend = () => {
    if (first > 0) reach *= 2;
    else director.findEarlierStops();
    redraw();
  };
  const shown = stops.slice(first, at + reach);
  return html`${first > 0 || (!isNamed && director.hasEarlierStops) ? html`<button @click=${extend}>Find earlier steps</button>` : nothing}
    <ol class="every-step">
      ${guard([shown[0], shown.at(-1), at, told], () => repeat(shown, (stop) => stop, item))}
    </ol>`;
}
