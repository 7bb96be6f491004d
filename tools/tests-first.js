// `./build.sh serve` leaves the processor to `./build.sh test`. A low priority is not enough: Linux can share the cores equally
// between terminals, whatever the priorities within each.
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { target } from "./needs.js";
import { Steps, say } from "./run.js";

/** Holds an empty file for each run of the tests, named by the ID of its process. */
const RUNS = join(target, "serve", "test-runs");
const POLL_MS = 500;

/** Holds back the server's background work until this process ends. */
export function announceTests() {
  mkdirSync(RUNS, { recursive: true });
  writeFileSync(join(RUNS, `${process.pid}`), "");
  process.on("exit", () => forget(`${process.pid}`));
}

/** @param {string} pid */
const forget = (pid) => rmSync(join(RUNS, pid), { force: true });

/** A killed run leaves its file behind. @param {string} pid */
function isAlive(pid) {
  try {
    return process.kill(Number(pid), 0);
  } catch {
    forget(pid);
    return false;
  }
}

const areTestsRunning = () => existsSync(RUNS) && readdirSync(RUNS).some(isAlive);

/**
 * Takes a step in the background. If tests begin, ends the step, and repeats it after them.
 * Pausing it would keep Cargo's locks, which the tests may need.
 * @param {string} what
 * @param {(step: import("./run.js").Step) => Promise<void>} work
 * @param {() => boolean} [isUrgent] whether it must run even beside tests
 * @returns {Promise<void>}
 */
export async function betweenTests(what, work, isUrgent = () => false) {
  const mustWait = () => areTestsRunning() && !isUrgent();
  if (mustWait()) say(`${what} waits until the tests have ended.`);
  while (mustWait()) await setTimeout(POLL_MS);
  let isInterrupted = false;
  await new Steps(1, { isBackground: true })
    .take(what, (step) => {
      const watch = setInterval(() => {
        isInterrupted ||= mustWait();
        if (isInterrupted) step.interrupt();
      }, POLL_MS);
      return work(step).finally(() => clearInterval(watch));
    })
    .catch((error) => (isInterrupted ? betweenTests(what, work, isUrgent) : Promise.reject(error)));
}
