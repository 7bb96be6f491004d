// The collaborative editor's page. It opens texts, and hands each part what it needs. This is the way of one keystroke:
//
//     a key ── codemirror/keys/bindings.js       binds the keys that do more than type; undo is in editor-view.js
//                │ a transaction
//              codemirror/editor-view.js         `applyEdit`. The view shows the edit only if the replica accepts it
//                │
//              shared-text.js                    `edit` changes the replica (src/text), and `spread` passes the changes on
//                ├─ storage/text-store.js        `keep` stores them in IndexedDB
//                ├─ tabs/tab-room.js             `share` sends them to the other tabs
//                └─ relay/text-sync.js           `update` sends them to the relay, if the text is shared
//
//     in another editor: `takeIn` in shared-text.js ── `onPatches` here ── `applyPatches` in codemirror/editor-view.js
//
// Each room imports only from those above it in this list (tests/project/layers.test.js):
//
//     model/           versions, people, comments and merges. All but the letters are annotations of the text
//     restore/         restoring a version, and what that would remove
//     storage/         IndexedDB, the drafts of offline tabs, the keys of shared texts, and file formats
//     tabs/            the sync between the tabs of one browser
//     shared-text.js   one text, with its replica, its storage and its tabs
//     relay/           the sync between machines
//     codemirror/      the view, its keys and its marks
//     open-text.js     the text that is shown, with its view and its history
//     panels/          one folder for each panel
//     page/            the layout, the bar, and the events of the tab
//
// The rooms down to relay/ know neither the DOM nor the view. Those above shared-text.js see only the parts
// of a text that they name, from model/text.d.ts and storage/text.d.ts.

import { html, nothing, render } from "../../lib/dom.js";
import { drawSoon } from "../../lib/frames.js";
import { errorWords, notice } from "../../lib/notices.js";
import { navigate } from "../../run/links/address-bar.js";
import { parseRoute, routeHash } from "../../run/links/route.js";
import { applyPatches, showCursors } from "./codemirror/editor-view.js";
import { keepPlace, keepPlaces } from "./codemirror/place.js";
import { untilLeaving } from "./model/leaving.js";
import { unreadOf } from "./model/comments/unread.js";
import { reviewOf } from "./model/merges/review.js";
import { OpenText } from "./open-text.js";
import { drawPage } from "./page/layout.js";
import { Panes } from "./page/panes.js";
import { listenToTab } from "./page/tab-events.js";
import { reportOverruled } from "./panels/conflicts/notices.js";
import { printWhole } from "./panels/files/print.js";
import { SampleGuide } from "./panels/headline/guide.js";
import { History } from "./panels/history/history.js";
import { InsideLook } from "./panels/inside/look.js";
import { askAboutNamesakes } from "./panels/people/naming.js";
import { LazyPreview } from "./panels/preview/lazy.js";
import { drawShareDialog } from "./panels/share/dialog.js";
import { findLinkedText, refuseAddress } from "./panels/share/opening.js";
import { reportSkip } from "./panels/skip-notice.js";
import { isAtRisk } from "./panels/status/safety-words.js";
import { askForVersionName } from "./panels/texts/actions.js";
import { localRoute, refreshAddress, takeToken, writeAddress } from "./panels/texts/address.js";
import { Background, onDeletion, onMerge } from "./panels/texts/background.js";
import { TextList } from "./panels/texts/text-list.js";
import { Outbox } from "./relay/outbox.js";
import { askToRestore } from "./panels/history/restore-dialog.js";
import { reportLosses, reportRestore } from "./panels/history/restore-notices.js";
import { SharedText } from "./shared-text.js";
import {
  cleanDoc,
  cleanTitle,
  freeName,
  inMemory,
  isVacantLinkAddress,
  listTexts,
  recordUse,
  storedDocs,
} from "./storage/catalog.js";
import { storeIdentity } from "./storage/copies.js";
import { awaitsReturn } from "./storage/offline/publish.js";
import { claimDrafts } from "./storage/offline/switch.js";
import { SAMPLE_DOC, sampleFile } from "./storage/sample.js";
import { onShareChange } from "./storage/shares.js";
import { CAN_SYNC } from "./tabs/wire.js";

/** The text that opens if the address names none, and the user has deleted all texts. */
const DEFAULT_DOC = "notes";
/** The shortest interval between updates of the word count and the authors' colours. */
const UPDATE_MS = 200;
/** How often the time of last use is stored while the user types. */
const USE_MS = 5000;

