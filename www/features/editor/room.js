// Syncs the tabs that edit one text. A tab that lacks operations asks for them. A tab that has them
// answers after a short random wait, unless another tab answers first. Tabs never forward messages,
// and no tab has a special role.

import { packMessage, readMessage } from "./message.js";
import { countOf, missingFrom } from "./version.js";

/** @typedef {import("./annotations.js").Entry} Entry */
/** @typedef {import("./message.js").Message} Message */
/** @typedef {import("./message.js").Cursors} Cursors */
/** @typedef {import("./wire.js").Wire} Wire */

/** The heartbeat interval. A heartbeat carries the tab's version, which is enough to repair any loss. */
const HEARTBEAT_MS = 2000;
/** A silent tab is pinged after SILENCE_MS, and counts as gone GRACE_MS later. */
const SILENCE_MS = 4500;
const GRACE_MS = 2500;
/** The longest random delay before an answer. It keeps all tabs from answering at once. */
const ANSWER_MS = 40;
/** Missing operations may still be on their way. We ask after this delay, with exponential backoff. */
const ASK_MS = 300;
const ASK_MAX_MS = 2400;
const CURSOR_MS = 40;
const FOREIGN_MS = 8000;
/** Operations younger than this may still be on their way. */
const TRAVEL_MS = 1000;
/** The maximum number of peers. The room ignores further tabs. */
const PEERS_MAX = 64;
/** Tabs that enter within this time get one common response. */
const HERE_MS = 5;
/**
 * The maximum number of times to send the same annotations to a tab. Another version of Synod may never accept them.
 */
const RESENDS_MAX = 8;

/**
 * @typedef {object} Peer
 * @property {Person} person
 * @property {Cursors} cursors
 * @property {Uint8Array} version
 * @property {Uint8Array} ours a recent version of ours, for comparison with the peer's; `oursAt` is its time
 * @property {number} oursAt
 * @property {number} lacks how many operations of `ours` the peer lacks
 * @property {boolean} wasFirst whether the peer was in the room before this tab
 * @property {number} heard
 * @property {number} pinged when we pinged it; 0 if no ping is pending
 * @property {number} resends how often we have sent it all annotations since either digest changed
 * @property {string} digests the two digests at that time
 */

/**
 * Timers and random numbers, which tests replace.
 * @typedef {object} Clock
 * @property {() => number} now
 * @property {(run: () => void, ms: number) => unknown} after
 * @property {(handle: unknown) => void} cancel
 * @property {() => number} random
 */

/** @type {Clock} */
const REAL_CLOCK = {
  now: () => performance.now(),
  after: (run, ms) => setTimeout(run, ms),
  cancel: (handle) => clearTimeout(/** @type {number} */ (handle)),
  random: () => Math.random(),
};

export class Room {
  /** @type {Wire | null} */
  wire = null;
  /** @type {Map<string, Peer>} */
  peers = new Map();
  /** @type {Cursors} */
  cursors = [];
  counts = { sent: 0, received: 0, garbage: 0, foreign: 0 };
  /** When the last message from another version of Synod arrived. */
  foreignAt = -Infinity;
  /** Pending timers, by purpose. @type {Map<string, unknown>} */
  timers = new Map();
  askMs = ASK_MS;
  /** How many operations we had made when we last restored a version. */
  reverted = 0;
  /** The last known `reverted` count of each other replica. @type {Map<string, number>} */
  reverts = new Map();

  /**
   * @param {object} parts
   * @param {string} parts.name the replica's name
   * @param {TextReplica} parts.text
   * @param {Person} parts.person
   * @param {(changes: Uint8Array, from: string) => void} parts.apply throws if the bytes are invalid
   * @param {() => void} parts.onChange called when the peers or their versions have changed
   * @param {(person: Person) => void} parts.onRevert called when another tab has restored a version
   * @param {import("./annotations.js").Annotations} parts.annotations
   * @param {() => void} [parts.onPoint] called when our own cursors have moved
   * @param {Clock} [parts.clock]
   */
  constructor({ name, text, person, apply, onChange, onRevert, onPoint, annotations, clock = REAL_CLOCK }) {
    this.name = name;
    this.text = text;
    this.person = person;
    this.apply = apply;
    this.onChange = onChange;
    this.onPoint = onPoint;
    this.onRevert = onRevert;
    this.annotations = annotations;
    this.clock = clock;
  }

