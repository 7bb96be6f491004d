// The panel "Time": single events, the speed, and the pauses for reading. The page writes the time itself in every frame.

import { SkipBack, StepBack, StepForward } from "lucide";
import { html, valueOf } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { speedWords } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { keyCap } from "../../lib/keys.js";
import { PACES, paceNow } from "../pace.js";
import { prefer } from "../../lib/preferences.js";
import { SPEED_MIN, SPEED_MAX } from "../player.js";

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

/** @type {Panel} */
export function drawClock({ player, commands }) {
  const { speed, held, fastForward } = player;
  const playing = player.playing && held !== Infinity;
  const waits = held === Infinity ? "Press Space to go on" : "Time to read";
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
        ><span>${held > 0 ? waits : speedWords(playing ? speed * fastForward : speed)}</span>
        ${speedSlider(speed, SPEED_MAX, (next) => player.setSpeed(next))}</label
      >
      ${choice(
        "At each new headline",
        paceNow(),
        Object.entries(PACES).map(([pace, { label }]) => [pace, label]),
        (pace) => {
          prefer("pace", pace);
          // The current wait follows the new choice.
          if (player.held > 0) player.hold(pace === "key" ? Infinity : 0);
        },
      )}
    </div>`;
}
