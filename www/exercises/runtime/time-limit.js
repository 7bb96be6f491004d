// The last guard against code that hangs. All other limits count, so that the machine does not change a verdict. These
// limits read real time, and grow on a slow or busy machine.

/** A limit measures the machine's speed each time that this much real time has been spent, in milliseconds. */
const PERIOD_MS = 250;
/** One measurement must be long enough for other programs to get their turns on the core. */
const MEASURE_MS = 40;
const SAMPLE = Array.from({ length: 100 }, (_, term) => ({ type: "append", term }));
/** A machine at full speed copies the sample this often in a millisecond. */
const COPIES_PER_MS = 20;
/** Even the slowest machine must stop an endless loop in the end. */
const SPEED_MIN = 0.02;

export const machine = {
  /** The share of full speed at which this thread runs now, up to 1. */
  speed() {
    const start = Date.now();
    let [copies, took] = [0, 0];
    for (; took < MEASURE_MS; took = Math.abs(Date.now() - start), copies++)
      JSON.parse(JSON.stringify(SAMPLE));
    return Math.min(1, Math.max(SPEED_MIN, copies / took / COPIES_PER_MS));
  },
};

export class TimeLimit {
  /** The real time since the last measurement. */
  #recent_ms = 0;
  #left_ms;

  /** @param {number} ms the limit on a machine at full speed */
  constructor(ms) {
    this.#left_ms = ms;
  }

  /**
   * Adds real time, and returns whether the limit is reached. A long time counts only in part, because the machine may
   * have stalled or slept.
   * @param {number} ms
   */
  spend(ms) {
    this.#recent_ms += Math.min(ms, PERIOD_MS);
    if (this.#recent_ms >= PERIOD_MS && this.#left_ms > 0) {
      this.#left_ms -= this.#recent_ms * machine.speed();
      this.#recent_ms = 0;
    }
    return this.#left_ms <= 0;
  }
}

/** Limits the time that a node's loops take for one input. It sends heartbeats meanwhile, so that the error can name the loop. */
export class LoopTimer {
  /** @type {TimeLimit | null} */
  #limit = null;
  #read_ms = 0;

  /** @param {number} ms @param {() => void} onBeat */
  constructor(ms, onBeat) {
    this.ms = ms;
    this.onBeat = onBeat;
  }

  /** @param {number} [ms] the limit for the next input */
  reset(ms = this.ms) {
    this.ms = ms;
    this.#limit = null;
  }

  /** The first call after a reset starts the timer. */
  isOver() {
    if (this.#limit?.spend(Date.now() - this.#read_ms)) return true;
    this.#limit ??= new TimeLimit(this.ms);
    this.onBeat();
    this.#read_ms = Date.now();
    return false;
  }
}

/** How long a worker may send no heartbeat. Python sends none while it imports a module. @param {boolean} hasPython */
export const silenceLimit = (hasPython) => (hasPython ? 8000 : 3000);
/** A watchdog adds to the silence at this interval. */
export const TICK_MS = PERIOD_MS;
export const ENDLESS =
  "The code ran for seconds without finishing, and was stopped. So the run could not finish. Look for an endless loop.";
/** Ends the error of a node that has reached a limit on real time. */
export const UNFINISHED = "so the run could not finish";
