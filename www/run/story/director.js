// Chooses the guide of a run. A *guide* leads through a run: it knows where it stands, moves, plays, and has the words
// and marks of each moment. types.d.ts has that interface. A page asks `director.guide`, and need not know its kind.
//
// A *stop* is a moment worth pausing at, with a headline and a reason. The page calls it a step. The guides differ in
// where their stops come from:
//
//     NamedSteps     an author has named them, in a lesson
//     GivenStops     a page has computed them, such as the way to a failure of a student's code
//     PointGuide     they are found on the way, but one is given: the outcome of a cell of "Six ways to agree"
//     FreeStepper    they are found on the way
//
// A run may come with one of the first three, its *tour*. The tour leads until the user changes the run. Then free play
// takes over, until `goTo` returns to the tour. A playlist wraps whichever leads, so that Back retraces its Next.

import { fetchingFacts } from "../picture/moment.js";
import { defineLesson } from "../picture/uses.js";
import { FreeStepper } from "./free-stepper.js";
import { GivenStops } from "./given-stops.js";
import { NamedSteps } from "./named-steps.js";
import { PointGuide } from "./point-guide.js";
import { opWordsOf } from "./requests.js";
import { without } from "./rules.js";
import { placeSteps } from "./steps.js";

/** @import { Guide } from "./types" */
/** @import { Player } from "../player/player.js" */

/** One frame can do all that such a run needs. */
const SMALL = { events: 2000, nodes: 7 };

/** The scenario of a lesson, or of its variant with one rule changed. @param {Lesson} lesson @param {number} rule -1 for none */
export const scenarioOf = ({ scenario, rules }, rule) =>
  rule < 0 ? scenario : without(scenario, rules[rule]);

export class Director {
  /** The ready scenario that the run comes from. @type {Lesson | null} */
  lesson = null;
  /** The index of the lesson's rule that is left out, or put back; -1 for none. */
  rule = -1;
  /** The lesson's steps, whether they lead or not. @type {import("./steps.js").PlacedStep[]} */
  steps = [];
  /** Set while a playlist shows this run. @type {import("./playlist-trail.js").PlaylistTrail | null} */
  visit = null;

  /** @param {Player} player @param {View} view */
  constructor(player, view) {
    this.player = player;
    this.view = view;
    player.nameRequests((options) => opWordsOf(view, options), view.play?.story?.gestureWords);
    this.free = new FreeStepper(player, view);
    /** @type {NamedSteps | GivenStops | PointGuide} */
    this.tour = new NamedSteps(this.free);
  }

  /** Starts on the run that the player has just loaded. Throws if a step's event does not happen; the run stays usable. @param {Lesson | null} [lesson] */
  begin(lesson = null, rule = -1) {
    const scenario = lesson ? scenarioOf(lesson, rule) : undefined;
    // If the search throws, the scenario still counts as loaded.
    const tour = new NamedSteps(this.free, [], { scenario });
    Object.assign(this, { lesson, rule, tour, steps: [], visit: null });
    defineLesson(this.player, scenario, this.variant);
    if (lesson?.built?.names) this.player.branch.names = lesson.built.names;
    if (scenario) this.steps = placeSteps(scenario, this.variant?.steps ?? []);
    this.tour = new NamedSteps(this.free, this.steps, { scenario, play: lesson?.play }, this.recap);
  }

  /** Gives stops to the current run, which has no lesson. @param {import("./stepper.js").Stop[]} stops */
  stopAt(stops) {
    this.tour = new GivenStops(this.free, stops);
  }

  /** Makes the current run pause at one moment. @param {import("./stepper.js").Stop} point @param {string} setting see `PointGuide` */
  stopAtPoint(point, setting) {
    this.tour = new PointGuide(this.free, point, setting);
  }

  /** Whether the tour leads. */
  get isOnTour() {
    return this.tour.isOn;
  }

  /** The title of the scenario that the tour has loaded. */
  get tourTitle() {
    return this.tour.loaded.scenario?.title;
  }

  /** Whether the run is unchanged, and has come to the first stop of its tour. */
  get hasReachedTour() {
    return this.tour.isOn && this.tour.compare(0) <= 0;
  }

  /** The index of the tour's stop that was shown last. */
  get lastStep() {
    return this.tour.last;
  }

  /** The scenario that the tour has loaded, unless the user has changed that run or left it. */
  get tourScenario() {
    const { player, tour } = this;
    return !player.touched && player.current === tour.loaded.branch ? tour.loaded.scenario : undefined;
  }

  /** Whether the stops are found on the way. Otherwise they are the guide's named steps. */
  get findsStops() {
    return Boolean(this.guide.found);
  }

  /** The last stop that free play has passed. Named steps have none. */
  get latestStop() {
    return this.guide.found?.latest;
  }

