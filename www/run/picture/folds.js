// Folds the events of one run with the readers of views. It fetches each event from the simulator only once.

import { firstWhere } from "../../lib/search.js";

/** A reader with `lookBack` starts again when it has read this many times as much. */
const WINDOW_GROWTH_MAX = 4;
/** After a step back, such a reader starts this much earlier, so that the next steps back fetch no events. */
const BACK_SLACK = 1.5;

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
  /** All events before `fetchedTo`, without traffic. @type {TraceEvent[]} */
  facts = [];
  fetchedTo = 0;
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
    this.fetchedTo = Math.min(shared, other.fetchedTo);
    this.facts = other.facts.slice(0, countBefore(other.facts, this.fetchedTo));
    for (const [reader, { from, events }] of other.windows)
      if (from < shared) this.windows.set(reader, { from, events: events.slice(0, shared - from) });
    // A fold stays valid unless it has taken an event that was replaced.
    for (const [reader, fold] of other.folds) {
      const events = reader.lookBack === undefined ? this.facts : this.windows.get(reader)?.events;
      if (shared > 0 && events && fold.count <= events.length) this.folds.set(reader, fold);
    }
  }

  /** Begins with the facts of the run that this one is a copy of, up to a position. @param {Folds} other @param {number} position */
  borrow(other, position) {
    this.facts = other.factsBefore(position);
    this.fetchedTo = position;
  }

  /** Returns the events before a position, without traffic. @param {number} position */
  factsBefore(position) {
    return this.facts.slice(0, countBefore(this.fetchFacts(position), position));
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
      lookBack === undefined ? this.fetchFacts(position) : this.fetchWindow(reader, position, lookBack);
    const count = countBefore(events, position);
    let fold = this.folds.get(reader);
    if (!fold || (fold.count > count && !reader.readsAhead))
      this.folds.set(reader, (fold = { state: reader.start(moment), count: 0 }));
    while (fold.count < count) reader.take(fold.state, events[fold.count++], moment);
    return fold.state;
  }

  /** @param {number} position */
  fetchFacts(position) {
    if (position <= this.fetchedTo) return this.facts;
    for (const event of this.simulation.trace_without_traffic(this.fetchedTo, position))
      this.facts.push(event);
    this.fetchedTo = position;
    return this.facts;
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
