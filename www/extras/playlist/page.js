// The playlist page. The user collects links, orders them, saves them as a file or a link, and presents them.

import { ArrowDown, ArrowUp, Trash2 } from "lucide";
import { html, nothing, onSubmit, render, saveFile, valueOf } from "../../lib/dom.js";
import { fileText } from "../../lib/encoding.js";
import { counted, fileName } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { followPersistence, lastExport, mayBeDeleted, noteExport } from "../../lib/persistence.js";
import { NOTE_MAX, TITLE_MAX } from "../../run/links/greeting.js";
import {
  isEmpty,
  keepPlaylist,
  keptPlaylists,
  newPlaylist,
  playlists,
} from "../../run/links/kept-playlists.js";
import { copyText } from "../../lib/copying.js";
import { EXAMPLE } from "./example.js";
import { stepTo } from "./lecture.js";
import { notice } from "../../lib/notices.js";
import { currentVisit, writeRoute } from "../../run/links/address-bar.js";
import {
  ITEMS_MAX,
  nameOfItem,
  nameOfPlaylist,
  packPlaylist,
  present,
  presented,
} from "../../run/links/playlist.js";
import { itemsOf, parsePlaylist, playlistText, unpackPlaylist } from "./input.js";
import { routeHash } from "../../run/links/route.js";
import { LONG_LINK } from "../../run/links/share.js";
import { momentThumbnail } from "./thumbnails.js";
import "./playlist.css";

/** @typedef {import("../../run/links/playlist.js").Item} Item */
/** @typedef {import("../../run/links/playlist.js").Playlist} Playlist */
/** @typedef {import("../../run/links/kept-playlists.js").Kept} Kept */

const PAGE = "playlist";
/** Browsers reject much longer addresses. */
const ADDRESS_MAX = 1_000_000;

/** @param {Playlist} playlist */
const keptEqual = (playlist) =>
  keptPlaylists().find(({ title, items }) => playlistText({ title, items }) === playlistText(playlist));

