// The space-time diagram of a recorded run.

import { Spacetime } from "../../run/stage/spacetime.js";
import { isLost, oneLine, summaryOf } from "./bodies.js";

/** @import { Playback } from "./playback.js" */

/** The first window is this many times as long as a message takes. */
const FLIGHTS_IN_SIGHT = 5;

export class RecordingDiagram extends Spacetime {
  /** @type {Playback} */
  playback = /** @type {never} */ (null);
  /** The step for which the window was chosen. */
  step = -1;
  /** @type {import("../../run/stage/spacetime-draw.js").Shade[]} */
  shades = [];

  /** @param {Playback} playback */
  drawPlayback(playback) {
    const { player, excerpt, view, index, trail } = playback;
    if (playback !== this.playback) this.shades = shadesOf(excerpt);
    if (playback !== this.playback || (index >= 0 && index !== this.step)) this.reset();
    [this.playback, this.step] = [playback, index];
    this.draw({
      sim: player.simulation,
      histories: player.histories,
      nodes: excerpt.nodes.length,
      clients: excerpt.others.length,
      kinds: [],
      look: view.message,
      playing: player.playing,
      nameOf: excerpt.nameAt,
      shades: this.shades,
      wrong: (trail?.lacking ?? excerpt.failure?.nodes ?? []).map(excerpt.placeOf),
    });
  }

  /** Labels each message with its content, and highlights the one that the step is about. @override @param {number} width @param {number} height */
  sceneOf(width, height) {
    const scene = super.sceneOf(width, height);
    if (scene.arrow < 0) scene.arrow = this.playback.story().mark.messages?.[0]?.id ?? -1;
    scene.labelOf = (_, id) => {
      const message = this.playback.excerpt.run.messages[id];
      return `${isLost(message) ? "Lost: " : ""}${oneLine(summaryOf(message), 30)}`;
    };
    return scene;
  }

  /** Shows the messages of the step, or else the time around the last message. @override */
  open() {
    const { excerpt, player, trail, index } = this.playback;
    const named = (this.playback.story().mark.messages ?? []).map(({ id = 0 }) => excerpt.run.messages[id]);
    if (index === 0 && trail?.losses.length) named.push(trail.request);
    const next = excerpt.messages.findLastIndex(({ sent }) => sent <= player.now);
    const near = excerpt.messages.slice(Math.max(0, next - 4), next + 5);
    const delay = near.map(({ sent, ended }) => ended - sent).sort((a, b) => a - b)[near.length >> 1] ?? 0;
    const from = Math.min(player.now, ...named.map(({ sent }) => sent));
    const span = Math.max(1, 1.4 * (player.now - from), FLIGHTS_IN_SIGHT * delay);
    this.show((from + player.now - span) / 2, span);
    this.store.set({ follows: true });
  }
}

/** Shades the nodes that each partition cuts off. @param {Playback["excerpt"]} excerpt */
function shadesOf(excerpt) {
  const changes = excerpt.faults.filter(({ node }) => node < 0);
  return changes.flatMap((fault, k) => {
    if (fault.links.length === 0) return [];
    const groups = excerpt.groupsOf(fault);
    const label = groups.length > 1 ? "cut off" : "some links are cut";
    return [
      {
        from: fault.at,
        to: changes[k + 1]?.at ?? excerpt.run.end,
        places: groups[0].map(excerpt.placeOf),
        label,
      },
    ];
  });
}
