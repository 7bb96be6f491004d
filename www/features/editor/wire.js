// The channel between the tabs of one browser, with optional faults.

/** Browsers connect the tabs of one origin. A page that was opened as a file has no origin. */
export const IS_FILE = globalThis.location?.protocol === "file:";
/** Whether the tabs of this page can exchange messages. */
export const CAN_SYNC = !IS_FILE && "BroadcastChannel" in globalThis;

/** The probability of each fault on a hostile channel, and the longest delay. */
const HOSTILE = { drop: 0.3, duplicate: 0.2, delayMs: 1200 };

/** A hostile channel drops, duplicates, delays and reorders messages in both directions. */
export class Wire {
  hostile = false;
  closed = false;
  counts = { dropped: 0, duplicated: 0 };
  /** @type {(data: unknown) => void} */
  onMessage = () => {};

  /**
   * @param {Pick<BroadcastChannel, "postMessage" | "onmessage" | "close">} channel
   * @param {{ random?: () => number, later?: (run: () => void, ms: number) => void }} [choices]
   */
  constructor(channel, { random = Math.random, later = (run, ms) => void setTimeout(run, ms) } = {}) {
    this.channel = channel;
    this.random = random;
    this.later = later;
    channel.onmessage = ({ data }) => this.pass(() => this.onMessage(data));
  }

  /** @param {object} message */
  post(message) {
    this.pass(() => this.channel.postMessage(message));
  }

  /** @param {() => void} deliver */
  pass(deliver) {
    if (!this.hostile) return deliver();
    if (this.random() < HOSTILE.drop) {
      this.counts.dropped++;
      return;
    }
    const copies = this.random() < HOSTILE.duplicate ? 2 : 1;
    this.counts.duplicated += copies - 1;
    for (let copy = 0; copy < copies; copy++)
      this.later(() => this.closed || deliver(), this.random() * HOSTILE.delayMs);
  }

  close() {
    this.closed = true;
    this.channel.close();
  }
}
