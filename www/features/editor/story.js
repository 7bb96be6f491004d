// The editor's headline, its sentence, and the button for the next thing to try.

import { AppWindow, Plus, Wifi, WifiOff } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { storyWords, syncWords } from "./words.js";

/**
 * @typedef {object} Story
 * @property {[headline: string, sentence: string]} words
 * @property {boolean} [offersTab] whether a link to a second tab follows the sentence
 * @property {{ label: string, sign: import("../../lib/icons.js").Icon, run: () => void }} [next]
 */

const OPEN_TAB = "Open a second tab";

/** @param {EditorPage} page @param {SharedText} text */
export function drawStory(page, text) {
  /** @type {Story} */
  const { words, next, offersTab } =
    page.story ?? (page.guides && !page.isPast ? guideStory(page, text) : plainStory(page, text));
  const tab = html`<button class="link" @click=${() => page.openTab()}>${OPEN_TAB}</button>`;
  return html`<div class="editor-story" aria-live="polite" aria-atomic="true" id="editor-story">
      <h1>${words[0]}</h1>
      <p>${words[1]} ${offersTab ? tab : nothing}</p>
    </div>
    ${next ? html`<button class="primary" @click=${next.run}>${icon(next.sign)} ${next.label}</button>` : nothing}`;
}

/** @param {EditorPage} page @param {SharedText} text @returns {Story} */
function plainStory(page, text) {
  const words = storyWords(text, page.isPast);
  const isAlone = text.channelWorks && text.online && text.others.length === 0;
  if (!isAlone || page.second || page.isPast) return { words };
  return {
    words,
    next: { label: OPEN_TAB, sign: AppWindow, run: () => page.openTab() },
  };
}

/** Leads through the sample: go offline, type in both editors, and merge. @param {EditorPage} page @param {SharedText} text @returns {Story} */
function guideStory(page, text) {
  const offline = [text, page.secondText].flatMap((editor) => (editor && !editor.online ? [editor] : []));
  if (offline.length > 0) {
    const reconnect = () => offline.forEach((editor) => editor.setOnline(true));
    return {
      words: [
        offline.length === 1 ? `${offline[0].person.name} is offline` : "Both editors are offline",
        "Type in both editors, even at the same place. Then go online again.",
      ],
      next: { label: "Go online again", sign: Wifi, run: reconnect },
    };
  }
  const isInSync = () => syncWords(text).tone === "good" && !page.inside.awaitsMerge();
  if (page.wasOffline)
    return {
      words: [
        isInSync() ? "Both editors show the same text again" : "The editors are syncing",
        "The text is a CRDT: edits merge without a server, and each person's words stay together.",
      ],
      offersTab: true,
      next: { label: "Start your own text", sign: Plus, run: () => page.offerNewText() },
    };
  const disconnect = () => {
    text.setOnline(false);
    page.view?.focus();
  };
  return {
    words: ["Two editors share one text", "Take one offline, type in both, and watch the edits merge."],
    offersTab: true,
    next: { label: "Go offline", sign: WifiOff, run: disconnect },
  };
}
