// The user's own cluster on the page: its address, a fresh start, and the warning near the simulator's limit.

import { byId } from "../../lib/dom.js";
import { notice } from "../../lib/notices.js";
import { recall, remember } from "../../lib/session.js";
import { dropPageNotices } from "../../run/links/page-notice.js";
import { ownHash } from "../../run/links/route.js";
import { prefersStillness } from "../../run/player/pace.js";
import { TIMELINE } from "../../run/panels/picture-choice.js";
import { takeStart } from "../../run/play/start.js";
import { TITLES } from "../../run/catalog/titles.js";

/** The key under which a tab notes that its cluster was paused. */
const PAUSED = "synod-paused";

/** A reload keeps the moment at which the user has paused. @param {RunPage} run */
export function keepPause(run) {
  const isPaused = () => run.isShown && run.isOwn && (!run.player.playing || run.director.guide.isGliding);
  addEventListener("pagehide", () => remember(PAUSED, isPaused() ? run.info.name : null));
}

/** Opens the cluster as the user left it, or in the position of "Play from here". The protocol must have one. @param {RunPage} run */
export function openOwn(run) {
  const { current } = run;
  const start = takeStart(run.info.name);
  if (current.own?.isOpen && !start) return current.resume();
  const said = current.own?.open();
  if (said) notice(said, { stays: true });
  if (start) startFrom(run, start);
  else if (run.shown.face !== TIMELINE) run.state.set({ face: "" });
  begin(run);
}

/** Removes the notice about the cluster that a position has replaced. */
let replaced = new AbortController();

/** Replaces the cluster that is shown, and offers the way back to it. @param {RunPage} run @param {import("../../run/play/start.js").Start} start */
function startFrom(run, { cluster, snapshot, picture = "", names }) {
  const { player, current, info } = run;
  const { id } = player.branch;
  const open = () => (snapshot ? current.own?.takeOver(snapshot) : current.own?.startFresh(cluster, names));
  if (!run.callbacks.attempt(open)) return;
  run.state.set({ face: picture });
  // The notices about this start cover a part of the picture, so they leave when the user turns to that.
  const dismiss = () => {
    replaced.abort();
    dropPageNotices();
  };
  byId("stage").addEventListener("pointerup", dismiss, { once: true });
  // Only a run that the user has changed remains as a branch.
  if (!player.branches.some((branch) => branch.id === id)) return;
  replaced.abort();
  replaced = new AbortController();
  addEventListener("hashchange", () => replaced.abort(), { signal: replaced.signal });
  notice(
    `This ${snapshot ? "run" : "position"} replaces your earlier ${TITLES[info.name]} cluster. That one is under More, Branches.`,
    { actions: [{ label: "Bring it back", run: () => run.showBranch(id) }], signal: replaced.signal },
  );
}

/** @param {RunPage} run */
export function startAgain(run) {
  const { own } = run.current;
  const wasChanged = run.isOwn && run.player.touched;
  if (!own || !run.callbacks.attempt(() => own.startFresh())) return;
  run.callbacks.desk?.typed.clear();
  begin(run);
  if (location.hash !== ownHash(run.info.name)) location.hash = ownHash(run.info.name);
  if (wasChanged) notice("This is a new cluster. The old one is under More, Branches.");
}

/** @param {RunPage} run */
function begin(run) {
  run.director.begin(null);
  run.showOpened();
  if (recall(PAUSED) !== run.info.name && !prefersStillness()) run.player.play();
  remember(PAUSED, null);
}

/** Returns why a protocol opens a ready scenario instead. @param {string} protocol */
export const noOwnWords = (protocol) =>
  `${TITLES[protocol]} has only ready scenarios. You can send your own requests in each of them.`;

/** Shows each warning of the cluster once, until it no longer applies. */
export class LimitWarning {
  shown = "";
  stop = new AbortController();

  /** @param {RunPage} run */
  follow(run) {
    const warning = run.isOwn && run.isShown ? run.current.own?.warning : null;
    const key = warning ? `${run.info.name} ${warning.kind}` : "";
    if (key === this.shown) return;
    this.stop.abort();
    [this.shown, this.stop] = [key, new AbortController()];
    if (warning) notice(warning.text, { actions: [freshStart(run)], signal: this.stop.signal });
  }
}

/** The button of a notice. @param {RunPage} run */
export const freshStart = (run) => ({ label: "Start again", run: () => run.isShown && startAgain(run) });
