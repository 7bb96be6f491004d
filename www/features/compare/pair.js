// Leads through two runs on one clock. It stops at each named step of either run, or else at each new headline.

import { firstWhere } from "../../lib/search.js";
import { SAME_MS } from "../../run/player/player.js";
import { Stepper } from "../../run/story/stepper.js";

/** @import { Session } from "../../run/session/session.js" */

/** How long before the runs diverge a comparison without steps starts, in virtual milliseconds. */
const BEFORE_MS = 15;
/** How many events of two runs are compared at a time. */
const CHUNK = 256;

/** @typedef {{ position: number, at_ms: number, texts: string[] }} Parting */

/**
 * A moment at which one run, or both, has a named step.
 * @typedef {object} PairStop
 * @property {string} [id]
 * @property {number} side the run whose step gives the stop its name and place
 * @property {number[]} reached the index of the latest step of each run, or -1
 * @typedef {import("../../run/story/stepper.js").Stop & PairStop} Stop
 */

/** The left run's player leads the tour, and the right one follows. @extends {Stepper<Stop>} */
export class Pair extends Stepper {
  /**
   * @param {Session[]} sessions they have simulated the runs up to `end`
   * @param {boolean[]} hasRecap for each run
   * @param {number} end in virtual milliseconds
   * @param {number} now_ms where to start if the runs are the same
   * @param {Parting | null} parting
   */
  constructor(sessions, hasRecap, end, now_ms, parting) {
    const directors = sessions.map(({ director }) => director);
    super(directors[0].player, stopsOf(directors), { hasRecap: true, seek: (index) => this.seekStop(index) });
    this.sessions = sessions;
    /** The left run's, which takes Play and Pause. */
    this.session = sessions[0];
    this.directors = directors;
    this.players = directors.map(({ player }) => player);
    this.hasRecap = hasRecap;
    this.end = end;
    this.parting = parting;
    /** Where a comparison without steps starts. */
    this.start = Math.max(0, parting ? parting.at_ms - BEFORE_MS : now_ms);
    /** The times from which Next has gone to another headline. @type {number[]} */
    this.trail = [];
    /** Set while a playlist shows this comparison. @type {import("../../run/story/playlist-trail.js").PlaylistTrail | null} */
    this.visit = null;
  }

  /** The left run's player, which sets the time for both runs. */
  get clock() {
    return this.session.player;
  }

  /** The pair itself, unless a playlist wraps it. @returns {Pair} */
  get guide() {
    return this.visit?.around(this) ?? this;
  }

  /** The user cannot change the runs of a comparison. */
  get isOn() {
    return this.steps.length > 0;
  }

  /** The clock alone cannot tell the stop: either run can go back in time to show another future. */
  get reached() {
    return this.last;
  }

  get index() {
    return this.isAtLast ? this.last : -1;
  }

  get hasNext() {
    return this.isOn ? super.hasNext : this.clock.now < this.end - SAME_MS;
  }

  /** @returns {import("../../run/story/playlist-trail.js").Spot} */
  get spot() {
    // A comparison goes by the time alone.
    const { reached, isAtStop, clock } = this;
    return { reached, isAtStep: isAtStop, isChanged: false, position: 0, now: clock.now };
  }

  get hasPrevious() {
    return this.isOn ? super.hasPrevious : this.clock.now > this.start + SAME_MS;
  }

  /** The picture that the steps ask for on one side. A run without a step of its own follows the other. @param {number} side */
  pictureOf(side) {
    const { directors, stops, reached } = this;
    const leader = stops[Math.max(0, Math.min(reached, stops.length - 1))]?.side ?? side;
    return directors[directors[side].guide.index >= 0 ? side : leader].picture;
  }

  restart() {
    this.session.pause();
    if (this.isOn) this.show(0);
    else this.seek(this.start);
  }

  /** @param {import("../../run/story/playlist-trail.js").Spot} spot */
  goToSpot({ reached, isAtStep, now }) {
    this.session.pause();
    if (reached >= 0) this.show(reached);
    if (!isAtStep) this.seek(now);
  }

  /** Pauses at a step of one run. @param {number} side @param {number} step */
  goToStep(side, step) {
    const index = this.stops.findIndex(({ reached }) => reached[side] === step);
    this.goTo(index < 0 ? this.stops.length : index);
  }

