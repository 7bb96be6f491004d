// The one store for what people make. It reads IndexedDB once, answers from memory, and tells other tabs of its writes.
// Pages use it through a `Shelf` (shelf.js). `localStorage` would not do: Chromium writes that only about once a minute.
//
// Tabs write without a lock. Instead, each value has a stamp, and lists the stamps of the values from which it was made.
// Suppose that two tabs have the value A, and edit it to B and C. B arrives first, and replaces A, which is in its past.
// C finds B on the disk, which is not in its past, so the kind merges the two. The same rule, `settle`, takes in a backup,
// the keys of an earlier release, and a change that was made before the disk had answered.
//
// A browser drops the writes of a closing tab. So that tab leaves its unwritten items in `localStorage`, and the next tab
// that uses their kind writes them. They go there too while IndexedDB fails or is slow.

import { openDB } from "idb";
import { recall, remember, storedKeys } from "../session.js";
import { hashOf } from "../text.js";
import { fieldsOf } from "../unchecked.js";

/**
 * @typedef {object} Item
 * @property {string} kind
 * @property {string} id
 * @property {string | null} json null if it is deleted. The item stays, so that no stale copy can bring the value back
 * @property {number} time of the last change
 * @property {string} stamp
 * @property {string[]} past the stamps of the values from which it was made, the latest first
 * @property {string} [old] the stamp of what was last taken from the keys of earlier releases
 */

const [DATABASE, ITEMS, UNWRITTEN] = ["synod-work", "items", "synod-unwritten/"];
/** A database can hang. After this long, the page goes on without it. */
const TIMEOUT_MS = 5000;
/** A busy disk is slow, and still stores. Once it has been read, a write fails only after this long without any answer. */
const SILENCE_MS = 30_000;
/** A value that is further back is merged once more, which loses nothing. */
const PAST_MAX = 64;

/** The kinds whose code is loaded. Items of other kinds stay as they are. @type {Map<string, import("./shelf.js").Shelf<any>>} */
export const shelves = new Map();
/** @type {Map<string, Item>} */
const items = new Map();
/** @type {Map<string, Item>} */
const unwritten = new Map();
/** The keys of the unwritten items that have changed since the last `rescue`. @type {Set<string>} */
const unrescued = new Set();
/** The kinds that have taken in what `localStorage` holds for them. @type {Set<string>} */
const adopted = new Set();
const events = new EventTarget();
const state = {
  isOpen: !("indexedDB" in globalThis),
  hasRead: false,
  isClosing: false,
  isStopped: false,
  hasFailed: false,
  /** How long the write in progress has waited for the disk's next answer. */
  silentMs: 0,
};
/** @type {Promise<import("idb").IDBPDatabase> | undefined} */
let database;
/** @type {Promise<void> | undefined} */
let opening;
/** @type {Promise<boolean> | undefined} */
let writing;
/** @type {BroadcastChannel | undefined} */
let channel;

/** @param {{ kind: string, id: string }} item */
const keyOf = ({ kind, id }) => `${kind}/${id}`;
/** It waits a moment, so that no listener draws in the middle of a read. @param {Item} item */
const announce = ({ kind, id }) =>
  queueMicrotask(() => events.dispatchEvent(new CustomEvent("change", { detail: { kind, id } })));

/** @param {(item: { kind: string, id: string }) => void} listener called for all changes but this tab's own edits */
export const onAnyChange = (listener) =>
  events.addEventListener("change", (event) => listener(/** @type {CustomEvent} */ (event).detail));
/** Whether the storage has refused the last write, because it is full or blocked. */
export const hasFailed = () => state.hasFailed;
/** Whether the disk has answered. */
export const hasRead = () => state.hasRead;
/** @param {() => void} listener called when `hasFailed` has changed */
export const onFailure = (listener) => events.addEventListener("failure", listener);

/** Resolves when the work has been read, or cannot be. */
export function openWork() {
  return (opening ??= waitAtMost(read()).then(() => void (state.isOpen = true)));
}

/** Resolves to whether all changes so far are on the disk. */
export const isStored = async () => unwritten.size === 0 || write();

/** @param {string} kind @param {string} id */
export function itemOf(kind, id) {
  adopt(kind);
  return items.get(keyOf({ kind, id }));
}

