// What all rule monitors share. A monitor follows the steps of a run, and throws at the first broken rule.

import { toJson } from "../../runtime/commands.js";

/** @typedef {import("./steps.js").Step} Step */
/**
 * @typedef {object} Setup
 * @property {number} nodes
 * @property {boolean} responds whether a node also breaks a rule by staying silent
 * @property {(name: string, detail?: string | number) => void} reach reports a situation to the search
 */
/** Who waits for what, in sentences. @typedef {{ text: string, clue?: Clue }} Waiting */
/**
 * @typedef {object} Watcher
 * @property {(step: Step) => void} take
 * @property {(at_ms: number) => void} [end] judges the run's end, if no step has broken a rule
 * @property {(history: RunReport["history"]) => { rule: string, text: string, operation: import("../judge.js").Asked } | null} [told]
 *   judges what the clients were told, also after a broken rule
 * @property {(operation?: import("../judge.js").Asked) => Waiting | null} [waiting] explains why there is no progress
 * @property {boolean} [hasGivenUp] whether a rule was too costly to check in this run, which then cannot pass
 * @property {Record<string, () => unknown>} [conditions] what a script can wait for; one is met unless it returns null or false
 */
/** A plain function stands for `take`. @typedef {(setup: Setup) => Watcher | Watcher["take"]} Monitor */
/**
 * Where the learner should look. It has no influence on the verdict.
 * @typedef {object} Clue
 * @property {Step} [step] an earlier step that broke the rule, if only the current one shows that
 * @property {number} [command] the index of the command that breaks the rule
 * @property {string} [within] the starter's function that is responsible for the rule; by default, the message's handler
 * @property {RegExp} [pattern] prefers a line that ran and matches this
 * @property {number} [place] the state after an earlier step, if that step made the mistake
 * @property {number} [note] the index of the note that shows the broken rule
 * @property {string[]} [at] with `note`, where to look, best first: a method for its last line that ran, or
 *   "self.NAME" for the line that last changed a field
 * @property {{ node: number, at_ms: number, text?: string }[]} [earlier] earlier steps that the stage should show
 * @property {number} [since_ms] when the node learned the fact that it now contradicts
 */

export class BrokenRule extends Error {
  /** @param {string} rule a sentence @param {string} action what the node did, without the subject @param {Clue} [clue] */
  constructor(rule, action, clue = {}) {
    super(rule);
    this.action = action;
    this.clue = clue;
  }
}

/** A text that is the same for equal values, whatever the order of their fields. @param {unknown} value */
export const keyOf = (value) => toJson(value ?? null, "a rule", true);

/** @param {unknown} a @param {unknown} b */
export const isEqual = (a, b) => a === b || keyOf(a) === keyOf(b);

/** @param {number} nodes */
export const majorityOf = (nodes) => Math.floor(nodes / 2) + 1;

/** Whether a reply is a result, and neither a refusal nor a redirection. @param {import("./steps.js").Reply} reply */
export const isResult = ({ result }) => result?.ask === undefined && result?.error === undefined;

/** Returns the value of a key, and adds it first if it is missing. @template K, V @param {Map<K, V>} map @param {K} key @param {() => NoInfer<V>} make */
export function entryOf(map, key, make) {
  if (!map.has(key)) map.set(key, make());
  return /** @type {V} */ (map.get(key));
}

/**
 * Takes all notes of a step, also those after a broken rule, because the adversary goes on. Returns what was thrown.
 * @param {Step["notes"]} notes
 * @param {(note: Step["notes"][number]) => void} take
 */
export const errorsOf = (notes, take) =>
  notes.flatMap((note) => {
    try {
      take(note);
      return [];
    } catch (error) {
      return [error];
    }
  });

/** Gives each step to a watcher of its node. @param {() => { take: (step: Step) => void }} make */
export function perNode(make) {
  /** @type {Map<number, ReturnType<typeof make>>} */
  const watchers = new Map();
  return (/** @type {Step} */ step) => entryOf(watchers, step.node, make).take(step);
}
