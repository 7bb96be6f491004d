// A hidden copy of a run, as the receiver of a lesson gets it. It lists the stops, draws them, and turns them into steps.

import { protocolInfo } from "../../wasm/simulator.js";
import { FormState } from "../../run/controls/form-state.js";
import { momentOf } from "../../run/picture/moment.js";
import { paint } from "../../run/picture/paint.js";
import { Session } from "../../run/session/session.js";
import { Search, eventsIn, isEvent } from "../../run/player/selector.js";
import { order } from "../../run/story/stepper.js";

/** @import { Place } from "../../run/player/player.js" */
/** @import { EventSelector, When } from "../../run/player/selector.js" */

/**
 * @typedef {object} PlayedStop
 * @property {string} key the same after an undo or a reload, and different for another action at the same place
 * @property {Place} place
 * @property {string} name
 * @property {string} headline
 * @property {string} why
 * @property {string[]} [wrong] the parts that have broken a guarantee
 */

/** The kinds of events whose `name` is words, which a release may change. */
const NAMED_IN_WORDS = ["ignore", "request", "retry", "answer", "refused", "give_up"];
/** A place this close to the next event counts as just before it, in virtual milliseconds. */
const JUST_BEFORE_MS = 0.011;
/** A lesson's run goes on this long after its last step, in virtual milliseconds. */
export const AFTERMATH_MS = 1000;

export class PlayedRun {
  /** @param {View} view @param {Scenario} scenario @param {SharedPlay} play @param {Place} end */
  constructor(view, scenario, play, end) {
    // The scenario's own words and expected results describe a run that nobody has changed.
    const {
      watch: _,
      about: __,
      expect: ___,
      ...kept
    } = /** @type {Scenario & { expect?: unknown }} */ (scenario);
    const onTrouble = (/** @type {string} */ _, /** @type {unknown} */ error) => {
      throw error;
    };
    this.session = new Session(protocolInfo(view.protocol), { onTrouble }, view);
    this.player = this.session.player;
    this.play = play;
    this.session.load(kept, { play });
    this.session.endAt(Infinity);
    this.goTo(end);
    // A last step just before an event is found by that event, so the trace needs it.
    this.session.stepEvent(1);
    this.goTo(end);
    this.stops = this.findStops();
  }

  free() {
    this.session.close();
  }

  /** @param {Place} place */
  goTo(place) {
    this.session.seek(place);
    this.session.checkHistory();
  }

  /** @returns {PlayedStop[]} */
  findStops() {
    const { player, guide, director } = this.session;
    const end = player.place;
    const all = director.findAllStops();
    const start = this.start();
    const opens = Math.min(player.scenario.open_ms ?? 0, start?.now ?? Infinity);
    const stops = all
      .filter(({ place }) => place.now >= opens)
      .map(({ place, name, headline, why, mark }) => ({ place, name, headline, why, wrong: mark.wrong }));
    if (start && stops[0]?.place.position > start.position) {
      this.goTo(start);
      const { headline, watch: why } = guide.story();
      stops.unshift({ place: start, name: "Start", headline, why, wrong: undefined });
    }
    // The author has stopped at this picture, so it is a step, also if nothing is decided there.
    this.goTo(end);
    const { headline, watch: why, isStanding } = guide.story();
    if (isStanding && stops.length > 0 && order(stops[stops.length - 1].place, end) < 0)
      stops.push({ place: end, name: "How it ends", headline, why, wrong: undefined });
    /** @type {Map<string, number>} */
    const seen = new Map();
    return stops.map((stop) => {
      const key = `${stop.place.now} ${stop.headline}`;
      seen.set(key, (seen.get(key) ?? 0) + 1);
      return { ...stop, key: `${key} ${seen.get(key)}` };
    });
  }

  /** The place just before the author's first action, if there is one. */
  start() {
    const { simulation: sim } = this.player;
    const entry = this.play.origins.indexOf("u");
    const id = entry < 0 ? undefined : sim.event_of_entry(entry);
    return id === undefined ? undefined : new Search(sim, 0).placeOf(sim.trace(id, id + 1)[0], true);
  }

  /** @param {Place} place @param {string | undefined} picture @param {Size} size */
  draw(place, picture, size) {
    const { player, guide, view } = this.session;
    this.goTo(place);
    const desk = player.hasCards ? new FormState(player.info, { isStill: true }) : null;
    return paint(view, picture, momentOf(player, guide.story()), size, { desk });
  }

  /** What finds a place if the search begins at an earlier one. @param {Place | undefined} previous @param {Place} place @returns {When | undefined} */
  whenOf(previous, place) {
    if (previous && order(previous, place) === 0) return undefined;
    const { simulation: sim } = this.player;
    const [from, { position, now }] = [previous?.position ?? 0, place];
    const [last, next] = sim.trace(position - 1, position + 1);
    const isAfter = position > from && last.at_ms === now;
    if (!isAfter && !(next?.at_ms - now <= JUST_BEFORE_MS)) return now;
    const event = isAfter ? last : next;
    const selector = selectorOf(event);
    let nth = 0;
    for (const each of eventsIn(sim, from, event.id + 1)) if (isEvent(selector, each, sim)) nth++;
    return { ...selector, ...(nth > 1 && { nth }), ...(!isAfter && { before: true }) };
  }

  /** The run up to the last of some places, and what finds each of them. @param {Place[]} places in order */
  excerpt(places) {
    const { simulation: sim, scenario } = this.player;
    const whens = places.map((place, k) => this.whenOf(places[k - 1], place));
    const last = places[places.length - 1];
    this.goTo(last);
    // A step just before an action needs that action.
    if (Object(whens.findLast((when) => when !== undefined)).before) this.session.stepEvent(1);
    const { played } = sim.progress();
    return {
      whens,
      scenario: {
        ...scenario,
        script: scenario.script?.slice(0, played),
        until_ms: Math.ceil(last.now) + AFTERMATH_MS,
        open_ms: Math.min(scenario.open_ms ?? 0, Math.floor(places[0].now)),
      },
      play: { ...this.play, origins: this.play.origins.slice(0, played) },
    };
  }
}

/** @param {TraceEvent} event @returns {EventSelector} */
const selectorOf = ({ kind, name, node, client }) => ({
  kind,
  ...(name && !NAMED_IN_WORDS.includes(kind) && { name }),
  ...(node !== null && { node }),
  ...(client !== null && { client }),
});
