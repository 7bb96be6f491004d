// Finds the line of the learner's code at which a rule was broken. It replays the node with tracing.

import { Program } from "../../../protocols/custom/program.js";

/** @typedef {import("./steps.js").State} State */

/**
 * @param {State[]} states
 * @param {number} place the state after the step that broke the rule
 * @param {import("./monitor.js").Clue} clue
 * @param {string} code the learner's code, without a library
 * @returns {number | null}
 */
export function lineOf(states, place, { command, within, pattern, note, at = [] }, code) {
  const lines = code.split("\n");
  const state = replay(states, place);
  const noted = JSON.parse(state.notes?.[note ?? -1] ?? "{}").lines ?? {};
  const best = at.find((name) => noted[name]);
  if (best) return noted[best];
  /** @type {number[]} */
  const ran = JSON.parse(state.memory ?? "{}")["lines that ran"] ?? [];
  const issued = command === undefined ? null : state.lines?.[command];
  const range = within ? rangeOf(lines, within) : null;
  const matching = ran.filter((line) => pattern?.test(lines[line - 1] ?? ""));
  const isInside = (/** @type {number} */ line) => range && line >= range.first && line <= range.last;
  if (matching.length > 0) return matching.findLast(isInside) ?? matching[matching.length - 1];
  if (!range)
    return (issued && issued <= lines.length ? issued : ran.findLast((it) => it <= lines.length)) ?? null;
  return issued && isInside(issued) ? issued : (ran.findLast(isInside) ?? range.first);
}

/** @param {State[]} states @param {number} place */
function replay(states, place) {
  const inputs = [];
  for (let at = place; at !== 0; at = states[at].before) inputs.push(states[at].input);
  const program = new Program({ traced: true });
  for (const input of inputs.reverse()) program.take(program.state, input);
  const state = program.states[program.state];
  program.forget();
  return state;
}

/** The lines of a top-level function or a method, counted from 1; null if the code has no such function. @param {string[]} lines @param {string} name */
function rangeOf(lines, name) {
  const start = lines.findIndex((line) => new RegExp(`^(\\s*(async )?def|function) ${name}\\b`).test(line));
  if (start < 0) return null;
  const next = new RegExp(`^\\s{0,${lines[start].search(/\S/)}}[\\w@]`);
  const end = lines.findIndex((line, at) => at > start && next.test(line));
  return { first: start + 1, last: end < 0 ? lines.length : end };
}
