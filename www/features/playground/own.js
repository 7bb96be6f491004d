// The user's own cluster on the page: its address, a fresh start, and the warning near the simulator's limit.

import { byId } from "../../lib/dom.js";
import { notice } from "../../lib/notices.js";
import { TITLES } from "../../run/catalog/titles.js";
import { dropPageNotices } from "../../run/links/page-notice.js";
import { isPlaygroundShown } from "./layout.js";
import { takePause } from "./reload.js";

/**
 * @typedef {import("../../run/session/playground.js").Part<
 *   "hash" | "info" | "openOwn" | "own" | "player" | "showBranch" | "startAgain"
 * >} Session
 */

/** Opens the cluster as the user left it, or in the position of "Play from here". The protocol must have one. @param {Session} session @param {import("../../run/play/start.js").Start} [start] */
export function openOwn(session, start) {
  const { name } = session.info;
  const started = session.openOwn({ start, isPaused: takePause(name) });
  if (!started) return;
  const shown = new AbortController();
  // The notices about this start cover a part of the picture, so they leave when the user turns to that.
  const dismiss = () => {
    shown.abort();
    dropPageNotices();
  };
  byId("stage").addEventListener("pointerup", dismiss, { once: true });
  const { replaced } = started;
  if (replaced === undefined) return;
  addEventListener("hashchange", () => shown.abort(), { signal: shown.signal });
  notice(
    `This ${start?.snapshot ? "run" : "position"} replaces your earlier ${TITLES[name]} cluster. That one is under More, Branches.`,
    { actions: [{ label: "Bring it back", run: () => session.showBranch(replaced) }], signal: shown.signal },
  );
}

/** @param {Session} session */
export function startAgain(session) {
  if (session.startAgain() && location.hash !== session.hash) location.hash = session.hash;
}

/** The button of a notice. @param {Session} session */
export const freshStart = (session) => ({
  label: "Start again",
  run: () => isPlaygroundShown() && startAgain(session),
});

/** Shows each warning of the cluster once, until it no longer applies. */
export class LimitWarning {
  shown = "";
  stop = new AbortController();

  /** @param {Session} session */
  update(session) {
    const warning = session.own?.warning;
    const key = warning ? `${session.info.name} ${warning.kind}` : "";
    if (key === this.shown) return;
    this.hide();
    [this.shown, this.stop] = [key, new AbortController()];
    if (warning) notice(warning.text, { actions: [freshStart(session)], signal: this.stop.signal });
  }

  hide() {
    this.stop.abort();
    this.shown = "";
  }
}
