// Says how far the work on a long run has come.

import { notice } from "../../lib/notices.js";
import { TITLES } from "../catalog/titles.js";
import { loadProtocol } from "../catalog/views.js";
import { simulateAhead } from "../player/slices.js";

/** Shorter work gets no notice, and longer work a new one this often. In real milliseconds. */
const PROGRESS_MS = 700;

/** Returns a function that takes the share which is done, and undefined at the end. */
export function progressNotice() {
  let [shown, shownAt] = [new AbortController(), NaN];
  return (/** @type {number | undefined} */ share) => {
    const now = performance.now();
    if (share !== undefined && now - (shownAt ||= now) < PROGRESS_MS) return;
    shown.abort();
    [shown, shownAt] = [new AbortController(), share === undefined ? NaN : now];
    if (share !== undefined)
      notice(`Simulating the run: ${Math.floor(100 * share)} %`, { signal: shown.signal });
  };
}

/**
 * Simulates the run that is about to be opened, or the snapshot that is about to be restored. It ends if the user leaves.
 * @param {{ scenario?: unknown, end?: unknown } | undefined} run not yet validated; `end` in virtual milliseconds
 * @param {() => boolean} isLeft
 */
export async function simulateVisibly(run, isLeft) {
  const scenario = /** @type {Scenario | undefined} */ (run?.scenario);
  if (!scenario?.protocol || !Object.hasOwn(TITLES, scenario.protocol)) return;
  // Opening the run reports a failure.
  await loadProtocol(scenario.protocol).catch(() => {});
  const show = progressNotice();
  await simulateAhead(scenario, Number(run?.end), (share) => {
    show(share);
    return !isLeft();
  });
  show(undefined);
}
