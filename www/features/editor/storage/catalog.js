// The texts of this browser, with their titles and when they were last used. A text keeps its first name as its address,
// so links and other tabs still find it after it is renamed.

import { openAnnotations } from "./annotations.js";
import { docOfKey } from "./offline/drafts.js";
import { rescuedKeys } from "./rescue.js";
import { isLinkAddress, isShared, shareOf, sharedDocs } from "./shares.js";
import { TextStore } from "./text-store.js";
import { reader, transaction } from "./transaction.js";

/** @typedef {{ doc: string, title: string, usedAt: number, changedAt: number, identity?: string, isShared?: boolean, remark?: string }} ListedText */

/** The annotation that all copies of a text have in common (copies.js). */
export const IDENTITY = "identity";
/** The start of an annotation that names a clean copy of the text, by its identity. */
export const CLEAN_COPY = "clean-copy/";

const NAME_MAX = 60;
export const TITLE_MAX = 500;

/**
 * Puts a title on one line. Joiners and direction marks stay, because emoji and many scripts need them.
 * @param {string} title
 * @returns {string} "" if the title has no visible character
 */
export function cleanTitle(title) {
  if (!cleanDoc(title)) return "";
  const line = title.toWellFormed().replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ");
  return [...line.trim()].slice(0, TITLE_MAX).join("");
}

/** @param {string} a @param {string} b */
export const isSameTitle = (a, b) => a.normalize() === b.normalize();

/** A text's address: normalised, shortened, and without control characters. @param {string} name */
export function cleanDoc(name) {
  const letters = name.toWellFormed().normalize("NFC");
  const whole = letters.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "").trim();
  return [...whole].slice(0, NAME_MAX).join("").trim();
}

/**
 * The texts that the editor has open. If the storage is full, a backup finds their latest edits only here.
 * @type {{ texts: () => { doc: string, replica: { encode(): Uint8Array }, entries: import("./annotations.js").Entry[] }[] }}
 */
export const inMemory = { texts: () => [] };

/** The addresses of all texts in this browser. Rejects if the storage cannot be read. */
export async function storedDocs() {
  const store = new TextStore("", () => {});
  const docs = await store.readDocs().finally(() => void store.close());
  const all = [...docs, ...rescuedKeys().map(docOfKey), ...sharedDocs()];
  return [...new Set([...all, ...(await namedDocs())])];
}

/** Whether an address is that of a link's text that was deleted. No private text may begin there. @param {string} doc */
export const isVacantLinkAddress = async (doc) =>
  isLinkAddress(doc) && !shareOf(doc) && !(await storedDocs().catch(sharedDocs)).includes(doc);

/** The texts that have a title or an identity. One that is still empty is stored nowhere else. */
async function namedDocs() {
  /** @type {string[]} */
  const docs = [];
  await withAnnotations(async (db) => {
    const entries = reader(db, "entries");
    let cursor = await entries.index("doc").openKeyCursor(null, "nextunique");
    for (; cursor; cursor = await cursor.continue())
      if ((await entries.getKey([cursor.key, IDENTITY])) ?? (await entries.getKey([cursor.key, "title"])))
        docs.push(docOfKey(String(cursor.key)));
  });
  return docs;
}

/**
 * Lists the given texts with their titles.
 * @param {string[]} docs the addresses of the texts
 * @returns {Promise<ListedText[]>} the most recently used first
 */
export async function listTexts(docs) {
  /** @type {Map<string, { title?: string, identity?: string, usedAt?: number, changedAt?: number }>} */
  const notes = new Map();
  await withAnnotations(async (db) => {
    for (const doc of docs) {
      const [title, identity] = await Promise.all(
        ["title", IDENTITY].map(async (key) => (await reader(db, "entries").get([doc, key]))?.value),
      );
      notes.set(doc, { ...(await reader(db, "texts").get(doc)), title, identity });
    }
  });
  // A text without a title is listed by its address.
  const titles = docs.map((doc) => titleOf(notes.get(doc)?.title, doc));
  return docs
    .map((doc, k) => {
      const { identity, usedAt = 0, changedAt = usedAt } = notes.get(doc) ?? {};
      return {
        doc,
        title: titles[k],
        usedAt,
        changedAt,
        identity,
        isShared: isShared(doc),
        remark: titles.some((other, n) => n !== k && isSameTitle(other, titles[k])) ? remarkOn(doc) : "",
      };
    })
    .sort((a, b) => b.usedAt - a.usedAt || a.title.localeCompare(b.title));
}

/** What tells a text from another of the same title, such as a former writer's copy from the one to read. @param {string} doc */
function remarkOn(doc) {
  const share = shareOf(doc);
  if (!share) return "not shared";
  return isShared(doc) ? { owner: "yours", edit: "to edit", read: "to read" }[share.role] : "link has ended";
}

/** @param {unknown} title the stored title, if any @param {string} doc */
export const titleOf = (title, doc) => (typeof title === "string" && cleanTitle(title)) || doc;

/**
 * Records that a text was opened or edited. The last use orders the editor's list, and "Your work" shows the last change.
 * @param {string} doc
 * @param {number} usedAt
 * @param {number} changedAt 0 if the user has only looked
 */
export const recordUse = (doc, usedAt, changedAt) =>
  withAnnotations(async (db) => {
    const texts = transaction(db, ["texts"], "readwrite").objectStore("texts");
    const before = await texts.get(doc);
    // Earlier releases have only the last use.
    await texts.put({ doc, usedAt, changedAt: changedAt || (before?.changedAt ?? before?.usedAt) });
  });

/** Deletes a text's annotations and its time of last use. @param {string} doc */
export const deleteAnnotations = (doc) =>
  withAnnotations(async (db) => {
    const tx = transaction(db, ["texts", "entries"], "readwrite");
    const keys = await tx.objectStore("entries").index("doc").getAllKeys(doc);
    const deletions = keys.map((key) => tx.objectStore("entries").delete(key));
    await Promise.all([...deletions, tx.objectStore("texts").delete(doc), tx.done]);
  });

/** @param {(db: import("idb").IDBPDatabase) => Promise<unknown>} work */
async function withAnnotations(work) {
  try {
    const db = await openAnnotations();
    await work(db);
    db.close();
  } catch {
    // The texts are in another database, so they work without this one.
  }
}

/** A title that no text has yet. @param {string} preferred @param {ListedText[]} texts */
export function freeTitle(preferred, texts) {
  const base = cleanTitle(preferred) || "notes";
  let free = base;
  for (let number = 2; texts.some(({ title }) => isSameTitle(title, free)); number++)
    free = `${base} ${number}`;
  return free;
}

/**
 * An address for a private text that no text has yet: `notes`, `notes 2`, `notes 3`.
 * @param {string} preferred
 * @param {ListedText[]} texts
 */
export function freeName(preferred, texts) {
  const taken = new Set(texts.flatMap(({ doc, title }) => [doc, title]));
  const base = isLinkAddress(cleanDoc(preferred)) ? "notes" : cleanDoc(preferred) || "notes";
  let name = base;
  for (let number = 2; taken.has(name); number++) {
    const end = ` ${number}`;
    name = `${[...base].slice(0, NAME_MAX - end.length).join("")}${end}`;
  }
  return name;
}
