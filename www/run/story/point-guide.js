// The guide of a run that has one *point*: the moment at which its outcome can be seen, such as a stale response.
// It moves as free play does, but Play, Next and Back never pass the point without a pause. From there they go on.

import { stopsAtSteps } from "../player/pace.js";
import { Stepper } from "./stepper.js";

export class PointGuide extends Stepper {
  /**
   * @param {import("./free-stepper.js").FreeStepper} free
   * @param {import("./stepper.js").Stop} point
   * @param {string} setting what the run is about. It stands below the headline on the way to the point
   */
  constructor(free, point, setting) {
    super(free.player, [point]);
    this.found = free;
    this.setting = setting;
  }

  /** The point is no named step, so links and lectures name its moment as in any free run. */
  get index() {
    return -1;
  }

  get isAtPoint() {
    return !this.player.playing && this.compare(0) === 0;
  }

  get hasNext() {
    return this.found.hasNext;
  }

  get hasPrevious() {
    return this.found.hasPrevious;
  }

  get isGliding() {
    return this.found.isGliding;
  }

  get isPlain() {
    return this.found.isPlain;
  }

  /**
   * Makes a move of free play, and ends it at the point if it has passed that.
   * @param {() => void} move
   */
  moveUpToPoint(move) {
    const before = Math.sign(this.compare(0));
    move();
    if (before !== 0 && Math.sign(this.compare(0)) !== before) this.goTo(0);
  }

  /** @param {1 | -1} way */
  step(way) {
    this.moveUpToPoint(() => this.found.step(way));
  }

  glide() {
    this.moveUpToPoint(() => this.found.glide());
  }

  /** @param {number} realNow */
  tick(realNow) {
    const { player, found } = this;
    const playsThrough = player.playing && !found.isGliding && !stopsAtSteps();
    this.moveUpToPoint(() => found.tick(realNow));
    // Free play pauses at a violation, but its harm to the clients may come later.
    if (playsThrough && !player.playing && player.violationNow && this.compare(0) > 0) player.play();
  }

  /** @returns {Caption} */
  story() {
    const story = this.found.story();
    const { headline = "", why: watch = "", broken, mark } = this.stops[0];
    if (this.isAtPoint)
      return { headline, watch, broken, mark: { focus: story.mark.focus, ...mark }, isStep: false };
    const isIdle = story.isStanding && !story.isUrgent;
    return isIdle && this.compare(0) > 0
      ? { ...story, watch: this.setting, reason: undefined, isUrgent: true }
      : story;
  }
}
