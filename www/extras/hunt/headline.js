// The headline of the hunt page, and the sentence below it.

import { breachHeadline, nothingFound, rulesWords } from "./words.js";

/** @type {Record<string, string | undefined>} */
const NEXT = { running: "The hunt continues.", paused: "Press Continue to look for more." };

/**
 * @param {import("./page.js").HuntPage} page
 * @returns {[headline: string, sentence: string]}
 */
export function headlineOf({ state, pool, hunted, counterexamples, caught, errorText, isBusy }) {
  const { title, left } = hunted;
  const rules = rulesWords(left);
  if (state === "failed") return ["The hunt has failed", errorText];
  if (counterexamples.length > 0) {
    const { length } = counterexamples;
    const listed = caught > length ? ` The page lists the first ${length} counterexamples.` : "";
    const next = NEXT[state] ?? "The hunt has ended.";
    return [breachHeadline(title, counterexamples[0].found.breach), `${rules}${listed} ${next}`];
  }
  if (isBusy) {
    const aim = left ? "The hunt looks for a run that needs this rule." : "A violation would be a bug.";
    return [`Hunting ${title}${state === "paused" ? ": paused" : ""}`, `${rules} ${aim}`];
  }
  if (!pool)
    return [
      "What would break it?",
      "Break a rule of a protocol. The fuzzer tries random runs until one goes wrong.",
    ];
  const known = pool.total.runs > 0 ? "Other runs may still go wrong." : "Give the hunt a second to begin.";
  return [nothingFound(pool.total), `The hunt tested ${title}. ${rules} ${known}`];
}
