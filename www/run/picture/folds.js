// Folds the events of one run with the readers of views. It fetches each event from the simulator only once.

import { firstWhere } from "../../lib/search.js";

/** A reader with `lookBack` starts again when it has read this many times as much. */
const WINDOW_GROWTH_MAX = 4;
/** After a step back, such a reader starts this much earlier, so that the next steps back fetch no events. */
const BACK_SLACK = 1.5;
/** `fetching` takes the facts of this many events at a time. */
const FETCHED_AT_ONCE = 1000;

/**
 * A reader's state, and the events that it has taken: the first `count` of its list.
 * @template State
 * @typedef {{ state: State, count: number }} Fold
 */

/** Consecutive events of the trace. @typedef {{ from: number, events: TraceEvent[] }} Window */

/** How many of some events happen before a position. @param {TraceEvent[]} events in order @param {number} position */
const countBefore = (events, position) => firstWhere(events.length, (k) => events[k].id >= position);

/** The folds of one run. A run whose recorded events were replaced needs a new object. */
export class Folds {
  /** The events before `to` without traffic, by the readers' `only`. @type {Map<string[] | undefined, { to: number, events: TraceEvent[] }>} */
  facts = new Map();
  /** @type {Map<Reader<any>, Fold<any>>} */
  folds = new Map();
  /** The events of each reader that has `lookBack`. @type {Map<Reader<any>, Window>} */
  windows = new Map();

  /** @param {Simulation} simulation */
  constructor(simulation) {
    this.simulation = simulation;
  }

  /** Takes over the events and folds of another run that begins with the same events. @param {Folds} other @param {number} shared how many */
  inherit(other, shared) {
    this.borrow(other, shared);
    for (const [reader, { from, events }] of other.windows)
      if (from < shared) this.windows.set(reader, { from, events: events.slice(0, shared - from) });
    // A fold stays valid unless it has taken an event that was replaced.
    for (const [reader, fold] of other.folds) {
      const events = (reader.lookBack === undefined ? this.facts.get(reader.only) : this.windows.get(reader))
        ?.events;
      if (shared > 0 && events && fold.count <= events.length) this.folds.set(reader, fold);
    }
  }

  /** Takes the facts of a run with the same events up to a position, unless it has most of them. @param {Folds} other @param {number} position */
  borrow(other, position) {
    for (const [only, { to: fetched, events }] of other.facts) {
      const to = Math.min(fetched, position);
      if (to > (this.facts.get(only)?.to ?? -Infinity) + FETCHED_AT_ONCE)
        this.facts.set(only, { to, events: events.slice(0, countBefore(events, to)) });
    }
  }

  /** Returns the events before a position, without traffic. @param {number} position */
  factsBefore(position) {
    const events = this.fetchFacts(position);
    return events.slice(0, countBefore(events, position));
  }

  /** Fetches most of them ahead, after a far jump. Yields the share that is done. @param {number} position @param {string[]} [only] */
  *fetching(position, only) {
    for (let to = this.facts.get(only)?.to ?? 0; (to += FETCHED_AT_ONCE) < position; yield to / position)
      this.fetchFacts(to, only);
  }

  /**
   * Returns the state of a reader at a moment.
   * @template State
   * @param {Reader<State>} reader
   * @param {Moment} moment
   * @returns {State}
   */
  fold(reader, moment) {
    const { position } = moment;
    const lookBack = typeof reader.lookBack === "function" ? reader.lookBack(moment) : reader.lookBack;
    const events =
      lookBack === undefined
        ? this.fetchFacts(position, reader.only)
        : this.fetchWindow(reader, position, lookBack);
    const count = countBefore(events, position);
    let fold = this.folds.get(reader);
    if (!fold || (fold.count > count && !reader.readsAhead))
      this.folds.set(reader, (fold = { state: reader.start(moment), count: 0 }));
    while (fold.count < count) reader.take(fold.state, events[fold.count++], moment);
    return fold.state;
  }

  /** @param {number} position @param {string[]} [only] */
  fetchFacts(position, only) {
    const { to, events } = this.facts.get(only) ?? { to: 0, events: [] };
    if (position <= to) return events;
    for (const event of this.simulation.trace_without_traffic(to, position, only)) events.push(event);
    this.facts.set(only, { to: position, events });
    return events;
  }

  /**
   * Moves a reader's window so that it holds the `lookBack` events before a position, and returns its events. If its
   * start moves, the reader's fold ends.
   * @param {Reader<any>} reader
   * @param {number} position
   * @param {number} lookBack
   */
  fetchWindow(reader, position, lookBack) {
    let window = this.windows.get(reader) ?? { from: 0, events: [] };
    const needed = Math.max(0, position - lookBack);
    const isEarlier = needed < window.from;
    const isFar = needed > window.from + window.events.length;
    if (isEarlier || isFar || position - window.from > WINDOW_GROWTH_MAX * lookBack) {
      const from = isEarlier ? Math.max(0, position - Math.ceil(BACK_SLACK * lookBack)) : needed;
      const earlier = this.simulation.trace(from, Math.max(from, Math.min(window.from, position)));
      const kept = window.events.filter(({ id }) => id >= from && id < position);
      window = { from, events: [...earlier, ...kept] };
      this.folds.delete(reader);
    }
    const { from, events } = window;
    if (from + events.length < position)
      for (const event of this.simulation.trace(from + events.length, position)) events.push(event);
    this.windows.set(reader, window);
    return events;
  }
}