/** @param {string} kind */
export function itemsOf(kind) {
  adopt(kind);
  return [...items.values()].filter((item) => item.kind === kind && item.json !== null);
}

/** An item that was made from another, or from nothing. @param {string} kind @param {string} id @param {string | null} json @param {Item} [from] @returns {Item} */
export function newItem(kind, id, json, from) {
  const past = from ? [from.stamp, ...from.past].slice(0, PAST_MAX) : [];
  const stamp = Math.random().toString(36).slice(2);
  return { kind, id, json, time: Math.max(Date.now(), (from?.time ?? 0) + 1), stamp, past, old: from?.old };
}

/** Stores an item. @param {Item} item @param {boolean} [isEdit] whether its page knows of the change already */
export function store(item, isEdit = false) {
  const key = keyOf(item);
  const here = items.get(key);
  const settled = settle(here, item);
  items.set(key, settled);
  unwritten.set(key, settled);
  unrescued.add(key);
  if (state.isClosing || state.hasFailed) rescue();
  if (!state.isClosing) void write();
  if (!isEdit && settled.json !== here?.json) announce(settled);
}

/** The item that holds the work of both. @param {Item | undefined} here @param {Item} change @returns {Item} */
function settle(here, change) {
  if (here?.stamp === change.stamp) return here;
  if (!here || change.past.includes(here.stamp)) return change;
  if (here.past.includes(change.stamp) || here.old === change.stamp) return here;
  // An edit outlives a deletion that has not seen it.
  const wins = here.json === null || (change.json !== null && change.time >= here.time);
  const [newer, older] = wins ? [change, here] : [here, change];
  const json = shelves.get(here.kind)?.mergeJson(here.id, newer.json, older.json) ?? newer.json;
  // Tabs that merge the same two values agree on the stamp.
  const stamp = json === newer.json ? newer.stamp : hashOf(newer.stamp + older.stamp);
  const past = [older.stamp, newer.stamp, ...newer.past].filter((each) => each !== stamp).slice(0, PAST_MAX);
  return { ...newer, json, stamp, past, old: change.old ?? here.old };
}

function connect() {
  return (database ??= openDB(DATABASE, 1, {
    upgrade: (empty) => void empty.createObjectStore(ITEMS),
    blocking: disconnect,
    terminated: disconnect,
  }));
}

function listen() {
  try {
    channel ??= Object.assign(new BroadcastChannel(DATABASE), {
      onmessage: (/** @type {MessageEvent} */ { data }) => read(data),
    });
  } catch {
    // Without messages between tabs, their changes still meet on the disk.
  }
}

function disconnect() {
  database?.then((db) => db.close()).catch(() => {});
  database = undefined;
}

/** Reads items from the disk. An unwritten one is left to its write, which merges the two. @param {string[]} [keys] by default, all */
async function read(keys) {
  try {
    const db = await connect();
    listen();
    const { store: disk } = db.transaction(ITEMS);
    /** @type {Item[]} */
    const found = await (keys ? Promise.all(keys.map((key) => disk.get(key))) : disk.getAll());
    const fresh = found.filter((item) => isItem(item) && !unwritten.has(keyOf(item)));
    const changed = fresh.filter((item) => item.json !== items.get(keyOf(item))?.json);
    for (const item of fresh) items.set(keyOf(item), item);
    state.hasRead ||= !keys;
    if (state.isOpen) changed.forEach(announce);
  } catch {
    disconnect(); // The user hears of it when a write fails.
  }
}

/** Writes until nothing is unwritten, and resolves to whether that has worked. */
function write() {
  return (writing ??= new Promise((resolve) => {
    state.silentMs = 0;
    const watch = setInterval(() => {
      rescue();
      state.silentMs += TIMEOUT_MS;
      if (!state.hasRead || state.silentMs >= SILENCE_MS) resolve(report(false));
    }, TIMEOUT_MS);
    const result = writeAll().finally(() => clearInterval(watch));
    void result.then(report).then(resolve);
  }));
}

async function writeAll() {
  try {
    await openWork();
    if (!state.hasRead && !database) void read();
    while (unwritten.size > 0 && !state.isStopped) await writeOnce();
    return !state.isStopped;
  } catch {
    disconnect();
    return false;
  } finally {
    writing = undefined;
  }
}

