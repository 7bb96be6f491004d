// The dialogs that add and delete a comment.

import { fieldOf, html, onSubmit, valueOf } from "../../lib/dom.js";
import { COMMENT_MAX, addComment, removeComment } from "./comments.js";
import { openDialog } from "../../lib/dialog.js";
import { notice } from "../../lib/notices.js";

/** An unfinished comment. A tap beside the dialog closes it, and must not lose the words. */
let draft = { quote: "", words: "" };

/** @param {EditorPage} page */
export function askForComment(page) {
  const { text, view } = page;
  if (!text || !view) return;
  const { from, to } = view.state.selection.main;
  if (from === to) return notice("Select the passage that you want to comment on first.");
  // Others may edit the text while the comment is written.
  const ends = [text.replica.anchor(from, true), text.replica.anchor(to, false)];
  const quote = view.state.sliceDoc(from, to);
  if (draft.quote !== quote) draft = { quote, words: "" };
  openDialog("Comment on a passage", (close) => {
    const finish = () => {
      draft.words = "";
      close();
    };
    const submit = onSubmit((event) => {
      const words = fieldOf(event, "comment").trim();
      finish();
      if (!words || page.text !== text) return;
      addComment(text, ends, quote, words);
      page.panel = true;
      page.settle();
    });
    return html`<h1>Comment</h1>
      <blockquote class="quote" dir="auto">${quote.slice(0, 300)}</blockquote>
      <form @submit=${submit}>
        <textarea
          name="comment"
          aria-label="Your comment"
          dir="auto"
          maxlength=${COMMENT_MAX}
          autofocus
          .value=${draft.words}
          @input=${(/** @type {Event} */ event) => (draft.words = valueOf(event))}
        ></textarea>
        <div class="actions">
          <button class="primary">Save the comment</button
          ><button type="button" @click=${finish}>Cancel</button>
        </div>
      </form>`;
  });
}

/** @param {EditorPage} page @param {import("./comments.js").Comment} comment */
export function askToRemoveComment(page, { id, name, text: words }) {
  const { text } = page;
  openDialog("Delete this comment", (close) => {
    const remove = () => {
      close();
      if (!text || page.text !== text) return;
      removeComment(text, id);
      page.settle();
    };
    return html`<h1>Delete <bdi>${name}</bdi>'s comment?</h1>
      <blockquote class="quote" dir="auto">${words.slice(0, 300)}</blockquote>
      <p>It is deleted for everybody. This cannot be undone.</p>
      <div class="actions">
        <button autofocus @click=${close}>Cancel</button
        ><button class="danger" @click=${remove}>Delete</button>
      </div>`;
  });
}
