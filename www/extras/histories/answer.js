// Checks a history, the folder of a test, or the history of a scenario. The checker's worker calls this.

import { checkFolder, judge } from "../../wasm/check.js";
import { DataFile } from "../../lib/data/file.js";
import { counted, listed } from "../../lib/format.js";
import { TITLES } from "../../run/catalog/titles.js";
import { simulate, startRuns } from "../../wasm/simulator.js";

/**
 * A history as text, with the bytes of its file and the folder of its test if it has them.
 * @typedef {object} Text
 * @property {string} text
 * @property {Uint8Array} [bytes]
 * @property {import("./folder.js").Surroundings | null} [folder]
 * @property {import("../../pkg/check").CheckOptions} [options]
 */
/** A history, or a scenario whose history to check. @typedef {Text | { scenario: Scenario, until_ms?: number }} Question */

const NOTES_MAX = 20;

/**
 * The checker's module must be loaded. Throws if the history is invalid.
 * @param {Question} question
 * @param {(done: number) => void} [progress] gets the part of the work that is done, from 0 to 1
 * @returns {Promise<{ judgement: Judgement, scenario?: Scenario, text?: string }>} `text` is the history of a scenario that
 *   was not given as text
 */
export async function answer(question, progress) {
  if (!("text" in question)) return judgeScenario(question.scenario, question.until_ms, { progress });
  // The checker gets the file's bytes, so that its messages can name the encoding.
  const { text, bytes, folder } = question;
  const options = { ...question.options, progress };
  if (folder) {
    const { name, history, files } = folder;
    return { judgement: checkFolder(name, { ...files, [history]: bytes ?? text }, options, history) };
  }
  const scenario = scenarioIn(text);
  if (!scenario) return { judgement: judge(bytes ?? text, options) };
  return { ...(await judgeScenario(scenario, undefined, options)), text: undefined };
}

/** @param {Scenario} scenario @param {number | undefined} until_ms @param {Text["options"]} options */
async function judgeScenario(scenario, until_ms, options) {
  const { text, notes = [] } = await historyOf(scenario, until_ms);
  const judgement = judge(text, options);
  judgement.notes.push(
    ...notes.map((note) => ({ kind: /** @type {const} */ ("skipped"), text: `${note}.` })),
  );
  return { judgement, scenario, text };
}

/** Returns the scenario in a text, if it is one. @param {string} text @returns {Scenario | undefined} */
function scenarioIn(text) {
  if (!text.trimStart().startsWith("{")) return undefined;
  let document;
  try {
    document = JSON.parse(text);
  } catch {
    return undefined; // The checker reports syntax errors.
  }
  return "protocol" in document && !("history" in document)
    ? new DataFile("The scenario", text).read()
    : undefined;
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
