// Measures one run of a program.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";

const SECONDS_MAX = 45;
const BYTES_MAX = 6 * 2 ** 30;

/** The most memory that a running process has had, in bytes. Only Linux reports it. @param {number} [pid] */
function peakBytes(pid) {
  try {
    return 1024 * Number(readFileSync(`/proc/${pid}/status`, "utf8").match(/VmHWM:\s*(\d+)/)?.[1] ?? 0);
  } catch {
    return 0;
  }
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
  let bytes = 0;
  const watch = setInterval(() => {
    bytes = Math.max(bytes, peakBytes(child.pid));
    if (bytes > BYTES_MAX) child.kill();
  }, 5);
  const [code] = await once(child, "exit").finally(() => clearInterval(watch));
  return { code, seconds: (performance.now() - start) / 1000, bytes };
}
