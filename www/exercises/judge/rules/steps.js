// Turns the states of a run into steps: the input that a learner's node received, and what the node did.

import { programsOf } from "../../code/options.js";

/** @typedef {import("../../runtime/tree.js").State} State */
/** A value from a learner's node. It can have any form. @typedef {ReturnType<typeof JSON.parse>} Json */
/**
 * A message that a node has sent. `to` is null for a broadcast. `command` is its index among the step's commands.
 * @typedef {{ to: number | null, message: Json, command: number }} Sent
 */
/** @typedef {{ client: string, result: Json, command: number }} Reply */
/**
 * A node handles its messages to itself within the same step. A step shows them only if they are broadcasts.
 * @typedef {object} Step
 * @property {number} place the index of the state after the step
 * @property {number} node
 * @property {boolean} isTest whether the node runs the exercise's code. Monitors get no such steps.
 * @property {number} at_ms the time of the run
 * @property {number} clock_ms what the node's own clock shows
 * @property {number} started_ms when the node last started
 * @property {State["input"]["kind"]} kind
 * @property {number} from the sender of a message
 * @property {Json} message the message that arrives, or an empty object
 * @property {string} client the sender of a request
 * @property {Json} op the request, or an empty object
 * @property {Sent[]} sent
 * @property {Reply[]} replies
 * @property {Json[]} notes what the driver of a class has observed; each has a `kind`, and its index as `note`
 */

const COMMAND = /^(send|reply|broadcast) (?:(?<!broadcast )(\S+) )?(.*)$/s;

/** From the time `set_ms` on, a clock runs at this rate from `shown_ms`. @typedef {{ set_ms: number, shown_ms: number, rate: number }} Clock */
/** @type {Clock} */
const TRUE_CLOCK = { set_ms: 0, shown_ms: 0, rate: 1 };

/** Reads the steps of a run, also while it grows. It stops at the first error in any node's code. */
export class StepReader {
  /** The index of the last state that has been read. */
  place = 0;
  hasFailed = false;
  /** For each state, its node and the time at which that node started. @type {{ node: number, started_ms: number }[]} */
  #lives = [];
  /** The settings of each skewed clock, oldest first. @type {Map<number, Clock[]>} */
  #clocks = new Map();
  #testNodes;

  /** @param {Scenario} scenario */
  constructor(scenario) {
    this.#testNodes = programsOf(scenario).map(({ node }) => node);
    const skews = (scenario.script ?? []).filter((entry) => entry.do === "skew");
    for (const entry of skews.sort((a, b) => a.at_ms - b.at_ms)) this.skew(entry);
  }

  /** Takes the next entry of the script that skews a clock. @param {Json} entry */
  skew({ node, at_ms, ahead_ms = 0, drift_ppm = 0 }) {
    const clocks = this.#clocks.get(node) ?? [TRUE_CLOCK];
    const { set_ms, shown_ms, rate } = clocks[clocks.length - 1];
    const next = {
      set_ms: at_ms,
      shown_ms: shown_ms + (at_ms - set_ms) * rate + ahead_ms,
      rate: 1 + drift_ppm / 1e6,
    };
    this.#clocks.set(node, [...clocks, next]);
  }

  /** The time of the run at which a node's clock shows a time. The simulator rounds to microseconds. @param {number} node @param {number} clock_ms */
  timeOf(node, clock_ms) {
    const clock = this.#clocks.get(node)?.findLast(({ shown_ms }) => shown_ms - 0.01 <= clock_ms);
    if (!clock) return clock_ms;
    return Math.round((clock.set_ms + Math.max(0, clock_ms - clock.shown_ms) / clock.rate) * 1000) / 1000;
  }

  /** Lists the steps that are new since the last call. @param {State[]} states @returns {Generator<Step>} */
  *read(states) {
    while (!this.hasFailed && this.place < states.length - 1) {
      const place = ++this.place;
      const { before, input, commands, notes = [], dead } = states[place];
      this.hasFailed = dead;
      if (dead) return;
      const { kind, who, text, now } = input;
      const node = before === 0 ? Number(who) : this.#lives[before].node;
      const at_ms = this.timeOf(node, now);
      const { started_ms } = (this.#lives[place] =
        before === 0 ? { node, started_ms: at_ms } : this.#lives[before]);
      yield {
        place,
        node,
        isTest: this.#testNodes.includes(node),
        kind,
        at_ms,
        clock_ms: now,
        started_ms,
        from: Number(who),
        message: (kind === "message" && JSON.parse(text)) || {},
        client: String(who),
        op: (kind === "request" && JSON.parse(text)) || {},
        notes: notes.map((text, note) => ({ ...JSON.parse(text), note })),
        ...outputsOf(commands),
      };
    }
  }
}

/**
 * Lists the steps of the learner's nodes, up to the first error in any node's code.
 * @param {State[]} states
 * @param {Scenario} scenario
 * @returns {Generator<Step>}
 */
export function* stepsOf(states, scenario) {
  for (const step of new StepReader(scenario).read(states)) if (!step.isTest) yield step;
}

/** @param {string} commands */
function outputsOf(commands) {
  /** @type {Pick<Step, "sent" | "replies">} */
  const outputs = { sent: [], replies: [] };
  for (const [command, line] of commands.split("\n").entries()) {
    const [, verb, target, text] = COMMAND.exec(line) ?? [];
    if (!verb) continue;
    const value = JSON.parse(text);
    if (verb === "reply") outputs.replies.push({ client: target, result: value, command });
    else outputs.sent.push({ to: verb === "send" ? Number(target) : null, message: value ?? {}, command });
  }
  return outputs;
}
