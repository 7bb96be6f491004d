// The controls of a figure that leads from stop to stop.

import { Pause, Play, RotateCcw } from "lucide";
import { html } from "../../../lib/dom.js";
import { icon } from "../../../lib/icons.js";
import { control } from "./figure.js";

/** @param {import("./figure.js").Figure} figure */
export function drawTourControls(figure) {
  const run = /** @type {import("./guided-run.js").GuidedRun} */ (figure.shown);
  const { tour, player } = run;
  const { hasNext, hasPrevious, reached, stops } = tour;
  const plays = player.playing && !tour.isGliding;
  return html`<div class="figure-transport">
      ${control(icon(RotateCcw), hasPrevious, () => tour.goTo(0), { name: "Start again" })}
      ${control("Back", hasPrevious, () => tour.step(-1))}
      ${control(icon(plays ? Pause : Play), tour.limit > 0, () => run.toggle(), { name: plays ? "Pause" : "Play" })}
      ${control("Next step", hasNext, () => tour.glide(), { kind: "figure-next" })}
      <span class="figure-count">${reached + 1} of ${stops.length}</span>
    </div>
    ${figure.drawTools(hasPrevious, hasNext)}`;
}
