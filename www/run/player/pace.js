// How fast virtual time passes on screen.

import { prefer, preference } from "../../lib/preferences.js";

/** The usual speed, as a share of real time. A message of 10 ms is on screen for 0.7 s. */
export const STEADY = 1 / 70;
/** A long wait keeps the steady speed this long after a step, and this long before the next. In real milliseconds, as the next two. */
const [AFTER_MS, BEFORE_MS] = [1400, 1000];
/** In between, each such span adds 1 to the factor on the speed. */
const RAMP_MS = 600;
/** A glide covers about two thirds of its way in this time. */
const GLIDE_MS = 250;
/** The factor grows by at most this much in a frame, also if the end of a wait is found late. */
const GROWTH_MAX = 1.1;

/** Whether Play pauses at each step. Of the values that released versions have stored, only "key" means that. */
export const stopsAtSteps = () => preference("pace") === "key";

/** @param {boolean} isOn */
export const setStopsAtSteps = (isOn) => prefer("pace", isOn ? "key" : "none");

/** The speed that the user has chosen last. */
export const keptSpeed = () => Number(preference("speed")) || STEADY;

/** @param {number} speed */
export const keepSpeed = (speed) => prefer("speed", String(speed));

export const prefersStillness = () =>
  globalThis.matchMedia?.("(prefers-reduced-motion: reduce)").matches === true;

/** The speed of a frame between two steps. It rises and falls smoothly. @param {Player} player @param {number} from_ms @param {number} to_ms */
export function speedBetween({ now, speed, haste }, from_ms, to_ms) {
  const spare = Math.min((now - from_ms) / speed - AFTER_MS, (to_ms - now) / speed - BEFORE_MS);
  return speed * Math.min(haste * GROWTH_MAX, 1 + Math.max(0, spare) / RAMP_MS);
}

/** The speed of a frame on the way to where Next goes. It ends slowly, so the user sees what causes the step. @param {Player} player @param {number} to_ms */
export const glidingSpeed = ({ now, speed }, to_ms) => Math.max(speed, (to_ms - now) / GLIDE_MS);

/** @param {number} ms */
export const clockWords = (ms) => (ms < 1000 ? `${Math.floor(ms)} ms` : `${(ms / 1000).toFixed(3)} s`);

/**
 * The speed as a factor on the steady one: "×1".
 * @param {Player} player
 * @param {boolean} [isGliding]
 */
export function factorWords({ speed, haste, playing }, isGliding = false) {
  const factor = (speed * (playing && !isGliding ? haste : 1)) / STEADY;
  return `×${factor < 3 ? Number(factor.toPrecision(2)) : Math.round(factor)}`;
}
