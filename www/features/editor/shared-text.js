// One text in this tab: its replica, its sync with other tabs (`room`), its storage (`shelf`), and its annotations. The
// view edits the text through this class. The class notifies the view of all other changes.

import { askForPersistence } from "../../lib/persistence.js";
import { prefer, preference } from "../../lib/preferences.js";
import { recall, remember } from "../../lib/session.js";
import { textReplica } from "../../wasm/text.js";
import { Annotations } from "./annotations.js";
import { isAnyTabOffline, holdOfflineLock } from "./offline-lock.js";
import { noteMoment } from "./moments.js";
import { cleanName, freePerson, freshReplicaName, personOf } from "./people.js";
import { Restores } from "./restores.js";
import { Room } from "./room.js";
import { TextStore, storageErrorWords, withTimeout } from "./text-store.js";
import { forgetRescued, rescue, rescued } from "./unstored.js";
import { countOf, isCounts, readVersion } from "./version.js";
import { IS_FILE, Wire } from "./wire.js";

/** A pause in typing of this length ends an undo step. */
const STEP_MS = 700;
/** The end of a sentence or of a line ends a step too. */
const SENTENCE_END = /(?:[.!?…]["'”’»)\]]?\s|[。！？]|\n)$/;
/** After a pause this long, the history records a moment. */
const MOMENT_MS = 1500;
const LONG_TEXT_LENGTH = 1000;
const encoder = new TextEncoder();
/** For this long after it opens, a tab changes its name or tone if another tab has the same. */
const SETTLE_MS = 2000;
/** How often a new tab tries to find a free name, and how often a free tone. */
const TRIES_MAX = 3;
/** The delay before this tab stores others' changes, in case they could not store them. */
const CHECK_MS = 1000;
/** The interval between retries of a failed write. */
const RETRY_MS = 4000;
/**
 * How long an idle IME composition holds back others' edits. Choosing a character can take a while. On Android the
 * limit is short, because every word is a composition there and the cursor may rest in one.
 */
const COMPOSING_MAX_MS = /Android/.test(globalThis.navigator?.userAgent) ? 5_000 : 60_000;

/** Session storage keys: the tab's person, and the texts in which the tab is offline. */
const PERSON = "synod-person";
const OFFLINE = "synod-offline/";
/** Preferences: the name that the user typed, and the default name under which they first wrote. */
const TYPED_NAME = "name";
const DEFAULT_NAME = "default-name";

/**
 * Callbacks to the page.
 * @typedef {object} Hooks
 * @property {(patches: TextPatch[]) => void} onPatches changes from other tabs or from storage
 * @property {() => void} onStatus called when the peers, the storage state or the sync state have changed
 * @property {(person: Person) => void} onRevert called when another tab has restored a version
 * @property {(error: unknown) => void} onFailure called when the replica has crashed and cannot be used any more
 */

/** @typedef {ReturnType<typeof setTimeout> | undefined} Timer */

/** @typedef {Pick<import("./room.js").Peer, "person" | "cursors">} Presence */
/** The text's connection to a relay. @typedef {{ peers: Map<string, Presence>, update(): void, close(): void }} Sync */
/** Where operations came from. @typedef {"own" | "tab" | "storage" | "file" | "relay"} Origin */
/**
 * What a subscriber receives. `before` is the version before others' operations were applied.
 * @typedef {{ kind: "text", origin: "own" }
 *   | { kind: "text", origin: Exclude<Origin, "own">, before: Uint8Array, patches: TextPatch[] }
 *   | { kind: "annotations", origin: "own" | "others" }
 *   | { kind: "cursors" | "person" | "state", origin: "own" }} Change
 */

export class SharedText {
  /** New for each page load and never stored: two tabs under one name would diverge. */
  name = freshReplicaName();
  replica = textReplica(this.name);
  /** The authors, by replica. @type {Map<string, Person>} */
  authors = new Map();
  /** How many stored pieces could not be read. */
  damaged = 0;
  /** @type {import("./text-store.js").StorageState} */
  shelfState = { state: "keeping", why: "" };
  /** Whether the browser has promised not to clear its storage by itself. */
  persistent = false;
  /** Whether the user may only read. Others' changes are still applied and stored. */
  readOnly = false;
  /** Whether the user has turned to another text or page. */
  suspended = false;
  /** @type {Sync | null} */
  sync = null;
  /** @type {Set<(change: Change) => void>} */
  subscribers = new Set();
  hostile = false;
  channelWorks = true;
  signed = false;
  /** Others' changes that wait for the end of a composition. @type {[Uint8Array, Exclude<Origin, "own">][] | null} */
  held = null;
  /** Whether an edit was made in the current composition. */
  composed = false;
  openedAt = performance.now();
  picks = { name: 0, tone: 0 };
  closed = false;
  /** When the user last typed; 0 if the next edit starts a new undo step. */
  typedAt = 0;
  /** The last letters that were typed one after another. */
  typed = "";
  /** The time of this tab's last edit, in milliseconds since 1970. */
  editedAt = 0;
  /** The version just after that edit, until it is recorded as a moment. @type {Uint8Array | null} */
  edited = null;
  /** When each peer's last change arrived, in milliseconds since 1970. @type {Map<string, number>} */
  heardAt = new Map();
  retry = setInterval(() => {
    if (this.keeping.state !== "failed") return;
    if (!this.shelf.wasRead) void this.annotations.read();
    this.keep();
  }, RETRY_MS);
  /** @type {Timer} */
  moment;
  /** @type {Timer} */
  check;
  /** @type {Timer} */
  holdEnd;

  /**
   * @param {string} doc
   * @param {boolean} remembered whether the name and the Offline switch survive a reload
   * @param {Hooks} hooks
   */
  constructor(doc, remembered, hooks) {
    this.doc = doc;
    this.hooks = hooks;
    this.remembered = remembered;
    const fresh = personOf(this.name);
    const name = preference(TYPED_NAME) || preference(DEFAULT_NAME) || fresh.name;
    this.person = /** @type {Person} */ (remembered ? (recall(PERSON) ?? { ...fresh, name }) : fresh);
    this.shelf = new TextStore(doc, (keeping) => {
      this.shelfState = keeping;
      this.hooks.onStatus();
    });
    this.annotations = new Annotations(doc, this.name, (own) => {
      if (own) this.room.say("here", [own]);
      else this.repairRestore();
      this.notify({ kind: "annotations", origin: own ? "own" : "others" });
      this.hooks.onStatus();
    });
    this.restores = new Restores(this.replica, this.annotations);
    this.room = new Room({
      name: this.name,
      text: this.replica,
      person: this.person,
      apply: (changes, from) => {
        this.takeIn(changes, "tab");
        this.heardAt.set(from, Date.now());
      },
      onChange: () => this.onRoom(),
      onPoint: () => this.notify({ kind: "cursors", origin: "own" }),
      onRevert: (person) => this.hooks.onRevert(person),
      annotations: this.annotations,
    });
    const away = remembered && recall(OFFLINE + doc);
    /**
     * Null while online. While offline, it has an entry for each replica that this tab has used (a reload starts a new
     * one): the number of operations that the replica made before the tab went offline.
     */
    this.away = isCounts(away) ? away : null;
    if (this.away) this.away[this.name] = 0;
    this.online = this.away === null;
    this.comeTogether = this.online ? () => {} : holdOfflineLock(doc);
  }

  /** Calls `subscriber` after each change. Returns a function that stops this. @param {(change: Change) => void} subscriber */
  subscribe(subscriber) {
    this.subscribers.add(subscriber);
    return () => void this.subscribers.delete(subscriber);
  }

  /** @param {Change} change */
  notify(change) {
    if (this.closed) return;
    this.sync?.update();
    for (const subscriber of this.subscribers) subscriber(change);
  }

  checkWritable() {
    if (this.readOnly) throw new Error("You can only read this text.");
  }

  /** Whether the text and its annotations are stored. @returns {import("./text-store.js").StorageState} */
  get keeping() {
    const { failure } = this.annotations;
    if (failure === null || this.shelfState.state === "failed") return this.shelfState;
    return { state: "failed", why: storageErrorWords(failure) };
  }

  keep() {
    if (this.closed) return;
    void this.shelf.keep(this.replica);
    void this.annotations.store([]);
  }

  /**
   * Reads the stored text, and joins the other tabs.
   * @param {Uint8Array} [left] this tab's copy from when it closed the text, in case storing failed
   */
  async open(left) {
    if (left) this.takeAll([left]);
    void this.notePersistence(async () => navigator.storage.persisted());
    await Promise.all([
      this.shelf.read((kept) => (this.damaged = this.takeAll(kept))),
      this.readAuthors(),
      withTimeout(() => this.annotations.read()).catch(() => {}), // Late annotations are applied when they arrive.
    ]);
    if (this.closed) return;
    if (left) this.keep();
    this.takeRescued();
    if (this.online) this.enter();
  }

  /** Applies the changes that other tabs could not store before they closed. */
  takeRescued() {
    const found = rescued(this.doc);
    if (found.length === 0 || this.held) return;
    this.takeAll(found.map(([, changes]) => changes));
    const isStored = () => !this.closed && this.keeping.state !== "failed";
    const merged = found.map(([, , entries]) => this.annotations.merge(entries));
    void Promise.all([this.shelf.keep(this.replica), ...merged]).then(
      () => isStored() && forgetRescued(found.map(([key]) => key)),
    );
  }

  /** Saves pending changes at once. A closing page does not wait for the database. */
  rescue() {
    this.annotations.paused = true;
    this.noteMoment();
    const entries = [...this.annotations.waiting.values()];
    if (this.keeping.state === "kept" && entries.length === 0) return;
    rescue(this.doc, this.name, this.replica.changesSince(this.shelf.stored), entries);
  }

  async readAuthors() {
    for (const author of await this.shelf.authors()) this.authors.set(author.replica, author);
    if (!this.closed) this.hooks.onStatus();
  }

  /** @param {() => Promise<boolean>} ask */
  async notePersistence(ask) {
    // Old browsers and pages without a secure connection have no persistent storage.
    this.persistent = await ask().catch(() => false);
    if (!this.closed) this.hooks.onStatus();
  }

  // Editing.

  /**
   * Applies simultaneous edits as one undo step. Each position refers to the text after the edits
   * before it. Throws and changes nothing if the first edit is invalid.
   * @param {{ at: number, deleted: number, text: string }[]} edits
   * @param {boolean} [typed] whether they may join the last undo step
   */
  edit(edits, typed = true) {
    this.checkWritable();
    const now = performance.now();
    // A composition is one step, however long it takes and however often its letters change.
    const within = this.held !== null && this.composed;
    this.composed = this.held !== null;
    const pauses = now - this.typedAt >= STEP_MS || SENTENCE_END.test(this.typed);
    const continuesStep = within || (typed && !pauses);
    if (!continuesStep) {
      this.noteMoment();
      this.replica.sealStep();
    }
    this.typedAt = typed ? now : 0;
    this.typed =
      edits[0]?.deleted === 0 ? (continuesStep ? this.typed : "").slice(-3) + edits[0].text.slice(-4) : "";
    this.guard(() => {
      edits.forEach(({ at, deleted, text }, k) => {
        if (k > 0 || within || (continuesStep && edits.length > 1)) this.replica.joinStep();
        // A string is copied into wasm letter by letter, so a long one goes as bytes.
        if (text.length > LONG_TEXT_LENGTH) this.replica.replaceWithUtf8(at, deleted, encoder.encode(text));
        else this.replica.replace(at, deleted, text);
      });
    });
    this.spread();
  }

  /** @param {"undo" | "redo"} which @returns {TextPatch[]} */
  goBack(which) {
    if (this.readOnly) return [];
    this.noteMoment();
    this.typedAt = 0;
    const patches = this.guard(() => this.restores.goBack(which));
    this.spread();
    return patches;
  }

  /**
   * Restores `version` as one undo step. Keeps text that others wrote after `seen`.
   * @param {Uint8Array} version
   * @param {Uint8Array} seen
   * @returns {TextPatch[]}
   */
  revert(version, seen) {
    this.checkWritable();
    this.noteMoment();
    const patches = this.guard(() => this.restores.restore(version, seen));
    this.typedAt = 0;
    this.spread();
    if (patches.length > 0) this.room.announceRevert();
    return patches;
  }

  repairRestore() {
    if (this.closed || this.held || this.readOnly) return;
    const patches = this.guard(() => this.restores.repair());
    if (patches.length === 0) return;
    this.noteMoment();
    this.hooks.onPatches(patches);
    this.spread();
  }

  /** The names of the other people who have written since a version. @param {Uint8Array} version @returns {string[]} */
  othersSince(version) {
    const known = readVersion(version);
    const replicas = [...readVersion(this.replica.version())]
      .filter(([name, count]) => name !== this.name && count > (known.get(name) ?? 0))
      .map(([name]) => this.author(name).name);
    return [...new Set(replicas)];
  }

  /** Sends our own changes to the other tabs and to storage. */
  spread() {
    const changes = this.guard(() => this.replica.takeChanges());
    if (changes.length === 0) return;
    this.editedAt = Date.now();
    this.edited = this.replica.version();
    clearTimeout(this.moment);
    this.moment = setTimeout(() => this.noteMoment(), MOMENT_MS);
    this.sign();
    this.keep();
    this.room.share(changes);
    this.notify({ kind: "text", origin: "own" });
    this.hooks.onStatus();
  }

  /** Records the last edit as a moment of the history. */
  noteMoment() {
    clearTimeout(this.moment);
    if (!this.edited || this.closed || this.readOnly) return;
    noteMoment(this.annotations, readVersion(this.edited), this.editedAt);
    this.edited = null;
  }

  /** When a connected replica last wrote, in seconds since 1970; 0 if unknown. @param {string} replica */
  wroteAt(replica) {
    return (replica === this.name ? this.editedAt : (this.heardAt.get(replica) ?? 0)) / 1000;
  }

  /** Stores this replica's author after its first edit. */
  sign() {
    if (this.signed) return;
    this.signed = true;
    if (this.remembered) remember(PERSON, this.person);
    if (this.remembered && !preference(DEFAULT_NAME)) prefer(DEFAULT_NAME, this.person.name);
    void this.notePersistence(askForPersistence);
    this.authors.set(this.name, this.person);
    void this.shelf.keepAuthor({ replica: this.name, ...this.person });
  }

  // Changes from others.

  /**
   * Holds back others' changes during an IME composition, because a change next to the composition would cancel it.
   * The replica waits too, so it has the same text as the editor.
   */
  hold() {
    this.held ??= [];
    clearTimeout(this.holdEnd);
    this.holdEnd = setTimeout(() => this.release(), COMPOSING_MAX_MS);
  }

  release() {
    clearTimeout(this.holdEnd);
    if (!this.held) return;
    const waiting = this.held;
    this.held = null;
    this.composed = false;
    if (this.closed) return;
    this.hooks.onStatus();
    for (const [changes, origin] of waiting) this.room.counts.garbage += this.takeAll([changes], origin);
    this.notify({ kind: "state", origin: "own" });
  }

  /** Applies others' changes, and stores them soon. @param {Uint8Array} changes @param {Exclude<Origin, "own">} [origin] */
  takeIn(changes, origin = "relay") {
    if (this.held) {
      this.held.push([changes, origin]);
      return;
    }
    const before = this.replica.version();
    const patches = this.guard(() => this.replica.apply(changes));
    if (patches.length > 0) this.hooks.onPatches(patches);
    if (this.replica.ahead(before) > 0) this.notify({ kind: "text", origin, before, patches });
    this.repairRestore();
    this.check ??= setTimeout(() => {
      this.check = undefined;
      // Another tab may have merged a file, whose authors were never in the room.
      const writers = [...readVersion(this.replica.version()).keys()];
      if (writers.some((name) => name !== this.name && !this.authors.has(name))) void this.readAuthors();
      this.keep();
    }, CHECK_MS);
  }

  /**
   * Applies changes and skips damaged ones. Returns how many it skipped.
   * @param {Uint8Array[]} pieces @param {Exclude<Origin, "own">} [origin]
   */
  takeAll(pieces, origin = "storage") {
    let damaged = 0;
    for (const changes of pieces) {
      try {
        this.takeIn(changes, origin);
      } catch {
        damaged++;
      }
    }
    return damaged;
  }

  /** Merges a .synod file. @param {import("./synod-file.js").TextFile} file */
  takeFile({ document, authors, annotations }) {
    this.checkWritable();
    this.release();
    const before = readVersion(this.replica.version());
    this.takeIn(document, "file");
    const after = readVersion(this.replica.version());
    for (const author of authors) {
      // A file with newer edits by an author also has their newer name.
      const isNewer = after.get(author.replica) !== before.get(author.replica);
      if (this.authors.has(author.replica) && !isNewer) continue;
      this.authors.set(author.replica, author);
      void this.shelf.keepAuthor(author);
    }
    // Before the first edit, take a colour that the file's other authors do not have.
    const others = authors.filter(({ name }) => name !== this.person.name);
    if (!this.signed) this.be({ ...this.person, tone: freePerson(this.person, others).tone });
    void this.annotations.merge(annotations);
    this.keep();
    this.room.say("hello");
  }

  /** @param {string} replica @returns {Person} */
  author(replica) {
    if (replica === this.name) return this.person;
    return this.peers.get(replica)?.person ?? this.authors.get(replica) ?? personOf(replica);
  }

  // Presence.

  /** The other editors of this text, in this browser and on other machines, by replica. @returns {Map<string, Presence>} */
  get peers() {
    return new Map([...(this.sync?.peers ?? []), ...this.room.peers]);
  }

  /** Leaves the other tabs, but keeps the text and its undo steps in memory. */
  suspend() {
    this.release();
    this.noteMoment();
    this.keep();
    this.suspended = true;
    this.room.leave();
    this.comeTogether();
    this.notify({ kind: "state", origin: "own" });
  }

  resume() {
    if (!this.suspended) return;
    this.suspended = false;
    if (this.remembered) this.be(/** @type {Person} */ (recall(PERSON) ?? this.person));
    if (!this.online) this.comeTogether = holdOfflineLock(this.doc);
    this.comeBack();
    this.notify({ kind: "state", origin: "own" });
  }

  /** Copies the names that only the store of authors has into the annotations, so that they reach a relay. */
  annotateAuthors() {
    if (this.readOnly) return;
    for (const replica of readVersion(this.replica.version()).keys()) {
      const author = this.authors.get(replica);
      if (author && !this.annotations.get(`author/${replica}`))
        this.annotations.set(`author/${replica}`, { name: author.name, tone: author.tone });
    }
  }

  onRoom() {
    // Two tabs may have the same name, as after a tab was duplicated. The newer tab takes another one.
    const others = [...this.peers.values()].map((peer) => peer.person);
    // Remember the peers' names, so that their text keeps its author after they leave.
    for (const [name, { person }] of this.peers) this.authors.set(name, person);
    const free = freePerson(this.person, others, this.remembered ? preference(TYPED_NAME) : "");
    const differs = free.name !== this.person.name || free.tone !== this.person.tone;
    const isNewcomer =
      performance.now() - this.openedAt < SETTLE_MS ||
      [...this.room.peers.values()].some(
        ({ wasFirst, person }) => wasFirst && person.name === this.person.name,
      );
    // There are few tones, so they clash often. Those tries must not use up the tries for a name.
    const clash = free.name === this.person.name ? "tone" : "name";
    if (differs && isNewcomer && this.picks[clash] < TRIES_MAX) {
      this.picks[clash]++;
      this.be(free);
    }
    this.hooks.onStatus();
  }

  enter() {
    if (this.closed || this.suspended) return;
    try {
      if (IS_FILE) throw new TypeError("tabs of a file cannot sync");
      const wire = new Wire(new BroadcastChannel(`synod-text/${this.doc}`));
      wire.hostile = this.hostile;
      this.room.enter(wire);
      this.channelWorks = true;
    } catch {
      this.channelWorks = false;
    }
    this.hooks.onStatus();
  }

  get others() {
    return [...this.peers.values()].map(({ person }) => person.name);
  }

  get wire() {
    return this.room.wire;
  }

  /** Rejoins the other tabs. It also reads the storage, because tabs that wrote meanwhile may have closed. */
  comeBack() {
    this.annotations.paused = false;
    if (!this.online || this.closed || this.suspended) return;
    if (!this.wire) this.enter();
    void this.shelf.catchUp(this.replica);
    void this.annotations.read();
    void this.readAuthors();
    this.takeRescued();
  }

  /** Catches up after the page was hidden. */
  async wakeUp() {
    this.room.say("hello");
    // The edits of a tab with its Offline switch on must not appear until it is online again.
    if (!(await isAnyTabOffline(this.doc))) this.comeBack();
  }

  /** @param {boolean} online */
  setOnline(online) {
    this.online = online;
    this.comeTogether();
    if (!online) this.comeTogether = holdOfflineLock(this.doc);
    this.away = online ? null : { [this.name]: countOf(this.replica.version(), this.name) };
    if (this.remembered) remember(OFFLINE + this.doc, this.away);
    if (online) this.comeBack();
    else this.room.leave();
    this.notify({ kind: "state", origin: "own" });
    this.hooks.onStatus();
  }

  /** @param {boolean} hostile */
  setHostile(hostile) {
    this.hostile = hostile;
    if (this.wire) this.wire.hostile = hostile;
    this.hooks.onStatus();
  }

  /** @param {string} name */
  rename(name) {
    this.be({ ...this.person, name: cleanName(name) || this.person.name });
    if (this.remembered) prefer(TYPED_NAME, this.person.name);
    this.hooks.onStatus();
  }

  /** @param {Person} person */
  be(person) {
    this.person = person;
    if (this.remembered) remember(PERSON, person);
    this.room.rename(person);
    this.notify({ kind: "person", origin: "own" });
    if (this.signed) {
      this.signed = false;
      this.sign();
    }
  }

  /** How many operations were made here since the Offline switch was turned on. */
  get waiting() {
    const made = readVersion(this.replica.version());
    const away = Object.entries(this.away ?? {});
    return away.reduce((sum, [name, known]) => sum + (made.get(name) ?? 0) - known, 0);
  }

  /**
   * Closes the text. Resolves to true if all of it is stored.
   * @param {boolean} [keep] whether to store it
   */
  async close(keep = true) {
    if (keep) this.noteMoment();
    clearTimeout(this.moment);
    this.sync?.close();
    this.closed = true;
    this.comeTogether();
    clearInterval(this.retry);
    clearTimeout(this.check);
    clearTimeout(this.holdEnd);
    this.room.leave();
    const kept = !keep || (await this.shelf.finish(this.replica));
    await Promise.all([this.shelf.close(), this.annotations.close()]);
    this.replica.free();
    return kept;
  }

  /** Calls `run`, and notifies the page if the replica crashes. @template T @param {() => T} run @returns {T} */
  guard(run) {
    try {
      return run();
    } catch (error) {
      if (error instanceof WebAssembly.RuntimeError) this.hooks.onFailure(error);
      throw error;
    }
  }
}
