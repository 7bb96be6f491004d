// Collects what a picture is drawn from. It caches the values that come from the simulator, until the next event.

import { clientCuts, pausedClients } from "../clients.js";
import { Folds } from "./folds.js";
import { usesOf } from "./uses.js";

/**
 * The parts of a player that a moment is made from. `original` is the player whose run it copies, if any.
 * @typedef {Pick<Player, "simulation" | "frameReader" | "scenario" | "position" | "histories" | "violations" | "playing" | "held" | "you" | "sharedEvents"> & Partial<Pick<Player, "haste" | "queued" | "branch">> & { original?: Player }} Source
 */

/** How many events `recent` returns. */
const RECENT = 160;

/** The cached values of one player. */
class Cache {
  /** @param {Source} player @param {{ histories: number, folds: Folds }} [old] the cache from before its recorded events were replaced */
  constructor(player, old) {
    this.histories = player.histories;
    /** Identifies the moment that `details`, `messages` and `computed` belong to. */
    this.moment = "";
    /** @type {Map<number, NodeDetail>} */
    this.details = new Map();
    /** @type {Map<number, MessageDetail>} */
    this.messages = new Map();
    /** @type {Map<(moment: Moment) => any, any>} */
    this.computed = new Map();
    this.recent = { from: 0, to: 0, events: /** @type {TraceEvent[]} */ ([]) };
    /** The clients, their requests, slices of the trace, and the facts that only events change. @type {Map<number | string, any>} */
    this.lists = new Map();
    this.folds = new Folds(player.simulation);
    if (old) this.folds.inherit(old.folds, player.sharedEvents?.(old.histories) ?? 0);
    /** The facts about the cluster, by query. They may depend on the time. */
    this.cluster = { now: NaN, answers: /** @type {Map<string, any>} */ (new Map()) };
  }
}

/** A cache of what was read from each simulation. @type {WeakMap<Source, Cache>} */
const caches = new WeakMap();

/** @param {Source} player */
function cacheOf(player) {
  const old = caches.get(player);
  const cache = old?.histories === player.histories ? old : new Cache(player, old);
  caches.set(player, cache);
  const moment = `${player.position} ${player.scenario.script?.length}`;
  if (moment === cache.moment) return cache;
  Object.assign(cache, {
    moment,
    details: new Map(),
    messages: new Map(),
    lists: new Map(),
    computed: new Map(),
  });
  cache.cluster.now = NaN;
  const { original } = player;
  if (original) cache.folds.borrow(cacheOf(original).folds, Math.min(player.position, original.position));
  return cache;
}

/** @template Key, T @param {Map<Key, T>} map @param {Key} id @param {(id: Key) => T} read */
function cached(map, id, read) {
  if (!map.has(id)) map.set(id, read(id));
  return /** @type {T} */ (map.get(id));
}

/** Fetches the events that the readers of the next moment will take. @param {Source} player @param {string[]} [only] */
export const fetchingFacts = (player, only) => cacheOf(player).folds.fetching(player.position, only);

/** Returns the last events up to now, oldest first. @param {Source} player */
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

/**
 * @param {Source} player its frame must have been read
 * @param {{ mark?: Mark, isStep?: boolean, hasDots?: boolean }} [story]
 * @returns {Moment}
 */
export function momentOf(player, { mark = {}, isStep = false, hasDots = !isStep } = {}) {
  const { simulation, frameReader: frame, scenario, position, histories } = player;
  const cache = cacheOf(player);
  const { details, messages, lists, computed, folds } = cache;
  const { options = {} } = scenario;
  const { now } = frame;
  /** @type {Map<(moment: Moment) => any, any>} */
  const memos = new Map();
  const clientStates = cached(lists, "all", () => simulation.clients());
  /** @type {Moment} */
  const moment = {
    ...{ now, position, histories, scenario, options, mark, isStep, hasDots },
    nodes: frame.everyNode(),
    detail: (id) => cached(details, id, (node) => simulation.node(node)),
    clients: frame.clients,
    you: player.you,
    uses: usesOf(player),
    typedNames: player.branch?.names,
    clientStates: () => clientStates,
    requestsOf: (client) => cached(lists, client, () => simulation.requests(client)),
    pausedClients: pausedClients(clientStates),
    clientCuts: clientCuts(clientStates),
    cuts: frame.everyCut(),
    sites: scenario.sites?.length ? cached(lists, "sites", () => simulation.sites()) : [],
    slowLinks: () => cached(lists, "slow", () => simulation.slow_links()),
    latency: (from, to) => [...simulation.latency_ms(from, to)],
    flights: frame.everyFlight(),
    message: (id) => cached(messages, id, (message) => simulation.message(message)),
    isBefore: (ms) => moment.now < ms,
    played: () => cached(lists, "played", () => simulation.progress().played),
    cluster(query, isTimeless) {
      if (cache.cluster.now !== now) cache.cluster = { now, answers: new Map() };
      const ask = () => simulation.cluster_facts(query ?? undefined);
      return cached(isTimeless ? lists : cache.cluster.answers, JSON.stringify(query ?? null), ask);
    },
    tallies: () => simulation.tallies(),
    recent: () => recentEvents(player),
    facts: () => folds.factsBefore(position),
    trace: (from, to) => cached(lists, `${from} ${to}`, () => simulation.trace(from, to)),
    fold: (reader) => folds.fold(reader, moment),
    memo: (compute) => cached(memos, compute, () => compute(moment)),
    memoUntilEvent: (compute) => cached(computed, compute, () => compute(moment)),
    violations: player.violations.filter(({ event }) => event < position),
    queued: player.queued ?? [],
    haste: (player.playing && player.haste) || 1,
    isStill: !player.playing || player.held > 0,
  };
  return moment;
}