  /** Moves both runs to a stop. @param {number} index */
  seekStop(index) {
    const isRecap = index === this.stops.length;
    const { place, reached } = this.stops[isRecap ? index - 1 : index];
    this.sessions.forEach((session, side) => {
      const { steps, player } = session.director;
      const showsRecap = isRecap && this.hasRecap[side];
      // The step also loads its script.
      session.showStep(showsRecap ? steps.length : reached[side]);
      session.endAt(this.end);
      if (showsRecap || (reached[side] >= 0 && isSame(player.now, place.now))) return;
      // Several events can have the same time. Equal runs must stop at the same one.
      if (place.position <= (this.parting?.position ?? Infinity)) session.seek(place);
      if (place.position !== player.position || !isSame(player.now, place.now)) session.seek(place.now);
    });
  }

  /** Moves both runs to a time. @param {number} ms */
  seek(ms) {
    const now = Math.max(0, Math.min(this.end, ms));
    const reached = this.stopBefore(now);
    // The stop loads the scripts of its future.
    this.show(reached);
    [this.last, this.trail] = [reached, []];
    if (reached >= 0 && isSame(this.stops[reached].place.now, now)) return;
    this.leave();
    for (const session of this.sessions) {
      const { player, director } = session;
      session.seek(now);
      // Routine events at the same time would hide a stop of free play.
      const stop = player.branch.shared && director.latestStop;
      if (stop && isSame(stop.place.now, now)) session.seek(stop.place);
    }
  }

  /** Returns the index of the last stop up to a time, or -1. It does not go on to another future. @param {number} ms */
  stopBefore(ms) {
    const times = this.stops.map(({ place }) => place.now);
    let index = Math.min(this.reached, times.length - 1);
    while (times[index] > ms + SAME_MS) index--;
    while (times[index + 1] < ms + SAME_MS && times[index + 1] >= (times[index] ?? 0)) index++;
    return index;
  }

  /** @param {() => void} [then] */
  glide(then) {
    if (this.isOn) return super.glide(then);
    this.step(1);
    then?.();
  }

  /** @param {1 | -1} way */
  step(way) {
    if (this.isOn) return super.step(way);
    const { now } = this.clock;
    const trail = way > 0 ? [...this.trail, now] : this.trail.slice(0, -1);
    this.session.pause();
    // Back undoes the last move. A search backwards could stop in between.
    this.seek((way < 0 ? this.trail.at(-1) : undefined) ?? this.nearestHeadline(way));
    this.trail = trail;
  }

  /** Returns the time of the nearest new headline of either run. It moves the players. @param {1 | -1} way */
  nearestHeadline(way) {
    const { now } = this.clock;
    const headlines = this.sessions.map((session) => {
      session.step(way);
      return session.player.now;
    });
    const times = [...headlines, this.parting?.at_ms ?? now, this.start, this.end];
    const ahead = times.filter((ms) => (ms - now) * way > SAME_MS);
    return way > 0 ? Math.min(...ahead) : Math.max(...ahead);
  }

  /** Advances playback. Play at the end starts again. @param {number} realNow */
  tick(realNow) {
    const [{ player: clock }, other] = this.sessions;
    if (clock.playing && (this.isRecap || clock.goesOn)) {
      this.restart();
      this.session.play();
    }
    const { now } = clock;
    super.tick(realNow);
    if (clock.now !== now && !this.isAtStop) {
      other.seek(clock.now);
      this.trail = [];
    }
    // A picture depends on whether its run plays.
    other.playAlong(clock);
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
    const { id, name, place } = next[side];
    stops.push({ id, name, place, side, reached });
  }
}

/**
 * Finds where two runs diverge and the next event of each, or null if they are the same. Later events may be the same again.
 * @param {Simulation[]} runs
 * @param {number} same_ms they are known to be the same before this time
 * @returns {import("../../run/player/slices.js").Work<Parting | null>}
 */
export function* findParting([a, b], same_ms) {
  const length = Math.max(a.length, b.length);
  const start = firstWhere(Math.min(a.length, b.length), (id) => a.trace(id, id + 1)[0].at_ms >= same_ms);
  for (let from = start; from < length; from += CHUNK) {
    const [left, right] = [a, b].map((run) => run.trace(from, from + CHUNK));
    const longer = left.length < right.length ? right : left;
    const k = longer.findIndex((_, place) => left[place]?.line !== right[place]?.line);
    if (k >= 0) {
      const events = [left.at(k), right.at(k)];
      const at_ms = Math.min(...events.map((event) => event?.at_ms ?? Infinity));
      return { position: from + k, at_ms, texts: events.map((event) => event?.text ?? "nothing more") };
    }
    yield from / length;
  }
  return null;
}
