// Leads a player through stops that are known in advance. It is all of a guide (types.d.ts) but the words: lessons,
// exercises, chapters, comparisons and recordings add their own.

import { glidingSpeed, prefersStillness, speedBetween, stopsAtSteps } from "../player/pace.js";
import { SAME_MS } from "../player/player.js";

/** @typedef {import("../player/player.js").Place} Place */

/**
 * A moment of a run with its words and marks.
 * @typedef {object} Stop
 * @property {Place} place
 * @property {string} [name] in a few words, for the slider
 * @property {boolean} [broken] false if its words describe nothing wrong
 * @property {string} [headline]
 * @property {string} [why]
 * @property {Mark} [mark]
 * @property {string} [label] the text of Next at the previous stop
 * @property {Scenario} [scenario] the run that the place belongs to. The tour loads it if the player has another
 */

/**
 * @typedef {object} Style
 * @property {Scenario} [scenario] the run that the player has loaded, if the stops name their runs
 * @property {SharedPlay} [play] who has made the entries of that run
 * @property {boolean} [hasRecap] whether a recap follows the last stop, at the same place
 * @property {boolean} [pauses] whether playback pauses at each stop, whatever the user prefers
 * @property {{ tick(realNow: number): void }} [playsOn] advances playback after the last stop, in place of the player
 * @property {(index: number) => void} [seek] moves to a stop, if that takes more than moving the player to its place
 */

/** Negative if the first place is the earlier one, and 0 if they are the same. @param {Place} a @param {Place} b */
export const order = (a, b) =>
  a.position - b.position || (Math.abs(a.now - b.now) < SAME_MS ? 0 : a.now - b.now);

/** @template {Stop} [S=Stop] */
export class Stepper {
  /** @param {Player} player @param {S[]} [stops] of the player's current run, in order @param {Style} [style] */
  constructor(player, stops = [], style = {}) {
    /** A guide moves the player, also one that a page has made. @protected */
    this.player = /** @type {import("../player/player.js").Player} */ (player);
    this.stops = stops;
    this.style = style;
    /** The stops, if they have names. */
    this.steps = /** @type {(S & { name: string })[]} */ (stops.filter(({ name }) => name !== undefined));
    /** The last index that the user may reach. The index after the last stop is the recap. */
    this.limit = stops.length - (style.hasRecap && stops.length > 0 ? 0 : 1);
    /** The run that the player has loaded for the stops, and its branch. */
    this.loaded = { scenario: style.scenario, branch: player.current };
    /** The index that was shown last. It decides between stops that have the same place. */
    this.last = -1;
    /** Where the player stood then. @type {Place | null} */
    this.lastPlace = null;
    /** While Next is on its way: the index of its stop, and what to call there. @type {{ index: number, then?: () => void } | null} */
    this.goal = null;
  }

  /** Whether the stops describe the run that is shown. They do not once the user has changed it. */
  get isOn() {
    const { player } = this;
    return this.stops.length > 0 && player.current === this.loaded.branch && !player.touched;
  }

  /** Whether a stop lies before the current moment (negative), at it (0) or after it. @param {number} index */
  compare(index) {
    const { stops, loaded } = this;
    const { scenario, place } = stops[index];
    if (scenario === loaded.scenario) return order(place, this.player.place);
    return index - stops.findIndex((stop) => stop.scenario === loaded.scenario);
  }

  /** Whether the player stands where the tour has put it. */
  get isAtLast() {
    return this.lastPlace !== null && order(this.lastPlace, this.player.place) === 0;
  }

  /** The index of the stop at the current moment, or -1. */
  get index() {
    if (!this.isOn) return -1;
    return this.isAtLast ? this.last : this.stops.findIndex((_, k) => this.compare(k) === 0);
  }

  /** The index of the current stop, or else of the last one that has passed, or -1. */
  get reached() {
    const { index } = this;
    return index >= 0 || !this.isOn ? index : this.stops.findLastIndex((_, k) => this.compare(k) < 0);
  }

  get isAtStop() {
    return this.index >= 0;
  }

  get isRecap() {
    return this.index === this.stops.length;
  }

  get hasNext() {
    return this.isOn && this.reached < this.limit;
  }

  get hasPrevious() {
    return this.neighbour(-1) >= 0;
  }

  get label() {
    return this.isAtStop ? this.stops[this.index + 1]?.label : undefined;
  }

  /** Whether Next is on its way to a stop. */
  get isGliding() {
    return this.goal !== null && this.player.playing && this.isOn;
  }

  /** The index of the nearest stop after the current moment, or before it. There may be no such stop. @param {1 | -1} way */
  neighbour(way) {
    return this.reached + (way > 0 || this.isAtStop ? way : 0);
  }

  /** Pauses at a stop, or at the nearest one that the user may reach. @param {number} index */
  goTo(index) {
    this.goal = null;
    this.player.pause();
    this.show(Math.min(this.limit, index));
  }

  /** Moves to a stop without pausing. If the user has changed the run, that run remains as a branch. @param {number} wanted */
  show(wanted) {
    if (this.stops.length === 0) return;
    const index = Math.max(0, wanted);
    if (this.style.seek) this.style.seek(index);
    else this.seekTo(this.stops[Math.min(index, this.stops.length - 1)]);
    this.last = Math.min(index, this.stops.length);
    this.lastPlace = this.player.place;
  }

  /** @param {Stop} stop */
  seekTo({ scenario, place }) {
    const { player } = this;
    if (scenario && (!this.isOn || scenario !== this.loaded.scenario)) {
      player.load(scenario, { play: this.style.play });
      this.loaded = { scenario, branch: player.current };
    }
    player.seekPlace(place);
    player.judgeNow();
  }

  /** Forgets that the tour has put the player where it stands. */
  leave() {
    this.lastPlace = null;
  }

  /** Goes to the next stop, or to the previous one. @param {1 | -1} way */
  step(way) {
    this.goTo(this.neighbour(way));
  }

  /** Goes to the next stop, and lets the user see the messages travel. @param {() => void} [then] is called there */
  glide(then) {
    const { player, stops } = this;
    if (this.goal && this.isGliding) this.goTo(this.goal.index);
    const index = this.neighbour(1);
    const next = this.isOn && index <= this.limit && stops[index];
    const isAhead = next && next.scenario === this.loaded.scenario && next.place.now - player.now > SAME_MS;
    if (!isAhead || prefersStillness()) {
      this.goTo(index);
      return then?.();
    }
    this.goal = { index, then };
    player.play();
  }

  /** Advances playback. It pauses at the last stop, and at each one if the user wants that. @param {number} realNow @returns {void} */
  tick(realNow) {
    const { player, stops } = this;
    if (!this.isGliding) this.goal = null;
    const { reached, goal, style } = this;
    const rest = style.playsOn ?? player;
    if (!player.playing || reached >= this.limit) return void rest.tick(realNow);
    const next = stops[reached + 1];
    // The recap follows the last stop at once. Playback that begins later runs on to the scenario's end.
    if (!next) return void (this.isAtStop ? this.goTo(this.limit) : rest.tick(realNow));
    const speed = goal
      ? glidingSpeed(player, next.place.now)
      : speedBetween(player, stops[reached]?.place.now ?? 0, next.place.now);
    // A stop in another run follows at once.
    if (next.scenario === this.loaded.scenario && !player.playTo(next.place, realNow, speed)) return;
    const isLast = reached + 1 === Math.min(this.limit, stops.length - 1);
    if (goal || isLast || style.pauses || stopsAtSteps()) this.goTo(reached + 1);
    else this.show(reached + 1);
    goal?.then?.();
  }
}
