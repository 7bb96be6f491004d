// The mark of a finished exercise. It is stored with the work, so that the same code is done at once, without a search.
//
// Anyone can edit a stored mark. So it only spares the learner a wait: the quick checks still run, and no grader reads it.

import { anything, fields, listOf, text, whole } from "../../lib/data/shapes.js";
import { hashOf } from "../../lib/text.js";

/** @import { Check, Exercise, Verdict } from "../engine.js" */

/**
 * @typedef {object} Mark
 * @property {number} checks_version
 * @property {string} checks a hash of the exercise's checks, which a teacher can change within one version
 * @property {string} code a hash of the text that ran. For a lock manager, that includes the learner's Raft
 * @property {number[]} lines those that the checks ran
 * @property {number[]} runnable
 * @property {{ name: string, runs: number, steps: number, reached?: string[], missed?: string[], figures?: string }[]} passed
 */

/** Raise this when the checks change. Verdicts of other versions are dropped, and the page computes them again. */
export const CHECKS_VERSION = 5;

const passed = fields(
  { name: text, runs: whole, steps: whole },
  { reached: listOf(text), missed: listOf(text), figures: text },
);
const shape = fields({
  checks_version: anything,
  checks: text,
  code: text,
  lines: listOf(whole),
  runnable: listOf(whole),
  passed: listOf(passed),
});

/**
 * Returns nothing for a mark that is damaged, or of another version.
 * @param {unknown} stored
 */
export function markIn(stored) {
  if (!stored) return undefined;
  try {
    shape(stored, []);
  } catch {
    return undefined;
  }
  const mark = /** @type {Mark} */ (stored);
  return mark.checks_version === CHECKS_VERSION ? mark : undefined;
}

/**
 * @param {Mark | undefined} mark
 * @param {string} code the text that runs
 */
export const isMarkOf = (mark, code) => mark?.code === hashOf(code);

/**
 * @param {Exercise} exercise
 * @param {string} code
 * @param {Verdict[]} verdicts
 * @returns {Mark}
 */
export function markOf({ checks }, code, verdicts) {
  const all = (/** @type {"lines" | "runnable"} */ name) => [
    ...new Set(verdicts.flatMap(({ coverage }) => coverage?.[name] ?? [])),
  ];
  const passed = verdicts
    .filter((it) => it.passed)
    .map(({ name, figures, coverage }) => {
      const { runs = 0, steps = 0, reached, missed } = coverage ?? {};
      return { name, runs, steps, ...(reached && { reached, missed }), ...(figures && { figures }) };
    });
  const hashes = { checks: hashOf(JSON.stringify(checks)), code: hashOf(code) };
  return {
    checks_version: CHECKS_VERSION,
    ...hashes,
    lines: all("lines"),
    runnable: all("runnable"),
    passed,
  };
}

/** Marks up to 0.1.8 have hashed the field `monitor` as `rules`, and in the last place. @param {Check} check */
function asHashedEarlier(check) {
  if (!check.expect) return check;
  const { monitor, ...rest } = check.expect;
  return { ...check, expect: { ...rest, rules: monitor } };
}

/**
 * The verdicts that a mark stands for. Returns an empty list if the code or the checks have changed since.
 * @param {Mark | undefined} mark
 * @param {Exercise} exercise
 * @param {string} code
 * @returns {Verdict[]}
 */
export function verdictsOf(mark, { checks }, code) {
  if (!mark || !isMarkOf(mark, code)) return [];
  if (![checks, checks.map(asHashedEarlier)].some((each) => mark.checks === hashOf(JSON.stringify(each))))
    return [];
  const { lines, runnable } = mark;
  return mark.passed.map(({ name, figures, ...counts }) => ({
    name,
    passed: true,
    figures,
    coverage: { ...counts, lines, runnable },
  }));
}
