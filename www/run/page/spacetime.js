// The picture "Timeline": the run as a space-time diagram.

import { byId } from "../../lib/dom.js";
import { Spacetime } from "../stage/spacetime.js";

export class SpacetimeFace {
  /** @param {RunPage} run */
  constructor(run) {
    this.run = run;
    this.diagram = new Spacetime(byId("spacetime-diagram"), run.state, {
      go: (id) => run.openEvent(id),
      seek: (ms) => {
        run.player.pause();
        run.player.seek(ms);
      },
      redraw: () => run.redraw(),
    });
  }

  get isShown() {
    return this.run.shown.face === "time";
  }

  /** Turns to it, or back. */
  turn() {
    const { face, faceBefore } = this.run.shown;
    this.run.state.set(this.isShown ? { face: faceBefore } : { face: "time", faceBefore: face });
  }

  draw() {
    const { run } = this;
    const { player, info, view } = run;
    const { nodes, clients } = player.frameReader;
    this.diagram.draw({
      // A getter, because the player frees a simulation when it replaces it.
      get sim() {
        return run.player.simulation;
      },
      histories: player.histories,
      nodes,
      clients,
      kinds: info.kinds,
      look: (kind) => view.message(kind),
      playing: player.playing,
    });
  }
}
