// "Change a rule": working code, ours or the learner's, with the user's change. It is stored apart from the learner's work on the
// exercise (kept-changes.js). The tab remembers only the style, and the base of a change that is not made yet.

import { counted, megabytes } from "../../lib/format.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { pack, unpack } from "../../run/links/share.js";
import { textOf } from "../judge/format.js";
import { outcomeSearch, outcomesOf } from "../judge/search/outcomes.js";
import { HUNT } from "../judge/search/strategies.js";
import { baseIn, keptChanges } from "./kept-changes.js";
import { CODE_BYTES_MAX } from "./opened-files.js";
import { hasSolution, languageOf, stylesOf } from "./styles.js";

/** @import { Check, Exercise, Language } from "../judge/format.js" */
/** @typedef {import("./styles.js").Style} Style */

/**
 * A learner's finished code, from which a change begins. `waived` names the extras that this code lacks. They are decided
 * once, so a change that deletes an extra is still judged by it.
 * @typedef {{ code: string, waived: string[] }} Base
 */

/** The search for a stall comes first, and has at least so many steps. */
const STALL_STEPS = 3000;

/**
 * The searches of a form that count, and how to judge their system.
 * @param {Exercise} form
 */
export function judgeOf({ checks, hunt }) {
  const own = checks.filter(({ deep, steps, extra, search }) => deep && steps && (!extra || search === HUNT));
  return { own, outcomes: own.length > 0 ? outcomesOf(String(own[0].search), hunt) : undefined };
}

/**
 * The extras of which some code fails a check.
 * @param {Exercise} form
 * @param {(check: Check) => unknown} passes
 */
export async function waivedExtras(form, passes) {
  /** @type {string[]} */
  const waived = [];
  for (const [extra, names] of Object.entries(judgeOf(form).outcomes?.extras ?? {}))
    for (const check of form.checks.filter(({ name }) => names.includes(name)))
      if (!waived.includes(extra) && !(await passes(check))) waived.push(extra);
  return waived;
}

/**
 * The searches that judge only outcomes, in place of a form's checks. There are none if no judge knows the system.
 * @param {Exercise} form
 * @param {string[]} [waived]
 * @returns {Check[]}
 */
function outcomeChecks(form, waived) {
  const { own, outcomes } = judgeOf(form);
  if (!outcomes) return [];
  const { promises, strategy, keepsRules, depth = 1, stallShare = 0 } = outcomes;
  const total = own.reduce((sum, { steps = 0 }) => sum + steps, 0);
  const search = outcomeSearch(String(own[0].search));
  const whole = {
    name: "Any faults",
    demands: promises.join(" "),
    search,
    ...(!keepsRules && { expect: {} }),
  };
  const searches = strategy ? [{ ...own[0], ...whole, steps: (1 - stallShare) * total }] : own;
  const stalling = searches.find((it) => it.search?.endsWith("progress"));
  const steps = Math.max(STALL_STEPS, stallShare * total);
  return [
    { ...(stalling ?? searches[0]), name: "Faults that end", judges: "progress", steps },
    ...searches
      .filter((it) => it !== stalling)
      .map((it) => ({ ...it, judges: "safety", steps: depth * Number(it.steps) })),
  ].map((check) => /** @type {Check} */ ({ ...check, promises, waived, extra: false }));
}

/** Whether a form of an exercise has working code, and a judge for a change of it. @param {Exercise} form */
export const canChange = (form) => hasSolution(form, "python") && outcomeChecks(form).length > 0;

/** The styles in which a rule can be changed, with their labels. @param {Exercise} exercise */
export const changeStyles = (exercise) =>
  stylesOf(exercise).filter(([style]) => canChange((style === "class" && exercise.classes) || exercise));

/**
 * The base takes the place of the solution, because a stall counts only in a run which that finishes.
 * @param {Exercise} exercise
 * @param {Language} language
 * @param {Base | null} base
 * @returns {Exercise}
 */
function forOutcomes(exercise, language, base) {
  const checks = outcomeChecks(exercise, base?.waived);
  const classes = exercise.classes && forOutcomes(exercise.classes, language, base);
  const source = { ...exercise.source, ...(base && { [language]: base.code }) };
  return {
    ...exercise,
    tasks: undefined,
    target: undefined,
    requirements: undefined,
    source,
    checks,
    classes,
  };
}

