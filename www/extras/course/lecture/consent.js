// Asks a student whether the lecturer's code may run. The question ends when the lecturer moves on.

import { CODE_DECLINED } from "../../../lib/notices.js";
import { codeOf, confirmCode } from "../../../exercises/sandbox/trust.js";

export class Consent {
  /** The code that the student has refused to run. @type {string | null} */
  refused = null;
  /** @type {{ code: string, question: AbortController } | null} */
  asked = null;

  /** Throws unless the scenario may run. It does not ask again about refused code. @param {Scenario} scenario */
  async require(scenario) {
    const [code, question] = [codeOf(scenario), new AbortController()];
    if (code === this.refused) throw new Error(CODE_DECLINED);
    this.asked = { code, question };
    try {
      await confirmCode(scenario, question.signal);
    } catch (error) {
      if (!question.signal.aborted) this.refused = code;
      throw error;
    } finally {
      this.asked = null;
    }
  }

  /** Closes the question if none of these runs has its code. @param {{ scenario: Scenario }[]} runs */
  limitTo(runs) {
    const { asked } = this;
    if (asked && !runs.some(({ scenario }) => codeOf(scenario) === asked.code)) asked.question.abort();
  }
}
