// Writes the script of a generated check, one entry after the other. The seed decides all choices.

import { Random } from "../search/random.js";

/** @typedef {import("../format.js").CheckScenario} CheckScenario */
/** @typedef {import("../rules/steps.js").Json} Json */

/** Time for a client's request to a test node, that node's message and the answer, in milliseconds. */
const STEP_MS = 10;

/** The numbers from 0 up to, but without, `length`. @param {number} length */
export const range = (length) => [...Array(length).keys()];

export class Script extends Random {
  /** @type {CheckScenario["script"]} */
  entries = [];
  at_ms = STEP_MS;

  /** @param {number} seed */
  constructor(seed) {
    super(seed);
    this.seed = seed;
  }

  /** Takes the items in turn, from seed to seed, so that a few seeds cover all of them. @template T @param {T[]} items */
  inTurn(items) {
    return items[(this.seed - 1) % items.length];
  }

  /** @param {Json} entry without its time */
  add(entry, pause_ms = STEP_MS) {
    this.entries.push({ at_ms: this.at_ms, ...entry });
    this.at_ms += pause_ms;
  }

  /** @param {number | string} node a number, or a condition that names a node @param {Json} op */
  request(node, op, pause_ms = STEP_MS) {
    this.add({ node, op }, pause_ms);
  }

  /**
   * Waits for a condition. All later entries move by the time that it takes.
   * @param {string} condition "answers", "quiet", or one of the monitor's @param {number} within_ms
   * @param {{ rule?: string, optional?: boolean }} [how]
   */
  wait(condition, within_ms, how = {}) {
    this.add({ do: "wait", for: condition, within_ms, ...how }, 1);
  }

  /** Lets a test node send a message. @param {number} from @param {number} to @param {object} message */
  send(from, to, message) {
    this.request(from, { send: message, to });
  }

  /** @param {number} node */
  restart(node) {
    this.add({ do: "crash", node }, 1);
    this.add({ do: "restart", node }, 1);
  }

  /**
   * A scenario in which one node runs the learner's code. All others are test nodes, and the network is reliable.
   * @param {number} nodes @param {number} learner @param {string} testNode the name of their code
   * @returns {CheckScenario}
   */
  driven(nodes, learner, testNode) {
    const others = range(nodes).filter((node) => node !== learner);
    return { ...this.reliable(nodes), parts: Object.fromEntries(others.map((node) => [node, testNode])) };
  }

  /** A scenario with a fast, reliable network and clients that do not retry. @param {number} nodes @returns {CheckScenario} */
  reliable(nodes) {
    return {
      nodes,
      network: { latency_ms: [3, 3] },
      clients: { latency_ms: [1, 1], timeout_ms: 60_000 },
      script: this.entries,
      until_ms: this.at_ms + 2 * STEP_MS,
    };
  }

  /** Adds a short crash or a partition at a random time of a period. @param {number} nodes @param {number} from_ms @param {number} to_ms */
  addFault(nodes, from_ms, to_ms) {
    const at_ms = from_ms + this.below(to_ms - from_ms);
    const [node, ...others] = this.shuffled(range(nodes));
    const end_ms = Math.min(to_ms, at_ms + 1 + this.below(this.pick([5, 60, 400])));
    const side = this.below(others.length);
    const groups = [[node, ...others.slice(0, side)], others.slice(side)];
    if (this.chance(65))
      this.entries.push({ at_ms, do: "crash", node }, { at_ms: end_ms, do: "restart", node });
    else this.entries.push({ at_ms, do: "partition", groups }, { at_ms: end_ms, do: "heal" });
  }

  /**
   * A scenario whose network loses, duplicates and reorders messages. The losses end at `calm_ms`.
   * @param {number} nodes @param {number} calm_ms @param {number} until_ms
   * @returns {CheckScenario}
   */
  unreliable(nodes, calm_ms, until_ms) {
    const loss = this.pick([0, 0.1, 0.2]);
    if (loss > 0) this.entries.push({ at_ms: calm_ms, do: "link", loss: 0 });
    return {
      nodes,
      network: { latency_ms: [2, this.pick([8, 15, 25])], loss, duplicate: 0.15, reorder: 0.4 },
      clients: { timeout_ms: 200, attempts: 100 },
      script: this.entries.sort((a, b) => Number(a.at_ms) - Number(b.at_ms)),
      until_ms,
    };
  }
}
