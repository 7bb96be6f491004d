// The button that turns a run into a lesson. The code behind it loads when the user presses it.

import { html, nothing } from "../../lib/dom.js";
import { noticeError } from "../../lib/notices.js";
import { currentVisit } from "../../run/links/address-bar.js";

/**
 * @typedef {import("../../run/session/playground.js").Part<
 *   "director" | "info" | "keepDraft" | "pause" | "picture" | "player" | "view"
 * >} Session
 */

/** @param {Session} session */
export function drawLessonButton(session) {
  const { player, director, info } = session;
  // A cluster that starts from a position has steps before the user's first action.
  const hasMoved = player.isOwn && (director.latestStop?.place.now ?? 0) > (player.scenario.open_ms ?? 0);
  const isPlayed = player.touched || player.branch.shared || hasMoved;
  if (!isPlayed || info.name === "custom") return nothing;
  const open = () => {
    const visit = currentVisit();
    import("./editor.js")
      .then(({ openEditor }) => visit === currentVisit() && openEditor(session))
      .catch(noticeError);
  };
  const label =
    director.lesson?.play && director.guide.steps.length > 0 ? "Edit the lesson" : "Make a lesson";
  return html`<button aria-haspopup="dialog" @click=${open}>${label}</button>`;
}