export class PlaylistPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    /** @type {Playlist} */
    this.playlist = newPlaylist();
    /** The playlist's id in storage. A playlist from a link has none until the user changes it. */
    this.id = "";
    this.pasted = "";
    /** Whether the change that is being made is one key in a field. */
    this.isTyping = false;
    /** The error messages about pasted links. @type {string[]} */
    this.wrong = [];
    followPersistence(() => this.draw());
    playlists.onChange(() => {
      const found = keptPlaylists().find(({ id }) => id === this.id);
      // One that was deleted elsewhere must not stay on the page.
      if (found || (this.id && !isEmpty(this.playlist))) this.show(found ?? newPlaylist());
      else this.draw();
    });
  }

  /** Throws if the link is damaged. @param {Route} route */
  async go({ query }) {
    const fields = new URLSearchParams(query);
    const [list, mine] = [fields.get("list") ?? "", fields.get("mine")];
    const kept = keptPlaylists();
    // Prefer the stored playlist: after the browser's Back button, the address may hold an older version.
    const known = kept.find(({ id }) => id === mine);
    if (known || !list) return this.choose(known ?? kept[0] ?? newPlaylist());
    const received = await unpackPlaylist(list);
    const same = keptEqual(received);
    if (same) this.choose(same);
    else this.show({ id: "", ...received });
    const at = Number(fields.get("moment")) - 1;
    if (!received.items[at]) return;
    // The browser's Back button must lead to this page, and not into the presentation again.
    writeRoute(routeHash(PAGE, { list }));
    this.present(at);
  }

  /** Saves a playlist as the current one, and shows it. @param {Kept} playlist */
  choose(playlist) {
    keepPlaylist(playlist);
    this.show(playlist);
  }

  /** @param {Kept} playlist */
  show({ id, title, items }) {
    const isTyping = id === this.id && this.isTyping;
    [this.id, this.playlist] = [id, { title, items }];
    this.draw();
    // Safari refuses many new addresses in a short time, so typing changes the address only for a new id.
    if (!isTyping) void this.note();
  }

  /** Writes the playlist into the address, so that the user can send it as a link. */
  async note() {
    const { id, playlist } = this;
    if (this.host.hidden) return;
    const visit = currentVisit();
    const list = await packPlaylist(playlist);
    if (playlist !== this.playlist) return;
    const fields = { ...(list.length < ADDRESS_MAX && { list }), ...(id && { mine: id }) };
    writeRoute(routeHash(PAGE, isEmpty(playlist) ? {} : fields), { visit });
  }

  /** @param {Partial<Playlist>} change */
  change(change) {
    this.choose({ id: this.id || newPlaylist().id, ...this.playlist, ...change });
  }

  /** Returns a handler that saves a field after each key. @param {(text: string) => void} save */
  onTyping(save) {
    return (/** @type {Event} */ event) => {
      this.isTyping = true;
      save(valueOf(event));
      this.isTyping = false;
    };
  }

  /** Deletes the playlist, and offers to undo that. */
  remove() {
    const { id, playlist } = this;
    playlists.remove(id);
    this.choose(keptPlaylists()[0] ?? newPlaylist());
    // It may have come back meanwhile, from a backup or from its file.
    const back = () => keptPlaylists().find((each) => each.id === id) ?? keptEqual(playlist);
    const undo = { label: "Undo", run: () => this.choose(back() ?? { id, ...playlist }) };
    notice(`“${nameOfPlaylist(playlist)}” is deleted.`, { actions: [undo] });
  }

  /** @param {number} at @param {Partial<Item>} change */
  changeItem(at, change) {
    const { items } = this.playlist;
    this.change({ items: items.with(at, { ...items[at], ...change }) });
  }

  /**
   * Moves a moment. The focus follows it, so that the same key moves it further.
   * @param {number} at
   * @param {number} to
   */
  move(at, to) {
    const { items } = this.playlist;
    this.change({ items: items.toSpliced(at, 1).toSpliced(to, 0, items[at]) });
    const [up, down] = this.host.querySelectorAll(".playlist-items li")[to].querySelectorAll("button");
    (down.disabled || (to < at && !up.disabled) ? up : down).focus();
  }

  /** Removes a moment, and offers to undo that. @param {number} at */
  removeItem(at) {
    const item = this.playlist.items[at];
    this.change({ items: this.playlist.items.toSpliced(at, 1) });
    const { id } = this;
    const undo = () => {
      const kept = keptPlaylists().find((each) => each.id === id) ?? { ...newPlaylist(), id };
      if (kept.items.length >= ITEMS_MAX) return notice("The playlist is full.", { bad: true });
      this.choose({ ...kept, items: kept.items.toSpliced(at, 0, item) });
    };
    notice(`“${nameOfItem(item)}” is removed.`, { actions: [{ label: "Undo", run: undo }] });
  }

  /** Adds the pasted links. Invalid lines stay in the field, each with an error message. */
  add() {
    const { items, left, wrong } = itemsOf(this.pasted);
    const all = [...this.playlist.items, ...items];
    this.wrong = wrong;
    if (items.length + left.length === 0)
      this.wrong = ["Paste a link first: “Share” on the page of a run makes one."];
    else if (all.length > ITEMS_MAX)
      this.wrong = [`A playlist has at most ${ITEMS_MAX} moments, and these would make ${all.length}.`];
    else this.fill(left.join("\n"));
    if (items.length > 0 && all.length <= ITEMS_MAX) this.change({ items: all });
    else this.draw();
  }

  /** Replaces the text of the field for links. @param {string} text */
  fill(text) {
    this.pasted = text;
    const field = /** @type {HTMLTextAreaElement} */ (this.host.querySelector("#playlist-links"));
    field.value = text;
  }

  /** Opens a file as a new playlist, unless the browser has the same one. @param {File} file */
  async openFile(file) {
    const read = parsePlaylist(await fileText(file));
    this.choose(keptEqual(read) ?? { ...newPlaylist(), ...read });
  }

  /** The browser keeps the example only once the user changes it. */
  showExample() {
    this.show({ id: "", ...EXAMPLE });
    /** @type {HTMLElement} */ (this.host.querySelector("header .primary")).focus();
  }

  save() {
    const { id, playlist } = this;
    saveFile(`${fileName(playlist.title || "playlist")}.json`, playlistText(playlist));
    if (id) noteExport(`playlist ${id}`);
    this.draw();
  }

  present(at = 0) {
    present({ playlist: this.playlist, at });
    stepTo(at);
  }

  async copy() {
    const hash = routeHash(PAGE, { list: await packPlaylist(this.playlist) });
    const { href } = new URL(hash, location.href);
    const length =
      href.length > LONG_LINK
        ? ` It has ${counted(href.length, "character")}, and some programs cut such links off. A file is safer.`
        : "";
    if (await copyText(href)) notice(`The link is copied.${length}`);
  }

  draw() {
    const { title, items } = this.playlist;
    render(
      html`<main class="playlist">
        <header>
          <div>
            <h1>A playlist for a lecture</h1>
            <p class="soft">Collect moments of runs, add your notes, and present them with a clicker.</p>
          </div>
          ${this.drawPresent()}
        </header>
        <div class="playlist-head">
          <div class="playlist-title">
            <input
              aria-label="Title"
              placeholder="Title of the playlist"
              maxlength=${TITLE_MAX}
              .value=${title}
              @input=${this.onTyping((text) => this.change({ title: text }))}
              @change=${() => this.note()}
            />
          </div>
          ${this.drawTools()}
        </div>
        <ol class="playlist-items">
          ${items.map((item, at) => this.drawItem(item, at))}
        </ol>
        ${this.drawAdding()} ${this.drawOthers()} ${this.drawStorage()}
      </main>`,
      this.host,
    );
  }

  drawPresent() {
    const left = presented();
    return html`<div class="actions">
      ${
        left
          ? html`<button @click=${() => stepTo(left.at)}>
              Continue “${nameOfPlaylist(left.playlist)}” at ${left.at + 1} of ${left.playlist.items.length}
            </button>`
          : nothing
      }
      ${this.playlist.items.length > 0 ? html`<button class="primary" @click=${() => this.present()}>Present</button>` : nothing}
    </div>`;
  }

  drawTools() {
    const { id, playlist } = this;
    const button = (/** @type {string} */ label, /** @type {() => unknown} */ run) =>
      html`<button class="quiet" @click=${run}>${label}</button>`;
    return html`<div class="playlist-tools">
      ${playlist.items.length > 0 ? [button("Copy the link", () => this.copy()), button("Save as a file", () => this.save())] : nothing}
      <label class="playlist-file">Open a file <input class="hidden" type="file" multiple /></label>
      ${id && !isEmpty(playlist) ? button("Delete", () => this.remove()) : nothing}
    </div>`;
  }

  drawAdding() {
    const hasNoItems = this.playlist.items.length === 0;
    return html`<form class="playlist-add" @submit=${onSubmit(() => this.add())}>
      ${hasNoItems ? html`<p>This playlist has no moments yet. On the page of a run, press “Share” and then “Add to the playlist”. Or <button type="button" class="link" @click=${() => this.showExample()}>open an example</button>.</p>` : nothing}
      <label for="playlist-links">Links to add, one on each line</label>
      <textarea
        id="playlist-links"
        rows="2"
        spellcheck="false"
        placeholder="…#/pbft?lesson=silent-primary&step=new-view"
        .value=${this.pasted}
        @input=${(/** @type {Event} */ event) => (this.pasted = valueOf(event))}
      ></textarea>
      <button class=${hasNoItems ? "primary" : ""}>Add</button>
      <div role="alert">${this.wrong.map((words) => html`<p class="wrong">${words}</p>`)}</div>
    </form>`;
  }

  drawStorage() {
    if (!mayBeDeleted() || !this.id || this.playlist.items.length === 0) return nothing;
    const when = lastExport(`playlist ${this.id}`);
    return html`<p class="note">
      The browser may delete this playlist.
      ${when ? `Last saved as a file on ${when}.` : "You have not saved it as a file yet."}
      <a href=${routeHash("work")}>Back up your work</a>
    </p>`;
  }

  drawOthers() {
    const others = keptPlaylists().filter((each) => each.id !== this.id && !isEmpty(each));
    const isNew = isEmpty(this.playlist);
    if (others.length === 0 && isNew) return nothing;
    return html`<div class="actions" role="group" aria-label="Your other playlists">
      ${others.map((each) => html`<button @click=${() => this.choose(each)}>${nameOfPlaylist(each)}, ${counted(each.items.length, "moment")}</button>`)}
      ${isNew ? nothing : html`<button @click=${() => this.choose(newPlaylist())}>New playlist</button>`}
    </div>`;
  }

  /** @param {Item} item @param {number} at */
  drawItem(item, at) {
    const { link, title, note } = item;
    const last = this.playlist.items.length - 1;
    const name = nameOfItem(item);
    /** @param {string} words @param {import("../../lib/icons.js").Icon} picture @param {() => void} run */
    const button = (words, picture, run, enabled = true) =>
      html`<button
        class="quiet"
        aria-label="${words} ${name}"
        title=${words}
        ?disabled=${!enabled}
        @click=${run}
      >
        ${icon(picture)}
      </button>`;
    return html`<li>
      ${momentThumbnail(link)}
      <input
        aria-label="Title of moment ${at + 1}"
        placeholder=${title ? "Title" : name}
        maxlength=${TITLE_MAX}
        .value=${title}
        @input=${this.onTyping((text) => this.changeItem(at, { title: text }))}
        @change=${() => this.note()}
      />
      <textarea
        aria-label="Note on moment ${at + 1}"
        placeholder="What you want to say"
        rows="2"
        maxlength=${NOTE_MAX}
        .value=${note}
        @input=${this.onTyping((text) => this.changeItem(at, { note: text }))}
        @change=${() => this.note()}
      ></textarea>
      <div class="playlist-tools">
        <a href=${link} aria-label="Open ${name}">Open</a>
        ${button("Up", ArrowUp, () => this.move(at, at - 1), at > 0)}
        ${button("Down", ArrowDown, () => this.move(at, at + 1), at < last)}
        ${button("Remove", Trash2, () => this.removeItem(at))}
      </div>
    </li>`;
  }
}
