// A visit to one moment of a playlist. It remembers what Next has shown, so that Back can retrace it.

/**
 * A place in a run or in a comparison.
 * @typedef {object} Spot
 * @property {number} reached the index of the latest named step, or -1
 * @property {boolean} isAtStep
 * @property {boolean} isChanged whether the user has changed the run
 * @property {number} position
 * @property {number} now
 */

/**
 * Has the guide of a run or of a comparison, and wraps it in `visit` while it has one.
 * @typedef {object} Walker
 * @property {PlaylistTrail | null} visit
 * @property {Spot} spot
 * @property {(spot: Spot) => void} goToSpot
 * @property {unknown[]} steps
 * @property {(index: number) => void} goTo
 * @property {(way: 1 | -1) => void} step moves regardless of the visit
 */

/** Negative if the first spot is the earlier one. @param {Spot} a @param {Spot} b */
const order = (a, b) => a.reached - b.reached || a.position - b.position || a.now - b.now;

export class PlaylistTrail {
  /** Begins at the walker's current spot. @param {Walker} walker */
  constructor(walker) {
    this.walker = walker;
    this.spots = [walker.spot];
    walker.visit = this;
  }

  /**
   * Returns a guide that differs from another only in Back and Next. At the first spot, Back must leave this moment.
   * @template {Pick<Guide, "hasPrevious">} G
   * @param {G} guide
   * @returns {G}
   */
  around(guide) {
    const own = {
      hasPrevious: order(this.walker.spot, this.spots[0]) !== 0 && (this.isAtLatest || guide.hasPrevious),
      step: (/** @type {1 | -1} */ way) => (way < 0 ? this.back() : this.next()),
      glide: () => this.next(),
    };
    return new Proxy(guide, { get: (_, name) => Reflect.get(name in own ? own : guide, name) });
  }

  get isAtLatest() {
    return order(this.walker.spot, this.spots[this.spots.length - 1]) === 0;
  }

  record() {
    if (!this.isAtLatest) this.spots.push(this.walker.spot);
  }

  next() {
    this.record();
    this.walker.step(1);
    this.record();
  }

  back() {
    const { walker, spots } = this;
    if (spots.length > 1 && this.isAtLatest) {
      spots.pop();
      return walker.goToSpot(spots[spots.length - 1]);
    }
    // The user came here by playback or with the mouse.
    const wasAfterStart = order(walker.spot, spots[0]) > 0;
    spots.length = 1;
    walker.step(-1);
    if (wasAfterStart && order(walker.spot, spots[0]) < 0) walker.goToSpot(spots[0]);
  }

  /** Ends the visit. Returns its spots, or nothing if the moment's link cannot reproduce them. */
  end() {
    if (this.walker.visit !== this) return undefined;
    this.record();
    this.walker.visit = null;
    return this.spots.some(({ isChanged }) => isChanged) ? undefined : this.spots;
  }

  /** Goes to where an earlier visit ended, or else to the recap. @param {Spot[]} [spots] */
  resume(spots) {
    const { walker } = this;
    this.spots = spots ?? this.spots;
    if (spots) walker.goToSpot(spots[spots.length - 1]);
    else if (walker.steps.length > 0) walker.goTo(walker.steps.length);
  }
}
