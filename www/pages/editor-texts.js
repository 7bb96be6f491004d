// What can be done with a text as a whole: open it by name, rename, duplicate and delete it.

import { fieldOf, html, onSubmit, selectField } from "../lib/dom.js";
import { freshReplicaName } from "../editor/people.js";
import { IDENTITY, NAME_MOST, cleanDoc, forgetNotes, freeName } from "../editor/texts.js";
import { forgetRescued, rescued } from "../editor/unstored.js";
import { openDialog } from "../panels/dialog.js";
import { errorWords, notice } from "../panels/notices.js";
import { parseRoute, routeHash } from "../route.js";
import { fileOf, openAs } from "./editor-files.js";

/** @typedef {import("./editor.js").EditorPage} EditorPage */

/**
 * Opens the text of that name, or begins one. Its address is another one where a renamed text has that name's address.
 * @param {EditorPage} page
 * @param {string} name
 */
export function openNamed(page, name) {
  const there = page.texts.find(({ title }) => title === name)?.doc;
  const doc = there ?? freeName(name, page.texts);
  if (doc !== name && !there) page.arriving.set(doc, { title: name });
  location.hash = routeHash("editor", { doc });
}

/** @param {string} label @param {string} before */
const nameField = (label, before) =>
  html`<label for="given-name">${label}</label>
    <input
      id="given-name"
      name="name"
      dir="auto"
      maxlength=${NAME_MOST}
      autocomplete="off"
      autofocus
      .value=${before}
      @focus=${selectField}
    />`;

/** @param {EditorPage} page */
export function askForName(page) {
  const { text, title: before } = page;
  let wrong = "";
  openDialog("Rename this text", (close, redraw) => {
    const submit = onSubmit((event) => {
      const name = cleanDoc(fieldOf(event, "name"));
      if (!name || !text || page.text !== text) return;
      if (page.texts.some(({ doc, title }) => doc !== page.doc && title === name)) {
        wrong = `There is another text called “${name}”.`;
        return redraw();
      }
      close();
      text.annotations.set("title", name);
      void page.listDocuments();
    });
    return html`<h1>Rename “${before}”</h1>
      <form @submit=${submit}>
        ${nameField("New name", before)}
        <p class="wrong" role="alert">${wrong}</p>
        <p class="soft">Links to this text stay as they are.</p>
        <div class="actions">
          <button class="primary">Rename</button><button type="button" @click=${close}>Cancel</button>
        </div>
      </form>`;
  });
}

/**
 * @param {string} before the name that the version has
 * @param {(name: string) => void} use
 */
export function askForVersionName(before, use) {
  openDialog("Name this version", (close) => {
    const submit = onSubmit((event) => {
      const name = cleanDoc(fieldOf(event, "name"));
      close();
      if (name !== before) use(name);
    });
    return html`<h1>Name this version</h1>
      <form @submit=${submit}>
        ${nameField("Name", before)}
        <p class="soft">Everybody who opens this text finds the version under this name.</p>
        <div class="actions">
          <button class="primary">Save the name</button><button type="button" @click=${close}>Cancel</button>
        </div>
      </form>`;
  });
}

/** @param {EditorPage} page opens a copy with the same history, which goes its own way */
export function duplicate(page) {
  const file = fileOf(page);
  if (!file) return;
  const annotations = file.annotations.map((entry) =>
    entry.key === IDENTITY ? { ...entry, rev: entry.rev + 1, value: freshReplicaName() } : entry,
  );
  openAs(page, freeName(`${page.title} (copy)`, page.texts), { ...file, annotations });
}

/** @param {EditorPage} page */
export function askToDelete(page) {
  openDialog("Delete this text", (close) => {
    const remove = () => {
      close();
      void deleteText(page);
    };
    return html`<h1>Delete “${page.title}”?</h1>
      <p>
        The text and all its history are deleted from this browser. This cannot be undone. A tab that has it
        open, such as one that is offline, still holds the text and stores it again.
      </p>
      <div class="actions">
        <button autofocus @click=${close}>Cancel</button
        ><button class="danger" @click=${remove}>Delete it</button>
      </div>`;
  });
}

/** @param {EditorPage} page */
async function deleteText(page) {
  const { text, doc, title } = page;
  if (!text) return;
  if (text.room.peers.size > 0)
    return notice(`Another tab has opened “${title}” meanwhile; it was not deleted.`, { bad: true });
  try {
    await text.shelf.forget();
  } catch (error) {
    return notice(`“${title}” could not be deleted. ${errorWords(error)}`, { bad: true });
  }
  await page.close(false);
  forgetRescued(rescued(doc).map(([key]) => key));
  await forgetNotes(doc);
  // The text that opens where the address names none is begun anew.
  if (parseRoute(location.hash).doc === null) await page.go({ ...parseRoute(""), page: "editor" });
  else location.hash = routeHash("editor");
}
