// A connection to one room of a relay. It encrypts what it sends, checks what it receives, and reconnects by itself.
// Each time it connects, it loads the whole log again, because the relay may have been restored from a backup. But it
// downloads only the entries that it lacks.

import { sha256 } from "@noble/hashes/sha2.js";
import {
  FrameReader,
  PART_BYTES,
  Requests,
  haveFrame,
  messagesOf,
  pingFrame,
  signalFrame,
} from "./frames.js";
import { RoomLog } from "./log.js";
import { NewerFormatError, seal, unseal } from "./seal.js";
import { Socket } from "./socket.js";

/** @typedef {import("./frames.js").EntryFrame} EntryFrame */
/** @typedef {{ from: number, isWriter: boolean }} Sender */
/** How much of a log has arrived. @typedef {{ bytes: number, total: number }} Progress */
/**
 * `missing`: the relay lacks the room, and this reader waits for it. The last three states are final.
 * @typedef {"connecting" | "open" | "offline" | "refused" | "missing" | "replaced" | "deleted" | "closed"} State
 */
/**
 * @typedef {object} RoomOptions
 * @property {string} relay the relay's address, with a slash at its end
 * @property {import("./keys.js").Keys} keys
 * @property {number} [lifetime] the relay removes the room this many seconds after its last write
 * @property {RoomLog} [log] the entries that earlier connections have seen
 * @property {() => void} [onState]
 * @property {(progress: Progress) => void} [onProgress] called while the log arrives
 * @property {(values: unknown[]) => void} [onLoad] gets the snapshots, then the records, each time the room opens
 * @property {(value: unknown) => void} [onRecord] gets each new record or snapshot of another connection
 * @property {(value: unknown, sender: Sender) => void} [onSignal]
 * @property {(from: number) => void} [onLeave] called when a sender of signals has left
 * @property {(members: { readers: number, writers: number }) => void} [onMembers]
 */

/** `code` is a state of the connection, or the name of a refusal. The message is for the user. */
export class RelayError extends Error {
  /** @param {string} code @param {string} message */
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}

const UNREACHABLE = "The relay cannot be reached.";
const TOO_LARGE = "This is larger than the relay allows.";
const TOO_OLD = "The relay runs an old version of Synod. Ask the person who runs it to update it.";
/** The frame `have` must fit into one message. */
const TAGS_MAX = 4000;

export class RoomConnection {
  /** @type {State} */
  state = "connecting";
  /** Why the room is not open, as a sentence. */
  why = "";
  /** The number of the last entry that this connection has seen; 0 if the relay lacks the room. */
  last = 0;
  /** The records since the last snapshot, and the size of that snapshot. */
  tail = { records: 0, bytes: 0, snapshotBytes: 0 };
  /** How many entries of the log are damaged or forged. */
  damaged = 0;
  /** The hashes of payloads that did not open. @type {Set<string>} */
  suspects = new Set();
  reader = new FrameReader();
  /** Set once the relay has greeted. @type {Requests | null} */
  requests = null;
  limits = { payload: 0, room: 0, signal: 0, readerSignal: 0, tags: 0 };
  /** The stored log while it arrives. @type {EntryFrame[] | null} */
  backlog = [];
  /** The entries that the relay may leave out, by tag. Set until it has responded. @type {Map<string, EntryFrame> | null} */
  offered = null;
  hasJoined = false;
  /** The complete entries that were downloaded. @type {Progress} */
  download = { bytes: 0, total: 0 };
  /** Requests that wait for a response, by id. @type {Map<number, { bytes: number, confirm: () => void, reject: (error: RelayError) => void }>} */
  pending = new Map();
  lastId = 0;
  /** Why the relay ends this connection. @type {string | null} */
  refusal = null;

  /** @param {RoomOptions & import("./socket.js").SocketOptions} options */
  constructor(options) {
    this.options = options;
    this.keys = options.keys;
    this.log = options.log ?? new RoomLog();
    const url = `${options.relay.replace(/^http/, "ws")}.relay/rooms/${options.keys.room}`;
    this.socket = new Socket(url, options, {
      onMessage: (message) => this.receive(message),
      onQuiet: () => this.hasJoined && this.send(pingFrame()),
      bytesAhead: () => this.bytesAhead,
      onDown: () => this.end(this.refusal ? "refused" : "offline", this.refusal ?? UNREACHABLE),
    });
  }

  /** Adds a record. Resolves when it is on the relay's disk. A failed write is not repeated. @param {unknown} value */
  append(value) {
    return this.write("record", value);
  }

  /** Like `append`, and replaces all entries that this connection has seen so far. @param {unknown} value */
  snapshot(value) {
    return this.write("snapshot", value);
  }

