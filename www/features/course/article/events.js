// Reads a run: finds its moments, judges goals, and computes the answer of a prediction.

import { fieldsOf } from "../../../lib/unchecked.js";
import { Mistake } from "../../../lib/data/shapes.js";

/** @typedef {import("./types").Pattern} Pattern */
/** @typedef {import("./types").Goal} Goal */
/** @typedef {import("../../../lib/data/shapes.js").Path} Path */
/** @typedef {import("../../../run/story/steps.js").Place} Place */

/** A stop before an event is this much earlier, in virtual milliseconds. */
const BEFORE_MS = 0.01;

/** Whether a JSON value has all fields and list items of `part`. @param {unknown} value @param {unknown} part @returns {boolean} */
function contains(value, part) {
  if (typeof part !== "object" || part === null) return value === part;
  if (typeof value !== "object" || value === null) return false;
  return Object.entries(part).every(([key, inner]) => contains(Reflect.get(value, key), inner));
}

/** @param {Pattern} pattern @param {TraceEvent} event */
export const matches = ({ text = "", times: _times, nth: _nth, before: _before, ...wanted }, event) =>
  contains(event, wanted) && (event.text.includes(text) || event.line.includes(text));

/** Whether an event is a node's reaction to the message, timer or action before it. @param {TraceEvent} event */
export const isEffect = ({ kind }) => ["milestone", "ignore", "violation"].includes(kind);

/** Plays a run to its end, and returns all its events. @param {Player} player */
function allEvents(player) {
  player.seek(player.scenario.until_ms ?? 0);
  return player.simulation.trace(0, player.position);
}

/**
 * Returns the moment of each stop. Throws if an event does not happen.
 * @param {Player} player
 * @param {{ stop: import("./types").Stop, path: Path }[]} stops
 * @returns {Place[]}
 */
export function placesOf(player, stops) {
  const events = allEvents(player);
  const sim = player.simulation;
  sim.seek_ms(0);
  let place = { position: sim.position, now: 0 };
  let from = 0;
  return stops.map(({ stop: { when = [] }, path }) => {
    if (typeof when === "number") {
      if (when < place.now)
        throw new Mistake([...path, "when"], `The stop before is later: at ${place.now} ms.`);
      sim.seek_ms(when);
      from = sim.position;
      return (place = { position: from, now: when });
    }
    for (const pattern of [when].flat()) {
      const event = events.slice(from).filter((each) => matches(pattern, each))[(pattern.nth ?? 1) - 1];
      if (!event) throw new Mistake([...path, "when"], `No such event happens after ${place.now} ms.`);
      from = event.id + (pattern.before ? 0 : 1);
      sim.seek_event(event.id);
      if (pattern.before) sim.step_back();
      const now = pattern.before ? Math.max(sim.now_ms, event.at_ms - BEFORE_MS) : event.at_ms;
      place = { position: sim.position, now };
    }
    return place;
  });
}

/** The index after the event that completes all patterns, or -1. @param {Pattern[]} patterns @param {TraceEvent[]} events @param {number} from */
function completedAt(patterns, events, from) {
  const ends = patterns.map((pattern) => {
    const last = events.slice(from).filter((event) => matches(pattern, event))[(pattern.times ?? 1) - 1];
    return last ? events.indexOf(last) + 1 : -1;
  });
  return from < 0 || ends.includes(-1) ? -1 : Math.max(from, ...ends);
}

/**
 * Whether the run has reached a goal, or one of several, at the player's moment.
 * @param {Goal | Goal[]} goals
 * @param {Player} player
 * @param {Place} start only later events count
 */
export function isReached(goals, player, start) {
  const { simulation, position, now } = player;
  const events = simulation.trace(start.position, Math.max(start.position, position));
  const nodes = player.frame().everyNode();
  return [goals].flat().some((goal) => {
    const { first = [], happens = [], never = [], nodes: counts = [], views = [], for_ms = 0 } = goal;
    const end = completedAt(happens, events, completedAt(first, events, 0));
    return (
      end >= 0 &&
      now - (events[end - 1]?.at_ms ?? start.now) >= for_ms &&
      ![never].flat().some((pattern) => events.some((event) => matches(pattern, event))) &&
      counts.every(({ role, status = "up", least = 0, most = Infinity }) => {
        const found = nodes.filter((node) => node.status === status && (role ?? node.role) === node.role);
        return found.length >= least && found.length <= most;
      }) &&
      views.every(({ node, has }) => node < nodes.length && contains(simulation.node(node).view, has)) &&
      (!goal.violated || violationsOf(player).includes(goal.violated))
    );
  });
}

/** Checks the clients' history now. The simulator watches only the invariants. @param {Player} player */
export function judgeNow(player) {
  player.judgeAt = 0;
  player.frame();
  player.judge(0);
}

/** The names of the properties that the run has broken so far. @param {Player} player */
export function violationsOf(player) {
  judgeNow(player);
  return player.violations.filter(({ event }) => event < player.position).map(({ invariant }) => invariant);
}

/**
 * Computes the answer of a prediction: `is`, with each "{field.field}" replaced from the first matching event.
 * @param {import("./types").Prediction["answer"]} answer
 * @param {TraceEvent[]} events those between the question and the last stop
 * @param {Path} path
 */
export function answerIn({ when, is, otherwise }, events, path) {
  const event = events.find((each) => matches(when, each));
  if (!event && otherwise !== undefined) return otherwise;
  if (!event)
    throw new Mistake([...path, "when"], "No such event happens between the question and the last stop.");
  return is.replaceAll(/\{([^}]*)\}/g, (_, /** @type {string} */ names) => {
    const value = names
      .split(".")
      .reduce((within, name) => fieldsOf(within)[name], /** @type {unknown} */ (event));
    if (value === undefined)
      throw new Mistake(
        [...path, "is"],
        `The event has no “${names}”: ${JSON.stringify(event.fact ?? event.data)}.`,
      );
    return typeof value === "string" ? value : JSON.stringify(value);
  });
}

/** The messages that have ended in the last events, or are still on their way. @param {TraceEvent[]} events @param {Player} player */
function messagesOf(events, player) {
  const flying = player.frame().everyFlight();
  const ids = [...events.flatMap(({ message }) => message ?? []), ...flying.map(({ id }) => id)];
  return ids.map((id) => player.simulation.message(id));
}

/**
 * The nodes that have used a line of a rule.
 * @param {import("./types").Line} line
 * @param {TraceEvent[]} events they end at the player's moment
 * @param {Player} player
 * @returns {(number | null)[]}
 */
export function usersOf({ when = [], on = {}, sends }, events, player) {
  const sent = sends && messagesOf(events, player).filter(({ text }) => text.includes(sends));
  let input = events[0];
  const used = events.filter((event) => {
    if (!isEffect(event)) input = event;
    if (sent && !sent.some(({ sent_by }) => sent_by === input.id)) return false;
    return matches(on, input) && [when].flat().some((pattern) => matches(pattern, event));
  });
  return [...new Set(used.map(({ node }) => node))];
}
