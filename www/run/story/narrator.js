// Makes headlines from the trace, for runs and moments that have no named step. It also goes from headline to headline.

import { actionHeadline } from "./actions.js";
import { firstWhere } from "../../lib/search.js";
import { headlineOf } from "../page/data.js";
import { toNews } from "./news.js";
import { Repeats } from "./repeats.js";

/** @typedef {import("../player.js").Place} Place */
/** @typedef {Headline & { broken?: boolean }} Words `broken`: whether they describe a violation */

/** How long a scenario's own sentence counts as news, in virtual milliseconds. */
const HINT_MS = 10;
/** That sentence announces an action of the script only within this time, in virtual milliseconds. */
const ANNOUNCED_MS = 500;
/** How long the user's action is the headline, in virtual milliseconds. */
const ACTION_MS = 2;
/** The time limit of the search for another headline, in real milliseconds. */
const SEARCH_MS_MAX = 1500;
/** After this long without news, a headline may have changed by itself, in virtual milliseconds. */
const PAUSE_MS = 60;

/** Where a scenario opens, in virtual milliseconds. @param {Scenario} scenario */
export const openingOf = (scenario) => scenario.open_ms ?? 0;

export class Narrator {
  /** @param {Player} player @param {View} view */
  constructor(player, view) {
    this.player = player;
    this.view = view;
    this.repeats = new Repeats();
    /** The headline with which the run opened. */
    this.opening = "";
    /** When another headline first replaced it, in virtual milliseconds. */
    this.movedOnAt = Infinity;
    /** The moves from headline to headline that led to this moment. @type {Record<"from" | "to", Place & { histories: number }>[]} */
    this.moves = [];
  }

  /** Returns the headline of the current moment. The player's frame must have been read. @returns {Words} */
  tell() {
    const { player, repeats } = this;
    const words = headlineOf(player, this.view);
    const { acted, now, position, violationNow } = player;
    const isAction = acted && position >= acted.position && now >= acted.now && now - acted.now < ACTION_MS;
    if (isAction && !(violationNow && violationNow.event >= acted.before))
      return { ...actionHeadline(acted.action), watch: `${words.headline}. ${words.watch}` };
    repeats.follow(`${player.histories} ${player.scenario.script?.length}`);
    const calm = words.calm || repeats.isKnown(words.step, words.headline, now);
    return violationNow ? { ...words, calm } : this.withHint({ ...words, calm });
  }

  /** Shows the scenario's own sentence from its opening until the announced event begins. @param {Words} words @returns {Words} */
  withHint(words) {
    const { scenario, now, touched, marks } = this.player;
    const opens = openingOf(scenario);
    const isEarly = now >= opens && now - opens < HINT_MS;
    if (isEarly) this.opening ||= words.headline;
    const isOpening = words.headline === this.opening;
    if (now > opens && !isOpening) this.movedOnAt = Math.min(this.movedOnAt, now);
    const action = scenario.script?.find(({ at_ms }) => at_ms > opens && at_ms <= opens + ANNOUNCED_MS);
    const marked = marks.find((ms, k) => k % 3 === 1 && ms > opens) ?? Infinity;
    const begins = action?.at_ms ?? Math.min(marked, this.movedOnAt);
    if (touched || !scenario.watch || now < opens || now >= begins || !(words.calm || isOpening))
      return words;
    const watched = action && "node" in action ? action.node : null;
    return { ...words, watch: scenario.watch, watched, calm: words.calm && !(isEarly && isOpening) };
  }

  /** Goes to the next moment with another headline, or to the previous one. It skips routine work. @param {1 | -1} way */
  toHeadline(way) {
    const { player } = this;
    const placeNow = () => ({ histories: player.histories, ...player.place });
    player.pause();
    const here = placeNow();
    const last = this.moves.at(-1);
    if (JSON.stringify(last?.to) !== JSON.stringify(here)) this.moves = [];
    // Going back undoes the last move. A search backwards could stop in between.
    const undone = way < 0 ? this.moves.pop() : undefined;
    if (undone) player.seekPlace(undone.from);
    else this.search(way);
    const to = placeNow();
    if (way > 0 && (to.position > here.position || to.now > here.now)) this.moves.push({ from: here, to });
    player.changed();
  }

  /** The current headline, or "" for routine work. */
  news() {
    this.player.frame();
    const { calm, headline } = this.tell();
    return calm ? "" : headline;
  }

  /** @param {1 | -1} way */
  search(way) {
    const { player } = this;
    const start = player.position;
    const first = this.news();
    const isNews = (/** @type {string} */ words) => words !== "" && words !== first;
    const began = performance.now();
    let found = "";
    while (!isNews(found) && performance.now() - began < SEARCH_MS_MAX) {
      const { position, now: from } = player;
      if (!toNews(player, way)) break;
      const there = player.position;
      const isPause = Math.abs(player.now - from) > PAUSE_MS;
      const between = isPause && this.toPause(Math.min(position, there), Math.max(position, there), isNews);
      if (isPause && !between) player.seekEvent(there - 1);
      found = between || this.news();
    }
    // A stale response is known only once the history is checked. The search must not pass over it.
    player.judge(0);
    const { violationNow: passed } = player;
    if (way > 0 && passed && passed.event >= start) player.seekEvent(passed.event);
    // Go back to where this headline began.
    while (way < 0 && isNews(found)) {
      const { position } = player;
      if (!toNews(player, -1)) break;
      if (this.news() === found) continue;
      player.seekEvent(position - 1);
      break;
    }
  }

  /**
   * Goes to a headline that began between two notable events, such as that of a long wait. Returns it, or "".
   * @param {number} first the player's position after the first event
   * @param {number} second and after the second one
   * @param {(words: string) => boolean} isNews
   */
  toPause(first, second, isNews) {
    const { player } = this;
    player.seekEvent(second - 1);
    player.stepBack();
    const words = this.news();
    if (!isNews(words) || player.position <= first) return "";
    const began = firstWhere(player.position - first - 1, (events) => {
      player.seekEvent(first + events);
      return this.news() === words;
    });
    player.seekEvent(first + began);
    return words;
  }
}
