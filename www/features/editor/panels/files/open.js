// Opens a file: merges a .synod file or adds it as a text, and inserts any other file at the cursor.

import { byId, onFileDrop } from "../../../../lib/dom.js";
import { errorWords, notice } from "../../../../lib/notices.js";
import { textReplica } from "../../../../wasm/text.js";
import { conflictsOf } from "../../model/merges/conflicts.js";
import { conflictWords } from "../../model/merges/words.js";
import { readVersion } from "../../model/version-vector.js";
import { IDENTITY, cleanTitle } from "../../storage/catalog.js";
import { LINE_END, readFile } from "../../storage/files/read-file.js";
import { withoutTitle } from "../../storage/files/synod-file.js";
import { SAMPLE_REPLICA } from "../../storage/sample.js";

/** @typedef {import("../../storage/files/synod-file.js").TextFile} TextFile */
/** @typedef {import("../texts/text-list.js").TextList} TextList */

/**
 * Opens a .synod file. Inserts any other file's text at `at`, or at the cursor.
 * @param {TextList} texts
 * @param {File} file
 * @param {number} [at]
 */
export async function importFile(texts, file, at) {
  const open = texts.current;
  const into = open?.text;
  // Others may edit the text while the file is read.
  const anchor = at === undefined ? undefined : into?.replica.anchor(at, false);
  const read = await readFile(file);
  if (read.kind === "refused") return notice(read.why, { bad: read.bad });
  if (read.kind === "synod") return openText(texts, read.file);
  if (into?.readOnly) return notice("You can only read this text. Nothing was opened.", { bad: true });
  if (!open?.view)
    return notice(`Another text was opened before ${file.name} was read. Nothing was opened.`, { bad: true });
  insert(open, read.text, read.lineEnd, anchor && into?.replica.resolve(anchor));
}

/**
 * @param {OpenText} open
 * @param {string} text
 * @param {string} lineEnd
 * @param {number} [at]
 */
function insert(open, text, lineEnd, at) {
  const { view } = open;
  if (!view) return;
  if (open.isPast) open.history?.close();
  const { from, to } = at === undefined ? view.state.selection.main : { from: at, to: at };
  if (to - from === view.state.doc.length) open.text.annotations.set(LINE_END, lineEnd);
  const added = view.state.toText(text);
  view.dispatch({
    changes: { from, to, insert: added },
    selection: { anchor: from + added.length },
    scrollIntoView: true,
  });
  view.focus();
}

/**
 * Opens a .synod file. Merges it if this browser has the same text, and otherwise adds a new text.
 * @param {TextList} texts
 * @param {TextFile} file
 */
async function openText(texts, file) {
  // A temporary replica checks the document first.
  const trial = textReplica("0000000000000001");
  /** @type {string[]} */
  let replicas;
  try {
    trial.applyQuietly(file.document);
    if (trial.heldBack > 0) throw new Error("a part of its history is missing");
    // Unrelated texts may both have begun as the sample, so its writer identifies no text.
    replicas = [...readVersion(trial.version())]
      .filter(([name, count]) => count > 0 && name !== SAMPLE_REPLICA)
      .map(([name]) => name);
  } catch (error) {
    return notice(`The file was not opened: ${errorWords(error)}.`, { bad: true });
  } finally {
    trial.free();
  }
  await texts.refresh();
  const writers = (await texts.current?.text.shelf.writers()) ?? [];
  const open = texts.current;
  if (!open) return;
  const { text } = open;
  const identity = file.annotations.find(({ key }) => key === IDENTITY)?.value;
  /**
   * Whether a text is the file's text. If an identity is missing, one common writer is enough.
   * @param {unknown} other
   * @param {string[]} names
   */
  const isSame = (other, names) =>
    identity && other ? other === identity : names.some((name) => replicas.includes(name));
  const writersOf = (/** @type {string} */ doc) =>
    writers.filter(([each]) => each === doc).map(([, name]) => name);
  const doc =
    !text.readOnly && isSame(text.annotations.get(IDENTITY), [...readVersion(text.replica.version()).keys()])
      ? open.doc
      : texts.all.find(
          (each) => each.doc !== open.doc && !each.readOnly && isSame(each.identity, writersOf(each.doc)),
        )?.doc;
  if (doc === undefined) {
    const isUnused =
      text.replica.historyLength === 0 && text.annotations.entries.size === 0 && text.shelf.wasRead;
    if (isUnused && !text.sync && open.title === file.title) text.takeFile(withoutTitle(file));
    else texts.add(file.title, file);
    return notice(`“${cleanTitle(file.title)}” was opened.`);
  }
  if (doc === open.doc) text.takeFile(withoutTitle(file));
  else texts.openWith(doc, file);
  const conflicts = doc === open.doc ? conflictsOf(text).length : 0;
  notice(
    `The file was merged into “${texts.titleOf(doc)}”.${conflicts > 0 ? ` ${conflictWords(conflicts)}` : ""}`,
  );
}

/**
 * @param {TextList} texts
 * @param {FileList} files
 * @param {number} [at]
 */
export function importDropped(texts, files, at) {
  if (files.length > 1) notice("Drop one file at a time. Nothing was opened.", { bad: true });
  else if (files.length === 1) void importFile(texts, files[0], at);
}

/** Lets the user drop files anywhere on the editor's page. @param {TextList} texts */
export function listenForDrops(texts) {
  onFileDrop(byId("editor"), ({ files }, { target }) => {
    // The editor handles drops on its own text, and knows their position.
    if (!texts.current?.view?.contentDOM.contains(/** @type {Node} */ (target))) importDropped(texts, files);
  });
}
