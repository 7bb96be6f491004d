// Leads through a run from stop to stop. A prediction holds the tour at its question.

import { readingTime } from "../../../run/story/director.js";
import { answerIn, placesOf } from "./events.js";
import { Playback } from "./playback.js";

/** @typedef {import("./types").Prediction} Prediction */

export class Tour extends Playback {
  /**
   * @param {import("./playback.js").Source} source
   * @param {import("./types").Watch | Prediction} figure
   * @param {import("../../../lib/data/shapes.js").Path} path the figure's place in the file
   */
  constructor(source, figure, path) {
    super(source, figure);
    const stops = [
      ...figure.stops.map((stop, k) => ({ stop, path: [...path, "stops", k] })),
      ...("after" in figure ? figure.after : []).map((stop, k) => ({ stop, path: [...path, "after", k] })),
    ];
    const places = placesOf(this.player, stops);
    this.stops = stops.map(({ stop, path }, k) => ({ ...stop, path, place: places[k] }));
    /** The last stop that the reader may reach. */
    this.limit = figure.stops.length - 1;
    /** The last stop that has passed, and whether the run is still there. */
    this.reached = 0;
    this.isAtStop = true;
    /** The right answer of a prediction. */
    this.answer = "";
    if ("answer" in figure) {
      const events = this.player.simulation.trace(
        places[this.limit].position,
        places[places.length - 1].position,
      );
      this.answer = answerIn(figure.answer, events, [...path, "answer"]);
    }
    this.goTo(0);
  }

  get picture() {
    return this.stops[this.reached].picture ?? super.picture;
  }

  get hasPrevious() {
    return this.reached > 0 || !this.isAtStop;
  }

  get hasNext() {
    return this.reached < this.limit;
  }

  /** @param {import("./types").Guess} guess */
  isRight({ value, part }) {
    return (value ?? part) === this.answer;
  }

  /** Lets the reader pass the question. */
  unlock() {
    this.limit = this.stops.length - 1;
  }

  /** Pauses at a stop. @param {number} index */
  goTo(index) {
    this.player.pause();
    this.show(Math.max(0, Math.min(this.limit, index)));
  }

  /** @param {number} index */
  show(index) {
    const { stops } = this;
    [this.reached, this.isAtStop] = [index, true];
    this.seek(stops[index].place);
    const before = stops.slice(0, index).findLast(({ place }) => place.position < this.player.position);
    this.from = Math.max(this.instantStart(), before?.place.position ?? 0);
  }

  /** Goes to the next stop, or the previous one. @param {1 | -1} way */
  move(way) {
    this.goTo(this.reached + (way > 0 || this.isAtStop ? way : 0));
  }

  /** Goes over one message. @param {1 | -1} way */
  step(way) {
    if (!(way > 0 ? this.hasNext : this.hasPrevious)) return;
    if (way < 0 && this.isAtStop) this.reached--;
    const index = this.reached + (way > 0 ? 1 : 0);
    const { place } = this.stops[index];
    this.stepWithin(way, place);
    this.isAtStop = this.player.position === place.position;
    if (this.isAtStop) this.reached = index;
  }

  /** Plays or pauses. At the end, it plays from the start. @param {boolean} [waits] whether the reader first gets time to read */
  toggle(waits = false) {
    const { player } = this;
    if (player.playing) return player.pause();
    const restarts = !this.hasNext;
    if (restarts) this.show(0);
    if (!this.hasNext) return;
    player.play();
    if (waits || restarts) this.wait();
  }

  wait() {
    this.player.hold(readingTime(this.stops[this.reached].say.length));
  }

  /** Advances playback. @param {number} realNow */
  tick(realNow) {
    const { player, stops, reached } = this;
    if (!player.playing) return;
    this.isAtStop &&= player.held > 0;
    if (!this.advance(realNow, stops[reached].place.now, stops[reached + 1].place.now)) return;
    this.show(reached + 1);
    if (this.hasNext) this.wait();
    else player.pause();
  }

  /** @returns {import("./playback.js").Caption} */
  caption() {
    const { say, mark: own = {} } = this.stops[this.reached];
    const mark = this.focused(own);
    if (this.isAtStop) return { say, mark, isStep: true };
    return { say: this.player.playing ? say : this.narrate(), mark: { focus: mark.focus }, isStep: false };
  }
}
