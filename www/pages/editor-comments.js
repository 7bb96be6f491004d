// Asks for a comment on the passage that is selected.

import { fieldOf, html, onSubmit } from "../lib/dom.js";
import { COMMENT_MOST, addComment } from "../editor/comments.js";
import { openDialog } from "../panels/dialog.js";
import { notice } from "../panels/notices.js";

/** @param {import("./editor.js").EditorPage} page */
export function askForComment(page) {
  const { text, view } = page;
  if (!text || !view) return;
  const { from, to } = view.state.selection.main;
  if (from === to) return notice("Select the passage that you want to comment on first.");
  // Others may edit the text while the comment is written.
  const ends = [text.replica.anchor(from, true), text.replica.anchor(to, false)];
  const quote = view.state.sliceDoc(from, to);
  openDialog("Comment on a passage", (close) => {
    const submit = onSubmit((event) => {
      const words = fieldOf(event, "comment").trim();
      close();
      if (!words || page.text !== text) return;
      addComment(text, ends, quote, words);
      page.settle();
    });
    return html`<h1>Comment</h1>
      <blockquote class="quote" dir="auto">${quote.slice(0, 300)}</blockquote>
      <form @submit=${submit}>
        <textarea
          name="comment"
          aria-label="Your comment"
          dir="auto"
          maxlength=${COMMENT_MOST}
          autofocus
        ></textarea>
        <div class="actions">
          <button class="primary">Save the comment</button
          ><button type="button" @click=${close}>Cancel</button>
        </div>
      </form>`;
  });
}
