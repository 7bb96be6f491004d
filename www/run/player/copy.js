// A hidden copy of a player's run, in which one can look ahead without revealing the future. It follows the user's
// changes by patching its script, so their cost does not grow with the run.

import { patchScript, scriptOf } from "./script.js";

export class RunCopy {
  /** @type {Simulation | null} */
  sim = null;
  /** The script that the copy plays, and the player's `runs` when it was made. @type {ScriptEntry[]} */
  script = [];
  runs = -1;

  /** @param {Player} player */
  constructor(player) {
    this.player = player;
  }

  /** The copy. Call `sync` first. */
  get simulation() {
    if (!this.sim) throw new Error("the run has not been copied");
    return this.sim;
  }

  /**
   * Brings the copy up to date. It then stands at or before the first moment that has changed.
   * @returns {number} how many of its recorded events are still valid: Infinity if nothing has changed, and 0 if
   *   `simulation` is a new object, at the player's place
   */
  sync() {
    const { player, script: old } = this;
    const script = (this.script = scriptOf(player.branch));
    if (!this.sim || this.runs !== player.runs) {
      this.free();
      [this.sim, this.runs] = [player.simulation.copy(), player.runs];
      return 0;
    }
    if (script === old) return Infinity;
    patchScript(this.sim, old, script);
    return this.sim.length;
  }

  free() {
    this.sim?.free();
    this.sim = null;
  }
}
