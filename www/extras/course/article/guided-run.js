// The run of a figure that leads from stop to stop. A prediction limits its tour to the stops up to the question.

import { Stepper } from "../../../run/story/stepper.js";
import { answerIn, orderIn, placesOf } from "./events.js";
import { Playback } from "./playback.js";

/** @typedef {import("./types").Prediction} Prediction */

export class GuidedRun extends Playback {
  /**
   * @param {import("./playback.js").Source} source
   * @param {import("./types").Watch | Prediction} figure
   * @param {import("../../../lib/data/shapes.js").Path} path the figure's place in the file
   */
  constructor(source, figure, path) {
    super(source, figure);
    const { player } = this;
    const listed = [
      ...figure.stops.map((stop, k) => ({ stop, path: [...path, "stops", k] })),
      ...("after" in figure ? figure.after : []).map((stop, k) => ({ stop, path: [...path, "after", k] })),
    ];
    const places = placesOf(player, listed);
    const stops = listed.map(({ stop, path }, k) => ({ ...stop, why: stop.say, path, place: places[k] }));
    this.tour = new Stepper(player, stops, { seek: (index) => this.seekStop(index) });
    this.tour.limit = figure.stops.length - 1;
    const [asked, solved] = [places[this.tour.limit], places[places.length - 1]];
    /** The right answer of a prediction. */
    this.answer = "";
    /** The two steps whose order it asks for. @type {number[]} */
    this.pair = [];
    const [answer, sim] = ["answer" in figure && figure.answer, player.simulation];
    if (answer && "a" in answer)
      ({ pair: this.pair, order: this.answer } = orderIn(answer, sim, asked, [...path, "answer"]));
    else if (answer) this.answer = answerIn(answer, sim, asked, solved, [...path, "answer"]);
    this.tour.goTo(0);
  }

  /** The current stop, or else the last one that has passed. */
  get stop() {
    return this.tour.stops[Math.max(0, this.tour.reached)];
  }

  get picture() {
    return this.stop.picture ?? super.picture;
  }

  /** @param {import("./types").Guess} guess */
  isRight({ value, part }) {
    return (value ?? part) === this.answer;
  }

  /** Lets the reader pass the question. */
  unlock() {
    this.tour.limit = this.tour.stops.length - 1;
  }

  /** @param {number} index */
  seekStop(index) {
    const { stops } = this.tour;
    this.seek(stops[index].place);
    const before = stops.slice(0, index).findLast(({ place }) => place.position < this.player.position);
    this.from = Math.max(this.instantStart(), before?.place.position ?? 0);
  }

  /** Goes over one message. @param {1 | -1} way */
  step(way) {
    const { tour, player } = this;
    if (!(way > 0 ? tour.hasNext : tour.hasPrevious)) return;
    const index = tour.neighbour(way);
    this.stepWithin(way, tour.stops[index].place);
    if (player.position !== tour.stops[index].place.position) return;
    // Only the last message lights the rules, also at a stop.
    const { from } = this;
    tour.show(index);
    this.from = from;
  }

  /** Plays or pauses. At the end, it plays from the start. */
  toggle() {
    const { session, player, tour } = this;
    if (player.playing) return session.pause();
    if (!tour.hasNext) tour.show(0);
    if (tour.hasNext) session.play();
  }

  /** Advances playback. @param {number} realNow */
  tick(realNow) {
    const { player, tour } = this;
    const { position } = player;
    tour.tick(realNow);
    if (player.position !== position && !tour.isAtStop) this.from = position;
  }

  /** @returns {import("./playback.js").Caption} */
  caption() {
    const { say, mark: own = {} } = this.stop;
    const mark = this.focused(own);
    if (this.tour.isAtStop && !this.player.playing) return { say, mark, isStep: true };
    return { say: this.player.playing ? say : this.narrate(), mark: { focus: mark.focus }, isStep: false };
  }
}
