// Checks one history in a worker, so that the page stays responsive. The page cancels by terminating the worker.

import { historyFormats, judge, started } from "../../wasm/check.js";
import { counted, listed } from "../../lib/format.js";
import { TITLES } from "../../run/titles.js";
import { simulate, startRuns } from "../../wasm/simulator.js";

/**
 * A history as text, with the bytes of its file if it has one; or a scenario whose history to check.
 * @typedef {{ text: string, bytes?: Uint8Array, options?: import("../../pkg/check").CheckOptions }} Text
 * @typedef {Text | { scenario: Scenario, until_ms?: number }} Question
 */

const NOTES_MAX = 20;

/** Tells the page how much of the work is done. @param {number} done from 0 to 1 */
const progress = (done) => postMessage({ done });

addEventListener("message", async (/** @type {MessageEvent<Question>} */ { data }) => {
  try {
    await started();
  } catch {
    return postMessage(null); // The checker could not be fetched.
  }
  try {
    const { scenario, until_ms } = "text" in data ? { scenario: scenarioIn(data.text) } : data;
    const { text, notes = [] } = scenario
      ? await historyOf(scenario, until_ms)
      : { text: "text" in data ? data.text : "" };
    // Give the checker the file's bytes, so that its messages can name the encoding.
    const bytes = "text" in data && text === data.text ? data.bytes : undefined;
    const judgement = judge(bytes ?? text, { ...("text" in data && data.options), progress });
    judgement.notes.push(
      ...notes.map((note) => ({ kind: /** @type {const} */ ("skipped"), text: `${note}.` })),
    );
    // Return the text only for a scenario: otherwise the page already has it.
    postMessage({ judgement, scenario, text: "text" in data ? undefined : text });
  } catch (error) {
    const { message, path, found, expected } = /** @type {Partial<import("./judge.js").CheckError>} */ (
      error ?? {}
    );
    postMessage({
      error: { message: String(message ?? error), path, found, expected, formats: historyFormats() },
    });
  }
});

/** Returns the scenario in a text, if it is one. @param {string} text @returns {Scenario | undefined} */
function scenarioIn(text) {
  if (!text.trimStart().startsWith("{")) return undefined;
  let document;
  try {
    document = JSON.parse(text);
  } catch {
    return undefined; // The checker reports syntax errors.
  }
  return "protocol" in document && !("history" in document) ? document : undefined;
}

/**
 * Plays a scenario. Returns its history as text, and the notes on its script.
 * @param {Scenario} scenario @param {number} [until_ms]
 * @returns {Promise<{ text: string, notes?: string[] }>}
 */
async function historyOf(scenario, until_ms) {
  const { protocol = "" } = scenario;
  if (!Object.hasOwn(TITLES, protocol)) {
    const found = JSON.stringify(protocol);
    const expected = listed(Object.keys(TITLES), "or");
    throw Object.assign(new Error("no such protocol"), { path: "protocol", found, expected });
  }
  await startRuns(protocol);
  const run = simulate(protocol, scenario);
  const { until_ms: end = 0, script = [] } = run.scenario();
  run.advance_ms(until_ms ?? end);
  const { history, model, notes } = run.report();
  const later = until_ms === undefined ? script.filter(({ at_ms }) => at_ms > end).length : 0;
  const unplayed = `The run ends at ${end} ms, before ${counted(later, "entry", "entries")} of its script`;
  return {
    text: JSON.stringify({ history, model }),
    notes: [...(later > 0 ? [unplayed] : []), ...notes.slice(0, NOTES_MAX)],
  };
}
