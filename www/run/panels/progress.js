// Says how far the work on a long run has come.

import { notice } from "../../lib/notices.js";
import { SLICE_MS, nextTask } from "../../lib/tasks.js";
import { TITLES } from "../catalog/titles.js";
import { loadProtocol } from "../catalog/views.js";
import { simulating } from "../player/slices.js";

/** Shorter work gets no notice, and longer work a new one this often. In real milliseconds. */
const PROGRESS_MS = 700;

/** Returns a function that takes the share which is done, and undefined at the end. */
export function progressNotice() {
  let [shown, shownAt] = [new AbortController(), NaN];
  return (/** @type {number | undefined} */ share, words = "Simulating the run") => {
    const now = performance.now();
    if (share !== undefined && now - (shownAt ||= now) < PROGRESS_MS) return;
    shown.abort();
    [shown, shownAt] = [new AbortController(), share === undefined ? NaN : now];
    if (share !== undefined) notice(`${words}: ${Math.floor(100 * share)} %`, { signal: shown.signal });
  };
}

/**
 * Does long work in tasks of its own, and returns its result. It ends without one if the user leaves.
 * @template T
 * @param {import("../player/slices.js").Work<T>} work
 * @param {() => boolean} isLeft
 * @returns {Promise<T | void>}
 */
export async function workVisibly(work, isLeft) {
  const show = progressNotice();
  let since = performance.now();
  let step = work.next();
  for (; !step.done; step = isLeft() ? work.return() : work.next()) {
    if (performance.now() - since < SLICE_MS) continue;
    show(step.value);
    await nextTask();
    since = performance.now();
  }
  show(undefined);
  return step.value;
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
  await workVisibly(simulating(scenario, Number(run?.end)), isLeft);
}
