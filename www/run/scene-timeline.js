// Shows a scene's run as a space-time diagram.

import { Store } from "../lib/store.js";
import { Spacetime } from "./stage/spacetime.js";

export class SceneTimeline {
  /** @param {import("./scene.js").Scene} scene */
  constructor(scene) {
    this.scene = scene;
    const host = Object.assign(document.createElement("div"), { className: "spacetime-diagram" });
    scene.stage.host.after(host);
    const state = new Store({ marked: -1, message: -1, cursor: -1, follows: true, quiet: false }, () =>
      scene.redraw(),
    );
    this.diagram = new Spacetime(host, state, {
      go: (id) => scene.player?.seekEvent(id),
      seek: (ms) => {
        scene.player?.pause();
        scene.player?.seek(ms);
      },
      redraw: () => scene.redraw(),
    });
  }

  draw() {
    const { player, view } = this.scene;
    if (!player || !view) return;
    const { nodes, clients } = player.frameReader;
    this.diagram.draw({
      // A getter, because the player frees a simulation when it replaces it.
      get sim() {
        return player.simulation;
      },
      ...{ nodes, clients, histories: player.histories, kinds: player.info.kinds, playing: player.playing },
      look: (kind) => view.message(kind),
    });
  }
}
