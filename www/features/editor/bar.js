// The bar above the text, and its menus.

import { openSearchPanel } from "@codemirror/search";
import { Download, MessageSquarePlus, Network, PanelRight, Redo2, Undo2, Users } from "lucide";
import { byId, html, onFile } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { menuButton } from "../../lib/menu.js";
import { openCleanCopy } from "./clean-copy.js";
import { askForComment } from "./page-comments.js";
import { askHowToSave, importFile } from "./page-files.js";
import { askForName, askToDelete, duplicate } from "./page-texts.js";
import { copyLink } from "./sharing/copy-link.js";
import { openShareDialog } from "./sharing/dialog.js";
import { IS_FILE } from "./wire.js";

/** @typedef {import("../../lib/menu.js").MenuItem} MenuItem */

/** @param {EditorPage} page @param {SharedText} text */
export function drawBar(page, text) {
  return html`<b class="editor-title" dir="auto" title=${page.title}>${page.title}</b>
    ${menuButton("File", () => fileItems(page), { kind: "quiet" })}
    ${menuButton("View", () => viewItems(page), { kind: "quiet" })}
    <span class="editor-tools">
      ${undoButtons(page, text)}
      <button
        class="quiet editor-save"
        aria-label="Save as a file"
        title="Save as a file"
        @click=${() => askHowToSave(page)}
      >
        ${icon(Download)}
      </button>
      <button class="quiet" ?disabled=${page.isPast || text.readOnly} @click=${() => askForComment(page)}>
        ${icon(MessageSquarePlus)} <span class="editor-label">Comment</span>
      </button>
      <button
        class="quiet"
        title="Show the CRDT behind the letters at the cursor"
        aria-expanded=${String(page.inside.isOpen)}
        ?disabled=${page.isPast}
        @click=${() => page.inside.toggle()}
      >
        ${icon(Network)} <span class="editor-label">Look inside</span>
      </button>
      <button
        class="quiet"
        aria-expanded=${String(page.showsPanel)}
        aria-controls="editor-panel"
        @click=${() => page.toggle("panel")}
      >
        ${icon(PanelRight)} <span class="editor-label">Texts and people</span>
      </button>
      <button class="editor-share" @click=${() => openShareDialog(page)}>${icon(Users)} Share</button>
    </span>
    <input id="editor-file" type="file" hidden @change=${onFile((file) => importFile(page, file))} />`;
}

/** The second editor has no bar, so its card holds these controls. @param {EditorPage} page @param {SharedText} text */
export function drawSecondTools(page, text) {
  const items = () => [
    ...viewItems(page),
    { label: "Hostile channel", checked: text.hostile, run: () => text.setHostile(!text.hostile) },
  ];
  return html`${undoButtons(page, text)} ${menuButton("View", items, { kind: "quiet" })}`;
}

/** @param {EditorPage} page @param {SharedText} text */
function undoButtons(page, { replica }) {
  /** @type {(which: "undo" | "redo", label: string, sign: import("../../lib/icons.js").Icon, can: boolean) => unknown} */
  const button = (which, label, sign, can) =>
    html`<button
      class="quiet"
      aria-label=${label}
      title=${label}
      ?disabled=${page.isPast || !can}
      @click=${(/** @type {Event} */ event) => page.goBack(which, event)}
    >
      ${icon(sign)}
    </button>`;
  return [button("undo", "Undo", Undo2, replica.canUndo), button("redo", "Redo", Redo2, replica.canRedo)];
}

/** @param {EditorPage} page @returns {MenuItem[]} */
function fileItems(page) {
  const links = [
    { label: "Open a second tab", run: () => page.openTab() },
    { label: "Copy the link", run: () => void copyLink(page) },
  ];
  return [
    { label: "New text", run: () => page.offerNewText() },
    { label: "Open a file", run: () => byId("editor-file").click() },
    { label: "Save as a file", run: () => askHowToSave(page) },
    { label: "Print", run: () => print() },
    ...(IS_FILE ? [] : links),
    ...(page.text?.readOnly ? [] : [{ label: "Rename", run: () => askForName(page) }]),
    { label: "Duplicate", run: () => duplicate(page) },
    { label: "Duplicate without history", run: () => openCleanCopy(page) },
    { label: "Delete this text", danger: true, run: () => askToDelete(page) },
  ];
}

/** @param {EditorPage} page @returns {MenuItem[]} */
function viewItems(page) {
  const item = (/** @type {string} */ label, /** @type {"colours" | "preview" | "second"} */ field) => ({
    label,
    checked: page[field],
    run: () => page.toggle(field),
  });
  const search = () => {
    page.goTo(page.view?.state.selection.main.from ?? 0, page.view?.state.selection.main.to);
    if (page.view) openSearchPanel(page.view);
  };
  const items = [
    { label: "Find and replace", run: search },
    item("Who wrote what", "colours"),
    item("Preview", "preview"),
  ];
  return page.beside || IS_FILE ? items : [...items, item("Second editor", "second")];
}
