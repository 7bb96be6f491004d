// Chooses the part that the page shows. The part follows the checks, but never moves away while the learner works on it.

import { isExtra, isHunt, textOf } from "../engine.js";
import { outlineOf } from "./outline.js";
import { firstOpenPart, partsOf } from "./parts.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "editor" | "exercise" | "grader" | "help" | "language" | "work"
 * >} Workbench
 */
/** @import { Check, Exercise } from "../engine.js" */
/** @typedef {import("./parts.js").Part} Part */

export class Guide {
  /** @type {Part[]} */
  parts = [];
  /** The current part; undefined if the exercise has no parts. @type {Part | undefined} */
  part = undefined;
  /** Whether the next verdicts choose the part. */
  follows = true;
  /** Whether the editor holds the code that `part` was last shown in. */
  isShown = false;
  /** Whether the learner wants to see the given code too. */
  showsAll = false;

  /** @param {Workbench} workbench */
  constructor(workbench) {
    this.workbench = workbench;
  }

  /** Begins with the part that the stored verdicts suggest. @param {Exercise} exercise */
  open(exercise) {
    this.divide(exercise);
    this.follows = true;
    this.show();
  }

  /** Takes the parts of an exercise, and leaves the editor as it is. @param {Exercise} exercise */
  divide(exercise) {
    this.parts = partsOf(exercise);
    this.part = this.firstOpen(this.workbench.work.passed);
  }

  /** The first part that needs work. Deep checks come last, and the page never leads to an extra part. @param {string[]} passed */
  firstOpen(passed) {
    const parts = this.parts.filter(({ extra }) => !extra);
    const isOpen = (/** @type {Check} */ { name, deep, extra }) => !deep && !extra && !passed.includes(name);
    return parts.find(({ checks }) => checks.some(isOpen)) ?? firstOpenPart(parts, passed);
  }

  /** @param {boolean} isReplaced whether the edit has replaced all of the code */
  edited(isReplaced) {
    this.follows = isReplaced;
    if (isReplaced) this.isShown = false;
  }

  /** Moves to the first part with a failing check, as soon as the verdicts show which one that is. */
  follow() {
    const { verdicts, state } = this.workbench.grader;
    const names = (/** @type {boolean} */ passed) =>
      verdicts.filter((it) => it.passed === passed).map(({ name }) => name);
    const part = this.firstOpen(names(true));
    const isKnown =
      state === "done" || part?.checks.some(({ name, extra }) => !extra && names(false).includes(name));
    if (!this.follows || !part || !isKnown) return;
    // While the deep search runs, it is still open whether the target comes next.
    const waits = this.stateOf(part) === "waits";
    if (waits && this.part?.isTarget) return;
    if (part !== this.part || !this.isShown) this.moveTo(part);
    this.follows = waits;
  }

  /** @param {Part} part */
  moveTo(part) {
    // An open solution would give away the next part.
    if (part !== this.part && this.workbench.work.shown) this.workbench.help({ shown: false });
    this.part = part;
    this.follows = false;
    this.show();
  }

  toggleAll() {
    this.showsAll = !this.showsAll;
    this.show();
  }

  /** Brings the part into view in the editor. */
  show() {
    const { exercise, language, work, editor } = this.workbench;
    if (!exercise || !this.part) return;
    const starter = textOf(exercise.source[language], "starter");
    const outline = this.part.isTarget ? null : outlineOf(work.code, starter, this.part, this.parts);
    editor?.fold(outline && !this.showsAll ? outline.folds : []);
    if (outline) editor?.reveal(outline.top, outline.cursor);
    this.isShown = true;
  }

  /**
   * The checks to list, with the failing ones first: the part's, or else all. The target lists only failing ones. What the
   * deep search has found shows in each part that counts.
   */
  get checks() {
    const { part, workbench } = this;
    const { exercise } = workbench;
    if (!exercise) return [];
    const own = part?.checks ?? exercise.checks;
    const deep = part?.extra
      ? []
      : exercise.checks.filter((it) => it.deep && (!isExtra(exercise, it) || isHunt(it)));
    const failing = [...own.filter((it) => !it.deep), ...deep, ...own].filter(
      ({ name }) => workbench.grader.verdictOf(name)?.failure,
    );
    return [...new Set([...failing, ...(part?.isTarget ? [] : own)])];
  }

  /**
   * Whether a part's checks pass. A check that is running again counts with its last verdict. A part "waits" if only its
   * deep checks have no verdict.
   * @param {{ checks: Check[], extra?: boolean }} part
   */
  stateOf({ checks, extra: isExtraPart }) {
    const { grader } = this.workbench;
    const open = checks.filter(
      ({ name, extra }) => (!extra || isExtraPart) && !grader.verdictOf(name)?.passed,
    );
    if (open.length === 0) return "passes";
    if (open.some(({ name }) => grader.verdictOf(name))) return "fails";
    return open.every(({ deep }) => deep) ? "waits" : "unknown";
  }

  /** The part to go on with, once the current part's checks pass: the first unfinished one, or else the target. */
  get next() {
    const { part } = this;
    const isOpen = (/** @type {Part} */ it) => ["fails", "unknown"].includes(this.stateOf(it));
    if (!part || isOpen(part)) return undefined;
    const parts = this.parts.filter(({ extra }) => !extra);
    const open = parts.find(isOpen);
    if (open) return open.number > part.number || this.stateOf(open) === "fails" ? open : undefined;
    return parts.find((it) => it.isTarget && it !== part && this.stateOf(it) === "passes");
  }
}
