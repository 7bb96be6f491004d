// `synod analyse` in the npm package. It has the options, the output and the exit codes of the native command.

import { createReadStream, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { counted } from "../lib/format.js";
import { escapeControls } from "../lib/text.js";
import { checkOutput, jsonFormat } from "../system/output.js";
import { built } from "./built.js";

/** @import { Finding } from "../wasm/position-types" */
/** @typedef {{ json?: boolean, reading?: string, run?: string, runs?: string }} Options */

/** `TEXT_MAX` of src/position/limits.rs. */
const TEXT_KB = 64;
const SCENARIO = jsonFormat(
  "a scenario",
  ({ protocol, script }) => typeof protocol === "string" && Array.isArray(script),
);

/**
 * Returns the exit code. Throws if the input cannot be read.
 * @param {string} protocol @param {string} file @param {Options} options
 */
export async function analyseCommand(protocol, file, options) {
  try {
    return await analyse(protocol, file, options);
  } catch (cause) {
    // The message may have the name of a file.
    throw new Error(messageOf(cause).split("\n").map(escapeControls).join("\n"), { cause });
  }
}

/** @param {string} protocol @param {string} file @param {Options} options */
async function analyse(protocol, file, { json, reading, run, runs }) {
  const { analysis, words, scenarioOf } = await analyseFile(protocol.toLowerCase(), file, reading);
  if (!analysis.decided) {
    const to = run === undefined ? process.stdout : process.stderr;
    to.write(json ? `${JSON.stringify(analysis)}\n` : words);
    return 3;
  }
  const code = analysis.possible === false ? 1 : 0;
  /** @type {Finding[]} */
  const withRuns = analysis.findings.filter((/** @type {Finding} */ finding) => finding.has_run);
  if (run !== undefined) {
    for (const note of analysis.notes) console.error(`Note: ${note}`);
    if (code) console.error("No run leads to this position, so none can be shown.");
    return code || printRun(run, withRuns, scenarioOf);
  }
  process.stdout.write(json ? `${JSON.stringify(analysis)}\n` : words);
  return (runs !== undefined && (await writeRuns(runs, file, withRuns, scenarioOf))) || code;
}

/** @param {string} protocol @param {string} file @param {string} [reading] the number of the chosen one */
async function analyseFile(protocol, file, reading) {
  const module = readFileSync(new URL("position_bg.wasm", built("../pkg/")));
  const wasm = await import("../pkg/position.js");
  wasm.initSync({ module });
  const name = file === "-" ? "standard input" : escapeControls(file);
  if (file !== "-" && !existsSync(file)) throw new Error(`${name}: there is no such file`);
  try {
    const text = wasm.decode(await bytesOf(file === "-" ? process.stdin : createReadStream(file)));
    const source = { protocol, text };
    if (reading !== undefined) source.text = chosenText(text, wasm.readings(source), reading);
    /** Builds a scenario as JSON. If that fails, it prints why. @param {Finding} finding */
    const scenarioOf = ({ id, question }) => {
      try {
        return `${JSON.stringify(wasm.buildRun(source, question).scenario, null, 2)}\n`;
      } catch (error) {
        console.error(`${id}: ${messageOf(error)}`);
        return null;
      }
    };
    return { analysis: wasm.analyse(source), words: wasm.inWords(source), scenarioOf };
  } catch (cause) {
    throw new Error(`${name}: ${messageOf(cause)}`, { cause });
  }
}

/** A text without doubts is its own first reading. @param {string} text @param {{ text: string }[]} readings @param {string} number */
function chosenText(text, readings, number) {
  const all = readings.length > 0 ? readings : [{ text }];
  const chosen = all[Number(number) - 1];
  if (!chosen) throw new Error(`there is no reading ${number}. This text has ${all.length}.`);
  return chosen.text;
}

/** Does not read the rest of an input that is too long. @param {AsyncIterable<Buffer>} input */
async function bytesOf(input) {
  let bytes = Buffer.alloc(0);
  for await (const chunk of input) {
    bytes = Buffer.concat([bytes, chunk]);
    // UTF-16 takes two bytes for a letter, and two for its mark.
    if (bytes.length > 2 * TEXT_KB * 1024 + 2) throw new Error(`The text is longer than ${TEXT_KB} KB.`);
  }
  return bytes;
}

const messageOf = (/** @type {unknown} */ error) => (error instanceof Error ? error.message : String(error));

/** @param {string} id @param {Finding[]} findings @param {(finding: Finding) => string | null} scenarioOf */
function printRun(id, findings, scenarioOf) {
  const finding = findings.find((finding) => finding.id === id);
  const ids = findings.map((finding) => finding.id).join(", ") || "none";
  if (!finding) throw new Error(`there is no run \`${id}\`. This position has: ${ids}`);
  const scenario = scenarioOf(finding);
  process.stdout.write(scenario ?? "");
  return scenario ? 0 : 3;
}

/** @param {string} folder @param {string} input @param {Finding[]} findings @param {(finding: Finding) => string | null} scenarioOf */
async function writeRuns(folder, input, findings, scenarioOf) {
  const pathOf = (/** @type {Finding} */ { id }) => join(folder, `${id}.json`);
  for (const finding of findings) await checkOutput(pathOf(finding), SCENARIO, input === "-" ? [] : [input]);
  let written = 0;
  for (const finding of findings) {
    const scenario = scenarioOf(finding);
    if (!scenario) continue;
    mkdirSync(folder, { recursive: true });
    writeFileSync(pathOf(finding), scenario);
    written++;
  }
  console.error(`Wrote ${counted(written, "scenario")} into ${escapeControls(folder)}.`);
  return written < findings.length ? 3 : 0;
}