async function writeOnce() {
  const { store: disk, done } = (await connect()).transaction(ITEMS, "readwrite", { durability: "strict" });
  /** @type {[string, Item, Item][]} */
  const written = [];
  const putAll = async () => {
    // The loop also reaches the earlier versions that `settle` adds, so they are stored with the value that replaces them.
    for (const [key, change] of unwritten) {
      const there = await disk.get(key);
      const settled = settle(isItem(there) ? there : undefined, change);
      written.push([key, change, settled]);
      await disk.put(settled, key);
      state.silentMs = 0;
    }
  };
  await Promise.all([putAll(), done]);
  for (const [key, change, settled] of written) {
    const left = recall(UNWRITTEN + key, "localStorage");
    if (isItem(left) && [change.stamp, ...change.past].includes(left.stamp))
      remember(UNWRITTEN + key, null, "localStorage");
    if (unwritten.get(key) !== change) continue;
    unwritten.delete(key);
    unrescued.delete(key);
    items.set(key, settled);
    if (settled.json !== change.json) announce(settled);
  }
  channel?.postMessage(written.map(([key]) => key));
}

/** @param {boolean} isWritten */
function report(isWritten) {
  if (!isWritten) rescue();
  const failed = !isWritten && [...unwritten.values()].some(isNew);
  if (failed !== state.hasFailed) {
    state.hasFailed = failed;
    events.dispatchEvent(new Event("failure"));
  }
  return isWritten;
}

/** Whether no key of an earlier release holds this value. @param {Item} item */
const isNew = ({ stamp, old }) => stamp !== old;

/** Leaves unwritten items in `localStorage`. @param {Iterable<string>} [keys] */
function rescue(keys = unrescued) {
  for (const key of state.isStopped ? [] : keys) {
    const item = /** @type {Item} */ (unwritten.get(key));
    const left = recall(UNWRITTEN + key, "localStorage");
    const settled = isItem(left) ? settle(left, item) : item;
    if (isNew(item) && settled !== left) remember(UNWRITTEN + key, settled, "localStorage");
  }
  unrescued.clear();
}

/** Takes in what closed tabs and earlier releases have left for a kind. @param {string} kind */
function adopt(kind) {
  if (!state.isOpen || adopted.has(kind)) return;
  adopted.add(kind);
  const left = storedKeys(`${UNWRITTEN}${kind}/`).map((key) => recall(key, "localStorage"));
  for (const item of left.filter(isItem)) store(item);
  shelves.get(kind)?.takeOld();
}

/** @param {unknown} value @returns {value is Item} */
function isItem(value) {
  const { kind, id, json, time, stamp, past } = fieldsOf(value);
  const hasTexts = [kind, id, stamp, json ?? ""].every((each) => typeof each === "string");
  return hasTexts && typeof time === "number" && Array.isArray(past);
}

/** @template T @param {Promise<T>} work @returns {Promise<T | undefined>} undefined if the work is late */
export function waitAtMost(work, ms = TIMEOUT_MS) {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    void work.then(resolve).finally(() => clearTimeout(timer));
  });
}

/** Empties the memory. @param {boolean} [isFinal] whether this tab must write nothing more */
export function forgetWork(isFinal = false) {
  state.isStopped = isFinal;
  for (const each of [items, unwritten, unrescued, adopted]) each.clear();
}

globalThis.addEventListener?.("pagehide", () => {
  state.isClosing = true;
  // `localStorage` may have refused some of them earlier.
  rescue(unwritten.keys());
});
// Back can revive a page that has missed the messages of other tabs.
globalThis.addEventListener?.("pageshow", ({ persisted }) => {
  state.isClosing = false;
  if (persisted && opening)
    void read()
      .then(() => adoptAgain(() => true))
      .then(write);
});
globalThis.addEventListener?.("storage", ({ key, newValue }) => {
  if (!key || newValue === null) return;
  const left = key.startsWith(UNWRITTEN) && recall(key, "localStorage");
  if (isItem(left) && adopted.has(left.kind)) store(left);
  adoptAgain(({ old }) => Boolean(old && key.startsWith(old.key)));
});

/** @param {(kind: import("./shelf.js").Kind<unknown>) => boolean} isMeant */
function adoptAgain(isMeant) {
  for (const [name, { kind }] of shelves) if (isMeant(kind) && adopted.delete(name)) adopt(name);
}
