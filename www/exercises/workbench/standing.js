// Says how far the learner's code has come. Only verdicts on the current code can make an exercise done.

import { answerOf } from "./change.js";
import { counted } from "../../lib/format.js";
import { isExtra } from "../engine.js";

/** @typedef {"checking" | "fails" | "searching" | "stopped" | "done"} Phase */

/**
 * Extra parts do not count, and a running check does not count as failed.
 * @param {import("../engine.js").Exercise} exercise
 * @param {import("./grader.js").Grader} grader
 * @param {{ isBusy: boolean }} hunter
 * @returns {{ phase: Phase, words: string }}
 */
export function standingOf(exercise, grader, hunter) {
  const checks = exercise.checks
    .filter((check) => !isExtra(exercise, check))
    .sort((a, b) => (a.part ?? 0) - (b.part ?? 0));
  const count = checks.length;
  const standing = (/** @type {Phase} */ phase, /** @type {string} */ words) => ({ phase, words });
  // A stored mark has all verdicts before Python has loaded.
  if (grader.loaded !== null && checks.some(({ name }) => grader.isPending(name)))
    return standing(
      "checking",
      `${grader.loaded < 100 ? "Loading" : "Starting"} Python. You can read and type meanwhile.`,
    );
  if (grader.syntaxError) return standing("fails", "The code has a syntax error.");
  if (checks[0]?.judges) {
    const { failed, words } = answerOf(grader.verdicts);
    if (failed || grader.verdicts.length === count) return standing(failed ? "fails" : "done", words);
    return hunter.isBusy || grader.state !== "done"
      ? standing("searching", "The search is running.")
      : standing("stopped", "The search has stopped.");
  }
  // A failure of a quick check stands until the check has run again. The deep search may take a minute to get there.
  const known = checks.flatMap(({ name, deep }) =>
    deep && grader.isPending(name) ? [] : (grader.verdictOf(name) ?? []),
  );
  const passed = known.filter((verdict) => verdict.passed).length;
  const failed = known.find((verdict) => !verdict.passed);
  const next = failed ? ` Next: ${failed.name}.` : "";
  const pending = checks.filter(({ name }) => grader.isPending(name));
  // A count of the checks that pass would take those that still run for failing ones.
  if (failed && grader.state !== "done" && pending.some(({ deep }) => !deep))
    return standing("fails", `The checks are running.${next}`);
  if (failed) {
    const tally = `${passed} of ${counted(count, "check")} ${passed === 1 ? "passes" : "pass"}`;
    const deep = pending.filter((check) => check.deep).length;
    const rest = deep > 0 ? ` ${counted(deep, "deep check")} ${deep === 1 ? "has" : "have"} not run.` : "";
    return standing("fails", `${tally}.${next}${rest}`);
  }
  if (pending.length === 0) return standing("done", "All checks pass.");
  if (grader.state !== "done")
    return standing(
      "checking",
      `The checks are running. ${count - pending.length} of ${count} have passed so far.`,
    );
  return hunter.isBusy
    ? standing("searching", "The quick checks pass. The deep search is running.")
    : standing("stopped", "The quick checks pass. The deep search has stopped.");
}