export class EditorPage {
  /** The address of the text that was opened last. */
  doc = "";
  failed = "";
  /** The time of the open text's last change that is recorded. */
  recordedAt = 0;
  /** The time of a later change, or 0. */
  changedAt = 0;
  /** The route that the page was last asked to open. @type {Route | null} */
  route = null;
  /** The text that this page is leaving because another tab deletes it. The storage may list it for a moment longer. */
  deleted = "";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  rest;
  restMs = UPDATE_MS;

  background = new Background();
  texts = new TextList(this.background.texts, () => this.stir());
  /** @type {Panes} */
  panes = new Panes(() => this.secondPage?.text?.online === false);
  preview = new LazyPreview(() => (this.panes.preview && !this.failed ? this.shownView : null));
  inside = new InsideLook(
    () => this.editors,
    (isOpen) => {
      // There is no room for four columns.
      if (isOpen && this.panes.second) this.panes.panel = false;
      drawSoon(this.draw);
    },
  );
  guide = new SampleGuide(
    () => this.editors,
    this.inside,
    this.panes,
    () => this.stir(),
  );

  /** @param {HTMLElement} host */
  constructor(host) {
    // The first editor finds the second one through its element.
    this.host = Object.assign(host, { editorPage: this });
    this.listen();
    this.outbox = new Outbox(this.background, parseRoute(location.hash).beside, {
      shown: () => this.current,
      hasFailed: () => this.failed !== "",
      createText: (doc) => this.createText(doc),
      onChange: () => drawSoon(this.draw),
    });
    this.outbox.start();
    printWhole(() => this.paper());
  }

  listen() {
    listenToTab(this.host, {
      text: () => this.text,
      wouldLoseChanges: () => {
        const open = this.current;
        // An editor that has failed cannot compare its text with the relay's.
        const isUnsaved = open !== null && isAtRisk(open.text, this.failed ? null : open.sharing.state);
        return isUnsaved || this.outbox.wouldStrandChanges || this.background.hasUnstored;
      },
      onHidden: () => this.editors.forEach(({ text }) => text.suspend()),
    });
    addEventListener("focus", () => void this.texts.refresh());
    onShareChange(() => this.current?.connect());
    onDeletion((doc) => {
      const { text } = this;
      if (doc !== this.doc || !text || !(text.suspended || text.online)) return;
      void this.close(false);
      render(nothing, this.host);
      if (text.suspended) return;
      this.deleted = doc;
      navigate(routeHash("editor"));
    });
    onMerge((doc) => doc === this.doc && this.text?.comeBack());
    inMemory.texts = () => [
      ...this.outbox.texts.map(({ doc, replica, annotations }) => ({
        doc,
        replica,
        entries: annotations.all(),
      })),
      ...[...this.background.unstored].map(([doc, bytes]) => ({
        doc,
        replica: { encode: () => bytes },
        entries: [],
      })),
    ];
  }

  get current() {
    return this.texts.current;
  }

  get text() {
    return this.current?.text ?? null;
  }

  /** Scripts use this as `window.synod.editor.view`. */
  get view() {
    return this.current?.view ?? null;
  }

  /** The view of the version that is shown. */
  get shownView() {
    return this.current?.history?.viewer ?? this.view;
  }

  /** The page of the second editor, once that has loaded. @returns {EditorPage | undefined} */
  get secondPage() {
    const host = this.host.querySelector("iframe")?.contentDocument?.getElementById(this.host.id);
    return /** @type {{ editorPage?: EditorPage } | undefined} */ (host)?.editorPage;
  }

  /** The open text in this page's editor, and in the second one. A page that has failed has none. @returns {OpenText[]} */
  get editors() {
    const [first, second] = [this.current, this.secondPage?.current];
    return first && !this.failed ? [first, ...(second ? [second] : [])] : [];
  }

  // Opening and closing.

  /** @param {Route} route */
  async go(route) {
    this.route = route;
    const token = await takeToken(route);
    if (this.route !== route || this.host.hidden) return;
    const local = localRoute(route);
    const { hash } = location;
    try {
      // The second editor's page is part of this tab.
      if (!route.beside) await claimDrafts();
      const isGone = local?.doc && (await isVacantLinkAddress(local.doc));
      if (location.hash !== hash) return;
      if (token === null && local && !isGone)
        return await (local.doc === null ? this.openUnnamed(local) : this.open(local));
      void this.close();
      if (token === null) return refuseAddress(this.host, isGone ? null : route);
      const doc = await findLinkedText(this.host, token, () => this.route === route && !this.host.hidden);
      if (doc !== null) await this.open({ ...route, doc });
    } catch (error) {
      this.showFailure(error);
    }
  }