  /**
   * Erases the room for good. `replaced` fails with the code `conflict` if an entry is still on its way here.
   * @param {"replaced" | "deleted"} reason
   */
  retire(reason) {
    return this.request((requests, id) => requests.retire(id, reason, this.last));
  }

  /** Sends a value that the relay does not store. Returns false if it could not be sent. @param {unknown} value */
  signal(value) {
    if (this.state !== "open") return false;
    const payload = seal(this.keys, "signal", value);
    if (payload.length > this.limits[this.keys.role === "read" ? "readerSignal" : "signal"]) return false;
    this.send(signalFrame(payload));
    return true;
  }

  /** Connects now, or checks that the connection is alive. */
  wake() {
    this.socket.wake();
  }

  /** No callback is called after this. */
  close() {
    this.options = { relay: this.options.relay, keys: this.keys };
    this.socket.close();
    this.end("closed", UNREACHABLE);
  }

  /** The error for an action that needs an open room. */
  get failure() {
    return new RelayError(this.state, this.why || UNREACHABLE);
  }

  /** Null unless the log is being downloaded. @returns {Progress | null} */
  get progress() {
    const { total } = this.download;
    const bytes = this.download.bytes + this.reader.parts.length * PART_BYTES;
    return this.backlog && total > 0 ? { bytes, total } : null;
  }

  // Sending.

  /** @param {Requests} requests */
  async join(requests) {
    await this.log.ready;
    if (requests !== this.requests) return;
    this.offered = this.log.offer(Math.min(this.limits.tags, TAGS_MAX));
    this.send(haveFrame([...this.offered.keys()]));
    this.send(requests.join(this.options.lifetime ?? 0));
    this.hasJoined = true;
  }

  get bytesAhead() {
    const unconfirmed = [...this.pending.values()].reduce((sum, { bytes }) => sum + bytes, 0);
    // The relay confirms each part of an upload.
    return Math.min(unconfirmed, PART_BYTES);
  }

  /** @param {EntryFrame["type"]} type @param {unknown} value */
  async write(type, value) {
    if (this.state !== "open") throw this.failure;
    const payload = seal(this.keys, type, value);
    if (payload.length > this.limits[type === "snapshot" ? "room" : "payload"])
      throw new RelayError("too-large", TOO_LARGE);
    await this.request(
      (requests, id) =>
        type === "record" ? requests.append(id, payload) : requests.snapshot(id, this.last, payload),
      () => this.add({ type, seq: this.last + 1, payload }),
    );
  }

  /** @param {(requests: Requests, id: number) => Uint8Array} frameOf @returns {Promise<void>} */
  request(frameOf, onAck = () => {}) {
    return new Promise((resolve, reject) => {
      if (this.state !== "open" || !this.requests) throw this.failure;
      const frame = frameOf(this.requests, ++this.lastId);
      this.send(frame);
      this.pending.set(this.lastId, { bytes: frame.length, confirm: () => resolve(onAck()), reject });
    });
  }

  /** @param {Uint8Array} frame */
  send(frame) {
    for (const message of messagesOf(frame)) this.socket.send(message);
  }

  // Receiving.

  /** @param {Uint8Array} message */
  receive(message) {
    let frame;
    try {
      frame = this.reader.read(message);
    } catch {
      return this.socket.drop();
    }
    if (frame && !this.isInOrder(frame)) return this.socket.drop();
    if (frame) this.handle(frame);
    this.reportProgress();
  }

  reportProgress() {
    const { progress } = this;
    if (!progress) return;
    // A long download after an outage is no longer an outage.
    this.setState("connecting", "");
    this.options.onProgress?.(progress);
  }

  /** False if a frame was lost or repeated. @param {import("./frames.js").Frame} frame */
  isInOrder(frame) {
    if (frame.type === "refused") return true;
    if (frame.type === "hello" || !this.requests) return frame.type === "hello" && !this.requests;
    if (frame.type === "outline")
      return this.offered !== null && frame.reused.every((tag) => this.offered?.has(tag));
    if (this.offered || !this.hasJoined) return frame.type === "pong";
    if (frame.type === "loaded") return this.backlog !== null && frame.last === this.last;
    if (frame.type === "ack") return this.pending.has(frame.id) && [0, this.last + 1].includes(frame.seq);
    return !("seq" in frame) || this.backlog !== null || frame.seq === this.last + 1;
  }

  /** @param {import("./frames.js").Frame} frame */
  handle(frame) {
    switch (frame.type) {
      case "hello":
        if (frame.limits.tags === 0) return this.refuse(TOO_OLD);
        this.requests = new Requests(this.keys, frame.challenge);
        this.limits = frame.limits;
        this.last = this.damaged = 0;
        return void this.join(this.requests);
      case "outline":
        return this.onOutline(frame);
      case "record":
      case "snapshot":
        return this.onEntry(frame);
      case "loaded":
        return this.load(this.backlog ?? []);
      case "ack":
        return this.takePending(frame.id)?.confirm();
      case "refused":
        return this.onRefusal(frame);
      case "signal":
        return this.onSignal(frame);
      case "left":
        return this.options.onLeave?.(frame.from);
      case "members":
        return this.options.onMembers?.(frame);
    }
  }

