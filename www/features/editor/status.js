// The status line below the text: where the text is saved, and whether it is in sync.

import { Check, TriangleAlert } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { counted } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { relayWords } from "./sharing/words.js";
import { storageWords, syncWords } from "./words.js";

const ICONS = { good: Check, warn: TriangleAlert };

/** @param {import("./words.js").Status} status */
export const drawMessage = ({ text, tone }) =>
  html`<span class=${tone}>${tone === "plain" ? nothing : icon(ICONS[tone])} ${text}</span>`;

const drawWarning = (/** @type {string} */ text) => drawMessage({ text, tone: "warn" });

/** @param {EditorPage} page @param {SharedText} text */
export function drawStatus({ count, isBlank, sharing }, text) {
  const relay = sharing?.state;
  const failed = text.keeping.state === "failed";
  const kept = drawMessage(
    isBlank && !failed ? { text: "Nothing to save yet", tone: "plain" } : storageWords(text),
  );
  return html`<span role="alert">${failed ? kept : nothing}</span
    >${drawMessage(relay ? relayWords(relay) : syncWords(text))} ${failed ? nothing : kept}
    <span class="figures">${counted(count.words, "word")}, ${counted(count.characters, "character")}</span>
    ${relay?.damaged ? drawWarning(`${counted(relay.damaged, "damaged update")} from the relay ignored`) : nothing}
    ${text.room.foreign ? drawWarning("Another tab runs another version of Synod. Reload it to edit together") : nothing}`;
}
