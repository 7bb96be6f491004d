// Grades works on all cores. Each core has an examiner, and a recorder that runs the code of one file only.
import { availableParallelism } from "node:os";
import { inLanguage, relayCheck, undecided, unfinished } from "../engine.js";
import { inStages, isExtra, mayRun, notRun, withDepth } from "../engine.js";
import { WORK_SECONDS } from "./limits.js";
import { Interrupted, Stopped, Subprocess } from "./subprocess.js";
import { afterWorking } from "./watchdog.js";

/** @import { Check, CodeScenario, Exercise, Failure, Language, Verdict } from "../engine.js" */

/** The code for one exercise, and the file that it came from. @typedef {{ file: string, exercise: Exercise, language: Language, code: string }} Work */
/** @typedef {import("../engine.js").Sides} Sides */
/**
 * @typedef {object} Limits
 * @property {number} [seconds] the time for all checks of one work. Those that it ends are undecided
 * @property {number} [depth] scales the budgets of the deep checks; by default, the variable SYNOD_DEPTH does
 * @property {number} [heap_mb] the memory of each process
 * @property {number} [cores] how many a work may use. From three on, a deep search has a second recorder
 */
/**
 * @typedef {object} GradeOptions
 * @property {string[]} [only] the names of the checks to run
 * @property {boolean} [extras] whether to run the extra checks; true by default
 * @property {AbortSignal} [signal] ends the grading after the run in progress
 * @property {(verdict: Verdict) => unknown} [onVerdict] the next check waits for it
 * @property {(progress: import("../engine.js").Progress) => void} [onProgress]
 */

/** The share of their budgets that the deep searches get. */
export function searchDepth() {
  const depth = Number(process.env.SYNOD_DEPTH || 1);
  if (depth > 0 && depth < Infinity) return depth;
  throw new Error(`SYNOD_DEPTH must be a number above 0. It is “${process.env.SYNOD_DEPTH}”.`);
}

/**
 * Returns the verdicts of each work, without their scenarios.
 * @param {Work[]} works
 * @param {Limits & { jobs?: number, extras?: boolean, onVerdict?: (work: number, verdict: Verdict) => unknown }} [options]
 * @returns {Promise<Verdict[]>[]}
 */
export function gradeAll(works, { jobs = availableParallelism(), extras, onVerdict, ...limits } = {}) {
  /** @type {((verdicts: Promise<Verdict[]>) => void)[]} */
  const settle = [];
  /** @type {Promise<Verdict[]>[]} */
  const results = works.map(() => new Promise((done) => settle.push(done)));
  for (const result of results) result.catch(() => {}); // the caller awaits them one at a time
  const queue = works.entries();
  const drain = async () => {
    const grader = new Grader({ ...limits, cores: Math.floor(jobs / works.length) });
    for (const [place, work] of queue) {
      const graded = grader.grade(work, { extras, onVerdict: (it) => onVerdict?.(place, withoutRuns(it)) });
      settle[place](graded.then((verdicts) => verdicts.map(withoutRuns)));
      await results[place].catch(() => {});
    }
    grader.stop();
  };
  for (let count = 0; count < Math.min(jobs, works.length); count++) void drain();
  return results;
}

/** @param {Verdict} verdict @returns {Verdict} */
const withoutRuns = ({ scenario: _scenario, example: _example, plan: _plan, ...verdict }) => verdict;

/** Grades one work at a time. Its processes serve the next work of the same file too. After one has been stopped, a new one takes over. */
export class Grader {
  /** @type {Subprocess | null} */
  #examiner = null;
  /** @type {Subprocess | null} */
  #recorder = null;
  /** The second recorder. It starts with the first search that can use it. @type {Subprocess | null} */
  #spare = null;
  #file = "";

  /** @param {Limits} [limits] */
  constructor({ seconds = WORK_SECONDS, depth = searchDepth(), heap_mb, cores = 1 } = {}) {
    this.seconds = seconds;
    this.depth = depth;
    this.heap_mb = heap_mb;
    this.cores = cores;
  }

