// How long `synod test` takes for each challenge of Gossip Glomers, in virtual and in real time.
// `node benches/challenges.mjs [challenge…]`. All of them take about ten minutes. SYNOD_PROGRAM names a built `synod`, and
// SYNOD_NODE a solution to use instead of our nodes in Python.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const CHALLENGES = ["1", "2", "3a", "3b", "3c", "3d", "3e", "4", "5a", "5b", "5c", "6a", "6b", "6c"];
/** The node for each challenge's number. */
const NODES = ["echo", "unique_ids", "broadcast", "counter", "kafka", "txn"];

function build() {
  const env = { ...process.env, SYNOD_PAGE: "none" };
  execFileSync("cargo", ["build", "--quiet", "--release", "--bin", "synod"], { env, stdio: "inherit" });
  return join(process.env.CARGO_TARGET_DIR ?? "target", "release/synod");
}

const program = resolve(process.env.SYNOD_PROGRAM ?? build());

/**
 * @param {string} challenge
 * @param {"virtual" | "real"} clock
 */
function measure(challenge, clock) {
  const node = process.env.SYNOD_NODE ?? `crates/harness/tests/nodes/${NODES[parseInt(challenge) - 1]}.py`;
  const flags = ["--challenge", challenge, "--seed", "1", "--shrink-limit", "0", "--bin", resolve(node)];
  if (clock === "real") flags.push("--real-time");
  const cwd = mkdtempSync(join(tmpdir(), "synod-bench-"));
  const start = performance.now();
  const { status, stdout, stderr, error } = spawnSync(program, ["test", ...flags], { cwd, encoding: "utf8" });
  const seconds = (performance.now() - start) / 1000;
  rmSync(cwd, { recursive: true });
  if (error || !stdout.includes(`of ${clock} time`)) throw error ?? new Error(stdout + stderr);
  return { seconds, note: status === 0 ? "" : `  exit code ${status} in ${clock} time` };
}

/** @param {string[]} cells */
const row = (cells) => cells.map((cell) => cell.padStart(14)).join("");

console.log(row(["challenge", "virtual, s", "real, s", "real/virtual"]));
for (const challenge of process.argv.length > 2 ? process.argv.slice(2) : CHALLENGES) {
  const [virtual, real] = [measure(challenge, "virtual"), measure(challenge, "real")];
  const figures = [virtual.seconds, real.seconds, real.seconds / virtual.seconds];
  console.log(row([challenge, ...figures.map((figure) => figure.toFixed(1))]) + virtual.note + real.note);
}
