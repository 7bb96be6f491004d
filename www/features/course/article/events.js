// Reads a figure's run: the moments of its stops, the answer of a prediction, and the lines of rules that it has used.

import { peerName } from "../../../lib/format.js";
import { fieldsOf } from "../../../lib/unchecked.js";
import { Mistake } from "../../../lib/data/shapes.js";
import { Search, eventsIn, isEvent, isMessage } from "../../../run/story/selector.js";

/** @typedef {import("../../../lib/data/shapes.js").Path} Path */
/** @typedef {import("../../../run/player.js").Place} Place */

/** Whether an event is a node's reaction to the message, timer or action before it. @param {TraceEvent} event */
export const isEffect = ({ kind }) => ["milestone", "ignore", "violation"].includes(kind);

/**
 * Returns the moment of each stop. Throws if an event does not happen.
 * @param {Player} player
 * @param {{ stop: import("./types").Stop, path: Path }[]} stops
 * @returns {Place[]}
 */
export function placesOf(player, stops) {
  const search = new Search(player.simulation, player.scenario.until_ms ?? 0);
  return stops.map(({ stop: { when }, path }) => {
    const place = player.attempt(() => search.next(when));
    if (place) return place;
    const { now } = search.place;
    throw new Mistake(
      [...path, "when"],
      typeof when === "number"
        ? `The stop before is later: at ${now} ms.`
        : `No such event happens after ${now} ms.`,
    );
  });
}

/** @param {import("../../../run/story/selector.js").EventSelector} selector @param {Simulation} sim @param {Place} from @param {Place} to */
function firstEvent(selector, sim, from, to) {
  for (const event of eventsIn(sim, from.position, to.position))
    if (isEvent(selector, event, sim)) return event;
  return undefined;
}

/**
 * Computes the answer of a prediction: `is`, with each "{field.field}" replaced from the first matching event. The
 * event also has `from` and `body` of its message.
 * @param {import("./types").Prediction["answer"]} answer
 * @param {Simulation} sim
 * @param {Place} asked the moment of the question
 * @param {Place} solved the last stop
 * @param {Path} path
 */
export function answerIn({ when, is, otherwise }, sim, asked, solved, path) {
  const event = firstEvent(when, sim, asked, solved);
  if (!event && otherwise !== undefined) return otherwise;
  if (!event)
    throw new Mistake([...path, "when"], "No such event happens between the question and the last stop.");
  const message = event.message === null ? null : sim.message(event.message);
  const fields = { ...event, ...(message && { from: peerName(message.from), body: message.body }) };
  return is.replaceAll(/\{([^}]*)\}/g, (_, /** @type {string} */ names) => {
    const value = names
      .split(".")
      .reduce((within, name) => fieldsOf(within)[name], /** @type {unknown} */ (fields));
    if (value === undefined)
      throw new Mistake(
        [...path, "is"],
        `The event has no “${names}”: ${JSON.stringify(event.fact ?? event.data ?? message?.body)}.`,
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
  const sim = player.simulation;
  const selector = typeof sends === "string" ? { text: sends } : sends;
  const sent = selector && messagesOf(events, player).filter((message) => isMessage(selector, message));
  let input = events[0];
  const used = events.filter((event) => {
    if (!isEffect(event)) input = event;
    if (sent && !sent.some(({ sent_by }) => sent_by === input.id)) return false;
    return isEvent(on, input, sim) && [when].flat().some((each) => isEvent(each, event, sim));
  });
  return [...new Set(used.map(({ node }) => node))];
}
