// The lines above the text that report a merge, and the dialog that settles a conflict.

import { diff } from "@codemirror/merge";
import { openDialog } from "../../../lib/dialog.js";
import { html, nothing } from "../../../lib/dom.js";
import { counted } from "../../../lib/format.js";
import { conflictsOf, settleConflict } from "./conflicts.js";
import { unseenMarks } from "./marks.js";
import { reviewOf } from "./review.js";

/** @param {SharedText} text @param {string[]} writers */
const namesOf = (text, writers) =>
  new Intl.ListFormat("en").format(new Set(writers.map((each) => text.author(each).name)));

/** @param {number} count */
export const conflictWords = (count) =>
  `Both sides edited the same ${count === 1 ? "place" : `places: ${counted(count, "conflict")}`}.`;

/** @param {EditorPage} page @param {SharedText} text */
export function drawReview(page, text) {
  const review = reviewOf(text);
  if (page.isPast) return nothing;
  const markSeen = () => {
    review.markSeen();
    page.settle();
    page.view?.focus();
  };
  const conflicts = html`<p class="merge-line has-conflicts">
    <span>${conflictWords(review.conflicts.length)}</span>
    <button class="link" @click=${() => askToSettle(page, text, 0)}>Compare</button>
  </p>`;
  const changes = html`<p class="merge-line">
    <span><bdi>${namesOf(text, review.writers)}</bdi> changed the text since you last looked.</span>
    <button class="link" @click=${() => goToNextChange(page)}>Next change</button>
    <button class="link" @click=${markSeen}>Mark as seen</button>
  </p>`;
  return html`<div aria-live="polite">
    ${review.conflicts.length > 0 ? conflicts : nothing}
    ${review.since && review.writers.length > 0 ? changes : nothing}
  </div>`;
}

/** @param {EditorPage} page */
function goToNextChange(page) {
  if (!page.view) return;
  const { state } = page.view;
  const starts = [];
  for (const mark = state.field(unseenMarks.field).iter(); mark.value; mark.next()) starts.push(mark.from);
  page.goTo(starts.find((at) => at > state.selection.main.head) ?? starts[0] ?? 0);
}

/** @param {EditorPage} page @param {SharedText} text @param {string} id @param {string | null} words null keeps the text */
function settle(page, text, id, words) {
  // Others may have edited the text, or settled the conflict, while the dialog was open.
  const conflict = conflictsOf(text).find((each) => each.id === id);
  if (!conflict || !page.view) return;
  const { from, to } = conflict;
  const now = page.view.state.sliceDoc(from, to);
  const chosen = words ?? now;
  // The letters that stay keep their author and their comments.
  const changes = diff(now, chosen, { scanLimit: 2000 }).map(({ fromA, toA, fromB, toB }) => ({
    from: from + fromA,
    to: from + toA,
    insert: chosen.slice(fromB, toB),
  }));
  page.view.dispatch({ changes });
  settleConflict(text, id, chosen === now ? "kept" : "replaced");
  page.settle();
}

/** @param {string} label @param {string} words @param {unknown} button */
const drawWording = (label, words, button) =>
  html`<li>
    <bdi class="soft">${label}</bdi>
    <p class="comment" dir="auto">${words.trim() ? words : html`<i class="soft">No text</i>`}</p>
    ${button}
  </li>`;

/** Shows one conflict after another. @param {EditorPage} page @param {SharedText} text @param {number} index */
function askToSettle(page, text, index) {
  const conflicts = page.text === text ? conflictsOf(text) : [];
  if (conflicts.length === 0 || !page.view) return;
  const place = index % conflicts.length;
  const { id, from, to, before, sides } = conflicts[place];
  const { state } = page.view;
  const lead = state.sliceDoc(Math.max(state.doc.lineAt(from).from, from - 60), from);
  const rest = state.sliceDoc(to, Math.min(state.doc.lineAt(to).to, to + 60));
  const passage = [lead, html`<span class="in-conflict">${state.sliceDoc(from, to)}</span>`, rest];
  page.goTo(from);
  openDialog("Both sides edited the same place", (close) => {
    const button = (/** @type {string} */ label, /** @type {string | null} */ words) => {
      const choose = () => {
        close();
        if (page.text === text) settle(page, text, id, words);
        askToSettle(page, text, place);
      };
      return text.readOnly ? nothing : html`<button @click=${choose}>${label}</button>`;
    };
    const tooLong = html`<span class="soft">See Versions for the rest.</span>`;
    const next = html`<button @click=${() => askToSettle(page, text, place + 1)}>Next conflict</button>
      <span class="soft">${place + 1} of ${conflicts.length}</span>`;
    return html`<h1 tabindex="-1" autofocus class="conflict-title">Both sides edited the same place</h1>
      <blockquote class="quote" dir="auto">${passage}</blockquote>
      <ul class="wordings">
        ${drawWording("Before", before, nothing)}
        ${sides.map(({ words, isWhole, writers }) => drawWording(namesOf(text, writers), words, isWhole ? button("Use this", words) : tooLong))}
      </ul>
      <div class="actions">${button("Keep as it is", null)} ${conflicts.length > 1 ? next : nothing}</div>`;
  });
}
