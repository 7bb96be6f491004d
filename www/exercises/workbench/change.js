// "Change a rule": working code, ours or the learner's, with the user's change. It is stored apart from the learner's work on the
// exercise (kept-changes.js). The tab remembers only the style, and the base of a change that is not made yet.

import { counted, megabytes } from "../../lib/format.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { pack, unpack } from "../../run/links/share.js";
import { forOutcomes, outcomesOf, textOf, waivedExtras } from "../engine.js";
import { baseIn, keptChanges } from "./kept-changes.js";
import { CODE_BYTES_MAX } from "./opened-files.js";
import { hasSolution, languageOf, stylesOf } from "../common/styles.js";

/** @import { Exercise } from "../engine.js" */
/** @typedef {import("../common/styles.js").Style} Style */

/** @typedef {import("../engine.js").Base} Base */

/** Whether a form of an exercise has working code, and a judge for a change of it. @param {Exercise} form */
export const canChange = (form) => hasSolution(form, "python") && outcomesOf(form) !== undefined;

/** The styles in which a rule can be changed, with their labels. @param {Exercise} exercise */
export const changeStyles = (exercise) =>
  stylesOf(exercise).filter(([style]) => canChange((style === "class" && exercise.classes) || exercise));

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
    /** @type {import("../common/work.js").Work} */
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
 * @param {import("../engine.js").Verdict[]} verdicts
 */
export function answerOf(verdicts) {
  const failed =
    verdicts.find(({ failure }) => failure?.kind === "answer") ?? verdicts.find(({ failure }) => failure);
  const runs = verdicts.reduce((sum, { coverage }) => sum + (coverage?.runs ?? 0), 0);
  const { kind, rule = "The search could not finish." } = failed?.failure ?? {};
  const words = kind === "error" ? "The changed code has an error." : rule;
  return { failed, words: failed ? words : `No harm found in ${counted(runs, "run")}.` };
}
