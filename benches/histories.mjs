// `synod check` on long files, beside the crate `adya` for transactions and beside `wc -w` for registers.
// SYNOD_PROGRAM and SYNOD_ADYA may name programs that are already built. Fails only on a wrong verdict of Synod.
import { execFileSync } from "node:child_process";
import { appendFileSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { registers, transactions } from "./histories/made.mjs";
import { measure, optimisedProgram } from "./histories/measure.mjs";

const TARGET = process.env.CARGO_TARGET_DIR ?? "target";
const VERDICTS = ["valid", "invalid", "unknown"];

function installAdya() {
  const root = join(TARGET, "peers");
  const options = ["--quiet", "--locked", "--no-default-features", "--root", root];
  execFileSync("cargo", ["install", "adya@0.1.0", ...options], { stdio: "inherit" });
  return join(root, "bin", "adya");
}

const synod = optimisedProgram();
const adya = process.env.SYNOD_ADYA ?? installAdya();
const folder = mkdtempSync(join(tmpdir(), "synod-bench-"));
const file = join(folder, "history.edn");

const mib = (/** @type {number} */ bytes) => (bytes > 0 ? `${Math.round(bytes / 2 ** 20)} MiB` : "? MiB");
const times = (/** @type {number} */ ratio) => `${ratio > 0 ? ratio.toFixed(1) : "?"} times`;
const cost = (/** @type {{ seconds: number, bytes: number }} */ run) =>
  `${run.seconds.toFixed(2)} s, ${mib(run.bytes)}`;

/** Writes the file, and returns its size. @param {string} title @param {Iterable<string>} lines */
function write(title, lines) {
  writeFileSync(file, "");
  const pending = [];
  for (const line of lines) if (pending.push(line) === 1000) appendFileSync(file, pending.splice(0).join(""));
  appendFileSync(file, pending.join(""));
  const { size } = statSync(file);
  console.log(`${title} (${mib(size)})`);
  return size;
}

/** @param {number} expected the exit code */
async function measureSynod(expected) {
  const run = await measure(synod, ["check", file]);
  if (run.code !== expected) {
    console.error(`synod ended with ${run.code}, expected ${expected}`);
    process.exitCode = 1;
  }
  console.log(`  synod  ${cost(run)}`);
  return run;
}

/** Both programs check for strict serializability. @param {Parameters<typeof transactions>} load */
async function compareWithAdya(...[count, isolation]) {
  const expected = isolation === "serializable" ? 0 : 1;
  const title = `${count.toLocaleString("en")} transactions, isolation: ${isolation}, ${VERDICTS[expected]}`;
  write(title, transactions(count, isolation));
  const ours = await measureSynod(expected);
  const theirs = await measure(adya, ["check", file]);
  const verdict = theirs.code === null ? "stopped without a verdict" : (VERDICTS[theirs.code] ?? "an error");
  const ratio = `${theirs.code === null ? "more than " : ""}${times(theirs.seconds / ours.seconds)}`;
  console.log(`  adya   ${cost(theirs)}, ${verdict}. Synod is ${ratio} as fast`);
  return ours;
}

/** @param {string} name @param {number} values */
async function compareWithWc(name, values) {
  const size = write(`1,000,000 operations on registers, ${name}`, registers(1_000_000, values));
  const ours = await measureSynod(0);
  const { seconds } = await measure("wc", ["-w", file]);
  console.log(
    `  wc -w  ${seconds.toFixed(2)} s. Synod takes ${times(ours.seconds / seconds)} as long, ` +
      `and ${times(ours.bytes / size)} the file's size`,
  );
}

try {
  await compareWithWc("unique values", Infinity);
  await compareWithWc("five values", 5);
  for (const isolation of /** @type {const} */ (["serializable", "snapshot", "none"])) {
    const short = await compareWithAdya(100_000, isolation);
    const long = await compareWithAdya(1_000_000, isolation);
    console.log(
      `  Ten times the transactions take Synod ${times(long.seconds / short.seconds)} as long, ` +
        `and ${times(long.bytes / short.bytes)} the memory`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
