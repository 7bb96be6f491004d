// The grader's limits on time. They count ticks of a timer, so the time in which the grader is suspended does not count. On
// Linux, neither does the time in which a process waits for a core, so a busy machine does not change a verdict.
import { readFileSync } from "node:fs";
import { TICK_MS, TimeLimit } from "../runtime/time-limit.js";

/** Linux counts a thread's time in these units. */
const JIFFY_MS = 10;
const [RUNNABLE, SLEEPING] = ["R", "S"];

/** Notices a process that stays silent. Without /proc, the limit grows with the load. */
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
      const { state, cpu_ms } = thread;
      // A process that is suspended, or waits for the disk, does not hang. After a late tick, heartbeats may wait unread.
      if (state === RUNNABLE) silent_ms += Math.min(TICK_MS, cpu_ms - (before ?? cpu_ms));
      else if (state === SLEEPING) silent_ms += TICK_MS;
      before = cpu_ms;
      if (silent_ms >= limit_ms) this.onSilence();
    }, TICK_MS);
  }

  stop() {
    clearInterval(this.#timer);
  }
}

/**
 * Calls `onEnd` once some processes have worked for a time. Returns a function that cancels this.
 * @param {number} limit_ms
 * @param {() => (number | undefined)[]} pidsOf processes can come and go
 * @param {() => void} onEnd
 */
export function afterWorking(limit_ms, pidsOf, onEnd) {
  /** @type {Map<number | undefined, number>} */
  const before = new Map();
  let left_ms = limit_ms;
  const timer = setInterval(() => {
    let [used_ms, isRunnable] = [0, false];
    for (const pid of pidsOf()) {
      const thread = mainThreadOf(pid);
      if (!thread) continue;
      used_ms += thread.cpu_ms - (before.get(pid) ?? thread.cpu_ms);
      isRunnable ||= thread.state === RUNNABLE;
      before.set(pid, thread.cpu_ms);
    }
    left_ms -= isRunnable ? Math.min(TICK_MS, used_ms) : TICK_MS;
    if (left_ms > 0) return;
    clearInterval(timer);
    onEnd();
  }, TICK_MS);
  return () => clearInterval(timer);
}

/** Returns null where there is no /proc. @param {number | undefined} pid */
function mainThreadOf(pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/task/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return { state: fields[0], cpu_ms: (Number(fields[11]) + Number(fields[12])) * JIFFY_MS };
  } catch {
    return null;
  }
}
