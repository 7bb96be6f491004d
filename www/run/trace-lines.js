// Exports a run's trace as JSON Lines or as a log for ShiViz. docs/reference/trace.md describes both.

import { escapeControls } from "../lib/text.js";

/** How many events to write at a time. */
const SLICE = 500;

/** The regular expression with which ShiViz parses the log. It is the log's first line. */
export const SHIVIZ = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

/**
 * The trace as JSON Lines: a header line with the scenario, then one line per event.
 * @param {Simulation} sim
 * @returns {Generator<string, void>} pieces of text, each of whole lines
 */
export function* jsonLines(sim) {
  const head = {
    synod_trace: 1,
    events: sim.length,
    end_ms: sim.end_ms,
    scenario: sim.scenario(),
  };
  yield `${JSON.stringify(head)}\n`;
  for (const events of slices(sim)) yield events.map((event) => `${JSON.stringify(event)}\n`).join("");
}

/**
 * The trace as a log for ShiViz, with a vector clock for each event. A host is a node, a client, or "world" for
 * external actions. Message losses have no host and are left out.
 * @param {Simulation} sim
 * @returns {Generator<string, void>} pieces of text, each of whole lines
 */
export function* shivizLines(sim) {
  yield `${SHIVIZ}\n\n`;
  const clocks = new Clocks(sim);
  for (const events of slices(sim)) {
    const lines = [];
    clocks.expect(events);
    for (const event of events) {
      const host = hostOf(event);
      const clock = host ? clocks.tick(event, host) : null;
      clocks.end(event);
      if (!clock) continue;
      lines.push(`${escapeControls(event.text.replaceAll(/\s+/g, " "))} (${event.at_ms.toFixed(3)} ms)\n`);
      lines.push(`${host} ${JSON.stringify(Object.fromEntries(clock))}\n`);
    }
    yield lines.join("");
  }
}

/** @param {Simulation} sim */
function* slices(sim) {
  const { length } = sim;
  for (let from = 0; from < length; from += SLICE) yield sim.trace(from, Math.min(length, from + SLICE));
}

/** Returns an event's host, or "" for a message loss. @param {Pick<TraceEvent, "kind" | "node" | "client">} event */
export function hostOf({ kind, node, client }) {
  if (kind === "lose") return "";
  if (kind === "action") return "world";
  return node != null ? `node${node}` : client != null ? `client${client}` : "world";
}

/** Computes vector clocks. Keeps an event's clock while messages from that event are in flight. */
class Clocks {
  /** @param {Simulation} sim */
  constructor(sim) {
    this.sim = sim;
    /** The current vector clock of each host. @type {Map<string, Map<string, number>>} */
    this.hosts = new Map();
    /** The clocks of events that can still cause other events. @type {Map<number, Map<string, number>>} */
    this.kept = new Map();
    /** For each event, the number of its messages that are in flight. @type {Map<number, number>} */
    this.inFlight = new Map();
    /** @type {Float64Array | undefined} */
    this.buffer = undefined;
  }

  /**
   * Counts the messages that these events send.
   * @param {TraceEvent[]} events consecutive events
   */
  expect(events) {
    const [first, last] = [events[0], events[events.length - 1]];
    if (!first) return;
    this.buffer = this.sim.window(first.at_ms, last.at_ms, 0xffffffff, this.buffer);
    const [, rows, flights] = this.buffer;
    for (let k = 0; k < flights; k++) {
      const sentBy = this.buffer[6 + rows * 7 + k * 10 + 3];
      if (sentBy >= first.id && sentBy <= last.id)
        this.inFlight.set(sentBy, (this.inFlight.get(sentBy) ?? 0) + 1);
    }
  }

  /** If the event delivers or loses a message, counts that message as no longer in flight. @param {TraceEvent} event */
  end({ kind, cause }) {
    if ((kind !== "deliver" && kind !== "lose") || cause == null) return;
    const left = (this.inFlight.get(cause) ?? 1) - 1;
    if (left > 0) this.inFlight.set(cause, left);
    else if (this.inFlight.delete(cause)) this.kept.delete(cause);
  }

  /**
   * Returns an event's clock: the host's clock, merged with the clock of the event's cause and incremented.
   * @param {TraceEvent} event
   * @param {string} host
   */
  tick(event, host) {
    const clock = new Map(this.hosts.get(host) ?? []);
    for (const [other, count] of this.kept.get(event.cause ?? -1) ?? [])
      if (count > (clock.get(other) ?? 0)) clock.set(other, count);
    clock.set(host, (clock.get(host) ?? 0) + 1);
    this.hosts.set(host, clock);
    // An external action can cause events much later. Its clock has only one entry, so it is cheap to keep.
    if (this.inFlight.has(event.id) || event.kind === "action") this.kept.set(event.id, clock);
    return clock;
  }
}
