// Turns the states of a run into steps: the input that a learner's node received, and what the node did.

import { programsOf } from "../../../protocols/custom/options.js";

/** @typedef {import("../../../protocols/custom/tree.js").State} State */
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
 * @property {number} at_ms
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

/**
 * Lists the steps of the learner's nodes, up to the first error in any node's code.
 * @param {State[]} states
 * @param {Scenario} scenario
 * @returns {Generator<Step>}
 */
export function* stepsOf(states, scenario) {
  const testNodes = programsOf(scenario).map(({ node }) => node);
  /** For each state, the input that started its node. @type {State["input"][]} */
  const starts = [];
  for (const [place, { before, input, commands, notes = [], dead }] of states.entries()) {
    if (place === 0) continue;
    if (dead) return;
    const start = (starts[place] = before === 0 ? input : starts[before]);
    const node = Number(start.who);
    if (testNodes.includes(node)) continue;
    const { kind, who, text, now } = input;
    yield {
      place,
      node,
      kind,
      at_ms: now,
      started_ms: start.now,
      from: Number(who),
      message: (kind === "message" && JSON.parse(text)) || {},
      client: String(who),
      op: (kind === "request" && JSON.parse(text)) || {},
      notes: notes.map((text, note) => ({ ...JSON.parse(text), note })),
      ...outputsOf(commands),
    };
  }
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
