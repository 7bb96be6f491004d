// Runs checks in sandboxes of its own.

import { Sandbox, Stopped } from "../sandbox/sandbox.js";
import { relayCheck, unfinished } from "../engine.js";

/** Ends a check whose code the learner has edited meanwhile. */
class Outdated extends Error {}

/** Whether a limit on real time has stopped a node in a recorded run. In the nodes' own texts, quotes are escaped. @param {string | null} record */
const isLate = (record) => record?.includes('"unfinished":true');

export class Checker {
  /** They run the learner's code. Python has its own, because a check of JavaScript freezes the built-in objects. */
  sandboxes = { javascript: new Sandbox(), python: new Sandbox() };
  /** Computes the verdicts. The learner's code never runs there. */
  examiner = new Sandbox();

  /**
   * Returns null if the check ceases to be wanted. It then ends after the run in progress.
   * @param {import("../engine.js").Attempt} attempt
   * @param {() => boolean} isWanted
   * @param {Parameters<typeof relayCheck>[3] & { seed?: number }} [options] `seed` is the first one to run
   * @returns {Promise<import("../engine.js").Verdict | null>}
   */
  async run(attempt, isWanted, { seed, ...options } = {}) {
    const { check, language } = attempt;
    const sandbox = this.sandboxes[language];
    /** @type {import("../engine.js").Sides} */
    const sides = {
      examine: (given) => this.examiner.ask("examine", given),
      record: async (question) => {
        if (!isWanted()) throw new Outdated();
        await sandbox.load(language);
        if (!isWanted()) throw new Outdated();
        const record = await sandbox.ask("record", question);
        // A page cannot read its CPU time, so a few stalls of the machine can use up the second that JavaScript gets. Code
        // that hangs is late again. Python gets ten seconds for each input.
        const isRepeated = language === "javascript" && isLate(record) && isWanted();
        return isRepeated ? sandbox.ask("record", question) : record;
      },
      renewRecorder: () => sandbox.stop(),
    };
    try {
      return await relayCheck(sides, attempt, seed, options);
    } catch (error) {
      if (error instanceof Outdated) return null;
      const { message } = /** @type {Error} */ (error);
      if (error instanceof Stopped) return unfinished(check, message);
      // The error may have damaged the interpreter or a simulator.
      for (const each of [sandbox, this.examiner]) each.stop();
      return unfinished(check, `The check could not be run: ${message}`);
    }
  }

  /** The sandbox that runs the learner's code at the moment, if any. */
  get busySandbox() {
    return Object.values(this.sandboxes).find((each) => each.isDoing("record"));
  }
}
