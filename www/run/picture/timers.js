// Timers, as bars that run out. They have one look everywhere, and warn before they fire.

import { clamp } from "./geometry.js";

/** A timer warns when less than this share of its time is left. */
const WARNS_AT = 0.3;

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {{ set_ms: number, due_ms: number }} timer
 * @param {Box} bar
 * @param {{ whole_ms?: number, colour?: Colour, isLater?: boolean }} [how] `whole_ms`: the time of a full bar, so that the eye can compare
 *   several. With a `colour`, the timer is routine and does not warn. `isLater`: another one runs out first
 */
export function drawTimer(drawing, { now }, { set_ms, due_ms }, bar, { whole_ms = 0, colour, isLater } = {}) {
  if (due_ms <= set_ms) return;
  const left = Math.max(0, due_ms - now);
  const warns = !colour && left < WARNS_AT * (due_ms - set_ms);
  const radius = bar.height / 2;
  const width = bar.width * clamp(left / Math.max(whole_ms, due_ms - set_ms), 0, 1);
  drawing.rect(bar, { fill: "grid", radius });
  drawing.on("live", () => {
    if (warns) drawing.rect(bar, { fill: "warn", stroke: "warn", width: 3, radius, opacity: 0.3 });
    drawing.rect(
      { ...bar, width },
      { fill: colour ?? (warns ? "warn" : isLater ? "mark" : "accent"), radius },
    );
  });
}

/** The next timer of a node. @param {NodeSummary} node */
export const timerOf = ({ status, timerSet, timerDue }) =>
  status === "crashed" ? { set_ms: 0, due_ms: 0 } : { set_ms: timerSet, due_ms: timerDue };
