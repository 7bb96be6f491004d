// "Edit position" and "Play from here": both begin with the position of the moment that is shown. Rust decides what it is.

import { errorWords, notice } from "../../lib/notices.js";
import { playFrom } from "../../common/lesson/built.js";
import { currentVisit, writeRoute } from "../../run/links/address-bar.js";
import { pageNotice } from "../../run/links/page-notice.js";
import { hasPositions, positionHash } from "../../run/links/route.js";
import { momentOf } from "../../run/picture/moment.js";

/**
 * @typedef {import("../../run/session/playground.js").Part<
 *   "caption" | "director" | "hash" | "info" | "pause" | "player" | "view"
 * >} Session
 */

/** @param {Session} session */
export const canEditPosition = ({ info }) => hasPositions(info.name);

/** Opens the position on the board. @param {Session} session */
export function editPosition(session) {
  return leaveWithPosition(session, async (text) => () => {
    // The browser's Back returns to the run as it stands, not to the opening of a ready scenario.
    writeRoute(session.hash);
    location.hash = positionHash(session.info.name, { text });
  });
}

/** Goes on from the position in the user's own cluster. @param {Session} session */
export function playFromHere(session) {
  return leaveWithPosition(session, async (text, engine, names) => {
    const built = await engine.run({ protocol: session.info.name, text }, { ask: "possible" });
    return () => built && playFrom({ ...built, names });
  });
}

/**
 * Takes the position, and goes to another page with it. Does nothing if the user has meanwhile left the run.
 * @param {Session} session
 * @param {(text: string, engine: import("../../wasm/position-engine.js").PositionEngine, names: string[]) => Promise<() => void>} prepare returns the function that goes there
 */
async function leaveWithPosition(session, prepare) {
  const { player, view, caption, director } = session;
  session.pause();
  const { scenario, position: events } = player;
  const key = view.play?.keyInSight?.(momentOf(player, caption));
  const visit = currentVisit();
  const isLeft = () => visit !== currentVisit();
  let engine;
  try {
    const [{ PositionEngine }, { typedNames, withNames }] = await Promise.all([
      import("../../wasm/position-engine.js"),
      import("../../common/position/names.js"),
    ]);
    engine = new PositionEngine();
    const names = await typedNames(director, engine);
    const capture = await engine.ofRun(scenario, events, key);
    const leave = capture && (await prepare(withNames(capture.text, names), engine, names));
    if (!leave || isLeft()) return;
    leave();
    if (capture.warnings.length > 0) pageNotice(capture.warnings.join(" "));
  } catch (error) {
    if (!isLeft()) notice(errorWords(error), { bad: true, stays: true });
  } finally {
    engine?.end();
  }
}
