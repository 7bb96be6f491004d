// The Share dialog: the question before a history is uploaded, the links of a text, and the owner's actions.

import { tryToCopy } from "../../../../lib/copying.js";
import { drawDialog, openDialog, redrawDialog } from "../../../../lib/dialog.js";
import { html, nothing, selectField } from "../../../../lib/dom.js";
import { errorWords, notice } from "../../../../lib/notices.js";
import { qrCode } from "../../../../lib/qr.js";
import { assumedRelay, findRelay } from "../../../../lib/relay/address.js";
import { drawRelayAdvice, restartCommand } from "../../../../lib/relay/advice.js";
import { linkOf } from "../../relay/links.js";
import { CLEAN_COPY } from "../../storage/catalog.js";
import { hidesWords, storageHidesWords } from "../../storage/hidden-words.js";
import { roomState } from "../../storage/shares.js";
import { askHowToSave } from "../files/save.js";
import { drawMessage } from "../status/line.js";
import { relayWords, sharedStoryWords } from "../status/relay-words.js";
import { openCleanCopy } from "../texts/actions.js";

/** @import { OpenText } from "../../open-text.js" */
/** @typedef {import("../texts/text-list.js").TextList} TextList */
/** @typedef {import("../../storage/shares.js").Role} Role */
/** @typedef {import("../../storage/shares.js").Share} Share */
/** @typedef {import("../../../../lib/relay/address.js").Relay} Relay */

const LABELS = { edit: "Link to edit", read: "Link to read", owner: "Owner's link" };
const QUESTIONS = {
  replace: {
    label: "Replace the links",
    effect:
      "All three links stop working, and you get new ones. People keep what they have already received.",
  },
  delete: {
    label: "Delete from the relay",
    effect:
      "All links stop working. The text stays in this browser, and people keep what they have already received.",
  },
};

let isDialogOpen = () => false;

/** The dialog shows the relay's state, so the page draws it along with itself. */
export const drawShareDialog = () => isDialogOpen() && drawDialog();

/**
 * Shares the open text if it is not shared yet, and shows its links. If the text has deleted words, it asks first.
 * @param {OpenText} open
 * @param {TextList} texts
 * @param {string} [original] the title of the text of which this one is a clean copy
 */
export function openShareDialog(open, texts, original) {
  if (!open.view) return;
  const dialog = new ShareDialog(open, texts, original);
  isDialogOpen = dialog.isOpen = openDialog("Share this text", (close) => dialog.draw(close));
  void dialog.start();
}

class ShareDialog {
  /** Undefined until the server has responded; null if it has no relay. @type {Relay | null | undefined} */
  relay;
  /** The action that waits for confirmation. @type {keyof typeof QUESTIONS | null} */
  question = null;
  /** The link whose QR code is shown. @type {Role | null} */
  code = null;
  /** The link that was last copied. */
  copied = "";
  problem = "";
  isBusy = false;
  /** Whether the upload waits for the user to choose between a clean copy and the history. */
  isAsking = false;
  /** The token that the text had when the user last saw a question. @type {string | undefined} */
  oldToken;
  isOpen = () => false;
  /** A cache, because deriving keys is too slow for each frame. @type {Map<string, string>} */
  links = new Map();

  /**
   * @param {OpenText} open
   * @param {TextList} texts
   * @param {string} [original]
   */
  constructor(open, texts, original) {
    this.open = open;
    this.texts = texts;
    this.original = original;
    this.sharing = open.sharing;
  }

  get hasNewLinks() {
    return this.oldToken !== undefined && this.oldToken !== this.sharing.share?.token;
  }

  /** @param {Partial<ShareDialog>} fields */
  set(fields) {
    Object.assign(this, fields);
    redrawDialog();
  }

  /** Runs an action, and shows its failure. @param {() => Promise<void>} action */
  async run(action) {
    this.set({ isBusy: true, problem: "" });
    try {
      await action();
    } catch (error) {
      this.problem = errorWords(error);
      if (!this.isOpen()) notice(this.problem, { bad: true, stays: true });
    }
    this.set({ isBusy: false });
  }

