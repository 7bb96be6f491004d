// One bug fails many checks. The page and the terminal describe it at the first of them, and refer to that at the others.

/** @typedef {{ name: string, failure?: Failure }} Failed a check with its failure, if it has one */

/** A node's number differs from check to check. @param {Failure} failure */
const textOf = ({ text }) => text.replace(/node \d+/, "");

/** What two failures have in common, in words, or "". @param {Failure} a @param {Failure} b */
function likenessOf(a, b) {
  if (textOf(a) === textOf(b)) return a.kind === "error" ? "the same error" : "the same failure";
  const isSamePlace = a.kind === "rule" && b.kind === "rule" && a.line !== null && a.line === b.line;
  return isSamePlace && a.rule === b.rule ? "the same broken rule, on the same line," : "";
}

/**
 * Returns words such as "the same error as in “Echo”", or "" if no earlier check has failed in the same way.
 * @param {Failure} failure
 * @param {Failed[]} earlier
 */
export function repetitionOf(failure, earlier) {
  for (const { name, failure: other } of earlier) {
    const likeness = other && likenessOf(other, failure);
    if (likeness) return `${likeness} as in “${name}”`;
  }
  return "";
}
