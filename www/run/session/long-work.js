// Lets a session do long work a slice in each frame. Short work is done at once, and so is all work of a session whose
// page shows no progress.

import { workFor } from "../player/slices.js";

/** @import { Player } from "../player/player.js" */
/** @import { Work } from "../player/slices.js" */

/** In real milliseconds. The first slice is longer, so that a usual command has its effect when it returns. */
const SLICE_MS = { first: 120, later: 50 };

export class LongWork {
  /** The command that waits for its work. @type {{ work: Work, finish: () => void, isWanted: () => boolean } | null} */
  #job = null;
  #isBehind = false;

  /** @param {Player} player @param {import("./session.js").Listener} listener */
  constructor(player, listener) {
    this.player = player;
    this.listener = listener;
  }

  /** Calls `command` when `work` is done. The run is paused meanwhile. If the user moves or changes it, both are dropped. @param {Work} work @param {() => void} command */
  start(work, command) {
    const { player } = this;
    this.#job?.work.return();
    this.#job = null;
    if (this.#slice(work, SLICE_MS.first)) return command();
    const { playing } = player;
    player.pause();
    // A frame may add traffic to the script.
    player.frame();
    const { scenario, position, now } = player;
    const isWanted = () =>
      !player.playing && player.scenario === scenario && player.position === position && player.now === now;
    const finish = () => {
      if (playing) player.play();
      command();
    };
    this.#job = { work, finish, isWanted };
  }

  /**
   * Does this frame's slice. Returns whether the frame can be drawn: not before it has caught up, and not after the last
   * slice of long work either, because the first drawing of a run takes long too.
   * @param {Work} catchingUp each frame begins it again
   */
  goOn(catchingUp) {
    const [job, wasBehind] = [this.#job, this.#isBehind];
    this.#job = null;
    if (job?.isWanted()) {
      if (this.#slice(job.work, SLICE_MS.later)) job.finish();
      else this.#job = job;
      // Meanwhile, the old run is shown.
      return this.#job !== null;
    }
    if (job) {
      job.work.return();
      this.listener.onNotice("The replay is cancelled, because you have gone on with this run.");
    }
    this.#isBehind = !this.#slice(catchingUp, SLICE_MS.later, "Preparing the picture");
    if (wasBehind) this.listener.onChange();
    return !wasBehind && !this.#isBehind;
  }

  /**
   * Returns whether the work is done.
   * @param {Work} work
   * @param {number} ms
   * @param {string} [words] if it is no simulation
   */
  #slice(work, ms, words) {
    const { onProgress, onChange } = this.listener;
    const share = this.player.attempt(() => workFor(work, onProgress ? ms : Infinity));
    onProgress?.(share, words);
    if (share !== undefined) onChange();
    return share === undefined;
  }
}
