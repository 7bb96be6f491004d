// Stops are moments of a run without named steps that have their own words and marks, such as a broken rule. Playback
// pauses at each one, and Back and Next do not pass it.

import { seekPlace } from "./steps.js";

/**
 * @typedef {object} Stop
 * @property {import("./steps.js").Place} place
 * @property {string} headline
 * @property {string} why
 * @property {Mark} mark
 * @property {string} [label] the text of Next at the previous stop
 */

/** Times that differ by less than this count as equal, in virtual milliseconds. */
const SAME_MS = 0.0005;
/** `playOn` reaches the next stop within this time, in real milliseconds. */
const PLAYS_MS_MAX = 4000;

export class Stops {
  /** @param {Player} player @param {Stop[]} [stops] of the player's current run, in order */
  constructor(player, stops = []) {
    this.player = player;
    this.stops = stops;
    this.branch = player.current;
    /** The factor on the speed while `playOn` plays, or else 0. */
    this.fastForward = 0;
  }

  /** The stops, unless the user has changed the run. */
  get all() {
    const { player, stops } = this;
    return stops.length > 0 && player.current === this.branch && !player.touched ? stops : [];
  }

  /** Whether a stop lies before the current moment (negative), at it (0) or after it. @param {Stop} stop */
  compare({ place }) {
    const { position, now } = this.player;
    return place.position - position || (Math.abs(place.now - now) < SAME_MS ? 0 : place.now - now);
  }

  get current() {
    return this.all.find((stop) => this.compare(stop) === 0);
  }

  get next() {
    return this.all.find((stop) => this.compare(stop) > 0);
  }

  /** The last stop before the current moment. */
  get previous() {
    return this.all.findLast((stop) => this.compare(stop) < 0);
  }

  /** Plays up to the next stop, without waiting at headlines. */
  playOn() {
    const { player, next } = this;
    if (!next) return;
    this.fastForward = Math.max(1, (next.place.now - player.now) / (player.speed * PLAYS_MS_MAX));
    player.play();
  }

  slowDown() {
    if (this.fastForward > 0) this.player.fastForward = 1;
    this.fastForward = 0;
  }

  /** @param {Stop} stop */
  goTo(stop) {
    this.slowDown();
    this.player.pause();
    seekPlace(this.player, stop.place);
  }

  /** Advances playback, and pauses at the next stop. @param {number} realNow */
  tick(realNow) {
    const { player, next } = this;
    if (!player.playing || !next) {
      this.slowDown();
      return player.tick(realNow);
    }
    if (this.fastForward > 0) player.fastForward = this.fastForward;
    player.stop_ms = next.place.now;
    player.tick(realNow);
    if (!player.dead && player.now > next.place.now - SAME_MS) this.goTo(next);
    return player.frame();
  }

  /** Makes a move of Back or Next. From a stop, Next plays on to the next one. @param {1 | -1} way @param {() => void} move the usual move */
  move(way, move) {
    const { current, fastForward } = this;
    const stop = way > 0 ? this.next : this.previous;
    if (stop && way > 0 && fastForward > 0) return this.goTo(stop);
    if (stop && way > 0 && current) return this.playOn();
    move();
    if (stop && way * this.compare(stop) < 0) this.goTo(stop);
  }

  /** The words and marks of the current stop. The words stay while `playOn` leaves it. @returns {Story | undefined} */
  story() {
    const { current } = this;
    const stop = current ?? (this.fastForward > 0 ? this.previous : undefined);
    if (!stop) return undefined;
    const words = { headline: stop.headline, watch: stop.why, broken: true };
    return { ...words, mark: current?.mark ?? {}, isStep: Boolean(current) };
  }
}