  /** Opens the last text, or the sample if the user has never had one. @param {Route} route */
  async openUnnamed(route) {
    // A text that this page has opened may not be stored yet.
    if (this.current?.isBlank === false) return this.open(route, this.doc);
    const { hash } = location;
    const texts = await storedDocs().then(listTexts, () => null);
    if (location.hash !== hash) return;
    // A deleted sample must not come straight back.
    const isFirstVisit = texts?.length === 0 && this.doc === "" && CAN_SYNC;
    const last = texts?.find(({ doc }) => doc !== this.deleted);
    this.deleted = "";
    return this.open(route, isFirstVisit ? SAMPLE_DOC : (last?.doc ?? freeName(DEFAULT_DOC, texts ?? [])));
  }

  /**
   * @param {Pick<Route, "doc" | "beside">} route
   * @param {string} [unnamed] the text that opens if the route names none
   */
  async open({ doc, beside }, unnamed = DEFAULT_DOC) {
    const { texts } = this;
    const name = cleanDoc(doc ?? unnamed) || DEFAULT_DOC;
    writeAddress(name);
    if (this.text && name === this.doc) {
      for (const each of [this.current, this.secondPage?.current]) {
        each?.text.resume();
        each?.connect();
      }
      return this.stir();
    }
    void this.close();
    this.doc = name;
    this.panes.beside = beside;
    const left = this.background.take(name);
    const text = left.text ?? this.createText(name);
    const open = (texts.current = new OpenText(text, {
      settle: () => this.settle(),
      uncover: (view) => {
        if (getComputedStyle(view.dom).visibility === "hidden") this.panes.preview = false;
        this.draw();
      },
    }));
    open.isExpected = doc !== null && !texts.arriving.has(name);
    this.arrange(open);
    this.draw();
    const focused = document.activeElement;
    if (left.text) text.resume();
    else await text.open(left.unstored);
    if (!open.isCurrent) return; // The user has opened another text meanwhile.
    if (!beside && awaitsReturn(text)) return this.openInstead(open);
    const { file, title, onOpen } = texts.arriving.get(name) ?? {};
    texts.arriving.delete(name);
    if (name === SAMPLE_DOC && text.replica.historyLength === 0) text.takeFile(sampleFile());
    reviewOf(text).start(() => document.hidden);
    if (file) text.takeFile(file);
    if (title) text.annotations.set("title", title);
    if (open.isBlank && !open.sharing.state) open.defaultTitle = cleanTitle(doc ?? "") || name;
    if (name === SAMPLE_DOC) this.arrange(open);
    unreadOf(text).load();
    open.makeView();
    open.connect();
    if (open.isSample) open.view?.dispatch({ selection: { anchor: open.view.state.doc.length } });
    open.history = new History(text, {
      onShown: () => {
        this.draw();
        this.stir();
      },
      revert: (version, seen) => askToRestore(open, version, seen),
      askName: askForVersionName,
    });
    const { activeElement } = document;
    const hasEnteredField = activeElement !== focused && activeElement instanceof HTMLInputElement;
    if (!hasEnteredField && !beside) open.view?.focus();
    this.stir();
    onOpen?.();
    if (!beside && (open.sharing.state || !open.isBlank)) await this.markUsed();
    await texts.refresh();
    if (open.isCurrent) this.settle();
  }

  /** Opens a new text in place of a deleted one that will come back. @param {OpenText} open @returns {Promise<void>} */
  async openInstead(open) {
    await this.texts.refresh();
    if (!open.isCurrent) return;
    notice(`“${open.title}” is deleted, but an offline tab will bring it back. This is another text.`);
    await this.open({ doc: null, beside: false }, freeName(open.title, this.texts.all));
  }

  /** @param {OpenText} open */
  arrange(open) {
    this.panes.arrange(open);
    this.guide.wasOffline = false;
  }

  /** Creates a text whose events reach the page only while it is the open text. @param {string} doc @returns {SharedText} */
  createText(doc) {
    const text = new SharedText(doc, !this.panes.beside, {
      onPatches: (patches) => void (this.text === text && this.onPatches(patches)),
      onStatus: () => this.stir(),
      onRevert: (person) => reportRestore(text, person),
      onSkip: reportSkip,
      onLinksReplaced: () =>
        notice("The links have been replaced. Choose Share to get the new ones.", {
          stays: true,
          signal: untilLeaving(text).signal,
        }),
      onFailure: (error) => void (this.text === text ? this.fail(error) : this.background.close(text, false)),
    });
    text.subscribe(({ kind, origin }) => {
      const isOwn = origin === "own" && (kind === "text" || kind === "annotations");
      if (this.text === text && (kind === "text" ? origin !== "storage" : isOwn && this.view))
        this.changedAt = Date.now();
      // A text begins with its first change. But an offline tab cannot know whether another one has begun it. Until it is
      // online, the first operation stands for the identity.
      if (isOwn && text.online && text.shelf.wasRead) storeIdentity(text);
    });
    // An address cannot hold every character of a title, so the first edit stores the title.
    text.subscribe(({ kind, origin }) => {
      const open = this.current;
      if (kind !== "text" || origin !== "own" || open?.text !== text || open.defaultTitle === doc) return;
      if (!text.annotations.get("title") && !text.sync) text.annotations.set("title", open.defaultTitle);
    });
    return text;
  }

