// A sequel takes over a run at its broken rule, and tries to turn that into harm. Left alone, the next messages often
// repair the damage. A sequel knows the protocol, and nothing of the mistake.

import { Random } from "./random.js";
import { RunEnded } from "./run-ended.js";

/** @typedef {import("./live-run.js").LiveRun} LiveRun */
/**
 * `culprit` has broken the rule. The judge finds the harm in what clients are told. A sequel returns any other harm as text.
 * @typedef {(run: LiveRun, culprit: number) => string | void} Sequel
 */

/**
 * By the names of the monitors. The exercises' descriptors add them (../descriptor.js).
 * @type {Record<string, Sequel>}
 */
export const SEQUELS = {};

/** One failing run gets so many sequels, within so many steps. */
const TRIES = 6;
export const SEQUEL_STEPS = 2500;

/** The seeds of the sequels to try. @param {string} [monitor] the name of a monitor */
export const sequelSeeds = (monitor = "") =>
  monitor in SEQUELS ? Array.from({ length: TRIES }, (_, at) => at + 1) : [];

/**
 * Plays a run up to its broken rule, and then a sequel.
 * @param {LiveRun} run
 * @param {() => void} play
 * @param {string} monitor
 * @param {number} seed
 */
export function playWithSequel(run, play, monitor, seed) {
  const breach = run.untilBreach(play);
  if (!breach) return;
  run.random = new Random(seed);
  let harm;
  try {
    harm = SEQUELS[monitor](run, breach.node);
  } catch (error) {
    if (!(error instanceof RunEnded)) throw error;
  }
  // A wait in vain is no harm, because a sequel keeps nodes apart.
  run.symptom = harm ? { kind: "answer", text: harm, at_ms: run.now } : null;
}
