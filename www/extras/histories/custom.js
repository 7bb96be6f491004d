// Gets the history of a run with a learner's code. The checker's worker must not run that code, so the page uses the
// sandbox.

import { DataFile } from "../../lib/data/file.js";
import { withSimulation, prepareRun, startRuns } from "../../wasm/simulator.js";

/** The custom scenario in a text, or null if the text is anything else. @param {string} text @returns {Scenario | null} */
export function customScenarioIn(text) {
  if (!text.includes('"custom"')) return null; // Leave the parsing of a large history to the worker.
  try {
    const document = JSON.parse(text);
    const isCustom = document.protocol === "custom" && !("history" in document);
    return isCustom ? new DataFile("", text).read() : null;
  } catch {
    return null; // The worker reports syntax errors, and a field that appears twice.
  }
}

/** @param {Scenario} scenario @param {number} [until_ms] */
export async function customHistory(scenario, until_ms = scenario.until_ms ?? 5000) {
  const shown = { ...scenario, until_ms };
  await startRuns("custom");
  await prepareRun(shown);
  return withSimulation("custom", shown, (simulation) => {
    simulation.seek_ms(until_ms);
    const { history, model, violations } = simulation.report();
    if (violations.length > 0 && history.every(({ return_ms }) => return_ms === null))
      throw new Error(`No request was answered, and ${violations[0].text}`);
    return JSON.stringify({ history, model });
  });
}
