// An offline tab stores its text in a draft: a whole copy under a key of its own, which no other tab reads. This file
// names the drafts, and knows which of them an open tab holds.
//
// So no reader of the storage has to ask who is offline. A tab holds its draft with a Web Lock. It counts as closed 10
// seconds after it has left the editor's site, or after the browser has unloaded it (on plain HTTP, also frozen it). Where a
// browser does not tell closing from reloading, a closed tab's changes merge that much later.

import { recall, remember } from "../../../../lib/session.js";
import { askTabs } from "../../../../lib/tabs.js";
import { freshReplicaName } from "../../model/people/names.js";

/** A page on plain HTTP has no Web Locks. There a tab asks on a channel, and the holder responds. */
const USES_CHANNEL = globalThis.isSecureContext === false && "BroadcastChannel" in globalThis;
/** The start of the key that says when a draft's tab began to reload. */
const RELOAD = "synod-reload/";
/** A tab that reloads keeps its draft for this long. */
const RELOAD_MS = 10_000;

/** Makes the key of a draft. No address of a text has a line break. @param {string} doc */
export const newDraft = (doc) => `${doc}\n${freshReplicaName()}`;
/** The text that a key or a draft belongs to. @param {string} key */
export const docOfKey = (key) => key.split("\n")[0];
export const isDraft = (/** @type {string} */ key) => key.includes("\n");

const lockName = (/** @type {string} */ draft) => `synod-draft/${draft}`;

/** The drafts that this page holds, each with the function that releases it. @type {Map<string, () => void>} */
const held = new Map();

/** Holds a draft until it is released, or until the page closes. @param {string} draft */
export function hold(draft) {
  if (!held.has(draft)) held.set(draft, takeLock(lockName(draft)));
  forgetReload(draft);
}

/** @param {string} draft */
export function release(draft) {
  held.get(draft)?.();
  held.delete(draft);
}

/** @param {string} name @returns {() => void} a function that releases the lock */
function takeLock(name) {
  if (USES_CHANNEL) {
    const channel = new BroadcastChannel(name);
    channel.onmessage = ({ data }) => data === "ask" && channel.postMessage("held");
    return () => channel.close();
  }
  let end = () => {};
  const until = new Promise((done) => (end = () => done(undefined)));
  navigator.locks?.request(name, { mode: "shared" }, () => until).catch(() => {});
  return end;
}

/** Whether any page, including this one, holds a draft. @param {string} draft */
export async function isHeld(draft) {
  if (held.has(draft)) return true;
  if (USES_CHANNEL) return askTabs(lockName(draft));
  const locks = await navigator.locks?.query().catch(() => undefined);
  return locks?.held?.some(({ name }) => name === lockName(draft)) ?? false;
}

/** Tells the other tabs that this one may be back in a moment. */
export function announceReload() {
  for (const draft of held.keys()) remember(RELOAD + draft, Date.now(), "localStorage");
}

/** How much longer a draft's tab may take to reload. @param {string} draft */
export function reloadMsLeft(draft) {
  const passed = Math.abs(Date.now() - Number(recall(RELOAD + draft, "localStorage")));
  return Math.max(0, RELOAD_MS - passed);
}

export const forgetReload = (/** @type {string} */ draft) => remember(RELOAD + draft, null, "localStorage");
