// Saves the open text as a file, in one of several formats.

import { openDialog } from "../../../../lib/dialog.js";
import { html, nothing, saveBlob, saveFile } from "../../../../lib/dom.js";
import { errorWords, notice } from "../../../../lib/notices.js";
import { readVersion } from "../../model/version-vector.js";
import { storeIdentity } from "../../storage/copies.js";
import { cleanFile } from "../../storage/files/clean-copy.js";
import { LINE_END, LINE_ENDS } from "../../storage/files/read-file.js";
import { packText } from "../../storage/files/synod-file.js";

/** @import { OpenText } from "../../open-text.js" */
/** @typedef {import("../../storage/files/synod-file.js").TextFile} TextFile */

/** The title and the words for a clean copy of the version that is shown. @param {OpenText} open */
export function shownVersion({ title, isPast, history, text }) {
  return isPast && history?.viewer
    ? { title: `${title} (earlier version)`, words: history.viewer.state.sliceDoc() }
    : { title: `${title} (clean copy)`, words: text.replica.text() };
}

/** The open text as the contents of a .synod file. @param {OpenText} open @returns {TextFile} */
export function fileOf(open) {
  const { text } = open;
  text.noteMoment();
  storeIdentity(text);
  const writers = [...readVersion(text.replica.version()).keys()];
  const authors = writers.map((replica) => ({ replica, ...text.author(replica) }));
  return { title: open.title, document: text.replica.encode(), authors, annotations: text.annotations.all() };
}

/** Saves the version that is shown. @param {OpenText} open */
export function askHowToSave(open) {
  const { isPast } = open;
  const title = isPast ? shownVersion(open).title : open.title;
  const text = () => shownVersion(open).words;
  const lineEnd = () => LINE_ENDS.find((end) => end === open.text.annotations.get(LINE_END)) ?? "\n";
  const plain = () => text().replaceAll("\n", lineEnd());
  /** @type {[string, string, () => unknown][]} */
  const ownFormat = isPast ? [["A separate text (.synod)", "Opens in Synod as a new text, without history or comments.", saveClean]] : [
    ["Text with its history (.synod)", "Opens in Synod on any device, with all versions, deleted passages, names and comments. You can merge it back later, and both sides keep their edits.", saveWhole],
    ["Text without its history", "A .synod file with only the current words. It opens as a separate text.", saveClean],
  ]; // prettier-ignore
  /** @type {typeof ownFormat} */
  const kinds = [
    ...ownFormat,
    ["Plain text (.txt)", "Only the text, for any program.", () => saveFile(`${title}.txt`, plain(), "text/plain")],
    ["Markdown (.md)", "The same text, for Markdown editors.", () => saveFile(`${title}.md`, plain(), "text/markdown")],
    ["Web page (.html)", "Headings, lists and links as they look in the preview.", saveHtml],
  ]; // prettier-ignore
  function saveCurrent() {
    open.history?.close();
    askHowToSave(open);
  }
  async function saveWhole() {
    if (open.isCurrent) saveBlob(`${title}.synod`, await packText(fileOf(open)));
  }
  async function saveClean() {
    const { title, words } = shownVersion(open);
    saveBlob(`${title}.synod`, await packText(cleanFile(open.text, title, words)));
  }
  async function saveHtml() {
    const { pageOf } = await import("../preview/sanitise.js");
    saveFile(`${title}.html`, await pageOf(text(), open.title), "text/html");
  }
  openDialog("Save the text as a file", (close) => {
    const make = (/** @type {() => unknown} */ run) => async () => {
      close();
      try {
        await run();
      } catch (error) {
        notice(`The file could not be made. ${errorWords(error)}`, { bad: true });
      }
    };
    return html`<h1>Save “${open.title}” as a file</h1>
      ${isPast ? html`<p>This saves the earlier version that is shown. <button class="link" @click=${saveCurrent}>Save the current text instead</button></p>` : nothing}
      <ul class="kinds">
        ${kinds.map(
          ([name, about, run]) =>
            html`<li><button @click=${make(run)}>${name}</button> <span class="soft">${about}</span></li>`,
        )}
      </ul>`;
  });
}
