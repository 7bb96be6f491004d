// The headline of a free run and the sentence below it. At a paused stop they tell that stop. At any other moment they
// say how things stand, why a request still waits and for which timer, and which faults stay in force. Once a main
// step has followed the last action, its reason replaces the view's sentence, and stays until the next one.

import { PROTOCOLS } from "../catalog/titles.js";
import { lastingFaults } from "../picture/lasting.js";
import { momentOf } from "../picture/moment.js";
import { reachedBy } from "../picture/reach.js";
import { headlineOf } from "./view-state.js";
import { partsAtFault } from "../words/broken.js";
import { timerWords } from "./actions.js";
import { followedRequests, isSameRequest, whose } from "./requests.js";
import { focusOf } from "./stop-writer.js";
import { whyRequestsWait } from "./waiting.js";

/** @import { FreeStop } from "./types" */

/** A scenario's own sentence stays at least and at most this long after its opening, in virtual milliseconds. */
const LEAD_IN = { min_ms: 10, max_ms: 500 };
/** The sentence names at most so many faults that stay in force. */
const LASTING_MAX = 2;
const INVITATION = "Send a request, click a node, or draw a line between nodes.";

/** Where a scenario opens, in virtual milliseconds. @param {Scenario} scenario */
export const openingOf = (scenario) => scenario.open_ms ?? 0;

/**
 * @param {import("./free-stepper.js").FreeStepper} free its player's frame must have been read
 * @param {boolean} hasStops whether the stops of the free run count
 * @returns {Caption}
 */
export function freeStory(free, hasStops) {
  const { player, view } = free;
  const latest = hasStops ? free.latest : undefined;
  const stop = hasStops && !player.playing && free.stop;
  const usual = focusOf(player, view);
  if (stop) {
    const { headline, why: watch, broken, event } = stop;
    const mark = { ...stop.mark, focus: { ...usual, ...stop.mark.focus } };
    return withLeadIn(player, { headline, watch, broken, node: event.node, mark, isStep: false }, latest);
  }
  if (hasStops && free.isUnused)
    return {
      ...standing(player, view, usual),
      watch: [PROTOCOLS[view.protocol]?.home?.purpose, view.play?.story?.invitation ?? INVITATION]
        .join(" ")
        .trim(),
      isUrgent: true,
    };
  // The picture keeps the subject of the reason, such as a quorum, unless the headline has its own.
  const focus = { ...usual, ...latest?.mark.focus, ...(latest && free.log.deciding?.mark.focus) };
  const story = standing(player, view, focus);
  if (story.broken) return story;
  const moment = momentOf(player, story);
  const waits = hasStops && whyRequestsWait(view, moment, player.isCluster);
  const awaited = hasStops && free.awaited();
  const timer = awaited && isRunning(moment, awaited) && awaited;
  const faults = lastingFaults(moment).flatMap(({ sentence }) => sentence || []);
  const lasting = [...faults.slice(0, LASTING_MAX), story.lasting].filter(Boolean).join(" ");
  const sentenceWith = (/** @type {string} */ first) =>
    [first, timer && timerSentence(moment, timer), lasting].filter(Boolean).join(" ");
  const main = latest && !waits && mainStep(free, moment, story.node);
  // A reason refers to its title, as in "It has promised ballot 1.2".
  const reason = main
    ? sentenceWith(main.headline === story.headline ? main.why : `${main.headline}. ${main.why}`)
    : undefined;
  const watch = sentenceWith(waits || story.watch);
  return withLeadIn(player, { ...story, watch, reason, lasting, isUrgent: Boolean(waits || timer) }, latest);
}

/**
 * The step whose reason stands below the headline. It must not tell of an earlier action, or of another request than the
 * open one, because the headline and the picture have moved on. Without a request, it must be on the headline's side of a cut.
 * @param {import("./free-stepper.js").FreeStepper} free
 * @param {Moment} moment
 * @param {number | null} [subject] the node that the headline is about
 */
function mainStep({ log: { explained, deciding, acted }, view, player }, moment, subject) {
  const near = subject == null ? [] : reachedBy(moment, { node: subject });
  const isApart = (/** @type {number | null} */ id) =>
    id !== null && near.length > 0 && moment.nodes[id]?.status === "up" && !near.includes(id);
  const open = followedRequests(view, moment, player.isCluster);
  const isCurrent = (/** @type {FreeStop} */ { from, request, event }) =>
    from >= (acted?.from ?? 0) &&
    (request ? open.length === 0 || open.some((each) => isSameRequest(each, request)) : !isApart(event.node));
  return [explained, deciding].find((stop) => stop?.why && isCurrent(stop));
}

/**
 * Whether the timer of a later event has been set. A client's always is, while it waits.
 * @param {Moment} moment
 * @param {TraceEvent} event
 */
const isRunning = (moment, { node, name }) =>
  node === null || moment.detail(node).timers.some(({ timer }) => timer === name);

/** @param {Moment} moment @param {TraceEvent} event of a node's timer, or of a client's */
const timerSentence = (moment, { node, client, name }) =>
  `The run now waits for ${node === null ? `${whose(moment, Number(client))} timeout` : `node ${node}’s ${timerWords(name)}`}.`;

/**
 * @param {Player} player
 * @param {View} view
 * @param {Mark["focus"]} focus
 * @returns {Caption}
 */
function standing(player, view, focus) {
  const { mark: own, ...words } = headlineOf(player, view, focus);
  const outline = words.calm || words.node == null || player.playing ? [] : [`node ${words.node}`];
  const wrong = words.broken && player.violationNow ? partsAtFault(player.violationNow) : [];
  const mark = { outline, wrong, ...own, focus: { ...focus, ...own?.focus } };
  return { ...words, mark, isStep: false, isStanding: true, isUrgent: words.broken };
}

/**
 * Shows the scenario's own sentence from its opening until something happens.
 * @param {Player} player
 * @param {Caption} story
 * @param {FreeStop} [latest]
 * @returns {Caption}
 */
function withLeadIn({ scenario, now, touched, violationNow }, story, latest) {
  const opens = openingOf(scenario);
  if (touched || violationNow || !scenario.watch || now < opens || (latest && latest.place.now > opens))
    return story;
  const lasts_ms = story.calm ? LEAD_IN.max_ms : LEAD_IN.min_ms;
  return now - opens < lasts_ms
    ? { ...story, watch: scenario.watch, reason: undefined, isUrgent: true }
    : story;
}
