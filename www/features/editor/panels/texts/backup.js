// The texts in "Your work" and in backups. A backup has each text as a .synod file, so it has the history.
// The key of a link that somebody has written into a text or a comment is overwritten with hyphens there.
//
// A backup and the undo of a deletion ask nothing, so they never write into a text that has keys (storage/copies.js).

import { fromBase64, toBase64 } from "../../../../lib/bytes.js";
import { once } from "../../../../lib/once.js";
import { tokenPartsIn } from "../../../../lib/relay/keys.js";
import { fieldsOf } from "../../../../lib/unchecked.js";
import { routeHash } from "../../../../run/links/route.js";
import { startTexts } from "../../../../wasm/text.js";
import { readVersion } from "../../model/version-vector.js";
import { announceMerge } from "./background.js";
import { freeName, freeTitle, inMemory, listTexts, recordUse, storedDocs } from "../../storage/catalog.js";
import { copiesAmong, hasAllOf, outlineOfFile, privateCopyFor, storeIdentity } from "../../storage/copies.js";
import { packText, unpackText, withoutTitle } from "../../storage/files/synod-file.js";
import { isLinkAddress } from "../../storage/shares.js";
import { storageErrorWords } from "../../storage/text-store.js";
import { readWhole, withParts } from "../../storage/whole-text.js";

/** @import { Merged } from "../../../../lib/work/from-file.js" */
/** @import { ListedText } from "../../storage/catalog.js" */
/** @import { TextFile } from "../../storage/files/synod-file.js" */

/** Without a storage, the open texts are all. */
async function allTexts() {
  const open = inMemory.texts().filter(({ entries }) => entries.length > 0);
  const stored = await storedDocs().catch((error) => {
    if (open.length === 0 || error.name === "TimeoutError")
      throw new Error(`The texts cannot be read: ${storageErrorWords(error)}.`);
    return [];
  });
  return listTexts([...new Set([...stored, ...open.map(({ doc }) => doc)])]);
}

/** @type {import("../../../../lib/work/backup.js").Source} */
export const texts = {
  kind: {
    name: "texts",
    title: "Texts",
    describe: ({ title, isShared, remark }, doc) => ({
      title,
      detail: [isShared && "Shared", remark].filter(Boolean).join(", "),
      href: routeHash("editor", { doc }),
      warning: isShared
        ? "The text stays on the relay, and its links keep working. This browser loses its keys."
        : "",
    }),
  },
  list: async () => (await allTexts()).map((text) => ({ id: text.doc, value: text, time: text.changedAt })),
  pack: ({ id, value }, isForFile) => readWhole(id, (parts) => pack(parts, value.title, isForFile)),
  mergeIn: (address, value, _, time) => bringBack(address, value, time),
  mergerOf,
  remove: async (doc) => (await import("./actions.js")).deleteStored(doc),
};

/**
 * @param {import("../../storage/whole-text.js").Parts} parts
 * @param {string} title
 * @param {boolean} hidesKeys
 */
async function pack({ replica, shelf, annotations }, title, hidesKeys) {
  const writers = readVersion(replica.version());
  const authors = (await shelf.authors()).filter((each) => writers.has(each.replica));
  let json = JSON.stringify({ title, authors, annotations: annotations.all() });
  // A link that was pasted in two goes may be whole only in the text, and a deleted one is only in the history.
  for (const part of hidesKeys ? tokenPartsIn([replica.text(), replica.insertedText(), json].join()) : []) {
    replica.blankOut(part);
    json = json.replaceAll(part, "-".repeat(part.length));
  }
  const file = { ...JSON.parse(json), document: replica.encode() };
  const blob = await packText(file);
  return { title: file.title, file: toBase64(new Uint8Array(await blob.arrayBuffer())) };
}

/** @param {unknown} value what `pack` has made */
async function unpack(value) {
  const [file] = await Promise.all([unpackText(fromBase64(String(fieldsOf(value).file))), startTexts()]);
  return { file, outline: outlineOfFile(file) };
}

/**
 * Returns the function that opens each text of one backup. It compares that only with the texts that were here before, so two
 * copies in the backup stay two.
 * @param {unknown[]} values all its texts
 */
function mergerOf(values) {
  const survey = once(async () => {
    const files = values.map(unpack);
    // A damaged entry is refused in its turn.
    const identities = await Promise.all(
      files.map(async (file) => (await file.catch(() => null))?.outline.identity),
    );
    const all = await allTexts();
    return { files, identities, all, before: await copiesAmong(all, identities) };
  });
  /** @type {(address: string, value: unknown, time: number) => Promise<Merged>} */
  return async (address, value, time) => {
    const { files, identities, all, before } = await survey();
    const { file, outline } = await files[values.indexOf(value)];
    const copies = before.filter(({ identity }) => identity === outline.identity);
    if (outline.isUntouched || copies.some((copy) => hasAllOf(copy, outline))) return { hasChanged: false };
    const isAlone = identities.filter((identity) => identity === outline.identity).length === 1;
    const copy = privateCopyFor(outline, copies, isAlone);
    if (!copy) return { hasChanged: true, privateText: await addText(all, address, file, time) };
    await store(copy.doc, file);
    // The next entry of this identity is compared with what the copy has become.
    Object.assign(copy, outline);
    return { hasChanged: true };
  };
}

/**
 * Undoes the deletion of a text. That merges nothing: the user has deleted this copy, and may have kept another on purpose.
 * @param {string} address
 * @param {unknown} value
 * @param {number} time
 */
async function bringBack(address, value, time) {
  const [{ file, outline }, all] = await Promise.all([unpack(value), allTexts()]);
  const copies = await copiesAmong(all, [outline.identity]);
  const hasChanged = !copies.some((copy) => hasAllOf(copy, outline) && hasAllOf(outline, copy));
  if (hasChanged) await addText(all, address, file, time);
  return { hasChanged };
}

/**
 * Stores a file as a new private text, and returns its title.
 * @param {ListedText[]} all gets the new text
 * @param {string} address the one that it had
 * @param {TextFile} file
 * @param {number} time of its last change
 */
async function addText(all, address, file, time) {
  const title = freeTitle(file.title, all);
  const doc = freeName(isLinkAddress(address) ? title : address, all);
  all.push({ doc, title, usedAt: time, changedAt: time });
  await store(doc, file, title);
  await recordUse(doc, time, time);
  return title;
}

/**
 * Adds a file to what is stored at an address.
 * @param {string} doc
 * @param {TextFile} file
 * @param {string} [title] that of a new text
 */
function store(doc, file, title) {
  return withParts(doc, async ({ replica, shelf, annotations }) => {
    replica.applyQuietly(file.document);
    await annotations.read();
    void annotations.merge(withoutTitle(file).annotations);
    if (title) {
      annotations.set("title", title);
      storeIdentity({ annotations, replica });
    }
    for (const { replica: name, ...person } of file.authors)
      if (!annotations.get(`author/${name}`)) annotations.set(`author/${name}`, person);
    await Promise.all([shelf.add(replica), annotations.store([])]);
    if (annotations.failure) throw annotations.failure;
    // A tab may show the address of a new text too, while it is blank.
    announceMerge(doc);
  });
}
