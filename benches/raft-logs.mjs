// `synod check` on long logs of a Raft, beside `wc -w`. SYNOD_PROGRAM may name a program that is already built. Fails only on a
// wrong verdict.
import { appendFileSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { measure, optimisedProgram } from "./histories/measure.mjs";

const NODES = [0, 1, 2, 3, 4];

/**
 * The lines of a correct run. Each leader commits 1,000 entries, and each node keeps its last 11 to 20.
 * @param {boolean} hasCommands
 */
function* states(hasCommands) {
  const termOf = (/** @type {number} */ index) => Math.ceil(index / 1000);
  for (let last = 1; ; last++) {
    const [term, snapshot] = [termOf(last), Math.max(0, 10 * Math.floor((last - 11) / 10))];
    const leader = term % NODES.length;
    const indexes = Array.from({ length: last - snapshot }, (_, k) => snapshot + k + 1);
    const log = indexes.map((index) => (hasCommands ? [termOf(index), `x=${index}`] : termOf(index)));
    for (const commit of [last - 1, last])
      for (const node of NODES.map((k) => (leader + k) % NODES.length)) {
        const role = node === leader ? "leader" : "follower";
        yield JSON.stringify({ node, nodes: 5, boot: "a", term, role, vote: leader, commit, snapshot, log });
      }
  }
}

const synod = optimisedProgram();
const folder = mkdtempSync(join(tmpdir(), "synod-bench-"));
const file = join(folder, "raft.log");
const mb = (/** @type {number} */ bytes) => `${Math.round(bytes / 1e6)} MB`;

/**
 * @param {number} count of lines
 * @param {boolean} hasCommands
 */
async function compareWithWc(count, hasCommands) {
  const lines = states(hasCommands);
  writeFileSync(file, "");
  for (let written = 0; written < count; written += 1000)
    appendFileSync(file, Array.from({ length: 1000 }, () => `${lines.next().value}\n`).join(""));
  const [ours, wc] = [await measure(synod, ["check", file]), await measure("wc", ["-w", file])];
  if (ours.code !== 0) process.exitCode = 1;
  console.log(
    `${count.toLocaleString("en")} lines ${hasCommands ? "with" : "without"} commands (${mb(statSync(file).size)}): ` +
      `exit code ${ours.code}, ${ours.seconds.toFixed(2)} s, ${mb(ours.bytes)}, ` +
      `${(ours.seconds / wc.seconds).toFixed(1)} times as long as wc -w`,
  );
  return ours.seconds;
}

try {
  for (const hasCommands of [false, true]) {
    const short = await compareWithWc(100_000, hasCommands);
    const long = await compareWithWc(1_000_000, hasCommands);
    console.log(`  Ten times the lines take ${(long / short).toFixed(1)} times as long`);
  }
} finally {
  rmSync(folder, { recursive: true });
}
