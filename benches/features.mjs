// Times each feature through each interface that has it, on a usual input and on one ten times as large.
// `node benches/features.mjs [WORD...]` takes only the rows with one of these words. It needs a built dist/, and
// SYNOD_PROGRAM may name a CLI that is already built.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withBrowser } from "../tools/browser.js";
import { FEATURES } from "./features/list.mjs";
import { timeInBrowser } from "./features/web.mjs";
import { measure, optimisedProgram } from "./histories/measure.mjs";

/** @typedef {{ ms: number, longestMs?: number }} Timing */

const words = process.argv.slice(2);
const cli = optimisedProgram();
const folder = mkdtempSync(join(tmpdir(), "synod-bench-"));

/** @param {string[]} args @returns {Promise<Timing>} */
async function timeCli(args) {
  const { code, seconds } = await measure(cli, args);
  if (code !== 0) throw new Error(`exit code ${code}`);
  return { ms: 1000 * seconds };
}

/** @param {() => unknown} work @returns {Promise<Timing>} */
async function timeCall(work) {
  const start = performance.now();
  await work();
  return { ms: performance.now() - start };
}

/** @param {number | undefined} ms */
const cell = (ms) => (ms === undefined ? "" : Math.round(ms).toLocaleString("en"));

/**
 * Prints the row of one feature and interface.
 * @param {import("./features/list.mjs").Feature} feature
 * @param {string} through
 * @param {(input: import("./features/list.mjs").Input) => Promise<Timing>} time
 */
async function printRow({ name, size, make, events, ending = "txt" }, through, time) {
  const title = `${name.replace("#", `${cell(size)} and ${cell(10 * size)}`)} | ${through}`;
  if (words.length > 0 && !words.some((word) => title.includes(word))) return;
  /** @param {number} count @param {number} [seed] */
  const timeAt = async (count, seed) => {
    const [content, file] = [(await make?.(count, seed)) ?? "", join(folder, `input.${ending}`)];
    writeFileSync(file, content);
    return time({ count, text: typeof content === "string" ? content : "", file });
  };
  try {
    // The first call loads and compiles the code. It has another seed, because PBFT remembers the signatures of its last run.
    if (through === "npm") await timeAt(size, 1);
    const [usual, large] = [await timeAt(size), await timeAt(10 * size)];
    const longest = [usual, large].map(({ longestMs }) => cell(longestMs)).filter(Boolean);
    const eventsAt = async (/** @type {number} */ count) =>
      Number(await events?.(String(await make?.(count))));
    const growth = events
      ? ` for ${cell((await eventsAt(10 * size)) / (await eventsAt(size)))} times the events`
      : "";
    const ratio = (large.ms / usual.ms).toFixed(1) + growth;
    console.log(`| ${title} | ${cell(usual.ms)} | ${cell(large.ms)} | ${ratio} | ${longest.join("; ")} |`);
  } catch (error) {
    console.log(`| ${title} | ${String(error).split("\n")[0]} |`);
    process.exitCode = 1;
  }
}

console.log(
  "| feature | through | usual, ms | large, ms | ratio | longest task, ms |\n|---|---|---|---|---|---|",
);
await withBrowser(async (browser, address) => {
  for (const feature of FEATURES) {
    const { web, args, call } = feature;
    if (web) await printRow(feature, "web app", (input) => timeInBrowser(browser, address, web, input));
    if (args) await printRow(feature, "CLI", (input) => timeCli(args(input)));
    if (call) await printRow(feature, "npm", (input) => timeCall(() => call(input)));
  }
}).finally(() => rmSync(folder, { recursive: true }));
