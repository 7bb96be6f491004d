// Finds the moments of a ready scenario's steps. A step names an event, so it stays right when the timing changes.

import { withSimulation } from "../../wasm/simulator.js";

/** @typedef {import("../picture/types").Step} Step */
/** @typedef {import("../picture/types").EventPattern} EventPattern */
/** A moment of a run. Several events can have the same time. @typedef {{ position: number, now: number }} Place */
/** @typedef {Step & { scenario: Scenario, place: Place }} PlacedStep */

/** How much the search simulates at a time, in virtual milliseconds. */
const CHUNK_MS = 100;
/** A step that stops before an event stops this much earlier, in virtual milliseconds. */
const BEFORE_MS = 0.01;

/**
 * Returns the steps with their moments. Throws if the event of a step does not happen.
 * @param {Scenario} scenario its protocol must be loaded
 * @param {Step[]} steps
 * @returns {PlacedStep[]}
 */
export function placeSteps(scenario, steps) {
  if (steps.length === 0) return [];
  const { script } = steps[0];
  const own = script ? { ...scenario, script } : scenario;
  const branch = steps.findIndex((step, k) => k > 0 && step.script);
  const [these, rest] = branch < 0 ? [steps, []] : [steps.slice(0, branch), steps.slice(branch)];
  const placed = withSimulation(own.protocol ?? "", own, (sim) => {
    const search = new Search(sim, own.until_ms ?? 0);
    return these.map((step) => ({ ...step, scenario: own, place: search.next(step.when) }));
  });
  const missing = placed.find(({ place }) => place === null);
  if (missing)
    throw new Error(
      `The step “${missing.name}” of “${scenario.title}” waits for an event that does not happen: ${JSON.stringify(missing.when)}.`,
    );
  return [.../** @type {PlacedStep[]} */ (placed), ...placeSteps(scenario, rest)];
}

class Search {
  /** @param {Simulation} sim @param {number} until_ms */
  constructor(sim, until_ms) {
    this.sim = sim;
    this.until_ms = until_ms;
    /** @type {TraceEvent[]} */
    this.events = [];
    /** The first event that the next pattern may match. */
    this.from = 0;
    /** @type {Place} */
    this.place = this.placeAt(0);
  }

  /** @param {Step["when"]} when @returns {Place | null} */
  next(when) {
    if (typeof when === "string") return (this.place = this.placeAt(when === "end" ? this.until_ms : 0));
    for (const pattern of [when ?? []].flat()) {
      const event = this.find(pattern);
      if (!event) return null;
      this.from = event.id + (pattern.before ? 0 : 1);
      this.place = this.placeOf(event, pattern.before);
    }
    return this.place;
  }

  /** @param {EventPattern} pattern */
  find(pattern) {
    const { sim, events, until_ms } = this;
    let left = pattern.nth ?? 1;
    for (let id = this.from; ; id++) {
      while (id >= sim.length && sim.end_ms < until_ms)
        sim.seek_ms(Math.min(until_ms, sim.end_ms + CHUNK_MS));
      if (id >= events.length) events.push(...sim.trace(events.length, sim.length));
      if (id >= events.length) return null;
      if (matches(events[id], pattern) && --left === 0) return events[id];
    }
  }

  /** @param {number} ms */
  placeAt(ms) {
    this.sim.seek_ms(ms);
    return { position: this.sim.position, now: ms };
  }

  /** @param {TraceEvent} event @param {boolean} [before] */
  placeOf({ id, at_ms }, before) {
    const { sim } = this;
    sim.seek_event(id);
    if (before) sim.step_back();
    return { position: sim.position, now: before ? Math.max(sim.now_ms, at_ms - BEFORE_MS) : at_ms };
  }
}

/** @param {TraceEvent} event @param {EventPattern} pattern */
const matches = (event, { kind = event.kind, name = event.name, node, client, text = "" }) =>
  event.kind === kind &&
  event.name === name &&
  (node === undefined || event.node === node) &&
  (client === undefined || event.client === client) &&
  (event.text.includes(text) || event.line.includes(text));

/** Moves a player to a moment. It keeps playing if it plays. @param {Player} player @param {Place} place */
export function seekPlace(player, { position, now }) {
  const { playing } = player;
  player.seek(now);
  if (player.position !== position && position > 0) player.seekEvent(position - 1);
  if (playing) player.play();
}
