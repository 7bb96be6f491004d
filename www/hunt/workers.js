// The workers of a hunt: one for each core but one, each with its own seed and its own wasm module.

import { endOfOrders, ordersOf } from "./exhaustive.js";

/** @typedef {import("../pkg/hunt").Catch} Catch */
/** @typedef {import("../pkg/hunt").Fate} Fate */
/** @typedef {import("../pkg/hunt").Breach} Breach */
/** @typedef {import("../pkg/hunt").HuntFigures} HuntFigures */
/** @typedef {import("../pkg/hunt").HuntOrder} HuntOrder */
/** @typedef {import("../pkg/hunt").Shrunk} Shrunk */

/**
 * A message to a worker.
 * @typedef {{ task: "hunt", order: HuntOrder } | { task: "pause" } | { task: "resume" }
 *   | { task: "shrink", found: Pick<Catch, "scenario" | "breach" | "patience_ms">, order: HuntOrder, most: number }
 *   | { task: "fates", scenario: Scenario, breach: Breach, events: number[], tries: number, seed: number }} Task
 */
/**
 * A message from a worker.
 * @typedef {{ kind: "figures", figures: HuntFigures, spent_ms: number } | { kind: "catch", found: Catch }
 *   | { kind: "over" } | { kind: "shrinking", entries: number, tried: number, again: boolean, best?: Scenario }
 *   | { kind: "shrunk", shrunk: Shrunk } | { kind: "fate", fate: Fate } | { kind: "fates" }
 *   | { kind: "failed", words: string }} WorkerMessage
 */

/** The maximum number of workers. Each needs its own memory. */
const WORKERS_MAX = 16;
/** The distance between the random seeds of two workers. */
const SEED_DISTANCE = 1_000_003;

export function poolSize() {
  return Math.max(1, Math.min(WORKERS_MAX, (navigator.hardwareConcurrency || 2) - 1));
}

/** @param {(message: WorkerMessage) => void} onMessage */
export function makeWorker(onMessage) {
  const worker = new Worker(new URL("./hunt-worker.js", import.meta.url), { type: "module" });
  worker.onmessage = ({ data }) => onMessage(data);
  worker.onerror = (event) =>
    onMessage({ kind: "failed", words: event.message || "the worker could not be started" });
  return {
    /** @param {Task} task */
    send: (task) => worker.postMessage(task),
    end: () => worker.terminate(),
  };
}

export class WorkerPool {
  /** @param {HuntOrder} order @param {number} size @param {(message: WorkerMessage, worker: number) => void} onMessage */
  constructor(order, size, onMessage) {
    /** The statistics of each worker. @type {(HuntFigures | null)[]} */
    this.figures = Array(size).fill(null);
    /** The longest running time of a worker, in milliseconds. */
    this.spent = 0;
    this.over = Array(size).fill(false);
    this.workers = Array.from({ length: size }, (_, place) => {
      const worker = makeWorker((message) => {
        if (message.kind === "figures") {
          this.figures[place] = message.figures;
          this.spent = Math.max(this.spent, message.spent_ms);
        }
        if (message.kind === "over") this.over[place] = true;
        onMessage(message, place);
      });
      worker.send({ task: "hunt", order: { ...order, seed: (order.seed ?? 0) + place * SEED_DISTANCE } });
      return worker;
    });
  }

  /** @param {"pause" | "resume"} task */
  send(task) {
    for (const worker of this.workers) worker.send({ task });
  }

  end() {
    for (const worker of this.workers) worker.end();
  }

  get total() {
    const each = this.figures.flatMap((figures) => figures ?? []);
    /** @type {Map<string, HuntFigures["strategies"][number]>} */
    const strategies = new Map();
    for (const { strategy, runs, events, found } of each.flatMap((figures) => figures.strategies)) {
      const sum = strategies.get(strategy) ?? { strategy, runs: 0, events: 0, found: 0 };
      sum.runs += runs;
      sum.events += events;
      sum.found += found;
      strategies.set(strategy, sum);
    }
    const all = [...strategies.values()];
    return {
      strategies: all,
      runs: all.reduce((sum, { runs }) => sum + runs, 0),
      events: all.reduce((sum, { events }) => sum + events, 0),
      // Workers may see the same states, so the largest count is a lower bound.
      states: Math.max(0, ...each.map(({ states }) => states)),
      facts: Math.max(0, ...each.map(({ facts }) => facts)),
      spent: this.spent,
      end: endOfOrders(this.figures),
      orders: ordersOf(this.figures),
    };
  }
}
