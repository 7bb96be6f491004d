// The relay's budgets, on loopback and beside Yjs's server: `./build.sh bench relay`, about two minutes.
// QUICK=1 only tries a small load. SYNOD_PROGRAM may name a program that is already built.
// Fails if Synod loses an update or shows a wrong text. A missed budget is only reported.
import { execFileSync } from "node:child_process";
import { availableParallelism, cpus, tmpdir } from "node:os";
import { buildProgram } from "../tools/program.js";
import { leadClass } from "./relay/lecture.mjs";
import { measure } from "./relay/load.mjs";
import { openLongText } from "./relay/long-text.mjs";
import { startSynod } from "./relay/synod.mjs";
import { YJS_FOLDER, startYjs } from "./relay/yjs.mjs";

const IS_QUICK = Boolean(process.env.QUICK);
const TYPING = { rooms: IS_QUICK ? 3 : 100, members: 10, writers: 10, seconds: IS_QUICK ? 1 : 20 };
const LECTURE = { rooms: 1, members: IS_QUICK ? 11 : 301, writers: 1, seconds: IS_QUICK ? 1 : 10 };
const BUDGET = { delayMs: 100, memoryMib: 300, openMs: 2000 };
/** A busier generator adds its own queue to the delays. */
const UTILIZATION_MAX = 0.8;
const DURATION_MAX_MS = 360_000;

const count = (/** @type {number} */ value) => value.toLocaleString("en");
const ms = (/** @type {number} */ value) => `${value.toFixed(1)} ms`;

/** @param {string} budget @param {boolean} isMet */
function judge(budget, isMet) {
  if (!IS_QUICK) console.log(`    budget, ${budget}: ${isMet ? "met" : "MISSED"}`);
}

/** @param {string} name @param {import("./relay/load.mjs").Server} server @param {import("./relay/load.mjs").Load} load */
async function report(name, server, load) {
  const result = await measure(server, load).finally(server.stop);
  const { expected, delivered, wrong, delayMs, memoryMib, generator } = result;
  console.log(
    `  ${name}: median ${ms(delayMs.median)}, 99 % ${ms(delayMs.p99)}, longest ${ms(delayMs.max)}, ${memoryMib.toFixed(0)} MiB`,
  );
  console.log(`    ${count(delivered)} of ${count(expected)} delivered, ${wrong} wrong`);
  console.log(
    `    generator: ${(100 * generator.utilization).toFixed(0)} % busy, 99 % sent within ${ms(generator.lagMs.p99)}`,
  );
  if (generator.utilization > UTILIZATION_MAX)
    console.log("    The generator was too busy, so these delays are only upper bounds.");
  return result;
}

/** @param {import("./relay/load.mjs").Load} load */
async function reportSynod(load) {
  const { expected, delivered, wrong, delayMs, memoryMib } = await report("Synod", await startSynod(), load);
  const isComplete = delivered === expected && wrong === 0;
  if (!isComplete) process.exitCode = 1;
  judge(`99 % within ${BUDGET.delayMs} ms`, isComplete && delayMs.p99 <= BUDGET.delayMs);
  judge(`under ${BUDGET.memoryMib} MiB`, memoryMib < BUDGET.memoryMib);
}

process.env.SYNOD_PAGE = "none"; // The relay serves dist, so the program needs no page of its own.
process.env.SYNOD_PROGRAM ||= await buildProgram(["build", "--release", "--bin", "synod"]);
execFileSync("npm", ["ci", "--prefer-offline", "--silent"], { cwd: YJS_FOLDER, stdio: "inherit" });
setTimeout(() => {
  throw new Error(`The benchmark has not ended within ${DURATION_MAX_MS / 1000} s.`);
}, DURATION_MAX_MS).unref();

console.log(`${availableParallelism()} cores of ${cpus()[0]?.model}; the servers store below ${tmpdir()}`);
console.log(
  `${count(TYPING.rooms * TYPING.members)} connections in ${TYPING.rooms} rooms, each typing twice a second for ${TYPING.seconds} s`,
);
await reportSynod(TYPING);
await report("Yjs, in memory", await startYjs({ stores: false }), TYPING);
await report("Yjs, with LevelDB", await startYjs({ stores: true }), TYPING);

console.log(`One lecturer and ${LECTURE.members - 1} followers, two steps a second for ${LECTURE.seconds} s`);
await reportSynod(LECTURE);
const { steps, votes } = await leadClass(LECTURE.members - 1);
console.log(`  With the page's own code: all got ${steps} steps, and the lecturer counted ${votes} votes`);

const opened = await openLongText({ repeats: IS_QUICK ? 1 : 5 });
if (opened) {
  console.log(`A text with ${count(opened.edits)} edits, from its link until a new browser profile shows it`);
  console.log(`  median ${ms(opened.ms.median)}, longest ${ms(opened.ms.max)}`);
  judge(`within ${BUDGET.openMs} ms`, opened.ms.max <= BUDGET.openMs);
} else console.log("Left out: the recording automerge-paper is missing. See docs/internals/testing.md.");