  /** @param {Wire} wire */
  enter(wire) {
    this.leave();
    this.wire = wire;
    wire.onMessage = (data) => this.receive(data);
    this.say("hello");
    this.beat();
  }

  /** Sends `bye`, closes the channel and forgets the peers. */
  leave() {
    if (!this.wire) return;
    this.post({ kind: "bye" });
    this.wire.close();
    this.wire = null;
    for (const purpose of this.timers.keys()) this.cancel(purpose);
    this.peers.clear();
    this.onChange();
  }

  /**
   * Starts a timer, unless one with this purpose is pending.
   * @param {string} purpose
   * @param {number} ms
   * @param {() => void} run
   */
  later(purpose, ms, run) {
    if (this.timers.has(purpose)) return;
    const timer = this.clock.after(() => {
      this.timers.delete(purpose);
      run();
    }, ms);
    this.timers.set(purpose, timer);
  }

  /** @param {string} purpose */
  cancel(purpose) {
    this.clock.cancel(this.timers.get(purpose));
    this.timers.delete(purpose);
  }

  /** Broadcasts this tab's latest edits. @param {Uint8Array} changes */
  share(changes) {
    if (changes.length > 0) this.post({ kind: "changes", changes });
  }

  /** @param {Cursors} cursors */
  point(cursors) {
    this.cursors = cursors;
    this.onPoint?.();
    this.later("cursors", CURSOR_MS, () => this.post({ kind: "cursors", cursors: this.cursors }));
  }

  /** @param {Person} person */
  rename(person) {
    this.person = person;
    this.say("here");
  }

  announceRevert() {
    this.reverted = countOf(this.text.version(), this.name);
    this.say("here");
  }

  /** The largest number of operations that one peer has and we lack. */
  get behind() {
    return Math.max(0, ...[...this.peers.values()].map(({ version }) => this.text.behind(version)));
  }

  /** How many of our operations a peer lacks although they had time to arrive. */
  get lagging() {
    return Math.max(0, ...[...this.peers.values()].map(({ lacks }) => lacks));
  }

  // Sending.

  /**
   * Broadcasts our version. `hello` also asks for the peers and for missing operations, as after entering or sleeping.
   * @param {"hello" | "here"} kind
   * @param {Entry[]} [entries] annotations that others may lack
   */
  say(kind, entries) {
    if (!this.wire) return;
    const { person, cursors, reverted, annotations } = this;
    const { digest } = annotations;
    this.post({ kind, version: this.text.version(), person, cursors, reverted, digest, entries });
  }

  /** @param {Omit<Message, "from">} message */
  post(message) {
    if (!this.wire) return;
    this.counts.sent++;
    this.wire.post(packMessage({ ...message, from: this.name }));
  }

  beat() {
    const now = this.clock.now();
    for (const [name, peer] of this.peers) {
      if (now - peer.heard < SILENCE_MS) continue;
      if (peer.pinged === 0) {
        peer.pinged = now;
        this.post({ kind: "ping", to: name });
      } else if (now - peer.pinged >= GRACE_MS) {
        this.peers.delete(name);
        this.onChange();
      }
    }
    this.say("here");
    if (this.lacking) this.ask();
    if (this.foreignAt > -Infinity && !this.foreign) this.onChange();
    this.later("beat", HEARTBEAT_MS, () => this.beat());
  }

  /** Whether a tab of another version of Synod has sent a message recently. */
  get foreign() {
    return this.clock.now() - this.foreignAt < FOREIGN_MS;
  }

  get lacking() {
    return this.text.heldBack > 0 || this.behind > 0;
  }

  /** Asks for missing operations after a delay, unless they have arrived by then. */
  ask() {
    this.later("ask", this.askMs * (1 + this.clock.random()), () => {
      if (!this.lacking) return;
      this.askMs = Math.min(2 * this.askMs, ASK_MAX_MS);
      this.say("hello");
    });
  }

