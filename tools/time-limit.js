// Makes a test that hangs fail within three minutes, in the default suite. Each test runner needs another means:
//
// - Node runs each file in a process of its own. `--test-timeout` is a timer of one test, which an endless loop blocks, and
//   it does not end a process that a server keeps open. So each process first starts a thread that will kill it.
// - Cargo has no limit. So it starts each test program through this file: `node tools/time-limit.js MS PROGRAM ARGS`.
// - Playwright's timeout is a timer in the test's own thread, which an endless loop blocks. A second thread watches that one.
//
// Two cases remain. Playwright has no limit while it loads the files. And Node names a file that hangs, but then still waits
// for it if a child process has inherited its output.
import { spawnSync } from "node:child_process";
import { Worker, isMainThread } from "node:worker_threads";

export const HANG_MS = 170_000;

/**
 * Returns Cargo's arguments that give each test program a time limit.
 * @param {number} ms
 */
export const cargoLimit = (ms) => [
  "--config",
  `target.'cfg(all())'.runner=${JSON.stringify([process.execPath, import.meta.filename, `${ms}`])}`,
];

/**
 * Returns Node's arguments that give each file of tests a time limit.
 * @param {number} ms
 */
export function nodeLimit(ms) {
  const code = `import { limitFile } from ${JSON.stringify(import.meta.url)}; limitFile(${ms});`;
  return [`--import=data:text/javascript,${encodeURIComponent(code)}`];
}

/** A test's own workers inherit those arguments, and need no second limit. @param {number} ms */
export const limitFile = (ms) => isMainThread && killAfter(ms);

const WATCHDOG = `
  const { parentPort, workerData } = require("node:worker_threads");
  const timer = setTimeout(() => {
    require("node:fs").writeSync(2, workerData.message);
    process.kill(process.pid, "SIGKILL");
  }, workerData.ms);
  parentPort.on("message", () => timer.refresh());
`;

/**
 * Starts a thread that kills this process after some time. A message to it starts that time again.
 * @param {number} ms
 */
function killAfter(ms) {
  const message = `\n${process.argv[1]} hangs: it was stopped after ${ms / 1000} s\n`;
  const watchdog = new Worker(WATCHDOG, { eval: true, workerData: { ms, message }, execArgv: [] });
  watchdog.unref();
  return watchdog;
}

/**
 * Kills this process if its main thread is blocked for too long.
 * @param {number} ms
 */
export function killIfBlocked(ms) {
  const watchdog = killAfter(ms);
  setInterval(() => watchdog.postMessage(null), ms / 100).unref();
}

if (import.meta.main) {
  const [ms, program, ...args] = process.argv.slice(2);
  const { status, signal, error } = spawnSync(program, args, {
    stdio: "inherit",
    timeout: Number(ms),
    killSignal: "SIGKILL",
  });
  if (error && signal) console.error(`\n${program} hangs: it was stopped after ${Number(ms) / 1000} s`);
  else if (status === null) console.error(`\n${program}: ${error?.message ?? signal}`);
  process.exitCode = status ?? 1;
}