  start() {
    return this.run(async () => {
      const { sharing, open } = this;
      this.relay = await findRelay().catch((error) => {
        // The address has no key, so the user needs the links from here, also without a connection.
        if (sharing.state) return assumedRelay();
        throw error;
      });
      if (!this.relay) return;
      const hasStoredWords = !sharing.state && (await storageHidesWords(open.doc));
      if (!sharing.state) await this.texts.refresh();
      if (!this.isOpen()) return;
      this.isAsking = !sharing.state && (hasStoredWords || hidesWords(open.text));
      if (this.isAsking) this.focusFirstButton();
      else await sharing.start(open.title);
    });
  }

  shareHistory() {
    return this.run(async () => {
      await this.sharing.start(this.open.title);
      this.isAsking = false;
      this.focusFirstButton();
    });
  }

  /**
   * Opens a clean copy, and this dialog for it.
   * @param {() => void} close
   * @param {string} [doc] by default a new one
   */
  turnToCopy(close, doc) {
    const { open, texts } = this;
    const { title } = open;
    const onOpen = () => texts.current && openShareDialog(texts.current, texts, title);
    close();
    if (!open.isCurrent) return;
    open.history?.close();
    if (doc) texts.show(doc, undefined, onOpen);
    else openCleanCopy(open, texts, onOpen);
  }

  /** @param {() => void} close */
  draw(close) {
    // A replacement that has failed here may finish when the relay is back.
    if (this.question === "replace" && this.hasNewLinks) [this.question, this.problem] = [null, ""];
    return html`<div class="text-share">
      <h1>Share “<bdi>${this.open.title}</bdi>”</h1>
      <p class="wrong" role="alert">${this.problem}</p>
      ${this.drawBody(close)}
    </div>`;
  }