  /** Returns the verdicts in the order of the exercise's checks. @param {Work} work @param {GradeOptions} [options] */
  async grade(
    { file, language, code, ...work },
    { only, extras = true, signal, onVerdict, onProgress } = {},
  ) {
    const whole = withDepth(work.exercise, this.depth);
    const isChosen = (/** @type {Check} */ check) =>
      only?.includes(check.name) ?? (extras || !isExtra(whole, check));
    const exercise = { ...whole, checks: whole.checks.filter(isChosen) };
    if (file !== this.#file) for (const recorder of [this.#recorder, this.#spare]) recorder?.stop();
    this.#file = file;
    signal?.throwIfAborted();
    await this.#start(language);
    const late = new AbortController();
    const pidsOf = () => this.#processes.map(({ pid }) => pid);
    const cancelLimit = afterWorking(this.seconds * 1000, pidsOf, () => {
      late.abort(new Interrupted(`The grader reached its time limit of ${this.seconds} s (--timeout).`));
      this.stop(late.signal.reason);
    });
    /** @type {Verdict[]} */
    const verdicts = [];
    try {
      for (const check of inStages(exercise)) {
        const verdict = mayRun(exercise, check, verdicts)
          ? await this.#check({ exercise, check, language, code }, { late: late.signal, signal, onProgress })
          : notRun(exercise, check, verdicts);
        verdicts.push(verdict);
        await onVerdict?.(verdict);
      }
    } finally {
      cancelLimit();
    }
    return exercise.checks.flatMap((check) => verdicts.filter(({ name }) => name === check.name));
  }

  /**
   * Returns a failing verdict with the harm that follows its broken rule, if a sequel finds one.
   * @param {Work} work
   * @param {Verdict} verdict
   * @returns {Promise<Verdict>}
   */
  async withHarm({ exercise, language, code }, verdict) {
    const { name, scenario, failure } = verdict;
    const check = exercise.checks.find((it) => it.name === name);
    // A search has looked for the harm already.
    if (!check || check.search || !scenario || failure?.kind !== "rule" || failure.harm) return verdict;
    await this.#start(language);
    const harmful = await this.#recorder?.ask({ task: "harm", given: { scenario, check, failure, code } });
    return harmful ? inLanguage({ ...verdict, ...harmful }, language) : verdict;
  }

  /**
   * Runs a scenario, and returns the states of its nodes. The first one is the root.
   * @param {Scenario} scenario @param {Language} language
   * @returns {Promise<Pick<import("../engine.js").State, "before" | "input" | "commands" | "dead">[]>}
   */
  async statesOf(scenario, language) {
    const ask = async () => {
      await this.#start(language);
      return /** @type {[] | null} */ (await this.#recorder?.ask({ task: "states", given: scenario }));
    };
    const states = await ask();
    if (states) return states;
    this.#recorder?.stop();
    return (await ask()) ?? [];
  }

  /**
   * Where a learner should look for their mistake.
   * @param {{ scenario: CodeScenario, failure: Failure }} failed
   * @param {Language} language
   */
  async placesOf(failed, language) {
    await this.#start(language);
    return /** @type {Failure["places"]} */ (await this.#recorder?.ask({ task: "places", given: failed }));
  }

  /** @param {Error} [why] */
  stop(why) {
    for (const process of this.#processes) process.stop(why);
  }

  get #processes() {
    return [this.#examiner, this.#recorder, this.#spare].flatMap((it) => (it?.isRunning ? it : []));
  }

  /** @param {Language} language */
  async #start(language) {
    if (!this.#examiner?.isRunning) this.#examiner = new Subprocess("examiner", false, this.heap_mb);
    this.#recorder = this.#recorderFor(language, this.#recorder);
    await Promise.all([this.#examiner.ready, this.#recorder.ready]);
  }

  /** Returns the given recorder if it can run the language, and else a new one. @param {Language} language @param {Subprocess | null} recorder */
  #recorderFor(language, recorder) {
    const isPython = language === "python";
    if (isPython && !recorder?.hasPython) recorder?.stop();
    return recorder?.isRunning ? recorder : new Subprocess("recorder", isPython, this.heap_mb);
  }

  /**
   * @param {import("../engine.js").Attempt} attempt
   * @param {Pick<GradeOptions, "signal" | "onProgress"> & { late: AbortSignal }} options
   */
  async #check(attempt, { late, signal, onProgress }) {
    const start = () => {
      for (const each of [signal, late]) each?.throwIfAborted();
      return this.#start(attempt.language);
    };
    const sides = /** @type {Sides} */ ({
      examine: (given) =>
        start().then(() => this.#examiner?.ask({ task: "examine", given }).catch(interrupt)),
      record: (given) => start().then(() => this.#recorder?.ask({ task: "record", given })),
      renewRecorder: () => this.#recorder?.stop(),
    });
    if (this.cores >= 3 && attempt.check.deep && attempt.check.steps)
      sides.spare = {
        record: async (given) => {
          await start();
          this.#spare = this.#recorderFor(attempt.language, this.#spare);
          return this.#spare.ask({ task: "record", given });
        },
        renewRecorder: () => this.#spare?.stop(),
      };
    // A process that cannot start is not the learner's fault. But the timer can also stop one that is starting.
    await Promise.resolve()
      .then(start)
      .catch((error) => late.aborted || Promise.reject(signal?.reason ?? error));
    const { check, language } = attempt;
    /** It stands, even if its run cannot be shrunk to the end. @type {Verdict | undefined} */
    let found;
    const onFind = (/** @type {Failure} */ failure) => (found = { name: check.name, passed: false, failure });
    try {
      return await relayCheck(sides, attempt, 1, { onProgress, onFind });
    } catch (error) {
      signal?.throwIfAborted();
      // The error may have damaged the interpreter or a simulator.
      if (!(error instanceof Stopped)) this.stop();
      return found ? inLanguage(found, language) : verdictAfter(check, /** @type {Error} */ (error), late);
    }
  }
}

/** The examiner runs none of the learner's code, so its errors are Synod's. @param {Error} error @returns {never} */
function interrupt(error) {
  if (error instanceof Interrupted) throw error;
  throw new Interrupted(`Synod could not judge a run. ${error.message.replace(/^Error: /, "")}`);
}

/** The verdict of a check that an error has ended. @param {Check} check @param {Error} error @param {AbortSignal} late */
function verdictAfter(check, error, late) {
  if (error instanceof Stopped) return unfinished(check, error.message);
  const cause = late.reason ?? error;
  if (cause instanceof Interrupted) return undecided(check, cause.message.trim().replace(/\.?$/, "."));
  return unfinished(check, `The check could not be run: ${error.message}`);
}
