// Leads through a run that has no named steps, or that the user has changed. Its stops are found on the way.

import { SAME_MS } from "../player.js";
import { Stops } from "./stops.js";
import { READING_SPEED_MAX, Tour, order, readingTime } from "./tour.js";

/** @import { FreeStop } from "./types" */
/** @typedef {import("../player.js").Place} Place */

/** A run rests if no stop comes within this time. In virtual milliseconds, as the next three. */
const HORIZON_MS = 3000;
/** At rest, Next looks this far for a stop. */
const FAR_MS = 25_000;
/** If it finds none, it lets this much time pass. */
const PASSING_MS = 1000;
/** The messages that follow the last stop get this long to arrive. */
const SETTLE_MS = 150;
/** How many events a search for the next stop reads: for Next, in a run that may be at rest, and in one frame of playback. */
const EVENTS = { press: 20_000, rest: 4000, frame: 300 };
/** How long Next glides, and how long playback waits at the user's own action, in real milliseconds. */
const GLIDE_MS = 450;
const ACTION_MS = 1200;
/** Playback slows down by this factor on the way to a stop of a request. */
const SLOWING = 3;
/** Routine work plays faster and faster: the first factor, the last one, and the virtual milliseconds that add 1 to it. */
const [FAST_FORWARD, FAST_FORWARD_MAX, FAST_FORWARD_MS] = [3, 9, 50];
/** A pause that only an action or the user ends, in real milliseconds. An infinite one waits for a key. */
const RESTING_MS = 1e12;
/** `follow` passes at most this many stops. */
const FOLLOWED_MAX = 200;

/** Where Next goes: to a stop, or else to a time. @typedef {{ now: number, stop?: FreeStop }} Target */

/** @extends {Tour<FreeStop>} */
export class FreeTour extends Tour {
  /** The target of a glide, and the edition of the run in which it began. @type {(Target & { edition: number }) | null} */
  gliding = null;
  /** The last place at which the user has had time to read. @type {Place | null} */
  readAt = null;
  /** The user's last gesture at that time. An amended gesture has the same place. @type {Player["acted"]} */
  readAct = null;

  /** @param {Player} player @param {View} view */
  constructor(player, view) {
    const finder = new Stops(player, view);
    super(player, finder.list, { stretch_ms: 2500 });
    this.finder = finder;
    this.horizon_ms = view.play?.story?.horizon_ms ?? HORIZON_MS;
  }

  get isOn() {
    return true;
  }

  get reached() {
    this.finder.cover();
    return this.finder.countUpTo(this.player.position) - 1;
  }

  get index() {
    const { reached } = this;
    return reached >= 0 && this.compare(reached) === 0 ? reached : -1;
  }

  /** The stop at the current moment. @returns {FreeStop | undefined} */
  get stop() {
    return this.stops[this.index];
  }

  /** The current stop, or else the last one that has passed. @returns {FreeStop | undefined} */
  get latest() {
    return this.stops[this.reached];
  }

  get hasNext() {
    return !this.player.isOver;
  }

  get hasPrevious() {
    return this.player.position > this.player.frameReader.nodes;
  }

  /** The time that Next and Play do not pass. */
  get end() {
    return this.player.goesOn ? Infinity : this.player.until;
  }

  /** Whether only the user can make something happen that the nodes do not do by themselves. */
  get canRest() {
    const { scenario, nextEntry } = this.player;
    return this.end === Infinity && !scenario.clients?.count && !nextEntry;
  }

  /** The time at which the consequences of the last stop have ended. */
  get settles() {
    const { latest } = this;
    // An old stop of the same run may lie before the opening.
    return latest && latest.place.now >= (this.player.scenario.open_ms ?? 0)
      ? latest.place.now + SETTLE_MS
      : 0;
  }

  /** Whether all consequences have ended, and no stop comes soon. */
  get isResting() {
    const { now } = this.player;
    if (!this.canRest || now < this.settles - SAME_MS) return false;
    return this.finder.next(now + this.horizon_ms, this.player.position + EVENTS.rest) === null;
  }

  /** Whether the user has done nothing yet in their own cluster, and has let no time pass. */
  get isUnused() {
    const { isOwn, acted, canUndo, now, scenario } = this.player;
    return isOwn && !acted && !canUndo && now === (scenario.open_ms ?? 0) && this.latest?.kind !== "action";
  }

  /** Whether playback is too fast for stops. */
  get isRacing() {
    const { player } = this;
    return player.playing && !this.gliding && player.speed > READING_SPEED_MAX && !this.canRest;
  }

  /** @returns {Target} */
  target() {
    const { finder, end, settles, player } = this;
    const { now } = player;
    const isSettling = this.canRest && now < settles - SAME_MS;
    const until = Math.min(end, end < Infinity ? end : now + (isSettling ? this.horizon_ms : FAR_MS));
    const stop = finder.next(until, player.position + (end < Infinity ? EVENTS.press : EVENTS.rest));
    if (stop) return { now: stop.place.now, stop };
    if (isSettling) return { now: settles };
    return {
      now: Math.min(end < Infinity ? end : now + PASSING_MS, stop === null ? Infinity : finder.reached_ms),
    };
  }

  /** Pauses at a stop of the list. @param {number} index */
  goTo(index) {
    const stop = this.stops[Math.max(0, Math.min(this.stops.length - 1, index))];
    if (stop) this.arrive({ now: stop.place.now, stop });
  }

