// The lecturer's screen: what the class can follow of it, and how another tab gets the same screen back.

import { saveLesson } from "../../../common/lesson/saved.js";
import { lessonLink } from "../../../run/links/address.js";
import { fetchProtocol } from "../../../run/links/fetch-protocol.js";
import { isInPlaylist } from "../../../run/links/kept-playlists.js";
import { lessonFields } from "../../../run/links/place.js";
import { packPlaylist, present, presented } from "../../../run/links/playlist.js";
import { parseRoute, routeHash, withFields } from "../../../run/links/route.js";

/** @import { PlaygroundSession } from "../../../run/session/playground.js" */

/** @typedef {{ hash: string, view: import("../../../common/position/view.js").PositionView }} Board */
/** @typedef {{ scene: import("../../../run/scene.js").Scene }} Side */

/**
 * What a lecture needs of the app.
 * @typedef {object} Shell
 * @property {string} shown the name of the page, or "run"
 * @property {PlaygroundSession | undefined} session that of the playground, while that page is shown
 * @property {{ set(change: { presents: boolean }): void }} [presenter] the state of the shown run or position
 * @property {{ compare?: { pair: object | null, sides: Side[] }, embed?: Side & { position: Board | null }, position?: Board }} pages
 *   the other pages that a class can follow
 * @property {Promise<void>} opening resolves when the page has opened the address
 */
/**
 * @typedef {object} Screen
 * @property {string} hash opens the page, and on the page of a run the scenario that the run began as
 * @property {import("../../../run/links/playlist.js").Presented | null} playlist
 * @property {RunState} [run]
 */
/**
 * @typedef {object} RunState
 * @property {ReturnType<Player["snapshot"]>} snapshot
 * @property {import("../../../run/story/playlist-trail.js").Spot} spot
 * @property {boolean} hasLesson
 * @property {boolean} isGuided whether it stands among named steps
 * @property {{ trying: boolean, face: string }} shown
 */

/** The fields of a route that say which run it opens. */
const RUN_FIELDS = /** @type {const} */ (["page", "lesson", "rule", "run", "cluster", "counterexample"]);

/** Returns the runs or the position on the screen. @param {Shell} shell @returns {import("../../../common/lecture/mirror.js").ShownRun[]} */
export function shownRuns({ session, shown, pages: { compare, embed, position } }) {
  if (shown === "run") return session?.player.sim ? [{ session, picture: session.picture }] : [];
  const { view } = (shown === "embed" ? embed?.position : position) ?? {};
  if (view?.isShown) return [{ board: view.shared }];
  /** @type {Side[]} */
  const sides = { compare: compare?.pair && compare.sides, embed: embed && [embed] }[shown] ?? [];
  return sides.map(({ scene }) => ({ session: scene.session, picture: scene.state.now.picture }));
}

/** Names a page that the class cannot follow. It says nothing about the page's content. @param {Shell} shell */
export const pageName = ({ shown }) =>
  shown === "learn" && new URLSearchParams(parseRoute(location.hash).query).has("puzzle") ? "puzzle" : shown;

/** The screen must show something that the class can follow. @param {Shell} shell @returns {Screen} */
export function screenOf(shell) {
  const { session } = shell;
  // A playlist recognises its moments by their addresses.
  const playlist = isInPlaylist() ? presented() : null;
  const hash = playlist ? location.hash : addressOf(shell);
  if (!session) return { hash, playlist };
  const { spot, lesson, guide } = session.director;
  const { isTrying: trying, picture: face } = session.selection;
  const isGuided = guide.steps.length > 0;
  const state = { snapshot: session.player.snapshot(), spot, hasLesson: lesson !== null, isGuided };
  return { hash, playlist, run: { ...state, shown: { trying, face } } };
}

/** The browser's own address may be as short as `#/raft`, which opens something else in a new tab. @param {Shell} shell */
function addressOf({ shown, session, pages }) {
  if (shown === "position") return pages.position?.hash ?? location.hash;
  if (!session) return location.hash;
  if (session.director.lesson)
    return withFields(routeHash(session.info.name), lessonFields(session.director));
  // The address may already name the next page.
  return session.player.isOwn || parseRoute(location.hash).page !== session.info.name
    ? session.hash
    : location.hash;
}

/** Returns a route that opens the screen at any address, without this browser's storage. @param {Shell} shell */
export async function portableHash(shell) {
  const { playlist, at = 0 } = (isInPlaylist() && presented()) || {};
  if (playlist) return routeHash("playlist", { list: await packPlaylist(playlist), moment: String(at + 1) });
  const { session } = shell;
  return session
    ? new URL(
        lessonLink(session.director, session.selection.picture) || (await session.link()),
        location.href,
      ).hash
    : addressOf(shell);
}

/** Adds the shown lesson to the list of this address. @param {Shell} shell */
export function keepLesson({ session }) {
  const { source, play, scenario } = session?.director.lesson ?? {};
  const { protocol, title } = scenario ?? {};
  if (source && play) saveLesson({ protocol: protocol ?? "", title: title ?? "", packed: source.packed });
}

/** Whether the tab shows the run that a screen began with, and the user has not changed it in another way. @param {Shell} shell @param {Screen} screen */
export function canContinue(shell, screen) {
  const { session } = shell;
  if (!screen.run || !session?.player.sim) return false;
  const [now, then] = [screenOf(shell).hash, screen.hash].map(parseRoute);
  const isSameRun = RUN_FIELDS.every((field) => now[field] === then[field]);
  return isSameRun && (!session.player.touched || hasScenario(session, screen.run));
}

/** @param {PlaygroundSession} session @param {RunState} state */
const hasScenario = ({ player }, { snapshot }) =>
  JSON.stringify(player.branch.scenario) === JSON.stringify(snapshot.scenario);

/** Shows a screen again, with the lecturer's actions. Throws if its run cannot be restored. @param {Shell} shell @param {Screen} screen */
export async function restoreScreen(shell, screen) {
  const { hash, playlist, run: state } = screen;
  if (playlist) present(playlist);
  if (!canContinue(shell, screen) || isInPlaylist() !== Boolean(playlist)) {
    if (hash !== location.hash) history.pushState(null, "", hash);
    dispatchEvent(new HashChangeEvent("hashchange"));
    await shell.opening;
  }
  if (state && shell.session) await restoreRun(shell.session, state);
}

/** @param {PlaygroundSession} session @param {RunState} state */
async function restoreRun(session, state) {
  const { player } = session;
  const { snapshot, spot, hasLesson, isGuided, shown } = state;
  session.pause();
  if (isGuided) session.returnTo(spot);
  else if (player.sim && hasScenario(session, state)) session.seek(spot);
  else {
    const wrong = await fetchProtocol(snapshot.scenario);
    if (wrong) throw new Error(wrong);
    session.restore(snapshot);
    if (!hasLesson) session.setLesson(null);
  }
  session.setTrying(shown.trying);
  session.showPicture(shown.face);
}