  /** @param {() => void} close */
  drawBody(close) {
    const { share, state, text, ended } = this.sharing;
    if (this.question) return this.drawQuestion(this.question, close);
    if (this.isAsking && !state) return this.drawChoice(close);
    if (state && ended && !share?.next) return html`<p>${sharedStoryWords(state, text).join(". ")}</p>`;
    if (this.relay === null) return this.drawNoRelay();
    if (!this.relay || !share || !state)
      return this.isBusy
        ? html`<p class="soft">Looking for the relay…</p>`
        : html`<button @click=${() => this.start()}>Try again</button>`;
    const { isLocal, linkBase } = this.relay;
    const isStuck = ["offline", "refused"].includes(state.status) && !roomState(share.room).confirmed;
    return html`${this.drawScope()}
      ${isStuck ? html`<p class="text-share-warning" role="alert"><b>These links do not work yet.</b> The relay has not stored the text.</p>` : nothing}
      ${isLocal ? html`<p class="text-share-warning">These links open only on this machine. For other devices, start Synod with <code>${restartCommand(location.href)}</code></p>` : nothing}
      ${share.next ? html`<p class="text-share-warning">Replacing the links has not finished. Replace them again.</p>` : nothing}
      ${this.hasNewLinks ? html`<p role="status"><b>These are the new links.</b> The owner's link is new too.</p>` : nothing}
      ${share.role === "read" ? nothing : this.drawLink(linkBase, share, "edit")}
      ${this.drawLink(linkBase, share, "read")}
      <p class="editor-status">${drawMessage(relayWords(state))} ${state.why}</p>
      ${share.role === "owner" ? this.drawOwner(linkBase, share) : nothing}`;
  }

  /** @param {() => void} close */
  drawChoice(close) {
    const { open, texts } = this;
    const copies = texts.all.filter(
      (it) => it.isShared && open.text.annotations.get(CLEAN_COPY + it.identity),
    );
    const drawCopy = (/** @type {(typeof copies)[number]} */ { doc, title }) =>
      html`<li>
        <button class="primary" @click=${() => this.turnToCopy(close, doc)}>
          Show the links of the copy
        </button>
        <span class="soft">
          You have already shared a clean copy, “<bdi>${title}</bdi>”. It lacks what you have written here
          since.
        </span>
      </li>`;
    return html`<p>
        <b>This text still holds words that were deleted or replaced.</b>
        Anybody who gets its history can read them.
      </p>
      <ul class="kinds">
        ${copies.map(drawCopy)}
        <li>
          <button class=${copies.length > 0 ? "" : "primary"} @click=${() => this.turnToCopy(close)}>
            Share ${copies.length > 0 ? "another" : "a"} clean copy
          </button>
          <span class="soft">
            Opens and shares a new text with only the current words, without comments. The original stays
            private.
          </span>
        </li>
        <li>
          <button @click=${() => this.shareHistory()}>Share with the history</button>
          <span class="soft">Shares this text with all its versions, deleted words and comments.</span>
        </li>
      </ul>`;
  }

  /** Says what a link opens. */
  drawScope() {
    return this.original === undefined
      ? html`<p>A link opens the text with its comments and its history. The relay cannot read them.</p>`
      : html`<p role="status">
          <b>The original, “<bdi>${this.original}</bdi>”, stays private.</b> You are in its clean copy, which
          these links open. The copy's history starts here, and edits in the original do not reach it.
        </p>`;
  }

  drawNoRelay() {
    return html`<p>
        This page has no relay, so it cannot make links. This command serves Synod with a relay:
      </p>
      ${drawRelayAdvice()}
      <p>You can also send a file with the text's history, and merge the other person's file later.</p>
      <div class="actions">
        <button class="primary" @click=${() => askHowToSave(this.open)}>Save as a file</button>
      </div>`;
  }

  /** @param {string} base @param {Share} share @param {Role} role */
  drawLink(base, share, role) {
    const link = this.links.get(role + share.token) ?? linkOf(base, share, role);
    this.links.set(role + share.token, link);
    const name = LABELS[role].toLowerCase();
    const hasCode = this.code === role;
    const copy = () =>
      this.run(async () => {
        if (!(await tryToCopy(link)))
          throw new Error("The browser does not let this page copy. Copy the link from its field.");
        this.copied = link;
      });
    return html`<div class="text-link">
      <label for="link-${role}">${LABELS[role]}</label>
      <input id="link-${role}" readonly .value=${link} @focus=${selectField} />
      <button class=${role === "edit" ? "primary" : ""} aria-live="polite" @click=${copy}>
        ${this.copied === link ? "Copied" : "Copy"}<span class="hidden"> the ${name}</span>
      </button>
      <button aria-expanded=${String(hasCode)} @click=${() => this.set({ code: hasCode ? null : role })}>
        QR code<span class="hidden"> of the ${name}</span>
      </button>
      ${hasCode ? qrCode(link, `QR code of the ${name}`) : nothing}
    </div>`;
  }

  /** @param {string} base @param {Share} share */
  drawOwner(base, share) {
    return html`<details>
        <summary>Stay the owner if this browser is cleared</summary>
        <p class="soft">
          Keep this link in a safe place. Anybody who has it can replace the links and delete the text.
        </p>
        ${this.drawLink(base, share, "owner")}
      </details>
      <div class="actions">
        <button @click=${() => this.ask("replace")}>${QUESTIONS.replace.label}</button>
        <button @click=${() => this.ask("delete")}>${QUESTIONS.delete.label}</button>
      </div>`;
  }

  /** Shows a question, or the links again. The pressed button disappears, so the focus moves. @param {ShareDialog["question"]} question */
  ask(question) {
    if (question) this.oldToken = this.sharing.share?.token;
    this.set({ question, problem: "" });
    this.focusFirstButton();
  }

  focusFirstButton() {
    drawDialog();
    /** @type {HTMLElement | null} */ (document.querySelector(".text-share button"))?.focus();
  }

  /** @param {keyof typeof QUESTIONS} question @param {() => void} close */
  drawQuestion(question, close) {
    const { label, effect } = QUESTIONS[question];
    const replace = async () => {
      await this.sharing.replaceLinks().catch((cause) => {
        if (["replaced", "deleted"].includes(cause.code)) throw cause;
        const advice =
          cause.code === "relay-full" ? "Delete the text from the relay, and share it again." : "";
        throw new Error(`${errorWords(cause)} The old links may still work. ${advice}`, { cause });
      });
      this.ask(null);
    };
    const remove = async () => {
      await this.sharing.deleteFromRelay();
      if (this.isOpen()) close();
      notice("The text is deleted from the relay. It is still in this browser.");
    };
    return html`<p><b>${label}?</b> ${effect}</p>
      <div class="actions">
        <button ?disabled=${this.isBusy} @click=${() => this.ask(null)}>Cancel</button>
        <button
          class="danger"
          ?disabled=${this.isBusy}
          @click=${() => this.run(question === "replace" ? replace : remove)}
        >
          ${label}
        </button>
      </div>`;
  }
}
