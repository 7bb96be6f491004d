// Notices a process that stays silent. On Linux, the time in which it waits for a core does not count, so a busy machine does
// not change a verdict. Elsewhere, the limit grows with the load.
import { readFileSync } from "node:fs";
import { TICK_MS, TimeLimit } from "../runtime/time-limit.js";

/** Linux counts a thread's time in these units. */
const JIFFY_MS = 10;

export class Watchdog {
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;

  /** @param {number | undefined} pid @param {() => void} onSilence */
  constructor(pid, onSilence) {
    this.pid = pid;
    this.onSilence = onSilence;
  }

  /** Starts counting from zero. @param {number} limit_ms */
  start(limit_ms) {
    this.stop();
    const limit = new TimeLimit(limit_ms);
    let silent_ms = 0;
    /** @type {number | undefined} */
    let before;
    this.#timer = setInterval(() => {
      const thread = mainThreadOf(this.pid);
      if (!thread) return void (limit.spend(TICK_MS) && this.onSilence());
      const { isRunnable, cpu_ms } = thread;
      silent_ms += isRunnable ? cpu_ms - (before ?? cpu_ms) : TICK_MS;
      before = cpu_ms;
      if (silent_ms >= limit_ms) this.onSilence();
    }, TICK_MS);
  }

  stop() {
    clearInterval(this.#timer);
  }
}

/** Returns null where there is no /proc. @param {number | undefined} pid */
function mainThreadOf(pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/task/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return { isRunnable: fields[0] === "R", cpu_ms: (Number(fields[11]) + Number(fields[12])) * JIFFY_MS };
  } catch {
    return null;
  }
}
