// What Back and Next do in the playground. After a recap, Next goes on to the variant without the rule, and then to the next scenario.
// A scenario with a fix ends with its comparison instead. After a run that was built from a position, it returns there.

import { wayBack } from "../../common/lesson/back.js";
import { isInPlaylist } from "../../run/links/kept-playlists.js";
import { nextMove } from "../../run/panels/transport.js";

/** @import { Move } from "../../run/panels/transport.js" */
/**
 * @typedef {import("../../run/session/playground.js").Part<
 *   "director" | "fixHash" | "guide" | "hasPrequel" | "next" | "openPrequel" | "openSequel" | "player" | "sequel" |
 *   "step"
 * >} Session
 */

/** @param {Session} session @returns {Move} */
export function nextOf(session) {
  const { director, player, guide, sequel, fixHash } = session;
  const step = nextMove(guide, () => session.next());
  // A run without an end would hold a clicker for ever.
  if (isInPlaylist())
    return {
      ...step,
      isPlain: false,
      isPossible: step.isPossible && (guide.steps.length > 0 || player.now < (player.scenario.until_ms ?? 0)),
    };
  const back = guide.isRecap && wayBack(director.lesson);
  if (back) return { ...back, isPossible: true };
  if (fixHash) return { label: "Try the fix", isPossible: true, run: () => void (location.hash = fixHash) };
  return sequel ? { label: sequel.label, isPossible: true, run: () => session.openSequel() } : step;
}

/** @param {Session} session @returns {Move} */
export function backOf(session) {
  const { hasPrevious } = session.guide;
  return hasPrevious || isInPlaylist() || !session.hasPrequel
    ? { label: "Back", isPossible: hasPrevious, run: () => session.step(-1) }
    : { label: "Back", isPossible: true, run: () => session.openPrequel() };
}
