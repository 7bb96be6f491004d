// The two motions that happen in real time: cards glide to new places, and a step's messages glide from their senders.

/** The time in which a card covers about two thirds of its way, in real milliseconds. */
const GLIDE_MS = 90;
const ENTRANCE_MS = 500;
/** After a pause between frames, a motion continues as if this much time had passed. */
const FRAME_MS_MAX = 40;
const SIDES = /** @type {const} */ (["x", "y", "width", "height"]);

export class Motion {
  constructor() {
    this.isReduced = false;
    this.isMoving = false;
    /** Where each box was in the last frame. @type {Map<string, Box>} */
    this.boxes = new Map();
    this.realNow = 0;
    /** Identifies the step that is shown, and when it appeared. */
    this.step = "";
    this.stepAt = 0;
  }

  /** The next frame puts all cards in their places at once. */
  forget() {
    this.boxes.clear();
  }

  /** Begins a frame. @param {number} realNow @param {string} step "" if none is shown */
  frame(realNow, step) {
    if (step !== this.step) [this.step, this.stepAt] = [step, realNow];
    const time =
      this.isReduced || !step ? 1 : Math.max(0, Math.min(1, (realNow - this.stepAt) / ENTRANCE_MS));
    const passed = Math.max(1, Math.min(FRAME_MS_MAX, realNow - this.realNow));
    const rest = this.isReduced ? 0 : Math.exp(-passed / GLIDE_MS);
    const before = this.boxes;
    Object.assign(this, { realNow, isMoving: time < 1, boxes: new Map() });
    /** @param {string} name @param {Box} goal */
    const ease = (name, goal) => {
      // A picture may place one node twice, such as a proposer and an acceptor.
      while (this.boxes.has(name)) name += "'";
      const old = before.get(name) ?? goal;
      const box = { ...goal };
      if (SIDES.some((side) => Math.abs(old[side] - goal[side]) * rest > 1)) {
        for (const side of SIDES) box[side] += (old[side] - goal[side]) * rest;
        this.isMoving = true;
      }
      this.boxes.set(name, box);
      return box;
    };
    return { ease, entrance: 1 - (1 - time) ** 3 };
  }
}
