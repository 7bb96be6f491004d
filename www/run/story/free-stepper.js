// The guide of a *free* run: one without a tour, or one that the user has changed. Its stops are found on the way.
// `Lookahead` runs a hidden copy, `StopWriter` puts one step of it into words, and `StopFinder` keeps the results.
//
// Stops come faster than anybody can read. So a free run has two places for words, each with one job:
//
// - The headline says how things stand (headline.js). It is computed from the moment, so it cannot fall behind. Only at
//   a paused stop does it tell that stop. `FlickerGuard` leaves out a sentence that would pass too fast to be read.
// - The list tells the experiment (step-log.js): the user's last actions, and the stops since. A line is true of its own
//   moment. The reason of one of them stands below the headline.
//
// For example, the user crashes Raft's leader:
//
//     headline                            new line in the list
//     The leader, node 0, has crashed     You crashed node 0
//     Node 2 asks for votes in term 2     Node 2 times out and asks for votes in term 2
//     Node 2 asks for votes in term 2     (none: node 1's vote is a stop, but Raft's `told` does not name it)
//     Node 2 leads term 2                 Node 2 is elected leader of term 2
//
// If something goes unsaid, give the view's headline words for that state, or add the kind of step to `told`.

import { memoizeLast } from "../../lib/memo.js";
import { momentOf } from "../picture/moment.js";
import { glidingSpeed, prefersStillness, speedBetween, stopsAtSteps } from "../player/pace.js";
import { SAME_MS } from "../player/player.js";
import { headlineOf } from "./view-state.js";
import { freeStory } from "./headline.js";
import { followedRequests } from "./requests.js";
import { StepLogs } from "./step-log.js";
import { StopFinder } from "./stop-finder.js";
import { order } from "./stepper.js";

/** @import { Player } from "../player/player.js" */
/** @import { FreeStop } from "./types" */

/** From a stop, Next looks this far for another. In virtual milliseconds, as the next two. */
const NEAR_MS = 3000;
/** If it finds none, it goes on by this much, and so shows how things stand. */
const PASSING_MS = 100;
/** From there it looks this far, and so does playback. */
const FAR_MS = 12_000;
/** A wait for a timer is long from this time on: 3.5 s on screen. */
const LONG_MS = 50;
/** How many events a search for the next stop reads: for Next in a run with an end, in one without, for the end of a wait, for a sentence, and in one frame. */
const EVENTS = { ending: 20_000, endless: 4000, wait: 800, sentence: 200, frame: 24 };
/** Above this speed, playback is too fast for stops. */
const TOLD_SPEED_MAX = 1 / 10;
/** `follow` passes at most this many stops. */
const FOLLOWED_MAX = 200;

/** Where Next goes: to a stop, or else to a time. @typedef {{ now: number, stop?: FreeStop }} Target */

export class FreeStepper {
  /** Free play has no named steps. @type {Guide["steps"]} */
  steps = [];
  index = -1;
  reached = -1;
  found = this;
  logs = new StepLogs();
  /** The target of a glide, and the run's edition and position at its start. @type {(Target & { edition: number, from: number }) | null} */
  target = null;

  /** @param {Player} player @param {View} view */
  constructor(player, view) {
    this.player = player;
    this.view = view;
    this.finder = new StopFinder(player, view);
    this.stops = this.finder.list;
    /** @type {ReturnType<typeof memoizeLast<boolean>>} */
    this.waitingAt = memoizeLast();
  }

  /** The stop at the current moment. @returns {FreeStop | undefined} */
  get stop() {
    const { latest } = this;
    return latest && order(latest.place, this.player.place) === 0 ? latest : undefined;
  }

  /** The current stop, or else the last one that has passed. @returns {FreeStop | undefined} */
  get latest() {
    this.finder.cover();
    return this.stops[this.finder.countUpTo(this.player.position) - 1];
  }

  /** The stops up to the current moment. In a race, reading them must not slow the run down, so they may lag. */
  get passed() {
    const { finder, player, isRacing } = this;
    if (isRacing && !player.touched) return [];
    finder.cover(isRacing ? EVENTS.frame : Infinity);
    return this.stops.slice(0, finder.countUpTo(player.position));
  }

  /** The stops for the list. Those that have set a cluster up are no news, unless the user goes back to them. */
  get news() {
    const [{ passed }, opens] = [this, this.player.scenario.open_ms ?? 0];
    return this.player.now < opens
      ? passed
      : passed.filter((stop) => stop.place.now >= opens || stop.isByUser);
  }

  /** The list of what has happened, in a box of any size. */
  get log() {
    return this.logs.after(this.news);
  }

  get hasNext() {
    return !this.player.isOver;
  }

  get hasPrevious() {
    return this.player.position > this.player.frameReader.nodes;
  }

  get isGliding() {
    return this.target !== null && this.player.playing;
  }

  /** A new cluster invites the user to act, and a running one needs no Next. */
  get isPlain() {
    return this.isUnused || (this.player.playing && !this.isGliding);
  }

  story() {
    return freeStory(this, !this.isRacing);
  }

  /** The time that Next and Play do not pass. */
  get end() {
    return this.player.goesOn ? Infinity : this.player.until;
  }

  /** Whether nothing has been done or decided yet in the user's own cluster. */
  get isUnused() {
    const { isOwn, acted, canUndo, now, scenario } = this.player;
    const { place, kind } = this.latest ?? {};
    const opens = scenario.open_ms ?? 0;
    return isOwn && !acted && !canUndo && now >= opens && (place?.now ?? 0) <= opens && kind !== "action";
  }