  /** The last main step, or the action since. Playback may be too fast for them. */
  get mainStop() {
    const log = this.guide.found?.log;
    return log?.deciding ?? log?.acted;
  }

  /** The stops that have been found on the way so far, also those ahead. */
  get foundStops() {
    return this.guide.found?.stops ?? [];
  }

  /** Those of the events that have been played, for the time bar. Playback may be too fast for them. */
  get playedStops() {
    const { found } = this.guide;
    return found?.isRacing === false
      ? found.stops.slice(0, found.finder.countUpTo(this.player.length))
      : undefined;
  }

  /** Those up to the current moment. */
  get passedStops() {
    return this.guide.found?.passed ?? [];
  }

  /** The same without those that have set a cluster up. */
  get newStops() {
    return this.guide.found?.news ?? [];
  }

  /** Those that have a line in the short list. */
  get listedStops() {
    return this.newStops.filter(({ listed }) => listed);
  }

  /** Whether the search for stops has begun in the middle of the run. */
  get hasEarlierStops() {
    return this.free.finder.from > 0;
  }

  findEarlierStops() {
    this.free.finder.extendBack();
  }

  /** Returns the stops of free play, found at least up to the current moment, however fast the run plays. */
  findStops() {
    this.free.finder.cover();
    return this.free.stops;
  }

  /** Reads the events and finds the stops that the next frame will ask for. @param {boolean} needsAllFacts whatever the view reads */
  *catchingUp(needsAllFacts) {
    const { position, scenario } = this.player;
    if (position <= SMALL.events && Number(scenario.nodes) <= SMALL.nodes) return;
    const { readsOnly } = this.view;
    const parts = [fetchingFacts(this.player, readsOnly)];
    if (needsAllFacts && readsOnly) parts.push(fetchingFacts(this.player));
    if (this.guide.found?.isRacing === false) parts.push(this.free.finder.covering());
    // The user sees one count, which never starts again.
    for (const [k, part] of parts.entries()) for (const share of part) yield (k + share) / parts.length;
  }

  /** Returns every stop of free play from the run's start to the current moment. */
  findAllStops() {
    return this.free.finder.all();
  }

  /** @param {import("./types").FreeStop} stop */
  goToStop(stop) {
    this.guide.found?.goToStop(stop);
  }

  /** Goes to the end of a client's open request. @param {number} client */
  follow(client) {
    this.guide.found?.follow(client);
  }

  /** Like `goTo`, but playback goes on. @param {number} index */
  showStep(index) {
    this.tour.show(index);
  }

  /** The guide, without a playlist around it. @returns {Guide} */
  get leader() {
    return this.tour.isOn ? this.tour : this.free;
  }

  get guide() {
    return this.visit?.around(this.leader) ?? this.leader;
  }

  /** Pauses at a stop of the tour. If the user has changed the run, that run remains as a branch. @param {number} index */
  goTo(index) {
    this.tour.goTo(index);
  }

  /** Goes to the first step of a run that has just been loaded. Returns false, and stays, if the run has no steps. */
  start() {
    if (!this.tour.isOn) return false;
    this.goTo(0);
    // The run may have been loaded at a later time, which nobody has seen.
    this.player.shownTo = this.player.position;
    return true;
  }

  /** Frees the hidden copy of the run. */
  close() {
    this.free.finder.free();
  }

  /** Scripts of users call this. @param {1 | -1} way */
  step(way) {
    this.leader.step(way);
  }

  /** @returns {import("./playlist-trail.js").Spot} */
  get spot() {
    const [{ reached, index }, { place, touched }] = [this.leader, this.player];
    return { reached, isAtStep: index >= 0, isChanged: touched, ...place };
  }

  /** @param {import("./playlist-trail.js").Spot} spot */
  goToSpot(spot) {
    this.player.pause();
    // The step also loads its script.
    if (!spot.isChanged) this.goTo(spot.reached);
    if (!spot.isAtStep) this.player.seekPlace(spot);
  }

  get variant() {
    return this.rule < 0 ? this.lesson?.guide : this.lesson?.rules[this.rule];
  }

  get recap() {
    return (this.rule < 0 ? this.lesson?.answer : this.lesson?.rules[this.rule].then) ?? "";
  }

  /** The picture that the lesson asks for, if any. A changed run keeps that of its last step. */
  get picture() {
    const { steps, variant, lesson, tour } = this;
    const step = steps[Math.min(Math.max(0, tour.isOn ? tour.reached : tour.last), steps.length - 1)];
    const usual = this.player.hasCards ? this.view.play?.picture : undefined;
    return step?.picture ?? variant?.picture ?? lesson?.guide?.picture ?? usual;
  }
}
