// Chooses the words of a moment that is no named step: those of a stop, or else the view's words for how things stand.

import { duration } from "../../lib/format.js";
import { partsAtFault } from "../broken.js";
import { headlineOf } from "../page/data.js";
import { momentOf, recentEvents } from "../picture/moment.js";
import { followedRequests } from "./requests.js";
import { focusOf } from "./teller.js";
import { whyStuck } from "./waiting.js";

/** @typedef {Omit<Headline, "mark"> & { broken?: boolean }} Words `broken`: whether they describe a violation */

/** A scenario's own sentence stays at least and at most this long after its opening, in virtual milliseconds. */
const LEAD_IN = { min_ms: 10, max_ms: 500 };
/** Playback keeps a stop's headline at most this long, in virtual milliseconds. */
const KEPT_MS = 100;
/** From this long on, the sentence says how long a run has rested, in virtual milliseconds. */
const QUIET_MS = 900;
const INVITATION =
  "Nothing happens until you act. Send a request from your card, click a node, or draw a line between nodes.";

/** Where a scenario opens, in virtual milliseconds. @param {Scenario} scenario */
export const openingOf = (scenario) => scenario.open_ms ?? 0;

/** Whether a node has reported something, or something was done, since a position. @param {Player} player @param {number} position */
export function hasChangedSince(player, position) {
  const recent = recentEvents(player);
  return (
    recent[0]?.id > position ||
    recent.some(({ id, kind }) => id >= position && ["milestone", "action"].includes(kind))
  );
}

export class Narrator {
  /** @param {Player} player @param {View} view @param {import("./free-tour.js").FreeTour} tour */
  constructor(player, view, tour) {
    this.player = player;
    this.view = view;
    this.tour = tour;
  }

  /** The player's frame must have been read. @param {boolean} [hasStops] whether the stops of the free run count @returns {Story} */
  tell(hasStops = true) {
    const { player, tour } = this;
    const latest = hasStops ? tour.latest : undefined;
    const focus = { ...focusOf(player, this.view), ...latest?.mark.focus };
    const isAtStop = latest && tour.isAtStop;
    if (!latest || !(isAtStop || this.keeps(latest)))
      return this.withLeadIn(this.standing(focus, hasStops), latest);
    const { headline, why, broken, event, place, mark } = latest;
    const watch = player.position === place.position ? why : "";
    const story = {
      headline,
      watch,
      broken,
      node: event.node,
      mark: { ...(isAtStop && mark), focus },
      isStep: false,
    };
    return broken ? story : this.withLeadIn(story, latest);
  }

  /** Whether a stop's headline is still true on the way to the next stop. @param {import("./types").FreeStop} stop */
  keeps({ place, outdatedAt }) {
    const { player, tour } = this;
    if (!player.playing || player.held > 0 || player.position >= outdatedAt) return false;
    if (tour.gliding && tour.readAt?.position === place.position) return true;
    return player.now - place.now < KEPT_MS && !hasChangedSince(player, place.position);
  }

  /** How things stand. @param {Mark["focus"]} focus @param {boolean} hasStops @returns {Story} */
  standing(focus, hasStops) {
    const { player, tour } = this;
    const { mark: own, ...words } = headlineOf(player, this.view, focus);
    const outline = words.calm || words.node == null ? [] : [`node ${words.node}`];
    const wrong = words.broken && player.violationNow ? partsAtFault(player.violationNow) : [];
    const mark = { outline, wrong, ...own, focus: { ...focus, ...own?.focus } };
    const isStill = !player.playing || player.held > 0;
    const watch =
      hasStops && isStill && !words.broken && tour.isResting
        ? this.restWords(words.watch, focus)
        : words.watch;
    return { ...words, watch, mark, isStep: false };
  }

  /** The sentence of a run at rest. It says why a request is still open. @param {string} watch @param {Mark["focus"]} focus */
  restWords(watch, focus) {
    const { player, view } = this;
    const { latest } = this.tour;
    const moment = momentOf(player, { mark: { focus } });
    const stuck = followedRequests(view, moment, player.isCluster).map((request) =>
      whyStuck(view, moment, request),
    );
    const reason = stuck.find(Boolean);
    if (reason) return `${stuck.length > 1 ? "Requests still wait." : "The request still waits."} ${reason}`;
    if (this.tour.isUnused) return view.play?.story?.invitation ?? INVITATION;
    if (latest && latest.outdatedAt < Infinity) return `${watch} This repeats until you change something.`;
    const quiet_ms = player.now - Math.max(openingOf(player.scenario), this.tour.settles);
    if (quiet_ms >= QUIET_MS) return `${watch} Nothing has been decided for ${duration(quiet_ms)}.`;
    return latest && player.touched ? `${watch} The cluster is at rest.` : watch;
  }

  /** Shows the scenario's own sentence from its opening until something happens. @param {Story} story @param {import("./types").FreeStop} [latest] @returns {Story} */
  withLeadIn(story, latest) {
    const { scenario, now, touched, violationNow } = this.player;
    const opens = openingOf(scenario);
    if (touched || violationNow || !scenario.watch || now < opens || (latest && latest.place.now > opens))
      return story;
    const lasts_ms = story.calm ? LEAD_IN.max_ms : LEAD_IN.min_ms;
    return now - opens < lasts_ms ? { ...story, watch: scenario.watch } : story;
  }

  /** @deprecated Use `Director.step`. @param {1 | -1} way */
  toHeadline(way) {
    this.tour.step(way);
  }
}
