// Measures one run of a program.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

const SECONDS_MAX = 45;
const BYTES_MAX = 6 * 2 ** 30;

/** The program that SYNOD_PROGRAM names, or else a new build. */
export function optimisedProgram() {
  if (process.env.SYNOD_PROGRAM) return process.env.SYNOD_PROGRAM;
  const env = { ...process.env, SYNOD_PAGE: "none" };
  execFileSync("cargo", ["build", "--quiet", "--release", "--bin", "synod"], { env, stdio: "inherit" });
  return join(process.env.CARGO_TARGET_DIR ?? "target", "release", "synod");
}

/** A number from the status of a process, or 0 if it has ended. @param {number} pid @param {string} field */
function statusOf(pid, field) {
  try {
    return Number(readFileSync(`/proc/${pid}/status`, "utf8").match(`${field}:\\s*(\\d+)`)?.[1] ?? 0);
  } catch {
    return 0;
  }
}

/**
 * Returns a function that measures the peak memory of a process and its children, in bytes. `synod check` works in a child.
 * Only Linux reports it.
 * @param {number} parent
 */
function memoryMeter(parent) {
  const family = [parent];
  const seen = new Set();
  return () => {
    for (const pid of process.platform === "linux" ? readdirSync("/proc").map(Number) : []) {
      if (!seen.has(pid) && statusOf(pid, "PPid") === parent) family.push(pid);
      seen.add(pid);
    }
    return family.reduce((sum, pid) => sum + 1024 * statusOf(pid, "VmHWM"), 0);
  };
}

/**
 * Runs a program. Its `code` is null if it was stopped for its time or its memory.
 * @param {string} program @param {string[]} args
 * @returns {Promise<{ code: number | null, seconds: number, bytes: number }>}
 */
export async function measure(program, args) {
  const start = performance.now();
  // The speed of `wc -w` depends on the locale.
  const env = { ...process.env, LC_ALL: "C.UTF-8" };
  const child = spawn(program, args, { env, stdio: "ignore", timeout: 1000 * SECONDS_MAX });
  const peakBytes = memoryMeter(child.pid ?? -1);
  let bytes = 0;
  const watch = setInterval(() => {
    bytes = Math.max(bytes, peakBytes());
    if (bytes > BYTES_MAX) child.kill();
  }, 5);
  const [code] = await once(child, "exit").finally(() => clearInterval(watch));
  return { code, seconds: (performance.now() - start) / 1000, bytes };
}