  /** Whether playback is too fast for stops. */
  get isRacing() {
    const { player } = this;
    return player.playing && !this.target && player.speed > TOLD_SPEED_MAX && !stopsAtSteps();
  }

  /** Whether a request is open, or the view's headline tells more than routine work. */
  get isWaiting() {
    const { player, view } = this;
    return this.waitingAt(`${player.histories} ${player.position}`, () => {
      // Playback asks before it has read the frame of an action.
      player.frame();
      const moment = momentOf(player);
      return followedRequests(view, moment, player.isCluster).length > 0 || !headlineOf(player, view).calm;
    });
  }

  /**
   * The event of the timer that ends a long wait, if the run is in one. The clock speeds up towards it, and the sentence
   * names it. A cluster at rest has timers too, such as that of a tombstone, but nobody waits for them.
   * @param {number} [last] the position up to which it may look ahead
   */
  awaited(last = this.player.position + (this.player.playing ? EVENTS.sentence : EVENTS.wait)) {
    const { now, position } = this.player;
    const next = this.isWaiting && this.finder.next(Math.min(this.end, now + FAR_MS), last);
    // Next may have found a stop further ahead. It does not count, because a link must give the same words.
    const timer = next && next.from < position + EVENTS.wait ? next.timer : undefined;
    return timer && timer.at_ms > now && timer.at_ms - (this.latest?.place.now ?? 0) >= LONG_MS
      ? timer
      : undefined;
  }

  /** Whether no stop comes before a time that is near. @param {number} ms */
  isQuietUntil(ms) {
    return this.isRacing || !this.finder.next(ms, this.player.position + EVENTS.sentence);
  }

  /** @returns {Target} */
  nextTarget() {
    const { finder, end, player } = this;
    const { now, position } = player;
    const stop =
      end < Infinity
        ? finder.next(end, position + EVENTS.ending)
        : finder.next(now + (this.stop ? NEAR_MS : FAR_MS), position + EVENTS.endless);
    if (stop) return { now: stop.place.now, stop };
    return {
      now: Math.min(end < Infinity ? end : now + PASSING_MS, stop === null ? Infinity : finder.reached_ms),
    };
  }

  /** @param {FreeStop} stop */
  goToStop(stop) {
    this.arrive({ now: stop.place.now, stop });
  }

  /** @param {Target} target */
  arrive({ now, stop }) {
    const { player } = this;
    this.target = null;
    player.pause();
    if (stop) player.seekPlace(stop.place);
    else player.seek(now);
    player.judgeNow();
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
      return this.arriveAhead(this.nextTarget(), player.position);
    }
    // Traffic has no stops. So Back passes it as Next does, a little at a time.
    const earliest = player.switches.traffic ? player.now - NEAR_MS : 0;
    const before = () => this.stops.findLast(({ place }) => order(place, player.place) < 0);
    finder.cover();
    while (!before() && finder.from_ms >= earliest && finder.extendBack());
    const stop = before();
    if (stop && stop.place.now >= earliest) this.goToStop(stop);
    else this.arrive({ now: earliest > 0 ? player.now - PASSING_MS : 0 });
  }

  glide() {
    const { player } = this;
    this.land();
    if (!this.hasNext) return;
    const target = this.nextTarget();
    if (target.now - player.now < SAME_MS || prefersStillness())
      return this.arriveAhead(target, player.position);
    this.target = { ...target, edition: this.finder.edition, from: player.position };
    player.play();
  }

  /** Ends a glide at once. */
  land() {
    const { target, player, finder } = this;
    this.target = null;
    if (!target || !player.playing) return;
    finder.sync();
    // The user has acted on the way, or moved past the target.
    if (finder.edition !== target.edition || player.now > target.now) player.pause();
    else this.arriveAhead(target, target.from);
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

  /** Advances playback. It pauses at a violation, and at each stop if the user wants that. @param {number} realNow */
  tick(realNow) {
    const { player, finder } = this;
    if (!player.playing) this.target = null;
    if (!player.playing || this.isRacing) return void player.tick(realNow);
    const { target, end } = this;
    if (target) {
      finder.sync();
      const speed = glidingSpeed(player, target.now);
      if (finder.edition !== target.edition || this.playUpTo(target.now, realNow, speed)) this.land();
      return;
    }
    const { isCluster } = player;
    const last = finder.to + EVENTS.frame;
    const next = finder.next(Math.min(end, player.now + (isCluster ? PASSING_MS : FAR_MS)), last);
    // A script's run hurries to whatever comes next. One's own cluster only shortens the wait for a timer.
    const until = isCluster
      ? this.awaited(Math.min(last, player.position + EVENTS.wait))?.at_ms
      : (next?.place.now ?? (end < Infinity ? Math.min(end, finder.reached_ms) : 0));
    const speed = speedBetween(player, this.latest?.place.now ?? 0, until ?? 0);
    if (!next || !(next.broken || stopsAtSteps())) player.playTo({ now: Infinity }, realNow, speed);
    else if (this.playUpTo(next.place.now, realNow, speed)) this.goToStop(next);
  }

  /** Plays one frame. Several events can have the same time, so it ends just before that time. @param {number} ms @param {number} realNow @param {number} speed */
  playUpTo(ms, realNow, speed) {
    return this.player.playTo({ now: ms - 4 * SAME_MS }, realNow, speed);
  }
}
