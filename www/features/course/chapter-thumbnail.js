// The small picture of a chapter: the moment at which one of its steps is done.

import { sketch, thumbnail } from "../../run/thumbnail.js";
import { seekToPosition } from "../../run/places.js";
import { loadProtocol } from "../../run/views.js";
import { protocolInfo, simulate } from "../../wasm/simulator.js";
import { pictureOf } from "./chapter.js";
import { protocolOf, runBefore, walkStep } from "./walk.js";

/** @type {WeakMap<Chapter, unknown>} */
const known = new WeakMap();

/** @param {Chapter} chapter */
export function chapterThumbnail(chapter) {
  if (!known.has(chapter)) known.set(chapter, thumbnail(markupOf(chapter)));
  return known.get(chapter);
}

/** @param {Chapter} chapter */
async function markupOf(chapter) {
  const number = (chapter.thumbnail ?? 1) - 1;
  const protocol = protocolOf(chapter, number);
  await loadProtocol(protocol);
  const info = protocolInfo(protocol);
  const { sim } = runBefore(chapter, number, (scenario) => ({ sim: simulate(protocol, scenario), info }));
  walkStep(sim, info, chapter, number);
  const [scenario, { position, now_ms }] = [sim.scenario(), sim];
  sim.free();
  const go = (/** @type {Director} */ { player }) => {
    player.seek(now_ms);
    seekToPosition(player.simulation, position, now_ms);
  };
  return sketch(scenario, go, pictureOf(chapter, number));
}
