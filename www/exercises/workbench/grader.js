// Runs the quick checks on the code in the editor, one at a time, and holds all verdicts. It starts again when the code
// changes. hunter.js runs the deep checks.

import { Checker } from "./checker.js";
import { inRunningOrder } from "./parts.js";
import { hasPlaces, inLanguage, isExtra } from "../engine.js";
import { syntaxErrorOf } from "../common/words.js";

/** @import { Check, Exercise, Failure, Language, Verdict } from "../engine.js" */

/** How long newer code waits for a run of older code, in milliseconds. Stopping that run means starting Python again. */
const OUTDATED_MS = 3000;

export class Grader {
  /** @param {() => void} onVerdict called when grading begins, while Python loads, and after each check */
  constructor(onVerdict) {
    this.onVerdict = onVerdict;
    this.checker = new Checker();
    this.sandboxes = this.checker.sandboxes;
    /** The verdicts on the current code so far. @type {Verdict[]} */
    this.verdicts = [];
    /** Whether a check has run on the current code, and whether that code has a stored mark. */
    this.hasRun = false;
    this.isMarked = false;
    /** The verdicts on the previous code. The page shows them until new ones arrive. @type {Verdict[]} */
    this.former = [];
    /** That of the quick checks. @type {"idle" | "running" | "done"} */
    this.state = "idle";
    /** Increases with each call of `grade`, so that outdated checks can stop. */
    this.turn = 0;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.timer = undefined;
    /** The check in progress. @type {Promise<Verdict | null>} */
    this.checking = Promise.resolve(null);
    /** @type {{ exercise: Exercise, language: Language, code: string } | null} */
    this.given = null;
    /** The percentage of Python that has arrived, while it loads for the current code. @type {number | null} */
    this.loaded = null;
  }

  /** The sandbox for the current code. */
  get sandbox() {
    return this.sandboxes[this.given?.language ?? "javascript"];
  }

  /**
   * @param {Exercise} exercise @param {Language} language @param {string} code @param {number} after_ms
   * @param {number} [part] the part whose checks come first
   * @param {Verdict[]} [marked] the verdicts of a stored mark. The quick checks run all the same, and replace theirs
   */
  grade(exercise, language, code, after_ms, part, marked = []) {
    clearTimeout(this.timer);
    const turn = ++this.turn;
    if (this.given?.exercise !== exercise || this.given.language !== language) this.former = [];
    else {
      // The learner still needs what the deep search has found. That it found nothing says little about new code.
      this.former = exercise.checks.flatMap(({ name, deep }) => {
        const verdict = this.verdictOf(name);
        return verdict && !(deep && verdict.passed) ? [verdict] : [];
      });
    }
    this.verdicts = [...marked];
    this.hasRun = false;
    this.isMarked = marked.length > 0;
    this.state = "running";
    this.given = { exercise, language, code };
    if (language !== "python" || this.sandbox.hasPython) this.loaded = null;
    this.timer = setTimeout(() => void this.run(turn, part), after_ms);
  }

  /** @param {number} turn @param {number} [part] */
  async run(turn, part) {
    const { exercise, language, code } = /** @type {NonNullable<typeof this.given>} */ (this.given);
    this.onVerdict();
    await this.endOutdatedRun(turn);
    await this.load(turn, language);
    const quick = inRunningOrder(
      exercise.checks.filter(({ deep }) => !deep),
      part,
    );
    const isLater = (/** @type {Check} */ check) => check.part !== part && isExtra(exercise, check);
    for (const check of [...quick.filter((it) => !isLater(it)), ...quick.filter(isLater)]) {
      // Run one check at a time. Stopping the sandbox would also cancel any checks queued in it.
      await this.checking;
      if (turn !== this.turn) return;
      this.checking = this.check(turn, exercise, check, language, code);
      const verdict = await this.checking;
      // The learner has edited the code meanwhile.
      if (turn !== this.turn || !verdict) return;
      this.add(verdict);
    }
    this.state = "done";
    this.onVerdict();
  }

