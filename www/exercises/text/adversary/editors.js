// The hands of the adversary of a shared text, for handlers and for the class. All messages are held until it delivers them.

import { duration } from "../../../lib/format.js";
import { range } from "../../judge/generators/script.js";
import { RunEnded } from "../../judge/search/run-ended.js";

/** @typedef {import("../../judge/search/live-run.js").LiveRun} LiveRun */
/** @typedef {import("../../judge/search/live-run.js").Packet} Packet */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../monitor/letters.js").Keystroke} Keystroke */

const LATIN = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
/** Further letters come from Unicode's block of 20,992 Chinese characters. */
const CHINESE = 0x4e00;
const ANSWER_MS = 1000;
const AGREEMENT_MS = 10_000;
/** Handlers choose the receiver of a copy. Their timer fires at most so often, until it is the right one. */
const TIMEOUTS_MAX = 12;
/** Handlers may need several messages for one exchange. */
const REPLIES_MAX = 4;
export const DAY_MS = 86_400_000;

/** Whether a message is an edit that its author sends. All others count as copies. @param {Pick<Packet, "step" | "message">} packet */
export const isEdit = ({ step, message }) => step.kind === "request" && message.type !== "sync";

export class Editors {
  /** How many new letters have been handed out. */
  typed = 0;
  /** Decides which edits are held. The others are lost. @type {(packet: Packet) => boolean} */
  keeps = () => true;
  /** Gets each message just before it is delivered. @type {(packet: Packet) => void} */
  onDelivery = () => {};
  /** The messages that are held since the latest action began. @type {Packet[]} */
  #fresh = [];
  /** The link on which a copy is wanted. Other copies that a timer sends are lost. */
  #wanted = "";

  /** @param {LiveRun} run @param {boolean} isClass */
  constructor(run, isClass) {
    this.run = run;
    this.isClass = isClass;
    this.sites = range(run.nodes);
    run.route = (packet) => this.#fateOf(packet);
    run.wait(1);
  }

  /** @param {Packet} packet @returns {import("../../judge/search/live-run.js").Fate} */
  #fateOf(packet) {
    const { from, to, step } = packet;
    const isKept = isEdit(packet)
      ? this.keeps(packet)
      : step.kind !== "timer" || this.#wanted === `${from} ${to}`;
    if (isKept) this.#fresh.push(packet);
    return isKept ? "hold" : "drop";
  }

  /** Returns the messages that an action causes. @param {() => void} act */
  #causedBy(act) {
    this.#fresh = [];
    act();
    const packets = this.#fresh;
    this.#fresh = [];
    this.#endIfWrong();
    return packets;
  }

  /** @returns {import("../monitor/letters.js").TextWatcher} */
  get #monitor() {
    return this.run.monitor;
  }

  /** A wrong text ends the run, once a client has seen it. */
  #endIfWrong() {
    const step = this.#monitor.wrong?.step;
    if (!step) return;
    if (step.replies.length === 0) this.run.request(step.node, "read");
    this.run.wait(3);
    throw new RunEnded();
  }

  /** @param {number} node */
  textOf(node) {
    return this.#monitor.lettersOf(node);
  }

  /** A word of letters that nobody has typed yet. @param {number} length */
  newWord(length) {
    const letterOf = (/** @type {number} */ at) => LATIN[at] ?? String.fromCodePoint(CHINESE + at);
    return range(length)
      .map(() => letterOf(this.typed++))
      .join("");
  }

  /** Waits for the answer, and returns the messages that the request causes. @param {number} node @param {Json} op */
  ask(node, op, arrivesTwice = false) {
    const { run } = this;
    return this.#causedBy(() => {
      const request = run.request(node, op, 0);
      if (arrivesTwice) run.repeatRequest();
      const rule = `A node answers within ${duration(ANSWER_MS)}, even if it is offline.`;
      run.demand(() => request.replies.length > 0, ANSWER_MS, {
        rule,
        what: `an answer from node ${node}`,
        request,
      });
      run.wait(1);
    });
  }

  /** Returns the edits, which are held. @param {number} node @param {Keystroke[]} keystrokes */
  edit(node, keystrokes) {
    if (this.isClass && keystrokes.length > 1) return this.ask(node, { edits: keystrokes });
    return keystrokes.flatMap((it) => this.ask(node, typeof it === "number" ? { erase: it } : { type: it }));
  }

  /** Handlers show their text only to a client. @param {number} node */
  read(node) {
    if (!this.isClass) this.ask(node, "read");
  }

  /** Returns the replies, which are held. With `keepsCopy`, the messages can be delivered again. @param {Packet[]} packets */
  deliver(packets, keepsCopy = false) {
    const { run } = this;
    return this.#causedBy(() => {
      for (const packet of packets) {
        this.onDelivery(packet);
        if (keepsCopy) run.repeat(packet);
        else run.release(packet);
      }
      if (keepsCopy) run.settle(10);
    });
  }

  /** @param {Packet[]} packets */
  lose(packets) {
    for (const packet of packets) this.run.discard(packet);
  }

  /** Lets a node send a copy of its document, and returns the messages, which are held. @param {number} from @param {number} to */
  copy(from, to) {
    if (this.isClass) return this.ask(from, { sync: to });
    this.#wanted = `${from} ${to}`;
    /** @type {Packet[]} */
    let packets = [];
    for (let tries = 0; tries < TIMEOUTS_MAX && packets.length === 0; tries++)
      packets = this.#causedBy(() => this.run.timeout(from));
    this.#wanted = "";
    return packets;
  }

  /** One node merges the document of another. Its reply is lost. @param {number} from @param {number} to */
  merge(from, to) {
    this.lose(this.deliver(this.copy(from, to)));
  }

  /** Two nodes merge each other's documents. @param {number} from @param {number} to */
  exchange(from, to) {
    let packets = this.copy(from, to);
    for (let replies = 0; replies < REPLIES_MAX && packets.length > 0; replies++)
      packets = this.deliver(packets);
  }

  /** @param {number} node */
  restart(node) {
    this.#causedBy(() => this.run.restart(node));
    this.read(node);
  }

  /** Sets a node's clock ahead. @param {number} node @param {number} ms */
  age(node, ms) {
    this.run.skew(node, ms);
    this.run.wait(1);
  }

  /** Each node gets all edits through copies. */
  gather() {
    const [hub, ...others] = this.run.random.shuffled(this.sites);
    for (const node of others.slice(1)) this.merge(node, hub);
    for (const node of others.slice(0, 1)) this.exchange(node, hub);
    for (const node of others.slice(1)) this.merge(hub, node);
  }

  /** Handlers send their own copies, so they must also come to the same text on their own. */
  demandAgreement() {
    if (this.isClass) return;
    const { run, sites } = this;
    run.calm();
    let steps = -1;
    const agree = () => {
      if (steps === run.steps.length) return false;
      steps = run.steps.length;
      return new Set(sites.map((node) => this.textOf(node).join(""))).size === 1;
    };
    const rule = `Once no more messages are lost, all nodes come to the same text within ${duration(AGREEMENT_MS)}.`;
    run.demand(agree, AGREEMENT_MS, { rule, what: "the same text on all nodes" });
    for (const node of sites) this.read(node);
  }
}
