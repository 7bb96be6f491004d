// Reads the two runs that a link names, and the place in them.

import { readStored } from "../../run/catalog/counterexamples.js";
import { withAndWithout } from "../../run/links/address.js";
import { findStep, ruleIndex, stepField } from "../../run/links/place.js";
import { unpackRun } from "../../run/links/share.js";
import { lessonsOf } from "../../run/story/lessons.js";
import { bothWays, fixOf } from "../../run/story/rules.js";
import { TITLES } from "../../run/catalog/titles.js";
import { leftOut, loadProtocol, viewOf } from "../../run/catalog/views.js";
import { protocolInfo } from "../../wasm/simulator.js";

/** @typedef {import("./pair.js").Pair} Pair */

/** Throws if the link is damaged. @param {Route} route @returns {Promise<{ scenarios: Scenario[], now_ms: number, plays?: (SharedPlay | undefined)[] }>} */
export async function readRuns({ query, protocol, lesson, rule, mutant }) {
  const fields = new URLSearchParams(query);
  const [left, right] = [fields.get("left"), fields.get("right")];
  if (left !== null && right !== null) {
    const runs = await Promise.all([unpackRun(left), unpackRun(right)]);
    if (runs[0].scenario.protocol !== runs[1].scenario.protocol)
      throw new Error("The link is damaged: its two runs are of different protocols.");
    return {
      scenarios: runs.map(({ scenario }) => scenario),
      now_ms: runs[0].now_ms,
      plays: runs.map(({ play }) => play),
    };
  }
  if (protocol && lesson) return { scenarios: await readLesson(protocol, lesson, rule ?? "1"), now_ms: 0 };
  if (protocol && mutant) return { scenarios: await readMutant(protocol, mutant), now_ms: 0 };
  throw new Error("The link is damaged: it does not name two runs to compare.");
}

/** Returns a ready scenario with and without a rule. @param {string} protocol @param {string} name @param {string} number */
async function readLesson(protocol, name, number) {
  const lessons = Object.hasOwn(TITLES, protocol) ? await lessonsOf(protocol) : [];
  const lesson = lessons.find((each) => each.name === name);
  if (!lesson) throw new Error(`There is no scenario “${name}” of ${protocol} here.`);
  const rule = lesson.rules[number === "fix" ? fixOf(lesson) : ruleIndex(lesson, number)];
  if (!rule) throw new Error(`The scenario “${name}” has no rule “${number}”.`);
  const [kept, leftOut] = bothWays(lesson.scenario, rule);
  if (number !== "fix") return [kept, leftOut];
  return [
    { ...leftOut, title: `Before: ${lesson.scenario.title}` },
    { ...kept, title: `After: ${rule.rule}` },
  ];
}

/** Returns a mutant's stored counterexample with and without the rule. @param {string} protocol @param {string} mutant */
async function readMutant(protocol, mutant) {
  // The name becomes a file path, so allow only a plain name.
  const isKnown = Object.hasOwn(TITLES, protocol) && /^[a-z_]+$/.test(mutant);
  const stored = isKnown ? await readStored(protocol, mutant) : null;
  if (!stored) throw new Error(`There is no rule “${mutant}” of “${protocol}” that can be left out here.`);
  await loadProtocol(protocol);
  return withAndWithout(stored, leftOut(viewOf(protocolInfo(protocol)), mutant) ?? "");
}

/** Goes to the step or the time that a link names. Returns an error message, or "". @param {Pair} pair @param {Pick<Route, "step" | "at">} route */
export function goToPlace(pair, { step, at }) {
  pair.restart();
  const index = step === null ? -1 : findStep(pair.steps, step);
  if (index >= 0 && pair.steps.length > 0) pair.goTo(index);
  else if (index >= 0) pair.seek(pair.end);
  else if (at !== null) pair.seek(Number(at));
  else if (step !== null) return `This comparison has no step “${step}”, so it opens at its start.`;
  return "";
}

/** Returns the fields that name the current step or time. @param {Pair} pair */
export function placeFields(pair) {
  const { index, clock } = pair;
  if (index < 0) return { step: "", at: String(Number(clock.now.toFixed(3))) };
  return { step: stepField(pair.steps, index), at: "" };
}
