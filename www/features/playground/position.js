// "Edit position" and "Play from here": both begin with the position of the moment that is shown. Rust decides what it is.

import { errorWords, notice } from "../../lib/notices.js";
import { playFrom } from "../../common/lesson/built.js";
import { writeRoute } from "../../run/links/address-bar.js";
import { pageNotice } from "../../run/links/page-notice.js";
import { hasPositions, positionHash } from "../../run/links/route.js";
import { momentOf } from "../../run/picture/moment.js";

/** @param {RunPage} run */
export const canEditPosition = ({ info }) => hasPositions(info.name);

/** Opens the position on the board. @param {RunPage} run */
export function editPosition(run) {
  return leaveWithPosition(run, async (text) => () => {
    // The browser's Back returns to the run as it stands, not to the opening of a ready scenario.
    writeRoute(run.hash);
    location.hash = positionHash(run.info.name, { text });
  });
}

/** Goes on from the position in the user's own cluster. @param {RunPage} run */
export function playFromHere(run) {
  return leaveWithPosition(run, async (text, engine, names) => {
    const built = await engine.run({ protocol: run.info.name, text }, { ask: "possible" });
    return () => built && playFrom({ ...built, names });
  });
}

/**
 * Takes the position, and goes to another page with it. Does nothing if the user has meanwhile left the run.
 * @param {RunPage} run
 * @param {(text: string, engine: import("../../wasm/position-engine.js").PositionEngine, names: string[]) => Promise<() => void>} prepare returns the function that goes there
 */
async function leaveWithPosition(run, prepare) {
  const { player, view, current } = run;
  player.pause();
  const { scenario, position: events } = player;
  const key = view.play?.keyInSight?.(momentOf(player, current.story));
  const isLeft = () => !run.isShown || run.current !== current;
  let engine;
  try {
    const [{ PositionEngine }, { typedNames, withNames }] = await Promise.all([
      import("../../wasm/position-engine.js"),
      import("../../common/position/names.js"),
    ]);
    engine = new PositionEngine();
    const names = await typedNames(run, engine);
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
