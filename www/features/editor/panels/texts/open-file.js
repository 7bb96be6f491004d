// Opens a file in the editor. A .synod file merges into its text, and a file that is dropped on a text is inserted there. Any
// other opens as a new text. Nobody can take back what readers have received, so nothing enters a shared text without a question.

import { openDialog } from "../../../../lib/dialog.js";
import { byId, html } from "../../../../lib/dom.js";
import { conflictsOf } from "../../model/merges/conflicts.js";
import { conflictWords } from "../../model/merges/words.js";
import { copiesAmong, hasAllOf, outlineOfFile, privateCopyFor } from "../../storage/copies.js";
import { LINE_END, readFile } from "../../storage/files/read-file.js";
import { withoutTitle } from "../../storage/files/synod-file.js";
import { shareOf } from "../../storage/shares.js";

/** @import { OpenText } from "../../open-text.js" */
/** @import { Copy, Outline } from "../../storage/copies.js" */
/** @typedef {import("../../storage/files/synod-file.js").TextFile} TextFile */
/** @typedef {import("./text-list.js").TextList} TextList */

/**
 * Returns what it has done, or throws.
 * @param {{ texts: TextList, editors: OpenText[] }} page
 * @param {File} file
 * @param {Pick<import("../../../../lib/files").Opening, "from" | "isAlone" | "drop">} opening
 */
export async function importFile({ texts, editors }, file, { from, isAlone, drop }) {
  if (!texts.current) throw new Error("Open one of your texts first.");
  const place = isAlone && drop ? placeOf(drop, editors) : undefined;
  const read = await readFile(file);
  if (read.kind === "refused") throw new Error(read.why);
  if (read.kind === "synod") return `${file.name}: ${await openText(texts, read.file, from === "editor")}`;
  if (place?.open.text.readOnly) throw new Error("You can only read this text.");
  if (place && (await mayEnter(place.open.doc, place.open.title, "Insert"))) {
    const { open, anchor } = place;
    if (!open.view) throw new Error("Another text was opened meanwhile.");
    insert(open, read.text, read.lineEnd, open.text.replica.resolve(anchor));
    return `Inserted ${file.name}.`;
  }
  const fill = () => texts.current && insert(texts.current, read.text, read.lineEnd);
  await texts.add(file.name.replace(/\.\w+$/, ""), undefined, fill);
  return `Opened ${file.name} as a new text.`;
}

/**
 * The place of a drop, if it was on a text. It is an anchor, because others may edit the text while the file is read.
 * @param {DragEvent} drop
 * @param {OpenText[]} editors
 */
function placeOf({ target, clientX: x, clientY: y }, editors) {
  // `instanceof` would miss a node in the second editor's frame.
  const node = target && "nodeType" in target ? /** @type {Node} */ (target) : null;
  const open = editors.find(({ view }) => view?.contentDOM.contains(node));
  if (!open?.view) return undefined;
  const at = open.view.posAtCoords({ x, y }) ?? open.view.state.doc.length;
  return { open, anchor: open.text.replica.anchor(at, false) };
}

/**
 * @param {OpenText} open
 * @param {string} text
 * @param {string} lineEnd
 * @param {number} [at]
 */
function insert(open, text, lineEnd, at = 0) {
  const { view } = open;
  if (!view) return;
  if (view.state.doc.length === 0) open.text.annotations.set(LINE_END, lineEnd);
  const added = view.state.toText(text);
  view.dispatch({
    changes: { from: at, insert: added },
    selection: { anchor: at + added.length },
    scrollIntoView: true,
  });
  view.focus();
}

/**
 * Whether a file may enter a text. For a shared one, the user decides: false means a new text. Throws if they cancel.
 * @param {string} doc
 * @param {string} title
 * @param {"Insert" | "Merge"} verb
 * @returns {Promise<boolean>}
 */
async function mayEnter(doc, title, verb) {
  if (!shareOf(doc)) return true;
  /** @type {boolean | undefined} */
  let isAllowed;
  const isOpen = openDialog(`${verb} into a shared text`, (close) => {
    const answer = (/** @type {boolean} */ choice) => () => {
      isAllowed = choice;
      close();
    };
    return html`<h1>${verb} the file into “<bdi>${title}</bdi>”?</h1>
      <p>
        <b>This text is shared.</b> Everybody with its link could then read the
        file${verb === "Merge" ? ", with its comments and deleted words" : ""}. You cannot take that back.
      </p>
      <div class="actions">
        <button autofocus @click=${close}>Cancel</button>
        <button @click=${answer(false)}>Open as a private text</button>
        <button class="danger" @click=${answer(true)}>${verb}</button>
      </div>`;
  });
  // The event of an earlier dialog can come while this one is open.
  while (isOpen())
    await new Promise((done) => byId("dialog").addEventListener("close", done, { once: true }));
  if (isAllowed === undefined) throw new Error(`“${title}” is unchanged.`);
  return isAllowed;
}

/**
 * The copy that a .synod file belongs to, if that is clear.
 * @param {Outline} file
 * @param {Copy[]} copies this browser's texts with its identity
 * @param {string} [chosen] the text in which the user has opened it
 */
function copyFor(file, copies, chosen) {
  const writable = copies.filter(({ doc }) => shareOf(doc)?.role !== "read");
  return (
    writable.find(({ doc }) => doc === chosen) ??
    writable.find((copy) => hasAllOf(copy, file)) ??
    privateCopyFor(file, writable) ??
    (writable.length === 1 ? writable[0] : undefined)
  );
}

/**
 * Merges a .synod file into its text, or opens it as a new one.
 * @param {TextList} texts
 * @param {TextFile} file
 * @param {boolean} isChosen false if the editor shows its text only because that was the last one
 */
async function openText(texts, file, isChosen) {
  const outline = outlineOfFile(file);
  await texts.refresh();
  const copies = await copiesAmong(texts.all, [outline.identity]);
  const copy = copyFor(outline, copies, isChosen ? texts.current?.doc : undefined);
  if (copy && hasAllOf(copy, outline) && shareOf(copy.doc)) {
    texts.show(copy.doc);
    return `“${texts.titleOf(copy.doc)}” has all of it already.`;
  }
  // Its readers may get the same operations with the key. Then their texts would differ for good.
  const isUnfit = copy && shareOf(copy.doc) && outline.blankedKeys > copy.blankedKeys;
  const merges = copy && !isUnfit && (await mayEnter(copy.doc, texts.titleOf(copy.doc), "Merge"));
  const open = texts.current;
  if (!open) throw new Error("The text was closed meanwhile.");
  if (!merges) {
    const isUnused = open.isBlank && !shareOf(open.doc) && open.title === file.title;
    if (isUnused) open.text.takeFile(withoutTitle(file));
    const title = isUnused ? open.title : await texts.add(file.title, file);
    return `“${title}” was opened${copies.length > 0 ? " as a separate, private text" : ""}.`;
  }
  if (copy.doc === open.doc) open.text.takeFile(withoutTitle(file));
  else texts.show(copy.doc, file);
  const conflicts = copy.doc === open.doc ? conflictsOf(open.text).length : 0;
  return `The file was merged into “${texts.titleOf(copy.doc)}”.${conflicts > 0 ? ` ${conflictWords(conflicts)}` : ""}`;
}
