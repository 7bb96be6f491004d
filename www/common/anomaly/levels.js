// The words and signs for the verdict at an isolation level.

import { capital } from "../../lib/format.js";

/** @param {string} level such as "read-committed" */
export const levelName = (level) => capital(level.replaceAll("-", " "));

export const OUTCOMES = {
  holds: { sign: "✓", words: "holds", kind: "level-holds" },
  unproven: { sign: "(✓)", words: "no anomaly found", kind: "level-holds" },
  undecided: { sign: "?", words: "undecided", kind: "level-undecided" },
  violated: { sign: "✕", words: "violated", kind: "level-violated" },
};

/** @param {LevelJudgement} level */
export function outcomeOf({ holds, proven, anomalies }) {
  if (!holds) return anomalies.length > 0 ? OUTCOMES.violated : OUTCOMES.undecided;
  return proven ? OUTCOMES.holds : OUTCOMES.unproven;
}
