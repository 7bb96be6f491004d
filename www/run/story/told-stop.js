// Chooses the stop whose words are on screen while a run moves. Stops can come faster than one can read.

import { ENDS } from "./requests.js";

/** @import { FreeStop } from "./types" */

/** A headline stays at least this long, and the outcome of the user's request twice as long. In real milliseconds, as the next. */
const READ_MS = 1390;
/** Without a further stop, a headline stays this long. */
export const KEPT_MS = 4200;
/** A request that has waited for its turn begins this soon after the response, in virtual milliseconds. */
const NEXT_REQUEST_MS = 3;
/** The choice depends on at most this many of the latest stops. */
const LOOK_BACK = 60;

/** A headline may say who leads or who is down. It must go when that changes. @param {NodeSummary[]} nodes */
export const rolesOf = (nodes) => nodes.map(({ role, status }) => `${role} ${status}`).join();

/** @param {FreeStop} stop */
const endsRequest = ({ request, event }) => request !== undefined && ENDS.includes(event.kind);

/** Whether a stop tells how a request has ended, or why it cannot. @param {FreeStop} stop */
export const isOutcome = (stop) => endsRequest(stop) || stop.isStuck === true;

/** Whether the picture turns from a name that the headline may use, such as a key. @param {FreeStop} stop @param {FreeStop} shown */
const turnsAway = (stop, shown) =>
  Object.entries(shown.mark.focus ?? {}).some(
    ([part, name]) => typeof name === "string" && (stop.mark.focus?.[part] ?? name) !== name,
  );

/** Whether a stop replaces the one on screen before that has been read. @param {FreeStop} stop @param {FreeStop} shown */
function outdates(stop, shown) {
  const since = stop.place.now - shown.place.now;
  if (stop.kind === "violation" || stop.roles !== shown.roles) return true;
  // That a client gives up says less than why its request has failed.
  if (isOutcome(stop)) return stop.event.kind !== "give_up" || !shown.isStuck;
  // An outcome stays, also while the next request begins.
  if (isOutcome(shown) && since <= NEXT_REQUEST_MS) return turnsAway(stop, shown);
  if (stop.kind === "action") return true;
  if (!stop.request) return since === 0 && !shown.request;
  return since === 0 || shown.reason !== undefined || (!shown.request && shown.kind !== "action");
}

/**
 * Returns the stop to tell, or nothing if the words should say how things stand. It depends on the virtual time, so a
 * pause changes nothing.
 * @param {import("./free-tour.js").FreeTour} tour
 * @returns {FreeStop | undefined}
 */
export function stopToTell({ player, stops, reached, seen, target }) {
  const { now, speed, position, frameReader, scenario } = player;
  const opens = scenario.open_ms ?? 0;
  // What has led up to the opening is no news.
  const isNews = (/** @type {FreeStop} */ stop) =>
    now + 1 < opens || stop.place.now >= opens || stop === seen;
  const passed = stops.slice(Math.max(0, reached - LOOK_BACK), reached + 1).filter(isNews);
  if (passed.length === 0 || position >= stops[reached].outdatedAt) return undefined;
  let [shown, since] = [passed[0], passed[0].place.now];
  /** The best of the stops that have come while `shown` was being read. @type {FreeStop | undefined} */
  let waiting;
  const readAt = () => since + READ_MS * speed * (isOutcome(shown) ? 2 : 1);
  /** @param {number} ms */
  const catchUp = (ms) => {
    if (waiting && ms >= readAt()) [since, shown, waiting] = [readAt(), waiting, undefined];
  };
  for (const stop of passed.slice(1)) {
    // A stop that comes at about the end of the reading takes the place of those that wait.
    catchUp(stop.place.now - (READ_MS * speed) / 50);
    if (stop === seen || stop.place.now >= readAt() || outdates(stop, shown))
      [shown, since, waiting] = [stop, stop.place.now, undefined];
    else if (stop.request || !waiting?.request) waiting = stop;
  }
  catchUp(now - (READ_MS * speed) / 50);
  // On the way to the next step, the words of the last one stay.
  const isFresh = target !== null || now - since < KEPT_MS * speed;
  return isFresh && shown.roles === rolesOf(frameReader.everyNode()) ? shown : undefined;
}
