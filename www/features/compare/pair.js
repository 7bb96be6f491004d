// Leads through two runs on one clock. It stops at each named step of either run, or else at each new headline.

import { firstDifference } from "../../lib/search.js";
import { READING_SPEED_MAX, readingTime } from "../../run/story/director.js";
import { seekPlace } from "../../run/story/steps.js";

/** Times that differ by less than this count as equal, in virtual milliseconds. */
const SAME_MS = 0.0005;
/** How long before the runs diverge a comparison without steps starts, in virtual milliseconds. */
const BEFORE_MS = 15;
/** Playback speeds up so that it reaches the next stop within this time, in real milliseconds. */
const GAP_MS_MAX = 4000;

/**
 * A moment at which one run, or both, has a named step.
 * @typedef {object} Stop
 * @property {import("../../run/story/steps.js").PlacedStep} step
 * @property {number} side the run that `step` belongs to
 * @property {number[]} reached the index of the latest step of each run, or -1
 */

export class Pair {
  /**
   * @param {Director[]} directors their players have simulated the runs up to `end`
   * @param {boolean[]} hasRecap for each run
   * @param {number} end in virtual milliseconds
   * @param {number} now_ms where to start if the runs are the same
   */
  constructor(directors, hasRecap, end, now_ms) {
    this.directors = directors;
    this.players = directors.map(({ player }) => player);
    this.hasRecap = hasRecap;
    this.end = end;
    this.parting = partingOf(this.players);
    this.stops = stopsOf(directors);
    /** Where a comparison without steps starts. */
    this.start = Math.max(0, this.parting ? this.parting.at_ms - BEFORE_MS : now_ms);
    /** The index of the current stop, or else of the last one that has passed. The index after the last stop is the recap. */
    this.reached = -1;
    this.isAtStop = false;
    /** The times from which Next has gone to another headline. @type {number[]} */
    this.trail = [];
    /** Set while a playlist shows this comparison. @type {import("../../run/story/visit.js").Visit | null} */
    this.visit = null;
  }

  /** The left run's player, which sets the time for both runs. */
  get clock() {
    return this.players[0];
  }

  get isGuided() {
    return this.stops.length > 0;
  }

  get isRecap() {
    return this.isGuided && this.reached === this.stops.length;
  }

  get hasNext() {
    return this.isGuided ? !this.isRecap : this.clock.now < this.end - SAME_MS;
  }

  /** @returns {import("../../run/story/visit.js").Spot} */
  get spot() {
    // A comparison goes by the time alone.
    const { reached, isAtStop, clock } = this;
    return { reached, isAtStep: isAtStop, isChanged: false, position: 0, now: clock.now };
  }

  get hasPrevious() {
    const { visit } = this;
    if (visit?.isAtStart || visit?.isAtLatest) return !visit.isAtStart;
    return this.isGuided ? this.reached >= Number(this.isAtStop) : this.clock.now > this.start + SAME_MS;
  }

  /** The picture that the steps ask for on one side. A run without a step of its own follows the other. @param {number} side */
  pictureOf(side) {
    const { directors, stops, reached } = this;
    const leader = stops[Math.max(0, Math.min(reached, stops.length - 1))]?.side ?? side;
    return directors[directors[side].index >= 0 ? side : leader].picture;
  }

  restart() {
    this.clock.pause();
    if (this.isGuided) this.show(0);
    else this.seek(this.start);
  }

  /** Pauses at a stop. @param {number} index */
  goTo(index) {
    this.clock.pause();
    this.show(index);
  }

  /** @param {import("../../run/story/visit.js").Spot} spot */
  goToSpot({ reached, isAtStep, now }) {
    this.clock.pause();
    if (reached >= 0) this.show(reached);
    if (!isAtStep) this.seek(now);
  }

  goToRecap() {
    if (this.isGuided) this.goTo(this.stops.length);
  }

  /** Pauses at a step of one run. @param {number} side @param {number} step */
  goToStep(side, step) {
    const index = this.stops.findIndex(({ reached }) => reached[side] === step);
    this.goTo(index < 0 ? this.stops.length : index);
  }

  /** @param {number} index */
  show(index) {
    const isRecap = index === this.stops.length;
    const { step, reached } = this.stops[isRecap ? index - 1 : index];
    this.directors.forEach((director, side) => {
      const { steps, player } = director;
      const showsRecap = isRecap && this.hasRecap[side];
      // The step also loads its script.
      if (steps.length > 0) director.show(showsRecap ? steps.length : Math.max(0, reached[side]));
      player.until = this.end;
      if (showsRecap || (reached[side] >= 0 && isSame(player.now, step.place.now))) return;
      // Several events can have the same time. Equal runs must stop at the same one.
      if (step.place.position <= (this.parting?.position ?? Infinity)) seekPlace(player, step.place);
      if (step.place.position !== player.position || !isSame(player.now, step.place.now))
        player.seek(step.place.now);
    });
    [this.reached, this.isAtStop] = [index, true];
  }

