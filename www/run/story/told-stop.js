// Chooses the stop whose words are on screen while a run moves. An action gets three headlines: the act, the step that
// decides, and the outcome. "Next step" visits the other stops.

import { ENDS } from "./requests.js";

/** @import { FreeStop, Storyline } from "./types" */

/** A headline stays at least this long, unless somebody acts. In real milliseconds, as the next. */
const READ_MS = 1550;
/** An action that leads to nothing gives way to how things stand after this time. */
export const KEPT_MS = 4200;
/** A request that has waited for its turn begins this soon after the response, in virtual milliseconds. */
const NEXT_REQUEST_MS = 3;
/** The choice depends on at most this many of the latest stops. */
const LOOK_BACK = 60;

/** The roles that a headline may name, and the epochs. @param {NodeSummary[]} nodes */
export const rolesOf = (nodes) =>
  nodes.map(({ role, status, epoch }) => ({
    role: status === "up" && /leader|primary|candidate|preparing/.test(role) ? role : "",
    epoch,
  }));

/** @param {FreeStop} stop */
const endsRequest = ({ request, event }) => request !== undefined && ENDS.includes(event.kind);

/** @param {FreeStop} stop */
const isStuck = (stop) => stop.kind === "stuck" || stop.isStuck === true;

/** @param {FreeStop} stop */
const requestOf = ({ request }) => request && `${request.client} ${request.serial}`;

/** A stop that is told, and the virtual time from which it is. @typedef {{ stop: FreeStop, part: "act" | "decision" | "outcome", since: number }} Told */

/**
 * A headline may say what its node is. It must go when that changes. A decision also goes with its node's epoch.
 * @param {Told} told
 * @param {FreeStop["roles"]} roles
 */
function isTrue({ stop, part }, roles) {
  const { node } = stop.event;
  if (stop.kind !== "decision" || node === null) return true;
  const [then, now] = [stop.roles.at(node), roles.at(node)];
  if (!then?.role) return part === "outcome" || then?.epoch === now?.epoch;
  return then.role === now?.role && then.epoch === now.epoch;
}

/**
 * The part that a stop has in the story, or nothing if it is passed over.
 * @param {FreeStop} stop
 * @param {Told | undefined} last the one that was chosen before it
 * @param {Storyline["told"]} told
 * @param {{ isLast: boolean, isStale: boolean }} pace whether nothing follows it for a while, and whether `last` has led to nothing
 * @returns {Told["part"] | undefined}
 */
function partOf(stop, last, told, { isLast, isStale }) {
  const { kind, event, request, place } = stop;
  if (kind === "action") {
    const hasWaited =
      request && last && endsRequest(last.stop) && place.now - last.stop.place.now <= NEXT_REQUEST_MS;
    return hasWaited ? undefined : "act";
  }
  // Of two responses to one step, the first is told.
  if (
    last &&
    endsRequest(stop) &&
    endsRequest(last.stop) &&
    last.stop.place.now === place.now &&
    !stop.broken
  )
    return undefined;
  // That a client still waits, or gives up, says less than the outcome before it.
  if (last?.part === "outcome" && (kind === "stuck" || (event.kind === "give_up" && last.stop.isStuck)))
    return undefined;
  if (!told || stop.broken || endsRequest(stop) || isStuck(stop) || told.outcomes.includes(event.name))
    return "outcome";
  const isOwed =
    !last ||
    last.part === "act" ||
    isStuck(last.stop) ||
    (last.part === "decision" && isStale && event.name !== last.stop.event.name) ||
    (last.part === "outcome" && request && requestOf(stop) !== requestOf(last.stop));
  if (isOwed && told.decisions.includes(event.name)) return "decision";
  return isLast && kind === "decision" && last?.part !== "outcome" && !last?.stop.request
    ? "outcome"
    : undefined;
}

/**
 * Returns what to tell, or nothing if the words should say how things stand. It depends on the virtual time, so a
 * pause changes nothing.
 * @param {import("./free-tour.js").FreeTour} tour
 * @returns {Told | undefined}
 */
export function stopToTell(tour) {
  const { player, stops, reached, seen, target, finder } = tour;
  const { now, speed, frameReader, scenario } = player;
  const [opens, read_ms] = [scenario.open_ms ?? 0, READ_MS * speed];
  /** @type {Told[]} */
  let all = [];
  const freeAt = () => (all.at(-1)?.since ?? -Infinity) + read_ms;
  const first = tour.left ? stops.lastIndexOf(tour.left, reached) + 1 : 0;
  for (let k = Math.max(first, reached - LOOK_BACK); k <= reached; k++) {
    const [stop, at] = [stops[k], stops[k].place.now];
    // What has led up to the opening is no news.
    if (now + 1 >= opens && at < opens && stop !== seen) continue;
    const isLast =
      k < reached
        ? stops[k + 1].place.now > at + read_ms
        : now > at + read_ms || tour.isQuietUntil(at + read_ms);
    const isStale = at > freeAt() + KEPT_MS * speed;
    const part =
      partOf(stop, all.at(-1), finder.view.play?.story?.told, { isLast, isStale }) ??
      (stop === seen && "decision");
    if (!part) continue;
    const isUrgent = part === "act" || !finder.view.play?.story?.told || stop.broken || stop === seen;
    // The words must not fall behind. An outcome may come late, but a decision must not hold it up.
    if (part === "decision" && !isUrgent && freeAt() > at + read_ms / 2) continue;
    const isOver = (/** @type {Told} */ told) =>
      !isTrue(told, stop.roles) || (told.stop.kind === "stuck" && endsRequest(stop));
    // A headline that has been replaced does not come back.
    const current = all.slice(
      Math.max(
        0,
        all.findLastIndex(({ since }) => since <= at),
      ),
    );
    all = isUrgent ? [] : current.filter((told) => told.since <= at + read_ms && !isOver(told));
    all.push({ stop, part, since: Math.max(at, freeAt()) });
  }
  const shown = all.findLast(({ since }) => since <= now);
  if (!shown || !isTrue(shown, rolesOf(frameReader.everyNode()))) return undefined;
  // On the way to the next step, the words of the last one stay.
  if (target) return shown;
  // The wait of a workload's client can end without a stop.
  if (shown.stop.isStuck && !shown.stop.request && scenario.clients?.count) return undefined;
  if (now < shown.since + KEPT_MS * speed) return shown;
  // A run with a violation must not end as if all were well. A workload brings news without stops.
  const hasNews = !shown.stop.broken && (player.violationNow || scenario.clients?.count);
  if (shown.part === "outcome") return hasNews ? undefined : shown;
  const isAwaited = player.clients.some(({ waiting, is_own }) => waiting && is_own);
  return isAwaited || !tour.isQuietUntil(now + 2 * read_ms) ? shown : undefined;
}
