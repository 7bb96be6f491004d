// The dialogs that add, answer, edit and delete a comment.

import { fieldOf, html, nothing, onSubmit, valueOf } from "../../lib/dom.js";
import { COMMENT_MAX, addComment, addReply, editPost, removePost } from "./comments.js";
import { passageOf } from "./passages.js";
import { openDialog } from "../../lib/dialog.js";
import { errorWords, notice } from "../../lib/notices.js";

/** @typedef {import("./comments.js").Post} Post */

/** Unfinished words. A tap beside the dialog closes it, and must not lose them. @type {Map<string, string>} */
const drafts = new Map();

const kindOf = (/** @type {Post} */ post) => ("replies" in post ? "comment" : "reply");
const drawQuote = (/** @type {string} */ quote) =>
  quote ? html`<blockquote class="quote" dir="auto">${quote.slice(0, 300)}</blockquote>` : nothing;

/**
 * @param {EditorPage} page
 * @param {{ title: string, kind: string, quote?: string, initial?: string, post?: Post }} form `post` is answered or edited
 * @param {(text: SharedText, words: string) => void} save
 */
function askForWords(page, { title, kind, quote = "", initial = "", post }, save) {
  const { text } = page;
  if (!text || text.readOnly) return;
  const draft = `${title} ${post?.id ?? quote}`;
  let problem = "";
  openDialog(title, (close, redraw) => {
    const finish = () => {
      drafts.delete(draft);
      close();
    };
    const submit = onSubmit((event) => {
      const words = fieldOf(event, "comment").trim();
      if (!words || words === initial || page.text !== text) return finish();
      try {
        if (post && !text.annotations.get(post.key))
          throw new Error(`Somebody has deleted the ${kindOf(post)}.`);
        save(text, words);
      } catch (error) {
        problem = `Not saved. ${errorWords(error)}`;
        return redraw();
      }
      finish();
      page.showPanel();
      page.settle();
    });
    return html`<h1>${title}</h1>
      ${drawQuote(quote)}
      <form @submit=${submit}>
        <textarea
          name="comment"
          aria-label="Your ${kind}"
          dir="auto"
          maxlength=${COMMENT_MAX}
          autofocus
          .value=${drafts.get(draft) ?? initial}
          @input=${(/** @type {Event} */ event) => drafts.set(draft, valueOf(event))}
        ></textarea>
        ${problem ? html`<p role="alert">${problem}</p>` : nothing}
        <div class="actions">
          <button class="primary">Save the ${kind}</button
          ><button type="button" @click=${finish}>Cancel</button>
        </div>
      </form>`;
  });
}

/** @param {EditorPage} page */
export function askForComment(page) {
  const { text, view } = page;
  if (!text || !view) return;
  const { from, to } = view.state.selection.main;
  if (from === to) return notice("Select the passage that you want to comment on first.");
  // Others may edit the text while the comment is written.
  const passage = passageOf(text.replica, { from, to });
  const quote = view.state.sliceDoc(from, to);
  const form = { title: "Comment on a passage", kind: "comment", quote };
  askForWords(page, form, (_, words) => addComment(text, passage, quote, words));
}

/** @param {EditorPage} page @param {import("./comments.js").Comment} post */
export function askForReply(page, post) {
  const form = { title: "Reply", kind: "reply", quote: (post.replies.at(-1) ?? post).text, post };
  askForWords(page, form, (text, words) => addReply(text, post, words));
}

/** @param {EditorPage} page @param {Post} post */
export function askToEdit(page, post) {
  const form = { title: `Edit the ${kindOf(post)}`, kind: kindOf(post), initial: post.text, post };
  askForWords(page, form, (text, words) => editPost(text, post, words));
}

/** @param {EditorPage} page @param {Post | import("./comments.js").Comment} post */
export function askToRemove(page, post) {
  const { text } = page;
  const replies = "replies" in post && post.replies.length > 0 ? ", with its replies" : "";
  openDialog(`Delete this ${kindOf(post)}`, (close) => {
    const remove = () => {
      close();
      if (!text || page.text !== text) return;
      removePost(text, post);
      page.settle();
    };
    return html`<h1>Delete <bdi>${post.author.name}</bdi>'s ${kindOf(post)}?</h1>
      ${drawQuote(post.text)}
      <p>It is deleted for everybody${replies}. This cannot be undone.</p>
      <div class="actions">
        <button autofocus @click=${close}>Cancel</button
        ><button class="danger" @click=${remove}>Delete</button>
      </div>`;
  });
}
