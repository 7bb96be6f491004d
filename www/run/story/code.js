// Finds the lines of pseudocode that events have used.

import { isEvent, isMessage } from "../player/selector.js";

/** Whether an event is a node's reaction to the message, timer or action before it. @param {TraceEvent} event */
const isEffect = ({ kind }) => ["milestone", "ignore", "violation"].includes(kind);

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

/** The events of the simulator's last step. @param {Pick<Player, "simulation" | "position">} player */
export function lastStepOf({ simulation, position }) {
  const events = [];
  for (let id = position - 1; id >= 0 && (events.length === 0 || isEffect(events[0])); id--)
    events.unshift(...simulation.trace(id, id + 1));
  return events;
}

/**
 * The lines of some rules that events have used, each with its rule and its nodes.
 * @param {import("./types").Rule[]} rules
 * @param {TraceEvent[]} events they end at the player's moment
 * @param {Player} player
 */
export const litLines = (rules, events, player) =>
  rules.flatMap((rule) =>
    rule.lines.flatMap((line) => {
      const users = usersOf(line, events, player);
      return users.length > 0 ? [{ rule, line, users }] : [];
    }),
  );

/**
 * The pseudocode of the current topic, and its lines that the last step has used.
 * @param {import("./director.js").Director} director
 * @param {string} [before] the topic that was lit last
 */
export function codeOf({ player, view, guide, free, lesson }, before) {
  const all = view.play?.story?.code?.(player.scenario.options ?? {}) ?? [];
  const isFree = guide.found ? !free.isRacing : lesson?.play && guide.index >= 0;
  const stop = isFree && ((!player.playing && free.stop) || free.log.deciding);
  // The line of a single event would stay lit too briefly to be read.
  const last = stop || player.playing ? [] : lastStepOf(player).filter(({ at_ms }) => at_ms === player.now);
  const events = stop ? player.simulation.trace(stop.from, stop.place.position) : last;
  const lit = litLines(all, events, player);
  // One step can light several topics. The event that the stop is about decides.
  const decisive = events.filter(({ id }) => stop && id <= stop.event.id);
  const leading = litLines(all, decisive, player).at(-1) ?? lit.at(-1);
  const wanted = leading && (stop || guide.index >= 0) ? leading.rule.topic : before;
  const { topic } = all.find((rule) => rule.topic === wanted) ?? all[0] ?? {};
  const rules = all.filter((rule) => rule.topic === topic || rule.topic === undefined);
  return { topic: wanted, rules, lit: lit.filter(({ rule }) => rules.includes(rule)) };
}