  /** Sends a peer the operations that it lacks, after a random delay. @param {string} to */
  answer(to) {
    this.later(`answer ${to}`, this.clock.random() * ANSWER_MS, () => {
      const peer = this.peers.get(to);
      if (!peer || this.text.ahead(peer.version) === 0) return;
      const version = this.text.version();
      this.post({ kind: "missing", to, version, changes: this.text.changesSince(peer.version) });
    });
  }

  // Receiving.

  /** @param {unknown} data */
  receive(data) {
    const message = readMessage(data);
    if (message === "garbage" || message === "foreign") {
      this.counts[message]++;
      if (message === "foreign") this.foreignAt = this.clock.now();
      return this.onChange();
    }
    if (message.from === this.name) return;
    this.counts.received++;
    try {
      this.hear(message);
    } catch {
      // The shape is right but the bytes are invalid. The text has not changed.
      this.counts.garbage++;
    }
    this.onChange();
  }

  /** @param {Message} message */
  hear(message) {
    const { kind, from, to, version, changes, entries, digest } = message;
    if (kind === "bye") {
      this.peers.delete(from);
      this.cancel(`answer ${from}`);
      return;
    }
    if (version) this.text.behind(version); // throws if the version is invalid
    const known = this.note(message);
    if (kind === "hello" || (kind === "ping" && to === this.name))
      this.later("here", HERE_MS, () => this.say("here"));
    if (kind === "hello" && version && this.text.ahead(version) > 0) this.answer(from);
    if (changes) this.apply(changes, from);
    if (entries) void this.annotations.merge(entries);
    if (digest !== undefined) this.compare(from, digest);
    if (!this.lacking) this.askMs = ASK_MS;
    // Another tab has sent `to` everything that we could send, so cancel our response.
    if (kind === "missing" && version && this.text.ahead(version) === 0) this.cancel(`answer ${to}`);
    // The sender's `hello` was lost, or the sender slept so long that we dropped it.
    if (!known && kind !== "hello" && kind !== "here") this.post({ kind: "ping", to: from });
    if (this.lacking) this.ask();
  }

  /**
   * Sends all annotations to a tab whose digest differs. That tab does the same, so both end up with all entries.
   * @param {string} from
   * @param {number} digest
   */
  compare(from, digest) {
    const peer = this.peers.get(from);
    const ours = this.annotations.digest;
    if (!peer || ours === digest) return;
    const both = `${ours} ${digest}`;
    if (peer.digests !== both) [peer.digests, peer.resends] = [both, 0];
    if (peer.resends++ < RESENDS_MAX) this.say("here", this.annotations.all());
  }

  /** Updates the sender's peer record. Returns false if the sender is unknown. @param {Message} message */
  note({ kind, from, person, cursors, version, reverted }) {
    const now = this.clock.now();
    let peer = this.peers.get(from);
    if (!peer && person && version) {
      if (this.peers.size >= PEERS_MAX) throw new Error("too many people");
      const ours = { ours: this.text.version(), oursAt: now, lacks: 0 };
      peer = {
        person,
        cursors: [],
        version,
        ...ours,
        wasFirst: kind === "here",
        heard: now,
        pinged: 0,
        resends: 0,
        digests: "",
      };
      this.peers.set(from, peer);
    }
    if (!peer) return false;
    peer.heard = now;
    peer.pinged = 0;
    if (person) peer.person = person;
    if (cursors) peer.cursors = cursors;
    if (reverted !== undefined) {
      // A tab that joined after the restore needs no notice.
      const known = this.reverts.get(from) ?? countOf(this.text.version(), from);
      this.reverts.set(from, Math.max(known, reverted));
      if (reverted > known) this.onRevert(peer.person);
    }
    if (version) {
      peer.version = version;
      const lacks = missingFrom(version, peer.ours);
      if (lacks < peer.lacks) peer.lacks = lacks;
      if (now - peer.oursAt >= TRAVEL_MS)
        [peer.lacks, peer.ours, peer.oursAt] = [lacks, this.text.version(), now];
    }
    return true;
  }
}
