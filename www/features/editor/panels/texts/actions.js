// Actions on a whole text: rename, duplicate and delete it.

import { openDialog } from "../../../../lib/dialog.js";
import { fieldOf, html, nothing, onSubmit, selectField } from "../../../../lib/dom.js";
import { errorWords, notice } from "../../../../lib/notices.js";
import { noteDeletion } from "../../../../lib/work/erase.js";
import { routeHash } from "../../../../run/links/route.js";
import { forgetRead } from "../../model/comments/unread.js";
import { forgetSeen } from "../../model/merges/review.js";
import { freshReplicaName } from "../../model/people/names.js";
import { Annotations } from "../../storage/annotations.js";
import {
  CLEAN_COPY,
  IDENTITY,
  TITLE_MAX,
  cleanTitle,
  deleteAnnotations,
  isSameTitle,
} from "../../storage/catalog.js";
import { cleanFile } from "../../storage/files/clean-copy.js";
import { deleteHistory } from "../../storage/offline/publish.js";
import { forgetRescued, rescued } from "../../storage/rescue.js";
import { deleteShare } from "../../storage/shares.js";
import { TextStore } from "../../storage/text-store.js";
import { fileOf, shownVersion } from "../files/save.js";
import { forgetLinks } from "./address.js";
import { announceDeletion } from "./background.js";

/** @import { OpenText } from "../../open-text.js" */
/** @typedef {import("./text-list.js").TextList} TextList */

/** @param {string} label @param {string} before */
const nameField = (label, before) =>
  html`<label for="given-name">${label}</label>
    <input
      id="given-name"
      name="name"
      dir="auto"
      maxlength=${TITLE_MAX}
      autocomplete="off"
      autofocus
      .value=${before}
      @focus=${selectField}
    />`;

/**
 * @param {OpenText} open
 * @param {TextList} texts
 */
export function askForName(open, texts) {
  const { text, title: before } = open;
  let problem = "";
  openDialog("Rename this text", (close, redraw) => {
    const submit = onSubmit((event) => {
      const name = cleanTitle(fieldOf(event, "name"));
      if (!open.isCurrent) return;
      if (!name || texts.all.some(({ doc, title }) => doc !== open.doc && isSameTitle(title, name))) {
        problem = name ? `There is another text called “${name}”.` : "A text needs a name.";
        return redraw();
      }
      close();
      text.annotations.set("title", name);
      void texts.refresh();
    });
    return html`<h1>Rename “${before}”</h1>
      <form @submit=${submit}>
        ${nameField("New name", before)}
        <p class="wrong" role="alert">${problem}</p>
        <p class="soft">Links to this text keep working.</p>
        <div class="actions">
          <button class="primary">Rename</button><button type="button" @click=${close}>Cancel</button>
        </div>
      </form>`;
  });
}

/**
 * @param {string} before the version's current name
 * @param {(name: string) => void} use
 */
export function askForVersionName(before, use) {
  openDialog("Name this version", (close) => {
    const submit = onSubmit((event) => {
      const name = cleanTitle(fieldOf(event, "name"));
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

/**
 * Opens a clean copy of the version that is shown.
 * @param {OpenText} open
 * @param {TextList} texts
 * @param {() => void} [onOpen]
 */
export function openCleanCopy(open, texts, onOpen) {
  const { title, words } = shownVersion(open);
  const identity = freshReplicaName();
  if (!open.sharing.state) open.text.annotations.set(CLEAN_COPY + identity, true);
  void texts.add(title, cleanFile(open.text, title, words, identity), onOpen);
}

/**
 * Opens an independent copy of the text with its history, or of the earlier version that is shown.
 * @param {OpenText} open
 * @param {TextList} texts
 */
export function duplicate(open, texts) {
  if (open.isPast) return openCleanCopy(open, texts);
  const file = fileOf(open);
  const identity = { key: IDENTITY, rev: 1, by: open.text.name, value: freshReplicaName() };
  const others = file.annotations.filter(({ key }) => key !== IDENTITY && !key.startsWith(CLEAN_COPY));
  void texts.add(`${open.title} (copy)`, { ...file, annotations: [identity, ...others] });
}

/**
 * @param {OpenText} open
 * @param {() => Promise<void>} discard closes the text without storing it
 */
export function askToDelete(open, discard) {
  if (!open.text.online || open.text.room.peers.size > 0)
    return notice("To delete this text, go online and close it in the second editor and in other tabs.");
  openDialog("Delete this text", (close) => {
    const remove = () => {
      close();
      void deleteText(open, discard);
    };
    return html`<h1>Delete “${open.title}”?</h1>
      <p>
        The text and all its history are deleted from this browser. This cannot be undone. If an offline tab
        still has the text open, that tab will save it again.
      </p>
      ${relayWarning(open)}
      <div class="actions">
        <button autofocus @click=${close}>Cancel</button
        ><button class="danger" @click=${remove}>Delete</button>
      </div>`;
  });
}

/** Says what deleting a shared text from this browser means. @param {OpenText} open */
function relayWarning({ sharing }) {
  if (!sharing.state || sharing.ended) return nothing;
  const owner =
    "Without the owner's link, you can no longer delete it there. To delete it there first, choose Share.";
  return html`<p>
    <b>The text stays on the relay, and its links keep working.</b>
    ${sharing.share?.role === "owner" ? owner : ""}
    ${sharing.state.hasUnsent ? "Your unsent changes get lost." : ""}
  </p>`;
}

/**
 * @param {OpenText} open
 * @param {() => Promise<void>} discard
 */
async function deleteText(open, discard) {
  const { text, doc, title } = open;
  if (!open.isCurrent) return;
  if (text.room.peers.size > 0)
    return notice(`Another tab has just opened “${title}”, so it was not deleted.`, { bad: true });
  // An update from the relay would store the text again.
  open.sharing.disconnect();
  try {
    await deleteHistory(text);
  } catch (error) {
    open.connect();
    return notice(`“${title}” could not be deleted. ${errorWords(error)}`, { bad: true });
  }
  await discard();
  announceDeletion(doc);
  await forgetText(doc);
  location.hash = routeHash("editor");
}

/** Deletes a text that this tab does not show. Editors that have it open close it. @param {string} doc */
export async function deleteStored(doc) {
  announceDeletion(doc);
  const [shelf, annotations] = [new TextStore(doc, () => {}), new Annotations(doc, "", () => {})];
  try {
    await deleteHistory(
      /** @type {import("../../shared-text.js").SharedText} */ ({ doc, shelf, annotations }),
    );
  } finally {
    await Promise.all([shelf.close(), annotations.close()]);
  }
  await forgetText(doc);
}

/** Deletes all of a text but its history. @param {string} doc */
async function forgetText(doc) {
  const forgetting = forgetLinks(doc);
  // A page in the back/forward cache would store the text again, perhaps into the next one of its name.
  noteDeletion();
  deleteShare(doc);
  forgetRead(doc);
  forgetSeen(doc);
  forgetRescued(rescued(doc).map(([key]) => key));
  await Promise.all([forgetting, deleteAnnotations(doc)]);
}
