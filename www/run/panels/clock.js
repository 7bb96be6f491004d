// The clock, and the panel that it opens: single events and the speed. The page writes the time itself.

import { Gauge, SkipBack, StepBack, StepForward } from "lucide";
import { html, nothing, valueOf } from "../../lib/dom.js";
import { tick } from "../../lib/fields.js";
import { speedWords } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { keyCap } from "../../lib/keys.js";
import { setStopsAtSteps, stopsAtSteps } from "../pace.js";
import { SPEED_MIN, SPEED_MAX } from "../player/player.js";
import { panelButton } from "./open-panels.js";

/** The icon of each command that has a button here. */
const BUTTONS = { start: SkipBack, back: StepBack, on: StepForward };

/** @param {number} speed @param {number} most @param {(speed: number) => void} change */
export const speedSlider = (speed, most, change) =>
  html`<input
    type="range"
    aria-label="Speed"
    aria-valuetext=${speedWords(speed)}
    min=${Math.log10(SPEED_MIN)}
    max=${Math.log10(most)}
    step="0.01"
    .value=${String(Math.log10(speed))}
    @input=${(/** @type {Event} */ event) => change(10 ** Number(valueOf(event)))}
  />`;

/** A named step is for reading, and has no clock. Like Undo, the button comes with the user's first action. @type {Panel} */
export function drawPace(run) {
  const { director, player, shown } = run;
  const words = html`${icon(Gauge)}<span id="pace-words" aria-hidden="true"></span>`;
  if (director.isGuided && (shown.presents || !player.playing || director.isGliding)) return nothing;
  if (!player.touched || shown.presents) return html`<span>${words}</span>`;
  return panelButton(run, "time", html`<span class="hidden">Speed and time</span>${words}`, "quiet");
}

/** @type {Panel} */
export function drawClock({ player, commands }) {
  const { speed } = player;
  const buttons = Object.entries(BUTTONS).flatMap(([id, picture]) =>
    commands
      .filter((command) => command.id === id)
      .map(
        ({ label, keys, when, run }) =>
          html`<button
            aria-label=${label}
            title=${`${label} (${keyCap(keys[0])})`}
            ?disabled=${when?.() === false}
            @click=${() => run()}
          >
            ${icon(picture)}
          </button>`,
      ),
  );
  return html`<div class="buttons">${buttons} <span class="now" id="now"></span></div>
    <div class="pacing">
      <label
        ><span>${speedWords(speed)}</span>
        ${speedSlider(speed, SPEED_MAX, (next) => player.setSpeed(next))}</label
      >
      ${tick("Stop at each step", stopsAtSteps(), setStopsAtSteps)}
    </div>`;
}