  /** Moves both runs to a time. @param {number} ms */
  seek(ms) {
    const now = Math.max(0, Math.min(this.end, ms));
    const reached = this.stopBefore(now);
    // The stop loads the scripts of its future.
    if (this.isGuided) this.show(Math.max(0, reached));
    this.isAtStop = reached >= 0 && isSame(this.stops[reached].step.place.now, now);
    if (!this.isAtStop) for (const player of this.players) player.seek(now);
    [this.reached, this.trail] = [reached, []];
  }

  /** Returns the index of the last stop up to a time, or -1. It does not go on to another future. @param {number} ms */
  stopBefore(ms) {
    const times = this.stops.map(({ step }) => step.place.now);
    let index = Math.min(this.reached, times.length - 1);
    while (times[index] > ms + SAME_MS) index--;
    while (times[index + 1] < ms + SAME_MS && times[index + 1] >= (times[index] ?? 0)) index++;
    return index;
  }

  /** Goes to the next stop or headline, or to the previous one. @param {1 | -1} way */
  move(way) {
    if (this.visit) this.visit.move(way);
    else this.step(way);
  }

  /** @param {1 | -1} way */
  step(way) {
    if (this.isGuided) return this.goTo(way > 0 || this.isAtStop ? this.reached + way : this.reached);
    const { now } = this.clock;
    const trail = way > 0 ? [...this.trail, now] : this.trail.slice(0, -1);
    this.clock.pause();
    // Back undoes the last move. A search backwards could stop in between.
    this.seek((way < 0 ? this.trail.at(-1) : undefined) ?? this.nearestHeadline(way));
    this.trail = trail;
  }

  /** Returns the time of the nearest new headline of either run. It moves the players. @param {1 | -1} way */
  nearestHeadline(way) {
    const { now } = this.clock;
    const headlines = this.directors.map(({ narrator, player }) => {
      narrator.toHeadline(way);
      return player.now;
    });
    const times = [...headlines, this.parting?.at_ms ?? now, this.start, this.end];
    const ahead = times.filter((ms) => (ms - now) * way > SAME_MS);
    return way > 0 ? Math.min(...ahead) : Math.max(...ahead);
  }

  /** Advances playback. Play at the end starts again. @param {number} realNow */
  tick(realNow) {
    const [clock, other] = this.players;
    if (clock.playing && (this.isRecap || clock.goesOn)) {
      this.restart();
      clock.goesOn = false;
      clock.play();
    }
    const isOn = clock.playing && clock.held === 0;
    if (isOn && this.isAtStop && this.reached === this.stops.length - 1) this.goTo(this.stops.length);
    else this.advance(realNow, isOn ? this.stops[this.reached + 1] : undefined);
    // A picture depends on whether its run plays.
    if (other.playing !== clock.playing || other.held > 0 !== clock.held > 0) other.changed();
    Object.assign(other, { playing: clock.playing, held: clock.held });
  }

  /** Plays towards a stop, and waits there for the user to read it. @param {number} realNow @param {Stop} [next] */
  advance(realNow, next) {
    const [clock, other] = this.players;
    const { now, speed } = clock;
    const isSlow = speed <= READING_SPEED_MAX;
    const gap = (next?.step.place.now ?? 0) - (this.stops[this.reached]?.step.place.now ?? 0);
    clock.fastForward = isSlow ? Math.max(1, gap / (speed * GAP_MS_MAX)) : 1;
    clock.stop_ms = next?.step.place.now ?? Infinity;
    clock.tick(realNow);
    if (next && clock.now > clock.stop_ms - SAME_MS) {
      this.show(this.reached + 1);
      if (isSlow) clock.hold(readingTime(next.step.headline.length + next.step.why.length));
    } else if (clock.now !== now) {
      other.seek(clock.now);
      [this.isAtStop, this.trail] = [false, []];
    }
  }
}

/** @param {number} a @param {number} b */
const isSame = (a, b) => Math.abs(a - b) < SAME_MS;

/** Merges the steps of two runs by their times. @param {Director[]} directors */
function stopsOf(directors) {
  /** @type {Stop[]} */
  const stops = [];
  for (let reached = [-1, -1]; ;) {
    const next = directors.map(({ steps }, side) => steps[reached[side] + 1]);
    const times = next.map((step) => step?.place.now ?? Infinity);
    const first = Math.min(...times);
    if (first === Infinity) return stops;
    const side = times.findLastIndex((ms) => isSame(ms, first));
    reached = reached.map((index, k) => index + Number(isSame(times[k], first)));
    stops.push({ step: next[side], side, reached });
  }
}

/** Returns where two runs diverge and the next event of each, or null if they are the same. @param {Player[]} players */
function partingOf(players) {
  const [a, b] = players.map(({ simulation }) => simulation);
  const position = firstDifference(a, b);
  const events = [a, b].map((sim) => sim.trace(position, position + 1)[0]);
  if (!events[0] && !events[1]) return null;
  const at_ms = Math.min(...events.map((event) => event?.at_ms ?? Infinity));
  return { position, at_ms, texts: events.map((event) => event?.text ?? "nothing more") };
}
