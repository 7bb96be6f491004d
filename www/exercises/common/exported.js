// What counts in an export. The grader runs this code, and the lecturer's view shows the results that are stored with it.

import { withUnixLines } from "../../lib/encoding.js";
import { counted } from "../../lib/format.js";
import { exerciseFor, summaryOf } from "../engine.js";
import { driving } from "../code/classes.js";
import { withRaft } from "../code/imports.js";
import { isMarkOf, verdictsOf } from "./mark.js";
import { RAFT, raftIn } from "./own-raft.js";
import { isStarter } from "./styles.js";
import { codesOf } from "./work.js";

/** @import { Exercise, Language } from "../engine.js" */
/** @import { Work, Works } from "./work.js" */

/**
 * The code of each style of a work in an export, as the page runs it: with the exercise's class driven, and with the
 * learner's Raft. A starter beside other code is left out, because the learner has only looked at it.
 * @param {Works} works
 * @param {Exercise} exercise
 * @param {Language} language
 */
export function exportedCodes(works, exercise, language) {
  const work = works[exercise.id][language];
  const all = [...new Set(work ? codesOf(work).map(withUnixLines) : [])];
  if (language !== "python") return all.slice(0, 1);
  const edited = all.filter((code) => !isStarter(exercise, language, code));
  const raft = withUnixLines(raftIn(works[RAFT]?.python));
  const codes = edited.length > 0 ? edited : all.slice(0, 1);
  return codes.map((code) => withRaft(driving(code, exercise.class), raft));
}

/**
 * Such as "done, 9 of 9 checks passed". As in the grader, the better style counts, and extra checks do not.
 * @param {Works} works
 * @param {Exercise} exercise
 * @param {Language} language
 */
export function storedResult(works, exercise, language) {
  const { code: open, passed, mark } = /** @type {Work} */ (works[exercise.id][language]);
  const results = exportedCodes(works, exercise, language).flatMap((code) => {
    const form = exerciseFor(exercise, language, code);
    const marked = verdictsOf(mark, form, code);
    if (marked.length > 0) return [summaryOf(form, marked)];
    // `passed` is about the open style. Just after an edit of finished code, it is still about that code.
    const isOpen = form === exerciseFor(exercise, language, driving(open, exercise.class));
    const verdicts = passed.map((name) => ({ name, passed: true }));
    const summary = summaryOf(form, verdicts);
    return isOpen && passed.length > 0 && !(summary.isDone && mark && !isMarkOf(mark, code)) ? [summary] : [];
  });
  const best = results.find(({ isDone }) => isDone) ?? results[0];
  if (!best) return "begun";
  return `${best.isDone ? "done, " : ""}${best.passed} of ${counted(best.total, "check")} passed`;
}
