// Lays out the editor's page: the headline, the bar, the cards with the text, and the side panel.
// Each bar above the text has a fixed height, so no message moves the text.

import { html, nothing, valueOf } from "../../../lib/dom.js";
import { tick } from "../../../lib/fields.js";
import { routeHash } from "../../../run/links/route.js";
import { drawNewComments, newsList } from "../panels/comments/news.js";
import { drawReview } from "../panels/conflicts/notices.js";
import { drawStory, storyOf } from "../panels/headline/story.js";
import { confirmName } from "../panels/people/naming.js";
import { drawSide } from "../panels/people/side.js";
import { drawStatus } from "../panels/status/line.js";
import { drawLoading } from "../panels/status/loading.js";
import { drawDocuments } from "../panels/texts/view.js";
import { isShared } from "../storage/shares.js";
import { drawBar, drawSecondTools } from "./bar.js";

/** @import { OpenText } from "../open-text.js" */
/** @typedef {import("./bar.js").Targets & { guide: import("../panels/headline/guide.js").SampleGuide }} Parts */

/** `InsideLook` draws its content. */
const INSIDE_CARD = html`<section
  class="editor-inside"
  id="editor-inside"
  aria-label="Inside the text"
  tabindex="0"
></section>`;

/**
 * @param {OpenText} open
 * @param {Parts} parts
 */
export function drawPage(open, parts) {
  const { panes, texts, inside, guide } = parts;
  const { beside, showPanel } = panes;
  const listed = texts.all.map((each) =>
    each.doc === open.doc ? { ...each, title: open.title, isShared: isShared(open.doc) } : each,
  );
  return html`<main class="editor-middle" aria-label=${beside ? "Second editor" : nothing}>
      ${
        beside
          ? nothing
          : html`<div class="editor-head ${panes.guides ? "guides" : ""}">
                ${drawStory(storyOf(open, panes, guide))}
              </div>
              <div class="editor-bar" id="editor-bar">${drawBar(open, parts)}</div>`
      }
      <div class="editors">
        <div class="editor-first">
          ${drawCard(open, parts)}
          <p class="editor-status" id="editor-status">
            ${drawStatus(open, beside ? null : (doc) => texts.titleOf(doc))}
          </p>
        </div>
        <div id="editor-second" class="editor-second" ?hidden=${!panes.second}>
          ${panes.second ? drawSecond(open) : nothing}
        </div>
        ${inside.isOpen && !open.isPast ? INSIDE_CARD : nothing}
      </div>
    </main>
    <aside class="editor-panel" id="editor-panel" aria-label="Texts and people" ?hidden=${!panes.showsPanel}>
      ${beside ? nothing : newsList(open, showPanel)}
      <section id="editor-docs">
        ${beside ? nothing : drawDocuments(open.doc, listed, (name) => texts.openNamed(name))}
      </section>
      <div id="editor-side">${beside ? nothing : drawSide(open, showPanel, () => inside.explain())}</div>
    </aside>
    <aside class="editor-panel editor-versions" id="editor-versions" aria-label="Versions" hidden></aside>
    <footer class="editor-history" id="editor-history" aria-label="History"></footer>`;
}

/** The second editor is a separate page, which syncs with this one like another tab. @param {OpenText} open */
function drawSecond({ doc }) {
  const address = `${location.pathname}${routeHash("editor", { doc, beside: "1" })}`;
  // Until its code has started, every page looks like the playground.
  const reveal = (/** @type {{ target: HTMLIFrameElement }} */ { target }) => {
    target.contentDocument?.body.classList.add("beside");
    target.contentDocument?.body.setAttribute("data-page", "editor");
    target.style.opacity = "";
  };
  const title = "A second editor of the same text";
  return html`<iframe title=${title} src=${address} style="opacity: 0" @load=${reveal}></iframe>`;
}

/**
 * The card with the text, its preview and its notices.
 * @param {OpenText} open
 * @param {Parts} parts
 */
function drawCard(open, { panes, inside }) {
  const { text } = open;
  const setOffline = (/** @type {boolean} */ offline) => text.setOnline(!offline);
  return html`<div class="editor-paper ${text.online ? "" : "offline"}">
    <div class="editor-person" id="editor-person">
      ${text.readOnly ? html`<b class="editor-reader">Read only</b>` : html`<i class="dot tone-${text.person.tone}"></i>${nameField(text)}`}
      ${panes.beside ? drawSecondTools(open, panes) : nothing}
    </div>
    <div class="editor-notices" aria-live="polite">
      ${drawReview(open, (conflict) => inside.openAt(conflict.from, conflict))}${panes.beside ? nothing : drawNewComments(open, panes.showPanel)}
    </div>
    ${text.channelWorks ? tick("Offline", !text.online, setOffline, { kind: "switch" }) : nothing}
    <div class="editor-sheets">
      <div class="editor-sheet">
        ${drawLoading(open)}
        <div id="editor-text" ?hidden=${open.isPast}></div>
        <div id="editor-past" ?hidden=${!open.isPast}></div>
      </div>
      <section
        id="editor-preview"
        class="editor-preview"
        aria-label="Preview"
        tabindex="0"
        ?hidden=${!panes.preview}
      ></section>
    </div>
  </div>`;
}

/** Whether the name field holds input that the user has not confirmed yet. */
let isNameEdited = false;

/**
 * The field for the user's own name. Enter confirms the name, and so does leaving the field after typing. The `change` event
 * is not enough: it does not fire if the user types the default name.
 * @param {import("../shared-text.js").SharedText} text
 */
function nameField(text) {
  const confirm = (/** @type {Event} */ event) => {
    isNameEdited = false;
    confirmName(text, valueOf(event));
    /** @type {HTMLInputElement} */ (event.currentTarget).value = text.person.name;
  };
  return html`<label class="hidden" for="my-name">Your name</label
    ><input
      id="my-name"
      title="Your name"
      dir="auto"
      maxlength="24"
      .value=${text.person.name}
      @input=${() => (isNameEdited = true)}
      @keydown=${(/** @type {KeyboardEvent} */ event) => {
        if (event.key === "Enter" && !event.isComposing) confirm(event);
      }}
      @blur=${(/** @type {Event} */ event) => {
        if (isNameEdited) confirm(event);
      }}
    />`;
}