  /** @param {number} id */
  takePending(id) {
    const request = this.pending.get(id);
    this.pending.delete(id);
    return request;
  }

  /** @param {{ bytes: number, reused: string[] }} outline */
  onOutline({ bytes, reused }) {
    this.backlog = reused.flatMap((tag) => this.offered?.get(tag) ?? []);
    this.last = Math.max(0, ...this.backlog.map(({ seq }) => seq));
    this.offered = null;
    this.download.total = bytes;
  }

  /** Notes an entry that is in the relay's log. @param {EntryFrame} entry */
  add(entry) {
    this.last = Math.max(this.last, entry.seq);
    this.count(entry);
    this.log.add(entry);
  }

  /** @param {EntryFrame} entry */
  count({ type, payload }) {
    const { records, bytes, snapshotBytes } = this.tail;
    if (type === "snapshot") this.tail = { records: 0, bytes: 0, snapshotBytes: payload.length };
    else this.tail = { records: records + 1, bytes: bytes + payload.length, snapshotBytes };
  }

  /** @param {EntryFrame} entry */
  onEntry(entry) {
    this.add(entry);
    if (this.backlog) {
      this.backlog.push(entry);
      this.download.bytes += entry.payload.length;
    } else if (this.state === "missing") this.load([entry]);
    else for (const value of this.unsealAll([entry]) ?? []) this.options.onRecord?.(value);
  }

  /** @param {EntryFrame[]} entries the whole log, in any order */
  load(entries) {
    this.backlog = null;
    entries.sort((a, b) => Number(a.type === "record") - Number(b.type === "record") || a.seq - b.seq);
    this.tail = { records: 0, bytes: 0, snapshotBytes: 0 };
    for (const entry of entries) this.count(entry);
    this.log.replace(entries);
    const values = this.unsealAll(entries);
    if (!values) return;
    this.socket.markWorking();
    const isMissing = this.last === 0 && this.keys.role === "read";
    [this.state, this.why] = isMissing ? ["missing", "The relay has nothing for this link."] : ["open", ""];
    if (!isMissing) this.options.onLoad?.(values);
    this.options.onState?.();
  }

  /**
   * Returns the values of the entries, or reconnects and returns null. An entry that does not open may be whole on the
   * relay, and our next snapshot would erase it. So it is skipped only when the same bytes arrive a second time.
   * @param {EntryFrame[]} entries
   */
  unsealAll(entries) {
    const [values, known] = [/** @type {unknown[]} */ ([]), this.suspects.size];
    for (const { type, payload } of entries) {
      try {
        values.push(unseal(this.keys, type, payload));
      } catch (error) {
        if (error instanceof NewerFormatError) this.refusal = error.message;
        else this.suspects.add(sha256(payload).join());
      }
    }
    if (this.refusal || this.suspects.size > known) {
      this.socket.drop();
      return null;
    }
    this.damaged += entries.length - values.length;
    return values;
  }

  /** @param {Sender & { payload: Uint8Array }} signal */
  onSignal({ from, isWriter, payload }) {
    let value;
    try {
      value = unseal(this.keys, "signal", payload);
    } catch {
      return; // Anybody who knows the room's name can send bytes.
    }
    this.options.onSignal?.(value, { from, isWriter });
  }

  /** @param {import("./frames.js").Refusal} refusal */
  onRefusal({ id, code, why }) {
    if (code === "deleted" || code === "replaced") {
      this.socket.close();
      this.end(code, why);
    } else if (this.pending.has(id)) this.takePending(id)?.reject(new RelayError(code, why));
    else this.refuse(why);
  }

  /** Ends this connection for a reason that the user sees. The socket tries again later. @param {string} why */
  refuse(why) {
    this.refusal = why;
    this.socket.drop();
  }

  /** Forgets the connection that has ended. @param {State} state @param {string} why */
  end(state, why) {
    this.reader = new FrameReader();
    this.requests = this.refusal = this.offered = null;
    this.hasJoined = false;
    this.backlog = [];
    this.download = { bytes: 0, total: 0 };
    const failure = new RelayError(state, why || UNREACHABLE);
    for (const id of this.pending.keys()) this.takePending(id)?.reject(failure);
    this.setState(state, why);
  }

  /** @param {State} state @param {string} why */
  setState(state, why) {
    if (state === this.state && why === this.why) return;
    [this.state, this.why] = [state, why];
    this.options.onState?.();
  }
}
