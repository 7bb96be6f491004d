// Lists the calls of the step in which a check has failed. It says what ran, and guesses nothing about the mistake.

import { splitLibrary } from "../../runtime/library.js";
import { programsOf } from "../../runtime/options.js";
import { walkStep } from "../../runtime/walk/index.js";
import { stepsOf } from "./steps.js";

/** @import { State } from "./steps.js" */
/**
 * A method that ran, with its first line and its step. `reason` has its calls, such as "term_at(index=2) → 1".
 * @typedef {{ line: number, method: string, reason: string, node: number, at_ms: number }} Place
 */

/** So many of the node's last steps are searched, and so many different calls of one method are shown. */
const [STEPS_MAX, CALLS_MAX] = [40, 4];

/** Whether a failure can have places. A run that had to be stopped is too long. @param {Failure} failure */
export const hasPlaces = ({ line, kind, at_ms }) =>
  Boolean(line) && kind !== "limit" && (kind !== "error" || at_ms > 0);

/**
 * The methods in the order of their calls. A step that changes nothing only reports the state, so the step that has
 * changed it comes before it.
 * @param {import("../runner.js").Run} run
 * @param {{ scenario: CodeScenario, failure: Failure }} failed
 * @param {() => void} [onBeat]
 * @returns {Place[]}
 */
export function placesOf(run, { scenario, failure }, onBeat) {
  const { states } = run(scenario);
  const ownLines = splitLibrary(String(programsOf(scenario)[0].code)).own.split("\n").length;
  const isOwn = (/** @type {{ line: number }} */ { line }) => line > 0 && line <= ownLines;
  /** @type {Place[]} */
  let places = [];
  for (const { place, at_ms } of stepsUpTo(failure, states, scenario).slice(-STEPS_MAX).reverse()) {
    const { node, lines, calls } = walkStep(pastOf(states, place), onBeat);
    const hasChanged = lines.some((it) => isOwn(it) && it.changes.fields.length > 0);
    if (places.length > 0 && !hasChanged) continue;
    const own = calls.filter(isOwn);
    const methods = [...new Set(own.map(({ name }) => name))].map((method) => {
      const same = own.filter(({ name }) => name === method);
      const texts = [...new Set(same.map(({ text }) => text))];
      return { line: same[0].line, method, reason: texts.slice(-CALLS_MAX).join("; "), node, at_ms };
    });
    places = [...methods, ...places];
    if (hasChanged) break;
  }
  return places;
}

/**
 * The steps of the failing node, up to the one that fails.
 * @param {Failure} failure
 * @param {State[]} states
 * @param {CodeScenario} scenario
 * @returns {{ place: number, at_ms: number }[]}
 */
function stepsUpTo({ kind, node, at_ms, step }, states, scenario) {
  const steps = [...stepsOf(states, scenario)].filter((it) => it.node === node && it.at_ms <= at_ms);
  const dead = states.findIndex((state, place) => place > 0 && state.dead);
  if (kind === "error" && dead > 0)
    return [...steps.filter(({ place }) => place < dead), { place: dead, at_ms }];
  // Further steps can follow at the same time.
  const failing = steps.findLastIndex((it) => {
    const { who, text } = states[it.place].input;
    return it.at_ms === at_ms && who === step?.input.who && text === step.input.text;
  });
  return failing < 0 ? steps : steps.slice(0, failing + 1);
}

/**
 * @param {State[]} states
 * @param {number} place
 */
function pastOf(states, place) {
  const inputs = [];
  for (let at = place; at > 0; at = states[at].before) inputs.push(states[at].input);
  return { inputs: inputs.reverse(), commands: states[place].commands };
}
