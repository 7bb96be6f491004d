// What a tab keeps over a reload: the changes to a scenario or a link, and whether the own cluster was paused. That cluster
// stores itself.

import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { isPlaygroundShown } from "./layout.js";

const CHANGES = "synod-changed-run";
const PAUSED = "synod-paused";

/** A frame of the exercises shares the tab's storage, and its page gives it a run. */
export const isFramed = () => window.parent !== window;

/**
 * Stores the shown session whenever the page may be about to go.
 * @param {() => import("../../run/session/playground.js").PlaygroundSession} current
 * @returns {(hash: string, stays?: boolean) => Record<string, unknown> | undefined} gives the stored changes of an address,
 *   and forgets all unless they are to stay
 */
export function keepOverReload(current) {
  const shown = () => (isPlaygroundShown() ? current() : null);
  /** The changes that are still to be restored. @type {Record<string, unknown>} */
  let kept = {};
  // A long run takes seconds to open, and the user may reload again meanwhile. Then the stored state still holds.
  const isOpening = () => current().player.sim === null || kept.hash === location.hash;
  addEventListener("pagehide", () => {
    if (!isOpening()) remember(PAUSED, shown()?.isOwnPaused ? current().info.name : null);
  });
  if (isFramed()) return () => undefined;
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation")
  );
  // A link that is followed again opens as it was sent.
  if (navigation?.type === "navigate") remember(CHANGES, null);
  kept = fieldsOf(recall(CHANGES));
  const store = () => {
    if (isOpening()) return;
    // If the storage is too full for these changes, older ones must not come back.
    remember(CHANGES, null);
    const changes = shown()?.changes;
    if (changes) remember(CHANGES, { hash: location.hash, ...changes });
  };
  addEventListener("pagehide", store);
  // A phone may end a hidden tab without another event.
  document.addEventListener("visibilitychange", () => document.hidden && store());
  return (hash, stays) => {
    const changes = kept.hash === hash ? kept : undefined;
    if (!stays) kept = {};
    return changes;
  };
}

/** Returns, once, whether a protocol's own cluster was paused before the reload. @param {string} protocol */
export function takePause(protocol) {
  const wasPaused = recall(PAUSED) === protocol;
  remember(PAUSED, null);
  return wasPaused;
}
