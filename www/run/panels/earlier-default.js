// Says which default a scenario of format version 1 is played with, and offers the other one.

import { FIXED_DEFAULTS_VERSION } from "../links/share.js";
import { earlierDefault } from "../../wasm/simulator.js";
import { notice } from "../../lib/notices.js";

export class DefaultOffer {
  #shown = new AbortController();

  /** Removes the notice about the scenario that was opened before. */
  withdraw() {
    this.#shown.abort();
  }

  /**
   * Shows a notice if one of the scenarios has two meanings. Returns whether it did.
   * @param {Scenario[]} scenarios as they were stored; their protocols have been started
   * @param {number} now_ms the time that is shown, which may be after their end
   * @param {(scenarios: Scenario[]) => void} open opens the scenarios with the other default
   */
  show(scenarios, now_ms, open) {
    this.withdraw();
    const choices = scenarios.map((scenario) => choiceOf(scenario, now_ms));
    const choice = choices.find(Boolean);
    if (!choice) return false;
    const { option, value, played } = choice;
    const others = scenarios.map((scenario, k) =>
      choices[k]
        ? { ...scenario, options: { ...scenario.options, [option]: played ? !value : value } }
        : scenario,
    );
    const outcome = played
      ? `Its expected results need the earlier default, ${value}, so it plays with that.`
      : `It plays with today’s default, ${!value}. Its author may have seen a different run.`;
    const label = played ? "Use today’s default" : "Use the earlier default";
    this.#shown = new AbortController();
    addEventListener("hashchange", () => this.withdraw(), { signal: this.#shown.signal });
    notice(`This older run does not set the option ${option}, whose default has changed. ${outcome}`, {
      actions: [{ label, run: () => open(others) }],
      signal: this.#shown.signal,
    });
    return true;
  }
}

/** @param {Scenario} scenario @param {number} now_ms */
function choiceOf(scenario, now_ms) {
  if ((scenario.version ?? 1) >= FIXED_DEFAULTS_VERSION) return null;
  const atEnd = earlierDefault(scenario);
  // Expectations are about the scenario's own end, so a longer run is compared without them.
  const goesOn = !atEnd && now_ms > (scenario.until_ms ?? 0);
  return goesOn ? earlierDefault({ ...scenario, expect: undefined, until_ms: now_ms }) : atEnd;
}