  markUsed() {
    const { changedAt } = this;
    // The first change after a mere look is recorded at once.
    [this.recordedAt, this.changedAt] = [changedAt, 0];
    return recordUse(this.doc, Date.now(), changedAt);
  }

  /**
   * Leaves the text.
   * @param {boolean} [keep] whether to store it
   */
  async close(keep = true) {
    clearTimeout(this.rest);
    this.rest = undefined;
    this.restMs = UPDATE_MS;
    const { text, background } = this;
    if (keep && this.changedAt > 0) void this.markUsed();
    this.changedAt = 0;
    const keeps = keep && !this.failed;
    this.preview.close();
    this.current?.destroy();
    this.texts.current = this.panes.open = null;
    this.failed = "";
    if (text) await (keeps ? background.add(text) : background.close(text, false));
  }

  // Events.

  /** @param {TextPatch[]} patches */
  onPatches(patches) {
    const { view } = this;
    if (!view) return;
    try {
      keepPlace(view, () => applyPatches(view, patches));
    } catch {
      // Only the view has failed, so create a new one.
      try {
        this.current?.makeView();
      } catch (error) {
        this.fail(error);
      }
    }
    this.stir();
  }

  /** Schedules one redraw for the next frame. */
  stir() {
    drawSoon(this.draw);
    this.rest ??= setTimeout(() => this.settle(), this.restMs);
  }

  /** Does the updates that are too slow to run after each key. They run less often for longer texts. */
  settle() {
    clearTimeout(this.rest);
    this.rest = undefined;
    const open = this.current;
    if (!open?.view || this.failed) return;
    const { text } = open;
    const start = performance.now();
    // On the user's way back to this text, the app would take a rewritten address for a newer navigation, and not resume it.
    if (!text.suspended) refreshAddress(this.doc);
    open.update(this.panes.colours, () => drawSoon(this.draw));
    if (this.changedAt > this.recordedAt + USE_MS) void this.markUsed();
    askAboutNamesakes(text);
    reportLosses(open);
    reportOverruled(text);
    if (!open.isPast) open.history?.draw();
    this.draw();
    void this.preview.update();
    this.restMs = Math.max(UPDATE_MS, 20 * (performance.now() - start));
  }

  /** Shows an error in place of the editor. @param {unknown} error */
  showFailure(error) {
    this.failed = errorWords(error);
    this.text?.room.leave();
    render(
      html`<main class="editor-failure">
        <div role="alert">
          <h1>The editor could not be opened</h1>
          <p>${this.failed}</p>
          <p>What you have written is still saved in this browser.</p>
        </div>
        <button class="primary" @click=${() => location.reload()}>Reload the page</button>
      </main>`,
      this.host,
    );
  }

  /** @param {unknown} error */
  fail(error) {
    if (this.failed) return;
    this.failed = errorWords(error);
    this.text?.room.leave();
    const stored =
      this.text?.keeping.state === "failed"
        ? "The text is not saved. Copy it before you reload the page."
        : "What you typed is saved in this browser.";
    notice(`The editor has failed: ${this.failed}. ${stored}`, {
      bad: true,
      stays: true,
      actions: [{ label: "Reload the page", run: () => location.reload() }],
    });
  }

  // Drawing.

  /** The content to print: the whole visible version of the text, or its preview. */
  paper() {
    if (this.host.hidden || !this.shownView) return null;
    const preview = this.panes.preview ? this.preview.pane?.copy() : null;
    return preview ?? this.shownView.state.sliceDoc();
  }

  draw = () => {
    const { current: open, panes, texts, inside, guide } = this;
    if (!open || this.failed) return;
    if (open.view && !open.text.held) showCursors(open.view, open.text);
    if (panes.guides) guide.update();
    const draw = () =>
      render(drawPage(open, { panes, texts, inside, guide, discard: () => this.close(false) }), this.host);
    // A merge can open the look inside. The editors then get narrower, and their lines wrap again.
    const isResized = inside.isOpen !== Boolean(this.host.querySelector("#editor-inside"));
    keepPlaces(isResized && !open.isPast ? this.editors.flatMap(({ view }) => view ?? []) : [], draw);
    inside.update();
    drawShareDialog();
    const title = `${open.title} – Synod`;
    if (!this.host.hidden && document.title !== title) document.title = title;
  };
}
