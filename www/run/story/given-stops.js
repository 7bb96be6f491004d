// The guide of a run whose stops a page has computed. Playback pauses at each, and Next goes no further than the last.
// On the way to a stop, Back and Next take the small steps of free play.

import { Stepper } from "./stepper.js";

export class GivenStops extends Stepper {
  /** Such stops have longer names than the steps of a lesson. */
  namesMax = 5;

  /** @param {import("./free-stepper.js").FreeStepper} free @param {import("./stepper.js").Stop[]} stops */
  constructor(free, stops) {
    super(free.player, stops, { pauses: true, playsOn: free });
    this.free = free;
    /** Stops with names take the place of those that free play finds. */
    this.found = this.steps.length > 0 ? null : free;
  }

  get hasNext() {
    return this.free.hasNext && this.index !== this.limit;
  }

  get hasPrevious() {
    return this.free.hasPrevious;
  }

  /** @param {1 | -1} way */
  step(way) {
    const bound = this.neighbour(way);
    if (way > 0 && this.index === this.limit) return;
    if (!this.stops[bound]) return this.free.step(way);
    if (way > 0 ? this.isGliding : !this.found) return this.goTo(bound);
    if (way > 0 && this.isAtStop) return super.glide();
    this.free.step(way);
    if (way * this.compare(bound) < 0) this.goTo(bound);
  }

  glide() {
    this.step(1);
  }

  /** The words of a stop stay while Next leaves it. @returns {Caption} */
  story() {
    const { stops, reached, isAtStop, isGliding } = this;
    if (reached < 0 || !(isAtStop || isGliding)) return this.free.story();
    const { headline = "", why = "", mark = {}, broken = true } = stops[reached];
    return { headline, watch: why, broken, mark: isAtStop ? mark : {}, isStep: isAtStop };
  }
}
