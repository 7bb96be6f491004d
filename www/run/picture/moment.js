// Collects what a picture is drawn from. It caches the values that come from the simulator, until the next event.

import { firstWhere } from "../../lib/search.js";
import { clientCuts, pausedClients } from "../clients.js";

/** How many events `recent` returns. */
const RECENT = 160;
const TRAFFIC = ["deliver", "lose", "fire"];

/** The cached values of one player. */
class Cache {
  /** @param {number} histories */
  constructor(histories) {
    this.histories = histories;
    /** Identifies the moment that `details` and `messages` belong to. */
    this.moment = "";
    /** @type {Map<number, NodeDetail>} */
    this.details = new Map();
    /** @type {Map<number, MessageDetail>} */
    this.messages = new Map();
    this.recent = { from: 0, to: 0, events: /** @type {TraceEvent[]} */ ([]) };
    this.facts = { to: 0, events: /** @type {TraceEvent[]} */ ([]) };
  }
}

/** @type {WeakMap<Player, Cache>} */
const caches = new WeakMap();

/** @param {Player} player */
function cacheOf(player) {
  const old = caches.get(player);
  const cache = old?.histories === player.histories ? old : new Cache(player.histories);
  caches.set(player, cache);
  const moment = `${player.position} ${player.scenario.script?.length}`;
  if (moment !== cache.moment) Object.assign(cache, { moment, details: new Map(), messages: new Map() });
  return cache;
}

/** @template T @param {Map<number, T>} map @param {number} id @param {(id: number) => T} read */
function cached(map, id, read) {
  if (!map.has(id)) map.set(id, read(id));
  return /** @type {T} */ (map.get(id));
}

/** Returns the last events up to now, oldest first. @param {Player} player */
export function recentEvents(player) {
  const { simulation, position: to } = player;
  const cache = cacheOf(player);
  const known = cache.recent;
  if (known.to === to) return known.events;
  const from = Math.max(0, to - RECENT);
  const isNear = from >= known.from && from <= known.to && to >= known.to;
  const events = isNear
    ? [...known.events.slice(from - known.from), ...simulation.trace(known.to, to)]
    : simulation.trace(from, to);
  cache.recent = { from, to, events };
  return events;
}

/** @param {Player} player */
function factsSoFar(player) {
  const { simulation, position } = player;
  const { facts } = cacheOf(player);
  if (position > facts.to) {
    for (const event of simulation.trace(facts.to, position))
      if (!TRAFFIC.includes(event.kind)) facts.events.push(event);
    facts.to = position;
  }
  return facts.events.slice(
    0,
    firstWhere(facts.events.length, (k) => facts.events[k].id >= position),
  );
}

/**
 * @param {Player} player its frame must have been read
 * @param {{ mark?: Mark, isStep?: boolean, hasDots?: boolean }} [story]
 * @returns {Moment}
 */
export function momentOf(player, { mark = {}, isStep = false, hasDots = !isStep } = {}) {
  const { simulation, frameReader: frame, scenario, position, histories } = player;
  const { details, messages } = cacheOf(player);
  const { script = [], options = {} } = scenario;
  return {
    ...{ now: frame.now, position, histories, scenario, options, mark, isStep, hasDots },
    nodes: frame.everyNode(),
    detail: (id) => cached(details, id, (node) => simulation.node(node)),
    clients: frame.clients,
    pausedClients: pausedClients(script, frame.now),
    clientCuts: clientCuts(script, frame.now),
    cuts: frame.everyCut(),
    flights: frame.everyFlight(),
    message: (id) => cached(messages, id, (message) => simulation.message(message)),
    recent: () => recentEvents(player),
    facts: () => factsSoFar(player),
    trace: (from, to) => simulation.trace(from, to),
    violations: player.violations.filter(({ event }) => event < position),
    isStill: !player.playing || player.held > 0,
  };
}
