// A run as a story: playback stops at each new headline until it can be read, and keys go from headline to headline.

import { byId } from "../../lib/dom.js";
import { PACES, paceNow } from "../pace.js";
import { firstWhere } from "../../lib/search.js";
import { toNews } from "../story/news.js";
import { drawStory } from "./story.js";

/** Faster than this nobody reads along. */
const SPEED_MAX = 1 / 10;
/** How long a headline and the sentence below it take to read, in real milliseconds. */
const LOOK_MS = 900;
const LETTER_MS = 28;
const READ_MS_MAX = 7000;
/** Looking for another headline takes no longer, in real milliseconds. */
const SEARCH_MS_MAX = 1500;
/** After so long without news a headline may have changed by itself, in virtual milliseconds. */
const PAUSE_MS = 60;
/** How many times as fast everyday work is played: more and more, once more for so long of it, in virtual milliseconds. */
const [FAST_FORWARD, FAST_FORWARD_MAX, FAST_FORWARD_MS] = [3, 9, 50];

const headline = () => byId("headline").textContent ?? "";

const watch = () => byId("watch").textContent ?? "";

/** Draws the headline. Where it is a new one, playback waits until it can be read. @param {RunPage} run */
export function tellStory(run) {
  const { player, current } = run;
  // Two scenarios may open with the same words.
  const [before, watched] = current.opens ? ["", ""] : [headline(), watch()];
  current.opens = false;
  const isCalm = drawStory(run);
  if (!isCalm || player.now < current.newsAt) current.newsAt = player.now;
  const fastForward = Math.min(
    FAST_FORWARD_MAX,
    FAST_FORWARD + (player.now - current.newsAt) / FAST_FORWARD_MS,
  );
  player.fastForward = isCalm && player.speed <= SPEED_MAX ? fastForward : 1;
  if (headline() === before) return;
  followStory(run);
  if (!player.playing || player.speed > SPEED_MAX || isCalm) return;
  // The panels must show the same moment as the headline.
  run.panelsAt = 0;
  const letters = headline().length + (watch() === watched ? 0 : watch().length);
  player.hold(PACES[paceNow()].times * Math.min(READ_MS_MAX, LOOK_MS + letters * LETTER_MS));
}

/** The inspector goes to the node that the story is about, unless the user has chosen something else. @param {RunPage} run */
function followStory(run) {
  const { node, watched } = run.current.about;
  const isDown = run.isDown(run.shown.node);
  if (isDown && run.shown.pinned === "while up") run.state.set({ pinned: "no" });
  const next = node ?? (run.player.violationNow || isDown ? watched : null);
  const { pinned, message, event } = run.shown;
  if (pinned === "no" && next != null && message < 0 && event < 0)
    run.state.set({ node: next, marked: next });
}

/**
 * Goes to the next moment with another headline, or to the one before, and stops there. Everyday work is no news.
 * @param {RunPage} run
 * @param {1 | -1} way
 */
export function toHeadline(run, way) {
  const { player, current } = run;
  player.pause();
  const here = placeOf(player);
  const last = current.pressed.at(-1);
  const isWhereItLed = last && Object.entries(here).every(([name, n]) => Object(last.to)[name] === n);
  if (!isWhereItLed) current.pressed = [];
  // Going back undoes the last step forwards. A search backwards could stop in between.
  if (way < 0 && isWhereItLed) {
    current.pressed.pop();
    returnTo(player, last.from);
  } else {
    search(run, way);
    const to = placeOf(player);
    if (way > 0 && (to.position > here.position || to.now > here.now))
      current.pressed.push({ from: here, to });
  }
  player.frame();
  drawStory(run);
  followStory(run);
  player.changed();
}

/** A moment of a run. @typedef {{ histories: number, position: number, now: number }} Place */

/** @param {Player} player @returns {Place} */
const placeOf = ({ histories, position, now }) => ({ histories, position, now });

/** @param {Player} player @param {Place} place */
function returnTo(player, { position, now }) {
  player.seek(now);
  // More may happen in the same moment.
  if (player.position !== position && position > 0) player.seekEvent(position - 1);
}

/** Looks for the next headline, or the one before. @param {RunPage} run @param {1 | -1} way */
function search(run, way) {
  const { player } = run;
  /** The headline of the moment that the player has come to; "" for everyday work. */
  const now = () => {
    player.frame();
    return drawStory(run) ? "" : headline();
  };
  const start = player.position;
  const first = now();
  const isNews = (/** @type {string} */ words) => words !== "" && words !== first;
  const began = performance.now();
  let found = "";
  while (!isNews(found) && performance.now() - began < SEARCH_MS_MAX) {
    const { position, now: from } = player;
    if (!toNews(player, way)) break;
    const there = player.position;
    const pause = Math.abs(player.now - from) > PAUSE_MS;
    const between =
      pause && toPause(player, Math.min(position, there), Math.max(position, there), now, isNews);
    if (pause && !between) player.seekEvent(there - 1);
    found = between || now();
  }
  // A response that fits no order is known only once the history is checked. The search must not pass over it.
  player.judge(0);
  const { violationNow: passed } = player;
  if (way > 0 && passed && passed.event >= start) player.seekEvent(passed.event);
  // Back to where this headline began.
  while (way < 0 && isNews(found)) {
    const { position } = player;
    if (!toNews(player, -1)) break;
    if (now() === found) continue;
    player.seekEvent(position - 1);
    break;
  }
}

/**
 * Goes to where a headline began that came between two pieces of news, as when somebody waits in vain. Answers that headline,
 * or "" where there is none.
 * @param {Player} player
 * @param {number} first the player's position after the first piece of news
 * @param {number} second and after the second one
 * @param {() => string} now
 * @param {(words: string) => boolean} isNews
 */
function toPause(player, first, second, now, isNews) {
  player.seekEvent(second - 1);
  player.stepBack();
  const words = now();
  if (!isNews(words) || player.position <= first) return "";
  const began = firstWhere(player.position - first - 1, (events) => {
    player.seekEvent(first + events);
    return now() === words;
  });
  player.seekEvent(first + began);
  return words;
}
