// The page "Your work": all that this browser stores of what the user has made.

import { openDialog } from "../../lib/dialog.js";
import { html, nothing, render } from "../../lib/dom.js";
import { fileButton } from "../../lib/fields.js";
import { errorWords, notice } from "../../lib/notices.js";
import { followPersistence, lastExport, mayBeDeleted, timeWords } from "../../lib/persistence.js";
import { backUp, deleteEverything, listWork } from "../../lib/work/backup.js";
import { handIn } from "../../lib/work/hand-in.js";
import { KINDS } from "../../lib/work/kinds.js";
import { hasFailed, onAnyChange } from "../../lib/work/store.js";
import { drawSoon } from "../../lib/frames.js";
import { navigate } from "../../run/links/address-bar.js";

/** @typedef {Awaited<ReturnType<typeof listWork>>[number]} Section */
/** A deleted thing keeps its row, so that the user can undo that. @typedef {Section["things"][number] & { undo?: () => Promise<void> }} Thing */

/** @param {unknown} error */
const complain = (error) => notice(errorWords(error), { bad: true, stays: true });

export class WorkPage {
  /** @type {Section[]} */
  sections = [];
  /** What was deleted on this page, each with the name of its section and the things that were beside it. @type {[string, Thing, Thing[]][]} */
  deleted = [];
  /** Counts the readings of the list. A slow one must not replace a later one. */
  turns = 0;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    const refresh = () => void (host.hidden || this.go());
    followPersistence(refresh);
    onAnyChange(() => drawSoon(refresh));
    // Texts have their own store, which announces no changes.
    addEventListener("focus", refresh);
  }

  async go() {
    const turn = ++this.turns;
    const sections = await listWork();
    if (turn !== this.turns) return;
    this.sections = sections;
    // A thing that has come back needs no Undo. A copy that was there all along does not count.
    this.deleted = this.deleted.filter(([section, gone, beside]) => {
      const fresh = this.thingsOf(section).filter(({ id }) => !beside.some((it) => it.id === id));
      return !fresh.some(({ signs }) => signs.some((sign) => gone.signs.includes(sign)));
    });
    this.draw();
  }

  /** @param {string} section */
  thingsOf(section) {
    return this.sections.find(({ name }) => name === section)?.things ?? [];
  }

  /** @param {() => Promise<unknown>} action */
  async act(action) {
    await action().catch(complain);
    await this.go();
  }

  backUp = () =>
    this.act(async () => {
      const { left } = await backUp();
      if (left.length > 0) complain(left.join(" "));
    });

  /** @param {string} section @param {Thing} thing */
  remove(section, thing) {
    const remove = () =>
      this.act(async () => {
        const beside = this.thingsOf(section).filter(({ id }) => id !== thing.id);
        const undo = await thing.remove();
        this.deleted = [[section, { ...thing, undo }, beside], ...this.deleted];
      });
    if (!thing.warning) return void remove();
    askToDelete(
      `Delete “${thing.title}”?`,
      html`<p>${thing.warning} “Undo” does not change that.</p>`,
      "Delete",
      remove,
    );
  }

  /** @param {Thing} thing */
  undo(thing) {
    return this.act(async () => {
      await thing.undo?.();
      this.deleted = this.deleted.filter(([, each]) => each !== thing);
    });
  }

  askToDeleteAll() {
    const words = html`<p>
        This deletes all your work from this browser, and the keys of your shared texts. It cannot be undone.
        Other tabs of Synod start again, and a lecture that you lead ends. Close the browser afterwards,
        because its history may still hold your links.
      </p>
      <p>Shared texts stay on their relay. Without the owner’s link, you can no longer delete them there.</p>
      <p><button @click=${this.backUp}>Back up first</button></p>`;
    askToDelete("Delete everything?", words, "Delete everything", () => deleteEverything().catch(complain));
  }

  draw() {
    const sections = this.sections.map((each) => this.drawSection(each)).filter(Boolean);
    const [backedUp, handedIn] = [lastExport("backup"), lastExport("exercises")];
    render(
      html`<main class="work">
        <h1>Your work</h1>
        <p class="soft">${storageWords()} A backup brings your work back, in any browser.</p>
        <div class="work-actions">
          <button class="primary" @click=${this.backUp}>Back up everything</button>
          <p>
            Saves one file. It has no keys of shared texts, not even in a link that you wrote down. So keep
            those links outside Synod.
            ${backedUp ? `Last backup: ${backedUp}.` : "You have made no backup yet."}
          </p>
          ${fileButton()}
          <p>Adds a backup to your work. You can also drop any of Synod’s files on any page.</p>
          ${
            KINDS.code
              ? html`<button @click=${() => this.act(handIn)}>Hand in</button>
                  <p>
                    Saves the export for your lecturer: your exercises and the course, and never a text or a
                    key. ${handedIn ? `Last export: ${handedIn}.` : nothing}
                  </p>`
              : nothing
          }
          <button @click=${() => this.askToDeleteAll()}>Delete everything</button>
          <p>For a shared computer. It also deletes the keys.</p>
        </div>
        ${sections.length > 0 ? sections : html`<h2>This browser has no work yet</h2>`}
      </main>`,
      this.host,
    );
  }

  /** @param {Section} section */
  drawSection({ name, title, things, failure }) {
    const gone = this.deleted.flatMap(([of, thing]) => (of === name ? [thing] : []));
    const rows = [...things, ...gone].sort((a, b) => b.time - a.time || a.id.localeCompare(b.id));
    if (rows.length === 0 && !failure) return null;
    const isEarlier = name.endsWith("-earlier");
    const list = html`<ul aria-label=${title}>
        ${rows.map((thing) => this.drawThing(name, thing, isEarlier))}
      </ul>
      ${failure ? html`<p role="alert">${failure}</p>` : nothing}`;
    return isEarlier
      ? html`<details>
          <summary>${title} (${things.length})</summary>
          ${list}
        </details>`
      : html`<h2>${title}</h2>
          ${list}`;
  }

  /** Delete and Undo are one element, so that it keeps the focus. @param {string} section @param {Thing} thing @param {boolean} isEarlier */
  drawThing(section, thing, isEarlier) {
    const { title, detail, href, time, undo } = thing;
    const open = (/** @type {Event} */ event) => {
      event.preventDefault();
      thing.open().then(() => navigate(href), complain);
    };
    // The second click of a double click would take back the first.
    const toggle = (/** @type {MouseEvent} */ { detail: clicks }) =>
      clicks < 2 && (undo ? this.undo(thing) : this.remove(section, thing));
    const verb = undo ? "Undo" : "Delete";
    const facts = undo ? ["Deleted"] : [detail, time >= 1 && timeWords(time)];
    return html`<li>
      <div>
        ${undo || isEarlier ? html`<b dir="auto">${title}</b>` : html`<a dir="auto" href=${href} @click=${open}>${title}</a>`}
        <span class="soft">${facts.filter(Boolean).join(" · ")}</span>
      </div>
      ${isEarlier && !undo ? html`<button class="quiet" aria-label="Bring back: ${title}" @click=${open}>Bring back</button>` : nothing}
      <button class="quiet" aria-label="${verb}: ${title}" @click=${toggle}>${verb}</button>
    </li>`;
  }
}

function storageWords() {
  if (hasFailed())
    return "This browser’s storage is full or blocked, so your work may be lost when this tab closes.";
  return mayBeDeleted()
    ? "Your work is only in this browser, which may delete it: when the disk is full, at logout, or in Safari after a week without a visit."
    : "Your work is only in this browser, and is lost if somebody deletes the browser’s data.";
}

/** @param {string} question @param {unknown} words @param {string} label @param {() => unknown} remove */
function askToDelete(question, words, label, remove) {
  openDialog(question, (close) => {
    const agree = () => {
      close();
      remove();
    };
    return html`<h1>${question}</h1>
      ${words}
      <div class="actions">
        <button autofocus @click=${close}>Cancel</button>
        <button class="danger" @click=${agree}>${label}</button>
      </div>`;
  });
}
