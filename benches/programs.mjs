// How long `synod test` takes to find each bug of a Raft program, with ordinary seeds and with `--hunt`.
// `node benches/programs.mjs [bug…]`. A search gives up after SYNOD_SECONDS, by default 240, so all bugs can take hours.
// SYNOD_PROGRAM names a built `synod`. SYNOD_RAFT names a Raft in Python whose first argument plants a bug, and whose
// opening comment lists the bugs.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { buildProgram } from "../tools/program.js";

const SECONDS = Number(process.env.SYNOD_SECONDS ?? 240);
const SEED = process.env.SYNOD_SEED ?? "1";
const RAFT = resolve(process.env.SYNOD_RAFT ?? "tests/data/raft-with-planted-bugs.py");
/** The bugs that show only after a restart. */
const NEEDS_KILL = /forget|persisted|durable|no-disk/;

process.env.SYNOD_PAGE = "none";
const program = resolve(
  process.env.SYNOD_PROGRAM ?? (await buildProgram(["build", "--release", "--bin", "synod"])),
);

/** @param {string} command @param {string[]} args */
const outputOf = (command, args) => execFileSync(command, args, { encoding: "utf8" });

/** @returns {{ bug: string, node: string[] }[]} */
function subjects() {
  // `python3` may be a version manager's script, which starts slowly.
  const python = outputOf("python3", ["-c", "import sys; print(sys.executable)"]).trim();
  const comment = existsSync(RAFT) ? readFileSync(RAFT, "utf8").split('"""')[1] : "";
  if (!comment) console.log(`${RAFT} is missing, so only Synod's own Raft is tested.`);
  const planted = [...comment.matchAll(/^([a-z-]+) {2,}/gm)];
  const mutants = [...outputOf(program, ["list", "raft"]).matchAll(/^ +raft (\w+) +/gm)];
  return [
    ...planted.map(([, bug]) => ({ bug, node: [python, "--", "-B", RAFT, bug] })),
    ...mutants.map(([, bug]) => ({ bug, node: [program, "--", "node", "raft", "--mutant", bug] })),
  ];
}

/** Runs one test. The store's folder goes with it. @param {string[]} args @param {number} [timeout] */
function test(args, timeout) {
  const cwd = mkdtempSync(join(tmpdir(), "synod-bench-"));
  const start = performance.now();
  const { status, stdout } = spawnSync(program, ["test", ...args], { cwd, timeout, encoding: "utf8" });
  const seconds = (performance.now() - start) / 1000;
  rmSync(cwd, { recursive: true });
  return { status, stdout, seconds };
}

/** @param {ReturnType<typeof test>} ended */
function timeToFailure({ status, seconds }) {
  if (status === 1) return seconds.toFixed(1);
  return status === 0 || seconds >= SECONDS ? "none" : `exit ${status}`;
}

/** @param {{ bug: string, node: string[] }} subject */
function measure({ bug, node }) {
  const nemesis = NEEDS_KILL.test(bug) ? "partition,kill" : "partition";
  // Half of an odd number is no quorum even for this mutant.
  const nodes = bug === "half_quorum" ? "4" : "3";
  const flags = ["-w", "lin-kv", "--node-count", nodes, "--nemesis", nemesis, "--seed", SEED];
  const [bin, unshrunk] = [
    ["--bin", ...node],
    ["--shrink-limit", "0"],
  ];
  const seeds = ["--rate", "30", "--concurrency", "4n", "--test-count", "1000000"];
  const ordinary = test([...flags, ...seeds, ...unshrunk, ...bin], SECONDS * 1000);
  const hunt = [...flags, "--hunt", `${SECONDS}`];
  const hunted = test([...hunt, ...unshrunk, ...bin]);
  const cells = [timeToFailure(ordinary), timeToFailure(hunted)];
  if (hunted.status !== 1) return cells;
  // The same seed gives the same find again.
  const shrunk = test([...hunt, ...bin]);
  const requests = /^Shrunk to (\d+)/m.exec(shrunk.stdout)?.[1] ?? "all";
  return [...cells, Math.max(0, shrunk.seconds - hunted.seconds).toFixed(1), requests];
}

/** @param {string} name @param {string[]} cells */
const row = (name, cells) => name.padEnd(28) + cells.map((cell) => cell.padStart(14)).join("");

const wanted = process.argv.slice(2);
console.log(row("bug", ["seeds, s", "--hunt, s", "shrinking, s", "requests"]));
for (const subject of subjects().filter(({ bug }) => wanted.length === 0 || wanted.includes(bug)))
  console.log(row(subject.bug, measure(subject)));