/** @param {string} code */
function checkSize(code) {
  if (code.length > CODE_BYTES_MAX) throw new Error(`Its code is larger than ${megabytes(CODE_BYTES_MAX)}.`);
}

export class Change {
  /** Whether the page is about to replace it by a change of the learner's own code. */
  isLeaving = false;

  /**
   * @param {Exercise} exercise
   * @param {Style} style an exercise without a class takes handlers in its place
   * @param {string} [code] by default, the stored change, or else the working code
   * @param {Base | null} [base] that of `code`. Without one, the change begins from the exercise's solution
   */
  constructor(exercise, style, code, base) {
    const form = style === "class" ? exercise.classes : undefined;
    this.original = exercise;
    this.language = languageOf(style);
    this.style = form ? style : this.language;
    this.id = `${exercise.id} ${this.style}`;
    this.baseKey = `synod.exercises-change ${this.id} base`;
    const kept = keptChanges.get(this.id);
    this.base = base ?? (code === undefined ? baseIn(kept ? kept.base : recall(this.baseKey)) : null);
    this.exercise = forOutcomes(exercise, this.language, this.base);
    /** The form of the exercise, with the checks that grade. */
    this.form = form ?? exercise;
    this.working = this.base?.code ?? textOf(this.form.source[this.language], "solution");
    /** @type {import("./work.js").Work} */
    this.work = {
      code: code ?? kept?.code ?? this.working,
      hints: 0,
      shown: false,
      passed: [],
    };
  }

  /** The style of the tab's latest change to an exercise, or else of the browser's. @param {Exercise} exercise @returns {Style | undefined} */
  static latestStyle(exercise) {
    const [latest] = keptChanges.list(`${exercise.id} `);
    return styleIn(exercise, recall(styleKey(exercise)) ?? latest?.id.split(" ").at(-1));
  }

  /**
   * Reads what `pack` has written. Throws a sentence if that is damaged or too large.
   * @param {Exercise} exercise
   * @param {string} packed
   */
  static async unpack(exercise, packed) {
    const { style: named, code, base } = fieldsOf(await unpack(packed, "change"));
    const style = styleIn(exercise, named);
    if (!style || typeof code !== "string")
      throw new Error("The link is damaged: it holds no code for this exercise.");
    checkSize(code);
    checkSize(baseIn(base)?.code ?? "");
    return new Change(exercise, style, code, baseIn(base));
  }

  /** A link holds the whole code, so it means the same once the working code has changed. */
  async pack() {
    checkSize(this.work.code);
    return pack({ style: this.style, code: this.work.code, ...(this.base && { base: this.base }) });
  }

  /** The first line that differs from the working code, or 0. */
  get firstLine() {
    const working = this.working.split("\n");
    return this.work.code.split("\n").findIndex((line, at) => line !== working[at]) + 1;
  }

  /** @param {string} [cause] why the stored change stays as an earlier version */
  keep(cause) {
    const value = this.isMade ? { code: this.work.code, base: this.base } : null;
    if (cause) keptChanges.replace(this.id, value, cause);
    else keptChanges.put(this.id, value);
    remember(this.baseKey, this.base);
    remember(styleKey(this.exercise), this.style);
  }

  get isMade() {
    return this.work.code !== this.working;
  }

  /** Returns the extra checks that the learner's own code fails. @param {Parameters<typeof waivedExtras>[1]} passes */
  leave(passes) {
    this.isLeaving = true;
    return waivedExtras(this.form, passes).finally(() => (this.isLeaving = false));
  }
}

/** @param {Exercise} exercise */
const styleKey = ({ id }) => `synod.exercises-change ${id}`;

/**
 * @param {Exercise} exercise
 * @param {unknown} name
 */
const styleIn = (exercise, name) => changeStyles(exercise).find(([style]) => style === name)?.[0];

/**
 * The answer so far, and the verdict whose run shows it. A wrong answer weighs more than a stall.
 * @param {import("../judge/checks.js").Verdict[]} verdicts
 */
export function answerOf(verdicts) {
  const failed =
    verdicts.find(({ failure }) => failure?.kind === "answer") ?? verdicts.find(({ failure }) => failure);
  const runs = verdicts.reduce((sum, { coverage }) => sum + (coverage?.runs ?? 0), 0);
  const { kind, rule = "The search could not finish." } = failed?.failure ?? {};
  const words = kind === "error" ? "The changed code has an error." : rule;
  return { failed, words: failed ? words : `No harm found in ${counted(runs, "run")}.` };
}
