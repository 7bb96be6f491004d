// The channel between the tabs of one browser, and what can be made to go wrong on it.

/** Browsers join the tabs of one site. A page that was opened as a file belongs to none. */
export const IS_FILE = globalThis.location?.protocol === "file:";

/** How often each thing happens to a message of a hostile channel, and how long it is kept at most. */
const HOSTILE = { drop: 0.3, duplicate: 0.2, delayMs: 1200 };

/**
 * It can be made hostile: both what is said and what is heard is then lost, doubled, and kept back for so
 * different times that it comes in another order.
 */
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