  /** @param {Verdict} verdict on the current code */
  add(verdict) {
    this.verdicts = [...this.verdicts.filter(({ name }) => name !== verdict.name), verdict];
    this.hasRun = true;
    // One verdict shows whether the code can be loaded now.
    this.former = this.former.filter(({ failure }) => !syntaxErrorOf(failure));
    this.onVerdict();
  }

  /** Adds the steps of its run to a failure of the current code. The quick checks come first. @param {Failure} failure */
  async findPlaces(failure) {
    const { scenario } = this.verdicts.find((it) => it.failure === failure) ?? {};
    if (this.state !== "done" || !scenario || failure.places || !hasPlaces(failure)) return;
    const { sandbox, given, turn } = this;
    failure.places = [];
    try {
      await sandbox.load(given?.language ?? "javascript"); // a later check may have had to stop the worker
      if (turn === this.turn) failure.places = await sandbox.ask("places", { scenario, failure });
    } catch {
      // The failure stands without its places.
    }
  }

  /** The failure of code that cannot be loaded. It stands for all checks. */
  get syntaxError() {
    return [...this.verdicts, ...this.former].map(({ failure }) => failure).find(syntaxErrorOf);
  }

  /** Whether the current code passes all quick checks that count. */
  get passesQuickChecks() {
    if (!this.given) return false;
    const { exercise } = this.given;
    const passed = this.verdicts.filter((it) => it.passed).map(({ name }) => name);
    return exercise.checks.every((it) => it.deep || isExtra(exercise, it) || passed.includes(it.name));
  }

  /** The older code may be in an endless loop. @param {number} turn */
  async endOutdatedRun(turn) {
    const sandbox = this.checker.busySandbox;
    if (!sandbox) return;
    const timer = setTimeout(() => turn === this.turn && sandbox.stop(), OUTDATED_MS);
    await this.checking;
    clearTimeout(timer);
  }

  /**
   * Loads the language and reports the progress. The checks of a later turn do not wait for this.
   * @param {number} turn @param {Language} language
   */
  async load(turn, language) {
    const report = (/** @type {number | null} */ percent) => {
      if (turn !== this.turn || percent === this.loaded) return;
      this.loaded = percent;
      this.onVerdict();
    };
    // After a failure, each check tries again and reports the error.
    await this.sandboxes[language].load(language, (share) => report(Math.floor(share * 100))).catch(() => {});
    report(null);
  }

  /**
   * Runs a check. Newer code waits only for the run in progress.
   * @param {number} turn
   * @param {Exercise} exercise @param {Check} check @param {Language} language @param {string} code
   * @param {number} [seed] the first one to run
   * @returns {Promise<Verdict | null>}
   */
  check(turn, exercise, check, language, code, seed) {
    return this.checker.run({ exercise, check, language, code }, () => turn === this.turn, { seed });
  }

  /** A check's verdict on the current code, or else on the previous code. @param {string} name */
  verdictOf(name) {
    const here = (/** @type {Verdict} */ verdict) => verdict.name === name;
    return this.verdicts.find(here) ?? this.former.find(here) ?? null;
  }

  /** Whether a check has yet to finish on the current code. @param {string} name */
  isPending(name) {
    return !this.verdicts.some((verdict) => verdict.name === name);
  }

  /**
   * Returns a check's verdict. If the check fails, shrinks the failing run first.
   * @param {string} name
   * @returns {Promise<Verdict | null>}
   */
  async smallest(name) {
    const check = this.given?.exercise.checks.find((each) => each.name === name);
    if (!this.given || !check) return null;
    const { exercise, language, code } = this.given;
    // Right after an edit, the check has not run on the new code yet.
    const verdict =
      this.verdicts.find((each) => each.name === name) ??
      (check.deep ? null : await this.check(this.turn, exercise, check, language, code));
    if (!verdict?.scenario) return verdict;
    const sandbox = this.sandboxes[language];
    await sandbox.load(language); // a later check may have had to stop the worker
    return inLanguage(await sandbox.ask("shrink", { exercise, check, verdict }), language);
  }
}