  /** @param {Target} target */
  arrive({ now, stop }) {
    const { player } = this;
    this.gliding = null;
    player.pause();
    if (stop) player.seekPlace(stop.place);
    else player.seek(now);
    player.judgeNow();
    this.readAt = player.place;
  }

  /** Goes to a target ahead, but not past a stale response: that is known only once the history is checked. @param {Target} target @param {number} from the position at which the move began */
  arriveAhead(target, from) {
    this.arrive(target);
    const passed = this.player.violationNow;
    if (passed && passed.event >= from) this.player.seekEvent(passed.event);
  }

  /** @param {1 | -1} way */
  step(way) {
    const { player, finder } = this;
    if (way > 0) {
      this.land();
      return this.arriveAhead(this.target(), player.position);
    }
    while (this.neighbour(-1) < 0 && finder.extendBack());
    const index = this.neighbour(-1);
    if (index >= 0) this.goTo(index);
    else this.arrive({ now: 0 });
  }

  /** Plays quickly to where Next goes. */
  glide() {
    const { player } = this;
    this.land();
    if (!this.hasNext) return;
    const target = this.target();
    if (target.now - player.now < SAME_MS) return this.arriveAhead(target, player.position);
    this.gliding = { ...target, edition: this.finder.edition };
    this.rush = (target.now - player.now) / GLIDE_MS;
    this.readAt = player.place;
    player.play();
  }

  /** Ends a glide at once. */
  land() {
    const { gliding, player, finder } = this;
    this.gliding = null;
    if (!gliding || !player.playing) return;
    finder.sync();
    // The user has acted on the way, or moved past the target.
    if (finder.edition !== gliding.edition || player.now > gliding.now) player.pause();
    else this.arriveAhead(gliding, this.readAt?.position ?? 0);
  }

  /** Goes to the end of a client's open request, or to the reason why it cannot finish. @param {number} client */
  follow(client) {
    const { player } = this;
    const serialOf = () => player.simulation.clients()[client]?.waiting?.serial;
    const serial = serialOf();
    for (let passed = 0; passed < FOLLOWED_MAX && serial !== undefined && serialOf() === serial; passed++) {
      this.step(1);
      const { stop } = this;
      if (!stop || stop.broken || (stop.kind === "stuck" && stop.request?.client === client)) break;
    }
  }

  /** Advances playback. It waits at each stop, and rests when no stop comes. @param {number} realNow */
  tick(realNow) {
    const { player, gliding } = this;
    if (!player.playing) [this.gliding, this.readAt, this.readAct] = [null, player.place, player.acted];
    if (!player.playing || this.isRacing) return void player.tick(realNow);
    if (gliding) {
      this.finder.sync();
      if (this.finder.edition !== gliding.edition || this.playUpTo(gliding.now, realNow, this.rush))
        this.land();
      return;
    }
    const { stop } = this;
    const isAmended = player.acted !== this.readAct && player.acted?.position === player.position;
    if (stop && (!this.readAt || order(this.readAt, stop.place) !== 0 || isAmended)) this.waitAt(stop);
    const isAsleep = player.held > RESTING_MS / 2 && player.held < Infinity;
    if (isAsleep && !this.isResting) player.hold(0);
    if (player.held > 0) player.tick(realNow);
    else this.playOnwards(realNow);
  }

  /** @param {FreeStop} stop */
  waitAt({ place, kind, headline, why }) {
    [this.readAt, this.readAct] = [place, this.player.acted];
    const reading = this.waitsForReading ? readingTime(headline.length + why.length) : 0;
    const isOwnAction = kind === "action" && this.player.acted?.position === place.position;
    this.player.hold(isOwnAction ? Math.min(ACTION_MS, reading) : reading);
  }

  /** Plays one frame. Several events can have the same time, so it ends just before that time. @param {number} ms @param {number} realNow @param {number} speed */
  playUpTo(ms, realNow, speed) {
    return this.player.playTo({ now: ms - 4 * SAME_MS }, realNow, speed);
  }

  /** @param {number} realNow */
  playOnwards(realNow) {
    const { player, finder, settles } = this;
    const since = this.latest?.place.now ?? 0;
    const next = finder.next(Math.min(this.end, player.now + this.horizon_ms), finder.to + EVENTS.frame);
    if (next) {
      const gap = next.place.now - since;
      const slow = Math.max(player.speed / SLOWING, gap / Number(this.style.stretch_ms));
      const speed = !this.waitsForReading ? player.speed : next.request ? slow : this.speedFor(gap);
      if (!this.playUpTo(next.place.now, realNow, speed)) return;
      if (next.broken) return this.arrive({ now: next.place.now, stop: next });
      player.seekPlace(next.place);
      player.frame();
      return this.waitAt(next);
    }
    const haste = Math.min(FAST_FORWARD_MAX, FAST_FORWARD + (player.now - since) / FAST_FORWARD_MS);
    const speed = player.speed * (this.waitsForReading ? haste : 1);
    // Playback must not overtake the search.
    if (next === undefined) return void player.playTo({ now: finder.reached_ms }, realNow, speed);
    if (!this.canRest) return void player.playTo({ now: player.now + this.horizon_ms }, realNow, speed);
    if (player.playTo({ now: settles }, realNow, speed)) player.hold(RESTING_MS);
  }
}
